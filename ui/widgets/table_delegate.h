#pragma once
// Paints the cells of a TableView: hairlines, tint over the whole row, numbers to the right, pills, dots, small lines and bars.

#include "ui/theme/theme.h"

#include <QStyledItemDelegate>
#include <optional>

namespace ui::widgets {

class TableView;
struct StackPart;

class TableDelegate : public QStyledItemDelegate {
    Q_OBJECT
public:
    static constexpr int kCellPad = 10; ///< between a cell's edge and its text
    explicit TableDelegate(TableView* view);
    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;
    bool helpEvent(QHelpEvent* event, QAbstractItemView* view, const QStyleOptionViewItem& option, const QModelIndex& index) override;
    /// The width at which a cell of the view's source is not cut. It is empty for a picture, which takes any width.
    [[nodiscard]] std::optional<int> neededWidth(const QModelIndex& sourceIndex) const;

private:
    TableView* m_view;
};

/// A bar of parts side by side, what is left of it empty; `mirrored`: from the right.
void drawStack(QPainter* painter, const QRectF& box, const QList<StackPart>& parts, const theme::Theme& theme, bool mirrored);
/// A small line of values 0..1 without axes; NaN is a gap.
void drawSpark(QPainter* painter, const QRectF& box, const QList<double>& values, const QColor& colour);

} // namespace ui::widgets
