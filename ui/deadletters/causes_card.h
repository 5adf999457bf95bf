#pragma once
// The headline of the page Dead letters, and the causes with the outcomes of their messages.

#include "ui/deadletters/dead_letter_tables.h"
#include "ui/widgets/card.h"

#include <QSet>

namespace ui::widgets {
class TableView;
}

namespace ui::deadletters {

/// Counts the messages that are open or have failed again. `isComplete` is false if dead letters may be missing.
QString headlineOf(const Listing& listing, bool isComplete);

class CausesCard : public widgets::Card {
    Q_OBJECT
public:
    explicit CausesCard(QWidget* parent);

    void setListing(const Listing& listing, bool isComplete);
    /// Indexes in Letters::groups.
    [[nodiscard]] QSet<int> selectedGroups() const;
    void selectGroup(int group);

signals:
    void selectionChanged();
    /// Other causes were selected, and not because the earlier ones have gone.
    void picked();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void styleCells();
    void fitTable();
    void notePick();

    widgets::PlainLabel* m_headline;
    CauseTable* m_causes;
    widgets::TableView* m_table;
    QStringList m_pickedKeys;
    qint64 m_largest = 1; ///< The number of messages that fills a bar.
};

} // namespace ui::deadletters
