#pragma once
// The user's services, which run beside a command or a test. Each is a shell command in a session of its own. It
// is started again when the fault `crash` has killed it.

#include "embedded-broker/base/error.h"
#include "embedded-broker/base/time.h"

#include <memory>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>
#include <vector>

namespace app::cli {

class Services {
public:
    /// A service has ended by itself, and not with the code zero.
    struct Failure {
        int code = 0;
        std::string text = {};
    };

    /// `environment` has "NAME=VALUE" for each variable that the services get besides those of this process.
    Services(std::string cluster, const std::vector<std::string>& environment);
    ~Services();
    Services(const Services&) = delete;
    Services& operator=(const Services&) = delete;

    /// Makes the name known to the lab, so that faults can use it.
    broker::Result<void> add(const std::string& name, const std::string& command);
    /// Starts those that were added since the last call, and waits until they are ready for their input. `patience` is
    /// how long one may take to turn to the cluster. By default, a script whose times would shift prevents the wait.
    void start(std::optional<broker::Duration> patience);
    /// Asks all of them to end, kills those that take too long, and forgets their names.
    void stop();

    [[nodiscard]] bool anyIsRunning() const;
    /// The first one.
    [[nodiscard]] std::optional<Failure> failure() const;
    /// The same, but it is then forgotten.
    std::optional<Failure> takeFailure();
    [[nodiscard]] std::stop_token stopsAtFailure() const { return m_failed.get_token(); }

private:
    struct Service;

    void awaitReady(std::vector<const Service*> starting, std::optional<broker::Duration> patience) const;
    void keep(Service& service);
    /// Returns whether to start the service again.
    broker::Result<bool> runOnce(Service& service);
    void fail(const Service& service, int code, const std::string& what);

    std::string m_cluster;
    std::vector<std::string> m_environment;
    std::vector<std::unique_ptr<Service>> m_services;
    mutable std::mutex m_mutex;
    std::optional<Failure> m_failure;
    std::stop_source m_failed;
};

} // namespace app::cli
