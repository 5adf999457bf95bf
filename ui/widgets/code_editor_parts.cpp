#include "ui/widgets/code_editor_parts.h"

#include "ui/theme/icons.h"
#include "ui/theme/style.h"
#include "ui/theme/text_line.h"
#include "ui/widgets/accessible.h"
#include "ui/widgets/button.h"

#include <QMouseEvent>
#include <QPainter>
#include <QStyledItemDelegate>

namespace ui::widgets {

namespace {

constexpr int kBarTextLeft = 33;
constexpr int kBarPadding = 5;
constexpr int kBarLinesMax = 4;
constexpr int kCompletionMargin = 4;
constexpr int kCompletionRows = 8;
constexpr int kCompletionWidthMax = 520;

class CompletionDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const auto& theme = theme::of(option.widget);
        return {
            theme::textWidth(theme.font(theme::Face::Mono), index.data().toString()) +
                theme::textWidth(theme.font(theme::Face::Small), index.data(Qt::AccessibleDescriptionRole).toString()) +
                5 * theme::kGap,
            theme.rowHeight() - 2};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const auto& theme = theme::of(option.widget);
        painter->fillRect(option.rect, option.state.testFlag(QStyle::State_Selected) ? theme.select : theme.raised);
        QRect box = option.rect.adjusted(theme::kGap, 0, -theme::kGap, 0);
        const QFont mono = theme.font(theme::Face::Mono), small = theme.font(theme::Face::Small);
        const QString label = theme::elided(mono, index.data().toString(), Qt::ElideRight, box.width());
        painter->setPen(theme.ink);
        theme::drawLine(painter, mono, box, Qt::AlignLeft | Qt::AlignVCenter, label);
        box.setLeft(box.left() + theme::textWidth(mono, label) + theme::kGap);
        painter->setPen(theme.ink2);
        theme::drawLine(
            painter, small, box, Qt::AlignRight | Qt::AlignVCenter,
            theme::elided(small, index.data(Qt::AccessibleDescriptionRole).toString(), Qt::ElideRight, box.width()));
    }
};

} // namespace

QRectF EditorLayout::blockBoundingRect(const QTextBlock& block) const {
    QRectF rect = QPlainTextDocumentLayout::blockBoundingRect(block);
    if (!rect.isNull())
        rect.setHeight(rect.height() + kLeading +
                       (m_gapLine >= 0 && block.blockNumber() == m_gapLine ? m_gapHeight : 0));
    return rect;
}

void EditorLayout::setGap(int line, int height) {
    if (line == m_gapLine && height == m_gapHeight)
        return;
    m_gapLine = line;
    m_gapHeight = height;
    emit documentSizeChanged(documentSize());
    requestUpdate();
}

EditorGutter::EditorGutter(std::function<void(QPainter&)> paint, QWidget* parent)
    : QWidget(parent)
    , m_paint(std::move(paint)) {}

void EditorGutter::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    m_paint(painter);
}

ProblemBar::ProblemBar(std::function<void()> fix, QWidget* parent)
    : QWidget(parent)
    , m_fix(localAction(this, CodeEditor::tr("Fix"), std::move(fix)))
    , m_button((new Button(m_fix, theme::ButtonKind::Normal, this))->small()) {
    setObjectName(QStringLiteral("problem"));
    setAccessibleRole(this, QAccessible::AlertMessage);
    setCursor(Qt::ArrowCursor);
    hide();
}

void ProblemBar::setProblem(const TextProblem& problem, bool canFix) {
    m_problem = problem;
    setAccessibleName((problem.headline + u' ' + problem.advice).trimmed());
    if (!problem.fixTitle.isEmpty()) {
        m_fix->setText(QString(problem.fixTitle).replace(u'&', QStringLiteral("&&")));
        m_fix->setToolTip(QKeySequence(Qt::ALT | Qt::Key_Return).toString(QKeySequence::NativeText));
    }
    m_fix->setEnabled(canFix);
    m_button->setVisible(!problem.fixTitle.isEmpty());
    placeButton();
    update();
}

int ProblemBar::layOut(QTextLayout& layout, int width) const {
    const auto& theme = theme::of(this);
    QTextCharFormat strong;
    strong.setFont(theme.font(theme::Face::Strong));
    strong.setForeground(theme.toneInk(m_problem.tone));
    QTextOption wrapping;
    wrapping.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    layout.setText(accessibleName());
    layout.setFont(theme.font(theme::Face::Text));
    layout.setTextOption(wrapping);
    layout.setFormats({{0, static_cast<int>(m_problem.headline.size()), strong}});
    const int button = m_button->isHidden() ? 0 : m_button->width() + theme::kGap;
    qreal height = 0;
    layout.beginLayout();
    for (int count = 0; count < kBarLinesMax; ++count) {
        QTextLine line = layout.createLine();
        if (!line.isValid())
            break;
        line.setLineWidth(std::max(80, width - kBarTextLeft - kBarPadding - button));
        line.setPosition({0, height});
        height += line.height();
    }
    layout.endLayout();
    return qCeil(height);
}

int ProblemBar::heightForWidth(int width) const {
    QTextLayout layout;
    return std::max(layOut(layout, width) + 2 * kBarPadding, m_button->sizeHint().height() + theme::kGap);
}

void ProblemBar::paintEvent(QPaintEvent*) {
    const auto& theme = theme::of(this);
    QPainter painter(this);
    theme::drawBox(&painter, rect(), theme.toneBg(m_problem.tone), {});
    const QString icon = m_problem.tone == theme::Tone::Bad    ? QStringLiteral("failed")
                         : m_problem.tone == theme::Tone::Warn ? QStringLiteral("warning")
                                                               : QStringLiteral("info");
    theme::drawIcon(&painter, QRect(10, (height() - 15) / 2, 15, 15), icon, theme.toneInk(m_problem.tone));
    QTextLayout layout;
    const int top = (height() - layOut(layout, width())) / 2;
    painter.setPen(theme.ink);
    layout.draw(&painter, QPointF(kBarTextLeft, top));
}

void ProblemBar::placeButton() {
    m_button->adjustSize();
    m_button->move(width() - m_button->width() - kBarPadding, (height() - m_button->height()) / 2);
}

void ProblemBar::resizeEvent(QResizeEvent*) {
    placeButton();
}

void ProblemBar::mousePressEvent(QMouseEvent* event) {
    event->accept();
}

CompletionList::CompletionList(std::function<void()> accept, QWidget* window)
    : QListWidget(window) {
    setAccessibleName(CodeEditor::tr("Completions"));
    setFocusPolicy(Qt::NoFocus);
    setFrameShape(QFrame::NoFrame);
    setViewportMargins(kCompletionMargin, kCompletionMargin, kCompletionMargin, kCompletionMargin);
    setAttribute(Qt::WA_NoMousePropagation);
    setLayoutDirection(Qt::LeftToRight);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setItemDelegate(new CompletionDelegate(this));
    connect(this, &QListWidget::itemClicked, this, [accept = std::move(accept)] { accept(); });
}

bool CompletionList::event(QEvent* event) {
    if (event->type() != QEvent::Paint)
        return QListWidget::event(event);
    QPainter painter(this);
    theme::drawBox(&painter, rect(), theme::of(this).raised, theme::of(this).line2);
    return true;
}

void CompletionList::offer(const QList<Completion>& completions, const QRect& cursor) {
    m_offered = completions;
    clear();
    for (const auto& completion : completions)
        (new QListWidgetItem(completion.label, this))->setData(Qt::AccessibleDescriptionRole, completion.detail);
    setCurrentRow(0);
    const QRect room = parentWidget()->rect();
    const int frame = 2 * kCompletionMargin;
    const QSize size(std::min({sizeHintForColumn(0) + frame + theme::kPad, kCompletionWidthMax, room.width()}),
                     std::min(count(), kCompletionRows) * sizeHintForRow(0) + frame);
    const int below = cursor.bottom() + EditorLayout::kLeading;
    const int top = below + size.height() <= room.bottom() ? below : std::max(0, cursor.top() - size.height());
    setGeometry({QPoint(std::clamp(cursor.left() - theme::kGap, 0, room.width() - size.width()), top), size});
    show();
    raise();
}

} // namespace ui::widgets
