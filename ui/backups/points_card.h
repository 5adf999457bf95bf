#pragma once
// The card at the top of the Backups page: which place is shown, its points, what they lack, and running work.

#include "ui/backups/point_strip.h"
#include "ui/widgets/card.h"

class QComboBox;
class QProgressBar;

namespace ui::backups {

class PointsCard : public widgets::Card {
    Q_OBJECT
public:
    /// `manage` are the actions of the menu beside the place.
    PointsCard(const QList<QAction*>& manage, QWidget* parent);

    [[nodiscard]] PointStrip* strip() const { return m_strip; }
    /// `places` has each place and its title.
    void setPlaces(const QList<std::pair<QString, QString>>& places, const QString& shown);
    /// An empty text removes it.
    void setRemark(const QString& text, theme::Tone tone);
    /// A negative share is unknown, and an empty text removes the bar.
    void setProgress(const QString& text, double share);

signals:
    void placeChosen(const QString& place);

private:
    class Remark;
    QList<std::pair<QString, QString>> m_titles;
    QComboBox* m_places;
    PointStrip* m_strip;
    Remark* m_remark;
    QWidget* m_progress;
    widgets::PlainLabel* m_progressText;
    QProgressBar* m_progressBar;
};

} // namespace ui::backups
