#include "ui/review/finding_row.h"

#include "models/review/review_report.h"
#include "ui/shell/pieces.h"
#include "ui/theme/icons.h"
#include "ui/theme/style.h"
#include "ui/theme/text_line.h"
#include "ui/widgets/doubt.h"

#include <QBoxLayout>
#include <QKeyEvent>
#include <QPainter>

namespace ui::review {

using namespace Qt::StringLiterals;
using models::review::Severity;

namespace {

constexpr int kRowPadding = 9;
constexpr int kChevronSize = 12;

shell::PieceLine severityLine(Severity severity, bool warns, const theme::Theme& t) {
    return {{shell::Piece::icon(warns ? u"warning"_s : QString(), t.warn),
             shell::Piece::text(titleOf(severity), warns ? theme::Face::Medium : theme::Face::Text,
                                warns ? t.warn : t.ink2)},
            6,
            0};
}

/// The subjects as the sentence spells them, which may begin with a capital letter.
QStringList subjectsInSentence(const models::review::Finding& finding) {
    QStringList names;
    for (const QString& subject : finding.subjects) {
        if (finding.sentence.contains(subject))
            names.append(subject);
        else if (finding.sentence.startsWith(subject, Qt::CaseInsensitive))
            names.append(finding.sentence.left(subject.size()));
    }
    return names;
}

} // namespace

int sentenceIndentOf(const QWidget* widget) {
    const theme::Theme& t = theme::of(widget);
    int widest = theme::scaled(widget, 80);
    for (const Severity severity : {Severity::Minor, Severity::Moderate, Severity::Severe})
        widest = std::max(widest, severityLine(severity, severity == Severity::Severe, t).width(t));
    return kListMargin + widest + theme::kPad;
}

FindingRow::FindingRow(const models::review::Finding& finding, const shell::ClusterNames& names, QAction* choose,
                       QWidget* parent)
    : Button(choose, theme::ButtonKind::Quiet, parent)
    , m_id(finding.id())
    , m_severity(finding.severity)
    , m_warns(finding.severity == Severity::Severe && !finding.isAccepted())
    , m_sentence(new shell::SentenceLabel(this)) {
    choose->setParent(this);
    setAttribute(Qt::WA_Hover);
    setCursor(Qt::PointingHandCursor);
    setCheckable(true);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    setAccessibleName(tr("%1: %2").arg(titleOf(finding.severity), finding.sentence));
    setAccessibleDescription(doubtOf(finding));
    m_sentence->set(finding.sentence, subjectsInSentence(finding), names);
    m_sentence->setDoubt(doubtOf(finding), finding.doubted);
    (new QHBoxLayout(this))->addWidget(m_sentence);
    fitMargins();
}

void FindingRow::fitMargins() {
    const int start = sentenceIndentOf(this), end = 2 * kListMargin + theme::scaled(this, kChevronSize);
    layout()->setContentsMargins(isRightToLeft() ? end : start, kRowPadding, isRightToLeft() ? start : end,
                                 kRowPadding);
}

void FindingRow::changeEvent(QEvent* event) {
    Button::changeEvent(event);
    if (layout() != nullptr)
        fitMargins();
}

QSize FindingRow::sizeHint() const {
    return {sentenceIndentOf(this), theme::of(this).rowHeight()};
}

void FindingRow::setChosen(bool isChosen, bool opensBelow) {
    m_opensBelow = opensBelow;
    setChecked(isChosen);
    update();
}

QWidget* FindingRow::doubt() const {
    return m_sentence->findChild<widgets::Doubt*>();
}

void FindingRow::setTabStop(bool isTabStop) {
    setFocusPolicy(isTabStop ? Qt::StrongFocus : Qt::ClickFocus);
    doubt()->setFocusPolicy(isTabStop ? Qt::TabFocus : Qt::NoFocus);
}

void FindingRow::keyPressEvent(QKeyEvent* event) {
    const int key = event->key();
    if (key == Qt::Key_Up || key == Qt::Key_Down || key == Qt::Key_Home || key == Qt::Key_End)
        emit navigated(key);
    else
        Button::keyPressEvent(event);
}

void FindingRow::paintEvent(QPaintEvent*) {
    const theme::Theme& t = theme::of(this);
    QPainter painter(this);
    if (isChecked() || underMouse())
        painter.fillRect(rect(), isChecked() ? t.select : theme::mix(t.ink, t.panel, 0.04));
    const int firstLine = std::min(height(), QFontMetrics(t.font(theme::Face::Text)).height() + 2 * kRowPadding);
    const auto mirrored = [this](const QRect& box) { return QStyle::visualRect(layoutDirection(), rect(), box); };
    severityLine(m_severity, m_warns, t)
        .paint(&painter, mirrored({kListMargin, 0, sentenceIndentOf(this) - kListMargin, firstLine}), layoutDirection(),
               t);
    if (isChecked() || m_opensBelow) {
        const int size = theme::scaled(this, kChevronSize);
        const QString sideways = isRightToLeft() ? u"chevron-left"_s : u"chevron-right"_s;
        theme::drawIcon(&painter, mirrored({width() - kListMargin - size, 0, size, firstLine}),
                        isChecked() && m_opensBelow ? u"chevron-down"_s : sideways, t.ink2);
    }
    if (hasFocus())
        theme::drawFocusRing(&painter, rect().adjusted(2, 2, -2, -2), t);
}

} // namespace ui::review
