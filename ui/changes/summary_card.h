#pragma once
// The first card of a page: its verdict in words, with the figures beside it or, in a narrow window, below it.

#include "models/base/summary.h"
#include "ui/widgets/card.h"

namespace ui::widgets {
class DoubtedLabel;
}

namespace ui::changes {

class SummaryCard : public widgets::Card {
public:
    SummaryCard(const QString& name, QWidget* parent);
    void setSummary(const models::Summary& summary);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    struct FigureLabels {
        QWidget* column;
        QWidget* line;
        widgets::PlainLabel* title;
        widgets::DoubtedLabel* value;
        widgets::PlainLabel* detail;
    };
    void addFigure();
    void arrange();

    models::Summary m_summary;
    QBoxLayout* m_halves;
    QHBoxLayout* m_figureRow;
    widgets::DoubtedLabel* m_headline;
    widgets::PlainLabel* m_sentences;
    QList<FigureLabels> m_figures; ///< Those that the summary does not need are hidden.
};

} // namespace ui::changes
