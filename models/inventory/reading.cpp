#include "models/inventory/reading.h"

#include "models/access/access_reads.h"
#include "models/client/config_scope.h"
#include "models/inventory/text.h"
#include "models/topics/setting_guide.h"
#include "models/wire/access_client.h"
#include "models/wire/admin_client.h"
#include "models/wire/maintenance_client.h"

namespace models::inventory {
namespace {

// The usual sizes in a broker's answer.
constexpr qint64 kBytesPerPartition = 40;
constexpr qint64 kBytesPerRule = 50;
constexpr qint64 kBytesPerSetting = 100;

void noteDefaults(const client::ConfigResource& resource, const QList<client::ConfigEntry>& entries, Reading& reading) {
    for (const auto& entry : entries) {
        const auto value = client::isSetOn(resource, entry) ? client::valueWithout(resource, entry) : entry.value;
        if (value && !entry.sensitive && !topics::isSecretSetting(entry.name))
            reading.defaults.insert(entry.name, *value);
    }
}

/// A request that this cluster or this kind of login does not have is no gap.
void noteUnread(Reading& reading, const QString& clause, const Error& error) {
    if (error.code != ErrorCode::Unsupported)
        reading.unread.append(clause.arg(error.why));
}

} // namespace

Result<void> takeTopics(const Result<client::ClusterMetadata>& metadata, Reading& reading) {
    reading.metadata = TRY(metadata);
    if (reading.metadata.brokers.isEmpty()) // A broker that is starting knows neither brokers nor topics.
        return fail(ErrorCode::Unreachable, {}, Text::tr("no broker is up"));
    Values& topics = reading.parts[kTopicsPart];
    for (const auto& topic : std::as_const(reading.metadata.topics)) {
        if (topic.partitions.isEmpty())
            reading.unsure.insert({kTopicsPart, topic.name});
        topics.insert(topic.name, textOf(topic));
        reading.bytes[kTopicsPart] += topic.partitions.size() * kBytesPerPartition;
    }
    return {};
}

void readAcls(wire::AdminClient& admin, Reading& reading) {
    const auto rules = admin.access().acls(access::kAccessTimeout);
    if (!rules) {
        reading.hasAuthorizer = rules.error().kafkaCode != wire::kSecurityDisabled;
        if (reading.hasAuthorizer)
            noteUnread(reading, Text::tr("the ACLs could not be read (%1)"), rules.error());
        return;
    }
    Values& values = reading.parts[kAclsPart];
    for (const auto& rule : *rules)
        values.insert(keyOf(rule), {});
    reading.bytes[kAclsPart] = rules->size() * kBytesPerRule;
}

void readQuotas(wire::AdminClient& admin, Reading& reading) {
    const auto quotas = admin.maintenance().quotas();
    if (!quotas)
        return noteUnread(reading, Text::tr("the quotas could not be read (%1)"), quotas.error());
    reading.parts.insert(kQuotasPart, valuesOf(*quotas));
    reading.bytes[kQuotasPart] = quotas->size() * kBytesPerRule;
}

void readBrokerSettings(wire::AdminClient& admin, const QList<client::Node>& brokers, Reading& reading) {
    const auto answers = admin.maintenance().brokerConfigs(brokers, {});
    QList<Values> shared;
    for (const auto& [id, entries] : answers.asKeyValueRange()) {
        if (!entries) {
            noteUnread(reading, Text::tr("the settings of a broker could not be read (%1)"), entries.error());
            continue;
        }
        const client::ConfigResource broker{client::ResourceKind::Broker, id};
        const auto ofAll = client::sharedByBrokers(*entries);
        reading.parts.insert(partOf(broker), valuesOf(broker, *entries));
        shared.append(valuesOf(client::allBrokers(), ofAll));
        noteDefaults(client::allBrokers(), ofAll, reading);
        reading.bytes[kBrokerPartPrefix] += entries->size() * kBytesPerSetting;
    }
    // Brokers disagree while one of them lags behind.
    if (!shared.isEmpty() && shared.count(shared.first()) == shared.size())
        reading.parts.insert(partOf(client::allBrokers()), shared.first());
}

void readTopicSettings(wire::AdminClient& admin, const QStringList& topics, Reading& reading,
                       const QStringList& names) {
    const QString unread = Text::tr("the settings of some topics could not be read (%1)");
    const auto answers = admin.maintenance().topicConfigs(topics, names);
    if (!answers)
        return noteUnread(reading, unread, answers.error());
    for (const auto& [name, entries] : answers->asKeyValueRange()) {
        const client::ConfigResource topic{client::ResourceKind::Topic, name};
        if (entries && !entries->isEmpty()) {
            reading.parts.insert(partOf(topic), valuesOf(topic, *entries));
            noteDefaults(topic, *entries, reading);
        } else if (!entries && entries.error().code == ErrorCode::NotAuthorized) {
            noteUnread(reading, unread, entries.error());
        }
    }
}

void checkVanishedTopics(wire::AdminClient& admin, const QStringList& topics, Reading& reading) {
    QList<client::OffsetQuery> queries;
    for (const auto& name : topics) {
        queries.append({{name, 0}, client::OffsetAt::Latest});
        reading.unsure.insert({kTopicsPart, name});
    }
    if (queries.isEmpty())
        return;
    for (const auto& answer : admin.offsetsQuickly(queries).value_or(QList<client::OffsetResult>())) {
        const bool isHidden = answer.error && answer.error->code == ErrorCode::NotAuthorized;
        if (isHidden)
            reading.parts[kTopicsPart].insert(answer.partition.topic, kHiddenValue);
        if (isHidden || (answer.error && answer.error->code == ErrorCode::NotFound))
            reading.unsure.remove({kTopicsPart, answer.partition.topic});
    }
}

} // namespace models::inventory
