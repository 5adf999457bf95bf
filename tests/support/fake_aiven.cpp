#include "tests/support/fake_aiven.h"

namespace tests {

using namespace Qt::StringLiterals;

namespace {

/// Some of the settings that the API has, with their defaults.
QJsonObject aivenDefaults() {
    return {{u"cleanup_policy"_s, u"delete"_s},     {u"compression_type"_s, u"producer"_s},
            {u"delete_retention_ms"_s, 86'400'000}, {u"max_compaction_lag_ms"_s, std::numeric_limits<qint64>::max()},
            {u"max_message_bytes"_s, 1'048'588},    {u"message_timestamp_type"_s, u"CreateTime"_s},
            {u"min_cleanable_dirty_ratio"_s, 0.5},  {u"min_compaction_lag_ms"_s, 0},
            {u"min_insync_replicas"_s, 1},          {u"retention_bytes"_s, -1},
            {u"retention_ms"_s, 604'800'000},       {u"segment_bytes"_s, 1'073'741'824},
            {u"segment_ms"_s, 604'800'000},         {u"unclean_leader_election_enable"_s, false}};
}

QStringList aivenSettingsIn(const QJsonObject& config) {
    QStringList settings;
    for (auto it = config.begin(); it != config.end(); ++it)
        settings.append(it.key().replace(u'_', u'.') + u'=' + it->toVariant().toString());
    return settings;
}

/// The settings of a request, including those that older clients send beside "config".
QJsonObject aivenConfigIn(const QJsonObject& body) {
    auto config = body[u"config"].toObject();
    for (const auto& name : {u"cleanup_policy"_s, u"min_insync_replicas"_s, u"retention_bytes"_s})
        if (!body[name].isNull() && !body[name].isUndefined())
            config.insert(name, body[name]);
    if (const qint64 hours = body[u"retention_hours"].toInteger(); hours != 0)
        config.insert(u"retention_ms"_s, hours < 0 ? -1 : hours * 3'600'000);
    return config;
}

qsizetype indexOfAcl(const QJsonArray& acls, const QString& id) {
    for (qsizetype i = 0; i < acls.size(); ++i)
        if (acls[i][u"id"] == id)
            return i;
    return -1;
}

FakeReply aivenDone() {
    return {200, QJsonObject{{u"message"_s, u"done"_s}}};
}

} // namespace

FakeAiven::FakeAiven()
    : FakeManaged(Provider::Aiven) {
    m_simple.append(QJsonObject{
        {u"id"_s, u"default"_s}, {u"permission"_s, u"admin"_s}, {u"topic"_s, u"*"_s}, {u"username"_s, u"avnadmin"_s}});
    const QByteArray base = "/v1/project/{project}/service/{cluster}";
    serveTopics(base);
    serveAcls(base);
    serveUsers(base);
}

FakeAiven::~FakeAiven() {
    stop();
}

QJsonArray FakeAiven::simpleAcls() const {
    const auto guard = lock();
    return m_simple;
}

QJsonArray FakeAiven::nativeAcls() const {
    const auto guard = lock();
    return m_native;
}

QString FakeAiven::password(const QString& user) const {
    const auto guard = lock();
    return m_passwords.value(user);
}

QJsonObject FakeAiven::topicJson(const QString& name, bool withConfig) const {
    const Topic topic = m_topics.value(name);
    QJsonObject values = aivenDefaults();
    QJsonObject config;
    for (const auto& key : values.keys()) {
        const QJsonValue standard = values.value(key);
        const auto synonym = [&key](const QJsonValue& value, const QString& source) {
            return QJsonObject{
                {u"name"_s, QString(key).replace(u'_', u'.')}, {u"source"_s, source}, {u"value"_s, value}};
        };
        QJsonArray synonyms{synonym(standard, u"default_config"_s)};
        if (topic.config.contains(key)) {
            values.insert(key, topic.config[key]);
            synonyms.prepend(synonym(topic.config[key], u"topic_config"_s));
        }
        config.insert(key, QJsonObject{{u"source"_s, synonyms.at(0)[u"source"]},
                                       {u"value"_s, values.value(key)},
                                       {u"synonyms"_s, synonyms}});
    }
    const qint64 retention = values.value(u"retention_ms").toInteger();
    QJsonObject json{{u"topic_name"_s, name},
                     {u"state"_s, topic.active ? u"ACTIVE"_s : u"CONFIGURING"_s},
                     {u"partitions"_s, topic.partitions},
                     {u"replication"_s, topic.replication},
                     {u"cleanup_policy"_s, values.value(u"cleanup_policy")},
                     {u"min_insync_replicas"_s, values.value(u"min_insync_replicas")},
                     {u"retention_bytes"_s, values.value(u"retention_bytes")},
                     {u"retention_hours"_s, retention < 0 ? -1 : retention / 3'600'000},
                     {u"tags"_s, QJsonArray()}};
    if (withConfig) {
        QJsonArray partitions;
        for (int i = 0; i < topic.partitions; ++i)
            partitions.append(QJsonObject{{u"partition"_s, i},
                                          {u"isr"_s, topic.replication},
                                          {u"size"_s, 0},
                                          {u"earliest_offset"_s, 0},
                                          {u"latest_offset"_s, 0},
                                          {u"consumer_groups"_s, QJsonArray()}});
        json.insert(u"partitions"_s, partitions);
        json.insert(u"config"_s, config);
    }
    return json;
}

FakeReply FakeAiven::putTopic(const FakeRequest& request) {
    const bool creates = request.method == "POST";
    Fields fields{{u"partitions"_s, "n0"},
                  {u"replication"_s, "n0"},
                  {u"config"_s, "o"},
                  {u"cleanup_policy"_s, "s0"},
                  {u"min_insync_replicas"_s, "n0"},
                  {u"retention_bytes"_s, "n0"},
                  {u"retention_hours"_s, "n0"},
                  {u"tags"_s, "a"}};
    if (creates)
        fields.insert(u"topic_name"_s, "s!");
    const auto config = aivenConfigIn(request.json);
    Fields settings;
    const auto defaults = aivenDefaults();
    for (auto it = defaults.begin(); it != defaults.end(); ++it)
        settings.insert(it.key(), it->isString() ? "s" : it->isBool() ? "b" : "n");
    if (const QString problem = fieldProblem(request.json, fields) + fieldProblem(config, settings); !problem.isEmpty())
        return refusal(400, problem);
    const QString name = creates ? request.json[u"topic_name"].toString() : request.named.value(u"topic"_s);
    if (creates == m_topics.contains(name))
        return creates ? refusal(409, u"Topic '%1' already exists"_s.arg(name)) : refusal(404, u"Topic not found"_s);
    const Topic before = m_topics.value(name);
    Topic next{request.json[u"partitions"].toInt(before.partitions),
               request.json[u"replication"].toInt(before.replication), before.config, true};
    if (next.replication < 2 || next.partitions < before.partitions)
        return refusal(400, u"Invalid replication or partition count"_s);
    for (auto it = config.begin(); it != config.end(); ++it)
        next.config.insert(it.key(), *it);
    m_topics[name].active = false;
    later([=, this] {
        if (creates)
            createOnCluster(name, next.partitions, next.replication, aivenSettingsIn(config));
        else
            configureOnCluster(name, aivenSettingsIn(config));
        if (!creates && next.partitions > before.partitions)
            growOnCluster(name, next.partitions);
        m_topics.insert(name, next);
    });
    return aivenDone();
}

void FakeAiven::serveTopics(const QByteArray& base) {
    serve("GET", base + "/topic", [this](const FakeRequest&) {
        QJsonArray topics;
        for (const auto& name : m_topics.keys())
            topics.append(topicJson(name, false));
        return FakeReply{200, QJsonObject{{u"topics"_s, topics}}};
    });
    serve("GET", base + "/topic/{topic}", [this](const FakeRequest& request) {
        const QString name = request.named.value(u"topic"_s);
        return m_topics.contains(name) ? FakeReply{200, QJsonObject{{u"topic"_s, topicJson(name, true)}}}
                                       : refusal(404, u"Topic not found"_s);
    });
    serve("POST", base + "/topic", [this](const FakeRequest& request) { return putTopic(request); });
    serve("PUT", base + "/topic/{topic}", [this](const FakeRequest& request) { return putTopic(request); });
    serve("DELETE", base + "/topic/{topic}", [this](const FakeRequest& request) {
        const QString name = request.named.value(u"topic"_s);
        if (!m_topics.contains(name))
            return refusal(404, u"Topic not found"_s);
        later([name, this] {
            onCluster("topic delete", {{u"topic"_s, name}});
            m_topics.remove(name);
        });
        return aivenDone();
    });
}

void FakeAiven::repeatAcl(const char* operation, const QJsonObject& acl) const {
    const QString type = acl[u"resource_type"].toString();
    if (type != u"Topic" && type != u"Group")
        return;
    Parameters parameters{{u"principal"_s, acl[u"principal"].toString()},
                          {type.toLower(), acl[u"resource_name"].toString()},
                          {u"operation"_s, acl[u"operation"].toString()},
                          {u"host"_s, acl[u"host"].toString(u"*"_s)}};
    if (acl[u"pattern_type"] == u"PREFIXED"_s)
        parameters.append({u"prefixed"_s, u"true"_s});
    if (acl[u"permission_type"] == u"DENY"_s)
        parameters.append({u"deny"_s, u"true"_s});
    onCluster(operation, parameters);
}

FakeReply FakeAiven::addNativeAcl(const QJsonObject& body) {
    QString problem = fieldProblem(body, {{u"principal"_s, "s!"},
                                          {u"host"_s, "s"},
                                          {u"resource_name"_s, "s!"},
                                          {u"resource_type"_s, "s!"},
                                          {u"pattern_type"_s, "s!"},
                                          {u"operation"_s, "s!"},
                                          {u"permission_type"_s, "s!"}});
    const QMap<QString, QString> choices{
        {u"resource_type"_s, u"Topic Group Cluster TransactionalId DelegationToken User"_s},
        {u"pattern_type"_s, u"LITERAL PREFIXED"_s},
        {u"permission_type"_s, u"ALLOW DENY"_s},
        {u"operation"_s,
         u"All Alter AlterConfigs ClusterAction Create CreateTokens Delete Describe DescribeConfigs DescribeTokens IdempotentWrite Read Write"_s}};
    for (const auto& [field, words] : choices.asKeyValueRange())
        if (!words.split(u' ').contains(body[field].toString()))
            problem = u"invalid "_s + field;
    if (!problem.isEmpty())
        return refusal(400, problem);
    QJsonObject acl = body;
    acl.insert(u"id"_s, newId());
    repeatAcl("acl add", acl);
    m_native.append(acl);
    return {200, QJsonObject{{u"acl"_s, acl}}};
}

void FakeAiven::serveAcls(const QByteArray& base) {
    const auto simpleList = [this] { return FakeReply{200, QJsonObject{{u"acl"_s, m_simple}}}; };
    serve("GET", base + "/acl", [simpleList](const FakeRequest&) { return simpleList(); });
    serve("POST", base + "/acl", [this, simpleList](const FakeRequest& request) {
        if (const QString problem = simpleAclProblem(request.json); !problem.isEmpty())
            return refusal(400, problem);
        QJsonObject acl = request.json;
        acl.insert(u"id"_s, newId());
        m_simple.append(acl);
        return simpleList();
    });
    serve("DELETE", base + "/acl/{id}", [this, simpleList](const FakeRequest& request) {
        const auto index = indexOfAcl(m_simple, request.named.value(u"id"_s));
        if (index < 0)
            return refusal(404, u"ACL entry not found"_s);
        m_simple.removeAt(index);
        return simpleList();
    });
    serve("GET", base + "/kafka/acl", [this](const FakeRequest&) {
        return FakeReply{200, QJsonObject{{u"acl"_s, m_simple}, {u"kafka_acl"_s, m_native}}};
    });
    serve("POST", base + "/kafka/acl", [this](const FakeRequest& request) { return addNativeAcl(request.json); });
    serve("DELETE", base + "/kafka/acl/{id}", [this](const FakeRequest& request) {
        const auto index = indexOfAcl(m_native, request.named.value(u"id"_s));
        if (index < 0)
            return refusal(404, u"ACL entry not found"_s);
        repeatAcl("acl remove", m_native.takeAt(index).toObject());
        return aivenDone();
    });
}

QJsonObject FakeAiven::userJson(const QString& name, bool withSecrets) const {
    return {{u"username"_s, name},
            {u"type"_s, u"normal"_s},
            {u"password"_s, withSecrets ? m_passwords.value(name) : u"<redacted>"_s}};
}

QJsonObject FakeAiven::serviceJson(bool withSecrets) const {
    auto service = aivenService(withSecrets);
    auto users = service.value(u"users").toArray();
    for (const auto& name : m_passwords.keys())
        users.append(userJson(name, withSecrets));
    service.insert(u"users"_s, users);
    service.insert(u"acl"_s, m_simple);
    return {{u"service"_s, service}};
}

void FakeAiven::serveUsers(const QByteArray& base) {
    const auto wantsSecrets = [](const FakeRequest& request) {
        return request.query.value(u"include_secrets"_s) == u"true";
    };
    const auto setPassword = [this](const QString& name, const QString& password) {
        m_passwords.insert(name, password.isEmpty() ? u"AVNS_"_s + newId().right(12) : password);
        setPasswordOnCluster(name, m_passwords.value(name));
    };
    serve("GET", base,
          [=, this](const FakeRequest& request) { return FakeReply{200, serviceJson(wantsSecrets(request))}; });
    serve("POST", base + "/user", [=, this](const FakeRequest& request) {
        const QString name = request.json[u"username"].toString();
        if (const QString problem = fieldProblem(request.json, {{u"username"_s, "s!"}}); !problem.isEmpty())
            return refusal(400, problem);
        if (m_passwords.contains(name) || name == u"avnadmin")
            return refusal(409, u"Service user with the given username already exists"_s);
        setPassword(name, {});
        return FakeReply{200, QJsonObject{{u"user"_s, userJson(name, true)}}};
    });
    for (const char* method : {"GET", "PUT", "DELETE"})
        serve(method, base + "/user/{user}", [=, this](const FakeRequest& request) {
            const QString name = request.named.value(u"user"_s);
            if (!m_passwords.contains(name))
                return refusal(name == u"avnadmin" ? 403 : 404, u"Service user cannot be used"_s);
            if (request.method == "GET")
                return FakeReply{200, QJsonObject{{u"user"_s, userJson(name, wantsSecrets(request))}}};
            if (request.method == "DELETE") {
                onCluster("user delete", {{u"user"_s, name}});
                m_passwords.remove(name);
                return aivenDone();
            }
            const QString password = request.json[u"new_password"].toString();
            if (!fieldProblem(request.json, {{u"operation"_s, "s!"}, {u"new_password"_s, "s"}}).isEmpty() ||
                request.json[u"operation"] != u"reset-credentials"_s || (!password.isEmpty() && password.size() < 8))
                return refusal(400, u"Invalid input: '%1'"_s.arg(password));
            setPassword(name, password);
            return FakeReply{200, serviceJson(false)};
        });
}

} // namespace tests
