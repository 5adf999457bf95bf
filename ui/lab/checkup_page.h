#pragma once
// The check-up's findings with their evidence. Under Experiments it has all of them, and under Traffic those of the
// client that the place names. The view's key "selected" is the finding's key.

#include "ui/changes/list_state.h"
#include "ui/lab/lab_page.h"
#include "ui/lab/rows.h"

namespace models {
class PlainTableModel;
}

namespace ui::lab {

class CheckupPage : public LabPage {
    Q_OBJECT
public:
    CheckupPage(const QString& kind, shell::PageContext& context, LabTools tools, QWidget* parent);

    void open(const shell::Location& place) override;
    [[nodiscard]] shell::Location location() const override { return m_listState.applyTo(LabPage::location()); }
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] QStringList status() const override;
    [[nodiscard]] QWidget* firstFocus() override;

private:
    void showContent() override;
    void showFinding();
    [[nodiscard]] const models::lab::Finding* chosen() const;
    /// The messages of the selected evidence, or else of the first that names any.
    [[nodiscard]] models::lab::MessagePlace chosenMessages() const;
    void allowLinks();

    QList<models::lab::Finding> m_findings;
    models::PlainTableModel* m_model;
    models::PlainTableModel* m_evidenceModel;
    widgets::TableView* m_table;
    widgets::TableView* m_evidence;
    widgets::Card *m_list, *m_details;
    QWidget *m_messagesButton, *m_trafficButton;
    SpanLabel *m_gaps, *m_title, *m_detail, *m_fix;
    shell::Action *m_messages, *m_traffic;
    shell::Action* m_allClients = nullptr; ///< Only under Traffic.
    changes::ListState m_listState;
};

} // namespace ui::lab
