#pragma once
// A card beside the draft. In a narrow window it folds away, and its title and its note remain.

#include "ui/widgets/card.h"

#include <utility>

namespace ui::compose {

class SideCard : public widgets::Card {
    Q_OBJECT
public:
    SideCard(const QString& title, QWidget* parent)
        : Card(title, {}, parent) {
        keepNoteInHead();
    }

    /// A card that has nothing to say is left out, and so is its fold.
    [[nodiscard]] bool hasContent() const { return m_hasContent; }

signals:
    void hasContentChanged();
    void summaryChanged(const QString& summary);

protected:
    /// The note, which stays in view when the card is folded.
    void setSummary(const QString& summary) {
        setNote(summary);
        emit summaryChanged(summary);
    }
    void setHasContent(bool hasContent) {
        if (std::exchange(m_hasContent, hasContent) != hasContent)
            emit hasContentChanged();
    }

private:
    bool m_hasContent = true;
};

} // namespace ui::compose
