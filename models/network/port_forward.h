#pragma once
// Inside models/network: the `kubectl port-forward` to one port of one pod. It starts when a connection needs it, and
// starts again after it has ended, which kubectl does as soon as the pod refuses a single connection.
// On Linux, its port is sealed against other processes. Where that fails, kubectl is ended when another user connects.

#include "models/network/dial.h"
#include "models/network/pod_locator.h"

#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>

namespace models::network {

class KubectlProcess;

/// Any thread may call it.
class PortForward : public std::enable_shared_from_this<PortForward> {
public:
    using Clock = std::chrono::steady_clock;

    /// kubectl is ended once `isUnused` returns true. That is asked every few seconds, from another thread.
    PortForward(QString context, PodPort target, std::function<bool()> isUnused);

    struct Opened {
        int localPort = 0; ///< On 127.0.0.1.
        /// How long to watch a new connection to learn whether the pod refuses it. Zero after markWorking().
        std::chrono::milliseconds trialTime{0};
    };
    /// Waits until kubectl listens. After a failure it returns that failure for a while, without starting kubectl.
    Result<Opened> open(Deadline deadline, int cancelFd);
    /// Records that the pod has kept a connection of the running kubectl.
    void markWorking();
    /// The next open() starts kubectl at once.
    void resetBackoff();

    [[nodiscard]] bool isUp() const;
    [[nodiscard]] Clock::time_point lastFailure() const;
    /// Why a connection that began at `since` was closed, if kubectl says so within `patience`. Otherwise it is empty.
    [[nodiscard]] QString complaint(Clock::time_point since, std::chrono::milliseconds patience) const;

private:
    enum class Ending {
        Unused,      ///< Nothing needs it any more.
        Interrupted, ///< It was killed, or lost its connection. It may start again at once.
        Failed,      ///< It did not start, or the pod does not take connections.
    };
    struct Outcome {
        Ending ending = Ending::Unused;
        Error error = {}; ///< It is empty if the ending says nothing about the pod or its connections.
    };
    void serve();
    Outcome watch(KubectlProcess& process);
    [[nodiscard]] Outcome outcomeOf(const QString& words, bool wasUp) const;
    [[nodiscard]] bool listens() const; ///< The caller holds the mutex.

    const QString m_context;
    const PodPort m_target;
    const std::function<bool()> m_isUnused;

    mutable std::mutex m_mutex; ///< It guards what follows.
    mutable std::condition_variable m_changed;
    bool m_isRunning = false;
    Opened m_opened;
    Descriptor m_endSignal;
    QString m_words; ///< What kubectl has said while it starts.
    int m_failures = 0;
    Error m_failure;
    Clock::time_point m_failedAt;
    Clock::time_point m_notBefore;
};

} // namespace models::network
