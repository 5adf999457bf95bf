// Topics, consumer groups and limits through Heroku's Data API. Kafka's names begin with the prefix of a shared plan,
// and the API's names do not.

#include "models/base/format.h"
#include "models/providers/provider_admin_rest.h"

namespace models::providers {

using namespace Qt::StringLiterals;

namespace {

/// What the topics of one plan add to the use of the limits: their partition replicas by name.
using PlannedReplicas = QHash<QString, qint64>;

class HerokuAdmin final : public RestAdmin {
public:
    using RestAdmin::RestAdmin;

    Result<bool> manages(Area area) override {
        if (area == Area::Acls || area == Area::Users)
            return fail(ErrorCode::Unsupported, {}, ownAccessText());
        if (area == Area::Topics)
            return true;
        return TRY(cluster())[u"shared_cluster"].toBool();
    }

    Result<TopicRules> topicRules() override {
        const auto info = TRY(cluster());
        const auto limits = info[u"limits"];
        const bool shared = info[u"shared_cluster"].toBool();
        TopicRules rules{.provider = name(), .prefix = info[u"topic_prefix"].toString()};
        rules.settings = QStringList{u"cleanup.policy"_s, u"retention.ms"_s};
        rules.retentionMinMs = limits[u"minimum_retention_ms"].toInteger(86'400'000);
        rules.retentionMaxMs = limits[u"maximum_retention_ms"].toInteger(-1);
        rules.defaults.insert(u"cleanup.policy"_s, u"delete"_s);
        rules.defaults.insert(u"retention.ms"_s,
                              QString::number(limits[u"default_retention_ms"].toInteger(rules.retentionMinMs)));
        rules.defaultPartitions = shared ? 8 : 32;
        rules.defaultReplicas = 3;
        rules.addsPartitions = false;
        rules.derivesPolicy = true;
        rules.needsRetention = shared;
        rules.mixedPolicy = shared || info[u"capabilities"][u"supports_mixed_cleanup_policy"].toBool();
        return rules;
    }

    Result<void> reserve(operations::Context& context, const QString& topic, qint64 partitionReplicas) override {
        const auto planned = context.once(u"heroku/planned"_s, [] { return std::make_shared<PlannedReplicas>(); });
        planned->insert(topic, partitionReplicas);
        const auto existing = TRY(topicsByName());
        if (partitionReplicas == 0)
            return {};
        qint64 moreTopics = 0;
        qint64 moreReplicas = 0;
        for (const auto& [each, replicas] : planned->asKeyValueRange()) {
            const QJsonValue now = existing.value(each);
            moreTopics += (replicas > 0 ? 1 : 0) - (existing.contains(each) ? 1 : 0);
            moreReplicas += replicas - now[u"partitions"].toInteger() * now[u"replication_factor"].toInteger();
        }
        const auto all = TRY(limits());
        for (const auto& limit : all) {
            const bool ofTopics = limit.id == u"topics";
            const qint64 more = ofTopics ? moreTopics : moreReplicas;
            if ((!ofTopics && limit.id != u"partitionReplicas") || limit.used < 0 || limit.used + more <= limit.limit)
                continue;
            return fail(ErrorCode::Refused, {},
                        (ofTopics ? AdminText::tr("the Heroku plan's limit for topics is %1: it uses %2, and this "
                                                  "needs %3 more")
                                  : AdminText::tr("the Heroku plan's limit for partition replicas (partitions × "
                                                  "replication factor) is %1: it uses %2, and this needs %3 more"))
                            .arg(format::count(limit.limit), format::count(limit.used), format::count(more)));
        }
        return {};
    }

    Result<QList<PlanLimit>> limits() override {
        using Unit = PlanLimit::Unit;
        const auto info = TRY(cluster());
        const auto reported = info[u"limits"];
        const auto topics = info[u"topics"].toArray();
        QList<PlanLimit> all;
        const auto add = [&all](const QString& id, const QString& title, Unit unit, const QJsonValue& limit,
                                qint64 used) {
            if (limit.toInteger() > 0)
                all.append({id, title, unit, limit.toInteger(), used});
        };
        add(u"topics"_s, AdminText::tr("Topics"), Unit::Count, reported[u"max_topics"],
            info[u"topics"].isArray() ? topics.size() - (topics.contains(u"__consumer_offsets"_s) ? 1 : 0) : -1);
        add(u"partitionReplicas"_s, AdminText::tr("Partition replicas"), Unit::Count,
            reported[u"max_partition_replica_count"], info[u"partition_replica_count"].toInteger(-1));
        add(u"dataSize"_s, AdminText::tr("Stored data"), Unit::Bytes, reported[u"data_size"][u"limit_bytes"],
            info[u"data_size"].toInteger(-1));
        add(u"retentionMin"_s, AdminText::tr("Shortest retention time"), Unit::Milliseconds,
            reported[u"minimum_retention_ms"], -1);
        add(u"retentionMax"_s, AdminText::tr("Longest retention time"), Unit::Milliseconds,
            reported[u"maximum_retention_ms"], -1);
        return all;
    }

    Result<QStringList> registeredGroups() override {
        if (!TRY(manages(Area::Groups)))
            return QStringList();
        const QString start = TRY(prefix());
        const auto groups =
            TRY(readList(u"/consumer_groups"_s, u"consumer_groups"_s, AdminText::tr("list consumer groups")));
        QStringList names;
        for (const QJsonValue group : groups)
            names.append(withPrefix(start, group[u"name"].toString()));
        names.sort();
        return names;
    }

    Result<void> registerGroup(const client::ApprovedPlan& plan, const QString& id) override {
        if (!TRY(manages(Area::Groups)))
            return {};
        TRY(sendGroup(plan, "POST", id, AdminText::tr("create group %1").arg(id)));
        // Heroku grants access to the group, which the brokers learn a moment later.
        waitUntil([&]() -> Result<bool> { return TRY(registeredGroups()).contains(id) && committed(id).has_value(); });
        return {};
    }

    Result<void> deleteGroup(const client::ApprovedPlan& plan, const QString& id) override {
        if (!TRY(registeredGroups()).contains(id))
            return AdminClient::deleteGroup(plan, id);
        // Kafka comes first, because it refuses a group with members, and the login loses access afterwards.
        const auto inKafka = AdminClient::deleteGroup(plan, id);
        if (!inKafka && inKafka.error().code != ErrorCode::NotAuthorized && inKafka.error().code != ErrorCode::NotFound)
            return std::unexpected(inKafka.error());
        TRY(sendGroup(plan, "DELETE", id, AdminText::tr("delete group %1").arg(id)));
        waitUntil([&]() -> Result<bool> { return !TRY(registeredGroups()).contains(id); });
        return {};
    }

    Result<ResourceIds> resourceIds() override {
        ResourceIds ids;
        const auto topics = TRY(topicsByName());
        for (const auto& [full, topic] : topics.asKeyValueRange())
            ids.topics.insert(full, topic[u"name"].toString());
        return ids;
    }

    Result<Entries> topicSettings(const QString& topic) override {
        const auto json = TRY(topicNamed(topic));
        const qint64 retention = json[u"retention_time_ms"].toInteger(-1);
        const bool compacts = json[u"compaction"].toBool();
        auto policy = topicEntry(u"cleanup.policy"_s, !compacts       ? u"delete"_s
                                                      : retention < 0 ? u"compact"_s
                                                                      : u"compact,delete"_s);
        if (!compacts) {
            policy.source = client::ConfigSource::Default;
            policy.isDefault = true;
        }
        policy.synonyms.append({u"log.cleanup.policy"_s, u"delete"_s, client::ConfigSource::Default});
        return Entries{policy, topicEntry(u"retention.ms"_s, QString::number(retention))};
    }

private:
    static QString ownAccessText() {
        return AdminText::tr("Heroku manages logins and ACLs itself; attach the add-on to an app to give it access");
    }
    static QString withPrefix(const QString& start, const QString& name) {
        return name.startsWith(start) ? name : start + name;
    }
    /// Each request carries both fields, because Heroku takes a missing one for "off".
    static QJsonObject topicBody(const QString& name, const QString& policy, qint64 retentionMs) {
        return {{u"name"_s, name},
                {u"compaction"_s, policy.contains(u"compact")},
                {u"retention_time_ms"_s,
                 policy.contains(u"delete") && retentionMs >= 0 ? QJsonValue(retentionMs) : QJsonValue()}};
    }

    Result<QJsonValue> cluster() {
        const QString what = AdminText::tr("read the Heroku plan");
        auto info = TRY(read({}, what));
        if (!info[u"limits"].isObject())
            return fail(ErrorCode::Corrupt, what, AdminText::tr("Heroku's answer has no limits"));
        return info;
    }
    Result<QString> prefix() { return TRY(cluster())[u"topic_prefix"].toString(); }
    Result<QString> shortName(const QString& full) {
        const QString start = TRY(prefix());
        return full.startsWith(start) ? full.mid(start.size()) : full;
    }

    Result<QHash<QString, QJsonValue>> topicsByName() {
        const auto topics = TRY(readList(u"/topics"_s, u"topics"_s, AdminText::tr("list topics at Heroku")));
        const std::lock_guard lock(m_indexMutex);
        if (topics != m_indexed) { // The comparison is immediate for a remembered answer.
            m_indexed = topics;
            m_index.clear();
            for (const QJsonValue topic : topics)
                m_index.insert(withPrefix(topic[u"prefix"].toString(), topic[u"name"].toString()), topic);
        }
        return m_index;
    }
    Result<QJsonValue> topicNamed(const QString& topic) {
        const auto topics = TRY(topicsByName());
        if (!topics.contains(topic))
            return fail(ErrorCode::NotFound, topic, AdminText::tr("%1 does not list this topic").arg(name()));
        return topics.value(topic);
    }

    Result<TopicPhase> topicPhase(const QString& topic) override {
        const auto topics = TRY(topicsByName());
        if (!topics.contains(topic))
            return TopicPhase::Absent;
        return topics.value(topic)[u"partitions"].toInt() > 0 ? TopicPhase::Ready : TopicPhase::Changing;
    }

    Result<void> sendTopic(const client::ApprovedPlan& plan, const client::NewTopic& topic) override {
        auto body = topicBody(TRY(shortName(topic.name)), topic.configs.value(u"cleanup.policy"_s),
                              topic.configs.value(u"retention.ms"_s).toLongLong());
        body.insert(u"partition_count"_s, topic.partitions);
        body.insert(u"replication_factor"_s, topic.replicationFactor);
        TRY(write(plan, "POST", u"/topics"_s, QJsonObject{{u"topic"_s, body}},
                  AdminText::tr("create topic %1").arg(topic.name)));
        return {};
    }

    Result<void> sendDeletion(const client::ApprovedPlan& plan, const QString& topic) override {
        const QString own = TRY(shortName(topic));
        TRY(write(plan, "DELETE", u"/topics/"_s + encoded(own), QJsonObject{{u"topic_name"_s, own}},
                  AdminText::tr("delete topic %1").arg(topic)));
        return {};
    }

    Result<void> sendPartitions(const client::ApprovedPlan&, const QString&, int) override { return unsupported(); }

    Result<void> sendSettings(const client::ApprovedPlan& plan, const QString& topic, const Values& values) override {
        const QString own = TRY(shortName(topic));
        const auto now = TRY(topicSettings(topic));
        const auto next = [&values](const client::ConfigEntry& entry) {
            return values.value(entry.name, entry.value.value_or(QString()));
        };
        const QJsonObject body{{u"topic"_s, topicBody(own, next(now[0]), next(now[1]).toLongLong())}};
        TRY(write(plan, "PUT", u"/topics/"_s + encoded(own), body, AdminText::tr("configure %1").arg(topic)));
        return {};
    }

    Result<void> sendGroup(const client::ApprovedPlan& plan, const char* method, const QString& id,
                           const QString& what) {
        const QString own = TRY(shortName(id));
        TRY(write(plan, method, u"/consumer_groups"_s,
                  QJsonObject{{u"consumer_group"_s, QJsonObject{{u"name"_s, own}}}}, what));
        return {};
    }

    Result<QList<client::AclRule>> effectiveAcls() override {
        return fail(ErrorCode::NotAuthorized, AdminText::tr("ACLs"), ownAccessText());
    }
    Result<QStringList> userNames() override {
        return fail(ErrorCode::NotAuthorized, AdminText::tr("users"), ownAccessText());
    }

    std::mutex m_indexMutex; ///< Guards the members below.
    QJsonArray m_indexed;
    QHash<QString, QJsonValue> m_index;
};

} // namespace

std::shared_ptr<RestAdmin> openHeroku(const client::ClientConfig& config,
                                      std::shared_ptr<client::ClusterHandle> library) {
    return std::make_shared<HerokuAdmin>(config, std::move(library));
}

} // namespace models::providers
