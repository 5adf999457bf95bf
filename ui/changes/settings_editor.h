#pragma once
// The settings of one resource as a table, with the edits that wait to be applied together. A page gives it the
// entries, and offers its apply() and discard().

#include "models/base/error.h"
#include "models/topics/setting_table_model.h"

#include <QWidget>

class QAction;

namespace models::changes {
class ChangeService;
}
namespace ui::widgets {
class Card;
class SearchField;
class StateStack;
class TableView;
} // namespace ui::widgets

namespace ui::changes {

class ChangeFlow;

class SettingsEditor : public QWidget {
    Q_OBJECT
public:
    SettingsEditor(models::changes::ChangeService* service, ChangeFlow* flow, QWidget* parent = nullptr);

    /// `of`: "Of the topic orders." The settings in `names` are listed right after those that were set.
    void setResource(const models::client::ConfigResource& resource, const QString& of, const QStringList& names = {});
    /// What the cluster says now; null: not known yet, or `error` says why not.
    void setEntries(const QList<models::client::ConfigEntry>* entries, const models::Error* error = nullptr);
    /// The button under settings that could not be read; null = none.
    void setRefreshAction(QAction* again) { m_refreshAction = again; }
    /// Puts `tool` before the filter.
    void addTool(QWidget* tool);
    /// Shows a sentence beside the title. An empty one removes it.
    void setNote(const QString& note);

    [[nodiscard]] models::topics::SettingTableModel* model() const { return m_model; }
    [[nodiscard]] widgets::TableView* table() const { return m_table; }
    /// The page connects it to the table, with a ListState.
    [[nodiscard]] widgets::SearchField* search() const { return m_search; }
    [[nodiscard]] int pendingEditCount() const { return static_cast<int>(m_model->pendingEdits().size()); }
    /// Why it cannot be applied now; empty = it can.
    [[nodiscard]] QString refusal() const;
    void apply();
    void discard() { m_model->dropAll(); }

signals:
    void changed(); ///< wishes
    void applied(); ///< settings of this cluster were changed, by whatever way: ask again

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void fit(); ///< columns to the room
    void edit(const QString& name);

    models::changes::ChangeService* m_service;
    ChangeFlow* m_flow;
    models::topics::SettingTableModel* m_model;
    widgets::Card* m_card;
    widgets::SearchField* m_search;
    widgets::TableView* m_table;
    widgets::StateStack* m_stack;
    QAction* m_refreshAction = nullptr;
    QString m_of;
    int m_fitted = 0; ///< the width of names that the columns were made for
};

} // namespace ui::changes
