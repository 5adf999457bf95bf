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
        return HistoryTable::tr("desktop only");
    case Delivery::Silenced:
        return HistoryTable::tr("silenced");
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

} // namespace

theme::Tone toneOf(Status status) {
    switch (status) {
    case Status::Firing:
        return theme::Tone::Bad;
    case Status::Pending:
    case Status::Unknown:
        return theme::Tone::Warn;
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
        all.append({each.alert.rule(), each.status(), each.reading.text, each.silencedUntilMs});
    setRows(std::move(all));
}

QVariant RuleTable::cell(const RuleRow& row, int column, int role) const {
    if (role == models::SortRole && column == StatusColumn) {
        const QList worstFirst{Status::Firing, Status::Pending, Status::Unknown, Status::Ok};
        return worstFirst.indexOf(row.status) * std::ssize(kKinds) + static_cast<int>(row.rule.kind);
    }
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
        if (row.silencedUntilMs == 0)
            return row.reading;
        return tr("Silenced until %1 · %2").arg(models::format::dayAndClock(row.silencedUntilMs, false), row.reading);
    }
}

widgets::CellStyle RuleTable::styleOf(const QModelIndex& index) const {
    const auto& row = rowAt(index.row());
    if (index.column() == StatusColumn)
        return {.pill = row.silencedUntilMs > 0 ? theme::Tone::Neutral : toneOf(row.status)};
    if (index.column() == AlertColumn)
        return {.face = theme::Face::Medium};
    return {.ink =
                index.column() == NowColumn && row.status != Status::Ok ? theme::Ink::Primary : theme::Ink::Secondary};
}

HistoryTable::HistoryTable(QObject* parent)
    : SnapshotTableModel({{u"status"_s, tr("Status")},
                          {u"alert"_s, tr("Alert")},
                          {u"time"_s, tr("Time")},
                          {u"detail"_s, tr("Detail")},
                          {u"delivery"_s, tr("Delivery")}},
                         parent) {}

QVariant HistoryTable::cell(const Event& row, int column, int role) const {
    if (role != Qt::DisplayRole && role != models::SortRole)
        return {};
    switch (column) {
    case StatusColumn:
        return titleOf(row.status);
    case AlertColumn:
        return titleOf(row.rule);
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
