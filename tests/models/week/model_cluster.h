#pragma once
// A cluster in virtual time that knows exactly what was written and read. It knows nothing of Samsa.

#include <QList>
#include <QMap>
#include <QRandomGenerator>
#include <QString>
#include <algorithm>
#include <array>
#include <cmath>
#include <numbers>

namespace tests::week {

using namespace Qt::StringLiterals;

constexpr qint64 kMinuteMs = 60'000, kHourMs = 60 * kMinuteMs, kDayMs = 24 * kHourMs;
constexpr qint64 kStartMs = 1'800'000'000'000 / kDayMs * kDayMs;
constexpr qint64 kTickMs = 5000;
constexpr qint64 kCleanupMs = 5 * kMinuteMs;
constexpr int kPartitions = 2;

/// The number of the last tick at or before that time.
inline qsizetype tickOf(qint64 timeMs) {
    return std::max<qint64>(0, timeMs - kStartMs) / kTickMs;
}

struct Span {
    qint64 fromMs = 0;
    qint64 toMs = 0;

    [[nodiscard]] bool contains(qint64 timeMs) const { return timeMs >= fromMs && timeMs <= toMs; }
};

inline bool overlaps(const QList<Span>& spans, const Span& span) {
    return std::ranges::any_of(spans,
                               [&](const Span& each) { return each.fromMs < span.toMs && each.toMs > span.fromMs; });
}

/// A total after each tick.
struct Counter {
    QList<qint64> totals{0};

    void add(qint64 amount) { totals.append(totals.last() + amount); }
    [[nodiscard]] double between(qint64 fromMs, qint64 toMs) const {
        return static_cast<double>(totals[tickOf(toMs)] - totals[tickOf(fromMs)]);
    }
};

struct Topic {
    double rate = 0;         ///< The mean messages a second.
    double waves = 0;        ///< By which share the rate swings around that.
    qint64 retentionMs = -1; ///< Older messages are deleted every five minutes.
    bool isSilent = false;
    int generation = 1; ///< It grows when the topic is recreated.
    std::array<qint64, kPartitions> begins = {}, ends = {};
    QList<std::array<qint64, kPartitions>> endsAfterTicks{{}}; ///< They are 0 before the topic was recreated.
    Counter written = {};
    int toResend = 0; ///< So many messages with old timestamps go to the first partition in the next tick.
    QList<std::pair<qint64, qint64>> resent = {}; ///< Their offsets, as [first, second).

    [[nodiscard]] double fastest() const { return rate * (1 + waves); }

    /// For an offset that has not been written yet, it is the next tick.
    [[nodiscard]] qint64 arrivalMs(int partition, qint64 offset) const {
        const auto endOf = [partition](const auto& each) { return each.at(partition); };
        const auto tick = std::ranges::upper_bound(endsAfterTicks, offset, {}, endOf);
        return kStartMs + (tick - endsAfterTicks.begin()) * kTickMs;
    }

    [[nodiscard]] bool isResent(int partition, qint64 offset) const {
        const auto holds = [offset](const auto& range) { return offset >= range.first && offset < range.second; };
        return partition == 0 && std::ranges::any_of(resent, holds);
    }

    /// The messages of a tick are stamped just before it, unless they were resent.
    [[nodiscard]] qint64 timestampMs(int partition, qint64 offset) const {
        return arrivalMs(partition, offset) - 1 - (isResent(partition, offset) ? 3 * kHourMs : 0);
    }

    /// How many resent messages may have arrived in that time, as far as their neighbours' timestamps tell.
    [[nodiscard]] qint64 undatedIn(const Span& span) const {
        qint64 count = 0;
        for (const auto& [first, end] : resent)
            count += overlaps({span}, {arrivalMs(0, first - 1) - 1, arrivalMs(0, end)}) ? end - first : 0;
        return count;
    }
};

struct Group {
    enum class Mode {
        Running,
        Stopped,
        Stuck,
        Crashing,
        Flickering, ///< It crashes within a second, and so between two ticks.
        Restarting, ///< It reads, but is replaced every minute.
    };

    QString topic;
    double speed = 0; ///< The most messages that it reads in a second.
    qint64 commitMs = kTickMs;
    bool isHourly = false; ///< It runs from the tenth to the fourteenth minute of each hour.
    Mode mode = Mode::Running;
    bool hasMember = true;
    int starts = 1;
    std::array<qint64, kPartitions> positions = {}, commits = {};
    int epoch = 0; ///< Of the commits. A tool names none.
    qint64 uncommitted = 0;
    std::array<qint64, kPartitions> lostUpTo = {};
    QMap<qint64, qint64> losses = {}; ///< The messages that were deleted unread, by time.
    Counter read = {};                ///< A message counts when it is committed.

    /// What the coordinator knows.
    struct State {
        std::array<qint64, kPartitions> commits = {};
        int epoch = 0;
        int member = 1;            ///< Its number among the starts, or 0 without one.
        bool hasFlickered = false; ///< A member came and went since the last tick.
    };
    QList<State> statesAfterTicks{{}};
};

/// What can be wrong besides topics and groups. Those of partitions concern the topic "idle".
enum class Fault {
    None,
    NetworkDown,
    BrokerKilled,
    ControllersDown,
    LeaderLost,
    FollowersBehind,
    DiskFull,
    OldCertificate,
    TaskFailed,
    LettersFailed,
    BackupMissing,
    LogDamaged,
    RegistryCrashed,
};
constexpr int kFaults = 12;

struct ModelCluster {
    explicit ModelCluster(quint32 seed)
        : random(seed) {}

    void tick() {
        nowMs += kTickMs;
        for (auto& topic : topics)
            write(topic);
        for (auto& group : groups)
            consume(group);
    }

    void recreate(const QString& name) {
        Topic& topic = topics[name];
        ++topic.generation;
        topic.begins = topic.ends = {};
        topic.endsAfterTicks.fill({});
    }

    [[nodiscard]] qint64 lagAt(const QString& id, qint64 timeMs) const {
        const Group& group = *groups.constFind(id);
        const auto& ends = topics.constFind(group.topic)->endsAfterTicks[tickOf(timeMs)];
        const auto& commits = group.statesAfterTicks[tickOf(timeMs)].commits;
        return ends[0] - commits[0] + ends[1] - commits[1];
    }

    QRandomGenerator random;
    qint64 nowMs = kStartMs;
    Fault fault = Fault::None;
    qint64 faultSinceMs = 0;
    QMap<QString, Topic> topics{{u"orders"_s, {.rate = 40, .waves = 0.6}},
                                {u"clicks"_s, {.rate = 20, .retentionMs = 20 * kMinuteMs}},
                                {u"sensors"_s, {.rate = 30}},
                                {u"scratch"_s, {.rate = 5}},
                                {u"idle"_s, {}}};
    QMap<QString, Group> groups{{u"billing"_s, {u"orders"_s, 400}},
                                {u"shipping"_s, {u"orders"_s, 400}},
                                {u"report"_s, {u"orders"_s, 2000, kTickMs, true}},
                                {u"archive"_s, {u"orders"_s, 70, 2 * kMinuteMs}},
                                {u"analytics"_s, {u"clicks"_s, 200}}};

private:
    void write(Topic& topic) {
        constexpr qint64 kWaveMs = 23 * kMinuteMs;
        const double phase = 2 * std::numbers::pi * static_cast<double>(nowMs % kWaveMs) / kWaveMs;
        const double rate = topic.isSilent ? 0 : topic.rate * (1 + topic.waves * std::sin(phase));
        qint64 written = std::exchange(topic.toResend, 0);
        if (written > 0)
            topic.resent.append({topic.ends[0], topic.ends[0] + written});
        topic.ends[0] += written;
        for (auto& end : topic.ends) {
            const auto count = static_cast<qint64>(rate * kTickMs / 1000 / kPartitions + random.generateDouble());
            end += count;
            written += count;
        }
        topic.written.add(written);
        topic.endsAfterTicks.append(topic.ends);
        if (topic.retentionMs >= 0 && nowMs % kCleanupMs == 0 && nowMs - topic.retentionMs > kStartMs)
            topic.begins = topic.endsAfterTicks[tickOf(nowMs - topic.retentionMs)];
    }

    [[nodiscard]] bool shouldHaveMember(const Group& group) const {
        constexpr qint64 kCrashCycleMs = 55'000, kAliveMs = 20'000, kRestartMs = 15'000;
        const qint64 minute = nowMs % kHourMs / kMinuteMs;
        if (group.mode == Group::Mode::Stopped || group.mode == Group::Mode::Flickering ||
            (group.isHourly && (minute < 10 || minute >= 14)))
            return false;
        if (group.mode == Group::Mode::Restarting)
            return nowMs % kMinuteMs >= kRestartMs;
        return group.mode != Group::Mode::Crashing || nowMs % kCrashCycleMs < kAliveMs;
    }

    void countLosses(Group& group, const Topic& topic) const {
        for (std::size_t p = 0; p < kPartitions; ++p) {
            const qint64 lost = topic.begins.at(p) - std::max(group.positions.at(p), group.lostUpTo.at(p));
            if (lost <= 0)
                continue;
            group.losses[nowMs] += lost;
            group.lostUpTo.at(p) = topic.begins.at(p);
        }
    }

    void consume(Group& group) {
        const Topic& topic = topics[group.topic];
        countLosses(group, topic);
        const bool hadMember = std::exchange(group.hasMember, shouldHaveMember(group));
        group.starts += group.hasMember && !hadMember ? 1 : 0;
        const bool works =
            group.hasMember && (group.mode == Group::Mode::Running || group.mode == Group::Mode::Restarting);
        for (std::size_t p = 0; works && p < kPartitions; ++p) {
            qint64& position = group.positions.at(p);
            position = std::max(position, topic.begins.at(p));
            const auto count =
                std::min(topic.ends.at(p) - position, static_cast<qint64>(group.speed * kTickMs / 1000 / kPartitions));
            position += count;
            group.uncommitted += count;
        }
        const bool commits = works && nowMs % group.commitMs == 0;
        if (commits) {
            group.commits = group.positions;
            group.epoch = 0;
        }
        group.read.add(commits ? std::exchange(group.uncommitted, 0) : 0);
        const bool hasFlickered = group.mode == Group::Mode::Flickering && nowMs % (2 * kTickMs) == 0;
        group.statesAfterTicks.append({group.commits, group.epoch, group.hasMember ? group.starts : 0, hasFlickered});
    }
};

} // namespace tests::week
