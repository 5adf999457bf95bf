#pragma once
// The rows of the Alerts page, and how they are painted.

#include "models/alerts/watched_rule.h"
#include "models/base/snapshot_table_model.h"
#include "ui/widgets/table_view.h"

namespace ui::alerts {

theme::Tone toneOf(models::alerts::Status status);

struct RuleRow {
    models::alerts::Rule rule;
    models::alerts::Status status = models::alerts::Status::Unknown;
    QString text;         ///< It is empty if there is nothing to say.
    bool isQuiet = false; ///< The rule is muted, or rests because it does not apply.
    bool operator==(const RuleRow&) const = default;
};

class RuleTable : public models::SnapshotTableModel<RuleRow> {
    Q_OBJECT
public:
    enum Column { StatusColumn, AlertColumn, ConditionColumn, NowColumn };
    explicit RuleTable(QObject* parent);
    void setRules(const QMap<QString, models::alerts::WatchedRule>& rules);
    [[nodiscard]] widgets::CellStyle styleOf(const QModelIndex& index) const;

protected:
    [[nodiscard]] QString keyOf(const RuleRow& row) const override { return row.rule.id(); }
    [[nodiscard]] QVariant cell(const RuleRow& row, int column, int role) const override;
};

class HistoryTable : public models::SnapshotTableModel<models::alerts::Event> {
    Q_OBJECT
public:
    enum Column { StatusColumn, AlertColumn, TimeColumn, DetailColumn, DeliveryColumn };
    explicit HistoryTable(QObject* parent);
    [[nodiscard]] widgets::CellStyle styleOf(const QModelIndex& index) const;

protected:
    [[nodiscard]] QString keyOf(const models::alerts::Event& row) const override { return row.id; }
    [[nodiscard]] QVariant cell(const models::alerts::Event& row, int column, int role) const override;
};

} // namespace ui::alerts
