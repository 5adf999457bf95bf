#pragma once
// A watcher on three made-up brokers, in virtual time. A test changes the fields, and then lets time pass.

#include "models/localcluster/local_cluster.h"
#include "models/problems/problem_log.h"
#include "models/watch/check_results.h"
#include "models/watch/watcher.h"
#include "tests/support/session_filler.h"

namespace tests {

struct WatchedCluster {
    using Kind = models::problems::Problem::Kind;

    WatchedCluster() {
        for (int id = 1; id <= 3; ++id) {
            auto& broker = brokers.brokers.emplaceBack();
            broker.id = id;
            broker.host = QStringLiteral("kafka-%1.example").arg(id);
            broker.state = models::session::BrokerState::Up;
        }
        checks.connectors.emplace();
        checks.letters.emplace();
        checks.backups.emplace();
        models::session::SessionFiller::setState(session, models::session::SessionState::Connected);
    }

    /// The session answers once a second.
    void run(int seconds = 1) {
        for (int passed = 0; passed < seconds; ++passed) {
            nowMs += 1000;
            auto shownTopics = topics;
            auto shownGroups = groups;
            recordSnapshots(recorder, shownGroups, shownTopics, nowMs);
            models::session::SessionFiller::showRecorded(session, brokers, shownTopics, shownGroups, recorder.take(),
                                                         nowMs);
        }
    }
    models::session::Group& addGroup(const QString& id, qint64 lag) {
        auto& group = groups.groups.emplaceBack();
        group.id = id;
        group.lag = lag;
        return group;
    }
    models::session::Topic& addTopic(const QString& name) {
        topics.rowOfName.insert(name, static_cast<int>(topics.topics.size()));
        auto& topic = topics.topics.emplaceBack();
        topic.name = name;
        return topic;
    }
    void makeLocal(const QList<models::localcluster::NodeState>& states) {
        local.emplace().up = true;
        for (const auto state : states) {
            auto& node = local->nodes.emplaceBack();
            node.id = static_cast<int>(local->nodes.size());
            node.state = state;
        }
    }

    [[nodiscard]] models::problems::ProblemLog& log() const { return *session.problems(); }
    [[nodiscard]] models::watch::Attention attention() const { return watcher.attention(); }
    /// A test program has no plural forms.
    [[nodiscard]] QStringList sentences() const {
        QStringList all;
        for (auto row : attention().problems)
            all.append(row.sentence.replace(QStringLiteral("(s)"), QStringLiteral("s")));
        return all;
    }

    qint64 nowMs = 1'800'000'000'000;
    models::session::BrokersSnapshot brokers;
    models::session::TopicsSnapshot topics;
    models::session::GroupsSnapshot groups;
    models::watch::CheckResults checks;
    std::optional<models::localcluster::LocalCluster> local;
    models::session::Recorder recorder;
    models::session::ClusterSession session{{QStringLiteral("shop"), QStringLiteral("shop"), {}}};
    models::watch::Watcher watcher{
        &session,
        {.local = [this] { return local; }, .clock = [this] { return nowMs; }, .checks = [this] { return checks; }}};
};

} // namespace tests
