#pragma once
// The page "Compare clusters": how this cluster differs from another one, from which it can take any row. The page's
// own cluster is always the target, so its lock, its audit log and its undo apply. Promoting to the other cluster
// therefore opens a tab of that one.

#include "models/state/cluster_comparison.h"
#include "ui/changes/polled_page.h"

class QCheckBox;

namespace ui::changes {
class SummaryCard;
}
namespace ui::widgets {
class ChoiceBox;
class SearchField;
} // namespace ui::widgets

namespace ui::state {

class ComparisonTable;

/// A Location's view has "source", "filter" and "same-names". With "promote", which is the key of an item, the page
/// offers that promotion once.
///
/// Only the list of clusters is polled. The comparison is made when the page is shown or refreshed, and after a change.
class ComparePage : public changes::PolledPage {
    Q_OBJECT
public:
    ComparePage(shell::PageContext& context, models::session::ClusterSession* session,
                models::changes::ChangeService* changes, QWidget* parent);

    void open(const shell::Location& place) override;
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] QWidget* firstFocus() override;

private:
    void addActions();
    void addCards();
    void showEvent(QShowEvent* event) override;
    void showAnswer(const models::operations::Answer& answer) override;
    void updateActions() override;
    void choose(const QString& source, bool sameNames);
    void showChoices();
    void compareAgain();
    void showComparison(const models::state::ClusterComparison& comparison);
    void showFailure(const models::Error& error);
    void promoteCurrent();
    void swapClusters();
    /// This page on the source, with this cluster as its source. It needs a comparison.
    [[nodiscard]] shell::Location swappedLocation() const;

    models::state::CompareOptions m_options;
    std::optional<models::state::ClusterComparison> m_comparison;
    QStringList m_others;
    QString m_promotedKey;
    bool m_isDue = false;
    models::changes::Poller* m_query;
    widgets::SearchField* m_search;
    changes::SummaryCard* m_summary = nullptr;
    widgets::ChoiceBox* m_source = nullptr;
    QCheckBox* m_sameNames = nullptr;
    widgets::StateStack* m_states = nullptr;
    ComparisonTable* m_table = nullptr;
    shell::Action* m_again = nullptr;
    shell::Action* m_swap = nullptr;
    shell::Action* m_promote = nullptr;
};

} // namespace ui::state
