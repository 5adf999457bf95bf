#pragma once
// A session with a judge, which watches made-up groups in virtual time. Each group reads one partition of a topic that
// has its name.

#include "models/diagnosis/diagnoser.h"
#include "models/problems/problem_log.h"
#include "models/watch/check_results.h"
#include "models/watch/watcher.h"
#include "tests/support/session_filler.h"

#include <functional>

namespace tests {

struct JudgedCluster {
    static constexpr qint64 kStartMs = 1'800'000'000'000;
    static constexpr int kStepSeconds = 5;

    struct Reader {
        qint64 written = 10; ///< Messages a second.
        qint64 speed = 1000;
        int member = 1; ///< The number of its only member, or 0 for none.
        bool hasGroup = true;
        qint64 begin = 0;
        qint64 end = 100;
        qint64 committed = 100;
        bool isHeldByTransaction = false;
        bool isLeaderDown = false;
        bool mayHaveHiddenTopics = false; ///< Its backlog is also being counted all the time.
        QString formerTopic = {};         ///< Its group has an old offset there. The name must sort after the group's.
    };

    JudgedCluster() {
        models::session::SessionFiller::setState(session, models::session::SessionState::Connected);
        watchWith(nullptr);
    }

    /// Replaces the watcher by one that also evaluates these alerts.
    void watchWith(models::alerts::Monitor* alerts) {
        delete models::watch::Watcher::of(&session);
        new models::watch::Watcher(
            &session, {.alerts = alerts, .clock = [this] { return nowMs; }, .checks = [this] { return checks; }});
    }

    /// Calls `before` with the seconds that have passed, ahead of each step.
    void run(int seconds, const std::function<void(int)>& before = {}) {
        for (int passed = 0; passed < seconds; passed += kStepSeconds) {
            if (before)
                before(passed);
            step();
        }
    }
    /// Producers and consumers keep running, but Samsa does not watch.
    void sleep(int seconds) {
        for (int passed = 0; passed < seconds; passed += kStepSeconds)
            advance();
    }
    /// Only this topic's leader answers, a step before the others.
    void answerFirst(const QString& topic) { m_recorder.noteEnd({topic, 0}, {}, readers[topic].end, {nowMs}); }
    /// Every record, open or ended, as "kind subject".
    [[nodiscard]] QString records() const {
        QStringList all;
        for (const auto& problem : session.problems()->ended(0, nowMs) + session.problems()->open())
            all.append(nameOf(problem.kind) + u' ' + problem.subject +
                       (problem.isOpen() ? QString() : QStringLiteral(" ended")));
        return all.join(u", ");
    }
    [[nodiscard]] models::problems::Problem openProblem() const { return session.problems()->open().value(0); }

    models::session::ClusterSession session{{QStringLiteral("c-1"), QStringLiteral("payments"), {}}};
    models::session::BrokersSnapshot brokers;
    models::watch::CheckResults checks;
    QMap<QString, Reader> readers;
    qint64 nowMs = kStartMs;

private:
    void advance() {
        nowMs += kStepSeconds * 1000LL;
        for (Reader& reader : readers) {
            reader.end += reader.written * kStepSeconds;
            if (reader.member > 0 && reader.speed > 0)
                reader.committed =
                    std::min(reader.end, std::max(reader.committed, reader.begin) + reader.speed * kStepSeconds);
        }
    }

    [[nodiscard]] models::session::Group groupOf(const QString& name, const Reader& reader) const {
        models::session::Group group;
        group.id = name;
        group.state = reader.member > 0 ? QStringLiteral("Stable") : QStringLiteral("Empty");
        auto& partition = group.partitions.emplaceBack();
        partition.partition = {name, 0};
        partition.begin = reader.begin;
        partition.end = reader.end;
        partition.committed = reader.committed;
        partition.lag = group.lag = reader.end - partition.position();
        partition.deletedUnread = reader.committed < 0 ? 0 : partition.position() - reader.committed;
        partition.openTransactionAt = reader.isHeldByTransaction ? reader.committed : -1;
        if (reader.mayHaveHiddenTopics) {
            group.lagCertainty = models::Certainty::atLeast({});
            group.pending = true;
        }
        if (reader.isLeaderDown)
            partition.end = partition.lag = group.lag = -1;
        if (reader.member > 0) {
            partition.memberId = QStringLiteral("member-%1").arg(reader.member);
            group.members.append({partition.memberId, {}, name, QStringLiteral("/10.0.0.7"), {partition.partition}});
        }
        if (!reader.formerTopic.isEmpty()) {
            auto& former = group.partitions.emplaceBack();
            former.partition = {reader.formerTopic, 0};
            former.begin = former.committed = 0;
            former.lag = former.end = readers[reader.formerTopic].end;
            group.lag += former.lag;
        }
        return group;
    }

    void step() {
        advance();
        models::session::TopicsSnapshot topics;
        models::session::GroupsSnapshot groups;
        for (const auto& [name, reader] : readers.asKeyValueRange()) {
            topics.rowOfName.insert(name, static_cast<int>(topics.topics.size()));
            auto& topic = topics.topics.emplaceBack();
            topic.name = name;
            topic.partitions.append({0, reader.isLeaderDown ? -1 : 1, {1}, {1}, reader.begin, reader.end});
            if (reader.hasGroup)
                groups.groups.append(groupOf(name, reader));
        }
        recordSnapshots(m_recorder, groups, topics, nowMs);
        models::session::SessionFiller::showRecorded(session, brokers, topics, groups, m_recorder.take(), nowMs);
    }

    models::session::Recorder m_recorder;
};

} // namespace tests
