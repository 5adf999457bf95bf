#include "models/activity/gap_filler.h"

#include "models/activity/earlier_traffic.h"
#include "models/activity/past_handover.h"
#include "models/activity/past_jobs.h"
#include "models/base/task.h"
#include "models/problems/problem_log.h"
#include "models/series/metrics_store.h"
#include "models/session/cluster_session.h"

#include <QCoreApplication>
#include <QPointer>

namespace models::activity {

using problems::Problem;
using series::kMinuteMs;

namespace {

constexpr qint64 kLookedBackMs = series::kDayMs;
/// A group's members are read again after at least and at most this time.
constexpr qint64 kMembersApartMinMs = 15'000, kMembersApartMaxMs = 30 * kMinuteMs;

bool hasCommitsToRead(const session::Group& group) {
    return !group.isReplay && !group.error && !group.readsNothing() &&
           group.type.compare(u"share", Qt::CaseInsensitive) != 0;
}

wire::PresentGroup presentOf(const session::Group& group) {
    wire::PresentGroup present{.hasProtocol = group.hasProtocol};
    present.description.id = group.id;
    present.description.state = group.state;
    present.description.coordinator.id = group.coordinator;
    present.description.members = group.members;
    present.description.topology = group.topology;
    for (const session::GroupPartition& each : group.partitions)
        if (each.committed >= 0)
            present.offsets.append({each.partition, each.committed, each.leaderEpoch, {}, {}});
    return present;
}

/// Since when a message has been waiting without a commit in its partition, or 0.
qint64 standstillSinceMs(const timeline::GroupRecord& record) {
    qint64 sinceMs = record.nowMs;
    for (const timeline::Progress& progress : record.partitions)
        if (progress.lag > 0 && progress.hasCommit)
            sinceMs = std::min(sinceMs, std::max(progress.commits.stillSinceMs(), progress.clearMs));
    return record.nowMs - sinceMs >= kMembersApartMinMs ? sinceMs : 0;
}

/// When polls last saw a sign of trouble that members which they missed may explain. It is empty without such trouble,
/// and 0 for trouble in which nothing has happened since Samsa began to watch.
std::optional<qint64> lastSignOfTroubleMs(const timeline::GroupRecord& record, const Problem* open, qint64 resumedMs) {
    constexpr qint64 kRecentMs = 6 * kMinuteMs; // Kubernetes restarts a failed container within five minutes.
    const qint64 jumpMs = record.jumps.isEmpty() ? 0 : record.jumps.last().timeMs;
    const qint64 leftMs = record.departed.isEmpty() ? 0 : record.departed.last().leftMs;
    const bool hasSkipped = record.nowMs - jumpMs < kRecentMs && record.jumps.last().kind == timeline::Jump::Kind::Skip;
    const bool lacksMembers = (record.members.isEmpty() && record.hasProtocol) || record.nowMs - leftMs < kRecentMs;
    const qint64 stillMs = lacksMembers ? standstillSinceMs(record) : 0;
    if (open == nullptr && !hasSkipped && stillMs == 0)
        return std::nullopt;
    const qint64 beganMs = std::max(stillMs, open != nullptr ? open->startMs : 0);
    return std::max(
        {beganMs > resumedMs + kMembersApartMinMs ? beganMs : 0, hasSkipped ? jumpMs : 0, leftMs,
         record.rebalancesMs.value(record.rebalancesMs.size() - 1),
         record.memberlessMs.isEmpty() || record.memberlessMs.last() < resumedMs ? 0 : record.memberlessMs.last()});
}

/// What has been done since the last break.
struct SinceBreak {
    qint64 resumedMs = 0;
    qint64 gapsDueMs = 0; ///< When the gaps are to be read, or kNever.
    int gapAttempts = 0;
    qint64 lookedMs = 0; ///< From then on, the judges have had the gaps.
    bool hasOpenProblems = false;
    qint64 knownSinceMs = 0;

    struct Followed {
        qint64 fromMs = 0; ///< Where the reading of its members begins.
        qint64 readMs = 0;
    };
    QHash<QString, Followed> followed = {}; ///< By group.
    qint64 membersDueMs = 0;
    QSet<QString> askedTopics = {};
    qint64 topicsDueMs = 0;

    static constexpr qint64 kNever = std::numeric_limits<qint64>::max();
};

} // namespace

struct GapFiller::Private {
    [[nodiscard]] qint64 nowMs() const { return session->timeline()->nowMs; }

    void abandonJob() {
        ++jobNumber;
        isBusy = false;
        if (reconstructor != nullptr)
            std::exchange(reconstructor, nullptr)->cancel();
    }

    /// Runs `work()` on a worker, and `take(result)` here unless the job was abandoned.
    template <class Work, class Take>
    void run(const Work& work, const Take& take) {
        isBusy = true;
        const auto finish = [this, take, number = ++jobNumber](const auto& result) {
            if (number != jobNumber)
                return;
            isBusy = false;
            take(result);
        };
        task::run(owner, work, finish, task::Lane::Blocking);
    }

    const std::shared_ptr<Reconstructor>& reader() {
        if (reconstructor == nullptr)
            reconstructor =
                open ? open()
                     : std::make_shared<Reconstructor>(session->config().client, session->metrics()->history());
        return reconstructor;
    }

    /// A function for the next job's worker. The application object receives, because it outlives this one.
    [[nodiscard]] std::function<void(const GroupPast&)> pastTaker() const {
        return [filler = QPointer(owner), number = jobNumber + 1](GroupPast past) {
            past.series.clear();
            const auto take = [=] {
                if (filler && filler->m_private->jobNumber == number)
                    filler->m_private->takePast(past);
            };
            QMetaObject::invokeMethod(QCoreApplication::instance(), take, Qt::QueuedConnection);
        };
    }

    void takePast(const GroupPast& past) {
        since.hasOpenProblems = since.hasOpenProblems || std::ranges::any_of(past.problems, &Problem::isOpen);
        handover.add(past, true, *session->timeline());
    }

    [[nodiscard]] Reconstructor::SeenGroup seenGroupOf(const session::Group& group) const {
        const Problem* problem = session->problems()->find(Problem::Kind::Stalled, group.id);
        const bool isDated = problem != nullptr && problem->startMs < session->timeline()->breakMs;
        const bool isFarBehind = group.lag > 0 && group.timeLagFigure(nowMs()).value >= kMinuteMs;
        return {presentOf(group), group.lag > 0 && !isDated, problem != nullptr || isFarBehind};
    }

    /// Returns false while the first answers about the groups are on their way.
    bool startGaps(const session::GroupsSnapshot& groups) {
        constexpr qint64 kFirstAnswersMs = 15'000;
        const auto isAwaited = [this](const session::Group& group) {
            return hasCommitsToRead(group) && (group.pending || watchedSinceMs(*session->timeline(), group.id) == 0);
        };
        const bool isLate = nowMs() - since.resumedMs >= kFirstAnswersMs;
        if (!isLate && (groups.pending || std::ranges::any_of(groups.groups, isAwaited)))
            return false;
        QList<Reconstructor::SeenGroup> seen;
        bool lacksGroups = groups.pending;
        for (const session::Group& group : groups.groups) {
            if (hasCommitsToRead(group) && watchedSinceMs(*session->timeline(), group.id) > 0)
                seen.append(seenGroupOf(group));
            else
                lacksGroups = lacksGroups || group.error || isAwaited(group);
        }
        PastJob job{.reconstructor = reader(),
                    .cluster = session->key(),
                    .period = {since.resumedMs - kLookedBackMs, since.resumedMs, kMinuteMs},
                    .watched = session->timeline(),
                    .watchedSinceMs = since.resumedMs,
                    .budget = past::Budget::ofCluster(),
                    .mayKnowMoreLater = lacksGroups};
        if (const auto* series = session->metrics()->series(clusterKey()))
            job.recent.insert(clusterKey(), series->pieces());
        run(
            [shared = std::make_shared<PastJob>(job), seen, take = pastTaker()]() -> Result<Reconstructor::Coverage> {
                const qint64 sinceMs = TRY(readClusterGaps(*shared, seen, take));
                return Reconstructor::Coverage{sinceMs, shared->mayKnowMoreLater};
            },
            [this](const Result<Reconstructor::Coverage>& coverage) { finishGaps(coverage); });
        return true;
    }

    void finishGaps(const Result<Reconstructor::Coverage>& coverage) {
        constexpr int kAttemptsMax = 3;
        constexpr qint64 kJudgedMs = 3000; // The session publishes a joined record with its next round.
        const bool isWhole = coverage && !coverage->mayKnowMoreLater;
        since.gapsDueMs = isWhole || ++since.gapAttempts == kAttemptsMax
                              ? SinceBreak::kNever
                              : nowMs() + (kMinuteMs << (2 * (since.gapAttempts - 1)));
        since.knownSinceMs = coverage ? coverage->sinceMs : 0;
        handover.settle(*session);
        if (since.lookedMs == 0)
            since.lookedMs = since.hasOpenProblems
                                 ? std::max(nowMs(), since.resumedMs + PastHandover::kSettledMs) + kJudgedMs
                                 : nowMs();
        emit owner->changed();
    }

    /// The longer nothing has happened to a group in trouble, the more rarely it is read.
    [[nodiscard]] const session::Group* groupToFollow(const session::GroupsSnapshot& groups) const {
        constexpr qint64 kPartOfCalm = 4;
        const session::Group* chosen = nullptr;
        double mostOverdue = 1;
        for (const session::Group& group : groups.groups) {
            const timeline::GroupRecord* record = session->timeline()->groupOf(group.id);
            if (record == nullptr || record->nowMs < since.resumedMs || !hasCommitsToRead(group))
                continue;
            const Problem* problem = session->problems()->find(Problem::Kind::Stalled, group.id);
            const auto signMs = lastSignOfTroubleMs(*record, problem, since.resumedMs);
            if (!signMs)
                continue;
            const qint64 apartMs =
                std::clamp((nowMs() - *signMs) / kPartOfCalm, kMembersApartMinMs, kMembersApartMaxMs);
            const qint64 readMs = std::max(since.followed.value(group.id).readMs, since.resumedMs);
            if (const double overdue = static_cast<double>(nowMs() - readMs) / static_cast<double>(apartMs);
                overdue >= mostOverdue) {
                mostOverdue = overdue;
                chosen = &group;
            }
        }
        return chosen;
    }

    bool startMembers(const session::GroupsSnapshot& groups) {
        constexpr qint64 kApartMs = 4000, kBeforeTroubleMs = 5 * kMinuteMs;
        constexpr qint64 kBytesAMinute = 2'000'000, kRequestsMax = 100;
        since.membersDueMs = nowMs() + kApartMs;
        const session::Group* group = groupToFollow(groups);
        if (group == nullptr)
            return false;
        since.followed.removeIf([this](const auto& it) { return nowMs() - it->readMs > 2 * kMembersApartMaxMs; });
        SinceBreak::Followed& followed = since.followed[group->id];
        const timeline::GroupRecord& record = *session->timeline()->groupOf(group->id);
        followed.fromMs = std::max({followed.readMs > 0 ? followed.fromMs : nowMs() - kBeforeTroubleMs,
                                    nowMs() - kMembersApartMaxMs, since.resumedMs, record.resumedMs});
        followed.readMs = nowMs();
        const auto budget = std::make_shared<past::Budget>(past::Cost{kRequestsMax, kBytesAMinute});
        run([reader = reader(), present = presentOf(*group), fromMs = followed.fromMs, toMs = record.nowMs,
             budget] { return reader->readMembers(present, fromMs, toMs, *budget); },
            [this, budget](const Result<timeline::GroupRecord>& past) {
                since.membersDueMs += budget->spent.bytes * kMinuteMs / kBytesAMinute;
                if (past && past->fromMs > 0)
                    session->takePast(std::make_shared<const timeline::GroupRecord>(*past));
            });
        return true;
    }

    void startTraffic() {
        constexpr qint64 kApartMs = 25'000, kAskedUntilMs = 30 * kMinuteMs;
        since.topicsDueMs = nowMs() - since.resumedMs < kAskedUntilMs ? nowMs() + kApartMs : SinceBreak::kNever;
        QStringList topics = partlyWatchedQuietTopics(*session->timeline());
        topics.removeIf([this](const QString& topic) { return since.askedTopics.contains(topic); });
        if (topics.isEmpty())
            return;
        run(
            [reader = reader(), topics, toMs = since.resumedMs] {
                past::Budget budget = past::Budget::ofTopic();
                budget.checksCounts = false;
                return reader->readTraffic(topics, toMs - kLookedBackMs, toMs, budget);
            },
            [this, topics](const Result<timeline::PastEnds>& ends) {
                if (!ends)
                    return;
                since.askedTopics += QSet(topics.begin(), topics.end());
                emit owner->trafficRead(*ends);
            });
    }

    void advance() {
        if (const qint64 resumedMs = session->timeline()->resumedMs; resumedMs != since.resumedMs) {
            abandonJob();
            since = {resumedMs};
        }
        handover.settle(*session);
        const auto groups = session->groups().data;
        if (isBusy || groups == nullptr || since.resumedMs == 0)
            return;
        if (nowMs() >= since.gapsDueMs && (startGaps(*groups) || since.lookedMs == 0))
            return;
        if (nowMs() >= since.membersDueMs && startMembers(*groups))
            return;
        if (nowMs() >= since.topicsDueMs)
            startTraffic();
    }

    GapFiller* owner = nullptr;
    session::ClusterSession* session = nullptr;
    Open open = {};
    std::shared_ptr<Reconstructor> reconstructor = {};
    bool isBusy = false;
    quint64 jobNumber = 0;
    PastHandover handover = {};
    SinceBreak since = {};
};

GapFiller::GapFiller(session::ClusterSession* session, Open open)
    : m_private(std::make_unique<Private>(Private{this, session, std::move(open)})) {
    // The connection may lead elsewhere afterwards, and a job that was cut off is due again.
    connect(session, &session::ClusterSession::stateChanged, this, [this] { m_private->abandonJob(); });
}

GapFiller::~GapFiller() {
    m_private->abandonJob();
}

void GapFiller::advance() {
    const session::ClusterSession& session = *m_private->session;
    if (session.state() == session::SessionState::Connected && (m_private->open || session.handle() != nullptr))
        m_private->advance();
}

bool GapFiller::hasLooked() const {
    const SinceBreak& since = m_private->since;
    return since.resumedMs == m_private->session->timeline()->resumedMs && since.lookedMs > 0 &&
           m_private->nowMs() >= since.lookedMs;
}

qint64 GapFiller::knownSinceMs() const {
    const SinceBreak& since = m_private->since;
    return since.resumedMs == m_private->session->timeline()->resumedMs ? since.knownSinceMs : 0;
}

} // namespace models::activity
