#pragma once
// Finds clusters in Kubernetes or at a provider, and makes a connection to the one that the user picks. It has two
// steps, the source's form and the list, and it saves no connection.

#include "ui/connections/kubernetes_source.h"
#include "ui/widgets/dialog.h"

class QListWidget;

namespace models::secrets {
class SecretService;
}

namespace ui::widgets {
class PlainTableView;
class SearchField;
} // namespace ui::widgets

namespace ui::connections {

class FindClustersDialog : public widgets::Dialog {
    Q_OBJECT
public:
    /// `secrets` outlives the dialog.
    FindClustersDialog(models::secrets::SecretService* secrets, QWidget* parent, const KubernetesCalls& calls = {});
    ~FindClustersDialog() override;

signals:
    /// The dialog has closed by then.
    void found(const models::discovery::FoundConnection& connection);

private:
    enum class Step { Form, Searching, List, Connecting };
    QWidget* makeListPage();
    ClusterSource* makeSource(int index);
    void showSource(int index);
    void showForm();
    void search();
    void showListing(const models::Result<ClusterListing>& listing);
    void makeTable(const ClusterListing& listing);
    void followSelection();
    void proceed();
    void goBack();
    void takeConnection(const models::Result<models::discovery::FoundConnection>& connection);
    void refresh();

    models::secrets::SecretService* m_secrets;
    const KubernetesCalls m_calls;
    QHash<int, ClusterSource*> m_sources; ///< By their row in m_places. Each is created when it is first shown.
    ClusterSource* m_source = nullptr;
    Step m_step = Step::Form;
    QString m_selectedKey;

    QListWidget* m_places;
    widgets::PlainLabel* m_heading;
    QVBoxLayout* m_forms;
    widgets::StateStack* m_list = nullptr;
    QVBoxLayout* m_tableSlot = nullptr;
    QVBoxLayout* m_choiceSlot = nullptr;
    widgets::SearchField* m_filter = nullptr;
    widgets::PlainTableView* m_table = nullptr;
    widgets::PlainLabel* m_gaps = nullptr;
    widgets::PlainLabel* m_problem;
    QAction* m_searchAgain;
    QAction* m_changeSearch;
    QAction* m_stop;
    QAction* m_back;
    QAction* m_proceed;
};

} // namespace ui::connections
