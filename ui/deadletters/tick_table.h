#pragma once
// A table whose first column has a check box for each row, and one in its header for all rows. The model answers
// Qt::CheckStateRole for that column, and the owner changes the ticks. Space toggles the selected rows.

#include "ui/widgets/table_view.h"

class QCheckBox;

namespace ui::deadletters {

class TickTable : public widgets::TableView {
    Q_OBJECT
public:
    explicit TickTable(QWidget* parent);

    /// Call it after the ticks have changed. `all` is the state of the header's check box.
    void showTicks(Qt::CheckState all);

signals:
    void tickRequested(const QList<int>& sourceRows, bool ticked);
    void tickAllRequested(bool ticked);

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void updateGeometries() override;
    void scrollContentsBy(int dx, int dy) override;

private:
    [[nodiscard]] bool isTicked(int row) const;
    bool toggleAt(const QMouseEvent& event);
    void toggleSelected();
    void placeHeaderBox();

    QCheckBox* m_all = nullptr;
    Qt::CheckState m_allState = Qt::Unchecked;
};

} // namespace ui::deadletters
