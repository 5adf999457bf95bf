#include "ui/topics/headline_card.h"

#include "models/base/format.h"
#include "models/base/time_zone.h"
#include "ui/widgets/label.h"

#include <QEvent>
#include <QPainter>

namespace ui::topics {

namespace format = models::format;
using theme::Face;
using theme::Ink;
using widgets::PlainLabel;

namespace {

constexpr int kFigureGap = 36;
constexpr int kFigureWidthMin = 112;

QString retentionText(qint64 retentionMs) {
    if (retentionMs < 0)
        return HeadlineCard::tr("no time limit");
    return retentionMs == 0 ? HeadlineCard::tr("unknown") : format::duration(retentionMs);
}

QString oldestText(qint64 firstMessageMs) {
    if (firstMessageMs < 0)
        return {};
    const QDateTime first = models::zone::at(firstMessageMs);
    const QDate today = models::zone::today();
    return HeadlineCard::tr("oldest is from %1")
        .arg(first.date() == today ? first.toString(u"HH:mm")
                                   : format::day(first.date(), first.date().year() != today.year()));
}

} // namespace

HeadlineCard::HeadlineCard(QWidget* parent)
    : Card(parent)
    , m_layout(new QBoxLayout(QBoxLayout::LeftToRight))
    , m_headline(new PlainLabel({}, this, Face::Title))
    , m_detail(new PlainLabel({}, this, Face::Text, Ink::Secondary)) {
    setAccessibleName(tr("Summary"));
    auto* words = new QVBoxLayout;
    words->setSpacing(4);
    words->addStretch();
    for (auto* label : {m_headline, m_detail}) {
        label->setWordWrap(true);
        words->addWidget(label);
    }
    words->addStretch();
    auto* figures = new QHBoxLayout;
    figures->setSpacing(kFigureGap);
    m_last = addFigure(figures, tr("Newest timestamp"));
    m_total = addFigure(figures, {});
    m_kept = addFigure(figures, tr("Kept for"));
    m_layout->addLayout(words, 1);
    m_layout->addLayout(figures);
    body()->addLayout(m_layout);
    setNarrow(false);
}

HeadlineCard::Figure HeadlineCard::addFigure(QBoxLayout* row, const QString& title) {
    const Figure figure{new PlainLabel(title, this, Face::Small, Ink::Secondary),
                        new PlainLabel({}, this, Face::Figure), new PlainLabel({}, this, Face::Small, Ink::Secondary)};
    auto* column = new QVBoxLayout;
    column->setSpacing(0);
    column->addStrut(theme::scaled(this, kFigureWidthMin));
    column->addStretch();
    for (auto* label : {figure.title, figure.value, figure.note})
        column->addWidget(label->shrinkable());
    column->addStretch();
    row->addLayout(column);
    return figure;
}

void HeadlineCard::Figure::set(const QString& valueText, const QString& noteText) const {
    value->setText(valueText);
    note->setText(noteText);
}

void HeadlineCard::setNarrow(bool isNarrow) {
    m_layout->setDirection(isNarrow ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    m_layout->setSpacing(isNarrow ? theme::kGap : kFigureGap);
}

void HeadlineCard::setHeadline(const QString& headline, const QString& detail) {
    m_headline->setText(headline);
    m_detail->setText(detail);
    m_detail->setVisible(!detail.isEmpty());
}

void HeadlineCard::showActivity(const TopicActivity& activity, const QString& periodTitle, qint64 nowMs) {
    setHeadline(activity.headline, activity.detail);
    if (activity.lastMessageMs >= 0) {
        const QString age = lastMessageText(activity, activity.lastMessageMs, nowMs);
        const QString moment = charts::momentLabel(activity.lastMessageMs, nowMs);
        m_last.set(age, age == moment ? tr("as of %1").arg(charts::momentLabel(activity.readMs, nowMs)) : moment);
    } else if (activity.isEmpty) {
        m_last.set(tr("none", "last message"), tr("the topic is empty"));
    } else if (const qint64 newestMs = newestKnownMessageMs(activity); newestMs >= 0) {
        m_last.set(lastMessageText(activity, newestMs, nowMs), tr("or later", "last message"));
    } else {
        m_last.set(tr("unknown"), {});
    }
    m_total.title->setText(periodTitle);
    m_total.set(amountOf(activity, allSteps(activity)).text(), weekBeforeText(activity, allSteps(activity)));
    m_kept.set(retentionText(activity.retentionMs), oldestText(activity.firstMessageMs));
}

void HeadlineCard::showWithout(const QString& headline, const QString& detail, const QString& periodTitle) {
    setHeadline(headline, detail);
    m_total.title->setText(periodTitle);
    for (const Figure& figure : {m_last, m_total, m_kept})
        figure.set(format::count(-1), {});
}

QList<QRect> HeadlineCard::dividers() const {
    QList<QRect> lines;
    for (const Figure& figure : {m_last, m_total, m_kept}) {
        const QRect area = figure.title->geometry() | figure.note->geometry();
        const int x = isRightToLeft() ? area.right() + kFigureGap / 2 : area.left() - kFigureGap / 2;
        if (x > 0 && x < width())
            lines.append({x, area.top(), 1, area.height()});
    }
    return lines;
}

bool HeadlineCard::event(QEvent* event) {
    if (event->type() == QEvent::LayoutRequest && dividers() != m_paintedDividers)
        update();
    return Card::event(event);
}

void HeadlineCard::paintEvent(QPaintEvent* event) {
    Card::paintEvent(event);
    QPainter painter(this);
    m_paintedDividers = dividers();
    for (const QRect& line : std::as_const(m_paintedDividers))
        painter.fillRect(line, theme::of(this).line);
}

} // namespace ui::topics
