#pragma once
// Chooses the period that a TimeAxis shows: the last 15 minutes, hour, 6 hours, day or week, the time since a moment,
// or a range of the past. While the user has zoomed or paused a chart, it shows "Range…".
//
//     auto* choice = new PeriodChoice(axis, this);
//     choice->setPeriod(place.view.value(u"period"_s));
//     connect(choice, &PeriodChoice::chosen, this, &Page::locationChanged);

#include <QPointer>
#include <QWidget>

class QComboBox;

namespace ui::widgets {
class Dialog;
class SegmentedChoice;
} // namespace ui::widgets

namespace ui::charts {

class TimeAxis;

class PeriodChoice : public QWidget {
    Q_OBJECT
public:
    /// Sets `axis` to the last 15 minutes. The axis must outlive the choice.
    explicit PeriodChoice(TimeAxis* axis, QWidget* parent = nullptr);

    /// Shows a drop-down instead of a row of choices.
    void setCompact(bool compact);
    /// "15min", "1h", "6h", "1d", "7d", "since-1800000000000", or a range: "1800000000000-1800003600000". The numbers
    /// are milliseconds since 1970. Links and saved tabs hold this text.
    [[nodiscard]] QString period() const { return m_period; }
    /// Ignores the current period, and any text that period() cannot return. It does not emit chosen().
    void setPeriod(const QString& period);
    /// The text of the period that begins then and follows the present.
    [[nodiscard]] static QString since(qint64 fromMs);

signals:
    void chosen(); ///< The user changed period().

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void choose(int index);
    void askForRange();
    void apply(const QString& period);
    void followAxis();
    void setRangeText(const QString& text);

    TimeAxis* m_axis;
    widgets::SegmentedChoice* m_row;
    QComboBox* m_dropDown;
    QPointer<widgets::Dialog> m_dialog;
    QString m_period;
};

} // namespace ui::charts
