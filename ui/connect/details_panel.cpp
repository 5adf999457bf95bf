#include "ui/connect/details_panel.h"

#include "models/base/flag_hints.h"
#include "models/connect/config_text.h"
#include "ui/connect/connector_feed.h"
#include "ui/connect/offsets_view.h"
#include "ui/connect/status_view.h"
#include "ui/shell/cluster_notice.h"
#include "ui/widgets/button.h"
#include "ui/widgets/card.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/many.h"
#include "ui/widgets/pill.h"
#include "ui/widgets/plain_table_view.h"
#include "ui/widgets/state_view.h"

#include <QDateTime>
#include <QMenu>
#include <QTimer>

namespace ui::connect {

using namespace models::connect;
using namespace Qt::StringLiterals;
using models::changes::Poller;
using theme::ButtonKind;
using theme::Tone;

namespace {

constexpr int kSelectionSettlesMs = 150;
constexpr int kAllButtonsFromWidth = 1100;

models::PlainTable configTable(const Config& config) {
    models::PlainTable table{{{u"setting"_s, DetailsPanel::tr("Setting")}, {u"value"_s, DetailsPanel::tr("Value")}}};
    for (const auto& [name, value] : config.asKeyValueRange())
        table.rows.append({name, {{name}, {value}}});
    return table;
}

shell::Pill statePill(const Connector& connector) {
    const int failed = connector.countTasks(State::Failed);
    if (failed == 0 || connector.ownState == State::Failed)
        return {titleOf(connector.state), connector.state == State::Failed    ? Tone::Bad
                                          : isTrouble(connector.state)        ? Tone::Warn
                                          : connector.state == State::Running ? Tone::Good
                                                                              : Tone::Neutral};
    return {connector.tasks.size() == 1
                ? DetailsPanel::tr("Its only task failed")
                : DetailsPanel::tr("%1 of %2 tasks failed").arg(failed).arg(connector.tasks.size()),
            Tone::Bad};
}

} // namespace

DetailsPanel::DetailsPanel(shell::PageContext& context, models::session::ClusterSession* session,
                           models::changes::ChangeService* changes, ConnectorActions* actions, QWidget* parent)
    : ConnectorPanel(parent)
    , m_context(context)
    , m_session(session)
    , m_actions(actions != nullptr ? actions : new ConnectorActions(context, changes, u"flow"_s, this))
    , m_poller(new Poller(changes, {}, {}, this, kNeedsConnect))
    , m_settling(new QTimer(this)) {
    auto* card = new widgets::Card(this);
    auto* content = new QWidget(card);
    auto* layout = new QVBoxLayout(content);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    layout->addLayout(makeHead(content));
    layout->addWidget(widgets::hairline(content));
    m_views = new QStackedWidget(content);
    m_status = new StatusView(context, session, m_actions->flow(), m_views);
    m_views->addWidget(m_status);
    m_views->addWidget(makeConfiguration());
    m_offsets = new OffsetsView(context, m_actions->flow(), m_views);
    m_views->addWidget(m_offsets);
    m_stack = new widgets::StateStack(m_views, content);
    m_stack->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_stack->setMinimumHeight(180);
    layout->addWidget(m_stack, 1);
    card->fill(content);
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins({});
    whole->addWidget(card);

    m_settling->setSingleShot(true);
    m_settling->callOnTimeout(this, &DetailsPanel::poll);
    context.onTick(this, [this] {
        poll();
        showHead();
    });
    connect(m_tabs, &widgets::SegmentedChoice::chosen, m_views, &QStackedWidget::setCurrentIndex);
    connect(m_actions, &ConnectorActions::updated, this, &DetailsPanel::showHead);
    connect(m_poller, &Poller::answered, this, [this](const models::operations::Answer& answer) {
        m_details = std::any_cast<const ConnectorDetails&>(answer.detail);
        m_describedMs = QDateTime::currentMSecsSinceEpoch();
    });
    connect(m_poller, &Poller::finished, this, &DetailsPanel::takeOutcome);
    connect(changes, &models::changes::ChangeService::applied, this, [this](const models::operations::Plan& plan) {
        if (!plan.change || !plan.change->type().needs.service)
            return;
        refresh();
        emit changed();
    });
    showContent();
}

QLayout* DetailsPanel::makeHead(QWidget* card) {
    auto* head = new QHBoxLayout;
    head->setContentsMargins(theme::kPad, 6, theme::kGap, 6);
    head->setSpacing(theme::kGap);
    m_title = (new widgets::PlainLabel({}, card, theme::Face::Strong))->shrinkable();
    m_tabs = new widgets::SegmentedChoice({tr("Status"), tr("Configuration"), tr("Offsets")}, card);
    m_tabs->setAccessibleName(tr("Details of the connector"));
    m_pill = new widgets::PillLabel({}, Tone::Neutral, card);
    const auto showMenu = [this] {
        auto* menu = new QMenu(this);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        menu->setAccessibleName(tr("Actions on the connector"));
        menu->setToolTipsVisible(true);
        menu->addActions(m_actions->all());
        menu->popup(m_more->mapToGlobal(m_more->rect().bottomLeft()));
    };
    m_more = new widgets::Button(widgets::localAction(this, tr("Actions"), showMenu), ButtonKind::Quiet, card);
    m_edit = new widgets::Button(m_actions->edit(), ButtonKind::Quiet, card);
    m_pause = new widgets::Button(m_actions->pause(), ButtonKind::Normal, card);
    m_resume = new widgets::Button(m_actions->resume(), ButtonKind::Normal, card);
    m_restart = new widgets::Button(m_actions->restartFailed(), ButtonKind::Primary, card);
    head->addWidget(m_title);
    head->addWidget(m_tabs);
    head->addWidget(m_pill);
    head->addStretch(1);
    for (auto* button : {m_more, m_edit, m_pause, m_resume, m_restart})
        head->addWidget(button);
    return head;
}

QWidget* DetailsPanel::makeConfiguration() {
    auto* view = new QWidget(m_views);
    m_config =
        new widgets::PlainTableView(tr("Configuration"), configTable({}), {{u"setting"_s, 340}}, u"value"_s, view);
    connect(m_config, &widgets::TableView::rowActivated, m_actions->edit(), &QAction::trigger);
    m_copy = widgets::localAction(this, tr("Copy as JSON"), [this] {
        m_context.copy(configJson(m_details->connector.config), tr("the settings, without their secrets"));
    });
    auto* bar = new QHBoxLayout;
    bar->setContentsMargins(theme::kPad, 0, theme::kGap, theme::kGap);
    bar->addWidget((new widgets::PlainLabel(tr("Secrets are masked, and an edit keeps them."), view, theme::Face::Small,
                                            theme::Ink::Secondary))
                       ->shrinkable(),
                   1);
    bar->addWidget((new widgets::Button(m_copy, ButtonKind::Normal, view))->small());
    auto* layout = new QVBoxLayout(view);
    layout->setContentsMargins({});
    layout->addWidget(m_config, 1);
    layout->addLayout(bar);
    return view;
}

void DetailsPanel::select(const QString& connectCluster, const QString& connector) {
    m_several.clear();
    if (connectCluster == m_cluster && connector == m_name)
        return;
    m_cluster = connectCluster;
    m_name = connector;
    m_details.reset();
    m_describedMs = 0;
    m_error.reset();
    m_poller->setQuery(describeQuery(connectCluster, connector));
    m_settling->start(kSelectionSettlesMs);
}

void DetailsPanel::showConnector(const QString& connectCluster, const QString& connector) {
    select(connectCluster, connector);
    showContent();
}

void DetailsPanel::showSelection(const QList<Connector>& connectors) {
    if (connectors.size() != 1) {
        select({}, {});
        m_several = connectors;
    } else {
        select(connectors.first().cluster, connectors.first().name);
        if (m_describedMs > 0)
            return m_actions->setTargets({m_details->connector});
        m_details = ConnectorDetails{connectors.first()};
    }
    showContent();
}

void DetailsPanel::poll() {
    if (isVisible() && !m_name.isEmpty() && !m_settling->isActive())
        m_poller->poll();
}

void DetailsPanel::refresh() {
    m_status->forgetDiagnosis();
    m_poller->release(); // Its answer may be from before a change.
    m_offsets->refresh();
    poll();
}

void DetailsPanel::takeOutcome() {
    m_error = m_poller->error();
    if (m_error && m_error->code == models::ErrorCode::NotFound) {
        m_details.reset();
        m_describedMs = 0;
    }
    if (m_error && m_details)
        showHead();
    else
        showContent();
}

void DetailsPanel::showContent() {
    const bool isDescribed = m_describedMs > 0;
    m_copy->setEnabled(isDescribed);
    m_actions->setTargets(m_details ? QList{m_details->connector} : m_several);
    if (m_details) {
        m_status->showDetails(*m_details, isDescribed);
        m_config->setRows(configTable(isDescribed ? m_details->connector.config : Config()));
        m_offsets->setConnector(m_details->connector);
        m_stack->showContent();
        return;
    }
    auto* state = m_stack->state();
    if (!m_several.isEmpty())
        state->showEmpty(tr("%n connector(s) selected", nullptr, widgets::many(m_several.size())), {}, nullptr,
                         u"connector"_s);
    else if (m_name.isEmpty())
        state->showEmpty(tr("No connector is selected"), {}, nullptr, u"connector"_s);
    else if (!m_error)
        state->showLoading(tr("Loading the connector"));
    else if (m_error->code == models::ErrorCode::NotFound)
        state->showEmpty(tr("The connector does not exist"), models::withoutFlagHints(m_error->why), nullptr,
                         u"connector"_s);
    else
        state->showFailed(troubleText(m_cluster, *m_error), models::withoutFlagHints(m_error->why),
                          tr("Samsa keeps trying."));
    m_stack->showState();
}

void DetailsPanel::showHead() {
    const bool isWide = width() >= kAllButtonsFromWidth;
    m_title->setText(m_name);
    m_tabs->setVisible(m_details.has_value());
    if (m_details) {
        shell::Pill pill = statePill(m_details->connector);
        const qint64 sinceMs = m_describedMs > 0 ? m_describedMs : m_details->connector.staleSinceMs;
        if (sinceMs > 0 && (m_error || QDateTime::currentMSecsSinceEpoch() - sinceMs > kFreshMs))
            pill = {tr("As of %1").arg(models::format::clock(sinceMs, false)), Tone::Warn};
        else if (pill.tone == Tone::Good && m_session != nullptr && !shell::certaintyOfService(*m_session).isExact())
            pill = {tr("Reported as running"), Tone::Warn};
        if (pill.text != m_pill->text() || pill.tone != m_pill->tone())
            m_pill->set(pill.text, pill.tone);
        m_pill->setToolTip(m_error ? models::withoutFlagHints(m_error->why).toHtmlEscaped() : QString());
        m_config->setEmptyText(m_error ? models::withoutFlagHints(m_error->why) : tr("Loading the settings…"));
    }
    // In a narrow window, a failure leaves room only for its remedy. The menu has all actions.
    const bool hasFailed = m_actions->restartFailed()->isEnabled();
    const bool hasRoom = isWide || !hasFailed;
    m_edit->setVisible(hasRoom && m_actions->edit()->isEnabled());
    m_pause->setVisible(hasRoom && m_actions->pause()->isEnabled());
    m_resume->setVisible(hasRoom && m_actions->resume()->isEnabled());
    m_restart->setVisible(hasFailed);
    m_pill->setVisible(m_details && (hasRoom || m_pill->tone() != Tone::Bad));
}

void DetailsPanel::showEvent(QShowEvent* event) {
    ConnectorPanel::showEvent(event);
    poll();
    showHead();
}

void DetailsPanel::hideEvent(QHideEvent* event) {
    ConnectorPanel::hideEvent(event);
    m_poller->release();
}

void DetailsPanel::resizeEvent(QResizeEvent* event) {
    ConnectorPanel::resizeEvent(event);
    showHead();
}

} // namespace ui::connect
