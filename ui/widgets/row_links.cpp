#include "ui/widgets/row_links.h"

#include "models/base/snapshot_table_model.h"
#include "ui/widgets/table_view.h"

#include <QMouseEvent>

namespace ui::widgets {

namespace {

class RowLinks : public QObject {
public:
    explicit RowLinks(TableView* table)
        : QObject(table)
        , m_table(table) {
        table->installEventFilter(this);
        table->viewport()->installEventFilter(this);
        connect(table, &QAbstractItemView::clicked, this, [this](const QModelIndex& index) {
            if (!m_onlySelects)
                emit m_table->rowActivated(index.data(models::KeyRole).toString());
        });
    }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override {
        if (watched == m_table) {
            const bool isKey = event->type() == QEvent::KeyPress;
            m_hasUserChosen = m_hasUserChosen || (isKey && static_cast<QKeyEvent*>(event)->key() != Qt::Key_Control);
            return false;
        }
        const auto mouse = [event] { return static_cast<QMouseEvent*>(event); };
        switch (event->type()) {
        case QEvent::MouseButtonPress:
            m_onlySelects = mouse()->modifiers().testAnyFlags(Qt::ControlModifier | Qt::ShiftModifier);
            // The row that the table selected by itself must not slip into a bulk action.
            if (!std::exchange(m_hasUserChosen, true) && mouse()->modifiers() == Qt::ControlModifier &&
                m_table->selectedKeys().size() == 1)
                m_table->clearSelection();
            return false;
        case QEvent::MouseButtonDblClick: // Its first click has opened the row.
            m_onlySelects = true;
            return true;
        case QEvent::MouseMove:
            m_table->viewport()->setCursor(m_table->indexAt(mouse()->pos()).isValid() ? Qt::PointingHandCursor
                                                                                      : Qt::ArrowCursor);
            return false;
        default:
            return false;
        }
    }

private:
    TableView* m_table;
    bool m_onlySelects = false;
    bool m_hasUserChosen = false;
};

} // namespace

void openRowsByClick(TableView* table) {
    new RowLinks(table);
}

} // namespace ui::widgets
