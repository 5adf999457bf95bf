#include "ui/sending/plan_card.h"

#include "ui/sending/form_parts.h"
#include "ui/theme/style.h"
#include "ui/widgets/accessible.h"
#include "ui/widgets/label.h"

#include <QPainter>
#include <QScrollArea>

namespace ui::sending {

namespace {

/// It takes the focus so that the keyboard can scroll it, and shows when it has it.
class PlanScroll : public QScrollArea {
public:
    explicit PlanScroll(QWidget* parent)
        : QScrollArea(parent) {
        setViewportMargins(theme::kFocusRing, theme::kFocusRing, theme::kFocusRing, theme::kFocusRing);
        setFocusPolicy(Qt::TabFocus);
        widgets::setAccessibleRole(this, QAccessible::Grouping);
    }

protected:
    bool event(QEvent* event) override {
        const bool handled = QScrollArea::event(event);
        if (event->type() == QEvent::FocusIn || event->type() == QEvent::FocusOut) {
            update();
        } else if (event->type() == QEvent::Paint && hasFocus()) {
            QPainter painter(this);
            theme::drawFocusRing(&painter, viewport()->geometry(), theme::of(this));
        }
        return handled;
    }
};

} // namespace

PlanCard::PlanCard(QWidget* parent)
    : Card(tr("Plan"), {}, parent)
    , m_scroll(new PlanScroll(this))
    , m_body(new widgets::PlanBody)
    , m_reason(wrappedLabel({}, this))
    , m_footer(new QVBoxLayout) {
    keepNoteInHead();
    head()->setContentsMargins(theme::kPad, theme::kGap, theme::kPad, theme::kGap);
    auto* content = new QWidget;
    auto* column = new QVBoxLayout(content);
    column->setContentsMargins(theme::kPad - theme::kFocusRing, 0, theme::kPad - theme::kFocusRing, theme::kPad);
    column->addWidget(m_reason);
    column->addWidget(m_body);
    column->addStretch(1);
    m_scroll->setWidget(content);
    content->setAutoFillBackground(false);
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setWidgetResizable(true);
    m_scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_scroll->viewport()->setAutoFillBackground(false);
    body()->setContentsMargins(1, 0, 1, 1);
    body()->setSpacing(0);
    body()->addWidget(m_scroll, 1);
    body()->addWidget(widgets::hairline(this));
    m_footer->setContentsMargins(theme::kPad, theme::kGap, theme::kPad, theme::kGap);
    m_footer->setSpacing(theme::kGap);
    body()->addLayout(m_footer);
    showReason({}, theme::Ink::Secondary);
}

void PlanCard::showPlan(const widgets::PlanText& plan) {
    setTitle(tr("Plan"));
    setNote({});
    m_scroll->setAccessibleName(tr("Plan"));
    m_reason->hide();
    m_body->setPlan(plan);
    QWidget* previous = m_scroll; // New controls would otherwise come last in the window.
    for (auto* control : m_body->findChildren<QWidget*>())
        if ((control->focusPolicy() & Qt::TabFocus) != 0 && control->focusProxy() == nullptr)
            setTabOrder(std::exchange(previous, control), control);
}

void PlanCard::showResult(const widgets::PlanText& result) {
    showPlan(result);
    setTitle(tr("Result"));
    m_scroll->setAccessibleName(tr("Result"));
}

void PlanCard::showReason(const QString& reason, theme::Ink ink) {
    showPlan({});
    m_reason->setText(reason);
    m_reason->setInk(ink);
    m_reason->show();
}

void PlanCard::replaceBody(QWidget* body) {
    m_reason->hide();
    m_body->hide();
    static_cast<QBoxLayout*>(m_scroll->widget()->layout())->insertWidget(0, body);
}

void PlanCard::markOutdated(const QString& note) {
    setNote(note);
    for (auto* label : m_scroll->findChildren<widgets::PlainLabel*>())
        label->setInk(theme::Ink::Tertiary);
}

} // namespace ui::sending
