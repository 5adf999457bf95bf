#pragma once
// Creates or edits a connector, with its form beside its JSON. The draft stays until its change has been applied or
// the user discards it, and it is kept in the tab's state.
//
// Some plugins log in to their database whenever they validate. So the editor validates only when it opens, when a
// setting that shapes the form or had an error is changed, when the JSON is left, on request, and before the plan.

#include "ui/changes/change_flow.h"
#include "ui/connect/connector_draft.h"

class QCheckBox;
class QComboBox;
class QFormLayout;

namespace models::changes {
class Poller;
}
namespace ui::widgets {
class CodeEditor;
class PlainLabel;
class SearchField;
class StateStack;
} // namespace ui::widgets

namespace ui::connect {

class ConfigForm;

class ConnectorEditor : public QWidget {
    Q_OBJECT
public:
    ConnectorEditor(shell::PageContext& context, changes::ChangeFlow* flow, QWidget* parent);

    /// Whether the tab has kept a draft, from before a restart for example.
    static bool hasSavedDraft(const shell::PageContext& context);
    void restore();
    /// `plugin` may be empty.
    void startNew(const QString& cluster, const QString& plugin);
    /// Loads the connector, and then lets `prepare` change the draft.
    void startEdit(const QString& cluster, const QString& name, const std::function<void(ConnectorDraft&)>& prepare);
    void discard();

    [[nodiscard]] const ConnectorDraft& draft() const { return m_draft; }
    [[nodiscard]] bool hasWork() const { return m_draft.isChanged() || !m_jsonProblem.isEmpty(); }
    /// Why check() and review() cannot be used now, or an empty text.
    [[nodiscard]] QString refusal() const;
    [[nodiscard]] shell::Pill verdict() const;
    [[nodiscard]] QWidget* firstFocus() const;

    void check();
    /// Validates, and shows the plan if nothing is wrong.
    void review();

signals:
    void changed();
    void applied(const QString& cluster, const QString& name);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    QWidget* makeFormCard(QWidget* parent);
    QWidget* makeJsonCard(QWidget* parent);
    void begin(const ConnectorDraft& draft);
    void loadPlugins();
    void showPlugins();
    void chooseCluster();
    void takeField(const QString& name, const QString& value);
    void commitField(const QString& name);
    void takeJson();
    void noteEdit(const ConnectorDraft::Config& before);
    void validate();
    void takeValidation();
    void showPlan();
    void showDraft();
    void showJson();
    void save();
    /// The validation with the editor's own errors, and without complaints about fields that the user has not reached.
    [[nodiscard]] models::connect::Validation shownValidation() const;

    shell::PageContext& m_context;
    changes::ChangeFlow* m_flow;
    models::changes::Poller* m_loader;
    models::changes::Poller* m_pluginLoader;
    models::changes::Poller* m_validator;
    ConnectorDraft m_draft;
    std::function<void(ConnectorDraft&)> m_prepare;
    QList<models::connect::Plugin> m_plugins;
    models::connect::Validation m_validation;
    ConnectorDraft::Config m_validated; ///< What the last validation was asked about.
    QSet<QString> m_repaired;           ///< These had errors, and were edited since.
    QString m_pluginProblem;
    QString m_validationProblem;
    QString m_jsonProblem;
    QString m_jsonText; ///< The JSON as it was last shown or read. The editor also signals when only its look changes.
    bool m_isValidating = false;
    bool m_showsMissing = false;
    bool m_wantsPlan = false;
    bool m_isFillingJson = false;

    widgets::StateStack* m_stack = nullptr;
    QFormLayout* m_head = nullptr;
    QComboBox* m_clusterBox = nullptr;
    QComboBox* m_pluginBox = nullptr;
    QComboBox* m_stateBox = nullptr;
    widgets::PlainLabel* m_problem = nullptr;
    widgets::SearchField* m_search = nullptr;
    QCheckBox* m_showsAll = nullptr;
    ConfigForm* m_form = nullptr;
    widgets::CodeEditor* m_json = nullptr;
};

} // namespace ui::connect
