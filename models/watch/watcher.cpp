#include "models/watch/watcher.h"

#include "models/activity/gap_filler.h"
#include "models/alerts/monitor.h"
#include "models/deadletters/waiting_counts.h"
#include "models/diagnosis/diagnoser.h"
#include "models/diagnosis/judge.h"
#include "models/watch/change_watch.h"
#include "models/watch/checks.h"
#include "models/watch/judges.h"
#include "models/watch/problem_events.h"
#include "models/watch/text.h"

#include <QDateTime>
#include <QPointer>
#include <QScopedValueRollback>
#include <QTimer>

namespace models::watch {

using session::SessionState;

struct Watcher::Private {
    Private(Watcher* owner, session::ClusterSession* watched, Sources given)
        : session(watched)
        , sources(std::move(given))
        , alerts(sources.alerts)
        , diagnoser(diagnosis::Diagnoser::of(watched))
        , gaps(watched, sources.past)
        , checks(watched, sources, [this, owner] { takeAnswer(owner); })
        , changes(watched, sources.database) {}

    [[nodiscard]] CheckResults results() const { return sources.checks ? sources.checks() : checks.results(); }
    [[nodiscard]] std::optional<localcluster::LocalCluster> localCluster() const {
        return sources.local ? sources.local() : std::nullopt;
    }

    void takeAnswer(Watcher* owner) const {
        if (const auto letters = checks.results().letters) {
            QHash<QString, Figure> counts;
            for (const deadletters::WaitingLetters& each : *letters)
                counts.insert(each.topic, each.count);
            deadletters::WaitingCounts::publish(session, counts);
        }
        owner->judge();
        emit owner->changed();
    }

    /// Topics and groups are read in turns, and a round that has read only topics tells little about groups. Until
    /// the past has been read, any round may bring a group's joined record.
    [[nodiscard]] bool areGroupsDue(const std::shared_ptr<const session::GroupsSnapshot>& groups, qint64 nowMs) const {
        constexpr qint64 kPauseMaxMs = 10'000;
        return groups != judgedGroups || std::abs(nowMs - groupsJudgedMs) >= kPauseMaxMs || !gaps.hasLooked();
    }

    [[nodiscard]] QList<diagnosis::SilenceJudge::Wish> silenceWishes() const {
        QList<diagnosis::SilenceJudge::Wish> wishes;
        if (!alerts)
            return wishes;
        for (const alerts::WatchedRule& watched : alerts->rules()) {
            if (watched.rule.kind == problems::Problem::Kind::Silent)
                wishes.append({watched.rule.subscription(), watched.rule.forMs});
        }
        return wishes;
    }

    /// These judges follow the timeline, so they run only when it has grown.
    void judgeTimeline(const Round& round) {
        const auto timeline = session->timeline();
        const diagnosis::Hearing hearing{*timeline, round.log, round.nowMs};
        endOrphanedProblems(round);
        const auto topics = session->topics().data;
        if (const auto groups = session->groups().data; groups && areGroupsDue(groups, round.nowMs)) {
            judgedGroups = groups;
            groupsJudgedMs = round.nowMs;
            progressJudge.judge(hearing, *groups,
                                [this](const QString& group) { return diagnoser->freshSummary(group); });
            if (topics)
                lossJudge.judge(hearing, *groups, *topics);
        }
        if (topics)
            silenceJudge.judge(hearing, *topics, silenceWishes());
        gaps.advance();
    }

    /// After a sleep or without a connection, the timeline and the snapshots tell of the past.
    [[nodiscard]] bool isUpToDate(qint64 nowMs) const {
        constexpr qint64 kAnswerFreshMs = 30'000;
        return session->state() != SessionState::Stale && session->state() != SessionState::Failed &&
               std::abs(nowMs - session->timeline()->nowMs) <= kAnswerFreshMs;
    }

    void runJudges(qint64 nowMs, bool hasObserved) {
        constexpr qint64 kSleepMinMs = 90'000;
        const QScopedValueRollback judging(isJudging, true);
        if (const qint64 beforeMs = std::exchange(judgedMs, nowMs); beforeMs > 0 && nowMs - beforeMs > kSleepMinMs)
            wokeMs = nowMs;
        else if (wokeMs > nowMs) // The clock was set back.
            wokeMs = 0;
        const auto local = localCluster();
        // Brokers that Samsa itself has paused are no fault.
        if (local && local->pause != localcluster::Pause::None)
            return;
        if (!sources.checks) {
            checks.poll();
            changes.poll();
        }
        const CheckResults checked = results();
        const Round round{*session, *session->problems(), checked, local && local->up ? local : std::nullopt, nowMs,
                          wokeMs};
        judgeBrokers(round);
        judgeCluster(round);
        if (round.log.isReading())
            return;
        if (hasObserved && isUpToDate(nowMs))
            judgeTimeline(round);
        noteUnjudgedGroups(round, progressJudge);
        noteUnjudgedTopics(round);
        judgeConnectors(round);
        judgeDeadLetters(round);
        // Without the rules, a saved problem that only a rule's limit defines would look fine.
        if (alerts && !alerts->isLoaded())
            return;
        if (isUpToDate(nowMs) || session->state() != SessionState::Connected)
            judgeLag(round);
        judgeDisks(round);
        judgeCertificates(round);
        judgeBackups(round);
    }

    /// Whether a group's problem has ended during the last break, and the past is about to tell when.
    [[nodiscard]] bool awaitsEndFromPast(qint64 nowMs) const {
        constexpr qint64 kWaitMaxMs = 20'000;
        const qint64 resumedMs = session->timeline()->resumedMs;
        const bool canRead =
            session->state() == SessionState::Connected && (sources.past || session->handle() != nullptr);
        if (!canRead || std::abs(nowMs - resumedMs) > kWaitMaxMs || gaps.hasLooked())
            return false;
        return std::ranges::any_of(session->problems()->ended(resumedMs - 1, nowMs), [](const problems::Problem& each) {
            return each.isOfProgress() && each.endedEarlier;
        });
    }

    void runRound(Watcher* owner, qint64 nowMs, bool hasObserved) {
        constexpr int kRoundEveryMs = 1000;
        if (isJudging)
            return;
        runJudges(nowMs, hasObserved);
        if (alerts && !awaitsEndFromPast(nowMs))
            alerts->evaluate(nowMs);
        if (!sources.clock && session->state() != SessionState::Idle)
            timer.start(kRoundEveryMs);
        emit owner->judged(nowMs);
    }

    session::ClusterSession* session;
    const Sources sources;
    QPointer<alerts::Monitor> alerts;
    diagnosis::Diagnoser* diagnoser;
    activity::GapFiller gaps;
    Checks checks;
    ChangeWatch changes;
    diagnosis::ProgressJudge progressJudge;
    diagnosis::LossJudge lossJudge;
    diagnosis::SilenceJudge silenceJudge;
    QTimer timer; ///< It starts a round if the session has had no news for a second.
    std::shared_ptr<const session::GroupsSnapshot> judgedGroups;
    qint64 groupsJudgedMs = 0;
    qint64 judgedMs = 0;
    qint64 wokeMs = 0;
    bool isJudging = false;
};

Watcher::Watcher(session::ClusterSession* session, Sources sources)
    : QObject(session)
    , m_private(std::make_unique<Private>(this, session, std::move(sources))) {
    using problems::ProblemLog;
    m_private->timer.setSingleShot(true);
    QObject::connect(&m_private->timer, &QTimer::timeout, this, &Watcher::judge);
    QObject::connect(session, &session::ClusterSession::observed, this,
                     [this](qint64 nowMs) { m_private->runRound(this, nowMs, true); });
    QObject::connect(session, &session::ClusterSession::stateChanged, this, &Watcher::checkSoon);
    QObject::connect(&m_private->gaps, &activity::GapFiller::changed, this, &Watcher::changed);
    QObject::connect(&m_private->gaps, &activity::GapFiller::trafficRead, this,
                     [this](const timeline::PastEnds& ends) { m_private->silenceJudge.takePast(ends); });
    const ProblemLog* log = session->problems();
    QObject::connect(log, &ProblemLog::subscriptionsChanged, this, &Watcher::judge);
    QObject::connect(log, &ProblemLog::changed, this, &Watcher::changed);
    const auto announce = [session](const problems::Problem& problem) {
        if (const auto event = eventOf(problem))
            session->events()->add(*event);
    };
    QObject::connect(log, &ProblemLog::began, this, announce);
    QObject::connect(log, &ProblemLog::finished, this, announce);
    m_private->runJudges(nowMs(), false);
    if (!m_private->sources.clock)
        m_private->timer.start(0);
}

Watcher::~Watcher() = default;

Watcher* Watcher::of(const session::ClusterSession* session) {
    return session->findChild<Watcher*>(QString(), Qt::FindDirectChildrenOnly);
}

session::ClusterSession& Watcher::clusterSession() const {
    return *m_private->session;
}

qint64 Watcher::nowMs() const {
    return m_private->sources.clock ? m_private->sources.clock() : QDateTime::currentMSecsSinceEpoch();
}

Attention Watcher::attention() const {
    const session::ClusterSession& session = *m_private->session;
    if (const auto local = m_private->localCluster();
        local && (!local->up || local->pause != localcluster::Pause::None)) {
        const QString summary = !local->up ? Text::tr("The cluster is stopped.")
                                : local->pause == localcluster::Pause::Snapshot
                                    ? Text::tr("The cluster is paused while Samsa takes a snapshot.")
                                    : Text::tr("The cluster is being rewound.");
        return {.summary = summary, .unchecked = {Text::tr("the whole cluster")}, .reasons = {summary}};
    }
    const DiagnosisOf diagnosisOf = [this](const QString& group) { return m_private->diagnoser->summary(group); };
    const bool isConnected = session.state() == SessionState::Connected;
    Attention attention = attentionOf(*session.problems(), nowMs(), isConnected ? diagnosisOf : DiagnosisOf());
    if (session.state() == SessionState::Idle) {
        attention.state = ClusterState::Off;
        attention.summary = Text::tr("The cluster is not connected.");
        attention.isChecking = false;
    }
    return attention;
}

FullestDisk Watcher::fullestDisk() const {
    if (const auto disks = m_private->results().disks; disks && !disks->isEmpty())
        return fullestOf(*disks);
    return {.percent = {-1, Certainty::unknown(
                                whyNotConnected(*m_private->session, nowMs()).value_or(awaitedAnswer()).reason)}};
}

bool Watcher::hasReadPast() const {
    return m_private->gaps.hasLooked();
}

qint64 Watcher::groupsKnownSinceMs() const {
    return m_private->gaps.knownSinceMs();
}

void Watcher::judge() {
    m_private->runRound(this, nowMs(), false);
}

void Watcher::checkSoon() {
    m_private->checks.hurry();
    m_private->changes.hurry();
    judge();
}

} // namespace models::watch
