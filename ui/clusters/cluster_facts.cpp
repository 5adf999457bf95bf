#include "ui/clusters/cluster_facts.h"

#include "models/base/format.h"
#include "models/problems/problem_log.h"
#include "models/review/reviewer.h"
#include "models/session/cluster_session.h"

#include <QCoreApplication>

namespace ui::clusters {

using namespace Qt::StringLiterals;
using models::problems::Problem;
using models::session::ClusterSession;
using models::session::SessionState;
using models::watch::ClusterState;
using theme::Tone;
using Standing = ClusterFacts::Standing;

namespace {

struct FactsText {
    Q_DECLARE_TR_FUNCTIONS(ClusterFacts)
};

struct State {
    Standing standing;
    Tone tone;
    QString icon;
    QString text;
    Remedy remedy = Remedy::None;
};

QString kindOf(const ClusterSession& session, const WatchedCluster& cluster) {
    QString kind = cluster.local ? FactsText::tr("Local") : FactsText::tr("Remote");
    if (session.config().production)
        kind = FactsText::tr("Production");
    qsizetype brokers = session.brokers() ? session.brokers()->brokers.size() : 0;
    if (cluster.local)
        brokers = cluster.local->nodes.size();
    return brokers == 0 ? kind : FactsText::tr("%1, %n broker(s)", nullptr, static_cast<int>(brokers)).arg(kind);
}

State stateWithoutAnswer(const ClusterSession& session, const WatchedCluster& cluster) {
    using models::ErrorCode;
    const models::Error& error = session.stateError();
    if (error.code == ErrorCode::Locked && cluster.needsVault)
        return {Standing::Unchecked, Tone::Warn, u"lock"_s, FactsText::tr("Its password is in the locked vault."),
                Remedy::UnlockVault};
    const Remedy edit = cluster.local ? Remedy::None : Remedy::EditConnection;
    const auto failed = [](const QString& text, Remedy remedy) {
        return State{Standing::Troubled, Tone::Bad, u"failed"_s, text, remedy};
    };
    switch (error.code) {
    case ErrorCode::Locked:
        return {Standing::Unchecked, Tone::Warn, u"lock"_s, FactsText::tr("It needs a password."), edit};
    case ErrorCode::AuthenticationFailed:
        return failed(FactsText::tr("It refuses the login."), edit);
    case ErrorCode::TlsFailed:
        return failed(FactsText::tr("Samsa cannot make a secure connection to it."), edit);
    case ErrorCode::Invalid:
        return failed(FactsText::tr("Its connection settings are invalid."), edit);
    default:
        break;
    }
    const Remedy again = cluster.local ? Remedy::None : Remedy::TryAgain;
    const qint64 lastMs = session.lastAnswerMs();
    if (lastMs == 0)
        return failed(FactsText::tr("It does not answer."), again);
    const bool isRecent = cluster.watcher->nowMs() - lastMs < std::chrono::milliseconds(std::chrono::hours(12)).count();
    const QString since =
        isRecent ? models::format::clock(lastMs, false).chopped(3) : models::format::dayAndClock(lastMs, false);
    return failed(FactsText::tr("It has not answered since %1.").arg(since), again);
}

/// It leaves out the diagnosis, which would make the headline too long.
QString worstOf(const models::watch::ProblemRow& row, const ClusterSession& session) {
    const QList<Problem> open = session.problems()->open(row.kind);
    const auto record = std::ranges::find(open, row.records.value(0), &Problem::id);
    return row.records.size() == 1 && record != open.end() ? sentenceOf(*record) : row.sentence;
}

bool isOnlyRecovering(const ClusterFacts& facts) {
    return facts.answers && !facts.attention.problems.isEmpty() && facts.attention.problems.first().isRecovering;
}

/// The list below the rows has the sentences.
QString labelsOf(const models::watch::Attention& attention) {
    QStringList labels;
    QHash<QString, qsizetype> counts;
    for (const auto& row : attention.problems) {
        // Beside a cluster's name, "Stopped" and "Stalled" would be said of the cluster.
        QString label = row.label;
        if (row.kind == Problem::Kind::Stopped && !row.isRecovering)
            label = FactsText::tr("Stopped group");
        else if (row.kind == Problem::Kind::Stalled && !row.isRecovering)
            label = FactsText::tr("Stalled group");
        if (!labels.contains(label))
            labels.append(label);
        counts[label] += row.records.size();
    }
    for (QString& label : labels)
        if (const qsizetype count = counts.value(label); count > 1)
            label = FactsText::tr("%1 (%2)").arg(label, models::format::count(count));
    return labels.join(u" \u00b7 "_s);
}

State stateOfAttention(const models::watch::Attention& attention) {
    switch (attention.state) {
    case ClusterState::Severe:
        return {Standing::Troubled, Tone::Bad, u"failed"_s, labelsOf(attention)};
    case ClusterState::Warning:
        return {Standing::Troubled, Tone::Warn, u"warning"_s, labelsOf(attention)};
    case ClusterState::Unknown:
        return {Standing::Unchecked, Tone::Neutral, u"info"_s, attention.summary};
    case ClusterState::Fine:
        return {Standing::Fine, attention.muted ? Tone::Neutral : Tone::Good, attention.muted ? u"muted"_s : u"check"_s,
                attention.summary};
    case ClusterState::Checking:
        return {Standing::Checking, Tone::Neutral, u"clock"_s, attention.summary};
    case ClusterState::Off:
        break;
    }
    return {Standing::Checking, Tone::Neutral, u"clock"_s, FactsText::tr("Samsa is connecting to it.")};
}

State stateOf(const WatchedCluster& cluster, const models::watch::Attention& attention) {
    const ClusterSession& session = cluster.watcher->clusterSession();
    if (cluster.local && !cluster.local->up)
        return {Standing::Stopped, Tone::Neutral, u"pause"_s, FactsText::tr("It is stopped."), Remedy::Start};
    if (cluster.local && cluster.local->pause != models::localcluster::Pause::None)
        return {Standing::Checking, Tone::Neutral, u"pause"_s, FactsText::tr("It is paused for a moment.")};
    if (!cluster.local && session.state() == SessionState::Idle)
        return {Standing::NotConnected, Tone::Neutral, u"circle"_s, FactsText::tr("It is not connected."),
                Remedy::Connect};
    if (session.state() != SessionState::Failed && session.state() != SessionState::Stale)
        return stateOfAttention(attention);
    State state = stateWithoutAnswer(session, cluster);
    if (state.standing == Standing::Troubled && attention.problems.isEmpty() && attention.muted)
        state = {Standing::Unchecked, Tone::Neutral, u"muted"_s, state.text, state.remedy};
    return state;
}

Tone toneOf(const Problem& problem) {
    return problem.isSevere ? Tone::Bad : Tone::Warn;
}

RowFigure trafficOf(const ClusterSession& session) {
    if (!session.topics() || session.topics()->messagesPerSecond < 0)
        return {};
    return {.text = models::format::rate(session.topics()->messagesPerSecond),
            .doubt = session.hasLimitedAccess() ? FactsText::tr("Topics may be hidden from this login.") : QString()};
}

/// Leaves out the groups whose problems are muted, and those without members that have no problem. Clusters collect
/// abandoned groups, which would hide all others.
RowFigure mostBehindOf(const ClusterSession& session, qint64 nowMs) {
    if (!session.groups())
        return {};
    QSet<QString> muted;
    QHash<QString, Tone> troubled;
    for (const Problem& problem : session.problems()->open()) {
        if (problem.isOfGroup() && problem.isMuted(nowMs))
            muted.insert(problem.subject);
        else if (problem.isOfGroup() && troubled.value(problem.subject) != Tone::Bad)
            troubled.insert(problem.subject, toneOf(problem));
    }
    models::Figure most{0, session.groups()->completeness};
    QString name;
    for (const auto& group : session.groups()->groups) {
        if (group.isReplay || group.readsNothing() ||
            (!troubled.contains(group.id) && (group.isIdle() || muted.contains(group.id))))
            continue;
        const models::Figure behind = group.timeLagFigure(nowMs);
        if (behind.value > most.value) {
            most.value = behind.value;
            name = group.id;
        }
        if (!behind.certainty.isUpperBound())
            most.certainty = models::weakest(most.certainty, models::Certainty::atLeast(behind.certainty.reason));
    }
    const QString doubt = models::explanation(most.certainty);
    if (name.isEmpty())
        return {.text = doubt.isEmpty() ? FactsText::tr("None") : QString(), .doubt = doubt};
    constexpr qint64 kSecondMs = 1000, kMinuteMs = 60'000;
    const qint64 unitMs = most.value >= kMinuteMs ? kMinuteMs : kSecondMs;
    return {models::format::duration(std::max(unitMs, most.value / unitMs * unitMs)), name, doubt,
            troubled.value(name)};
}

void addFullestDisk(ClusterFacts& facts, const models::watch::Watcher& watcher) {
    const auto disk = watcher.fullestDisk();
    facts.disk.doubt = models::explanation(disk.percent.certainty);
    if (disk.percent.value < 0)
        return;
    facts.diskShare = static_cast<double>(disk.percent.value) / 100;
    facts.disk.text = models::format::percent(facts.diskShare);
    facts.disk.subject = facts.isLocal ? FactsText::tr("This computer") : FactsText::tr("Broker %1").arg(disk.broker);
    const Problem* problem = watcher.clusterSession().problems()->find(Problem::Kind::Disk, disk.broker);
    if (problem != nullptr && !problem->isMuted(watcher.nowMs()))
        facts.disk.tone = toneOf(*problem);
}

RowFigure reviewOf(const ClusterSession& session, bool answers) {
    const auto* reviewer = models::review::Reviewer::of(&session);
    if (reviewer == nullptr)
        return {};
    const auto& summary = reviewer->summary();
    if (!summary)
        return {};
    RowFigure figure{summary->open() > 0 ? FactsText::tr("%Ln finding(s)", nullptr, summary->open())
                                         : FactsText::tr("None")};
    if (summary->severe > 0) {
        figure.subject = FactsText::tr("%1 severe").arg(models::format::count(summary->severe));
        figure.tone = Tone::Warn;
    }
    QStringList doubts;
    if (!answers || !reviewer->last() || reviewer->error())
        doubts.append(
            FactsText::tr("The last review was on %1.").arg(models::format::dayAndClock(summary->takenMs, false)));
    if (!summary->isComplete)
        doubts.append(FactsText::tr("Not everything could be checked."));
    figure.doubt = doubts.join(u' ');
    return figure;
}

/// `isAlone` says that the page has only this trouble, whose sentence stands below and is then not repeated.
QString troubleHeadline(const ClusterFacts& first, bool hasOthers, bool isAlone) {
    QString headline = hasOthers ? FactsText::tr("%1 needs you first.") : FactsText::tr("%1 needs you.");
    if (isOnlyRecovering(first))
        headline = FactsText::tr("%1 is recovering.");
    headline = headline.arg(first.name);
    return isAlone ? headline : FactsText::tr("%1 %2", "Two sentences").arg(headline, first.worst);
}

} // namespace

QString textOf(Remedy remedy) {
    switch (remedy) {
    case Remedy::Connect:
        return FactsText::tr("Connect");
    case Remedy::TryAgain:
        return FactsText::tr("Try again");
    case Remedy::EditConnection:
        return FactsText::tr("Edit connection…");
    case Remedy::UnlockVault:
        return FactsText::tr("Unlock the vault…");
    case Remedy::Start:
        return FactsText::tr("Start");
    case Remedy::None:
        break;
    }
    return {};
}

ClusterFacts factsOf(const WatchedCluster& cluster) {
    const ClusterSession& session = cluster.watcher->clusterSession();
    const auto attention = cluster.watcher->attention();
    const State state = stateOf(cluster, attention);
    ClusterFacts facts{.key = session.key(),
                       .name = session.name(),
                       .kind = kindOf(session, cluster),
                       .isProduction = session.config().production,
                       .isLocal = cluster.local.has_value(),
                       .hasRules = !session.problems()->subscriptions().isEmpty(),
                       .standing = state.standing,
                       .tone = state.tone,
                       .icon = state.icon,
                       .state = state.text,
                       .remedy = state.remedy,
                       .answers = session.state() == SessionState::Connected && state.standing != Standing::Stopped,
                       .attention = attention};
    facts.worst =
        facts.answers && !attention.problems.isEmpty() ? worstOf(attention.problems.first(), session) : state.text;
    if (session.isProtected())
        facts.lockIcon = session.isReadOnly() ? u"lock"_s : u"unlock"_s;
    if (facts.answers) {
        facts.traffic = trafficOf(session);
        facts.behind = mostBehindOf(session, cluster.watcher->nowMs());
        addFullestDisk(facts, *cluster.watcher);
    }
    if (facts.standing < Standing::NotConnected)
        facts.review = reviewOf(session, facts.answers);
    return facts;
}

void sortByUrgency(QList<ClusterFacts>& clusters) {
    std::ranges::sort(clusters, {}, [](const ClusterFacts& facts) {
        // A cluster that is checked again and again must not jump between two places.
        const Standing standing = facts.standing == Standing::Checking ? Standing::Fine : facts.standing;
        return std::tuple(standing, isOnlyRecovering(facts), !facts.isProduction, facts.tone != Tone::Bad,
                          facts.isLocal, facts.name.toCaseFolded(), facts.key);
    });
}

QString headlineOf(const QList<ClusterFacts>& clusters) {
    const auto count = [&clusters](Standing standing) {
        return static_cast<int>(std::ranges::count(clusters, standing, &ClusterFacts::standing));
    };
    if (count(Standing::Troubled) > 0) {
        const ClusterFacts& first = clusters.first();
        const auto troubled = count(Standing::Troubled) - std::ranges::count_if(clusters, isOnlyRecovering);
        const bool hasOneTrouble = !first.answers || first.attention.problems.size() <= 1;
        return troubleHeadline(first, troubled > 1, count(Standing::Troubled) == 1 && hasOneTrouble);
    }
    if (count(Standing::NotConnected) + count(Standing::Stopped) == clusters.size())
        return FactsText::tr("No cluster is connected.");
    if (count(Standing::Checking) > 0)
        return FactsText::tr("Still checking for problems…");
    if (const int unknown = count(Standing::Unchecked) + count(Standing::NotConnected); unknown > 0)
        return FactsText::tr("No problem is known, but Samsa could not check %n cluster(s).", nullptr, unknown);
    if (std::ranges::any_of(clusters, [](const ClusterFacts& facts) { return facts.attention.muted.has_value(); }))
        return FactsText::tr("All known problems are muted.");
    return count(Standing::Stopped) > 0 ? FactsText::tr("All running clusters are fine.")
                                        : FactsText::tr("All clusters are fine.");
}

} // namespace ui::clusters
