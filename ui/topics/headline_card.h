#pragma once
// The top of the Activity tab: what happened in the period, in a sentence and three figures.

#include "ui/topics/activity_figures.h"
#include "ui/widgets/card.h"

namespace ui::topics {

class HeadlineCard : public widgets::Card {
    Q_OBJECT
public:
    explicit HeadlineCard(QWidget* parent);

    /// `periodTitle` names the figure of the whole period: "Last 24 hours".
    void showActivity(const TopicActivity& activity, const QString& periodTitle, qint64 nowMs);
    /// Says why there is no activity, and shows no figures.
    void showWithout(const QString& headline, const QString& detail, const QString& periodTitle);
    /// Puts the figures below the headline.
    void setNarrow(bool isNarrow);

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    struct Figure {
        widgets::PlainLabel* title = nullptr;
        widgets::PlainLabel* value = nullptr;
        widgets::PlainLabel* note = nullptr;
        void set(const QString& valueText, const QString& noteText) const;
    };
    Figure addFigure(QBoxLayout* row, const QString& title);
    void setHeadline(const QString& headline, const QString& detail);
    /// The lines between the figures.
    [[nodiscard]] QList<QRect> dividers() const;

    QBoxLayout* m_layout;
    widgets::PlainLabel* m_headline;
    widgets::PlainLabel* m_detail;
    Figure m_last;
    Figure m_total;
    Figure m_kept;
    QList<QRect> m_paintedDividers;
};

} // namespace ui::topics
