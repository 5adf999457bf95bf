#pragma once
// The first screen: connect to a cluster, try the sample, or start an empty cluster. No choice is the primary one.

#include "models/localcluster/local_cluster_service.h"
#include "ui/shell/page.h"

#include <functional>

class QBoxLayout;
class QLineEdit;

namespace ui::widgets {
class PlainLabel;
}

namespace app::desktop {

/// What the window does for the page.
struct WelcomeChoices {
    std::function<void(const QString& pasted, bool production)> connect;
    std::function<void(const models::localcluster::StartOptions& options)> start;
    std::function<void(const models::localcluster::StartOptions& proposal)> startByForm;
};

class WelcomePage : public ui::shell::Page {
    Q_OBJECT
public:
    WelcomePage(ui::shell::PageContext& context, const models::localcluster::LocalClusterService& local,
                WelcomeChoices choices, QWidget* parent);
    void open(const ui::shell::Location&) override;
    [[nodiscard]] ui::shell::PageHeader header() const override { return {tr("Welcome")}; }
    [[nodiscard]] ui::shell::Location location() const override { return {{}, QStringLiteral("welcome"), {}, {}}; }
    [[nodiscard]] QWidget* firstFocus() override { return m_box; }

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    /// Returns the layout of the card's content.
    QBoxLayout* addCard(const QString& icon, const QString& title, const QString& text);
    void addConnectCard();
    void addSampleCard();
    void addClusterCard();
    void checkName();
    [[nodiscard]] QSet<QString> takenNames() const;

    const models::localcluster::LocalClusterService& m_local;
    const WelcomeChoices m_choices;
    QWidget* m_content;
    QBoxLayout* m_cards;
    QWidget* m_box = nullptr;
    QLineEdit* m_name = nullptr;
    ui::widgets::PlainLabel* m_nameProblem = nullptr;
    QAction* m_start = nullptr;
};

} // namespace app::desktop
