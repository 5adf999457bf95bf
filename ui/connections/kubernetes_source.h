#pragma once
// Finds clusters with the user's kubectl: they choose a context, and then a listener, a user and the services to use.

#include "models/kubernetes/make_connection.h"
#include "ui/connections/cluster_source.h"

class QAction;
class QCheckBox;
class QComboBox;
class QFormLayout;
class QLineEdit;
class QVBoxLayout;

namespace ui::widgets {
class PlainLabel;
class StateStack;
} // namespace ui::widgets

namespace ui::connections {

/// The calls that run kubectl, on a worker. Tests of the layout replace them.
struct KubernetesCalls {
    std::function<decltype(models::kubernetes::listContexts)> listContexts = models::kubernetes::listContexts;
    std::function<decltype(models::kubernetes::findClusters)> findClusters = models::kubernetes::findClusters;
    std::function<decltype(models::kubernetes::makeConnection)> makeConnection = models::kubernetes::makeConnection;
};

class KubernetesSource : public ClusterSource {
    Q_OBJECT
public:
    /// It reads the contexts at once, which contacts no server.
    KubernetesSource(const KubernetesCalls& calls, QWidget* parent);

    [[nodiscard]] QWidget* searchForm() const override;
    [[nodiscard]] QWidget* choiceForm() const override { return m_choices; }
    [[nodiscard]] QString placeText() const override;
    [[nodiscard]] bool canSearch() const override { return !m_contexts.isEmpty(); }
    bool search() override;
    void select(int row) override;
    [[nodiscard]] bool canConnect() const override { return !m_cluster.listeners.isEmpty(); }
    void makeConnection() override;

private:
    void makeSearchForm(QWidget* parent);
    void makeChoiceForm(QWidget* parent);
    void readContexts();
    void takeContexts(const models::Result<QList<models::kubernetes::KubeContext>>& contexts);
    [[nodiscard]] ClusterListing listingOf(const models::kubernetes::Discovery& discovery) const;
    void showListener();

    const KubernetesCalls m_calls;
    PendingCall m_contextsCall;
    QList<models::kubernetes::KubeContext> m_contexts;
    QList<models::kubernetes::FoundCluster> m_clusters;
    models::kubernetes::FoundCluster m_cluster; ///< The selected one.

    widgets::StateStack* m_search = nullptr;
    QAction* m_reread = nullptr;
    QComboBox* m_context = nullptr;
    widgets::PlainLabel* m_server = nullptr;
    QLineEdit* m_namespace = nullptr;
    widgets::PlainLabel* m_problem = nullptr;

    QWidget* m_choices = nullptr;
    QFormLayout* m_form = nullptr;
    QComboBox* m_listener = nullptr;
    QComboBox* m_user = nullptr;
    QLineEdit* m_userName = nullptr; ///< It replaces m_user if the users cannot be listed.
    QWidget* m_serviceList = nullptr;
    QList<QCheckBox*> m_services;
    widgets::PlainLabel* m_note = nullptr;
};

} // namespace ui::connections
