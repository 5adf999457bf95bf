#pragma once
// What the stand-ins of Heroku, Aiven and OVHcloud share: they refuse fields that the API does not have, carry out
// changes late, and repeat them on a real cluster.

#include "tests/support/fake_providers.h"

#include <QUuid>

namespace tests {

class FakeManaged : public FakeProvider {
public:
    /// The parameters of one of Samsa's operations, such as {{"name", "orders"}}.
    using Parameters = QList<std::pair<QString, QString>>;
    /// Runs an operation on the cluster as its super user. It is called on the stand-in's thread.
    using Cluster = std::function<void(const QString& operation, const Parameters&)>;

    using FakeProvider::FakeProvider;

    void setCluster(Cluster cluster) {
        const auto guard = lock();
        m_cluster = std::move(cluster);
    }
    /// A change of a topic or user takes effect only after this many further reads.
    void setDelay(int reads) {
        const auto guard = lock();
        m_delay = reads;
    }

protected:
    /// The types that each field may have: s for a string, n for a number, b for a boolean, o for an object, a for an
    /// array and 0 for null. With ! the field is required.
    using Fields = QMap<QString, const char*>;

    /// Says what is wrong with the object. Empty if nothing is.
    static QString fieldProblem(const QJsonObject& object, const Fields& fields) {
        for (const auto& name : object.keys()) {
            const QJsonValue value = object[name];
            const char type = value.isString()   ? 's'
                              : value.isDouble() ? 'n'
                              : value.isBool()   ? 'b'
                              : value.isObject() ? 'o'
                              : value.isArray()  ? 'a'
                                                 : '0';
            if (!QByteArray(fields.value(name, "")).contains(type))
                return QStringLiteral("unknown field or wrong type: %1").arg(name);
        }
        for (const auto& [name, types] : fields.asKeyValueRange())
            if (QByteArray(types).contains('!') && !object.contains(name))
                return QStringLiteral("missing field: %1").arg(name);
        return {};
    }
    static QString newId() { return QUuid::createUuid().toString(QUuid::WithoutBraces); }

    /// Adds a route that refuses other clusters than the main one.
    void serve(const char* method, const QByteArray& pattern, const Handler& handler) {
        route(method, pattern.constData(), [this, handler](const FakeRequest& request) {
            if (request.named.value(QStringLiteral("cluster")) != cluster() ||
                request.named.value(QStringLiteral("project"), project()) != project())
                return refusal(404, QStringLiteral("Not found"));
            FakeReply reply = handler(request);
            if (request.method == "GET" && !m_pending.isEmpty() && --m_readsLeft <= 0)
                for (const auto& step : std::exchange(m_pending, {}))
                    step();
            return reply;
        });
    }
    void later(const std::function<void()>& step) {
        if (m_delay == 0) {
            step();
            return;
        }
        m_pending.append(step);
        m_readsLeft = m_delay;
    }
    void onCluster(const char* operation, const Parameters& parameters) const {
        if (m_cluster)
            m_cluster(QString::fromLatin1(operation), parameters);
    }
    void createOnCluster(const QString& topic, int partitions, int replicas, const QStringList& settings) const {
        Parameters parameters{{QStringLiteral("name"), topic},
                              {QStringLiteral("partitions"), QString::number(partitions)},
                              {QStringLiteral("replicas"), QString::number(replicas)}};
        for (const auto& setting : settings)
            parameters.append({QStringLiteral("set"), setting});
        onCluster("topic create", parameters);
    }
    void configureOnCluster(const QString& topic, const QStringList& settings) const {
        Parameters parameters{{QStringLiteral("topic"), topic}};
        for (const auto& setting : settings)
            parameters.append({QStringLiteral("setting"), setting});
        if (!settings.isEmpty())
            onCluster("topic set", parameters);
    }
    void growOnCluster(const QString& topic, int partitions) const {
        onCluster("topic add-partitions",
                  {{QStringLiteral("topic"), topic}, {QStringLiteral("total"), QString::number(partitions)}});
    }
    void setPasswordOnCluster(const QString& user, const QString& password) const {
        onCluster("user set", {{QStringLiteral("user"), user}, {QStringLiteral("password"), password}});
    }
    /// Checks the body of a request for one of the simple ACLs of Aiven and OVHcloud.
    static QString simpleAclProblem(const QJsonObject& acl) {
        using namespace Qt::StringLiterals;
        if (!u"admin read readwrite write"_s.split(u' ').contains(acl[u"permission"].toString()))
            return u"invalid permission"_s;
        return fieldProblem(acl, {{u"permission"_s, "s!"}, {u"topic"_s, "s!"}, {u"username"_s, "s!"}});
    }

private:
    Cluster m_cluster;
    int m_delay = 0;
    int m_readsLeft = 0;
    QList<std::function<void()>> m_pending;
};

} // namespace tests
