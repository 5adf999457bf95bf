#pragma once
// What the judges need to know and a session does not ask for. A part without a value has no fresh answer.

#include "models/connect/connect_queries.h"
#include "models/deadletters/waiting_letters.h"
#include "models/store/backup_notes.h"
#include "models/wire/health_probe.h"

namespace models::watch {

/// Each broker's ID or address, and what it answered.
template <class T>
using PerBroker = QList<std::pair<QString, Result<QList<T>>>>;

struct CheckResults {
    /// It has no clusters if the connection has no Kafka Connect.
    std::optional<connect::ConnectorList> connectors = {};
    std::optional<QList<deadletters::WaitingLetters>> letters = {};
    /// The `savedMs` of a backup that a hanging transaction holds up is that of its last run that got further.
    std::optional<QList<store::BackupNote>> backups = {};
    std::optional<PerBroker<wire::DiskUsage>> disks = {};
    /// It is empty if the connection does not use TLS.
    std::optional<PerBroker<wire::CertificateExpiry>> certificates = {};
};

} // namespace models::watch
