#pragma once
// The user's profile as a command sees it: samsa.db, the audit log and the secrets. Each is opened when it is first
// needed. Thread-safe.

#include "models/connections/connection_profile.h"
#include "models/workbench/cluster_backends.h"
#include "models/workbench/workbench.h"

namespace models::workbench {

/// The file in which `samsa cluster` leaves what it did for the audit log.
QString commandNotesPath();

class UserProfile : public std::enable_shared_from_this<UserProfile> {
public:
    explicit UserProfile(Workbench::Options options)
        : m_options(std::move(options)) {}
    using ReadConnections = std::function<Result<QList<connections::ConnectionProfile>>()>;
    /// Shares the database and the secrets of a profile that is open already, for clusters that are only read. If
    /// `connections` is set, it replaces the saved ones.
    UserProfile(Profile shared, ReadConnections connections)
        : m_options{.via = {}, .interactive = false, .forAssistant = true}
        , m_shared(std::move(shared))
        , m_connections(std::move(connections)) {}

    [[nodiscard]] const QString& via() const { return m_options.via; }
    [[nodiscard]] bool isForAssistant() const { return m_options.forAssistant; }
    Result<std::shared_ptr<store::Database>> database();
    /// The log includes what `samsa cluster` has done until now.
    Result<std::shared_ptr<audit::AuditLog>> auditLog();
    std::shared_ptr<secrets::SecretClient> secretClient();
    /// Reads them again on each call. It does not create samsa.db.
    Result<QList<connections::ConnectionProfile>> savedConnections();
    Profile backends();

private:
    const Workbench::Options m_options;
    const Profile m_shared = {};
    const ReadConnections m_connections = {};
    std::mutex m_mutex; ///< Guards the members below.
    std::shared_ptr<store::Database> m_database;
    std::shared_ptr<audit::AuditLog> m_audit;
    std::shared_ptr<secrets::SecretClient> m_secrets;
};

} // namespace models::workbench
