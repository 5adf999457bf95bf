#pragma once
// One group that reads the first partition of a topic with its name. A test writes the messages, commits and members.

#include "models/activity/reconstructor.h"
#include "models/past/group_span.h"
#include "tests/models/past/model_offsets.h"

namespace tests {

class ScriptedGroup final : public models::past::GroupReader {
public:
    using Budget = models::past::Budget;
    using GroupLog = models::past::GroupLog;
    static constexpr qint64 kStartMs = 1'800'000'000'000 - 3'600'000;
    static constexpr qint64 at(double minutes) { return kStartMs + static_cast<qint64>(minutes * 60'000); }

    explicit ScriptedGroup(qint64 startMs = kStartMs)
        : m_span{.fromMs = startMs, .hasAllPartitions = true} {
        commit(startMs, 0);
        join(startMs, 1);
    }

    void write(const QList<qint64>& timestamps) const { offsets->write(name, 0, timestamps); }
    [[nodiscard]] ModelOffsets::Partition& log() const { return offsets->partition(name, 0); }
    void commit(qint64 timeMs, qint64 offset, int leaderEpoch = 0) {
        m_span.commits[{name, 0}].append({timeMs, offset, leaderEpoch});
    }
    void join(qint64 timeMs, int member) { m_span.members.append({timeMs, memberOf(member)}); }
    void leave(qint64 timeMs, int member) { m_span.members.append({timeMs, memberOf(member), true}); }
    /// A message arrives each second with a timestamp that is `ageMs` old, and the group commits every five seconds.
    void run(qint64 fromMs, qint64 toMs, bool commits = true, qint64 ageMs = 0) {
        for (qint64 timeMs = fromMs; timeMs < toMs; timeMs += 5000) {
            write(ModelOffsets::every(1000, timeMs + 500 - ageMs, timeMs + 5000 - ageMs));
            if (commits)
                commit(timeMs + 5000, log().timestamps.size());
        }
    }

    models::Result<void> read(GroupLog& into, qint64 fromMs, qint64 toMs, Budget&) override {
        models::past::GroupSpan span = m_span;
        span.toMs = toMs;
        for (auto& commits : span.commits)
            commits.removeIf([toMs](const auto& each) { return each.timeMs > toMs; });
        span.members.removeIf([toMs](const auto& each) { return each.timeMs > toMs; });
        models::past::beginAt(span, std::max(fromMs, m_span.fromMs));
        into.spans = {span};
        return {};
    }
    models::Result<void> readAll(QList<GroupLog>& logs, const QHash<QString, models::wire::PresentGroup>&,
                                 qint64 fromMs, qint64 toMs, Budget& budget) override {
        ++walks;
        return read(logs.first(), fromMs, toMs, budget);
    }
    models::Result<QList<models::client::TopicPartition>> partitionsOf(const QString&, Budget&) override {
        return m_span.commits.keys();
    }
    void cancel() override {}

    const QString name = QStringLiteral("orders");
    const std::shared_ptr<ModelOffsets> offsets = std::make_shared<ModelOffsets>();
    std::atomic<int> walks = 0;

private:
    [[nodiscard]] models::client::GroupMember memberOf(int number) const {
        return {QStringLiteral("member-%1").arg(number), {}, name, QStringLiteral("/10.0.0.7"), {{name, 0}}};
    }

    models::past::GroupSpan m_span;
};

} // namespace tests
