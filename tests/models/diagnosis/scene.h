#pragma once
// A simulated group on one topic or more. It is polled as a session would, and diagnosed after every poll.

#include "models/diagnosis/diagnose.h"
#include "models/diagnosis/inquirer.h"
#include "tests/support/recorded_snapshots.h"

#include <QMap>
#include <QRandomGenerator>
#include <functional>

namespace models::diagnosis::test {

using namespace Qt::StringLiterals;

struct Scene {
    static constexpr qint64 kStartMs = 1'800'000'000'000;
    static constexpr qint64 kTickMs = 100;

    struct Partition {
        double rate = 0;
        QString topic = u"orders"_s;
        qint64 begin = 0, end = 0, position = 0, committed = 0;
        qint64 poison = -1;      ///< The member does not get past this offset.
        qint64 transaction = -1; ///< The same, because a transaction is open from here.
        qint64 markers = 0;      ///< Offsets at the end that are no messages.
        bool isOffline = false;
        QList<qint64> writtenMs = {};
    };
    struct Consumer {
        QString name;
        QList<int> partitions;
        double speed = 1000;
        qint64 commitMs = 5000;
        bool blocks = false; ///< At a bad message it stops altogether, and not only in that partition.
        qint64 batch = 1;    ///< It takes this many messages of one partition in a row.
        qint64 delayMs = 0;  ///< It reads no message before it is this old.
        qint64 fileSize = 1; ///< It commits only multiples of this.
        bool joins = true;
        bool runs = true;
        int restarts = 0;
        double credit = 0;
        int current = 0;
        qint64 left = 0;
        qint64 nextCommitMs = 0;
    };

    /// A seed of 0 polls every second, 1 every three seconds, and others at random, as on a busy machine.
    explicit Scene(quint32 seed = 0)
        : variant(seed)
        , random(seed) {}

    void addPartitions(const QList<double>& rates, const QString& topic = u"orders"_s) {
        for (const double rate : rates)
            partitions.append({rate, topic});
    }
    /// Deals the partitions out among members of these speeds.
    void addMembers(const QList<double>& speeds, qint64 commitMs = 5000) {
        for (const double speed : speeds)
            consumers.append({u"member-%1"_s.arg(consumers.size() + 1), {}, speed, commitMs});
        for (int i = 0; i < partitions.size(); ++i)
            consumers[i % consumers.size()].partitions.append(i);
    }
    void write(int partition, qint64 count) {
        Partition& log = partitions[partition];
        log.end += count;
        log.writtenMs.insert(log.writtenMs.size(), count, nowMs);
    }
    void setRates(double rate) {
        for (auto& each : partitions)
            each.rate = rate;
    }

    /// The consumer exits, and forgets what it has not committed.
    void stop(int consumer) {
        consumers[consumer].joins = consumers[consumer].runs = false;
        for (const int each : std::as_const(consumers[consumer].partitions))
            partitions[each].position = partitions[each].committed;
    }
    void start(int consumer) {
        consumers[consumer].joins = consumers[consumer].runs = true;
        ++consumers[consumer].restarts;
    }

    /// Time passes before Samsa looks.
    void prelude(int seconds) {
        for (const qint64 untilMs = nowMs + seconds * 1000; nowMs < untilMs;)
            tick();
    }
    const Diagnosis& watch(int seconds) {
        for (const qint64 untilMs = nowMs + seconds * 1000; nowMs < untilMs;) {
            tick();
            if (nowMs >= nextPollMs || nowMs == untilMs)
                poll();
        }
        return last;
    }
    [[nodiscard]] QStringList causes() const {
        QStringList names{nameOf(last.cause())};
        for (const auto& finding : last.otherCauses())
            names.append(nameOf(finding.cause));
        return names;
    }
    /// The test judges only what is said from now on.
    void forgetVerdicts() {
        verdicts.clear();
        alarms.clear();
    }
    [[nodiscard]] History history() const { return inquirer.historyOf(recorder.timeline(), shown.id, &shown); }

    quint32 variant;
    QRandomGenerator random;
    QList<Partition> partitions;
    QList<Consumer> consumers;
    QString state = u"Stable"_s, type = u"consumer"_s;
    bool hasProtocol = true, isCoordinatorDown = false, isStatic = false;
    qint64 retentionMs = -1; ///< Older messages are deleted every `cleanupMs`.
    qint64 cleanupMs = 60'000;
    qint64 lost = 0;     ///< The messages that the consumers have found deleted.
    int coordinator = 2; ///< Broker 2 leads __consumer_offsets.
    Replies replies = {.quotas = QList<client::Quota>()};
    qint64 nowMs = kStartMs, nextPollMs = 0;
    session::Recorder recorder;
    Inquirer inquirer;
    session::Group shown;
    Diagnosis last;
    QStringList verdicts;          ///< The first cause, each time that it changed.
    QStringList story;             ///< Their wordings, which are printed when a test fails.
    QMap<QString, QString> alarms; ///< Every alarming cause that was ever named, with its first wording.

private:
    void tick() {
        nowMs += kTickMs;
        for (int i = 0; i < partitions.size(); ++i)
            write(i, static_cast<qint64>(partitions[i].rate * kTickMs / 1000 + random.generateDouble()));
        if (retentionMs >= 0 && nowMs % cleanupMs == 0)
            for (auto& log : partitions)
                log.begin = std::ranges::lower_bound(log.writtenMs, nowMs - retentionMs) - log.writtenMs.begin();
        for (auto& consumer : consumers) {
            if (!consumer.runs)
                continue;
            consumer.credit = std::min(consumer.credit, 1.0) + consumer.speed * kTickMs / 1000;
            while (consumer.credit >= 1 && readOne(consumer))
                consumer.credit -= 1;
            if (consumer.nextCommitMs == 0)
                consumer.nextCommitMs = nowMs + random.bounded(consumer.commitMs);
            if (nowMs < consumer.nextCommitMs)
                continue;
            consumer.nextCommitMs = std::max(consumer.nextCommitMs, nowMs - kTickMs) + consumer.commitMs;
            for (const int each : std::as_const(consumer.partitions))
                partitions[each].committed = partitions[each].position / consumer.fileSize * consumer.fileSize;
        }
    }

    bool readOne(Consumer& consumer) {
        for (qsizetype tried = 0; tried <= consumer.partitions.size(); ++tried) {
            Partition& log = partitions[consumer.partitions[consumer.current]];
            lost += std::max<qint64>(0, log.begin - log.position);
            log.position = std::max(log.position, log.begin);
            const bool isBad = log.position == log.poison && log.position < log.end;
            if (isBad && consumer.blocks)
                return false;
            if (consumer.left > 0 && log.position < log.end - log.markers && !isBad &&
                log.position != log.transaction && log.writtenMs[log.position] + consumer.delayMs <= nowMs) {
                --consumer.left;
                ++log.position;
                return true;
            }
            consumer.current = static_cast<int>((consumer.current + 1) % consumer.partitions.size());
            consumer.left = consumer.batch;
        }
        return false;
    }

    void poll() {
        nextPollMs = nowMs + (variant == 0 ? 1000 : variant == 1 ? 3000 : 500 + random.bounded(5000));
        session::Group group;
        group.id = u"billing"_s;
        group.state = state;
        group.type = type;
        group.coordinator = coordinator;
        group.lag = 0;
        group.hasProtocol = hasProtocol;
        auto topics = std::make_shared<session::TopicsSnapshot>();
        const auto addPartition = [&topics](const QString& topic, bool isOffline, qint64 end) {
            if (!topics->rowOfName.contains(topic)) {
                topics->rowOfName.insert(topic, static_cast<int>(topics->topics.size()));
                topics->topics.emplaceBack().name = topic;
            }
            auto& all = topics->topics[topics->rowOfName[topic]].partitions;
            all.append({static_cast<int>(all.size()), isOffline ? -1 : 2, {2}, {2}, 0, end, end * 1000});
            return all.last().id;
        };
        addPartition(u"__consumer_offsets"_s, isCoordinatorDown, 0);
        for (const auto& log : std::as_const(partitions)) {
            auto& seen = group.partitions.emplaceBack();
            seen.partition = {log.topic, addPartition(log.topic, log.isOffline, log.end)};
            seen.begin = log.begin;
            seen.committed = log.committed;
            seen.end = log.end;
            seen.lag = log.end - log.markers - seen.position();
            seen.unreadSinceMs = seen.lag > 0 ? log.writtenMs[seen.position()] : 0;
            seen.deletedUnread = seen.position() - log.committed;
            seen.openTransactionAt = log.committed == log.transaction ? log.transaction : -1;
            group.lag += seen.lag;
        }
        for (const auto& consumer : std::as_const(consumers)) {
            if (!consumer.joins)
                continue;
            const QString id = u"%1-%2"_s.arg(consumer.name).arg(consumer.restarts);
            group.members.append({id, isStatic ? consumer.name : QString(), consumer.name, u"/10.0.0.7"_s, {}});
            for (const int each : consumer.partitions)
                group.partitions[each].memberId = id;
        }
        shown = group;
        tests::recordSnapshots(recorder, {.groups = {group}}, *topics, nowMs);
        recorder.take();
        inquirer.apply(replies);
        last = diagnose(history());
        if (verdicts.isEmpty() || verdicts.last() != nameOf(last.cause())) {
            verdicts.append(nameOf(last.cause()));
            story.append(u"After %1 ms: %2 %3"_s.arg(nowMs - kStartMs).arg(last.headline(), last.first().evidence));
        }
        for (const auto& finding : std::as_const(last.findings))
            if (isAlarming(finding.cause) && !alarms.contains(nameOf(finding.cause)))
                alarms.insert(nameOf(finding.cause),
                              u"After %1 ms: %2 %3"_s.arg(last.watchedMs).arg(finding.sentence, finding.evidence));
    }
};

} // namespace models::diagnosis::test
