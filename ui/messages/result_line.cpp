#include "ui/messages/result_line.h"

#include "ui/messages/search_histogram.h"
#include "ui/theme/icons.h"
#include "ui/widgets/button.h"
#include "ui/widgets/doubt.h"

#include <QBoxLayout>
#include <QPainter>
#include <QStyle>

namespace ui::messages {

ResultLine::ResultLine(QWidget* parent)
    : QWidget(parent)
    , m_line(new QHBoxLayout)
    , m_count(new widgets::PlainLabel({}, this, theme::Face::SmallStrong, theme::Ink::Accent))
    , m_sentence(new widgets::DoubtedLabel(this, theme::Face::Small, theme::Ink::Secondary))
    , m_notes(new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary))
    , m_histogram(new SearchHistogram(this)) {
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 1, 0, 1);
    column->setSpacing(0);
    m_line->setContentsMargins(11, 0, 4, 0);
    m_line->setSpacing(3);
    m_line->addStrut(24);
    m_count->setElide(Qt::ElideNone);
    m_line->addWidget(m_count);
    m_sentence->setWordWrap(true);
    m_line->addWidget(m_sentence, 1);
    column->addLayout(m_line);
    m_notes->setWordWrap(true);
    auto* notes = new QHBoxLayout;
    notes->setContentsMargins(11, 0, 11, 2);
    notes->addWidget(m_notes);
    column->addLayout(notes);
    column->addWidget(m_histogram);
    m_notes->hide();
    m_histogram->hide();
}

void ResultLine::setText(const ResultText& text) {
    m_count->setText(text.count);
    m_count->setInk(text.isAlarming ? theme::Ink::Warn : theme::Ink::Accent);
    m_count->setVisible(!text.count.isEmpty());
    m_sentence->set(text.sentence, text.doubt, text.doubtedPart);
    m_notes->setText(text.notes.join(u' '));
    m_notes->setInk(text.isAlarming ? theme::Ink::Bad : theme::Ink::Secondary);
    m_notes->setVisible(!text.notes.isEmpty());
}

QString ResultLine::text() const {
    return QStringList{m_count->text(), m_sentence->text(), m_notes->text()}.join(u' ').trimmed();
}

void ResultLine::setProgress(double share) {
    if (std::exchange(m_share, share) != share)
        update(0, height() - 2, width(), 2);
}

QWidget* ResultLine::addButton(QAction* action, const QString& text, theme::ButtonKind kind) {
    auto* button = (new widgets::Button(action, text, kind, this))->small();
    m_line->addWidget(button);
    return button;
}

QWidget* ResultLine::addShrinkingButton(QAction* action, const QString& text, const QString& icon) {
    auto* both = new QWidget(this);
    auto* row = new QHBoxLayout(both);
    row->setContentsMargins({});
    auto* wide = (new widgets::Button(action, text, theme::ButtonKind::Quiet, both))->small();
    auto* narrow = (new widgets::Button(action, QStringLiteral(" "), theme::ButtonKind::Quiet, both))->small();
    narrow->setIcon(theme::icon(icon));
    narrow->hide();
    row->addWidget(wide);
    row->addWidget(narrow);
    m_shrinking.emplaceBack(wide, narrow);
    m_line->addWidget(both);
    return both;
}

void ResultLine::resizeEvent(QResizeEvent*) {
    constexpr int kWideEnough = 800;
    const bool isWide = width() >= kWideEnough * theme::of(this).textScale;
    for (const auto& [wide, narrow] : std::as_const(m_shrinking)) {
        // The parent's layout is still running with this line's old height, so it needs another pass.
        if (wide->isHidden() == isWide)
            QMetaObject::invokeMethod(this, &QWidget::updateGeometry, Qt::QueuedConnection);
        wide->setVisible(isWide);
        narrow->setVisible(!isWide);
    }
}

void ResultLine::paintEvent(QPaintEvent*) {
    const theme::Theme& theme = theme::of(this);
    QPainter painter(this);
    painter.fillRect(0, height() - 1, width(), 1, theme.line);
    if (m_share >= 0)
        painter.fillRect(
            QStyle::visualRect(layoutDirection(), rect(), {0, height() - 2, static_cast<int>(width() * m_share), 2}),
            theme.accent);
}

} // namespace ui::messages
