#pragma once
// Heroku's Data API, as the heroku-kafka plugin uses it. With setPrefix() it is a shared plan.

#include "tests/support/fake_managed.h"

namespace tests {

class FakeHeroku : public FakeManaged {
public:
    struct Plan {
        int topicsMax = 40;
        int partitionReplicasMax = 240;
        bool mixedPolicy = true;
    };

    FakeHeroku();
    ~FakeHeroku() override;

    void setPlan(const Plan& plan);
    /// The topic as the API lists it, by its name without the prefix. Empty if there is none.
    [[nodiscard]] QJsonObject topic(const QString& name) const;
    [[nodiscard]] QStringList groups() const;

private:
    [[nodiscard]] QJsonObject limits() const;
    [[nodiscard]] QJsonObject info() const;
    [[nodiscard]] int partitionReplicas() const;
    [[nodiscard]] QString cleanupProblem(const QJsonObject& topic) const;
    FakeReply createTopic(const FakeRequest& request);
    FakeReply updateTopic(const FakeRequest& request);
    FakeReply deleteTopic(const FakeRequest& request);
    FakeReply handleGroups(const FakeRequest& request);

    Plan m_plan;
    QMap<QString, QJsonObject> m_topics;
    QStringList m_groups;
};

} // namespace tests
