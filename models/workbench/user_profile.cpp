#include "models/workbench/user_profile.h"

#include "models/changes/command_notes.h"
#include "models/connections/stored_connections.h"
#include "models/localcluster/local_control.h"
#include "models/secrets/secret_client.h"
#include "models/store/state_paths.h"
#include "models/workbench/content_sweep.h"

#include <QCoreApplication>
#include <QFileInfo>

namespace models::workbench {

QString commandNotesPath() {
    return store::stateDirectory() + QStringLiteral("/audit.notes");
}

Result<std::shared_ptr<store::Database>> UserProfile::database() {
    if (m_shared.database)
        return m_shared.database();
    const std::lock_guard lock(m_mutex);
    if (m_database)
        return m_database;
    const QString upgradeCopy =
        QStringLiteral("%1.before-%2").arg(store::databasePath()).arg(store::migrations().last().version);
    const bool wasUpgraded = QFileInfo::exists(upgradeCopy);
    m_database = TRY(store::Database::open(store::databasePath()));
    // An earlier version has stored the content of any cluster. After a failure, opening the window tries it again.
    if (!wasUpgraded && QFileInfo::exists(upgradeCopy))
        (void)sweepContent(*m_database);
    return m_database;
}

Result<std::shared_ptr<audit::AuditLog>> UserProfile::auditLog() {
    const auto open = TRY(database());
    // Notes that cannot be moved now stay in their file, and the next call tries again.
    if (QFileInfo(commandNotesPath()).size() > 0)
        (void)changes::takeCommandNotes(*open, commandNotesPath());
    const std::lock_guard lock(m_mutex);
    if (!m_audit) {
        m_audit = std::make_shared<audit::AuditLog>(open);
        m_audit->moveToThread(QCoreApplication::instance()->thread()); // The calling worker may end.
    }
    return m_audit;
}

std::shared_ptr<secrets::SecretClient> UserProfile::secretClient() {
    if (auto shared = m_shared.secrets ? m_shared.secrets().value_or(nullptr) : nullptr)
        return shared;
    const std::lock_guard lock(m_mutex);
    if (!m_secrets) {
        secrets::SecretClient::MakeKeychain keychain;
        if (m_options.interactive)
            keychain = m_options.keychain ? m_options.keychain : secrets::userKeychain;
        m_secrets = std::make_shared<secrets::SecretClient>(
            keychain, store::stateDirectory() + QStringLiteral("/vault"), m_options.vaultPassword);
    }
    return m_secrets;
}

Result<QList<connections::ConnectionProfile>> UserProfile::savedConnections() {
    if (m_connections)
        return m_connections();
    if (!store::mayHoldProfile(store::databasePath()))
        return QList<connections::ConnectionProfile>();
    const auto open = TRY(database());
    return connections::storedProfiles(*open);
}

Profile UserProfile::backends() {
    const auto self = shared_from_this();
    return {.database = [self] { return self->database(); },
            .audit = [self] { return self->auditLog(); },
            .secrets = [self] { return self->secretClient(); },
            .localControl = std::make_shared<localcluster::LocalControl>()};
}

} // namespace models::workbench
