#pragma once
// The services of a test, which the fault `crash` kills. A client of the lab starts them, and starts them again. Each
// is a process group, and is killed when that client's connection closes.

#include "embedded-broker/cluster/lab_hub.h"

namespace broker::cluster {

class Services {
public:
    explicit Services(LabHub& hub);

    [[nodiscard]] std::vector<std::string> names() const;
    [[nodiscard]] Result<void> check(const std::string& name) const;
    /// Whether the service is running, and the process is one of its own.
    [[nodiscard]] bool owns(const std::string& name, std::int32_t pid) const;
    /// The service stands still at once. It is then killed, and its members are removed from their groups.
    Result<void> crash(const std::string& name);

private:
    struct Service {
        LabHub::ClientId owner = 0;
        std::int32_t processGroup = 0; ///< Zero while it is not running.
        bool crashed = false;
    };

    Result<Json> update(const Json& arguments, LabHub::ClientId client);
    void finishCrash(const std::string& name, const LabHub::Answers& members);
    void evict(const std::string& group, const std::string& member, int attemptsLeft);
    /// Zero stands for all clients.
    void endAllOf(LabHub::ClientId client);

    LabHub& m_hub;
    std::map<std::string, Service> m_services;
};

} // namespace broker::cluster
