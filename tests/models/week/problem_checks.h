#pragma once
// Holds the log of problems to what was planted, and the window, `samsa watch` and the webhook to the log.

#include "models/alerts/payload.h"
#include "tests/models/week/findings.h"
#include "tests/models/week/watcher.h"

namespace tests::week {

using problems::Problem;

struct Planted {
    Problem::Kind kind;
    QString subject;
    Span span;
    qint64 startsWithinMs = kPollMaxMs + kTickMs; ///< Samsa's start may be this far from the model's.
    qint64 endsWithinMs = kPollMaxMs + kTickMs;   ///< Its end may be this much later.
    bool isWatched = true;                        ///< A problem that ended while Samsa was closed has no alert.
    bool mayBeUnknown = false;                    ///< Retention has deleted what would tell of it.
    qint64 lostLeast = 0, lostMost = 0;

    [[nodiscard]] QString name() const { return u"%1 of %2 at %3"_s.arg(nameOf(kind), subject, timeText(span.fromMs)); }
};

class ProblemChecks {
public:
    explicit ProblemChecks(Findings& findings)
        : m_findings(findings) {}

    /// Takes the line that `samsa watch` prints for the event.
    void hear(const alerts::Event& event) { m_lines.append(alerts::toJson(event)); }

    /// The window must have a row with the same start for each alert that has just fired, and none for one that has
    /// resolved.
    void checkWindow(const Watcher& watcher) {
        for (; m_linesShown < m_lines.size(); ++m_linesShown) {
            const QJsonObject line = m_lines[m_linesShown], problem = line[u"problem"].toObject();
            if (problem.isEmpty())
                continue;
            const qint64 id = problem[u"id"].toInteger();
            const auto rows = watcher.attention().problems;
            const auto count = std::ranges::count_if(rows, [&](const watch::ProblemRow& row) {
                return row.repeated.contains(id) ||
                       (row.records.contains(id) && row.sinceMs == msOf(problem[u"start"]));
            });
            m_findings.expect(count == (problem[u"end"].isNull() ? 1 : 0),
                              u"The window has %1 rows for %2."_s.arg(count).arg(textOf(line)));
        }
    }

    /// `posts` is what the webhook has received.
    void checkAll(const problems::ProblemLog& log, const QList<QJsonObject>& posts) {
        m_findings.expect(posts == m_lines, u"The webhook got other events than `samsa watch` printed."_s);
        for (const problems::KindSpec& spec : problems::allKinds()) {
            const auto isOfKind = [&spec](const Planted& each) { return each.kind == spec.kind && each.isWatched; };
            m_findings.expect(std::ranges::any_of(planted, isOfKind),
                              u"The week has no problem of the kind %1."_s.arg(nameOf(spec.kind)));
        }
        m_records = log.ended(kStartMs, std::numeric_limits<qint64>::max()) + log.open();
        m_records.removeIf([](const Problem& each) { return !each.isOpen() && isLearning(each.subject, each.seenMs); });
        m_lines.removeIf([](const QJsonObject& each) { // A rule that cannot be checked is announced without a problem.
            return !each.contains(u"problem") || isLearning(each[u"group"].toString(), msOf(each[u"time"]));
        });
        for (const Planted& each : std::as_const(planted))
            check(each);
        for (const Problem& each : std::as_const(m_records))
            m_findings.expect(
                false, u"Nobody planted %1 (%2) of %3 from %4 to %5."_s.arg(
                           nameOf(each.kind), each.cause, each.subject, timeText(each.startMs), timeText(each.endMs)));
        for (const QJsonObject& each : std::as_const(m_lines))
            m_findings.expect(false, u"Nobody planted %1."_s.arg(textOf(each)));
    }

    QList<Planted> planted;
    QList<Span> unwatched;

private:
    /// Until Samsa has seen the hourly job's rhythm, it looks like a group that has stopped.
    static bool isLearning(const QString& subject, qint64 timeMs) {
        return subject == u"report" && timeMs < kStartMs + 2 * kHourMs;
    }
    static qint64 msOf(const QJsonValue& time) {
        return QDateTime::fromString(time.toString(), Qt::ISODateWithMs).toMSecsSinceEpoch();
    }
    static QString textOf(const QJsonObject& line) {
        return u"\"%1\" at %2"_s.arg(line[u"title"].toString(), timeText(msOf(line[u"time"])));
    }

    /// Whether `timeMs` is the first look after a break in which `trueMs` lies, or which came too soon after it.
    [[nodiscard]] bool isFirstLookAfter(qint64 trueMs, qint64 timeMs, qint64 withinMs) const {
        return std::ranges::any_of(unwatched, [&](const Span& each) {
            return Span{each.fromMs - withinMs, each.toMs}.contains(trueMs) &&
                   Span{trueMs, each.toMs + kPollMaxMs + withinMs}.contains(timeMs);
        });
    }

    void check(const Planted& truth) {
        const auto isIt = [&truth](const Problem& each) {
            return each.subject == truth.subject && each.kind == truth.kind &&
                   Span{truth.span.fromMs - 10 * kMinuteMs, truth.span.toMs + 10 * kMinuteMs}.contains(each.startMs);
        };
        const auto count = std::ranges::count_if(m_records, isIt);
        m_findings.expect(count == 1 || (count == 0 && truth.mayBeUnknown),
                          u"%1 has %2 records."_s.arg(truth.name()).arg(count));
        if (count != 1)
            return;
        const Problem record = m_records.takeAt(std::ranges::find_if(m_records, isIt) - m_records.begin());
        if (!truth.mayBeUnknown)
            checkTimes(truth, record);
        checkAlerts(truth, record);
        const auto lost = static_cast<qint64>(record.amount);
        m_findings.expect(truth.kind != Problem::Kind::Expired || (lost >= truth.lostLeast && lost <= truth.lostMost),
                          u"%1 counts %2 messages, and the model %3 to %4."_s.arg(truth.name())
                              .arg(lost)
                              .arg(truth.lostLeast)
                              .arg(truth.lostMost));
    }

    void checkTimes(const Planted& truth, const Problem& record) {
        const auto [fromMs, toMs] = truth.span;
        const bool isToldByThePast = record.isOfProgress() || record.kind == Problem::Kind::Silent;
        const bool saysEarlier = record.beganEarlier && !isToldByThePast;
        m_findings.expect(
            std::abs(record.startMs - fromMs) <= truth.startsWithinMs ||
                (saysEarlier && isFirstLookAfter(fromMs, record.startMs, truth.startsWithinMs)),
            u"%1 starts %2 s after the model's."_s.arg(truth.name()).arg((record.startMs - fromMs) / 1000));
        m_findings.expect(Span{toMs - kPollMaxMs, toMs + truth.endsWithinMs}.contains(record.endMs) ||
                              (record.endedEarlier && isFirstLookAfter(toMs, record.endMs, truth.endsWithinMs)),
                          u"%1 ends %2 s after the model's."_s.arg(truth.name()).arg((record.endMs - toMs) / 1000));
    }

    /// An alert that fires before the past has been read may say only that the problem began earlier.
    void checkAlerts(const Planted& truth, const Problem& record) {
        QStringList statuses;
        m_lines.removeIf([&](const QJsonObject& line) {
            const QJsonObject problem = line[u"problem"].toObject();
            if (problem[u"id"].toInteger() != record.id)
                return false;
            statuses.append(line[u"status"].toString());
            const bool fires = statuses.last() == u"firing";
            const qint64 lateMs = msOf(problem[u"start"]) - record.startMs;
            m_findings.expect(lateMs == 0 || (fires && lateMs > 0 && problem[u"beganEarlier"].toBool()),
                              u"%1 has a start %2 ms after the log's."_s.arg(textOf(line)).arg(lateMs));
            m_findings.expect(fires ? problem[u"end"].isNull() : msOf(problem[u"end"]) == record.endMs,
                              u"%1 has another end than the log."_s.arg(textOf(line)));
            m_findings.expect(fires || record.kind != Problem::Kind::Expired ||
                                  problem[u"messages"].toInteger() == static_cast<qint64>(record.amount),
                              u"%1 counts other losses than the log."_s.arg(textOf(line)));
            return true;
        });
        m_findings.expect(statuses.join(u' ') == (truth.isWatched ? u"firing resolved"_s : QString()),
                          u"%1 was announced as \"%2\"."_s.arg(truth.name(), statuses.join(u' ')));
    }

    Findings& m_findings;
    QList<QJsonObject> m_lines;
    qsizetype m_linesShown = 0;
    QList<Problem> m_records;
};

} // namespace tests::week
