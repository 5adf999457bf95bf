#pragma once
// The differences between two clusters, with a row for each topic, subject or set of ACLs. Cells wrap instead of being
// cut, and each row that can be promoted ends in a link.

#include "models/state/cluster_comparison.h"
#include "ui/widgets/table_view.h"

namespace ui::state {

class ComparisonTable : public widgets::TableView {
    Q_OBJECT
public:
    explicit ComparisonTable(QWidget* parent);

    void setComparison(const models::state::ClusterComparison& comparison, const QString& targetName);
    /// Every word must occur in the row. A word with * or ? must match a whole name, such as test-*.
    void setFilter(const QString& text);
    [[nodiscard]] std::optional<models::state::ComparedItem> currentItem() const;
    [[nodiscard]] static QString keyOf(const models::state::ComparedItem& item);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    class Model;
    void fitRowsInSight();

    Model* m_model;
};

} // namespace ui::state
