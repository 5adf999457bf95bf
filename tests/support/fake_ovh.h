#pragma once
// OVHcloud's API for topics, ACLs and users, as its API description and Terraform provider have it. ACLs are only
// stored.

#include "tests/support/fake_managed.h"

namespace tests {

class FakeOvh : public FakeManaged {
public:
    FakeOvh();
    ~FakeOvh() override;

    /// The objects of "topic", "topicAcl" or "user".
    [[nodiscard]] QList<QJsonObject> objects(const QString& collection) const;

private:
    void serveCollection(const QByteArray& base, const QString& collection);
    FakeReply createTopic(const QJsonObject& body);
    FakeReply updateTopic(const QString& id, const QJsonObject& body);
    FakeReply givePassword(const QString& id, const QString& status);
    [[nodiscard]] bool has(const QString& collection, QStringView field, const QJsonValue& value) const;

    QMap<QString, QMap<QString, QJsonObject>> m_objects; ///< By collection and ID.
};

} // namespace tests
