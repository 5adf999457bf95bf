#pragma once
// Dialogs about the workers of a Connect cluster: their plugins and their log levels.

#include "models/connect/connect_queries.h"
#include "ui/changes/change_flow.h"

class QComboBox;

namespace models::changes {
class Poller;
}
namespace ui::widgets {
class PlainTableView;
class StateStack;
} // namespace ui::widgets

namespace ui::connect {

/// `cluster` is the Connect cluster that is shown first.
void openPluginsDialog(shell::PageContext& context, changes::ChangeFlow* flow, const QString& cluster, QWidget* parent);
void openLogLevelsDialog(changes::ChangeFlow* flow, const QString& cluster, QWidget* parent);

/// A filtered table that is read once from the chosen Connect cluster.
class WorkerTable : public QWidget {
    Q_OBJECT
public:
    struct Spec {
        QString title;
        QList<models::Column> columns;
        QList<models::connect::ConnectCluster> clusters;
        models::operations::Query (*query)(const QString& cluster);
        QList<models::PlainRow> (*rows)(const models::operations::Answer& answer);
    };
    WorkerTable(const Spec& spec, models::changes::ChangeService* changes, const QString& cluster, QWidget* parent);

    [[nodiscard]] QString cluster() const;
    [[nodiscard]] widgets::PlainTableView* table() const { return m_table; }

private:
    void load();

    Spec m_spec;
    models::changes::Poller* m_poller;
    QComboBox* m_clusters;
    widgets::PlainTableView* m_table;
    widgets::StateStack* m_stack;
};

} // namespace ui::connect
