#pragma once
// The value that a rule compares, or why there is none. Incomplete data can prove that a rule is violated, but never
// that it is not. No I/O.

#include "models/alerts/rule.h"
#include "models/base/certainty.h"
#include "models/wire/health_probe.h"

namespace models::session {
class ClusterSession;
}

namespace models::alerts {

class BrokerChecks;

struct Reading {
    std::optional<qint64> value; ///< in the rule's unit; none = unknown
    QString text;                ///< "Broker 2 is down", or why it is unknown
    bool awaited = false;        ///< responses that may change it are still on their way
    Certainty certainty = {};    ///< of `value`; without one, its reason says what is missing
    /// For how long the problem that the rule follows has lasted. It is -1 while the alert must not begin to fire.
    qint64 lastedMs = -1;
    bool isMuted = false; ///< The value is 0 only because the problem is muted.
    bool operator==(const Reading&) const = default;
};

/// Each broker's id or address, and what it answered. Empty before the first round.
template <class T>
using PerBroker = QList<std::pair<QString, Result<QList<T>>>>;

/// A reading without a value. Its text gives the certainty's reason, if there is one.
Reading unknownReading(const QString& text, const Certainty& certainty = {});
/// What a figure proves about a rule. It has no value when it is unknown or stale, or "at least" and within the limit.
/// `text` states the figure.
Reading figureReading(const Rule& rule, const Figure& figure, const QString& text);
/// Says why a session that is not connected, or has no snapshot yet, cannot be read.
Reading unconnectedReading(const session::ClusterSession& session);
/// "a, b, c and 4 more"
QString someOf(const QStringList& names);

/// For any rule but a pattern, which WatchedRule::readMatches() reads, and those of ConnectChecks and BackupChecks.
/// For a rule that follows a problem, it is the reading without one, which goes into problemReading().
Reading readingOf(const Rule& rule, const session::ClusterSession& session, const BrokerChecks& checks, qint64 nowMs);
/// Of the fullest log directory.
Reading diskReading(const Rule& rule, const PerBroker<wire::DiskUsage>& brokers);
/// Of the certificate that expires first.
Reading certificateReading(const Rule& rule, const PerBroker<wire::CertificateExpiry>& brokers, qint64 nowMs);

} // namespace models::alerts
