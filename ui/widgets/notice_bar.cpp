#include "ui/widgets/notice_bar.h"

#include "ui/theme/style.h"
#include "ui/widgets/accessible.h"
#include "ui/widgets/button.h"
#include "ui/widgets/label.h"
#include "ui/widgets/pill.h"

#include <QAccessible>
#include <QEvent>
#include <QHBoxLayout>
#include <QPainter>
#include <QStyle>
#include <QTimer>

namespace ui::widgets {
namespace {

/// Breaks the label into as few lines as its text needs at `width`. Beyond the limit, the tooltip has the rest.
void wrap(PlainLabel& label, int width) {
    constexpr int kLinesMax = 4;
    const int needed = label.lines(0)->heightForWidth(width);
    int lines = 2;
    while (label.lines(lines)->sizeHint().height() < needed && lines < kLinesMax)
        ++lines;
}

} // namespace

NoticeBar::NoticeBar(QWidget* over, const QWidget* strip)
    : QWidget(over)
    , m_strip(strip) {
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(28, 0, 0, 0);
    layout->setSpacing(theme::kGap);
    m_text = new PlainLabel({}, this);
    m_do = localAction(this, QString(), [this] {
        hide();
        if (const auto action = m_action) // It may show another notice, which replaces m_action.
            action();
    });
    m_link = localAction(this, QString(), [this] {
        m_link->setVisible(false);
        m_action ? place() : hide();
        std::exchange(m_follow, {})();
    });
    auto* link = (new Button(m_link, theme::ButtonKind::Normal, this))->small();
    m_link->setVisible(false);
    m_doButton = (new Button(m_do, theme::ButtonKind::Normal, this))->small();
    auto* close = (new Button(localAction(this, tr("Close"), [this] { hide(); }), theme::ButtonKind::Quiet, this))->small();
    layout->addWidget(m_text, 1);
    layout->addWidget(link);
    layout->addWidget(m_doButton);
    layout->addWidget(close);
    m_timer = new QTimer(this);
    m_timer->setSingleShot(true);
    m_timer->setInterval(6000);
    connect(m_timer, &QTimer::timeout, this, [this] {
        if (underMouse())
            m_timer->start();
        else
            hide();
    });
    setAccessibleRole(this, QAccessible::AlertMessage);
    over->installEventFilter(this);
    hide();
}

void NoticeBar::tell(const QString& text, theme::Tone tone, const QString& actionText, std::function<void()> action) {
    if (text.isEmpty())
        return hide();
    m_tone = tone;
    m_text->setText(text);
    m_action = std::move(action);
    m_do->setText(actionText.isEmpty() ? tr("Show") : actionText);
    m_doButton->setVisible(m_action != nullptr);
    m_link->setVisible(false);
    setAccessibleName(text);
    layout()->activate();
    show();
    place();
    raise();
    update(); // one that stands already says something else now, by its dot, too
    if (tone == theme::Tone::Bad || m_action) // an Undo must not slip away
        m_timer->stop();
    else
        m_timer->start();
    QAccessibleEvent told(this, QAccessible::Alert);
    QAccessible::updateAccessibility(&told);
}

void NoticeBar::offerLink(const QString& text, std::function<void()> follow) {
    if (isHidden())
        return;
    m_follow = std::move(follow);
    m_link->setText(QString(text).replace(u'&', QStringLiteral("&&")));
    m_link->setVisible(true);
    m_timer->stop();
    place();
}

void NoticeBar::setEndMargin(int margin) {
    if (std::exchange(m_endMargin, margin) != margin && isVisible())
        place();
}

void NoticeBar::place() {
    m_text->lines(0)->setWordWrap(false);
    const int wanted = sizeHint().width();
    constexpr int kWidthMin = 300;
    const int widthInStrip = std::max(kWidthMin, parentWidget()->width() - m_endMargin - 16);
    // A failure ends with what to do about it, so it may cover the page rather than be cut.
    const bool wraps = m_tone == theme::Tone::Bad && wanted > widthInStrip;
    const int width = std::min({std::max(kWidthMin, wanted), widthInStrip, parentWidget()->width() - 32});
    if (wraps)
        wrap(*m_text, m_text->sizeHint().width() - (wanted - width));
    const int height = sizeHint().height() + (wraps ? theme::kGap : 0);
    // One line lies within the status bar, where it covers nothing that can be pressed.
    const int strip = m_strip->sizeHint().height();
    const int below = wraps ? strip + theme::kGap : (strip - height) / 2;
    const int end = std::min(m_endMargin, parentWidget()->width() - width - 16);
    const QRect at(parentWidget()->width() - width - end, parentWidget()->height() - height - below, width, height);
    setGeometry(QStyle::visualRect(layoutDirection(), parentWidget()->rect(), at));
    emit placed(wraps ? QRect() : geometry());
}

void NoticeBar::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    emit placed({});
}

bool NoticeBar::eventFilter(QObject* watched, QEvent* event) {
    if (watched == parent() && event->type() == QEvent::Resize && isVisible())
        place();
    return QWidget::eventFilter(watched, event);
}

void NoticeBar::paintEvent(QPaintEvent*) {
    const theme::Theme& t = theme::of(this);
    QPainter painter(this);
    theme::drawBox(&painter, rect(), t.toneBg(m_tone), m_tone == theme::Tone::Bad ? t.bad : QColor(), theme::kRadius);
    drawDot(&painter, QPointF(layoutDirection() == Qt::RightToLeft ? width() - 16 : 16, height() / 2.0), m_tone, false, t);
}

} // namespace ui::widgets
