#pragma once
// Aiven's API for topics, ACLs and users, as aiven-client and Aiven's Go client use it. Its own ACLs are only stored.

#include "tests/support/fake_managed.h"

namespace tests {

class FakeAiven : public FakeManaged {
public:
    FakeAiven();
    ~FakeAiven() override;

    [[nodiscard]] QJsonArray simpleAcls() const;
    [[nodiscard]] QJsonArray nativeAcls() const;
    /// Empty if there is no such user.
    [[nodiscard]] QString password(const QString& user) const;

private:
    struct Topic {
        int partitions = 1;
        int replication = 2;
        QJsonObject config = {};
        bool active = false;
    };
    void serveTopics(const QByteArray& base);
    void serveAcls(const QByteArray& base);
    void serveUsers(const QByteArray& base);
    FakeReply putTopic(const FakeRequest& request);
    FakeReply addNativeAcl(const QJsonObject& body);
    void repeatAcl(const char* operation, const QJsonObject& acl) const;
    [[nodiscard]] QJsonObject topicJson(const QString& name, bool withConfig) const;
    [[nodiscard]] QJsonObject userJson(const QString& name, bool withSecrets) const;
    [[nodiscard]] QJsonObject serviceJson(bool withSecrets) const;

    QMap<QString, Topic> m_topics;
    QJsonArray m_simple;
    QJsonArray m_native;
    QMap<QString, QString> m_passwords; ///< Of the users other than avnadmin.
};

} // namespace tests
