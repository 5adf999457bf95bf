#pragma once
// What just happened, in the status bar: "Copied the address". It goes by itself after six seconds, unless it is bad
// news or offers something to do.

#include "ui/theme/theme.h"

#include <QWidget>
#include <functional>

class QTimer;

namespace ui::widgets {

class PlainLabel;

/// Child of the area it floats over; finds its place by itself. One notice at a time, the newest wins; an empty one
/// ends it.
class NoticeBar : public QWidget {
    Q_OBJECT
public:
    /// It lies within `strip`, at the lower edge of `over`. A notice of several lines lies above the strip.
    NoticeBar(QWidget* over, const QWidget* strip);
    void tell(const QString& text, theme::Tone tone, const QString& actionText = {}, std::function<void()> action = {});
    /// Adds a button that leads to what the last notice is about. Using it leaves the action on offer.
    void offerLink(const QString& text, std::function<void()> follow);
    /// The width at the end of the status bar that the notice leaves free if it can.
    void setEndMargin(int margin);

signals:
    void placed(const QRect& at); ///< in the area it floats over; empty: it went

protected:
    void paintEvent(QPaintEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void place();
    theme::Tone m_tone = theme::Tone::Neutral;
    PlainLabel* m_text;
    QAction* m_do;
    QWidget* m_doButton;
    std::function<void()> m_action;
    QAction* m_link;
    std::function<void()> m_follow;
    const QWidget* m_strip;
    QTimer* m_timer;
    int m_endMargin = 110;
};

} // namespace ui::widgets
