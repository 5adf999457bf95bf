#include "ui/deadletters/resend_view.h"

#include "models/base/format.h"
#include "ui/changes/plan_view.h"
#include "ui/deadletters/resend_body.h"
#include "ui/sending/form_parts.h"
#include "ui/sending/plan_card.h"
#include "ui/widgets/button.h"
#include "ui/widgets/flow_layout.h"
#include "ui/widgets/label.h"
#include "ui/widgets/plan_consent.h"

#include <QKeyEvent>
#include <QLineEdit>
#include <QProgressBar>
#include <QTimer>

namespace ui::deadletters {

using namespace Qt::StringLiterals;
using Stage = Resending::Stage;
namespace format = models::format;

namespace {

constexpr int kRunSteps = 1000;
constexpr int kTargetCharactersMax = 16; ///< A longer name would not fit into the button.
constexpr QSize kResendDialogSize(620, 600);

/// The controls that Tab reaches, in the order in which the layouts show them.
void collectControls(const QLayout* layout, QWidgetList& controls) {
    for (int i = 0; layout != nullptr && i < layout->count(); ++i) {
        QWidget* widget = layout->itemAt(i)->widget();
        if (widget != nullptr && (widget->focusPolicy() & Qt::TabFocus) != 0)
            controls.append(widget);
        collectControls(widget != nullptr ? widget->layout() : layout->itemAt(i)->layout(), controls);
    }
}

QWidget* buttonOf(const QAction* action, const QWidget* frame) {
    const auto buttons = frame->findChildren<widgets::Button*>();
    return *std::ranges::find(buttons, action, &widgets::Button::action);
}

} // namespace

ResendView::ResendView(Resending* resending, QWidget* frame)
    : QObject(frame)
    , m_resending(resending)
    , m_frame(frame)
    , m_body(new ResendBody(resending, frame))
    , m_foot(new QWidget(frame)) {
    makeFoot();
    connect(m_body, &ResendBody::showRequested, this, &ResendView::showRequested);
    connect(resending, &Resending::changed, this, &ResendView::follow);
    connect(resending->cluster().session, &models::session::ClusterSession::readOnlyChanged, this,
            &ResendView::followButtons);
    resending->context().onTick(m_body, [this] { followProgress(); });
}

ResendView* ResendView::inCard(Resending* resending, QWidget* parent) {
    auto* card = new sending::PlanCard(parent);
    auto* view = new ResendView(resending, card);
    card->replaceBody(view->m_body);
    card->footer()->addWidget(view->m_foot);
    auto* close = widgets::localAction(card, tr("Close"), [resending] { resending->close(); });
    card->head()->addWidget((new widgets::Button(close, theme::ButtonKind::Quiet, card))->small());
    auto* buttons = new widgets::FlowLayout(theme::kGap);
    card->footer()->addLayout(buttons);
    view->makeButtons([card, buttons](const QString& text, theme::ButtonKind kind, std::function<void()> run) {
        auto* action = widgets::localAction(card, text, std::move(run));
        buttons->addWidget(new widgets::Button(action, kind, card));
        return action;
    });
    card->installEventFilter(view);
    connect(view->m_consent, &widgets::PlanConsent::submitted, view->m_primary, &QAction::trigger);
    return view;
}

ResendView* ResendView::inDialog(Resending* resending, QWidget* near) {
    auto* dialog = new widgets::Dialog({}, tr("On %1.").arg(resending->cluster().session->name()), near);
    dialog->setPanelSize(kResendDialogSize);
    auto* view = new ResendView(resending, dialog);
    dialog->body()->addWidget(view->m_body);
    dialog->body()->addStretch(1);
    dialog->pin(view->m_foot);
    dialog->addChoice(tr("Close"), theme::ButtonKind::Quiet, [dialog] { dialog->dismiss(); });
    view->makeButtons([dialog](const QString& text, theme::ButtonKind kind, std::function<void()> run) {
        return dialog->addChoice(text, kind, std::move(run));
    });
    connect(dialog, &widgets::Dialog::closed, resending, &Resending::close);
    connect(resending, &QObject::destroyed, dialog, [dialog] { delete dialog; });
    dialog->open();
    return view;
}

void ResendView::remove() {
    m_resending->disconnect(this);
    m_frame->disconnect(m_resending);
    if (auto* dialog = qobject_cast<widgets::Dialog*>(m_frame))
        return dialog->dismiss();
    m_frame->hide();
    m_frame->deleteLater();
}

void ResendView::makeFoot() {
    m_lock = new QWidget(m_foot);
    auto* row = sending::controlRow();
    m_lock->setLayout(row);
    row->addWidget(
        sending::wrappedLabel(
            tr("This is a preview: %1 is read-only until you unlock it.").arg(m_resending->cluster().session->name()),
            m_lock, theme::Face::Medium, theme::Ink::Info),
        1);
    if (auto* unlock = m_resending->context().actions().find(u"cluster.unlock"_s))
        row->addWidget(new widgets::Button(unlock, tr("Unlock…"), theme::ButtonKind::Normal, m_lock));
    m_consent = new widgets::PlanConsent(m_foot);
    connect(m_consent, &widgets::PlanConsent::changed, this, &ResendView::followButtons);
    m_progressText = sending::wrappedLabel({}, m_foot);
    m_progress = new QProgressBar(m_foot);
    m_progress->setRange(0, kRunSteps);
    m_progress->setTextVisible(false);
    m_progress->setAccessibleName(tr("Progress"));
    auto* column = new QVBoxLayout(m_foot);
    column->setContentsMargins({});
    column->setSpacing(theme::kGap);
    for (QWidget* each : std::initializer_list<QWidget*>{m_lock, m_consent, m_progressText, m_progress})
        column->addWidget(each);
}

void ResendView::makeButtons(const AddButton& add) {
    constexpr auto normal = theme::ButtonKind::Normal;
    m_plain = add(tr("Without transactions"), normal, [this] {
        auto choices = m_resending->choices();
        choices.withoutTransactions = true;
        m_resending->choose(choices);
    });
    m_plain->setToolTip(tr("Plan without transactions. No message is lost, but after a crash some may arrive twice."));
    m_try = add(tr("Try %1 first").arg(Resending::kTrialMessages), normal, [this] {
        m_resending->tryFirst();
        m_wantsFocus = true;
    });
    m_stop = add(tr("Stop"), normal, [this] { m_resending->stop(); });
    m_arrival = add(tr("Show the message"), normal, [this] { openArrival(); });
    m_primary = add(tr("Send"), theme::ButtonKind::Primary, [this] { runPrimary(); });
    follow();
}

void ResendView::follow() {
    const Stage stage = m_resending->stage();
    if (stage == Stage::Closed)
        return;
    const bool hadFocus = m_frame->isAncestorOf(m_frame->window()->focusWidget());
    const QPointer focused = m_frame->window()->focusWidget();
    m_body->follow();
    const auto& plan = m_resending->plan();
    m_consent->setPlan(plan && stage != Stage::Running ? changes::planText(*plan) : widgets::PlanText());
    followTitle();
    followButtons();
    followProgress();
    orderTabs();
    const bool lostFocus = hadFocus && (!focused || !focused->isVisible() || !focused->isEnabled());
    if (lostFocus || m_wantsFocus)
        takeFocus();
}

void ResendView::followTitle() {
    const Stage stage = m_resending->stage();
    const qint64 count = m_resending->letterCount();
    const QString title = stage == Stage::Ended ? tr("Result") : stage == Stage::Running ? tr("Sending") : tr("Plan");
    QString note;
    if (stage == Stage::Planning)
        note = tr("updating…");
    else if (stage == Stage::Planned || stage == Stage::Refused)
        note = (count == 1 ? tr("for %1 dead letter") : tr("for %1 dead letters")).arg(format::count(count));
    if (auto* card = qobject_cast<widgets::Card*>(m_frame)) {
        card->setTitle(title);
        card->setNote(note);
    } else if (auto* dialog = qobject_cast<widgets::Dialog*>(m_frame)) {
        dialog->setTitle(title);
        dialog->setFooterText(stage == Stage::Planning ? note : QString());
    }
}

bool ResendView::offersPlainSending() const {
    const auto& parts = m_resending->parts();
    if (m_resending->choices().withoutTransactions || m_resending->stage() == Stage::Running)
        return false;
    if (const auto* task = m_resending->task())
        return task->context->control.progress().noTransactions;
    return !parts.isEmpty() && parts.first().transactional && parts.first().target.transactionsMustWait();
}

bool ResendView::hasMoreToSend() const {
    return m_resending->stage() == Stage::Ended && m_resending->letterCount() > 0;
}

QString ResendView::primaryText() const {
    const auto& parts = m_resending->parts();
    if (m_resending->stage() == Stage::Ended)
        return m_resending->task()->isFinished()
                   ? tr("Plan the other %1").arg(format::count(m_resending->letterCount()))
                   : tr("Back to the plan");
    if (!m_resending->plan())
        return tr("Send");
    if (parts.first().earlier)
        return tr("Continue");
    const QString count = format::count(models::replay::countOf(parts).messages);
    const QStringList topics = parts.first().targetTopics();
    return topics.size() == 1 && topics.first().size() <= kTargetCharactersMax
               ? tr("Send %1 to %2").arg(count, topics.first())
               : tr("Send %1").arg(count);
}

void ResendView::followButtons() {
    const Stage stage = m_resending->stage();
    const auto& parts = m_resending->parts();
    const bool showsPlan = stage != Stage::Running && stage != Stage::Ended;
    const bool isLocked = m_resending->cluster().changes->locked().has_value();
    const bool maySend = stage == Stage::Planned && !isLocked && m_consent->isGiven();
    if (m_lock->isVisible() && !isLocked) // The dialog that has unlocked gives the focus back only after this.
        QTimer::singleShot(0, m_consent, [consent = m_consent] {
            if (auto* name = consent->findChild<QLineEdit*>())
                name->setFocus(Qt::OtherFocusReason);
        });
    m_lock->setVisible(showsPlan && isLocked);
    m_consent->setVisible(m_consent->asksAnything());
    m_foot->setVisible(stage == Stage::Running || (showsPlan && isLocked) || m_consent->asksAnything());
    m_plain->setVisible(offersPlainSending());
    m_try->setVisible(showsPlan && m_resending->plan() && !parts.first().earlier &&
                      models::replay::countOf(parts).messages > Resending::kTrialMessages);
    m_try->setEnabled(maySend);
    m_stop->setVisible(stage == Stage::Running);
    const auto* task = m_resending->task();
    const bool hasArrived = stage == Stage::Ended && *task->outcome && !task->context->report->arrivals.isEmpty();
    m_arrival->setVisible(hasArrived);
    if (hasArrived)
        m_arrival->setText(task->context->report->tally.sent == 1 ? tr("Show the message") : tr("Show the first"));
    m_primary->setText(primaryText());
    m_primary->setVisible(showsPlan || hasMoreToSend());
    m_primary->setEnabled(maySend || hasMoreToSend());
}

void ResendView::followProgress() {
    const bool isRunning = m_resending->stage() == Stage::Running;
    m_progressText->setVisible(isRunning);
    m_progress->setVisible(isRunning);
    if (!isRunning)
        return;
    m_progressText->setText(m_resending->task()->text());
    m_progress->setValue(qRound(std::max(0.0, m_resending->task()->share()) * kRunSteps));
}

void ResendView::runPrimary() {
    if (m_resending->stage() == Stage::Ended)
        m_resending->replan();
    else
        m_resending->send();
    m_wantsFocus = true;
}

void ResendView::openArrival() {
    const auto& arrivals = m_resending->task()->context->report->arrivals;
    const shell::Location place{m_resending->cluster().session->key(),
                                u"messages"_s,
                                arrivals.firstKey().topic,
                                {{u"partition"_s, QString::number(arrivals.firstKey().partition)},
                                 {u"offset"_s, QString::number(arrivals.first().first)},
                                 {u"partitions"_s, u"all"_s}}};
    if (auto* dialog = qobject_cast<widgets::Dialog*>(m_frame))
        dialog->dismiss();
    m_resending->context().goInNewTab(place);
}

/// Controls that were made later would otherwise come last in the window.
void ResendView::orderTabs() {
    QWidgetList controls;
    collectControls(m_body->layout(), controls);
    collectControls(m_foot->layout(), controls);
    for (const auto* action : {m_plain, m_try, m_stop, m_arrival, m_primary})
        controls.append(buttonOf(action, m_frame));
    for (qsizetype i = 1; i < controls.size(); ++i)
        QWidget::setTabOrder(controls[i - 1], controls[i]);
}

/// No button that sends gets the focus by itself, so that a repeated Enter cannot send a plan that nobody has read.
void ResendView::takeFocus() {
    const Stage stage = m_resending->stage();
    const bool isBusy = stage == Stage::Planning || stage == Stage::Running;
    const QWidget* focused = m_frame->window()->focusWidget();
    if (m_wantsFocus && focused != nullptr && focused != m_frame) { // The user has moved on meanwhile.
        m_wantsFocus = false;
        return;
    }
    m_wantsFocus = isBusy;
    QWidgetList controls;
    collectControls(m_foot->layout(), controls);
    collectControls(m_body->layout(), controls);
    controls.removeIf([this](const QWidget* each) { return !each->isVisibleTo(m_frame) || !each->isEnabled(); });
    (isBusy || controls.isEmpty() ? m_frame : controls.first())->setFocus(Qt::OtherFocusReason);
}

bool ResendView::eventFilter(QObject*, QEvent* event) {
    if (event->type() != QEvent::KeyPress && event->type() != QEvent::ShortcutOverride)
        return false;
    const auto* key = static_cast<QKeyEvent*>(event);
    const bool isEnter = key->key() == Qt::Key_Return || key->key() == Qt::Key_Enter;
    const bool sends = isEnter && key->modifiers().testFlag(Qt::ControlModifier);
    if (!sends && key->key() != Qt::Key_Escape)
        return false;
    event->accept();
    if (event->type() == QEvent::KeyPress)
        sends ? m_primary->trigger() : m_resending->close();
    return true;
}

} // namespace ui::deadletters
