#include "models/activity/past_request.h"

#include "models/activity/past_handover.h"
#include "models/activity/past_jobs.h"
#include "models/activity/reading_holes.h"
#include "models/base/task.h"
#include "models/inventory/group_changes.h"
#include "models/problems/problem_log.h"
#include "models/series/metrics_store.h"
#include "models/session/cluster_session.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QDeadlineTimer>
#include <QElapsedTimer>
#include <QPointer>
#include <QTimer>

namespace models::activity {

using namespace std::chrono_literals;
using problems::Problem;
using series::kMinuteMs;

namespace {

constexpr std::chrono::seconds kRetryAfter(15);

enum class View { None, Topic, Group, Lines, ClusterTraffic };

/// What has been read of one topic's or group's series.
struct Done {
    past::Period period = {};
    qint64 resumedMs = 0; ///< A later break leaves a new gap.
    /// A reading that failed or was incomplete is repeated then, and each time after a longer pause.
    QDeadlineTimer again = QDeadlineTimer::Forever;
    int repetitions = 0;
    std::optional<Error> error = {};
};

/// What was found about a group, beside its series.
struct Found {
    QList<std::pair<qint64, qint64>> replayed = {};
    QList<GroupEvent> changes = {};

    [[nodiscard]] bool covers(qint64 timeMs) const {
        return std::ranges::any_of(replayed,
                                   [=](const auto& time) { return time.first < timeMs && timeMs <= time.second; });
    }
};

/// It is no use to try again for a group that has been deleted, or with a budget that has run out.
template <class T>
std::optional<Error> failureOf(const PastJob& job, const Result<T>& result) {
    const bool hasFailed = !result && result.error().code != ErrorCode::NotFound && !job.budget.hasRunOut;
    return hasFailed ? std::optional(result.error()) : std::nullopt;
}

past::Budget budgetOf(View view) {
    if (view == View::ClusterTraffic)
        return {.limit = {.requests = 600, .bytes = 4'000'000}, .checksCounts = false};
    return view == View::Group ? past::Budget::ofGroup() : past::Budget::ofOverview();
}

/// The topics that the watched traffic counts, or none if their partitions are too many for the budget.
QStringList topicsOfTraffic(const session::TopicsSnapshot& topics) {
    constexpr qsizetype kPartitionsMax = 2000;
    QStringList names;
    qsizetype partitions = 0;
    for (const session::Topic& topic : topics.topics) {
        if (topic.internal || topic.error)
            continue;
        names.append(topic.name);
        partitions += topic.partitions.size();
    }
    return partitions <= kPartitionsMax ? names : QStringList();
}

} // namespace

struct PastRequest::Private {
    void want(View wantedView, const QStringList& wantedTopics, const QStringList& wantedGroups, qint64 fromMs,
              qint64 toMs) {
        constexpr int kCoarseSteps = 60;
        const past::Period wanted = wantedView == View::ClusterTraffic
                                        ? past::Period::rounded(fromMs, toMs, kCoarseSteps)
                                        : past::Period::rounded(fromMs, toMs);
        const bool isOtherSubject = (wantedView == View::Topic && wantedTopics != topics) ||
                                    (wantedView == View::Group && wantedGroups != groups);
        if (wantedView != view || isOtherSubject || wanted.stepMs != period.stepMs) {
            abandonJob();
            view = wantedView;
            if (isOtherSubject)
                activity.reset();
            allowsTieredStorage = allowsTieredStorage && !isOtherSubject;
            restart();
        }
        topics = wantedTopics;
        groups = wantedGroups;
        period = wanted;
        isPaused = false;
        if (!soon.isActive()) // The period may still be moving under the user's hand.
            soon.start();
    }

    void restart() {
        budget = budgetOf(view);
        budget.allowsTieredStorage = allowsTieredStorage;
        renewal.setRemainingTime(10min);
        retry = {};
        done.clear();
        activityPeriod = {};
        setState(State::Waiting);
    }

    void abandonJob() {
        if (!std::exchange(isBusy, false))
            return;
        ++jobNumber;
        std::exchange(reconstructor, nullptr)->cancel();
    }

    void setState(State wanted) {
        if (std::exchange(state, wanted) != wanted)
            emit owner->changed();
    }

    [[nodiscard]] bool isDone(const series::SeriesKey& key, qint64 sinceMs) const {
        const auto known = done.constFind(key);
        return known != done.cend() && !known->again.hasExpired() &&
               known->resumedMs == session->timeline()->resumedMs && known->period.fromMs <= period.fromMs &&
               known->period.toMs >= std::min(period.toMs, sinceMs);
    }

    void noteDone(const series::SeriesKey& key, const PastJob& job, const std::optional<Error>& failure) {
        constexpr int kDoublingsMax = 4;
        Done& known = done[key];
        const bool isIncomplete = failure || job.mayKnowMoreLater;
        known.period = job.period;
        known.resumedMs = job.resumedMs;
        known.error = failure;
        known.again = isIncomplete ? QDeadlineTimer(kRetryAfter * (1 << known.repetitions)) : QDeadlineTimer::Forever;
        known.repetitions = isIncomplete ? std::min(known.repetitions + 1, kDoublingsMax) : 0;
    }

    /// A tab that follows the present spreads what is left of its budget over the time until the next one.
    [[nodiscard]] bool isActivityDue() const {
        if (view != View::Topic || !retry.hasExpired())
            return false;
        if (!hasActivityReaders && !groups.isEmpty()) // Their commits may date the messages.
            return true;
        const qint64 movedMs = std::abs(period.toMs - activityPeriod.toMs);
        const qint64 usualMs = std::clamp<qint64>(period.stepMs / 4, 5000, 30'000);
        const bool isLive = activityPeriod.stepMs > 0 && period.toMs >= session->timeline()->nowMs - usualMs &&
                            movedMs <= activityAge.elapsed() + usualMs;
        if (!isLive)
            return activityPeriod.fromMs != period.fromMs || movedMs >= usualMs;
        const qint64 refreshesLeft = budget.left().requests / std::max<qint64>(1, 2 * refreshRequests);
        return refreshesLeft > 0 && movedMs >= std::max(usualMs, renewal.remainingTime() / refreshesLeft);
    }

    /// The rest of a view is still shown if one of its lines has failed. The readers of a topic are only an extra.
    void conclude() {
        const auto failed = std::ranges::find_if(done, [](const Done& each) { return each.error.has_value(); });
        if (failed != done.end() && view != View::Topic)
            error = *failed->error;
        if ((failed != done.end() && view != View::Topic) || !retry.hasExpired())
            setState(State::Failed);
        else if (view != View::Group || !done.isEmpty())
            setState(State::Done);
    }

    void startNextJob() {
        constexpr qint64 kTimelineFreshMs = 30'000;
        if (!session || isBusy || isPaused || view == View::None || state == State::Cancelled)
            return;
        const timeline::Timeline& timeline = *session->timeline();
        if (session->state() != session::SessionState::Connected || session->problems()->isReading() ||
            std::abs(QDateTime::currentMSecsSinceEpoch() - timeline.nowMs) > kTimelineFreshMs)
            return;
        if (renewal.hasExpired()) {
            renewal.setRemainingTime(10min);
            budget.spent = {};
        }
        if (view == View::ClusterTraffic)
            return isDone(clusterKey(), timeline.resumedMs) ? conclude() : startClusterTraffic();
        done.removeIf([this](const auto& it) {
            return it->error && !topics.contains(it.key().entity) && !groups.contains(it.key().entity);
        });
        if (isActivityDue())
            return startActivity();
        QStringList dueTopics = view == View::Lines ? topics : QStringList();
        dueTopics.removeIf([&](const QString& topic) { return isDone(topicKey(topic), timeline.resumedMs); });
        if (!dueTopics.isEmpty())
            return startTopics(dueTopics);
        QStringList dueGroups = groups;
        dueGroups.removeIf([this](const QString& group) {
            const qint64 sinceMs = watchedSinceMs(*session->timeline(), group);
            return sinceMs == 0 || isDone(timeline::Timeline::writtenKey(group), sinceMs);
        });
        if (!dueGroups.isEmpty())
            return startGroup(dueGroups.first(), dueGroups.size());
        if (view == View::Group && !done.isEmpty() && !isDone(readKey(), holesUntilMs()))
            return startHoles();
        conclude();
    }

    PastJob jobFor(const QList<series::SeriesKey>& keys, qint64 sinceMs) {
        if (reconstructor == nullptr)
            reconstructor =
                open ? open()
                     : std::make_shared<Reconstructor>(session->config().client, session->metrics()->history());
        PastJob job{.reconstructor = reconstructor,
                    .cluster = session->key(),
                    .period = period,
                    .watched = session->timeline(),
                    .watchedSinceMs = sinceMs,
                    .resumedMs = session->timeline()->resumedMs,
                    .budget = budget};
        for (const auto& key : keys)
            if (const auto* series = session->metrics()->series(key))
                job.recent.insert(key, series->pieces());
        return job;
    }

    /// Runs `work(job)` on a worker, and `take(job, result)` here unless the job was abandoned.
    template <class Work, class Take>
    void run(const PastJob& started, const Work& work, const Take& take) {
        isBusy = true;
        const auto job = std::make_shared<PastJob>(started);
        const auto finish = [this, job, take, number = ++jobNumber](const auto& result) {
            if (number != jobNumber || !session)
                return;
            isBusy = false;
            job->budget.limit = budget.limit;
            budget = job->budget;
            take(*job, result);
            startNextJob();
            emit owner->changed();
        };
        task::run(owner, [job, work] { return work(*job); }, finish, task::Lane::Blocking);
    }

    void startActivity() {
        if (activityPeriod.stepMs == 0) // Following the present is not worth a notice.
            setState(State::Reading);
        PastJob started = jobFor({topicKey(topics.first())}, 0);
        started.period.toMs = std::min(period.toMs, QDateTime::currentMSecsSinceEpoch());
        run(
            started,
            [topic = topics.first(), readers = groups](PastJob& job) { return readActivity(job, topic, readers); },
            [this, wanted = period, hadReaders = !groups.isEmpty(),
             before = budget.spent](const PastJob&, const Result<TopicActivity>& read) {
                if (!read && !budget.hasRunOut) {
                    error = read.error();
                    retry.setRemainingTime(kRetryAfter);
                    return;
                }
                refreshRequests = activityPeriod.stepMs > 0 ? budget.spent.requests - before.requests : 0;
                activityPeriod = wanted;
                hasActivityReaders = hadReaders;
                activityAge.start();
                if (read)
                    activity = std::make_shared<const TopicActivity>(*read);
            });
    }

    void startTopics(const QStringList& names) {
        QList<series::SeriesKey> keys;
        for (const QString& topic : names)
            keys.append(topicKey(topic));
        setState(State::Reading);
        run(
            jobFor(keys, session->timeline()->resumedMs), [names](PastJob& job) { return readTopicGaps(job, names); },
            [this, keys](const PastJob& job, const auto& fillings) { takeFillings(keys, job, fillings); });
    }

    void startClusterTraffic() {
        const QStringList names = session->topics() ? topicsOfTraffic(*session->topics()) : QStringList();
        if (names.isEmpty())
            return;
        setState(State::Reading);
        run(
            jobFor({clusterKey()}, session->timeline()->resumedMs),
            [names](PastJob& job) { return readTrafficGaps(job, names); },
            [this](const PastJob& job, const auto& fillings) {
                takeFillings({clusterKey()}, job, fillings);
                reconstructor.reset(); // Nothing else is due, so its connections are closed.
            });
    }

    void takeFillings(const QList<series::SeriesKey>& keys, const PastJob& job,
                      const Result<QList<Filling>>& fillings) {
        for (const Filling& each : fillings.value_or(QList<Filling>()))
            session->metrics()->fill(each.key, each.fromMs, each.toMs, each.series);
        for (const auto& key : keys)
            noteDone(key, job, failureOf(job, fillings));
    }

    /// The groups that are due share what is left of the budget.
    void startGroup(const QString& group, qsizetype due) {
        const series::SeriesKey key = timeline::Timeline::writtenKey(group);
        PastJob started = jobFor({key}, watchedSinceMs(*session->timeline(), group));
        started.budget.limit.bytes = budget.spent.bytes + budget.left().bytes / due;
        started.budget.hasRunOut = false;
        const Problem* stall = session->problems()->find(Problem::Kind::Stalled, group);
        const bool isYoung = session->timeline()->nowMs - started.watchedSinceMs < 10 * kMinuteMs;
        const GroupGaps gaps{.group = group,
                             .needsLeadUp = isYoung || (stall != nullptr && stall->beganEarlier),
                             .onsetWithinMs = view == View::Group ? 7 * series::kDayMs : 6 * series::kHourMs,
                             .take = partTaker()};
        setState(State::Reading);
        run(
            started, [gaps](PastJob& job) { return readGroupGaps(job, gaps); },
            [this, key, hadRunOut = budget.hasRunOut](const PastJob& job, const Result<void>& read) {
                budget.hasRunOut = budget.hasRunOut || hadRunOut;
                noteDone(key, job, failureOf(job, read));
            });
    }

    [[nodiscard]] series::SeriesKey readKey() const { return session->timeline()->readKey(groups.first()); }

    /// No hole of the group's line of reading ends later.
    [[nodiscard]] qint64 holesUntilMs() const {
        const series::Series* reading = session->metrics()->series(readKey());
        const auto holes = reading != nullptr ? holesIn(reading->pieces()) : series::Pieces();
        return std::max(watchedSinceMs(*session->timeline(), groups.first()), holes.isEmpty() ? 0 : holes.last().endMs);
    }

    void startHoles() {
        const series::SeriesKey key = readKey();
        const QString group = groups.first();
        PastJob started =
            jobFor({key, timeline::Timeline::writtenKey(group)}, watchedSinceMs(*session->timeline(), group));
        started.period.toMs = std::min(period.toMs, holesUntilMs());
        const bool areEarlierOnesRead = isDone(key, 0) && done.value(key).again.isForever();
        const qint64 afterMs = areEarlierOnesRead ? done.value(key).period.toMs : period.fromMs;
        run(
            started, [group, afterMs](PastJob& job) { return readHoles(job, group, afterMs); },
            [this, key](const PastJob& job, const auto& fillings) { takeFillings({key}, job, fillings); });
    }

    /// A function for the next job's worker. The application object receives, because it outlives this one.
    [[nodiscard]] std::function<void(const GroupPast&, bool)> partTaker() const {
        return [request = QPointer(owner), number = jobNumber + 1](const GroupPast& part, bool isLast) {
            QMetaObject::invokeMethod(
                QCoreApplication::instance(),
                [=] {
                    if (request && request->m_private->jobNumber == number && request->m_private->session)
                        request->m_private->takePart(part, isLast);
                },
                Qt::QueuedConnection);
        };
    }

    void takePart(const GroupPast& part, bool isLast) {
        for (const auto& [key, series] : part.series.asKeyValueRange())
            session->metrics()->fill(key, part.period.fromMs, part.period.toMs, series);
        Found& group = found[part.group];
        const Found fresh{.replayed = part.replayed};
        group.changes.removeIf([&fresh](const GroupEvent& event) { return fresh.covers(event.timeMs); });
        group.changes += part.changes;
        group.replayed.removeIf([&part](const auto& time) { return part.replayed.contains(time); });
        group.replayed += part.replayed;
        handover.add(part, isLast, *session->timeline());
        handover.settle(*session);
        emit owner->changed();
    }

    PastRequest* owner = nullptr;
    QPointer<session::ClusterSession> session;
    Open open;
    QTimer soon;
    View view = View::None;
    QStringList topics;
    QStringList groups;
    past::Period period;
    bool isPaused = false;
    bool allowsTieredStorage = false;

    State state = State::Waiting;
    Error error;
    past::Budget budget;
    QDeadlineTimer renewal; ///< A view that stays open gets its budget again then.
    QDeadlineTimer retry;   ///< For the activity, after a failure.
    std::shared_ptr<Reconstructor> reconstructor;
    bool isBusy = false;
    quint64 jobNumber = 0;

    QHash<series::SeriesKey, Done> done;
    QHash<QString, Found> found;
    PastHandover handover;
    std::shared_ptr<const TopicActivity> activity;
    past::Period activityPeriod; ///< What was wanted when `activity` was read.
    bool hasActivityReaders = false;
    QElapsedTimer activityAge;
    qint64 refreshRequests = 0; ///< What it cost to bring it up to date the last time.
};

PastRequest::PastRequest(session::ClusterSession* session, QObject* parent, Open open)
    : QObject(parent)
    , m_private(std::make_unique<Private>()) {
    m_private->owner = this;
    m_private->session = session;
    m_private->open = std::move(open);
    m_private->soon.setSingleShot(true);
    m_private->soon.setInterval(100ms);
    connect(&m_private->soon, &QTimer::timeout, this, [this] { m_private->startNextJob(); });
    if (session == nullptr)
        return;
    connect(session, &session::ClusterSession::groupsChanged, this, [this] {
        m_private->handover.settle(*m_private->session);
        m_private->startNextJob();
    });
    // Another page may fill the same series with other steps while this one is hidden.
    connect(session->metrics(), &series::MetricsStore::filled, this, [this](const series::SeriesKey& key) {
        if (m_private->isPaused)
            m_private->done.remove(key);
    });
    // The store has forgotten what was filled in, or the connection leads elsewhere now.
    const auto forget = [this] {
        m_private->abandonJob();
        m_private->reconstructor.reset();
        m_private->done.clear();
    };
    connect(session->metrics(), &series::MetricsStore::historyChanged, this, forget);
    connect(session, &session::ClusterSession::stateChanged, this, forget);
}

PastRequest::~PastRequest() {
    m_private->abandonJob();
}

void PastRequest::wantTopic(const QString& topic, const QStringList& readers, qint64 fromMs, qint64 toMs) {
    m_private->want(View::Topic, {topic}, readers, fromMs, toMs);
}

void PastRequest::wantGroup(const QString& group, qint64 fromMs, qint64 toMs) {
    m_private->want(View::Group, {}, {group}, fromMs, toMs);
}

void PastRequest::wantLines(const QStringList& topics, const QStringList& groups, qint64 fromMs, qint64 toMs) {
    m_private->want(View::Lines, topics, groups, fromMs, toMs);
}

void PastRequest::wantClusterTraffic(qint64 fromMs, qint64 toMs) {
    m_private->want(View::ClusterTraffic, {}, {}, fromMs, toMs);
}

void PastRequest::pause() {
    m_private->isPaused = true;
    m_private->abandonJob();
    m_private->reconstructor.reset(); // That closes its connections.
    if (m_private->state == State::Reading)
        m_private->setState(State::Waiting);
}

void PastRequest::cancel() {
    m_private->abandonJob();
    m_private->setState(State::Cancelled);
}

void PastRequest::resume() {
    m_private->abandonJob();
    m_private->restart();
    m_private->startNextJob();
}

void PastRequest::includeTieredStorage() {
    m_private->allowsTieredStorage = true;
    resume();
}

PastRequest::State PastRequest::state() const {
    return m_private->state;
}

const Error& PastRequest::error() const {
    return m_private->error;
}

const past::Budget& PastRequest::budget() const {
    return m_private->budget;
}

std::shared_ptr<const TopicActivity> PastRequest::topicActivity() const {
    return m_private->activity;
}

QList<GroupEvent> PastRequest::events(const QString& group, qint64 fromMs, qint64 toMs) const {
    const auto& session = m_private->session;
    if (!session)
        return {};
    Found found = m_private->found.value(group);
    const timeline::GroupRecord* record = session->timeline()->groupOf(group);
    QList<GroupEvent> changes = record != nullptr ? changesOf(*record) : QList<GroupEvent>();
    // A crash loop may have continued since it was replayed.
    for (GroupEvent& replayed : found.changes)
        for (const GroupEvent& event : std::as_const(changes))
            if (event.kind == replayed.kind && event.timeMs == replayed.timeMs && event.untilMs > replayed.untilMs)
                replayed = event;
    changes.removeIf([&found](const GroupEvent& event) { return found.covers(event.timeMs); });
    if (record != nullptr)
        changes += changesOf(inventory::scopeOf(*record), *session->changes());
    const problems::ProblemLog& problems = *session->problems();
    return eventsOf(group, found.changes + changes, problems.ended(fromMs, toMs) + problems.open(), fromMs, toMs);
}

} // namespace models::activity
