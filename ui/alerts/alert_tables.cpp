#include "ui/alerts/alert_tables.h"
#include "models/base/format.h"

#include <QDateTime>
#include <QLocale>

namespace ui::alerts {

using namespace models::alerts;
using namespace Qt::StringLiterals;

namespace {

QString deliveryText(const Event& event) {
    switch (event.delivery) {
    case Delivery::NoWebhook:
        return {};
    case Delivery::Muted:
        return HistoryTable::tr("muted");
    case Delivery::Queued:
        return HistoryTable::tr("waiting");
    case Delivery::Retrying:
        return HistoryTable::tr("retrying: %1").arg(event.deliveryError);
    case Delivery::Sent:
        return HistoryTable::tr("sent");
    case Delivery::Failed:
        break;
    }
    return HistoryTable::tr("failed: %1").arg(event.deliveryError);
}

RuleRow rowOfRule(const WatchedRule& watched, qint64 nowMs) {
    RuleRow row{watched.rule, watched.status(), {}, watched.isResting()};
    if (row.status != Status::Ok)
        row.text = watched.text();
    if (watched.rule.mutedUntilMs > nowMs) {
        const QString until = models::format::dayAndClock(watched.rule.mutedUntilMs, false);
        row.text = RuleTable::tr("It is muted until %1. %2").arg(until, row.text).trimmed();
        row.status = row.status == Status::Ok ? Status::Muted : row.status;
    }
    row.isQuiet = row.isQuiet || row.status == Status::Muted;
    return row;
}

/// What needs attention comes first, and rules with the same status are in the order of the table of kinds.
qsizetype rankOfRow(const RuleRow& row) {
    const QList worstFirst{Status::Firing, Status::Pending, Status::Unknown, Status::Muted, Status::Ok};
    const bool isResting = row.isQuiet && row.status == Status::Unknown;
    const auto kinds = models::problems::allKinds();
    return (isResting ? worstFirst.size() : worstFirst.indexOf(row.status)) * std::ssize(kinds) +
           (&row.rule.spec() - kinds.data());
}

} // namespace

theme::Tone toneOf(Status status) {
    switch (status) {
    case Status::Firing:
        return theme::Tone::Bad;
    case Status::Pending:
    case Status::Unknown:
        return theme::Tone::Warn;
    case Status::Muted:
        return theme::Tone::Neutral;
    default:
        return theme::Tone::Good;
    }
}

RuleTable::RuleTable(QObject* parent)
    : SnapshotTableModel({{u"status"_s, tr("Status")},
                          {u"alert"_s, tr("Alert")},
                          {u"condition"_s, tr("Condition")},
                          {u"now"_s, tr("Now")}},
                         parent) {}

void RuleTable::setRules(const QMap<QString, WatchedRule>& rules) {
    QList<RuleRow> all;
    for (const auto& each : rules)
        all.append(rowOfRule(each, QDateTime::currentMSecsSinceEpoch()));
    setRows(std::move(all));
}

QVariant RuleTable::cell(const RuleRow& row, int column, int role) const {
    if (role == models::SortRole && column == StatusColumn)
        return rankOfRow(row);
    if (role != Qt::DisplayRole && role != models::SortRole)
        return {};
    switch (column) {
    case StatusColumn:
        return titleOf(row.status);
    case AlertColumn:
        return titleOf(row.rule);
    case ConditionColumn:
        return conditionOf(row.rule);
    default:
        return row.text;
    }
}

widgets::CellStyle RuleTable::styleOf(const QModelIndex& index) const {
    const auto& row = rowAt(index.row());
    const bool needsAttention = row.status != Status::Ok && !row.isQuiet;
    if (index.column() == StatusColumn && needsAttention)
        return {.pill = toneOf(row.status)};
    if (index.column() == StatusColumn)
        return {.ink = theme::Ink::Secondary, .dot = row.isQuiet ? theme::Tone::Neutral : theme::Tone::Good};
    if (index.column() == AlertColumn)
        return {.face = theme::Face::Medium};
    return {.ink = index.column() == NowColumn && needsAttention ? theme::Ink::Primary : theme::Ink::Secondary};
}

HistoryTable::HistoryTable(QObject* parent)
    : SnapshotTableModel({{u"status"_s, tr("Status")},
                          {u"alert"_s, tr("Alert")},
                          {u"time"_s, tr("Time")},
                          {u"detail"_s, tr("Detail")},
                          {u"delivery"_s, tr("Webhook")}},
                         parent) {}

QVariant HistoryTable::cell(const Event& row, int column, int role) const {
    if (role != Qt::DisplayRole && role != models::SortRole)
        return {};
    switch (column) {
    case StatusColumn:
        return titleOf(row.status);
    case AlertColumn:
        return row.alertTitle();
    case TimeColumn:
        return role == models::SortRole ? QVariant(row.timeMs) : models::format::dayAndClock(row.timeMs);
    case DetailColumn:
        return row.text;
    default:
        return deliveryText(row);
    }
}

widgets::CellStyle HistoryTable::styleOf(const QModelIndex& index) const {
    const auto& row = rowAt(index.row());
    if (index.column() == StatusColumn)
        return {.dot = toneOf(row.status)};
    if (index.column() == AlertColumn)
        return {.face = theme::Face::Medium};
    if (index.column() == DeliveryColumn && !row.deliveryError.isEmpty())
        return {.ink = row.delivery == Delivery::Failed ? theme::Ink::Bad : theme::Ink::Warn};
    return {.ink = theme::Ink::Secondary};
}

} // namespace ui::alerts
