#include "ui/topics/partitions_page.h"

#include "models/base/format.h"
#include "models/changes/poller.h"
#include "models/topics/tiered_storage.h"
#include "models/topics/topic_plans.h"
#include "models/topics/topic_status.h"
#include "models/topics/topic_table_model.h"
#include "ui/shell/error_text.h"
#include "ui/shell/health_tone.h"
#include "ui/widgets/button.h"
#include "ui/widgets/card.h"
#include "ui/widgets/many.h"
#include "ui/widgets/plain_table_view.h"
#include "ui/widgets/row_links.h"
#include "ui/widgets/state_view.h"
#include "ui/widgets/table_view.h"

#include <QMenu>
#include <QSplitter>

namespace ui::topics {

using namespace Qt::StringLiterals;
using models::topics::PartitionTableModel;
namespace format = models::format;

PartitionsPage::PartitionsPage(shell::PageContext& context, models::session::ClusterSession* session,
                               models::changes::ChangeService* changes, QWidget* parent)
    : TopicPage(u"partitions"_s, context, session, changes, parent)
    , m_partitions(new PartitionTableModel(session, this)) {
    auto* split = new QSplitter(Qt::Vertical, this);
    split->setChildrenCollapsible(false);
    split->setHandleWidth(theme::kCardGap);
    widgets::pageLayout(this)->addWidget(split, 1);

    m_card = new widgets::Card(tr("Partitions"), {}, split);
    m_card->setMinimumHeight(180);
    m_card->head()->addWidget(
        (new widgets::Button(topicActions()->addPartitions, theme::ButtonKind::Quiet, m_card))->small());
    makeTable();
    makeTierCard(split);
    split->setSizes({560, 240});
    split->setStretchFactor(0, 1);
}

void PartitionsPage::makeTable() {
    m_table = new widgets::TableView(m_card);
    m_table->setSource(m_partitions);
    m_table->setAccessibleName(tr("Partitions"));
    m_table->setInitialWidths({{u"partition"_s, 80},
                               {u"leader"_s, 90},
                               {u"replicas"_s, 110},
                               {u"inSync"_s, 110},
                               {u"first"_s, 130},
                               {u"next"_s, 130},
                               {u"messages"_s, 130},
                               {u"bytes"_s, 110}},
                              u"state"_s);
    // An offset is shown whole or not at all.
    m_table->setNarrow({{u"first"_s, 126}, {u"next"_s, 126}, {u"messages"_s, 126}, {u"state"_s, 200}},
                       {u"first"_s, u"replicas"_s, u"bytes"_s, u"messages"_s});
    m_table->setCellStyle([](const QModelIndex& index) {
        widgets::CellStyle look;
        const QString state = index.data(models::StateRole).toString();
        if (index.column() == PartitionTableModel::StateColumn && state == u"error")
            look.pill = theme::Tone::Bad;
        else if (index.column() == PartitionTableModel::StateColumn && state == u"warning")
            look.pill = theme::Tone::Warn;
        else if (index.column() == PartitionTableModel::StateColumn && state == u"unknown")
            look.pill = theme::Tone::Neutral;
        else if (index.column() == PartitionTableModel::StateColumn)
            look.ink = theme::Ink::Secondary;
        return look;
    });
    const auto openMessages = [this](const QString& key) { // A row's key is "orders-3".
        context().go({place().cluster, u"messages"_s, place().name, {{u"partition"_s, key.section(u'-', -1)}}});
    };
    widgets::openRowsByClick(m_table);
    connect(m_table, &widgets::TableView::rowActivated, this, openMessages);
    m_table->setRowMenu([this, openMessages](QMenu* menu, const QString& key) {
        menu->addAction(tr("Show this partition's messages"), this, [openMessages, key] { openMessages(key); });
        menu->addSeparator();
        topicActions()->addChangesTo(menu);
    });
    listState().attach(this, m_table);
    m_stack = new widgets::StateStack(m_table, m_card);
    m_card->body()->addWidget(m_stack, 1);
}

void PartitionsPage::makeTierCard(QWidget* parent) {
    m_tierCard = new widgets::Card(tr("Tiered storage"), {}, parent);
    m_tiers = new widgets::PlainTableView(tr("Tiered storage"), models::topics::emptyTierTable(),
                                          {{u"partition"_s, 80}, {u"remoteRange"_s, 200}, {u"localRange"_s, 200}},
                                          u"localRange"_s, m_tierCard);
    m_tierCard->body()->addWidget(m_tiers, 1);
    m_tierCard->setMinimumHeight(130);
    m_tierCard->hide();
    m_tierPoller = new models::changes::Poller(flow()->service(), {}, {}, this);
    context().onTick(m_tiers, [this] { m_tierPoller->poll(); });
    connect(m_tierPoller, &models::changes::Poller::answered, this, [this](const models::operations::Answer& answer) {
        const auto& section = answer.sections.first();
        m_tiers->setRows(section.table);
        m_tierCard->setNote(section.certainty.reason);
    });
    connect(m_tierPoller, &models::changes::Poller::finished, this, [this] {
        if (const auto& error = m_tierPoller->error()) {
            m_tiers->setRows({});
            m_tiers->setEmptyText(shell::whatFailed(*error));
        }
    });
}

bool PartitionsPage::isTiered() const {
    return topic() != nullptr && topic()->retention && topic()->retention->tiered;
}

void PartitionsPage::switchTopic() {
    const QString& name = place().name;
    m_table->selectionModel()->clear();
    m_partitions->setTopic(name);
    m_tiers->setRows({});
    m_tiers->setEmptyText(tr("Loading…"));
    m_tierPoller->setQuery([name](const models::operations::Arguments&,
                                  models::operations::Context& context) -> models::Result<models::operations::Answer> {
        const auto state = TRY(models::topics::findTopic(context, name, name));
        return models::operations::Answer{
            {TRY(models::topics::tiersSection(context, state, models::topics::contentsOf(context, state)))}};
    });
}

void PartitionsPage::showTopic() {
    const auto* shown = topic();
    m_tierCard->setVisible(isTiered());
    if (shown == nullptr || (shown->error && shown->partitions.isEmpty())) {
        if (shown == nullptr)
            explainMissingTopic(m_stack->state());
        else
            m_stack->state()->showFailed(tr("The partitions could not be read"), shell::whatFailed(*shown->error),
                                         shell::nextStep(*shown->error), refreshAction());
        m_card->setNote({});
        m_stack->showState();
        return;
    }
    cluster()->wantRetention({shown->name}); // The counts of a compacted topic are upper bounds.
    QStringList parts;
    if (shown->messages >= 0)
        parts << models::qualified(
            tr("%1 message(s)", nullptr, widgets::many(shown->messages)).arg(format::count(shown->messages)),
            shown->messageCertainty);
    if (shown->bytes >= 0)
        parts << models::qualified(isTiered() ? tr("%1 local").arg(format::bytes(shown->bytes))
                                              : format::bytes(shown->bytes),
                                   shown->byteCertainty);
    m_card->setNote(parts.join(u", "));
    m_stack->showContent();
}

shell::PageHeader PartitionsPage::header() const {
    shell::PageHeader header{location().name};
    const auto* shown = topic();
    if (shown == nullptr)
        return header;
    const auto status = models::topics::statusOf(*shown);
    const auto worst = std::ranges::min_element(shown->partitions, {}, [](const auto& each) {
        return std::pair(each.leader >= 0, each.inSync.size() - each.replicas.size());
    });
    const theme::Tone tone = shell::toneOf(status.level);
    shell::Location counted;
    if (worst != shown->partitions.end() && (tone == theme::Tone::Bad || tone == theme::Tone::Warn))
        counted = {
            place().cluster, place().kind, shown->name, {{u"selected"_s, u"%1-%2"_s.arg(shown->name).arg(worst->id)}}};
    if (tone != theme::Tone::Good)
        header.pills.append(
            {status.text, tone, shown->error ? shell::whatFailed(*shown->error) : status.explanation, counted});
    if (shown->internal)
        header.pills.append({tr("internal"), theme::Tone::Info});
    if (isTiered())
        header.pills.append({tr("tiered"), theme::Tone::Info, tr("Older messages are in remote storage.")});
    return header;
}

QWidget* PartitionsPage::firstFocus() {
    return m_table;
}

} // namespace ui::topics
