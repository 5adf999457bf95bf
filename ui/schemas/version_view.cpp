#include "ui/schemas/version_view.h"

#include "ui/theme/theme.h"
#include "ui/widgets/code_editor.h"
#include "ui/widgets/label.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QScrollBar>
#include <QTextBlock>

namespace ui::schemas {

using models::registry::DiffLine;
using State = DiffLine::State;

VersionView::VersionView(QWidget* parent)
    : QWidget(parent) {
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(theme::kGap);
    const auto side = [&](widgets::PlainLabel** name, const QString& accessible) {
        auto* box = new QWidget(this);
        auto* column = new QVBoxLayout(box);
        column->setContentsMargins(0, 0, 0, 0);
        column->setSpacing(4);
        *name = (new widgets::PlainLabel({}, box, theme::Face::SmallMedium, theme::Ink::Secondary))->shrinkable();
        column->addWidget(*name);
        auto* text = new widgets::CodeEditor(widgets::Syntax::Json, box);
        text->setReadOnly(true);
        text->setAccessibleName(accessible);
        text->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
        column->addWidget(text, 1);
        row->addWidget(box, 1);
        return text;
    };
    m_left = side(&m_leftName, tr("Earlier version"));
    m_right = side(&m_rightName, tr("Later version"));
    // The same lines stand beside each other: both go together.
    for (const auto& [from, to] : {std::pair(m_left, m_right), std::pair(m_right, m_left)}) {
        connect(from->verticalScrollBar(), &QScrollBar::valueChanged, to->verticalScrollBar(), &QScrollBar::setValue);
        connect(from->horizontalScrollBar(), &QScrollBar::valueChanged, to->horizontalScrollBar(),
                &QScrollBar::setValue);
    }
}

void VersionView::setType(const QString& type) {
    for (auto* side : {m_left, m_right})
        side->setSyntax(type == u"PROTOBUF" ? widgets::Syntax::Protobuf : widgets::Syntax::Json);
}

void VersionView::compare(const QString& leftName, const QString& left, const QString& rightName,
                          const QString& right) {
    m_lines = models::registry::sideBySide(left, right);
    QStringList before, after;
    QList<int> leftNumbers, rightNumbers;
    int first = -1, leftLine = 0, rightLine = 0;
    for (qsizetype i = 0; i < m_lines.size(); ++i) {
        before.append(m_lines.at(i).left);
        after.append(m_lines.at(i).right);
        leftNumbers.append(m_lines.at(i).state == State::Added ? 0 : ++leftLine);
        rightNumbers.append(m_lines.at(i).state == State::Removed ? 0 : ++rightLine);
        if (m_lines.at(i).state == State::Same)
            continue;
        if (first < 0)
            first = static_cast<int>(i);
    }
    m_leftName->setText(leftName);
    m_rightName->setText(rightName);
    m_left->setText(before.join(u'\n'));
    m_right->setText(after.join(u'\n'));
    m_left->setLineNumbers(leftNumbers);
    m_right->setLineNumbers(rightNumbers);
    mark();
    if (first > 0)
        m_right->verticalScrollBar()->setValue(std::max(0, first - 2)); // in lines
}

void VersionView::mark() {
    const auto& theme = theme::of(this);
    const auto colours = [&](QPlainTextEdit* side, bool left) {
        QList<QTextEdit::ExtraSelection> marks;
        auto block = side->document()->begin();
        for (const auto& line : m_lines) {
            if (line.state != State::Same && block.isValid()) {
                const bool here = left ? line.state != State::Added : line.state != State::Removed;
                QTextEdit::ExtraSelection mark;
                mark.cursor = QTextCursor(block);
                mark.format.setProperty(QTextFormat::FullWidthSelection, true);
                mark.format.setBackground(!here ? theme.sunken : left ? theme.badBg : theme.goodBg);
                marks.append(mark);
            }
            block = block.next();
        }
        side->setExtraSelections(marks);
    };
    colours(m_left, true);
    colours(m_right, false);
}

void VersionView::changeEvent(QEvent* event) {
    QWidget::changeEvent(event);
    if (event->type() == QEvent::StyleChange || event->type() == QEvent::PaletteChange)
        mark();
}

} // namespace ui::schemas
