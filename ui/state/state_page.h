#pragma once
// The page "State as code": exports a cluster's state, compares it with a file and applies that, and starts a local
// cluster like it.

#include "ui/state/local_copy.h"

#include <QCoreApplication>

class QStackedWidget;
class QTimer;

namespace ui::changes {
class ChangeFlow;
class SummaryCard;
} // namespace ui::changes
namespace ui::widgets {
class SegmentedChoice;
}

namespace ui::state {

class CompareView;
class ExportView;
class ScopeFields;

/// A Location's view has "show" ("compare" or nothing), "format", "kinds" and "prefixes". The file's path is only in
/// the tab's state, so that a link cannot make the page read a file.
class StatePage : public shell::Page {
    Q_DECLARE_TR_FUNCTIONS(StatePage)
public:
    StatePage(shell::PageContext& context, models::changes::ChangeService* changes, LocalClusters local,
              QWidget* parent);

    void open(const shell::Location& place) override;
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] shell::Location location() const override;
    [[nodiscard]] QWidget* firstFocus() override;

    /// Shows how the cluster differs from this file.
    void compareWith(const QString& path);

protected:
    void showEvent(QShowEvent* event) override;
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override;

private:
    void addActions();
    [[nodiscard]] bool isComparing() const;
    void showComparison(bool on);
    /// Drops what is shown, and reads it again after a pause for further keys.
    void reload();
    void loadIfDue();
    void showFindings();
    void updateActions();
    void chooseFile();
    void startLocalCopy();
    void offerLocalCluster(const models::state::ClusterState& state);

    models::changes::ChangeService* m_changes;
    LocalClusters m_local;
    changes::ChangeFlow* m_flow;
    QTimer* m_typing;
    widgets::SegmentedChoice* m_mode;
    changes::SummaryCard* m_summary;
    ScopeFields* m_scope;
    QStackedWidget* m_views;
    ExportView* m_export = nullptr;
    CompareView* m_compare = nullptr;
    shell::Action* m_reload = nullptr;
    shell::Action* m_save = nullptr;
    shell::Action* m_copy = nullptr;
    shell::Action* m_open = nullptr;
    shell::Action* m_apply = nullptr;
    shell::Action* m_startLocal = nullptr;
    bool m_isDue = true;
    bool m_isReadingForCopy = false;
};

} // namespace ui::state
