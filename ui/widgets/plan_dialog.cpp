#include "ui/widgets/plan_dialog.h"

#include "ui/theme/icons.h"
#include "ui/widgets/button.h"
#include "ui/widgets/label.h"
#include "ui/widgets/pill.h"
#include "ui/widgets/plan_body.h"
#include "ui/widgets/plan_consent.h"

#include <QCheckBox>
#include <QLineEdit>
#include <QTimer>
#include <QVBoxLayout>

namespace ui::widgets {
namespace {

constexpr int kPlanWidth = 576;
constexpr int kClusterMarkSize = 16;

QWidget* planHead(const PlanText& plan, QWidget* parent) {
    auto* head = new QWidget(parent);
    auto* row = new QHBoxLayout(head);
    row->setContentsMargins({});
    row->setSpacing(6);
    auto* title = new PlainLabel(plan.title, head, theme::Face::Strong, theme::Ink::Secondary);
    title->setWordWrap(true);
    row->addWidget(title, 1);
    if (!plan.clusterKey.isEmpty()) {
        auto* mark = new QLabel(head);
        mark->setPixmap(theme::clusterIcon(plan.clusterKey).pixmap(kClusterMarkSize));
        row->addWidget(mark);
    }
    if (!plan.cluster.isEmpty())
        row->addWidget((new PlainLabel(plan.cluster, head, theme::Face::Text, theme::Ink::Secondary))->shrinkable());
    if (plan.isProduction)
        row->addWidget(new PillLabel(PlanDialog::tr("Production"), theme::Tone::Bad, head));
    return head;
}

} // namespace

struct PlanDialog::Parts {
    enum class State { Open, Busy, Outdated };

    [[nodiscard]] bool canApply() const {
        return state == State::Open && lockText->text().isEmpty() && consent->isGiven();
    }
    void enter(State next) {
        state = next;
        apply->setEnabled(canApply());
        if (back != nullptr)
            back->setEnabled(state != State::Busy);
        if (keepCopy != nullptr)
            keepCopy->setEnabled(state == State::Open);
        consent->setBoxesEnabled(state == State::Open);
    }

    State state = State::Open;
    QWidget* lock = nullptr;
    PlainLabel* lockText = nullptr;
    QCheckBox* keepCopy = nullptr;
    PlanConsent* consent = nullptr;
    QAction* apply = nullptr;
    QAction* back = nullptr;
};

PlanDialog::PlanDialog(const PlanText& plan, QWidget* near)
    : Dialog(plan.title, {}, near)
    , m_parts(std::make_unique<Parts>()) {
    Parts& parts = *m_parts;
    setHead(planHead(plan, this));
    body()->setContentsMargins(22, 0, 22, 12);
    parts.lock = new QWidget(this);
    parts.lockText = new PlainLabel({}, parts.lock, theme::Face::Medium, theme::Ink::Info);
    parts.lockText->setWordWrap(true);
    auto* lockRow = new QHBoxLayout(parts.lock);
    lockRow->setContentsMargins({});
    lockRow->addWidget(parts.lockText, 1);
    if (plan.unlock)
        lockRow->addWidget(
            new Button(localAction(this, tr("Unlock\u2026"), plan.unlock), theme::ButtonKind::Normal, parts.lock));
    parts.lock->hide();
    body()->addWidget(parts.lock);
    if (!plan.changed.isEmpty()) {
        auto* changed = new PlainLabel(plan.changed, this, theme::Face::Medium, theme::Ink::Warn);
        changed->setWordWrap(true);
        body()->addWidget(changed);
    }
    auto* shown = new PlanBody(this);
    shown->setPlan(plan);
    parts.keepCopy = shown->findChild<QCheckBox*>();
    body()->addWidget(shown);
    body()->addItem(
        new QSpacerItem(theme::scaled(this, kPlanWidth), 0, QSizePolicy::Preferred, QSizePolicy::Expanding));
    setAccessibleDescription(plan.headline);

    parts.consent = new PlanConsent(this);
    parts.consent->setPlan(plan);
    connect(parts.consent, &PlanConsent::changed, this, [&parts] { parts.apply->setEnabled(parts.canApply()); });
    pin(parts.consent);
    if (!parts.consent->asksAnything())
        parts.consent->hide();

    if (plan.back)
        parts.back = addBack(plan.back);
    setFooterText(tr("Nothing has been changed yet."));
    addChoice(tr("Cancel"), theme::ButtonKind::Quiet, [this] { dismiss(); });
    parts.apply =
        addChoice(plan.doText, plan.destructive ? theme::ButtonKind::Danger : theme::ButtonKind::Primary, [this] {
            if (m_parts->canApply())
                emit approved();
        });
    parts.enter(Parts::State::Open);
}

PlanDialog::~PlanDialog() = default;

void PlanDialog::setBusy(const QString& text) {
    setFocus(Qt::OtherFocusReason); // Otherwise a control that is disabled passes the focus on to Cancel.
    m_parts->enter(Parts::State::Busy);
    setProblem({});
    setFooterText(text);
}

void PlanDialog::setFailed(const QString& reason) {
    m_parts->enter(Parts::State::Open);
    setProblem(reason);
    setFooterText(tr("Nothing was changed."));
}

void PlanDialog::setOutdated(const QString& reason) {
    setFailed(reason);
    m_parts->enter(Parts::State::Outdated);
}

void PlanDialog::setLocked(const QString& reason) {
    if (reason == m_parts->lockText->text())
        return;
    m_parts->lockText->setText(reason);
    m_parts->lock->setVisible(!reason.isEmpty());
    m_parts->apply->setEnabled(m_parts->canApply());
    // The dialog is not open yet when it is first told of the lock.
    if (auto* unlock = m_parts->lock->findChild<Button*>(); unlock != nullptr && !reason.isEmpty())
        QTimer::singleShot(0, unlock, [this, unlock] {
            if (isAncestorOf(window()->focusWidget()))
                unlock->setFocus(Qt::TabFocusReason);
        });
    // The dialog that has unlocked the cluster gives the focus back only after this.
    if (auto* name = m_parts->consent->findChild<QLineEdit*>(); name != nullptr && reason.isEmpty())
        QTimer::singleShot(0, name, [name] { name->setFocus(Qt::OtherFocusReason); });
}

} // namespace ui::widgets
