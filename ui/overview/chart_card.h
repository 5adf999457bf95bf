#pragma once
// One chart of the overview, with a line for each of five entities and a gray line for all others. If only one
// other remains, the sixth line has its name.

#include "ui/charts/time_chart.h"
#include "ui/widgets/card.h"

class QMenu;

namespace models::series {
class Ranking;
}

namespace ui::widgets {
class DoubtedLabel;
}

namespace ui::overview {

class ChartCard : public widgets::Card {
    Q_OBJECT
public:
    /// What the lines are chosen from.
    struct Entities {
        models::series::Quantity quantity;
        models::series::Scope scope;
        QStringList current = {};  ///< Those that exist now. Deleted ones count too, if they have values in the period.
        QStringList troubled = {}; ///< They get the first lines.
        QStringList leftOut = {};  ///< They are drawn only if there are no others.
        /// These get the lines that are left while the watched time tells too little. The likeliest comes first.
        QStringList likely = {};
    };

    ChartCard(const models::series::MetricsStore* store, charts::TimeAxis* axis, QWidget* parent);

    /// `choice` is the text of the button that opens choices().
    void setTitles(const QString& title, charts::Unit unit, const QString& choice);
    void showEntities(const Entities& entities);
    /// While the past is being read, lines give way only to problems.
    void setReadingPast(bool isReading);
    /// The entities that have a line of this quantity and scope.
    [[nodiscard]] QStringList drawn(models::series::Quantity quantity, models::series::Scope scope) const;
    [[nodiscard]] QMenu* choices() const { return m_choices; }
    [[nodiscard]] charts::TimeChart* chart() const { return m_chart; }

signals:
    void rankingChanged(); ///< The lines should be chosen again.

private:
    [[nodiscard]] double peakOf(const models::series::SeriesKey& key) const;
    void showLeftOut(const QStringList& names);
    [[nodiscard]] QStringList chooseEntities(const Entities& entities, QStringList ranked);

    const models::series::MetricsStore* m_store;
    charts::TimeAxis* m_axis;
    models::series::Ranking* m_ranking;
    charts::TimeChart* m_chart;
    QMenu* m_choices;
    QAction* m_openChoices;
    widgets::DoubtedLabel* m_leftOut;
    QString m_onlyOther; ///< It has a line because no other remained, and not because it was chosen.
    qint64 m_chosenForSpanMs = 0;
    bool m_isReadingPast = false;
};

} // namespace ui::overview
