#pragma once
// Something that an alert reported.

#include "models/alerts/rule.h"

namespace models::alerts {

/// The numbers of both enums are stored in the database. Ok, Pending and Muted are never announced.
enum class Status { Firing = 0, Resolved = 1, Unknown = 2, Ok = 3, Pending = 4, Test = 5, Heartbeat = 6, Muted = 7 };
/// Only earlier versions recorded events of muted rules.
enum class Delivery { NoWebhook = 0, Muted = 1, Queued = 2, Retrying = 3, Sent = 4, Failed = 5 };

struct Event {
    QString id = {}; ///< It is unique, and the same in every attempt to deliver the event.
    qint64 timeMs = 0;
    QString cluster = {}; ///< Its name.
    Rule rule = {};
    QString subject = {}; ///< That of the problem. It is empty in an event about a rule for many subjects.
    Status status = Status::Firing;
    QString text = {}; ///< "Broker 2 is down."
    Figure value = {}; ///< In the rule's unit.
    /// The record that the event is about, as it was then, and its form in payloads.
    std::optional<problems::Problem> problem = {};
    QJsonObject problemJson = {};
    /// Why the group is behind, as diagnosis::summaryJson() gives it. Only a group's alert that fires has one.
    QJsonObject diagnosis = {};
    Delivery delivery = Delivery::NoWebhook;
    QString deliveryError = {};
    bool operator==(const Event&) const = default;

    /// False for a test or a heartbeat.
    [[nodiscard]] bool hasRule() const { return status != Status::Test && status != Status::Heartbeat; }
    /// It is the same for the event with which an alert fires and the one with which it resolves.
    [[nodiscard]] QString alertKey() const { return rule.id() + u'/' + subject; }
    /// "Stalled groups (billing)"
    [[nodiscard]] QString alertTitle() const;
    /// "Firing: Brokers down on payments"
    [[nodiscard]] QString title() const;
    /// The page that shows the problem, or the rule if it could not be checked.
    [[nodiscard]] problems::Place place() const;
    /// The cause, its evidence and the next step, on one line. It is empty without a diagnosis.
    [[nodiscard]] QString explanation() const;
};

Event makeEvent(const QString& cluster, const Rule& rule, Status status, const QString& text, qint64 nowMs);
Event testEvent(const QString& cluster);
/// The word for programs, such as "firing".
QString nameOf(Status status);
QString titleOf(Status status);

} // namespace models::alerts
