#include "models/session/observer.h"

#include "models/session/poll_thread.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QScopeGuard>

namespace models::session {
namespace {

struct ObserverText {
    Q_DECLARE_TR_FUNCTIONS(Observer)
};

/// Requests are repeated only while a look waits for something that failed or was inconclusive.
constexpr Cadence kLookCadence{500, 1000, 1000, 15'000};
constexpr Cadence kFollowCadence{1000, 1000, 1000, 5000};
constexpr std::chrono::seconds kFollowPatience(5);
/// Counting only turns "at most" into an exact lag, and a large cluster has more backlogs than are worth the wait.
constexpr std::chrono::seconds kCountingTime(3);
/// Once a broker is known not to respond, the others get this long to finish.
constexpr std::chrono::seconds kTimeAfterSilence(1);

Result<std::shared_ptr<client::ClusterHandle>> handleFor(const client::ClientConfig& config) {
    if (!wire::WireClient::supportsConfig(config))
        return client::ClusterHandle::open(config);
    TRY(config.check());
    return client::ClusterHandle::onDemand(config);
}

} // namespace

struct Observer::Look {
    using Clock = std::chrono::steady_clock;

    void take(const PollThread::Round& round) {
        const std::lock_guard lock(mutex);
        if (!isCancelled && (round.state == SessionState::Failed || round.state == SessionState::Stale))
            error = round.stateError;
        if (round.recording)
            seen.timeline = round.recording->timeline;
        if (round.brokers) {
            seen.brokers = round.brokers;
            seen.topics = round.topics;
            awaitsDetails = round.awaitsDetails;
        }
        if (round.groups) {
            seen.groups = round.groups;
            seen.takenMs = QDateTime::currentMSecsSinceEpoch();
        }
        if (!round.groupErrors.isEmpty())
            groupError = round.groupErrors.first().error;
        changed.notify_all();
    }

    void cancel() {
        const std::lock_guard lock(mutex);
        error = Error{ErrorCode::Cancelled, {}, ObserverText::tr("the request was cancelled")};
        isCancelled = true;
        changed.notify_all();
    }

    /// librdkafka's requests only time out; its last event says why.
    [[nodiscard]] Error reason(const client::ClusterHandle& handle) const {
        return error->code != ErrorCode::Cancelled && !handle.lastError().why.isEmpty() ? handle.lastError() : *error;
    }

    [[nodiscard]] Error timeout(const client::ClientConfig& config) const {
        return groupError.value_or(Error{ErrorCode::TimedOut, config.bootstrapServers,
                                         ObserverText::tr("the cluster did not answer in time")});
    }

    [[nodiscard]] bool isHealthSettled() const {
        return seen.brokers && !awaitsDetails && !assessCluster(seen.brokers.get(), seen.topics.get()).pending;
    }

    /// Also brings the deadline forward when little is to be gained by waiting.
    bool areGroupsSettled(const QString& only) {
        if (!seen.brokers || !seen.groups)
            return false;
        bool awaitsOffsets = awaitsDetails || seen.topics->pending;
        bool awaitsCounts = false;
        bool found = false;
        for (const auto& group : seen.groups->groups) {
            if (!only.isEmpty() && group.id != only)
                continue;
            found = true;
            if (group.pending)
                (group.lagCertainty.isUpperBound() ? awaitsCounts : awaitsOffsets) = true;
        }
        awaitsOffsets = awaitsOffsets || (seen.groups->pending && (only.isEmpty() || !found));
        if (!awaitsOffsets)
            deadline = std::min(deadline, Clock::now() + kCountingTime);
        if (std::ranges::count(seen.brokers->brokers, BrokerState::NotResponding, &Broker::state) > 0)
            deadline = std::min(deadline, Clock::now() + kTimeAfterSilence);
        return !awaitsOffsets && !awaitsCounts;
    }

    std::mutex mutex; ///< Guards the members below.
    std::condition_variable changed;
    Observation seen;
    bool awaitsDetails = true;
    bool isCancelled = false;
    std::optional<Error> error;
    std::optional<Error> groupError;
    Clock::time_point deadline;
};

Result<Observation> Observer::observeHealth() {
    return observe(false, {});
}

Result<Observation> Observer::observeGroups(const QString& only) {
    return observe(true, only);
}

void Observer::cancel() {
    const std::lock_guard lock(m_mutex);
    m_cancelled = true;
    for (const auto& each : std::as_const(m_looks))
        if (const auto look = each.lock())
            look->cancel();
}

Result<std::shared_ptr<Observer::Look>> Observer::beginLook() {
    auto look = std::make_shared<Look>();
    look->deadline = Look::Clock::now() + m_timeout;
    const std::lock_guard lock(m_mutex);
    if (m_cancelled)
        return fail(ErrorCode::Cancelled, {}, ObserverText::tr("the request was cancelled"));
    m_looks.removeIf([](const auto& each) { return each.expired(); });
    m_looks.append(look);
    return look;
}

Result<void> Observer::follow(const QString& only, const std::function<bool(const Observation&)>& take) {
    const auto look = TRY(beginLook());
    const auto handle = TRY(handleFor(m_config));
    handle->setTimeout(std::chrono::seconds(5));
    const auto poll =
        std::make_shared<PollThread>(handle, m_config, kFollowCadence,
                                     [look](const std::shared_ptr<PollThread::Round>& round) { look->take(*round); });
    poll->prepareCommand(only);
    poll->start();
    const auto finish = qScopeGuard([&] {
        poll->stop();
        handle->close();
    });

    for (Observation seen;;) {
        {
            std::unique_lock lock(look->mutex);
            const auto hasEnded = [&] { return look->isCancelled || (look->error && !seen.groups); };
            const auto hasNews = [&] { return look->seen.brokers && look->seen.groups != seen.groups; };
            look->changed.wait_until(lock, seen.groups ? Look::Clock::now() + kFollowPatience : look->deadline,
                                     [&] { return hasEnded() || hasNews(); });
            if (hasEnded())
                return std::unexpected(look->reason(*handle));
            if (!look->seen.brokers || !look->seen.groups)
                return std::unexpected(look->timeout(m_config));
            // Without news, the caller must still be able to stop. The snapshot keeps the time at which it was true.
            seen = look->seen;
        }
        if (!take(seen))
            return {};
    }
}

Result<Observation> Observer::observe(bool withGroups, const QString& only) {
    const auto look = TRY(beginLook());
    const auto handle = TRY(handleFor(m_config));
    handle->setTimeout(std::chrono::seconds(5));
    const auto poll =
        std::make_shared<PollThread>(handle, m_config, kLookCadence,
                                     [look](const std::shared_ptr<PollThread::Round>& round) { look->take(*round); });
    poll->prepareSingleLook(withGroups, only);
    poll->start();
    const auto finish = qScopeGuard([&] {
        poll->stop();
        handle->close();
    });

    std::unique_lock lock(look->mutex);
    while (!look->error && !(withGroups ? look->areGroupsSettled(only) : look->isHealthSettled()) &&
           Look::Clock::now() < look->deadline)
        look->changed.wait_until(lock, look->deadline);
    if (look->error)
        return std::unexpected(look->reason(*handle));
    if (!look->seen.brokers || (withGroups && !look->seen.groups))
        return std::unexpected(look->timeout(m_config));
    look->seen.takenMs = QDateTime::currentMSecsSinceEpoch();
    return look->seen;
}

} // namespace models::session
