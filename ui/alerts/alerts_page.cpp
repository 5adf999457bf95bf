#include "ui/alerts/alerts_page.h"

#include "models/alerts/alert_changes.h"
#include "models/session/cluster_session.h"
#include "ui/alerts/alert_tables.h"
#include "ui/alerts/mute_dialog.h"
#include "ui/alerts/rule_editor.h"
#include "ui/widgets/button.h"
#include "ui/widgets/card.h"
#include "ui/widgets/label.h"
#include "ui/widgets/row_links.h"
#include "ui/widgets/state_view.h"

#include <QHeaderView>
#include <QMenu>
#include <QSplitter>

namespace ui::alerts {

using namespace models::alerts;
using namespace Qt::StringLiterals;

AlertsPage::AlertsPage(shell::PageContext& context, AlertTools tools, QWidget* parent)
    : Page(context, parent)
    , m_tools(std::move(tools))
    , m_flow(new changes::ChangeFlow(m_tools.changes, context, this))
    , m_rules(new RuleTable(this))
    , m_history(new HistoryTable(this)) {
    makeActions();
    auto* page = widgets::pageLayout(this);
    auto* split = new QSplitter(Qt::Vertical, this);
    split->setChildrenCollapsible(false);
    split->setHandleWidth(theme::kCardGap);
    split->addWidget(makeRulesCard());
    split->addWidget(makeHistoryCard());
    split->setSizes({420, 240});
    page->addWidget(split, 1);
    page->addWidget(makeWebhookCard());

    connect(m_tools.monitor, &Monitor::changed, this, &AlertsPage::refresh);
    connect(m_tools.monitor, &Monitor::evaluated, this, [this] { m_rules->setRules(m_tools.monitor->rules()); });
    connect(&m_tools.monitor->history(), &History::changed, this, &AlertsPage::refresh);
    connect(m_tools.webhook, &SavedWebhook::changed, this, &AlertsPage::refreshWebhook);
    // Queued: the current row also changes in the middle of an update of the rows.
    connect(m_ruleView, &widgets::TableView::currentKeyChanged, this, &AlertsPage::refresh, Qt::QueuedConnection);
    m_listState.attach(this, m_ruleView);
    refresh();
    refreshWebhook();
}

void AlertsPage::makeActions() {
    const auto add = [this](shell::ActionSpec spec) {
        spec.context = u"alerts"_s;
        return context().actions().add(std::move(spec), this);
    };
    m_add = add({.id = u"alerts.add"_s, .text = tr("Add rule"), .key = QKeySequence(tr("Ctrl+N")), .run = [this] {
                     (new RuleEditor(*m_tools.monitor, *m_flow, std::nullopt, this))->open();
                 }});
    m_recommended = add({.id = u"alerts.recommended"_s,
                         .text = tr("Add recommended rules"),
                         .explanation = tr("Watch the cluster, all of its groups and its dead letters"),
                         .run = [this] { addRecommendedRules(); }});
    m_edit = add({.id = u"alerts.edit"_s, .text = tr("Edit rule…"), .run = [this] {
                      (new RuleEditor(*m_tools.monitor, *m_flow, currentRule(), this))->open();
                  }});
    m_remove = add({.id = u"alerts.remove"_s, .text = tr("Remove rule"), .run = [this] { removeCurrentRule(); }});
    m_mute =
        add({.id = u"alerts.mute"_s,
             .text = tr("Mute…"),
             .explanation = tr("Mute problems ahead of time, for example for maintenance"),
             .run = [this] { (new MuteDialog(*m_tools.monitor, *m_flow, m_ruleView->selectedKeys(), this))->open(); }});
    m_webhook = add({.id = u"alerts.webhook"_s,
                     .text = tr("Set up webhook…"),
                     .explanation = tr("Post alerts to Slack, Microsoft Teams or a service of your own"),
                     .run = [this] { (new WebhookDialog(m_tools, *m_flow, this))->open(); }});
}

QWidget* AlertsPage::makeWebhookCard() {
    m_webhookCard = new widgets::Card(this);
    m_webhookText = new widgets::PlainLabel({}, m_webhookCard);
    m_webhookText->setWordWrap(true);
    auto* unlock = widgets::localAction(this, tr("Unlock the vault…"), [this] { m_tools.openVault(this, [] {}); });
    m_unlock = new widgets::Button(unlock, theme::ButtonKind::Normal, m_webhookCard);
    auto* row = new QHBoxLayout;
    row->setSpacing(theme::kGap);
    row->addWidget(new widgets::PlainLabel(tr("Webhook"), m_webhookCard, theme::Face::Medium));
    row->addWidget(m_webhookText, 1);
    row->addWidget(m_unlock->small());
    row->addWidget((new widgets::Button(m_webhook, theme::ButtonKind::Normal, m_webhookCard))->small());
    m_webhookCard->body()->addLayout(row);
    return m_webhookCard;
}

QWidget* AlertsPage::makeRulesCard() {
    auto* card = new widgets::Card(this);
    m_ruleView = new widgets::TableView(card);
    m_ruleView->setAccessibleName(tr("Alert rules"));
    m_ruleView->setSource(m_rules);
    m_ruleView->sortByColumn(RuleTable::StatusColumn, Qt::AscendingOrder);
    m_ruleView->setInitialWidths({{u"status"_s, 110}, {u"alert"_s, 240}, {u"condition"_s, 220}}, u"now"_s);
    m_ruleView->setNarrow({{u"status"_s, 110}, {u"alert"_s, 200}, {u"condition"_s, 180}, {u"now"_s, 260}},
                          {u"condition"_s});
    m_ruleView->setCellStyle([this](const QModelIndex& index) { return m_rules->styleOf(index); });
    m_ruleView->setRowMenu([this](QMenu* menu, const QString&) { menu->addActions({m_edit, m_mute, m_remove}); });
    connect(m_ruleView, &widgets::TableView::rowActivated, m_edit, &QAction::trigger);
    m_stack = new widgets::StateStack(m_ruleView, card);
    m_stack->state()->asSecond();
    card->fill(m_stack);
    return card;
}

QWidget* AlertsPage::makeHistoryCard() {
    m_historyCard = new widgets::Card(tr("History"), {}, this);
    auto* view = new widgets::TableView(m_historyCard);
    view->setAccessibleName(tr("Alert history"));
    view->setSource(m_history);
    view->setColumnHidden(HistoryTable::DeliveryColumn, true);
    m_historyView = view;
    view->sortByColumn(HistoryTable::TimeColumn, Qt::DescendingOrder);
    view->setInitialWidths({{u"status"_s, 110}, {u"alert"_s, 240}, {u"time"_s, 135}, {u"delivery"_s, 150}},
                           u"detail"_s);
    view->setNarrow({{u"status"_s, 110}, {u"alert"_s, 170}, {u"time"_s, 135}, {u"detail"_s, 200}, {u"delivery"_s, 120}},
                    {u"detail"_s});
    view->setCellStyle([this](const QModelIndex& index) { return m_history->styleOf(index); });
    widgets::openRowsByClick(view);
    connect(view, &widgets::TableView::rowActivated, this, [this](const QString& id) {
        if (const int row = m_history->rowOfKey(id); row >= 0) {
            const auto place = m_history->rowAt(row).place();
            context().go({m_place.cluster, place.page, place.name, place.view});
        }
    });
    m_historyCard->fill(view);
    return m_historyCard;
}

std::optional<Rule> AlertsPage::currentRule() const {
    const int row = m_rules->rowOfKey(m_ruleView->currentKey());
    return row < 0 ? std::nullopt : std::optional(m_rules->rowAt(row).rule);
}

QList<Rule> AlertsPage::missingRecommendedRules() const {
    auto rules = recommendedRules(m_tools.monitor->clusterSession().config().client);
    rules.removeIf([this](const Rule& rule) { return m_tools.monitor->rules().contains(rule.id()); });
    return rules;
}

void AlertsPage::addRecommendedRules() {
    m_flow->start(AlterRules{.set = missingRecommendedRules()}, false, [this] { m_ruleView->setFocus(); });
}

void AlertsPage::removeCurrentRule() {
    if (const auto rule = currentRule())
        m_flow->start(AlterRules{.remove = {*rule}}, false);
}

void AlertsPage::refresh() {
    const auto& monitor = *m_tools.monitor;
    const bool hasRules = !monitor.rules().isEmpty();
    m_rules->setRules(monitor.rules());
    // A table with the focus keeps its order, which could leave an alert that fires out of sight.
    const int firing = monitor.count(Status::Firing);
    if (std::exchange(m_firingCount, firing) < firing && !m_ruleView->underMouse()) {
        const auto* header = m_ruleView->horizontalHeader();
        m_ruleView->model()->sort(header->sortIndicatorSection(), header->sortIndicatorOrder());
        m_ruleView->scrollToTop();
    }
    const auto usesWebhook = [](const auto& events) {
        return std::ranges::any_of(
            events, [](const auto& each) { return each.delivery != models::alerts::Delivery::NoWebhook; });
    };
    const auto& events = monitor.history().events();
    if (usesWebhook(events) != usesWebhook(m_history->rows()))
        m_historyView->setColumnHidden(HistoryTable::DeliveryColumn, !usesWebhook(events));
    m_history->setRows(events);
    m_historyCard->setVisible(m_history->rowCount() > 0);
    for (auto* action : {m_edit, m_remove})
        action->setRefusal(currentRule() ? QString() : tr("Select a rule first"));
    m_mute->setRefusal(hasRules ? QString() : tr("There are no rules"));
    m_recommended->setRefusal(missingRecommendedRules().isEmpty() ? tr("They have all been added") : QString());
    if (hasRules) {
        m_stack->showContent();
    } else {
        if (monitor.isLoaded())
            m_stack->state()->showEmpty(tr("No alert rules yet"),
                                        tr("Get notified when a broker goes down, a disk fills up, a group stalls or "
                                           "dead letters arrive."),
                                        m_recommended, u"warning"_s);
        else
            m_stack->state()->showLoading(tr("Reading the alert rules"));
        m_stack->showState();
    }
    emit headerChanged();
}

void AlertsPage::refreshWebhook() {
    const auto& entry = m_tools.webhook->entry();
    const QString& problem = m_tools.webhook->problem();
    if (!entry)
        m_webhookText->setText(tr("None. Alerts appear only on this desktop."));
    else if (problem.isEmpty() && entry->heartbeatMs > 0)
        m_webhookText->setText(tr("Alerts are also posted in %1 format, with a heartbeat every %2.")
                                   .arg(titleOf(entry->format), typedDuration(entry->heartbeatMs)));
    else if (problem.isEmpty())
        m_webhookText->setText(tr("Alerts are also posted in %1 format.").arg(titleOf(entry->format)));
    else
        m_webhookText->setText(problem);
    m_webhookText->setInk(problem.isEmpty() ? theme::Ink::Secondary : theme::Ink::Primary);
    m_webhookCard->setTone(problem.isEmpty() ? theme::Tone::Neutral : theme::Tone::Bad);
    m_unlock->setVisible(m_tools.webhook->waitsForVault());
    m_webhook->setText(entry ? tr("Edit webhook…") : tr("Set up webhook…"));
}

void AlertsPage::open(const shell::Location& place) {
    m_place = place;
    m_listState.restore(place);
    if (!place.name.isEmpty() && !place.view.contains(u"selected"_s))
        m_ruleView->selectKey(place.name);
    refresh();
}

shell::PageHeader AlertsPage::header() const {
    shell::PageHeader header{.title = tr("Alerts"),
                             .actions = {m_edit, m_remove, m_recommended, m_mute, m_add},
                             .primary = m_add,
                             .quiet = {m_edit, m_remove, m_recommended}};
    // The page's tab counts the rules that fire.
    if (const int count = m_tools.monitor->count(Status::Unknown); count > 0)
        header.pills.append({tr("%1 unknown").arg(count), toneOf(Status::Unknown)});
    return header;
}

QStringList AlertsPage::status() const {
    if (m_rules->rowCount() == 0)
        return {};
    return {tr("%n rule(s)", nullptr, m_rules->rowCount())};
}

QWidget* AlertsPage::firstFocus() {
    return m_stack->showsContent() ? m_ruleView : nullptr;
}

} // namespace ui::alerts
