#include "tests/support/fake_ovh.h"

#include <algorithm>

namespace tests {

using namespace Qt::StringLiterals;

namespace {

QStringList ovhSettingsIn(const QJsonObject& topic) {
    const qint64 hours = topic[u"retentionHours"].toInteger();
    return {u"min.insync.replicas=%1"_s.arg(topic[u"minInsyncReplicas"].toInt()),
            u"retention.bytes=%1"_s.arg(topic[u"retentionBytes"].toInteger()),
            u"retention.ms=%1"_s.arg(hours < 0 ? -1 : hours * 3'600'000)};
}

QMap<QString, const char*> ovhTopicFields(const char* types) {
    QMap<QString, const char*> fields;
    for (const auto& name : u"minInsyncReplicas partitions replication retentionBytes retentionHours"_s.split(u' '))
        fields.insert(name, types);
    return fields;
}

} // namespace

FakeOvh::FakeOvh()
    : FakeManaged(Provider::Ovh) {
    const QString admin = newId();
    m_objects[u"user"_s].insert(admin, {{u"id"_s, admin},
                                        {u"username"_s, u"avnadmin"_s},
                                        {u"status"_s, u"READY"_s},
                                        {u"createdAt"_s, u"2026-01-01T00:00:00Z"_s}});
    const QByteArray base = "/cloud/project/{project}/database/kafka/{cluster}/";
    for (const auto& collection : {u"topic"_s, u"topicAcl"_s, u"user"_s})
        serveCollection(base, collection);
    serve("POST", base + "topic", [this](const FakeRequest& request) { return createTopic(request.json); });
    serve("PUT", base + "topic/{id}",
          [this](const FakeRequest& request) { return updateTopic(request.named.value(u"id"_s), request.json); });
    serve("POST", base + "topicAcl", [this](const FakeRequest& request) {
        if (const QString problem = simpleAclProblem(request.json); !problem.isEmpty())
            return refusal(400, problem);
        QJsonObject acl = request.json;
        acl.insert(u"id"_s, newId());
        m_objects[u"topicAcl"_s].insert(acl.value(u"id").toString(), acl);
        return FakeReply{200, acl};
    });
    serve("POST", base + "user", [this](const FakeRequest& request) {
        if (const QString problem = fieldProblem(request.json, {{u"name"_s, "s!"}}); !problem.isEmpty())
            return refusal(400, problem);
        if (has(u"user"_s, u"username", request.json[u"name"]))
            return refusal(409, u"The user already exists"_s);
        const QString id = newId();
        m_objects[u"user"_s].insert(
            id, {{u"id"_s, id}, {u"username"_s, request.json[u"name"]}, {u"createdAt"_s, u"2026-01-01T00:00:00Z"_s}});
        return givePassword(id, u"CREATING"_s);
    });
    serve("POST", base + "user/{id}/credentials/reset", [this](const FakeRequest& request) {
        const QString id = request.named.value(u"id"_s);
        return m_objects[u"user"_s].contains(id) ? givePassword(id, u"UPDATING"_s) : refusal(404, u"Not found"_s);
    });
}

FakeOvh::~FakeOvh() {
    stop();
}

QList<QJsonObject> FakeOvh::objects(const QString& collection) const {
    const auto guard = lock();
    return m_objects.value(collection).values();
}

bool FakeOvh::has(const QString& collection, QStringView field, const QJsonValue& value) const {
    return std::ranges::any_of(objects(collection), [&](const QJsonObject& each) { return each[field] == value; });
}

void FakeOvh::serveCollection(const QByteArray& base, const QString& collection) {
    const QByteArray path = base + collection.toUtf8();
    serve("GET", path, [this, collection](const FakeRequest&) {
        return FakeReply{200, QJsonArray::fromStringList(m_objects.value(collection).keys())};
    });
    for (const char* method : {"GET", "DELETE"})
        serve(method, path + "/{id}", [this, collection](const FakeRequest& request) {
            const QString id = request.named.value(u"id"_s);
            const QJsonObject object = m_objects.value(collection).value(id);
            if (object.isEmpty())
                return refusal(404, u"The requested object (id = %1) does not exist"_s.arg(id));
            if (request.method == "GET")
                return FakeReply{200, object};
            later([=, this] {
                if (collection == u"topic")
                    onCluster("topic delete", {{u"topic"_s, object[u"name"].toString()}});
                else if (collection == u"user")
                    onCluster("user delete", {{u"user"_s, object[u"username"].toString()}});
                m_objects[collection].remove(id);
            });
            return FakeReply{200};
        });
}

FakeReply FakeOvh::createTopic(const QJsonObject& body) {
    auto fields = ovhTopicFields("n!");
    fields.insert(u"name"_s, "s!");
    if (const QString problem = fieldProblem(body, fields); !problem.isEmpty())
        return refusal(400, problem);
    if (body[u"replication"].toInt() < 2)
        return refusal(400, u"replication must be at least 2"_s);
    if (has(u"topic"_s, u"name", body[u"name"]))
        return refusal(409, u"The topic already exists"_s);
    const QString id = newId();
    QJsonObject topic = body;
    topic.insert(u"id"_s, id);
    later([=, this] {
        createOnCluster(body[u"name"].toString(), body[u"partitions"].toInt(), body[u"replication"].toInt(),
                        ovhSettingsIn(body));
        m_objects[u"topic"_s].insert(id, topic);
    });
    return {200, topic};
}

FakeReply FakeOvh::updateTopic(const QString& id, const QJsonObject& body) {
    const QJsonObject before = m_objects[u"topic"_s].value(id);
    if (before.isEmpty())
        return refusal(404, u"Not found"_s);
    if (const QString problem = fieldProblem(body, ovhTopicFields("n")); !problem.isEmpty())
        return refusal(400, problem);
    QJsonObject topic = before;
    for (auto it = body.begin(); it != body.end(); ++it)
        topic.insert(it.key(), *it);
    later([=, this] {
        const QString name = before[u"name"].toString();
        configureOnCluster(name, ovhSettingsIn(topic));
        if (body[u"partitions"].toInt() > before[u"partitions"].toInt())
            growOnCluster(name, body[u"partitions"].toInt());
        m_objects[u"topic"_s].insert(id, topic);
    });
    return {200, topic};
}

FakeReply FakeOvh::givePassword(const QString& id, const QString& status) {
    const QString password = u"ovh"_s + newId().right(12);
    m_objects[u"user"_s][id].insert(u"status"_s, status);
    QJsonObject answer = m_objects[u"user"_s].value(id);
    answer.insert(u"password"_s, password);
    later([=, this] {
        setPasswordOnCluster(answer.value(u"username").toString(), password);
        m_objects[u"user"_s][id].insert(u"status"_s, u"READY"_s);
    });
    return {200, answer};
}

} // namespace tests
