#pragma once
// The values that the draft's key has held, below the draft itself.

#include "ui/compose/side_card.h"

namespace models {
struct PlainTable;
}

namespace ui::compose {

class Composer;
class FittedTable;
class KeyWatch;

class KeyPastCard : public SideCard {
    Q_OBJECT
public:
    KeyPastCard(Composer* composer, KeyWatch* keyWatch, QWidget* parent);

signals:
    void editRequested(int partition, qint64 offset);
    void messageChosen(const QString& topic, int partition, qint64 offset);

private:
    void refresh();
    [[nodiscard]] models::PlainTable table() const;
    [[nodiscard]] QString emptyText() const;
    [[nodiscard]] QString footText() const;
    [[nodiscard]] bool isDeleting() const;

    Composer* m_composer;
    KeyWatch* m_keyWatch;
    QAction* m_edit;
    QAction* m_lookFurther;
    FittedTable* m_table;
    widgets::PlainLabel* m_foot;
};

} // namespace ui::compose
