#include "models/providers/provider_admin_rest.h"

#include "models/wire/access_client.h"

#include <algorithm>
#include <atomic>

namespace models::providers {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto kReadsKept = 10s;
constexpr Timing kReaderTiming{.call = 10s, .attempt = 8s, .attemptsMax = 3};
/// How long Kafka gets to show what the provider shows. A login without access to the topic never sees it.
constexpr auto kKafkaCatchesUp = 5s;
constexpr qsizetype kConstantsMax = 20'000;

/// Counts the changes of all clients, so that a page shows at once what another client has changed.
std::atomic<quint64>& writeCount() {
    static std::atomic<quint64> count{0};
    return count;
}

bool showsValues(const RestAdmin::Entries& entries, const RestAdmin::Values& values) {
    return std::ranges::all_of(entries, [&values](const client::ConfigEntry& entry) {
        const QString wanted = values.value(entry.name);
        bool isNumber = false;
        const double number = wanted.toDouble(&isNumber);
        return !values.contains(entry.name) || entry.value == wanted ||
               (isNumber && entry.value && entry.value->toDouble() == number);
    });
}

} // namespace

class RestAdmin::Access final : public wire::AccessClient {
public:
    using Timeout = std::chrono::milliseconds;
    explicit Access(RestAdmin& admin)
        : AccessClient(admin.m_config)
        , m_admin(admin) {}

    Result<QList<client::AclRule>> acls(Timeout) override { return m_admin.effectiveAcls(); }
    /// A provider does not say how it stores passwords, so each user has one credential of an unknown mechanism.
    Result<QList<client::ScramUser>> scramUsers(Timeout) override {
        auto names = TRY(m_admin.userNames());
        names.sort();
        QList<client::ScramUser> users;
        for (const auto& name : std::as_const(names))
            users.append({name, {client::ScramCredential()}});
        return users;
    }
    Result<void> createAcls(const client::ApprovedPlan& plan, const QList<client::AclRule>& rules, Timeout) override {
        return rules.isEmpty() ? Result<void>() : m_admin.addNativeAcls(plan, rules);
    }
    Result<void> deleteAcls(const client::ApprovedPlan& plan, const QList<client::AclRule>& rules, Timeout) override {
        return rules.isEmpty() ? Result<void>() : m_admin.removeNativeAcls(plan, rules);
    }
    Result<void> setScramUser(const client::ApprovedPlan& plan, const client::ScramUpsert& credential,
                              Timeout) override {
        return m_admin.setPassword(plan, credential.user, credential.password->bytes());
    }
    Result<void> deleteScramUser(const client::ApprovedPlan& plan, const QString& user, client::ScramMechanism,
                                 Timeout) override {
        TRY(m_admin.deleteUser(plan, user));
        m_admin.waitUntil([&]() -> Result<bool> { return !TRY(m_admin.userNames()).contains(user); });
        return {};
    }

private:
    RestAdmin& m_admin;
};

RestAdmin::RestAdmin(const client::ClientConfig& config, std::shared_ptr<client::ClusterHandle> library)
    : AdminClient(config, std::move(library))
    , m_config(config)
    , m_name(providerAdminName(config))
    , m_reader(RestClient::open(config, kReaderTiming))
    , m_writer(RestClient::open(config)) {}

RestAdmin::~RestAdmin() = default;

wire::AccessClient& RestAdmin::access() {
    const std::lock_guard lock(m_mutex);
    if (!m_access)
        m_access = std::make_unique<Access>(*this);
    return *m_access;
}

void RestAdmin::cancel() {
    AdminClient::cancel();
    for (const auto* rest : {&m_reader, &m_writer})
        if (*rest)
            (**rest)->cancel();
}

Result<RestAdmin::Entries> RestAdmin::configs(const client::ConfigResource& resource) {
    auto entries = AdminClient::configs(resource);
    if (entries || resource.kind != client::ResourceKind::Topic || entries.error().code != ErrorCode::NotAuthorized)
        return entries;
    return topicSettings(resource.name);
}

Result<qsizetype> RestAdmin::partitionsInKafka(const QString& topic) {
    const auto topics = TRY(metadata()).topics;
    const auto found = std::ranges::find(topics, topic, &client::TopicState::name);
    return found == topics.end() ? 0 : found->partitions.size();
}

Result<void> RestAdmin::createTopic(const client::ApprovedPlan& plan, const client::NewTopic& topic) {
    forgetReads();
    // Kafka may hide the topic from this login, and a repeated request cannot tell whose topic it finds.
    if (TRY(topicPhase(topic.name)) != TopicPhase::Absent)
        return fail(ErrorCode::AlreadyExists, AdminText::tr("create topic %1").arg(topic.name),
                    AdminText::tr("%1 already has a topic with this name").arg(m_name));
    TRY(sendTopic(plan, topic));
    waitUntil([&]() -> Result<bool> { return TRY(topicPhase(topic.name)) == TopicPhase::Ready; });
    waitUntil([&]() -> Result<bool> { return TRY(partitionsInKafka(topic.name)) > 0; }, kKafkaCatchesUp);
    return {};
}

Result<void> RestAdmin::deleteTopic(const client::ApprovedPlan& plan, const QString& topic) {
    forgetReads();
    if (TRY(topicPhase(topic)) == TopicPhase::Absent)
        return fail(ErrorCode::NotFound, AdminText::tr("delete topic %1").arg(topic),
                    AdminText::tr("%1 does not list this topic").arg(m_name));
    TRY(sendDeletion(plan, topic));
    waitUntil([&]() -> Result<bool> { return TRY(topicPhase(topic)) == TopicPhase::Absent; });
    waitUntil([&]() -> Result<bool> { return TRY(partitionsInKafka(topic)) == 0; }, kKafkaCatchesUp);
    return {};
}

Result<void> RestAdmin::createPartitions(const client::ApprovedPlan& plan, const QString& topic, int totalCount) {
    forgetReads();
    TRY(sendPartitions(plan, topic, totalCount));
    waitUntil([&]() -> Result<bool> {
        return TRY(topicPhase(topic)) == TopicPhase::Ready && TRY(partitionsInKafka(topic)) >= totalCount;
    });
    return {};
}

Result<void> RestAdmin::alterConfigs(const client::ApprovedPlan& plan, const client::ConfigResource& resource,
                                     const QList<client::ConfigChange>& changes) {
    if (resource.kind != client::ResourceKind::Topic)
        return AdminClient::alterConfigs(plan, resource, changes);
    Values values;
    for (const auto& change : changes)
        if (change.op == client::ConfigChange::Op::Set) // decideSettings() leaves only resets that change nothing.
            values.insert(change.name, change.value);
    if (values.isEmpty())
        return {};
    forgetReads();
    TRY(sendSettings(plan, resource.name, values));
    waitUntil([&]() -> Result<bool> { return showsValues(TRY(topicSettings(resource.name)), values); });
    waitUntil([&]() -> Result<bool> { return showsValues(TRY(configs(resource)), values); }, kKafkaCatchesUp);
    return {};
}

std::unexpected<Error> RestAdmin::unsupported() const {
    return fail(ErrorCode::Unsupported, {}, AdminText::tr("%1's API cannot do this").arg(m_name));
}

Result<void> RestAdmin::addNativeAcls(const client::ApprovedPlan&, const QList<client::AclRule>&) {
    return unsupported();
}

Result<void> RestAdmin::removeNativeAcls(const client::ApprovedPlan&, const QList<client::AclRule>&) {
    return unsupported();
}

Result<void> RestAdmin::setPassword(const client::ApprovedPlan&, const QString&, const QByteArray&) {
    return unsupported();
}

Result<void> RestAdmin::deleteUser(const client::ApprovedPlan&, const QString&) {
    return unsupported();
}

void RestAdmin::forgetReads() {
    const std::lock_guard lock(m_mutex);
    m_readsExpire = QDeadlineTimer(0);
    ++m_generation;
}

Result<QJsonValue> RestAdmin::remembered(const QString& key,
                                         const std::function<Result<QJsonValue>(RestClient&)>& ask) {
    const auto rest = TRY(m_reader);
    std::unique_lock lock(m_mutex);
    if (const quint64 writes = writeCount(); m_readsExpire.hasExpired() || m_writesSeen != writes) {
        m_reads.clear();
        m_outage.reset();
        m_readsExpire.setRemainingTime(kReadsKept);
        m_writesSeen = writes;
        ++m_generation;
    }
    if (const auto known = m_reads.constFind(key); known != m_reads.cend())
        return *known;
    if (m_outage)
        return std::unexpected(*m_outage);
    const quint64 generation = m_generation;
    lock.unlock();
    auto answer = ask(*rest);
    lock.lock();
    if (generation != m_generation) // The answer may be older than a change.
        return answer;
    m_reads.insert(key, answer);
    if (!answer && answer.error().code != ErrorCode::NotFound && answer.error().code != ErrorCode::NotAuthorized) {
        m_outage = answer.error();
        m_readsExpire.setRemainingTime(kReadsKept);
    }
    return answer;
}

Result<QJsonValue> RestAdmin::read(const QString& path, const QString& what) {
    return remembered(path,
                      [&](RestClient& rest) { return rest.call({.path = rest.clusterPath() + path, .what = what}); });
}

Result<QJsonArray> RestAdmin::readList(const QString& path, const QString& member, const QString& what) {
    const auto list = TRY(remembered(path + u'#' + member, [&](RestClient& rest) -> Result<QJsonValue> {
        return QJsonValue(TRY(rest.list({.path = rest.clusterPath() + path, .what = what}, member)));
    }));
    return list.toArray();
}

Result<QJsonObject> RestAdmin::readConstant(const QString& path, const QString& what) {
    struct Constants {
        std::mutex mutex;
        QHash<QString, QJsonObject> byUrl;
    };
    static auto* const constants = new Constants; // It is never destroyed, because workers may outlive main().
    const auto rest = TRY(m_reader);
    const QString url = rest->urlOf(rest->clusterPath() + path);
    std::unique_lock lock(constants->mutex);
    if (constants->byUrl.contains(url))
        return constants->byUrl.value(url);
    lock.unlock();
    auto object = TRY(read(path, what)).toObject();
    lock.lock();
    if (constants->byUrl.size() >= kConstantsMax)
        constants->byUrl.clear();
    constants->byUrl.insert(url, object);
    return object;
}

Result<QJsonValue> RestAdmin::write(const client::ApprovedPlan& plan, const char* method, const QString& path,
                                    const QJsonValue& body, const QString& what, bool repeatable) {
    const auto rest = TRY(m_writer);
    const QLatin1String verb(method);
    auto answer = rest->call({.method = {plan, method},
                              .path = rest->clusterPath() + path,
                              .body = body,
                              .what = what,
                              .repeatable = repeatable && verb != "POST"_L1});
    ++writeCount();
    if (!answer && answer.error().code == ErrorCode::NotFound && verb == "DELETE"_L1)
        return QJsonValue();
    return answer;
}

void RestAdmin::waitUntil(const std::function<Result<bool>()>& done, std::chrono::seconds timeout) {
    const QDeadlineTimer deadline(timeout);
    for (auto pause = 50ms;; pause = std::min(2 * pause, 2000ms)) {
        ++writeCount();
        if (done().value_or(false) || deadline.hasExpired() || !m_writer || !(*m_writer)->pause(pause))
            break;
    }
    ++writeCount();
}

client::ConfigEntry topicEntry(const QString& name, const QString& value) {
    client::ConfigEntry entry;
    entry.name = name;
    entry.value = value;
    entry.source = client::ConfigSource::Topic;
    entry.isDefault = false;
    return entry;
}

} // namespace models::providers
