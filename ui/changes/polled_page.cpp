#include "ui/changes/polled_page.h"

#include "models/changes/change_service.h"
#include "models/session/cluster_session.h"
#include "ui/shell/cluster_notice.h"
#include "ui/shell/error_text.h"
#include "ui/shell/unreachable.h"
#include "ui/widgets/card.h"
#include "ui/widgets/state_view.h"

#include <QMenu>
#include <QTimer>

namespace ui::changes {

using namespace Qt::StringLiterals;

using models::session::ClusterSession;
using models::session::SessionState;

PolledPage::PolledPage(QString kind, models::operations::Query query, models::operations::Arguments arguments,
                       shell::PageContext& context, models::session::ClusterSession* session,
                       models::changes::ChangeService* changes, QWidget* parent)
    : Page(context, parent)
    , m_kind(std::move(kind))
    , m_session(session)
    , m_changes(changes)
    , m_flow(new ChangeFlow(changes, context, this))
    , m_poller(new models::changes::Poller(changes, std::move(query), std::move(arguments), this)) {
    auto* content = new QWidget(this);
    m_cards = widgets::pageLayout(content);
    m_stack = new widgets::StateStack(content, this);
    m_stack->state()->asCard();
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins({});
    whole->addWidget(m_stack);
    const auto refresh = [this] {
        m_session->refresh();
        m_poller->refresh();
    };
    m_refresh = context.actions().add({.id = m_kind + u".again"_s,
                                       .text = tr("Refresh"),
                                       .key = QKeySequence(tr("F5")),
                                       .context = m_kind,
                                       .explanation = tr("Reload this page"),
                                       .run = refresh},
                                      this);
    context.onTick(this, [this] { m_poller->poll(); });
    connect(m_poller, &models::changes::Poller::finished, this, &PolledPage::updatePage);
    connect(m_poller, &models::changes::Poller::answered, this, &PolledPage::showAnswer);
    connect(session, &ClusterSession::stateChanged, this, [this](SessionState state) {
        if (state != SessionState::Connected)
            m_poller->release();
        updatePage();
    });
    connect(changes, &models::changes::ChangeService::applied, this, [this] {
        if (isVisible())
            m_poller->refresh();
    });
}

void PolledPage::open(const shell::Location& place) {
    m_place = place;
    updatePage();
}

void PolledPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    m_poller->poll();
}

void PolledPage::hideEvent(QHideEvent* event) {
    Page::hideEvent(event);
    m_poller->release();
}

void PolledPage::contentArrived() {
    const bool first = !hasContent();
    m_contentMs = QDateTime::currentMSecsSinceEpoch();
    updatePage();
    const auto* focused = window()->focusWidget();
    if (first && isVisible() && (focused == nullptr || focused == this || isAncestorOf(focused)))
        firstFocus()->setFocus();
}

void PolledPage::updatePage() {
    m_refresh->setRefusal(m_session->state() == SessionState::Idle ? tr("The cluster is not connected") : QString());
    if (hasContent()) {
        m_stack->showContent();
    } else {
        if (const auto& error = m_poller->error(); error && m_session->state() == SessionState::Connected)
            m_stack->state()->showFailed(shell::errorText(*error).title, shell::whatFailed(*error),
                                         shell::nextStep(*error), m_refresh);
        else
            shell::showNoAnswerYet(m_stack->state(), context().actions(), *m_session,
                                   tr("Loading from %1").arg(m_session->name()), m_refresh);
        m_stack->showState();
    }
    updateActions();
    emit headerChanged();
}

void PolledPage::watch(widgets::TableView* table, const QList<QAction*>& actions) {
    connect(table, &widgets::TableView::currentKeyChanged, this, &PolledPage::updateActions);
    connect(table->selectionModel(), &QItemSelectionModel::selectionChanged, this, &PolledPage::updateActions);
    table->setRowMenu([actions](QMenu* menu, const QString&) { menu->addActions(actions); });
}

shell::Action* PolledPage::addChange(const QString& id, const QString& text, const QString& explanation,
                                     shell::Safety safety, const std::function<void()>& run) {
    return context().actions().add({.id = m_kind + u'.' + id,
                                    .text = text,
                                    .context = m_kind,
                                    .safety = safety,
                                    .explanation = explanation,
                                    .run = run},
                                   this);
}

void PolledPage::allow(shell::Action* action, bool possible, const QString& otherwise) {
    const auto refusal = m_changes->refusal();
    action->setRefusal(refusal         ? shell::whatFailed(*refusal)
                       : !hasContent() ? tr("The page has not loaded")
                       : possible      ? QString()
                                       : otherwise);
}

models::Certainty PolledPage::certainty() const {
    if (!hasContent())
        return {}; // The page says why it has none.
    return m_session->state() == SessionState::Connected
               ? shell::certaintyAfter(m_poller->error(), m_contentMs)
               : models::Certainty::stale(m_contentMs, m_session->stateError().why);
}

void PolledPage::setView(const QString& key, const QString& value) {
    m_place.view[key] = value;
    emit locationChanged();
}

} // namespace ui::changes
