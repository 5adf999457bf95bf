#include "ui/messages/find_bar.h"

#include "ui/widgets/button.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLineEdit>

namespace ui::messages {

FindBar::FindBar(QWidget* parent)
    : QWidget(parent) {
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(2);
    auto* line = new QHBoxLayout;
    line->setSpacing(0);
    m_words = new QLineEdit(this);
    m_words->setAccessibleName(tr("Find in this value"));
    m_words->setPlaceholderText(tr("Find in this value"));
    column->addWidget(m_words);
    column->addLayout(line);
    m_note = new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Warn);
    line->addWidget(m_note->shrinkable(), 1);
    for (const bool backwards : {true, false})
        line->addWidget((new widgets::Button(widgets::localAction(this, backwards ? tr("Previous") : tr("Next"),
                                                                  [this, backwards] { go(backwards); }),
                                             theme::ButtonKind::Quiet, this))
                            ->small());
    line->addWidget((new widgets::Button(widgets::localAction(this, tr("Close"),
                                                              [this] {
                                                                  hide();
                                                                  emit closed();
                                                              }),
                                         theme::ButtonKind::Quiet, this))
                        ->small());
    connect(m_words, &QLineEdit::textChanged, this, [this] { m_note->setText({}); });
    hide();
}

void FindBar::ask() {
    if (isVisible() && !m_words->text().isEmpty()) {
        go(false);
        return;
    }
    show();
    m_words->setFocus(Qt::ShortcutFocusReason);
    m_words->selectAll();
}

void FindBar::tell(bool found) {
    m_note->setText(found ? QString() : tr("Not found"));
}

void FindBar::go(bool backwards) {
    if (!m_words->text().isEmpty())
        emit wanted(m_words->text(), backwards);
}

void FindBar::keyPressEvent(QKeyEvent* event) {
    switch (event->key()) {
    case Qt::Key_Return:
    case Qt::Key_Enter:
        go(event->modifiers() & Qt::ShiftModifier);
        return;
    case Qt::Key_Escape:
        hide();
        emit closed();
        return;
    default:
        QWidget::keyPressEvent(event);
    }
}

} // namespace ui::messages
