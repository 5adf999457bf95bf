#pragma once
// Something that an alert reported.

#include "models/alerts/rule.h"
#include "models/base/certainty.h"

namespace models::alerts {

/// The numbers of both enums are stored in the database. Ok and Pending occur only in the first report of `samsa
/// watch`.
enum class Status { Firing = 0, Resolved = 1, Unknown = 2, Ok = 3, Pending = 4, Test = 5, Heartbeat = 6 };
enum class Delivery { NoWebhook = 0, Silenced = 1, Queued = 2, Retrying = 3, Sent = 4, Failed = 5 };

struct Event {
    QString id; ///< unique, and the same in every attempt to deliver it
    qint64 timeMs = 0;
    QString cluster; ///< its name
    Rule rule;
    Status status = Status::Firing;
    std::optional<qint64> value;
    QString text; ///< "Broker 2 is down"
    Delivery delivery = Delivery::NoWebhook;
    QString deliveryError = {};
    Certainty certainty = {}; ///< of `value`
    /// Why the group is behind, as diagnosis::summaryJson() gives it. Only a group's alert that fires has one, and it
    /// is not stored.
    QJsonObject diagnosis = {};
    /// The record of the problem that it is about, if there is one, as problemJson() gives it. It is not stored.
    QJsonObject problem = {};

    /// False for a test or a heartbeat.
    [[nodiscard]] bool hasRule() const { return status != Status::Test && status != Status::Heartbeat; }
    /// "Firing: Brokers down on payments"
    [[nodiscard]] QString title() const;
    /// The cause, its evidence and the next step, on one line. Empty without a diagnosis.
    [[nodiscard]] QString explanation() const;
    bool operator==(const Event&) const = default;
};

Event makeEvent(const QString& cluster, const Rule& rule, Status status, std::optional<qint64> value,
                const QString& text, qint64 nowMs);
Event testEvent(const QString& cluster);
/// "firing": stable, for JSON.
QString nameOf(Status status);
QString titleOf(Status status);

} // namespace models::alerts
