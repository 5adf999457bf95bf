#pragma once
// The warning that every command prints when its client settings turn off the check of the brokers' certificates.

#include "models/base/reason.h"
#include "models/client/client_config.h"

#include <optional>

namespace models::client {

/// Returns nothing when certificates are verified. `file` is where the settings were read from.
inline std::optional<QString> tlsWarning(const ClientConfig& config, const QString& file) {
    const QString value =
        config.properties.value(QStringLiteral("enable.ssl.certificate.verification")).trimmed().toLower();
    if (value != u"false" && value != u"f" && value != u"0") // librdkafka accepts all three
        return std::nullopt;
    return Reason::tr("Warning: %1 turns off certificate verification (enable.ssl.certificate.verification), so "
                      "anyone on the network can pose as a broker. Name the cluster's CA in ssl.ca.location "
                      "instead.")
        .arg(file);
}

} // namespace models::client
