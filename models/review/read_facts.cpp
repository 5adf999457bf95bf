#include "models/review/read_facts.h"

#include "models/access/access_reads.h"
#include "models/access/broker_security.h"
#include "models/changes/cluster_reads.h"
#include "models/changes/principal.h"
#include "models/maintenance/throttle_notes.h"
#include "models/maintenance/throttles.h"
#include "models/providers/account.h"
#include "models/providers/provider_admin.h"
#include "models/review/open_clients.h"
#include "models/review/read_groups.h"
#include "models/review/read_old_writes.h"
#include "models/review/read_storage.h"
#include "models/review/text.h"
#include "models/topics/topic_use.h"
#include "models/wire/access_client.h"
#include "models/wire/admin_client.h"
#include "models/wire/all_groups.h"
#include "models/wire/maintenance_client.h"

#include <QDateTime>
#include <future>

namespace models::review {

namespace {

template <class T>
Result<T> explained(Result<T> result, const QString& part) {
    if (!result)
        return unreadable(result.error(), part);
    return result;
}

/// Collects the answers of several brokers or topics. It fails only if all of them did.
template <class Map>
class Answers {
public:
    void add(const Map::key_type& key, const Map::mapped_type& value) { m_all.insert(key, value); }
    void addFailure(const Error& error) { m_failure = error; }
    Result<Map> result(const QString& part) const {
        if (m_all.isEmpty() && m_failure)
            return unreadable(*m_failure, part);
        return m_all;
    }
    [[nodiscard]] const std::optional<Error>& failure() const { return m_failure; }

private:
    Map m_all;
    std::optional<Error> m_failure;
};

Result<QMap<int, Settings>> readSettingsOfBrokers(wire::MaintenanceClient& client, const QList<client::Node>& brokers) {
    Answers<QMap<int, Settings>> answers;
    const auto configs = client.brokerConfigs(brokers, {});
    for (const auto& [broker, entries] : configs.asKeyValueRange()) {
        if (entries)
            answers.add(broker.toInt(), settingsFrom(*entries));
        else
            answers.addFailure(entries.error());
    }
    return answers.result(Text::tr("the brokers' settings"));
}

Result<QMap<int, QList<client::LogDirectory>>> readLogDirectories(wire::MaintenanceClient& client,
                                                                  const QList<client::Node>& brokers) {
    Answers<QMap<int, QList<client::LogDirectory>>> answers;
    const auto reported = client.logDirectories(brokers, std::nullopt);
    for (const auto& [broker, directories] : reported.asKeyValueRange()) {
        if (directories)
            answers.add(broker, *directories);
        else
            answers.addFailure(directories.error());
    }
    return answers.result(Text::tr("the brokers' disks"));
}

/// topicConfigs() waits for each of its requests, so several calls run at once.
void readSettingsOfTopics(wire::MaintenanceClient& client, const QList<client::TopicState>& topics, Facts& facts) {
    constexpr qsizetype kCallsMax = 16, kTopicsPerCallMin = 500;
    QStringList names;
    for (const auto& topic : topics)
        names.append(topic.name);
    const qsizetype perCall = std::max(kTopicsPerCallMin, names.size() / kCallsMax + 1);
    std::vector<std::future<Result<wire::MaintenanceClient::Configs>>> calls;
    for (qsizetype first = 0; first < names.size(); first += perCall)
        calls.push_back(std::async(std::launch::async, [&client, some = names.mid(first, perCall)] {
            return client.topicConfigs(some, topicSettingNames());
        }));
    Answers<QHash<QString, Settings>> answers;
    for (auto& call : calls) {
        const auto configs = call.get();
        if (!configs) {
            answers.addFailure(configs.error());
            continue;
        }
        for (const auto& [topic, entries] : configs->asKeyValueRange()) {
            if (entries)
                answers.add(topic, settingsFrom(*entries));
            else
                answers.addFailure(entries.error());
        }
    }
    facts.topicSettings = answers.result(Text::tr("the topics' settings"));
    if (facts.topicSettings)
        facts.topicSettingsError = answers.failure();
}

void readAccessFacts(operations::Context& context, wire::AdminClient& admin, Facts& facts) {
    const auto& config = context.cluster().config;
    auto acls = access::readAcls(context);
    facts.mayDescribeCluster = acls && !providers::hasProviderAdmin(config);
    facts.hasFixedRights = providers::providerOf(config) == providers::Provider::Heroku;
    if (const auto honors = access::readHonorsSubnets(admin, acls.value_or(QList<client::AclRule>())))
        facts.honorsSubnets = *honors;
    else
        acls = std::unexpected(honors.error());
    facts.login = changes::principalOf(config);
    facts.hasAuthorizer = acls || acls.error().kafkaCode != wire::kSecurityDisabled;
    if (facts.hasAuthorizer)
        facts.acls = explained(acls, Text::tr("the ACLs"));
    else
        facts.acls.emplace();
    facts.users = explained(access::readUsers(context), Text::tr("the users"));
}

Result<QList<maintenance::ThrottleSetting>> readOwnThrottle(operations::Context& context) {
    const auto own = TRY(maintenance::throttleNotesOf(context)).own;
    return own.isEmpty() ? own : TRY(maintenance::leftoverOf(context, own)).present;
}

QList<client::OffsetQuery> queriesForFirstMessages(const client::ClusterMetadata& metadata) {
    QList<client::OffsetQuery> queries;
    for (const auto& topic : metadata.topics)
        for (const auto& partition : topic.partitions)
            if (partition.leader >= 0)
                queries.append({{topic.name, partition.partition}, client::OffsetAt::Timestamp, 0});
    return queries;
}

/// The commits are read before the ends of the partitions, so that no group seems to be ahead of its topic.
void readGroupsAndUses(operations::Context& context, OpenClients& clients, Facts& facts) {
    const auto groups = readAllGroups(context.cluster().config, clients);
    const auto readers = topics::readersIn(groups);
    facts.groups = groupFactsIn(groups);
    if (!facts.groups && !wire::WireClient::supportsConfig(context.cluster().config))
        facts.groups.error().code = ErrorCode::Unsupported;
    facts.groupVisibility = readers.certainty;
    topics::TopicList all;
    for (const auto& topic : std::as_const(facts.metadata.topics))
        all.append(&topic);
    facts.uses = topics::useOf(context, all, {.readers = readers, .readsFormats = false});
}

/// Each task fills in other members of the facts, and has its own copy of the context.
void readIndependentParts(const operations::Context& context, wire::AdminClient& admin, OpenClients& clients,
                          Facts& facts) {
    auto& maintenance = admin.maintenance();
    const auto& metadata = std::as_const(facts.metadata);
    std::vector<std::future<void>> tasks;
    const auto start = [&tasks](auto work) { tasks.push_back(std::async(std::launch::async, std::move(work))); };
    start([&, own = context]() mutable { readGroupsAndUses(own, clients, facts); });
    start([&, own = context]() mutable { readAccessFacts(own, admin, facts); });
    start([&, own = context]() mutable { facts.topicVisibility = changes::topicVisibility(own); });
    start([&, own = context]() mutable { facts.ownThrottle = readOwnThrottle(own).value_or(facts.ownThrottle); });
    start([&] { facts.registeredBrokers = explained(maintenance.registeredBrokers(), Text::tr("all brokers")); });
    start([&] { facts.quorum = explained(maintenance.quorum(), Text::tr("the controller quorum")); });
    start([&] { facts.moves = explained(maintenance.moves(), Text::tr("the reassignments")); });
    start([&] { facts.brokerSettings = readSettingsOfBrokers(maintenance, metadata.brokers); });
    start([&] { facts.directories = readLogDirectories(maintenance, metadata.brokers); });
    start([&] { readSettingsOfTopics(maintenance, metadata.topics, facts); });
    start([&] {
        constexpr int kDescribeProducers = 61;
        const auto requests = admin.requests();
        facts.describesProducers = !requests || requests->contains(kDescribeProducers);
    });
    for (const auto& first : lookUpTimes(admin, queriesForFirstMessages(metadata), facts))
        if (!first.error && first.offset >= 0)
            facts.logs[first.partition].oldestMs = first.timestampMs;
    for (auto& task : tasks)
        task.get();
}

/// Adds to each partition's log what the uses and the log directories say about it.
void completeLogs(Facts& facts) {
    for (const auto& [topic, use] : std::as_const(facts.uses).asKeyValueRange())
        for (const auto& [number, contents] : use.contents.partitions.asKeyValueRange()) {
            auto& log = facts.logs[{topic, number}];
            log.start = contents.error ? -1 : contents.first;
            log.end = contents.error ? -1 : contents.end;
            log.newestMs = contents.newestMs;
        }
    if (!facts.directories)
        return;
    for (const auto& directories : std::as_const(*facts.directories))
        for (const auto& directory : directories)
            for (const auto& [partition, replica] : directory.replicas.asKeyValueRange())
                if (const auto log = facts.logs.find(partition); log != facts.logs.end() && !replica.future)
                    log->bytes = std::max(log->bytes, replica.bytes);
}

} // namespace

QList<client::OffsetResult> lookUpTimes(wire::AdminClient& admin, const QList<client::OffsetQuery>& queries,
                                        Facts& facts) {
    if (queries.isEmpty())
        return {};
    const auto answers = admin.offsetsQuickly(queries);
    if (!answers) {
        facts.lookupError = answers.error();
        return {};
    }
    for (const auto& answer : *answers)
        if (answer.error && answer.error->code != ErrorCode::NotFound)
            facts.lookupError = answer.error;
    return *answers;
}

std::unexpected<Error> unreadable(Error error, const QString& part) {
    if (error.code == ErrorCode::NotAuthorized)
        error.why = Text::tr("this login may not read %1").arg(part);
    else if (error.code == ErrorCode::Unsupported)
        error.why = Text::tr("the cluster does not report %1").arg(part);
    else
        error.why = Text::tr("%1 could not be read (%2)").arg(part, error.why);
    return std::unexpected(std::move(error));
}

Result<Facts> readFacts(operations::Context& context) {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    auto* clients = TRY(context.backend<OpenClients>());
    Facts facts;
    facts.metadata = TRY(changes::metadataOf(context));
    facts.isLocal = context.cluster().local;
    facts.nowMs = QDateTime::currentMSecsSinceEpoch();
    readIndependentParts(context, *admin, *clients, facts);
    completeLogs(facts);
    // These two steps use different members of the facts.
    auto storage =
        std::async(std::launch::async, [&facts, own = context]() mutable { return readStorageFacts(own, facts); });
    readProgressOfGroups(context.cluster().config, *admin, *clients, facts);
    facts.storage = storage.get();
    if (!clients->isCancelled())
        doubtOldTimestamps(context, facts);
    if (clients->isCancelled())
        return fail(ErrorCode::Cancelled, Text::tr("review the cluster"), Text::tr("cancelled"));
    return facts;
}

} // namespace models::review
