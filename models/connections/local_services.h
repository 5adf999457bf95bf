#pragma once
// The Connect clusters and the ksqlDB server that the user runs beside a local cluster. Their addresses are in a small
// file of the profile, so that a command finds them without opening samsa.db.

#include "models/connections/service_urls.h"

namespace models::connections {

/// Reads a file. A cluster that never had any has none.
Result<ServiceUrls> readLocalServices(const QString& clusterName);
/// Reads them, and adds them to `config`.
Result<void> addLocalServices(const QString& clusterName, client::ClientConfig& config);

/// Replaces the addresses of the local cluster that it runs on.
struct SetLocalServices {
    ServiceUrls urls;
    SAMSA_CHANGE(SetLocalServices);
};

} // namespace models::connections
