#pragma once
// A card beside the draft. In a narrow window it folds away, and its title and its note remain.

#include "ui/widgets/card.h"

namespace ui::compose {

class SideCard : public widgets::Card {
    Q_OBJECT
public:
    SideCard(const QString& title, QWidget* parent)
        : Card(title, {}, parent) {
        keepNoteInHead();
    }

signals:
    void summaryChanged(const QString& summary);

protected:
    /// The note, which stays in view when the card is folded.
    void setSummary(const QString& summary) {
        setNote(summary);
        emit summaryChanged(summary);
    }
};

} // namespace ui::compose
