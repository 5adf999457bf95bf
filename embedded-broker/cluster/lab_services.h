#pragma once
// The services of a test, which the fault `crash` kills. A client of the lab starts them, and starts them again. Each
// is a session of processes, and is killed when that client's connection closes.

#include "embedded-broker/cluster/lab_hub.h"

namespace broker::cluster {

class Services {
public:
    explicit Services(LabHub& hub);

    [[nodiscard]] std::vector<std::string> names() const;
    [[nodiscard]] Result<void> check(const std::string& name) const;
    /// Whether the service is running, and the process is one of its own.
    [[nodiscard]] bool owns(const std::string& name, std::int32_t pid) const;
    /// The service is frozen at once. It is then killed, its members are removed from their groups, and its open
    /// transactions are aborted.
    Result<void> crash(const std::string& name);
    void onAdded(std::function<void(const std::string& name)> handler) { m_added = std::move(handler); }

private:
    struct Service {
        LabHub::ClientId owner = 0;
        std::int32_t session = 0; ///< Zero while it is not running.
        bool crashed = false;
        std::map<std::string, std::set<std::string>> groups = {}; ///< Those that it has used, with their topics.
        std::set<std::int32_t> processes = {};                    ///< Those that were seen since its last start.
    };

    Result<Json> update(const Json& arguments, LabHub::ClientId client);
    /// Notes the service's groups, and returns its members that a new process cannot replace, with their groups.
    static std::set<std::pair<std::string, std::string>> membersOf(Service& service, const LabHub::Answers& members);
    void finishCrash(const std::string& name, const LabHub::Answers& members);
    void evict(const std::string& group, const std::string& member, int attemptsLeft);
    static void noteProcesses(Service& service);
    /// Their transactions would hold back every reader until they time out, unless a successor has the same ID.
    void abortTransactionsOf(const std::set<std::int32_t>& processes);
    void abortTransactions(const Json& producers, int attemptsLeft);
    /// Zero stands for all clients.
    void endAllOf(LabHub::ClientId client);

    LabHub& m_hub;
    std::map<std::string, Service> m_services;
    std::function<void(const std::string&)> m_added;
};

} // namespace broker::cluster
