// Samsa watches a model of a cluster for a week of virtual time, and must never contradict it. SAMSA_SEEDS=20 tries
// more weeks, beginning with SAMSA_FIRST_SEED.
#include "models/series/past_view.h"
#include "tests/models/week/watcher.h"
#include "tests/support/test_registry.h"

#include <QTemporaryDir>
#include <map>
#include <numeric>
#include <set>

namespace tests::week {
namespace {

using problems::Problem;
using series::Quantity;
using series::Scope;
using series::SeriesKey;

/// Each slot has one incident in its first half, and one break in Samsa's watching in its second. In every fourth,
/// Samsa is closed for hours instead, and has to reconstruct the incident.
constexpr qint64 kSlotMs = 6 * kHourMs;
constexpr int kSlots = 28;
constexpr qint64 kPollMaxMs = 5 * kTickMs;

enum class Incident { CrashLoop, Stall, Stop, Expiry, Silence, Reset, Skip, Recreation, None };
constexpr int kIncidents = 9;

struct Span {
    qint64 fromMs = 0;
    qint64 toMs = 0;
};

struct Planted {
    Problem::Kind kind;
    QString subject;
    Span span;
    int alerts = 1; ///< A problem that ended while Samsa was closed has none.
};

struct PlantedChange {
    activity::GroupEvent::Kind kind;
    QString group;
    qint64 timeMs = 0;
};

QString timeText(qint64 timeMs) {
    return u"minute %1 of hour %2"_s.arg(timeMs % kHourMs / kMinuteMs).arg((timeMs - kStartMs) / kHourMs);
}

class Week {
public:
    explicit Week(quint32 seed)
        : m_model(seed)
        , m_random(seed) {}

    /// Returns what Samsa got wrong.
    QStringList run() {
        for (const auto& [name, topic] : m_model.topics.asKeyValueRange())
            m_lines.append({{Quantity::MessagesPerSecond, Scope::Topic, name}, &topic.written, topic.fastest()});
        for (const auto& [id, group] : m_model.groups.asKeyValueRange())
            m_lines.append({{Quantity::ReadPerSecond, Scope::Group, id}, &group.read, group.speed, group.commitMs});
        open();
        for (const auto kind : {problems::Problem::Kind::Stalled, problems::Problem::Kind::Stopped,
                                problems::Problem::Kind::Expired, problems::Problem::Kind::Silent})
            m_watcher->monitor().set(alerts::defaultRule(kind));
        const int firstIncident = m_random.bounded(kIncidents);
        for (int slot = 0; slot < kSlots && m_faults.isEmpty(); ++slot)
            playSlot(slot == 0 ? std::nullopt : std::optional(Incident((firstIncident + slot) % kIncidents)),
                     slot % 4 == 3);
        if (!m_faults.isEmpty())
            return m_faults;
        restart(kTickMs);
        checkDrawn(kStartMs, 15 * kMinuteMs);
        checkTotals({kStartMs + kHourMs, m_model.nowMs / kHourMs * kHourMs - kHourMs});
        checkProblems();
        return m_faults;
    }

private:
    /// A line of a chart, and the model's count of the same thing.
    struct Line {
        SeriesKey key;
        const Counter* truth = nullptr;
        double fastest = 0;
        qint64 commitMs = 0;
    };

    void expect(bool holds, const QString& fault) {
        if (!holds && m_faults.size() < 20)
            m_faults.append(fault);
    }
    qint64 minutes(int least, int most) { return m_random.bounded(least * 12, most * 12) * kTickMs; }

    // ---- What happens ----

    void open() {
        m_watcher = std::make_unique<Watcher>(m_model, m_folder.path());
        QObject::connect(&m_watcher->monitor(), &alerts::Monitor::reported, &m_watcher->monitor(),
                         [this](const alerts::Event& event) {
                             if (event.status == alerts::Status::Firing)
                                 m_alerts.append(event);
                         });
        expect(m_watcher->start(), u"Samsa did not read its files."_s);
    }

    void passUnwatched(qint64 ms) {
        m_disturbed.append({m_model.nowMs - kPollMaxMs, m_model.nowMs + ms + kPollMaxMs});
        for (const qint64 untilMs = m_model.nowMs + ms; m_model.nowMs < untilMs;)
            m_model.tick();
    }

    void restart(qint64 closedMs) {
        m_watcher.reset();
        passUnwatched(closedMs);
        open();
    }

    /// Opens Samsa after it was closed since `m_closedMs`, and lets it read what it has missed.
    void comeBack() {
        m_disturbed.append({m_closedMs - kPollMaxMs, m_model.nowMs + kPollMaxMs});
        const Span away{m_closedMs, m_model.nowMs};
        open();
        watch(kPollMaxMs);
        const auto pasts = m_watcher->reconstruct(m_closedMs - kHourMs);
        expect(pasts.has_value(), u"Samsa could not read the past."_s);
        for (const auto& past : pasts.value_or(QList<activity::GroupPast>())) {
            m_reconstructed += past.problems;
            checkLags(past);
            if (past.period.toMs >= away.toMs)
                checkChanges(past, away);
        }
        checkReconstructed(away);
    }

    /// The computer sleeps, or the program is suspended, with a request on its way.
    void suspend(qint64 ms) {
        watch(kTickMs);
        const auto answers = m_watcher->ask();
        passUnwatched(ms);
        if (m_random.bounded(2) == 0)
            m_watcher->hasSlept(ms);
        m_watcher->take(answers);
    }

    void interrupt(qint64 ms) {
        if (m_random.bounded(2) == 0)
            restart(ms);
        else
            suspend(ms);
    }

    void watch(qint64 ms) {
        for (const qint64 untilMs = m_model.nowMs + ms; m_model.nowMs < untilMs;) {
            m_model.tick();
            if (!m_watcher || m_model.nowMs < m_nextPollMs)
                continue;
            m_nextPollMs = m_model.nowMs + kTickMs * m_random.bounded(3, 6);
            const qint64 slowMs = m_random.bounded(50) == 0 ? m_random.bounded(3000) : 10;
            const qint64 beforeMs = m_random.bounded(2) * slowMs;
            m_watcher->take(m_watcher->ask(beforeMs), slowMs - beforeMs);
            activity::recordProblems(m_reconstructed, *m_watcher->clusterSession().problems(), m_model.nowMs);
            if (m_random.bounded(100) == 0)
                QCoreApplication::processEvents();
        }
    }

    /// Watches for a while. In the middle, Samsa sometimes takes a short break or comes back. Returns the whole time.
    Span watchIncident(qint64 ms) {
        const qint64 fromMs = m_model.nowMs;
        watch(ms / 2);
        const bool isDisturbed = m_random.bounded(2) == 0;
        if (isDisturbed && m_watcher)
            interrupt(minutes(1, 6));
        else if (isDisturbed && m_mayComeBack)
            comeBack();
        watch(ms / 2);
        return {fromMs, m_model.nowMs};
    }

    void breakGroup(const QString& id, Group::Mode mode, Problem::Kind kind, qint64 ms) {
        m_model.groups[id].mode = mode;
        m_mayComeBack = id == u"shipping";
        const Span span = watchIncident(ms);
        m_mayComeBack = false;
        if (m_watcher || id == u"shipping") // Afterwards, the messages that waited for the others are gone.
            m_planted.append({kind, id, span, m_watcher ? 1 : 0});
        m_model.groups[id].mode = Group::Mode::Running;
    }

    /// Stops the group, moves its offsets and starts it again, as quickly as a script would.
    void moveOffsets(bool isBack) {
        Group& group = m_model.groups[u"shipping"_s];
        if (!isBack) { // It needs a backlog to skip.
            breakGroup(u"shipping"_s, Group::Mode::Stopped, Problem::Kind::Stopped, minutes(20, 30));
            group.mode = Group::Mode::Stopped;
            group.commits = m_model.topics[group.topic].ends;
        } else {
            group.mode = Group::Mode::Stopped;
            for (auto& commit : group.commits)
                commit -= 20'000;
        }
        group.positions = group.commits;
        group.epoch = -1;
        using Kind = activity::GroupEvent::Kind;
        m_changes.append({isBack ? Kind::OffsetsReset : Kind::Skipped, u"shipping"_s, m_model.nowMs});
        watch(kPollMaxMs);
        group.mode = Group::Mode::Running;
    }

    void play(Incident incident) {
        using Mode = Group::Mode;
        switch (incident) {
        case Incident::CrashLoop:
            return breakGroup(u"shipping"_s, Mode::Crashing, Problem::Kind::Stalled, minutes(20, 50));
        case Incident::Stall:
            return breakGroup(u"shipping"_s, Mode::Stuck, Problem::Kind::Stalled, minutes(20, 50));
        case Incident::Stop:
            return breakGroup(u"shipping"_s, Mode::Stopped, Problem::Kind::Stopped, minutes(20, 50));
        case Incident::Expiry:
            breakGroup(u"analytics"_s, Mode::Stopped, Problem::Kind::Stopped, minutes(40, 60));
            if (m_watcher)
                m_planted.append({Problem::Kind::Expired, u"analytics"_s, m_planted.last().span});
            m_disturbed.append({m_model.nowMs, m_model.nowMs + kMinuteMs});
            return;
        case Incident::Silence:
            m_model.topics[u"sensors"_s].isSilent = true;
            if (const Span span = watchIncident(minutes(30, 60)); m_watcher)
                m_planted.append({Problem::Kind::Silent, u"sensors"_s, span});
            m_model.topics[u"sensors"_s].isSilent = false;
            return;
        case Incident::Reset:
        case Incident::Skip:
            return moveOffsets(incident == Incident::Reset);
        case Incident::Recreation:
            m_model.recreate(u"scratch"_s);
            m_recreations.append({m_watcher ? m_model.nowMs - kMinuteMs : m_closedMs, m_model.nowMs + kMinuteMs});
            return;
        case Incident::None:
            return;
        }
    }

    void deploy() {
        Group& group = m_model.groups[u"billing"_s];
        m_changes.append({activity::GroupEvent::Kind::MembersChanged, u"billing"_s, m_model.nowMs});
        group.mode = Group::Mode::Stopped;
        watch(kTickMs * m_random.bounded(1, 4));
        group.mode = Group::Mode::Running;
    }

    void playSlot(std::optional<Incident> incident, bool isAway) {
        const qint64 startMs = m_model.nowMs;
        const qint64 expiredBefore = m_model.groups[u"analytics"_s].expired;
        if (isAway) {
            m_watcher.reset();
            m_closedMs = startMs;
        }
        watch(minutes(30, 60));
        deploy();
        watch(minutes(5, 30));
        if (incident)
            play(*incident);
        watch(startMs + 3 * kHourMs + minutes(20, 50) - m_model.nowMs);
        if (!m_watcher) {
            m_expiredUnseen += m_model.groups[u"analytics"_s].expired - expiredBefore;
            comeBack();
        } else if (incident) {
            interrupt(minutes(2, 90));
        }
        watch(startMs + kSlotMs - m_model.nowMs);

        const qint64 fromMs = std::max(kStartMs + kHourMs, startMs - kHourMs);
        for (qint64 hourMs = fromMs; hourMs < m_model.nowMs - kHourMs; hourMs += kHourMs)
            checkTotals({hourMs, hourMs + kHourMs});
        checkDrawn(std::max(kStartMs, startMs - kSlotMs), kMinuteMs);
    }

    // ---- What must hold ----

    static bool overlaps(const QList<Span>& spans, const Span& span) {
        return std::ranges::any_of(
            spans, [&](const Span& each) { return each.fromMs < span.toMs && each.toMs > span.fromMs; });
    }

    void load(series::PastView& view, const Span& span, int columns) {
        QList<SeriesKey> keys;
        for (const auto& line : std::as_const(m_lines))
            keys.append(line.key);
        view.want(keys, span.fromMs, span.toMs, columns);
        const QDeadlineTimer deadline(60'000);
        while (view.isLoading() && !deadline.hasExpired())
            QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
    }

    void checkTotals(const Span& span) {
        series::PastView view(m_watcher->clusterSession().metrics());
        load(view, span, 60);
        checkTotals(view, span);
    }

    void checkTotals(const series::PastView& view, const Span& span) {
        for (const auto& line : std::as_const(m_lines)) {
            const bool isRead = line.key.quantity == Quantity::ReadPerSecond;
            const series::Total total = view.total(line.key, span.fromMs, span.toMs);
            const double truth = line.truth->between(span.fromMs, span.toMs);
            // Nobody knows when between two polls, or two commits, a message came.
            const double fastest = isRead ? std::min(line.fastest, 200.0) : line.fastest;
            const double tolerance = 2 + fastest * static_cast<double>(line.commitMs + kPollMaxMs) / 1000;
            const QString said =
                u"%1 from %2: Samsa counts %3, and the model %4."_s.arg(line.key.entity, timeText(span.fromMs))
                    .arg(total.amount)
                    .arg(truth);
            if (total.isExact)
                expect(std::abs(total.amount - truth) <= tolerance, said);
            else if (isRead)
                expect(total.amount <= truth + tolerance, said);

            // What was written in a break is known from the offsets, unless the period begins or ends in it.
            const Span around{span.fromMs - 5 * kMinuteMs, span.toMs + 5 * kMinuteMs};
            const bool isCut = overlaps(m_disturbed, {span.fromMs - 1, span.fromMs + 1}) ||
                               overlaps(m_disturbed, {span.toMs - 1, span.toMs + 1});
            const bool isRecreated = line.key.entity == u"scratch" && overlaps(m_recreations, span);
            const bool mayBeUnknown = isRead ? overlaps(m_disturbed, around) : isCut || isRecreated;
            expect(total.isExact || mayBeUnknown, said + u" Its total is not exact."_s);
        }
    }

    /// Whatever retention has left must be known again, in steps of ten minutes.
    void checkReconstructed(const Span& away) {
        constexpr qint64 kStepMs = 10 * kMinuteMs;
        series::PastView view(m_watcher->clusterSession().metrics());
        load(view, away, 60);
        for (qint64 timeMs = away.fromMs + kStepMs; timeMs + 2 * kStepMs < away.toMs; timeMs += kStepMs) {
            const Span step{timeMs, timeMs + kStepMs};
            checkTotals(view, step);
            for (const auto& line : std::as_const(m_lines)) {
                const bool mayBeGone = line.key.entity == u"clicks" || line.key.entity == u"analytics" ||
                                       (line.key.entity == u"scratch" && overlaps(m_recreations, {timeMs, away.toMs}));
                expect(mayBeGone || view.total(line.key, step.fromMs, step.toMs).isExact,
                       u"%1 from %2 was not reconstructed."_s.arg(line.key.entity, timeText(timeMs)));
            }
        }
    }

    void checkLags(const activity::GroupPast& past) {
        const QList<qint64> timesMs = past.period.boundaries();
        for (qsizetype i = 0; i + 1 < timesMs.size(); ++i) {
            const qint64 lag = past.lags[i], truth = m_model.lagAt(past.group, timesMs[i]);
            expect(lag == truth || (lag < 0 && past.group == u"analytics"),
                   u"The lag of %1 at %2 is %3, and %4 in the model."_s.arg(past.group, timeText(timesMs[i]))
                       .arg(lag)
                       .arg(truth));
        }
    }

    void checkChanges(const activity::GroupPast& past, const Span& away) {
        const auto isAway = [&](qint64 timeMs) { return timeMs > away.fromMs && timeMs < away.toMs; };
        auto found = past.changes;
        found.removeIf([&](const auto& each) { return !isAway(each.timeMs); });
        for (const auto& planted : std::as_const(m_changes)) {
            if (planted.group != past.group || !isAway(planted.timeMs))
                continue;
            const auto count = found.removeIf([&](const auto& each) {
                return each.kind == planted.kind && std::abs(each.timeMs - planted.timeMs) <= kTickMs;
            });
            expect(count == 1,
                   u"%1 at %2 has %3 events."_s.arg(nameOf(planted.kind), timeText(planted.timeMs)).arg(count));
        }
        for (const auto& each : std::as_const(found))
            expect(each.kind == activity::GroupEvent::Kind::MembersChanged && past.group != u"billing",
                   u"Nobody planted %1 of %2 at %3."_s.arg(nameOf(each.kind), past.group, timeText(each.timeMs)));
    }

    /// Draws every line from `fromMs` until a quarter of an hour ago, and compares it with what was drawn before.
    void checkDrawn(qint64 fromMs, qint64 stepMs) {
        constexpr qint64 kQuarterMs = 15 * kMinuteMs;
        const Span span{fromMs, m_model.nowMs / kQuarterMs * kQuarterMs - kQuarterMs};
        series::PastView view(m_watcher->clusterSession().metrics());
        load(view, span, static_cast<int>((span.toMs - span.fromMs) / stepMs));
        for (const auto& line : std::as_const(m_lines))
            for (const qint64 widthMs : std::set{stepMs, kQuarterMs}) {
                const auto columns = static_cast<int>((span.toMs - span.fromMs) / widthMs);
                for (const auto& bucket : view.ownCut(line.key, span.fromMs, span.toMs, columns))
                    checkColumn(line, bucket);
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
        expect(false, u"%1 at %2 is drawn as %3, with a peak of %4. It was first drawn as %5."_s
                          .arg(line.key.entity, timeText(bucket.startMs))
                          .arg(bucket.mean)
                          .arg(bucket.max)
                          .arg(drawn->second));
    }

    void checkProblems() {
        // Until Samsa has seen the hourly job's rhythm, it looks like a group that has stopped.
        const auto isLearning = [](const QString& subject, qint64 timeMs) {
            return subject == u"report" && timeMs < kStartMs + 2 * kHourMs;
        };
        const auto* log = m_watcher->clusterSession().problems();
        auto problems = log->ended(kStartMs, m_model.nowMs) + log->open();
        problems.removeIf([&](const Problem& each) { return !each.isOpen() && isLearning(each.subject, each.seenMs); });
        m_alerts.removeIf([&](const auto& each) { return isLearning(each.subject, each.timeMs); });
        for (const auto& planted : std::as_const(m_planted)) {
            const bool isExpiry = planted.kind == Problem::Kind::Expired;
            const auto isDuring = [&](qint64 timeMs) {
                return timeMs >= planted.span.fromMs - kMinuteMs && timeMs <= planted.span.toMs + kMinuteMs;
            };
            const QString name =
                u"%1 of %2 at %3"_s.arg(nameOf(planted.kind), planted.subject, timeText(planted.span.fromMs));
            const auto records = problems.removeIf([&](const Problem& each) {
                if (each.subject != planted.subject || each.kind != planted.kind || !isDuring(each.startMs))
                    return false;
                expect(isExpiry || each.startMs <= planted.span.fromMs + kMinuteMs, name + u" starts late."_s);
                expect(!each.isOpen() && each.endMs <= planted.span.toMs + 10 * kMinuteMs, name + u" ends late."_s);
                m_expired += isExpiry ? each.amount : 0;
                return true;
            });
            const auto alerts = m_alerts.removeIf([&](const alerts::Event& each) {
                return each.subject == planted.subject && isDuring(each.timeMs) &&
                       (each.rule.kind == problems::Problem::Kind::Expired) == isExpiry;
            });
            expect(records == 1 && alerts == planted.alerts,
                   u"%1 has %2 records and %3 alerts."_s.arg(name).arg(records).arg(alerts));
        }
        for (const auto& each : std::as_const(problems))
            expect(false, u"Nobody planted %1 (%2) of %3 at %4."_s.arg(nameOf(each.kind), each.cause, each.subject,
                                                                       timeText(each.startMs)));
        for (const auto& each : std::as_const(m_alerts))
            expect(false, u"Nobody planted the alert %1 at %2."_s.arg(each.title(), timeText(each.timeMs)));
        const auto lost = static_cast<double>(m_model.groups[u"analytics"_s].expired - m_expiredUnseen);
        // A consumer that returns just before a deletion may read some of it first, between two polls.
        const double doubt =
            static_cast<double>(std::ranges::count(m_planted, Problem::Kind::Expired, &Planted::kind)) *
            m_model.groups[u"analytics"_s].speed * kPollMaxMs / 1000;
        expect(m_expired >= lost && m_expired <= lost + doubt,
               u"Samsa counts %1 expired messages, and the model %2."_s.arg(m_expired).arg(lost));
    }

    QTemporaryDir m_folder;
    ModelCluster m_model;
    QRandomGenerator m_random;
    std::unique_ptr<Watcher> m_watcher;
    qint64 m_nextPollMs = 0;
    QList<Line> m_lines;
    QList<Planted> m_planted;
    QList<PlantedChange> m_changes;
    QList<Problem> m_reconstructed; ///< Those that are not in the log yet.
    qint64 m_closedMs = 0;
    bool m_mayComeBack = false; ///< The incident is one that the past can tell.
    qint64 m_expiredUnseen = 0;
    QList<Span> m_disturbed; ///< Samsa could not know what was read then.
    QList<Span> m_recreations;
    QList<alerts::Event> m_alerts;
    std::map<std::tuple<QString, qint64, qint64>, double> m_drawn;
    double m_expired = 0;
    QStringList m_faults;
};

} // namespace
} // namespace tests::week

class WeekTest : public QObject {
    Q_OBJECT
private slots:
    void samsaNeverContradictsTheModel_data() {
        QTest::addColumn<int>("seed");
        QList<int> seeds{2, 4, 9}; // In the last two, breaks fall into a pause and a run of the hourly job.
        if (qEnvironmentVariableIsSet("SAMSA_SEEDS")) {
            seeds.resize(qEnvironmentVariableIntValue("SAMSA_SEEDS"));
            std::iota(seeds.begin(), seeds.end(), std::max(1, qEnvironmentVariableIntValue("SAMSA_FIRST_SEED")));
        }
        for (const int seed : std::as_const(seeds))
            QTest::addRow("seed %d", seed) << seed;
    }
    void samsaNeverContradictsTheModel() {
        QFETCH(const int, seed);
        const QStringList faults = tests::week::Week(seed).run();
        for (const auto& fault : faults)
            qWarning().noquote() << fault;
        QVERIFY(faults.isEmpty());
    }
};

SAMSA_TEST(WeekTest)
#include "week_test.moc"
