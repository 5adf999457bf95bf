#include "tests/support/fake_heroku.h"

namespace tests {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kHerokuDayMs = 86'400'000;

QStringList herokuSettings(const QJsonObject& topic) {
    const qint64 retention = topic[u"retention_time_ms"].toInteger(-1);
    const QString policy = !topic[u"compaction"].toBool() ? u"delete"_s
                           : retention < 0                ? u"compact"_s
                                                          : u"compact,delete"_s;
    return {u"cleanup.policy="_s + policy, u"retention.ms=%1"_s.arg(retention)};
}

} // namespace

FakeHeroku::FakeHeroku()
    : FakeManaged(Provider::Heroku) {
    const QByteArray base = "/data/kafka/v0/clusters/{cluster}";
    serve("GET", base, [this](const FakeRequest&) { return FakeReply{200, info()}; });
    serve("GET", base + "/topics", [this](const FakeRequest&) {
        QJsonArray topics;
        for (const auto& each : std::as_const(m_topics))
            topics.append(each);
        return FakeReply{200, QJsonObject{{u"attachment_name"_s, u"KAFKA"_s},
                                          {u"prefix"_s, prefix()},
                                          {u"limits"_s, limits()},
                                          {u"topics"_s, topics}}};
    });
    serve("POST", base + "/topics", [this](const FakeRequest& request) { return createTopic(request); });
    serve("PUT", base + "/topics/{topic}", [this](const FakeRequest& request) { return updateTopic(request); });
    serve("DELETE", base + "/topics/{topic}", [this](const FakeRequest& request) { return deleteTopic(request); });
    for (const char* method : {"GET", "POST", "DELETE"})
        serve(method, base + "/consumer_groups", [this](const FakeRequest& request) { return handleGroups(request); });
}

FakeHeroku::~FakeHeroku() {
    stop();
}

void FakeHeroku::setPlan(const Plan& plan) {
    const auto guard = lock();
    m_plan = plan;
}

QJsonObject FakeHeroku::topic(const QString& name) const {
    const auto guard = lock();
    return m_topics.value(name);
}

QStringList FakeHeroku::groups() const {
    const auto guard = lock();
    return m_groups;
}

QJsonObject FakeHeroku::limits() const {
    return {{u"max_topics"_s, m_plan.topicsMax},
            {u"max_partition_replica_count"_s, m_plan.partitionReplicasMax},
            {u"data_size"_s, QJsonObject{{u"limit_bytes"_s, qint64{4'000'000'000}}}},
            {u"default_retention_ms"_s, kHerokuDayMs},
            {u"minimum_retention_ms"_s, kHerokuDayMs}};
}

int FakeHeroku::partitionReplicas() const {
    int count = 0;
    for (const auto& each : m_topics)
        count += each[u"partitions"].toInt() * each[u"replication_factor"].toInt();
    return count;
}

QJsonObject FakeHeroku::info() const {
    return {{u"state"_s, QJsonObject{{u"message"_s, u"available"_s}}},
            {u"version"_s, QJsonArray{u"3.7.1"_s}},
            {u"created_at"_s, u"2026-01-01T00:00:00Z"_s},
            {u"robot"_s, QJsonObject{{u"is_robot"_s, false}}},
            {u"topics"_s, QJsonArray::fromStringList(m_topics.keys() << u"__consumer_offsets"_s)},
            {u"limits"_s, limits()},
            {u"capabilities"_s, QJsonObject{{u"supports_mixed_cleanup_policy"_s, m_plan.mixedPolicy}}},
            {u"shared_cluster"_s, !prefix().isEmpty()},
            {u"topic_prefix"_s, prefix().isEmpty() ? QJsonValue() : QJsonValue(prefix())},
            {u"data_size"_s, qint64{3'400'000'000}},
            {u"partition_replica_count"_s, partitionReplicas()},
            {u"messages_in_per_sec"_s, 0},
            {u"bytes_in_per_sec"_s, 0},
            {u"bytes_out_per_sec"_s, 0}};
}

QString FakeHeroku::cleanupProblem(const QJsonObject& topic) const {
    const bool compacts = topic[u"compaction"].toBool();
    const qint64 retention = topic[u"retention_time_ms"].toInteger(-1);
    if (topic[u"retention_time_ms"].isNull())
        return compacts && prefix().isEmpty() ? QString() : u"the topic needs a retention time"_s;
    if (retention < kHerokuDayMs)
        return u"the retention time must be at least 24 hours"_s;
    return compacts && !m_plan.mixedPolicy ? u"compaction and retention cannot be combined"_s : QString();
}

FakeReply FakeHeroku::createTopic(const FakeRequest& request) {
    const auto body = request.json[u"topic"].toObject();
    // The plugin sends the two counts as strings.
    const QString problem = fieldProblem(request.json, {{u"topic"_s, "o!"}}) +
                            fieldProblem(body, {{u"name"_s, "s!"},
                                                {u"retention_time_ms"_s, "n0!"},
                                                {u"compaction"_s, "b!"},
                                                {u"partition_count"_s, "ns"},
                                                {u"replication_factor"_s, "ns"}}) +
                            cleanupProblem(body);
    if (!problem.isEmpty())
        return refusal(422, problem);
    const QString name = body[u"name"].toString();
    const auto count = [&body](QStringView field, int otherwise) {
        return body.contains(field) ? body[field].toVariant().toInt() : otherwise;
    };
    const int partitions = count(u"partition_count", prefix().isEmpty() ? 32 : 8);
    const int replicas = count(u"replication_factor", 3);
    if (m_topics.contains(name))
        return refusal(422, u"the topic already exists"_s);
    if (m_topics.size() >= m_plan.topicsMax ||
        partitionReplicas() + partitions * replicas > m_plan.partitionReplicasMax)
        return refusal(422, u"the topic exceeds the limits of the plan"_s);
    m_topics.insert(name, {{u"name"_s, name},
                           {u"prefix"_s, prefix()},
                           {u"partitions"_s, 0},
                           {u"replication_factor"_s, replicas},
                           {u"retention_time_ms"_s, body[u"retention_time_ms"]},
                           {u"compaction"_s, body[u"compaction"]},
                           {u"messages_in_per_second"_s, 0},
                           {u"bytes_in_per_second"_s, 0},
                           {u"bytes_out_per_second"_s, 0}});
    later([=, this] {
        createOnCluster(prefix() + name, partitions, replicas, herokuSettings(body));
        m_topics[name].insert(u"partitions"_s, partitions);
    });
    return {200, QJsonObject{{u"message"_s, u"success"_s}}};
}

FakeReply FakeHeroku::updateTopic(const FakeRequest& request) {
    const QString name = request.named.value(u"topic"_s);
    if (!m_topics.contains(name))
        return refusal(404, u"topic not found"_s);
    const auto body = request.json[u"topic"].toObject();
    const QString problem = fieldProblem(request.json, {{u"topic"_s, "o!"}}) +
                            fieldProblem(body, {{u"name"_s, "s!"},
                                                {u"retention_time_ms"_s, "n0!"},
                                                {u"compaction"_s, "b!"},
                                                {u"replication_factor"_s, "ns"}}) +
                            cleanupProblem(body);
    if (!problem.isEmpty())
        return refusal(422, problem);
    later([=, this] {
        configureOnCluster(prefix() + name, herokuSettings(body));
        for (const auto& field : {u"retention_time_ms"_s, u"compaction"_s})
            m_topics[name].insert(field, body[field]);
    });
    return {200, QJsonObject{{u"message"_s, u"success"_s}}};
}

FakeReply FakeHeroku::deleteTopic(const FakeRequest& request) {
    const QString name = request.named.value(u"topic"_s);
    if (!m_topics.contains(name))
        return refusal(404, u"topic not found"_s);
    if (const QString problem = fieldProblem(request.json, {{u"topic_name"_s, "s"}}); !problem.isEmpty())
        return refusal(422, problem);
    later([name, this] {
        onCluster("topic delete", {{u"topic"_s, prefix() + name}});
        m_topics.remove(name);
    });
    return {200, QJsonObject{{u"message"_s, u"success"_s}}};
}

FakeReply FakeHeroku::handleGroups(const FakeRequest& request) {
    if (prefix().isEmpty())
        return refusal(400, u"this command is not required or enabled on dedicated clusters"_s);
    if (request.method == "GET") {
        QJsonArray all;
        for (const auto& name : std::as_const(m_groups))
            all.append(QJsonObject{{u"name"_s, name}});
        return {200, QJsonObject{{u"attachment_name"_s, u"KAFKA"_s}, {u"consumer_groups"_s, all}}};
    }
    const auto group = request.json[u"consumer_group"].toObject();
    const QString problem =
        fieldProblem(request.json, {{u"consumer_group"_s, "o!"}}) + fieldProblem(group, {{u"name"_s, "s!"}});
    if (!problem.isEmpty())
        return refusal(422, problem);
    const QString name = group[u"name"].toString();
    const bool creates = request.method == "POST";
    if (creates == m_groups.contains(name))
        return creates ? refusal(422, u"the group already exists"_s) : refusal(404, u"group not found"_s);
    // The add-on's login is called heroku on the test's cluster.
    onCluster(creates ? "acl add" : "acl remove",
              {{u"principal"_s, u"heroku"_s}, {u"group"_s, prefix() + name}, {u"operation"_s, u"All"_s}});
    if (creates)
        m_groups.append(name);
    else
        m_groups.removeAll(name);
    return {200, QJsonObject{{u"message"_s, u"success"_s}}};
}

} // namespace tests
