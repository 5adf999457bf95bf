#pragma once
// The inspector's tree as it is painted: section titles, fields, marks on masked ones, and Find and Copy on the row
// under the pointer. FieldTree makes its items.

#include <QTreeWidget>

namespace ui::messages {

class FieldTree;

class FieldView : public QTreeWidget {
    Q_OBJECT
public:
    enum class Offer { Column, Find, Copy };

    explicit FieldView(QWidget* parent = nullptr);
    [[nodiscard]] FieldTree* fields() const { return m_fields; }
    /// The buttons of a row, in the coordinates of the viewport.
    [[nodiscard]] QMap<Offer, QRect> offersOf(const QTreeWidgetItem* item) const;

protected:
    void drawRow(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;

private:
    [[nodiscard]] static QString textOf(Offer offer);
    [[nodiscard]] QRect rowRect(const QTreeWidgetItem* item) const;
    [[nodiscard]] std::optional<Offer> offerAt(const QPoint& position) const;
    /// Returns the left edge of the buttons.
    int drawOffers(QPainter* painter, const QTreeWidgetItem* item) const;

    FieldTree* m_fields;
    QPoint m_pointer{-1, -1};
};

} // namespace ui::messages
