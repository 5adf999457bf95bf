#pragma once
// Shows a cluster's state in the chosen format, and saves or copies it.

#include "models/changes/poller.h"
#include "models/state/cluster_state.h"
#include "ui/shell/page.h"
#include "ui/state/wording.h"
#include "ui/widgets/card.h"

class QComboBox;
class QLineEdit;

namespace ui::widgets {
class CodeEditor;
class PlainLabel;
class StateStack;
} // namespace ui::widgets

namespace ui::state {

class ExportView : public widgets::Card {
    Q_OBJECT
public:
    /// `reload` is offered after a failure.
    ExportView(shell::PageContext& context, models::changes::ChangeService* changes, QAction* reload, QWidget* parent);

    /// "yaml", "strimzi", or "terraform-" and a provider.
    [[nodiscard]] QString format() const;
    void setFormat(const QString& format);
    /// Drops the text that is shown, because it no longer fits the choices.
    void invalidate();
    void load(const models::state::Scope& scope);
    /// Empty until the export is ready.
    [[nodiscard]] const QString& text() const { return m_text; }
    [[nodiscard]] const Findings& findings() const { return m_findings; }
    void save();
    void copy();

signals:
    void choicesChanged();
    void textChanged();

private:
    void showOptions();
    void showAnswer(const models::operations::Answer& answer);

    shell::PageContext& m_context;
    models::changes::ChangeService* m_changes;
    QAction* m_reload;
    models::changes::Poller* m_query;
    QComboBox* m_format;
    QLineEdit* m_first;  ///< Strimzi's cluster, or the provider's project.
    QLineEdit* m_second; ///< Strimzi's namespace, or the provider's service.
    widgets::PlainLabel* m_notes;
    widgets::CodeEditor* m_preview;
    widgets::StateStack* m_stack;
    QString m_text;
    models::state::Scope m_scope;
    Findings m_findings;
};

} // namespace ui::state
