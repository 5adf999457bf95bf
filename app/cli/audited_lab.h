#pragma once
// A connection to a cluster's lab that notes every change for the audit log.

#include "embedded-broker/cluster/lab_client.h"

#include <nlohmann/json.hpp>

namespace app::cli {

class AuditedLab {
public:
    /// `command` is what the user typed to start this process.
    AuditedLab(const std::string& cluster, std::string command);

    /// For a cluster that this process does not own: each change then has to pass the lock of a production or read-only
    /// connection, or fails with Fenced. `unlock` may name that connection.
    void obeyLock(std::string unlock) { m_unlock = std::move(unlock); }

    [[nodiscard]] const std::string& cluster() const { return m_lab.cluster(); }
    [[nodiscard]] const std::string& command() const { return m_command; }
    /// control/README.md lists the calls.
    broker::Result<nlohmann::json> call(const std::string& name,
                                        const nlohmann::json& arguments = nlohmann::json::object());

    /// The call `checkup`, with more findings that its `waive` and `strict` also apply to.
    broker::Result<nlohmann::json> checkup(const nlohmann::json& arguments, const nlohmann::json& more);

private:
    broker::cluster::LabClient m_lab;
    std::string m_command;
    std::optional<std::string> m_unlock;
};

/// A field as text: a string as it is, and any other value as JSON. A missing or null field is empty.
std::string fieldText(const nlohmann::json& object, const char* name);
/// The elements of a field; none if the field is missing or null.
nlohmann::json fieldList(const nlohmann::json& object, const char* name);

} // namespace app::cli
