#include "ui/changes/plan_progress.h"

#include "ui/changes/plan_view.h"
#include "ui/widgets/button.h"
#include "ui/widgets/label.h"

#include <QEvent>
#include <QTimer>
#include <algorithm>

namespace ui::changes {

constexpr int kProgressDelayMs = 300;

PlanProgress::PlanProgress(QWidget* page)
    : Card(page)
    , m_place(placeOf(page))
    , m_wasVisible(page->isVisible()) {
    hide();
    for (auto* dialog : window()->findChildren<widgets::Dialog*>(Qt::FindDirectChildrenOnly))
        m_dialogs.append(dialog);
    page->installEventFilter(this);
    QTimer::singleShot(kProgressDelayMs, this, [this] {
        if (m_cancelled)
            return;
        auto* row = new QHBoxLayout;
        row->setSpacing(theme::kCardGap);
        row->addWidget(new widgets::PlainLabel(tr("Planning the change\u2026"), this, theme::Face::Medium));
        auto* cancelAction = widgets::localAction(this, tr("Cancel"), [this] { cancel(); });
        row->addWidget(new widgets::Button(cancelAction, theme::ButtonKind::Normal, this));
        body()->addLayout(row);
        show();
        raise();
        place();
    });
}

bool PlanProgress::hasUserMovedOn() const {
    if ((m_wasVisible && !parentWidget()->isVisible()) || !placeOf(parentWidget()).sameLocation(m_place))
        return true;
    return std::ranges::any_of(window()->findChildren<widgets::Dialog*>(Qt::FindDirectChildrenOnly),
                               [this](QWidget* dialog) { return dialog->isVisible() && !m_dialogs.contains(dialog); });
}

void PlanProgress::cancel() {
    m_cancelled = true;
    hide();
    deleteLater();
}

bool PlanProgress::eventFilter(QObject* watched, QEvent* event) {
    if (watched == parent() && event->type() == QEvent::Resize)
        place();
    return Card::eventFilter(watched, event);
}

void PlanProgress::place() {
    adjustSize();
    move((parentWidget()->width() - width()) / 2, parentWidget()->height() - height() - 2 * theme::kCardGap);
}

} // namespace ui::changes
