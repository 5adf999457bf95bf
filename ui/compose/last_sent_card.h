#pragma once
// What was last sent to the cluster from this page. A row becomes a draft again, or opens the stored message.

#include "ui/compose/side_card.h"

namespace models {
struct PlainRow;
}
namespace models::compose {
struct HistoryEntry;
}

namespace ui::compose {

class Composer;
class FittedTable;
class Library;

class LastSentCard : public SideCard {
    Q_OBJECT
public:
    LastSentCard(Composer* composer, Library* library, QWidget* parent);
    /// The number of rows in view, unless the user has asked for more. The others scroll.
    void setRowsShown(int rows);

signals:
    void draftChosen(qint64 id);
    void messageChosen(const QString& topic, int partition, qint64 offset);

private:
    void refresh();
    void refreshNote();
    void refreshHeight();
    [[nodiscard]] models::PlainRow rowOf(const models::compose::HistoryEntry& sent) const;
    [[nodiscard]] const models::compose::HistoryEntry* find(const QString& key) const;
    void openMessage(const QString& key);

    Composer* m_composer;
    Library* m_library;
    QAction* m_more;
    FittedTable* m_table;
    int m_rowsShown = 1;
    bool m_showsMore = false;
};

} // namespace ui::compose
