#pragma once
// Holds Samsa's charts, totals, lags and events to the model.

#include "models/series/past_view.h"
#include "tests/models/week/findings.h"
#include "tests/models/week/watcher.h"

#include <map>
#include <set>

namespace tests::week {

struct PlantedChange {
    activity::GroupEvent::Kind kind;
    QString group;
    qint64 timeMs = 0;
};

class FigureChecks {
public:
    FigureChecks(const ModelCluster& model, Findings& findings)
        : m_model(model)
        , m_findings(findings) {
        for (const auto& [name, topic] : model.topics.asKeyValueRange())
            m_lines.append({{Quantity::MessagesPerSecond, Scope::Topic, name}, &topic.written, topic.fastest()});
        for (const auto& [id, group] : model.groups.asKeyValueRange())
            m_lines.append({{Quantity::ReadPerSecond, Scope::Group, id}, &group.read, group.speed, group.commitMs});
    }

    void lookAt(series::MetricsStore* metrics) { m_metrics = metrics; }

    void checkTotals(const Span& span) {
        series::PastView view(m_metrics);
        load(view, span, 60);
        checkTotals(view, span);
    }

    /// Whatever retention has left must be known again, in steps of ten minutes.
    void checkReconstructed(const Span& away) {
        constexpr qint64 kStepMs = 10 * kMinuteMs;
        series::PastView view(m_metrics);
        load(view, away, 60);
        for (qint64 timeMs = away.fromMs + kStepMs; timeMs + 2 * kStepMs < away.toMs; timeMs += kStepMs) {
            const Span step{timeMs, timeMs + kStepMs};
            checkTotals(view, step);
            for (const auto& line : std::as_const(m_lines)) {
                const bool mayBeGone = line.key.entity == u"clicks" || line.key.entity == u"analytics" ||
                                       (line.key.entity == u"scratch" && overlaps(recreations, {timeMs, away.toMs}));
                m_findings.expect(mayBeGone ||
                                      isReconstructed(line, view.total(line.key, step.fromMs, step.toMs), step),
                                  u"%1 from %2 was not reconstructed."_s.arg(line.key.entity, timeText(timeMs)));
            }
        }
    }

    void checkLags(const activity::GroupPast& past) {
        const Topic& topic = *m_model.topics.constFind(m_model.groups.constFind(past.group)->topic);
        const QList<qint64> timesMs = past.period.boundaries();
        for (qsizetype i = 0; i + 1 < timesMs.size(); ++i) {
            const qint64 lag = past.lags[i], truth = m_model.lagAt(past.group, timesMs[i]);
            const Span around{timesMs[i] - past.period.stepMs, timesMs[i] + past.period.stepMs};
            const qint64 undated = topic.undatedIn(around);
            // A quiet partition in which messages wait and no others follow looks like one that got a resend.
            const bool mayBeUnknown =
                past.group == u"analytics" || undated > 0 || (past.group == u"auditor" && truth > 0);
            m_findings.expect(lag < 0 ? mayBeUnknown : lag >= truth && lag <= truth + undated,
                              u"The lag of %1 at %2 is %3, and %4 in the model."_s.arg(past.group, timeText(timesMs[i]))
                                  .arg(lag)
                                  .arg(truth));
        }
    }

    void checkChanges(const activity::GroupPast& past, const Span& away) {
        const auto isAway = [&](qint64 timeMs) { return timeMs > away.fromMs && timeMs < away.toMs; };
        auto found = past.changes;
        found.removeIf([&](const auto& each) { return !isAway(each.timeMs); });
        for (const auto& planted : std::as_const(changes)) {
            if (planted.group != past.group || !isAway(planted.timeMs))
                continue;
            const auto count = found.removeIf([&](const auto& each) {
                return each.kind == planted.kind && std::abs(each.timeMs - planted.timeMs) <= kTickMs;
            });
            m_findings.expect(
                count == 1,
                u"%1 at %2 has %3 events."_s.arg(nameOf(planted.kind), timeText(planted.timeMs)).arg(count));
        }
        for (const auto& each : std::as_const(found))
            m_findings.expect(
                each.kind == activity::GroupEvent::Kind::MembersChanged && past.group != u"billing",
                u"Nobody planted %1 of %2 at %3."_s.arg(nameOf(each.kind), past.group, timeText(each.timeMs)));
    }

    /// Draws every line from `fromMs` until a quarter of an hour ago, and compares it with what was drawn before.
    void checkDrawn(qint64 fromMs, qint64 stepMs) {
        constexpr qint64 kQuarterMs = 15 * kMinuteMs;
        const Span span{fromMs, m_model.nowMs / kQuarterMs * kQuarterMs - kQuarterMs};
        series::PastView view(m_metrics);
        load(view, span, static_cast<int>((span.toMs - span.fromMs) / stepMs));
        for (const auto& line : std::as_const(m_lines))
            for (const qint64 widthMs : std::set{stepMs, kQuarterMs}) {
                const auto columns = static_cast<int>((span.toMs - span.fromMs) / widthMs);
                for (const auto& bucket : view.ownCut(line.key, span.fromMs, span.toMs, columns))
                    checkColumn(line, bucket);
            }
    }

    QList<Span> disturbed; ///< Samsa could not know what was read then.
    QList<Span> recreations;
    QList<PlantedChange> changes;

private:
    using Quantity = series::Quantity;
    using Scope = series::Scope;
    using SeriesKey = series::SeriesKey;

    /// A line of a chart, and the model's count of the same thing.
    struct Line {
        SeriesKey key;
        const Counter* truth = nullptr;
        double fastest = 0;
        qint64 commitMs = 0;

        [[nodiscard]] bool isQuiet() const { return key.entity == u"audit" || key.entity == u"auditor"; }
    };

    /// Only a Samsa that watches can tell when resent messages arrived.
    [[nodiscard]] double undatedIn(const Line& line, const Span& span) const {
        if (line.key.scope != Scope::Topic || !overlaps(disturbed, span))
            return 0;
        return static_cast<double>(m_model.topics.constFind(line.key.entity)->undatedIn(span));
    }

    /// A quiet topic has long pieces, and a part of a piece is never called exact. Its amount must still be right.
    [[nodiscard]] bool isReconstructed(const Line& line, const series::Total& total, const Span& step) const {
        const double error = std::abs(total.amount - line.truth->between(step.fromMs, step.toMs));
        return total.isExact || undatedIn(line, {step.fromMs - 2 * kMinuteMs, step.toMs + 2 * kMinuteMs}) > 0 ||
               (line.isQuiet() && error <= toleranceOf(line, step));
    }

    /// Nobody knows when between two polls, or two commits, a message came. A quiet topic's rate does not tell how
    /// many came that close to the ends of the span, so they are counted.
    static double toleranceOf(const Line& line, const Span& span) {
        const qint64 doubtMs = line.commitMs + kPollMaxMs;
        const double fastest = line.key.scope == Scope::Group ? std::min(line.fastest, 200.0) : line.fastest;
        const auto around = [&](qint64 timeMs) { return line.truth->between(timeMs - doubtMs, timeMs + doubtMs); };
        return std::max(2 + fastest * static_cast<double>(doubtMs) / 1000,
                        line.isQuiet() ? around(span.fromMs) + around(span.toMs) : 0);
    }

    void load(series::PastView& view, const Span& span, int columns) {
        QList<SeriesKey> keys;
        for (const auto& line : std::as_const(m_lines))
            keys.append(line.key);
        view.want(keys, span.fromMs, span.toMs, columns);
        waitFor([&view] { return !view.isLoading(); });
    }

    void checkTotals(const series::PastView& view, const Span& span) {
        for (const auto& line : std::as_const(m_lines)) {
            const bool isRead = line.key.quantity == Quantity::ReadPerSecond;
            const series::Total total = view.total(line.key, span.fromMs, span.toMs);
            const double truth = line.truth->between(span.fromMs, span.toMs);
            const double tolerance = toleranceOf(line, span) + undatedIn(line, span);
            const QString said =
                u"%1 from %2: Samsa counts %3, and the model %4."_s.arg(line.key.entity, timeText(span.fromMs))
                    .arg(total.amount)
                    .arg(truth);
            if (total.isExact)
                m_findings.expect(std::abs(total.amount - truth) <= tolerance, said);
            else if (isRead)
                m_findings.expect(total.amount <= truth + tolerance, said);

            // What was written in a break is known from the offsets, unless the period begins or ends in it.
            // Reading is unknown from the last commit before a break on, and a quiet group's may be ten minutes old.
            const Span around{span.fromMs - 5 * kMinuteMs, span.toMs + (line.isQuiet() ? 10 : 5) * kMinuteMs};
            const bool isCut = overlaps(disturbed, {span.fromMs - 1, span.fromMs + 1}) ||
                               overlaps(disturbed, {span.toMs - 1, span.toMs + 1});
            const bool isRecreated = line.key.entity == u"scratch" && overlaps(recreations, span);
            const bool mayBeUnknown = isRead ? overlaps(disturbed, around) : isCut || isRecreated;
            m_findings.expect(total.isExact || mayBeUnknown, said + u" Its total is not exact."_s);
        }
    }

    void checkColumn(const Line& line, const series::Bucket& bucket) {
        if (bucket.isGap())
            return;
        const auto [drawn, isNew] = m_drawn.try_emplace({line.key.entity, bucket.startMs, bucket.endMs}, bucket.mean);
        const bool hasStayed = std::abs(drawn->second - bucket.mean) <= 0.02 + 0.01 * bucket.mean;
        const bool isPossible = bucket.max <= 1.5 * line.fastest + 1;
        if (hasStayed && isPossible)
            return;
        m_findings.expect(false, u"%1 at %2 is drawn as %3, with a peak of %4. It was first drawn as %5."_s
                                     .arg(line.key.entity, timeText(bucket.startMs))
                                     .arg(bucket.mean)
                                     .arg(bucket.max)
                                     .arg(drawn->second));
    }

    const ModelCluster& m_model;
    Findings& m_findings;
    series::MetricsStore* m_metrics = nullptr;
    QList<Line> m_lines;
    std::map<std::tuple<QString, qint64, qint64>, double> m_drawn;
};

} // namespace tests::week
