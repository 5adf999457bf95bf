// Samsa watches a model of a cluster for a week of virtual time, and must never contradict it. SAMSA_SEEDS=20 tries
// more weeks, beginning with SAMSA_FIRST_SEED. SAMSA_TRACE_HOUR=121 prints the diagnoses of that hour and the next.
#include "tests/models/week/figure_checks.h"
#include "tests/models/week/problem_checks.h"
#include "tests/support/test_registry.h"
#include "tests/support/webhook_server.h"

#include <QTemporaryDir>
#include <numeric>

namespace tests::week {
namespace {

using Kind = Problem::Kind;
using Mode = Group::Mode;

/// Each slot has an incident of a group or a topic in its first half. Its second has a break in Samsa's watching, and
/// then a fault of the cluster. In every fourth, Samsa is closed for the first half, and has to reconstruct it.
constexpr qint64 kSlotMs = 6 * kHourMs;
constexpr int kSlots = 28;
constexpr qint64 kLagLimit = 20'000; ///< For the group "shipping".
constexpr int kSlowSpeed = 6;        ///< At this speed, retention keeps overtaking "analytics".

enum class Incident {
    CrashLoop,
    Stall,
    Stop,
    Expiry,
    Silence,
    Reset,
    Skip,
    Recreation,
    None,
    FastCrashLoop,
    Slowness,
    Overtaking,
    Restarts,
    QuietStall,
};
constexpr int kIncidents = 14;

QList<std::pair<Kind, QString>> problemsOf(Fault fault) {
    static const QMap<Fault, QList<std::pair<Kind, QString>>> all{
        {Fault::NetworkDown, {{Kind::Unreachable, {}}}},
        {Fault::BrokerKilled, {{Kind::BrokerDown, u"3"_s}, {Kind::UnderReplicated, {}}}},
        {Fault::ControllersDown, {{Kind::NoQuorum, {}}}},
        {Fault::LeaderLost, {{Kind::Offline, {}}}},
        {Fault::FollowersBehind, {{Kind::UnderMinIsr, {}}, {Kind::UnderReplicated, {}}}},
        {Fault::DiskFull, {{Kind::Disk, u"2"_s}}},
        {Fault::OldCertificate, {{Kind::Certificate, u"CN=kafka"_s}}},
        {Fault::TaskFailed, {{Kind::ConnectorFailed, u"sink"_s}}},
        {Fault::LettersFailed, {{Kind::DeadLetters, u"orders.DLT"_s}}},
        {Fault::BackupMissing, {{Kind::Backup, u"/backups"_s}}},
        {Fault::LogDamaged, {{Kind::MessagesLost, u"2"_s}}},
        {Fault::RegistryCrashed, {{Kind::RegistryDown, {}}}}};
    return all[fault];
}

/// Each partition of "audit" gets a message about every three minutes.
ModelCluster withQuietTopic(ModelCluster model) {
    model.topics.insert(u"audit"_s, {.rate = 0.01});
    model.groups.insert(u"auditor"_s, {u"audit"_s, 2});
    return model;
}

class Week {
public:
    explicit Week(quint32 seed)
        : m_model(withQuietTopic(ModelCluster(seed)))
        , m_random(seed) {}

    /// Returns what Samsa got wrong.
    QStringList run() {
        open();
        for (const problems::KindSpec& spec : problems::allKinds())
            m_watcher->monitor().set(spec.kind == Kind::Lag
                                         ? alerts::Rule{Kind::Lag, u"shipping"_s, problems::Unit::Messages, kLagLimit}
                                         : alerts::defaultRule(spec.kind));
        const int firstIncident = m_random.bounded(kIncidents), firstFault = m_random.bounded(kFaults);
        for (int slot = 0; slot < kSlots; ++slot)
            playSlot(slot == 0 ? std::nullopt : std::optional(Incident((firstIncident + slot) % kIncidents)),
                     Fault(1 + (firstFault + slot) % kFaults), slot % 4 == 3);
        restart(kTickMs);
        m_figures.checkDrawn(kStartMs, 15 * kMinuteMs);
        m_figures.checkTotals({kStartMs + kHourMs, m_model.nowMs / kHourMs * kHourMs - kHourMs});
        plantLags();
        m_problems.checkAll(*m_watcher->clusterSession().problems(), m_webhook.posts());
        return m_findings.faults;
    }

private:
    qint64 minutes(int least, int most) { return m_random.bounded(least * 12, most * 12) * kTickMs; }

    // ---- What Samsa does ----

    void open() {
        m_watcher = std::make_unique<Watcher>(m_model, m_folder.path(), m_webhook.url());
        QObject::connect(&m_watcher->monitor(), &alerts::Monitor::reported, &m_watcher->monitor(),
                         [this](const alerts::Event& event) { m_problems.hear(event); });
        m_figures.lookAt(m_watcher->clusterSession().metrics());
        // In a session, the past reaches a new record before the alerts do.
        QObject::connect(m_watcher->clusterSession().problems(), &problems::ProblemLog::began, &m_watcher->monitor(),
                         [this] { recordPast(); });
        m_watcher->start();
        m_problems.checkWindow(*m_watcher);
    }

    void recordPast() {
        activity::recordProblems(m_reconstructed, *m_watcher->clusterSession().problems(), m_model.nowMs);
    }

    void noteUnwatched(const Span& span) {
        m_problems.unwatched.append(span);
        m_figures.disturbed.append({span.fromMs - kPollMaxMs, span.toMs + kPollMaxMs});
    }

    /// `midway` is called when half of the time has passed.
    void passUnwatched(qint64 ms, const std::function<void()>& midway) {
        const Span span{m_model.nowMs, m_model.nowMs + ms};
        noteUnwatched(span);
        while (m_model.nowMs < std::midpoint(span.fromMs, span.toMs))
            m_model.tick();
        if (midway)
            midway();
        while (m_model.nowMs < span.toMs)
            m_model.tick();
    }

    void restart(qint64 closedMs, const std::function<void()>& midway = {}) {
        m_watcher.reset();
        passUnwatched(closedMs, midway);
        open();
    }

    /// Opens Samsa after it was closed since `m_closedMs`, and lets it read what it has missed.
    void comeBack() {
        const Span away{m_closedMs, m_model.nowMs};
        noteUnwatched(away);
        open();
        watch(kPollMaxMs);
        const auto pasts = m_watcher->reconstruct(m_closedMs - kHourMs);
        m_findings.expect(pasts.has_value(), u"Samsa could not read the past."_s);
        for (const auto& past : pasts.value_or(QList<activity::GroupPast>())) {
            m_reconstructed += past.problems;
            m_figures.checkLags(past);
            if (past.period.toMs >= away.toMs)
                m_figures.checkChanges(past, away);
        }
        m_figures.checkReconstructed(away);
    }

    /// The computer sleeps, or the program is suspended, with a request on its way.
    void suspend(qint64 ms, const std::function<void()>& midway) {
        watch(kTickMs);
        const auto answers = m_watcher->ask();
        passUnwatched(ms, midway);
        if (m_random.bounded(2) == 0)
            m_watcher->hasSlept(ms);
        m_watcher->expireChecks();
        m_watcher->take(answers);
    }

    void interrupt(qint64 ms, const std::function<void()>& midway = {}) {
        if (m_random.bounded(2) == 0)
            restart(ms, midway);
        else
            suspend(ms, midway);
    }

    void trace() {
        static const qint64 fromMs = kStartMs + qEnvironmentVariableIntValue("SAMSA_TRACE_HOUR") * kHourMs;
        if (fromMs == kStartMs || !Span{fromMs, fromMs + 2 * kHourMs}.contains(m_model.nowMs))
            return;
        for (const QString& id : m_model.groups.keys()) {
            const auto summary = diagnosis::Diagnoser::of(&m_watcher->clusterSession())->freshSummary(id);
            qInfo().noquote() << timeText(m_model.nowMs) << m_model.nowMs % kMinuteMs / 1000 << id
                              << m_model.lagAt(id, m_model.nowMs) << summary->headline() << summary->progress().evidence
                              << timeText(summary->progress().sinceMs);
        }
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
            m_pollsMs.append(m_model.nowMs);
            trace();
            m_problems.checkWindow(*m_watcher);
            if (m_model.groups[u"shipping"_s].mode == Mode::Flickering)
                m_watcher->followMembers(u"shipping"_s);
            recordPast();
            if (m_random.bounded(100) == 0)
                QCoreApplication::processEvents();
        }
    }

    /// Watches for a while. In the middle, Samsa sometimes takes a short break, or comes back if `mayComeBack`. Returns
    /// the whole time.
    Span watchIncident(qint64 ms, bool mayComeBack = false) {
        const qint64 fromMs = m_model.nowMs;
        watch(ms / 2);
        const bool isDisturbed = m_random.bounded(2) == 0;
        if (isDisturbed && m_watcher)
            interrupt(minutes(1, 6));
        else if (isDisturbed && mayComeBack)
            comeBack();
        watch(ms / 2);
        return {fromMs, m_model.nowMs};
    }

    // ---- What happens ----

    /// The messages that waited for "analytics" are gone afterwards, so the past cannot tell its problems.
    Planted& plantInGroup(Kind kind, const QString& id, const Span& span) {
        const bool isWatched = m_watcher != nullptr;
        return m_problems.planted.emplaceBack(
            Planted{kind, id, span, kMinuteMs, 2 * kMinuteMs, isWatched, !isWatched && id == u"analytics"});
    }

    Planted& breakGroup(const QString& id, Mode mode, Kind kind, qint64 ms) {
        m_model.groups[id].mode = mode;
        const Span span = watchIncident(ms, id == u"shipping");
        m_model.groups[id].mode = Mode::Running;
        return plantInGroup(kind, id, span);
    }

    /// The stall begins with the first message that has to wait.
    void stallQuietGroup() {
        const QString id = u"auditor"_s;
        m_model.groups[id].mode = Mode::Stuck;
        while (m_model.lagAt(id, m_model.nowMs) == 0)
            watch(kTickMs);
        Planted& planted = breakGroup(id, Mode::Stuck, Kind::Stalled, minutes(20, 40));
        // Afterwards, only messages that went on arriving tell a stall from a resend.
        const Topic& topic = m_model.topics[u"audit"_s];
        const auto& earlier = topic.endsAfterTicks[tickOf(m_model.nowMs - 8 * kMinuteMs)];
        planted.mayBeUnknown = !m_watcher && (earlier[0] == topic.ends[0] || earlier[1] == topic.ends[1]);
    }

    /// The first restart may be a deployment, and only two that are missing show that it was the last.
    void keepRestarting() {
        Planted& planted = breakGroup(u"shipping"_s, Mode::Restarting, Kind::Rebalancing, minutes(30, 50));
        planted.startsWithinMs = 2 * kMinuteMs + kPollMaxMs;
        planted.endsWithinMs += 2 * kMinuteMs;
    }

    /// The problem lasts until the group has worked off most of its backlog.
    void slowDown(const QString& id, double speed, qint64 ms) {
        Group& group = m_model.groups[id];
        const double usual = std::exchange(group.speed, speed);
        const Span span = watchIncident(ms, id == u"shipping");
        if (m_watcher && id == u"analytics")
            checkRates(id);
        group.speed = usual;
        while (m_model.lagAt(id, m_model.nowMs) > 0)
            watch(kTickMs);
        Planted& planted = plantInGroup(Kind::Behind, id, span);
        planted.endsWithinMs += m_model.nowMs - span.toMs;
    }

    void checkRates(const QString& id) {
        const Group& group = m_model.groups[id];
        const auto summary = diagnosis::Diagnoser::of(&m_watcher->clusterSession())->freshSummary(id);
        const QJsonObject& figures = summary->progress().figures;
        for (const auto& [name, truth] : {std::pair(u"readPerSecond"_s, group.speed),
                                          std::pair(u"writtenPerSecond"_s, m_model.topics[group.topic].rate)})
            m_findings.expect(std::abs(figures[name].toDouble() - truth) <= truth / 10,
                              u"At %1, %2 of %3 is %4, and %5 in the model."_s.arg(timeText(m_model.nowMs), name, id)
                                  .arg(figures[name].toDouble())
                                  .arg(truth));
    }

    /// The last poll before that time, and the next one.
    [[nodiscard]] Span pollsAround(qint64 timeMs) const {
        const auto next = std::ranges::lower_bound(m_pollsMs, timeMs);
        return {*std::prev(next), next == m_pollsMs.end() ? m_model.nowMs : *next};
    }

    /// Polls see only how far the offsets got. If "analytics" was seen at full speed since `fastMs`, and loses no more
    /// than it reads between two polls, they see the same as if it had read twice as fast for a moment and lost
    /// nothing.
    [[nodiscard]] bool looksLikeReading(qint64 lossMs, qint64 fastMs) const {
        const Group& group = *m_model.groups.constFind(u"analytics"_s);
        const auto [beforeMs, afterMs] = pollsAround(lossMs);
        return beforeMs > fastMs &&
               group.losses[lossMs] <= static_cast<qint64>(group.speed) * (afterMs - beforeMs) / 1000;
    }

    /// When "analytics" last lost messages, or escaped so narrowly that no poll saw it ahead of the deletion.
    [[nodiscard]] qint64 lastPossibleLossMs() const {
        const Group& group = *m_model.groups.constFind(u"analytics"_s);
        const Topic& topic = *m_model.topics.constFind(group.topic);
        const qint64 lastMs = group.losses.lastKey(), nextMs = lastMs + kCleanupMs;
        if (nextMs > m_model.nowMs)
            return lastMs;
        const auto& seen = group.statesAfterTicks[tickOf(pollsAround(nextMs).fromMs)].commits;
        const auto& begins = topic.endsAfterTicks[tickOf(nextMs - topic.retentionMs)];
        return seen[0] < begins[0] || seen[1] < begins[1] ? nextMs : lastMs;
    }

    /// Plants what "analytics" has lost since `fromMs`. The past is not read after a short break, as on a cluster that
    /// hides its commits. A consumer that kept reading may then have been faster for a while, instead of losing
    /// messages.
    void plantLosses(qint64 fromMs, bool keptReading) {
        const QString id = u"analytics"_s;
        const Group& group = m_model.groups[id];
        const qint64 lastMs = group.losses.lastKey(), fastMs = m_problems.planted.last().span.toMs;
        const bool mayMissLast = looksLikeReading(lastMs, fastMs);
        const Span span{group.losses.upperBound(fromMs).key(), mayMissLast ? lastMs - kCleanupMs : lastMs};
        Planted planted{Kind::Expired, id, span};
        planted.endsWithinMs = lastPossibleLossMs() - span.toMs + 2 * kPollMaxMs + kTickMs;
        planted.isWatched = m_watcher != nullptr;
        planted.mayBeUnknown = !m_watcher;
        // A consumer that returns just before a deletion may read some of it first, between two polls.
        planted.lostMost = static_cast<qint64>(group.speed) * kPollMaxMs / 1000;
        for (auto loss = group.losses.upperBound(fromMs); loss != group.losses.end(); ++loss) {
            const bool isHidden = keptReading && overlaps(m_figures.disturbed, {loss.key() - 1, loss.key() + 1});
            planted.lostLeast += isHidden || loss.key() > span.toMs || !m_watcher ? 0 : *loss;
            planted.lostMost += *loss;
        }
        // A loss cannot be seen if it was in a break, or if the consumer could have read as much since the last poll.
        const auto isUnseen = [&](qint64 lossMs) {
            return overlaps(m_figures.disturbed, {lossMs - 1, lossMs + 1}) ||
                   group.losses[lossMs] <= kSlowSpeed * kPollMaxMs / 1000;
        };
        for (qint64 lossMs = span.fromMs; keptReading && lossMs < span.toMs && isUnseen(lossMs); lossMs += kCleanupMs)
            planted.startsWithinMs += kCleanupMs;
        m_problems.planted.append(planted);
        excuseReadingAtSmallLosses(fromMs, fastMs);
    }

    /// Where a loss may have been a spurt of reading, Samsa must not say how much was read.
    void excuseReadingAtSmallLosses(qint64 fromMs, qint64 fastMs) {
        const Group& group = m_model.groups[u"analytics"_s];
        for (auto loss = group.losses.upperBound(fromMs); loss != group.losses.end(); ++loss) {
            const qint64 speed = loss.key() > fastMs ? static_cast<qint64>(group.speed) : kSlowSpeed;
            if (*loss <= 2 * speed * kPollMaxMs / 1000)
                m_figures.disturbed.append({loss.key() - kPollMaxMs, loss.key() + kPollMaxMs});
        }
    }

    /// A lag is over its limit until it is down to four fifths of it. Only a Samsa that watches can see that.
    void plantLags() {
        qint64 overMs = 0;
        for (qint64 timeMs = kStartMs; timeMs <= m_model.nowMs; timeMs += kTickMs) {
            const qint64 lag = m_model.lagAt(u"shipping"_s, timeMs);
            overMs = overMs == 0 && lag > kLagLimit ? timeMs : overMs;
            if (overMs == 0 || lag > kLagLimit * 4 / 5)
                continue;
            const Span span{std::exchange(overMs, 0), timeMs};
            const auto hidesIt = [&span](const Span& each) {
                return each.contains(span.fromMs) && each.contains(span.toMs);
            };
            if (std::ranges::none_of(m_problems.unwatched, hidesIt))
                m_problems.planted.append({Kind::Lag, u"shipping"_s, span});
        }
    }

    /// Stops the group, moves its offsets and starts it again, as quickly as a script would.
    void moveOffsets(bool isBack) {
        Group& group = m_model.groups[u"shipping"_s];
        if (!isBack) { // It needs a backlog to skip.
            breakGroup(u"shipping"_s, Mode::Stopped, Kind::Stopped, minutes(20, 30));
            group.mode = Mode::Stopped;
            group.commits = m_model.topics[group.topic].ends;
        } else {
            group.mode = Mode::Stopped;
            for (auto& commit : group.commits)
                commit -= 20'000;
        }
        group.positions = group.commits;
        group.epoch = -1;
        using Change = activity::GroupEvent::Kind;
        m_figures.changes.append({isBack ? Change::OffsetsReset : Change::Skipped, u"shipping"_s, m_model.nowMs});
        watch(kPollMaxMs);
        group.mode = Mode::Running;
    }

    void silence() {
        m_model.topics[u"sensors"_s].isSilent = true;
        if (const Span span = watchIncident(minutes(30, 60)); m_watcher)
            m_problems.planted.append({Kind::Silent, u"sensors"_s, span, kMinuteMs, 2 * kMinuteMs});
        m_model.topics[u"sensors"_s].isSilent = false;
    }

    void play(Incident incident) {
        const QString shipping = u"shipping"_s, analytics = u"analytics"_s;
        const qint64 fromMs = m_model.nowMs;
        switch (incident) {
        case Incident::CrashLoop:
        case Incident::FastCrashLoop:
            breakGroup(shipping, incident == Incident::CrashLoop ? Mode::Crashing : Mode::Flickering, Kind::Stalled,
                       minutes(20, 50));
            return;
        case Incident::Stall:
            breakGroup(shipping, Mode::Stuck, Kind::Stalled, minutes(20, 50));
            return;
        case Incident::QuietStall:
            return stallQuietGroup();
        case Incident::Stop:
            breakGroup(shipping, Mode::Stopped, Kind::Stopped, minutes(20, 50));
            return;
        case Incident::Restarts:
            return keepRestarting();
        case Incident::Slowness:
            return slowDown(shipping, 10, minutes(30, 50));
        case Incident::Overtaking:
            slowDown(analytics, kSlowSpeed, minutes(60, 80));
            return plantLosses(fromMs, true);
        case Incident::Expiry:
            breakGroup(analytics, Mode::Stopped, Kind::Stopped, minutes(40, 60));
            m_figures.disturbed.append({m_model.nowMs, m_model.nowMs + kMinuteMs});
            watch(3 * kMinuteMs); // It may lose more before it has caught up.
            return plantLosses(fromMs, false);
        case Incident::Silence:
            return silence();
        case Incident::Reset:
        case Incident::Skip:
            return moveOffsets(incident == Incident::Reset);
        case Incident::Recreation:
            m_model.recreate(u"scratch"_s);
            m_figures.recreations.append({m_watcher ? fromMs - kMinuteMs : m_closedMs, fromMs + kMinuteMs});
            return;
        case Incident::None:
            return;
        }
    }

    /// A break in Samsa's watching may hide the fault's start, its middle or its end.
    void play(Fault fault) {
        enum Hidden { Nothing, Start, Middle, End };
        const auto hidden = Hidden(m_random.bounded(4));
        const auto pass = [&](Hidden moment, const std::function<void()>& event) {
            if (moment == hidden)
                interrupt(minutes(2, 6), event);
            else
                event();
        };
        Span span;
        pass(Start, [&] {
            m_model.fault = fault;
            m_model.faultSinceMs = span.fromMs = m_model.nowMs;
        });
        watch(minutes(7, 10));
        pass(Middle, [] {});
        watch(minutes(2, 8));
        pass(End, [&] {
            m_model.fault = Fault::None;
            span.toMs = m_model.nowMs;
        });
        if (fault == Fault::NetworkDown || fault == Fault::LeaderLost)
            m_figures.disturbed.append({span.fromMs - kPollMaxMs, m_model.nowMs + 2 * kPollMaxMs});
        for (const auto& [kind, subject] : problemsOf(fault)) {
            m_problems.planted.append({kind, subject, span});
            if (kind == Kind::NoQuorum) // It takes three polls, because an election may last for half a minute.
                m_problems.planted.last().startsWithinMs += 3 * kPollMaxMs;
        }
    }

    void deploy() {
        Group& group = m_model.groups[u"billing"_s];
        m_figures.changes.append({activity::GroupEvent::Kind::MembersChanged, u"billing"_s, m_model.nowMs});
        group.mode = Mode::Stopped;
        watch(kTickMs * m_random.bounded(1, 4));
        group.mode = Mode::Running;
    }

    void playSlot(std::optional<Incident> incident, Fault fault, bool isAway) {
        const qint64 startMs = m_model.nowMs;
        if (isAway) {
            m_watcher.reset();
            m_closedMs = startMs;
        }
        watch(minutes(30, 60));
        deploy();
        m_model.topics[u"audit"_s].toResend = 3;
        watch(minutes(5, 30));
        if (incident)
            play(*incident);
        watch(startMs + 3 * kHourMs + minutes(20, 50) - m_model.nowMs);
        if (!m_watcher)
            comeBack();
        else if (incident)
            interrupt(minutes(2, 90));
        watch(minutes(5, 10));
        play(fault);
        watch(startMs + kSlotMs - m_model.nowMs);
        const auto rows = m_watcher->attention().problems;
        for (const auto& row : rows)
            m_findings.expect(false, u"At %1, the window still says: %2"_s.arg(timeText(m_model.nowMs), row.sentence));

        const qint64 fromMs = std::max(kStartMs + kHourMs, startMs - kHourMs);
        for (qint64 hourMs = fromMs; hourMs < m_model.nowMs - kHourMs; hourMs += kHourMs)
            m_figures.checkTotals({hourMs, hourMs + kHourMs});
        m_figures.checkDrawn(std::max(kStartMs, startMs - kSlotMs), kMinuteMs);
    }

    QTemporaryDir m_folder;
    WebhookServer m_webhook;
    ModelCluster m_model;
    QRandomGenerator m_random;
    Findings m_findings;
    FigureChecks m_figures{m_model, m_findings};
    ProblemChecks m_problems{m_findings};
    std::unique_ptr<Watcher> m_watcher;
    qint64 m_nextPollMs = 0;
    QList<qint64> m_pollsMs;
    QList<Problem> m_reconstructed; ///< Those that are not in the log yet.
    qint64 m_closedMs = 0;
};

} // namespace
} // namespace tests::week

class WeekTest : public QObject {
    Q_OBJECT
private slots:
    void samsaNeverContradictsTheModel_data() {
        QTest::addColumn<int>("seed");
        // A break cuts the hourly job's run, a slowdown looks like a wave, and so does the end of a stop. A
        // resend comes just before a quiet group's stall.
        QList<int> seeds{1003, 1013, 2044, 9061};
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
