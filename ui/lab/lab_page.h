#pragma once
// What the lab's pages share. A page polls its parts of the LabState while it is visible, and says why it shows
// nothing on a cluster that is remote, stopped or Apache Kafka's.

#include "models/lab/lab_action.h"
#include "models/lab/lab_state.h"
#include "models/localcluster/local_cluster_service.h"
#include "ui/shell/page.h"

namespace models::session {
class ClusterSession;
}
namespace models::changes {
class ChangeService;
}
namespace models::masking {
class ClusterMasks;
}
namespace ui::changes {
class ChangeFlow;
}
namespace ui::widgets {
class StateStack;
}

namespace ui::lab {

class LabForm;

/// The window's view of bytes, which belongs to another feature.
struct BytesView {
    QWidget* widget = nullptr;
    std::function<void(const QByteArray& bytes)> setBytes;
    std::function<void(qsizetype begin, qsizetype end)> light;
};

struct LabTools {
    models::session::ClusterSession* session = nullptr;
    models::changes::ChangeService* changes = nullptr;
    models::lab::LabState* lab = nullptr;
    const models::localcluster::LocalClusterService* local = nullptr;
    const models::masking::ClusterMasks* masks = nullptr;
    std::function<BytesView(QWidget* parent)> makeBytesView = {};
    /// Tests set it to receive the actions, which otherwise go to a ChangeFlow.
    std::function<void(const models::lab::LabAction&)> intercept = {};
};

/// Where the user pointed to add a fault.
struct FaultTarget {
    QList<int> brokers = {}, peers = {};
    QString client = {}; ///< A glob.
    qint64 pid = -1;
    bool operator==(const FaultTarget&) const = default;
};

class LabPage : public shell::Page {
    Q_OBJECT
public:
    using Part = models::lab::LabState::Part;
    using Kind = models::lab::LabAction::Kind;

    void open(const shell::Location& place) override;
    [[nodiscard]] shell::Location location() const override { return m_place; }
    [[nodiscard]] QStringList status() const override;
    [[nodiscard]] models::Certainty certainty() const override;
    /// Asks for what is due. The window's tick calls it while the page is visible.
    void poll();

protected:
    /// The page is loading until the first of its `parts` has arrived.
    LabPage(QString kind, QList<Part> parts, shell::PageContext& context, LabTools tools, QWidget* parent);
    void showEvent(QShowEvent* event) override;

    /// Shows what is known now. It is called often, so it must be quick.
    virtual void showContent() = 0;
    /// For the calls that only this page makes.
    virtual void pollMore() {}
    /// A page that has a use without a running lab returns true.
    [[nodiscard]] virtual bool worksWhileStopped() const { return false; }
    void updatePage();

    [[nodiscard]] QWidget* content() const { return m_content; }
    [[nodiscard]] const LabTools& tools() const { return m_tools; }
    [[nodiscard]] models::lab::LabState& lab() const { return *m_tools.lab; }
    [[nodiscard]] const models::lab::LabState::Content& known() const { return m_tools.lab->content(); }
    [[nodiscard]] std::optional<models::localcluster::LocalCluster> localCluster() const;
    [[nodiscard]] QList<int> brokerIds() const;
    /// Why the lab cannot be used now, or nothing.
    [[nodiscard]] QString refusal() const;
    /// The same, or `otherwise` unless `possible`.
    [[nodiscard]] QString refusalUnless(bool possible, const QString& otherwise) const;
    [[nodiscard]] bool isStale() const;
    /// The title and the description of the client that the place names, or "Traffic".
    [[nodiscard]] shell::PageHeader clientHeader() const;
    /// Whether the place names this client, or none.
    [[nodiscard]] bool isAbout(const QString& clientKey, const QString& clientName) const;
    /// What a place calls the client: its ID, or its key if several processes use that ID.
    [[nodiscard]] QString placeNameOf(const QString& clientKey, const QString& clientName) const;
    [[nodiscard]] shell::Location placeOf(const QString& kind, const QString& name = {}) const;
    /// An empty value removes the key.
    void setView(const QString& key, const QString& value);

    /// `spec` gets the page's kind as its context and as the prefix of its ID.
    shell::Action* addCommand(shell::ActionSpec spec);
    shell::Action* addFaultCommand();
    /// Leads to the same page without a client.
    shell::Action* addAllClientsCommand();
    void addFault(const FaultTarget& target);
    [[nodiscard]] models::lab::LabAction actionOf(Kind kind, const QStringList& words) const;
    /// A safe action is applied at once, and any other shows its plan.
    void start(const models::lab::LabAction& action, const std::function<void()>& done = {});
    /// Opens the form. It stays open, with the reason, until the action that `read` makes of it can be planned.
    void ask(LabForm* form, const QString& button, const std::function<models::lab::LabAction()>& read);
    void promptForChaos();
    /// Asks for a file name, and writes the text on a worker.
    void saveScript(const QString& text, const QString& suggestion, const std::function<void(const QString&)>& saved);

private:
    void showUnavailable();

    QString m_kind;
    QList<Part> m_parts;
    LabTools m_tools;
    changes::ChangeFlow* m_flow;
    QWidget* m_content;
    widgets::StateStack* m_stack;
    shell::Action* m_addFault = nullptr;
    shell::Action* m_allClients = nullptr;
    shell::Location m_place;
};

} // namespace ui::lab
