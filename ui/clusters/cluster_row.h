#pragma once
// One cluster's row. It is a button that opens the cluster, and it has another button where the user can help.

#include "ui/clusters/cluster_facts.h"
#include "ui/widgets/button.h"

#include <array>

namespace ui::widgets {
class Doubt;
}

namespace ui::clusters {

/// Where the cells of a row or of the line of titles lie, from left to right. A right-to-left window mirrors them.
struct Columns {
    explicit Columns(const QWidget* row);
    bool isNarrow = false; ///< There are no sparklines and no second lines.
    QRect name, state, spark, rate, behind, disk, review;
};

class ClusterRow : public widgets::Button {
    Q_OBJECT
public:
    /// `open` is run by a click on the row.
    ClusterRow(QAction* open, QWidget* parent);
    /// A long name is cut so that it differs from `allNames`.
    void setFacts(const ClusterFacts& facts, const QStringList& allNames);
    [[nodiscard]] const ClusterFacts& facts() const { return m_facts; }
    /// Messages a second, oldest first. NaN is a time that Samsa did not watch.
    void setTraffic(const QList<double>& rates);
    /// Puts the row and its parts after `before` in the order of the Tab key, and returns the last of them.
    QWidget* followInTabOrder(QWidget* before);
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override { return sizeHint(); }

signals:
    void remedyWanted(ui::clusters::Remedy remedy);
    void reviewWanted(); ///< The count of findings was clicked.

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    [[nodiscard]] QString description() const;
    [[nodiscard]] QRect mirrored(const QRect& box) const;
    /// The first or the second line of a cell. Without a second line, the first is in the middle.
    [[nodiscard]] QRect lineOf(const QRect& cell, int line, bool hasTwo) const;
    void placeParts();
    void placeDoubt(std::size_t index, const RowFigure& figure, const QRect& cell, Qt::Alignment alignment);
    void paintName(QPainter& painter, const Columns& columns) const;
    void paintState(QPainter& painter, QRect cell) const;
    void paintSpark(QPainter& painter, const QRect& cell) const;
    void paintFigure(QPainter& painter, const RowFigure& figure, const QRect& cell, Qt::Alignment alignment) const;
    void paintDiskBar(QPainter& painter, const QRect& cell) const;

    ClusterFacts m_facts;
    QStringList m_allNames;
    QList<double> m_traffic; ///< From 0 to 1.
    widgets::Button* m_remedy;
    std::array<widgets::Doubt*, 4> m_doubts;
};

} // namespace ui::clusters
