#include "ui/topics/topics_page.h"

#include "models/base/format.h"
#include "models/changes/batch_change.h"
#include "models/changes/change_service.h"
#include "models/maintenance/move_partitions.h"
#include "models/metrics/metrics_store.h"
#include "models/session/cluster_session.h"
#include "models/topics/create_topic.h"
#include "models/topics/delete_records.h"
#include "models/topics/delete_topic.h"
#include "models/topics/topic_prefixes.h"
#include "models/topics/topic_table_model.h"
#include "ui/changes/change_flow.h"
#include "ui/changes/move_form.h"
#include "ui/charts/chart_commands.h"
#include "ui/shell/cluster_notice.h"
#include "ui/shell/error_text.h"
#include "ui/shell/unreachable.h"
#include "ui/topics/create_topic_dialog.h"
#include "ui/topics/problem_pills.h"
#include "ui/topics/topic_forms.h"
#include "ui/topics/topic_view.h"
#include "ui/widgets/card.h"
#include "ui/widgets/chosen_row.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/many.h"
#include "ui/widgets/plain_table_view.h"
#include "ui/widgets/state_view.h"

#include <QHeaderView>
#include <QJsonDocument>
#include <QMenu>
#include <QStackedWidget>
#include <algorithm>

namespace ui::topics {

using namespace Qt::StringLiterals;
using models::session::SessionState;
using models::topics::TopicTableModel;
namespace format = models::format;

namespace {
constexpr qint64 kRecentMs = 15 * 60'000, kRecentLeastMs = 60'000;
constexpr int kRecentColumns = 30; ///< three pixels each, and never finer than the readings come

shell::Location movesOf(const QString& cluster) {
    return {cluster, u"brokers"_s, {}, {{u"show"_s, u"moves"_s}}};
}
} // namespace

TopicsPage::TopicsPage(
    shell::PageContext& context, models::session::ClusterSession* session, models::changes::ChangeService* changes, QWidget* parent)
    : Page(context, parent)
    , m_session(session)
    , m_changes(changes)
    , m_flow(new changes::ChangeFlow(changes, context, this))
    , m_model(new TopicTableModel(session, this)) {
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    m_views = new QStackedWidget(this);
    layout->addWidget(m_views);

    auto* listPage = new QWidget(m_views);
    auto* page = widgets::pageLayout(listPage);
    auto* prefixCard = new widgets::Card(listPage);
    m_prefixCard = prefixCard;
    m_prefixes = new widgets::PlainTableView(tr("Prefixes"), models::topics::prefixTable({}, false),
                                             {{u"topics"_s, 70}, {u"size"_s, 84}}, u"prefix"_s, prefixCard);
    prefixCard->fill(m_prefixes);
    prefixCard->setFixedWidth(300);
    connect(m_prefixes, &widgets::TableView::currentKeyChanged, this, [this] { filterRows(); });
    auto* card = new widgets::Card(listPage);
    m_table = new widgets::TableView(card);
    m_table->setSource(m_model);
    m_table->setInitialWidths({{QStringLiteral("name"), 280}, {QStringLiteral("partitions"), 90}, {QStringLiteral("replicas"), 80},
                                  {QStringLiteral("messages"), 130}, {QStringLiteral("bytes"), 100}, {QStringLiteral("rate"), 110},
                                  {QStringLiteral("byteRate"), 100}, {QStringLiteral("recent"), 110}, {QStringLiteral("keeps"), 110}, {QStringLiteral("state"), 200}},
        QStringLiteral("state"));
    m_table->setNarrow(
        {{QStringLiteral("name"), 170}, {QStringLiteral("messages"), 110}, {QStringLiteral("state"), 220}},
        {QStringLiteral("byteRate"), QStringLiteral("recent"), QStringLiteral("keeps"), QStringLiteral("replicas"),
         QStringLiteral("partitions"), QStringLiteral("rate")});
    m_table->setAccessibleName(tr("Topics"));
    m_table->setCellStyle([this](const QModelIndex& index) {
        widgets::CellStyle look;
        if (index.column() == TopicTableModel::RecentColumn) {
            look.spark = recent(index.data(TopicTableModel::TopicNameRole).toString());
            return look;
        }
        const QString state = index.data(models::StateRole).toString();
        if (index.column() == TopicTableModel::NameColumn)
            look.face = theme::Face::Medium;
        if (index.column() == TopicTableModel::NameColumn && m_favorites.contains(m_model->keyAt(index.row())))
            look.dot = theme::Tone::Accent;
        const bool stale = m_session->topics() && m_session->topics()->health.kind == models::Certainty::Kind::Stale;
        if (index.column() == TopicTableModel::RetentionColumn ||
            (stale && index.column() != TopicTableModel::NameColumn))
            look.ink = theme::Ink::Secondary;
        if (index.column() == TopicTableModel::StateColumn) {
            if (state == u"error")
                look.pill = theme::Tone::Bad;
            else if (state == u"warning")
                look.pill = theme::Tone::Warn;
            else if (state == u"unknown")
                look.pill = theme::Tone::Neutral;
            else
                look.ink = theme::Ink::Secondary;
        }
        return look;
    });
    m_list = new widgets::StateStack(m_table, card);
    card->fill(m_list);
    auto* cards = widgets::cardRow();
    cards->addWidget(prefixCard);
    cards->addWidget(card, 1);
    page->addLayout(cards, 1);
    m_views->addWidget(listPage);

    m_search = new widgets::SearchField(tr("Filter topics"), this);
    m_search->hide(); // the header line shows it
    connect(m_search, &widgets::SearchField::searched, this, [this](const QString& text) {
        m_table->setFilterText(text);
        m_place.view[QStringLiteral("filter")] = text;
        emit locationChanged();
        emit headerChanged();
    });
    connect(m_search, &widgets::SearchField::leftDown, m_table, [this] { m_table->setFocus(); });

    m_topic = new TopicView(context, session, m_flow, m_views);
    m_views->addWidget(m_topic);

    makeActions();
    makeSelectionActions();
    charts::addChartCommands(context, this, QStringLiteral("topics"));
    filterRows();
    connect(m_table, &widgets::TableView::rowActivated, this, [this](const QString& name) {
        shell::Location place = m_place;
        place.name = name;
        place.view.clear();
        this->context().go(place);
    });
    connect(m_table, &widgets::TableView::currentKeyChanged, this, [this] { refresh(); });
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] { refresh(); });
    connect(m_table, &widgets::TableView::stateChanged, this, [this] {
        this->context().setState(m_place, QStringLiteral("columns"), QJsonDocument(m_table->saveState()).toJson(QJsonDocument::Compact));
    });
    m_table->setRowMenu([this](QMenu* menu, const QString&) {
        menu->addAction(m_messages);
        menu->addAction(m_compaction);
        menu->addActions({m_access, m_favorite});
        menu->addSeparator();
        menu->addActions({m_setting, m_partitions});
        addReplicationFactors(menu);
        menu->addActions({m_move, m_clone});
        menu->addSeparator();
        menu->addActions({m_purgeAll, m_purge});
        menu->addAction(m_delete);
    });
    context.onTick(m_table, [this] { requestRetention(); });
    connect(session, &models::session::ClusterSession::topicsChanged, this, [this] { refresh(); });
    connect(session, &models::session::ClusterSession::stateChanged, this, [this] { refresh(); });
    connect(session, &models::session::ClusterSession::readOnlyChanged, this, [this] { refresh(); });
}

void TopicsPage::makeActions() {
    auto& actions = context().actions();
    const QString here = QStringLiteral("topics");
    m_create = actions.add({.id = QStringLiteral("topics.create"),
                            .text = tr("Create topic"),
                            .key = QKeySequence(tr("Ctrl+N")),
                            .context = here,
                            .safety = shell::Safety::Changes,
                            .explanation = tr("Create a topic on this cluster"),
                            .run = [this] { createTopic(); }},
                           this);
    m_messages = actions.add({.id = QStringLiteral("topics.messages"),
                              .text = tr("Messages"),
                              .key = QKeySequence(tr("Ctrl+M")),
                              .context = here,
                              .explanation = tr("Read the messages in this topic"),
                              .run =
                                  [this] {
                                      if (!target().isEmpty())
                                          context().go({m_place.cluster, QStringLiteral("messages"), target(), {}});
                                  }},
                             this);
    m_compaction = actions.add({.id = QStringLiteral("topics.compaction"),
                                .text = tr("Compaction"),
                                .key = QKeySequence(tr("Ctrl+Shift+O")),
                                .context = here,
                                .explanation = tr("See what the log cleaner removes, and try other settings"),
                                .run =
                                    [this] {
                                        if (!target().isEmpty())
                                            context().go({m_place.cluster, QStringLiteral("compaction"), target(), {}});
                                    }},
                               this);
    m_partitions = actions.add(
        {.id = QStringLiteral("topics.partitions"),
         .text = tr("Add partitions"),
         .context = here,
         .safety = shell::Safety::Changes,
         .explanation = tr("Increase the number of partitions. Keys may map to other partitions afterwards."),
         .run =
             [this] {
                 const auto topics = m_session->topics();
                 const auto* topic = topics ? topics->find(target()) : nullptr;
                 if (topic != nullptr)
                     promptForPartitions(topic->name, static_cast<int>(topic->partitions.size()), m_flow, this);
             }},
        this);
    m_again = actions.add({.id = QStringLiteral("topics.again"),
                           .text = tr("Refresh"),
                           .key = QKeySequence(tr("F5")),
                           .context = here,
                           .explanation = tr("Reload the topics"),
                           .run = [this] { m_session->refresh(); }},
                          this);
    m_topic->setRefreshAction(m_again);
    m_access = actions.add({.id = QStringLiteral("topics.access"),
                            .text = tr("Show ACLs"),
                            .context = here,
                            .explanation = tr("Show the ACLs for this topic"),
                            .run =
                                [this] {
                                    context().go({m_place.cluster,
                                                  QStringLiteral("access"),
                                                  {},
                                                  {{QStringLiteral("resource"), QStringLiteral("Topic")},
                                                   {QStringLiteral("of"), target()},
                                                   {QStringLiteral("about"), QStringLiteral("1")}}});
                                }},
                           this);
    m_delete = actions.add({.id = QStringLiteral("topics.delete"),
                            .text = tr("Delete topic"),
                            .key = QKeySequence(tr("Shift+Del")),
                            .context = here,
                            .safety = shell::Safety::Destructive,
                            .explanation = tr("Its messages will be permanently deleted"),
                            .run =
                                [this] {
                                    QList<models::operations::Change> all;
                                    for (const auto& topic : targets())
                                        all.append(models::topics::DeleteTopic{topic});
                                    if (all.isEmpty())
                                        return;
                                    const bool shown = !m_place.name.isEmpty();
                                    m_flow->start(models::changes::makeBatch(all), true, [this, shown] {
                                        if (shown)
                                            context().go({m_place.cluster, QStringLiteral("topics"), {}, {}});
                                    });
                                }},
                           this);
    m_internal = actions.add({.id = QStringLiteral("topics.internal"),
                              .text = tr("Internal topics"),
                              .key = QKeySequence(tr("Ctrl+I")),
                              .context = here,
                              .explanation = tr("Show or hide internal topics"),
                              .run =
                                  [this] {
                                      filterRows();
                                      context().setState(m_place, QStringLiteral("internal"), m_internal->isChecked());
                                      refresh();
                                  }},
                             this);
    m_internal->setCheckable(true);
}

void TopicsPage::makeSelectionActions() {
    using shell::Safety;
    const auto add = [this](const QString& id, const QString& text, const QString& explanation, Safety safety,
                            const std::function<void()>& run) {
        return context().actions().add({.id = u"topics."_s + id,
                                        .text = text,
                                        .context = u"topics"_s,
                                        .safety = safety,
                                        .explanation = explanation,
                                        .run = run},
                                       this);
    };
    m_purgeAll = add(u"purgeAll"_s, tr("Purge all messages"), tr("Empty the selected topics. Their settings are kept."),
                     Safety::Destructive, [this] {
                         QList<models::operations::Change> all;
                         for (const auto& topic : targets())
                             all.append(models::topics::DeleteRecords{topic, {}});
                         m_flow->start(models::changes::makeBatch(all));
                     });
    m_purge =
        add(u"purge"_s, tr("Purge…"), tr("Delete the messages before a time or an offset, or all of them"),
            Safety::Destructive, [this] {
                const auto* topic = m_session->topics() ? m_session->topics()->find(target()) : nullptr;
                askForPurge(targets(), topic == nullptr ? 0 : static_cast<int>(topic->partitions.size()), m_flow, this);
            });
    m_setting =
        add(u"setting"_s, tr("Change a setting"), tr("Set retention or any other setting for all selected topics"),
            Safety::Changes, [this] { askForSetting(targets(), m_flow, this); });
    m_move = add(u"move"_s, tr("Move partitions"),
                 tr("Change the replication factor, or reassign partitions to other brokers"), Safety::Changes,
                 [this] { movePartitions(); });
    m_clone = add(u"clone"_s, tr("Clone topic"), tr("Create an empty topic with the same settings"), Safety::Changes,
                  [this] { askForClone(target(), m_flow, this); });
    m_favorite = add(u"favorite"_s, tr("Favorite"), tr("Add the selected topics to your favorites, or remove them"),
                     Safety::Harmless, [this] { toggleFavorites(); });
    m_grouped = add(u"grouped"_s, tr("Group by prefix"), tr("Browse the topics by how their names begin"),
                    Safety::Harmless, [this] {
                        context().setState(m_place, u"grouped"_s, m_grouped->isChecked());
                        filterRows();
                        refresh();
                    });
    m_favorite->setCheckable(true);
    m_grouped->setCheckable(true);
}

void TopicsPage::toggleFavorites() {
    const auto names = targets();
    const QSet<QString> selected(names.begin(), names.end());
    m_favorites = m_favorites.contains(selected) ? m_favorites - selected : m_favorites + selected;
    context().setState(m_place, u"favorites"_s, m_favorites.values());
    filterRows();
    m_table->viewport()->update();
    refresh();
}

void TopicsPage::movePartitions() {
    const auto* topic = m_session->topics() ? m_session->topics()->find(targets().value(0)) : nullptr;
    if (topic == nullptr || !m_session->brokers())
        return context().notify({tr("The topic no longer exists."), theme::Tone::Warn});
    QList<int> brokers;
    for (const auto& broker : m_session->brokers()->brokers)
        brokers.append(broker.id);
    new changes::MoveForm(
        {models::maintenance::MovePartitions::Goal::ReplicationFactor, topic->replicationFactor, targets()}, brokers,
        m_flow, this, [this] { context().go(movesOf(m_place.cluster)); });
}

void TopicsPage::addReplicationFactors(QMenu* menu) {
    constexpr qsizetype kOfferedMax = 5; // the form has the others
    auto* factors = menu->addMenu(tr("Replication factor"));
    factors->setEnabled(m_move->isEnabled() && m_session->topics() && m_session->brokers());
    if (!factors->isEnabled())
        return;
    const auto names = targets();
    for (int factor = 1; factor <= std::min(m_session->brokers()->brokers.size(), kOfferedMax); ++factor) {
        auto* item = factors->addAction(QString::number(factor), this, [this, names, factor] {
            using models::maintenance::MovePartitions;
            m_flow->start(
                MovePartitions{MovePartitions::Goal::ReplicationFactor, factor, names, changes::kUsualThrottle}, true,
                [this] { context().go(movesOf(m_place.cluster)); });
        });
        item->setCheckable(true);
        item->setChecked(std::ranges::all_of(names, [&](const auto& name) {
            const auto* topic = m_session->topics()->find(name);
            return topic != nullptr && topic->replicationFactor == factor;
        }));
    }
}

void TopicsPage::refreshPrefixes() {
    const auto topics = m_session->topics();
    const bool shown = m_grouped->isChecked() && topics && !m_place.view.contains(u"only"_s);
    m_prefixCard->setVisible(shown);
    if (shown)
        models::inBackground<models::PlainTable>(
            this,
            [topics, internalToo = m_internal->isChecked()] {
                return models::topics::prefixTable(topics->topics, internalToo);
            },
            [this](const models::PlainTable& table) { m_prefixes->setRows(table); });
}

void TopicsPage::open(const shell::Location& place) {
    const bool first = m_place.isEmpty();
    m_place = place;
    if (first) {
        m_table->restoreState(QJsonDocument::fromJson(context().state(place, QStringLiteral("columns")).toByteArray()).object());
        m_internal->setChecked(context().state(place, QStringLiteral("internal")).toBool());
        m_grouped->setChecked(context().state(place, u"grouped"_s).toBool());
        const auto favorites = context().state(place, u"favorites"_s).toStringList();
        m_favorites = {favorites.begin(), favorites.end()};
    }
    if (place.name.isEmpty()) {
        const QString filter = place.view.value(QStringLiteral("filter"));
        if (m_search->text() != filter)
            m_search->setText(filter);
        m_table->setFilterText(filter);
        filterRows();
        m_views->setCurrentIndex(0);
    } else {
        m_topic->open(place);
        m_views->setCurrentIndex(1);
    }
    refresh();
}

bool TopicsPage::listsProblems() const {
    const QString only = m_place.view.value(u"only"_s);
    return only == u"faulty" || only == u"under-min-isr";
}

void TopicsPage::filterRows() {
    const QString prefix = m_grouped->isChecked() ? m_prefixes->currentKey().remove(u'*') : QString();
    const bool favorites = m_place.view.value(u"only"_s) == u"favorites";
    const bool underMinIsr = m_place.view.value(u"only"_s) == u"under-min-isr";
    m_table->setRowFilter([this, prefix, favorites, underMinIsr, faulty = listsProblems()](int row) {
        if (favorites)
            return m_favorites.contains(m_model->keyAt(row));
        const QModelIndex index = m_model->index(row, 0);
        if (underMinIsr)
            return index.data(TopicTableModel::UnderMinIsrRole).toInt() > 0;
        if (faulty)
            return index.data(models::StateRole).toString() != u"ok";
        if (!m_model->keyAt(row).startsWith(prefix))
            return false;
        return m_internal->isChecked() || !index.data(TopicTableModel::InternalRole).toBool();
    });
    m_table->setEmptyText(underMinIsr       ? tr("No topic is known to be under min.insync.replicas.")
                          : listsProblems() ? tr("No visible topic has problems any more.")
                                            : tr("No topic matches the filter."));
}

QList<double> TopicsPage::recent(const QString& topic) const {
    const auto* series = m_session->metrics()->series({models::metrics::Quantity::MessagesPerSecond, models::metrics::Scope::Topic, topic});
    if (series == nullptr || series->isEmpty())
        return {};
    // Of all topics the same time, so that rows can be compared; from zero, so that a steady one is a level line.
    const qint64 to = series->lastMs() + 1;
    const qint64 span = std::clamp(to - m_session->metrics()->liveSinceMs(), kRecentLeastMs, kRecentMs), from = to - span;
    QList<double> values(kRecentColumns, models::metrics::kGap);
    double most = 0;
    for (const auto& bucket : series->cut(from, to, kRecentColumns)) {
        if (bucket.isGap())
            continue;
        values[std::clamp<qint64>((bucket.startMs - from) * kRecentColumns / span, 0, kRecentColumns - 1)] = bucket.mean;
        most = std::max(most, bucket.mean);
    }
    for (auto& value : values)
        value = most > 0 ? value * 0.9 / most : value;
    return values;
}

/// Asked only of topics that are looked at; of all, many at a time, where they are to be sorted by it.
void TopicsPage::requestRetention() {
    if (m_table->isColumnHidden(TopicTableModel::RetentionColumn))
        return;
    const auto topics = m_session->topics();
    m_session->wantRetention(m_table->horizontalHeader()->sortIndicatorSection() == TopicTableModel::RetentionColumn &&
                                     topics
                                 ? topics->names(m_internal->isChecked())
                                 : m_table->keysNearViewport());
}

QStringList TopicsPage::targets() const {
    if (m_place.name.isEmpty())
        if (const auto selected = m_table->selectedKeys(); selected.size() > 1)
            return selected;
    return target().isEmpty() ? QStringList() : QStringList{target()};
}

QString TopicsPage::target() const {
    return m_place.name.isEmpty() ? widgets::chosenKey(m_table) : m_place.name;
}

void TopicsPage::refresh() {
    const auto refusal = m_changes->refusal();
    const QString reason = refusal ? shell::whatFailed(*refusal) : QString();
    const QString none = tr("Select a topic first");
    m_create->setRefusal(reason);
    const auto count = static_cast<int>(targets().size());
    // What is selected is what is meant: the others are about one topic.
    const QString notOne = count == 0 ? none : count > 1 ? tr("Select a single topic") : QString();
    m_delete->setText(count > 1 ? tr("Delete %n topic(s)", nullptr, count) : tr("Delete topic"));
    m_delete->setRefusal(!reason.isEmpty() ? reason : count == 0 ? none : QString());
    m_partitions->setRefusal(!reason.isEmpty() ? reason : notOne);
    m_clone->setRefusal(m_partitions->refusal());
    for (auto* action : {m_purgeAll, m_purge, m_setting, m_move})
        action->setRefusal(m_delete->refusal());
    m_favorite->setRefusal(count == 0 ? none : QString());
    m_favorite->setChecked(
        count > 0 && !m_favorites.isEmpty() &&
        std::ranges::all_of(targets(), [this](const auto& name) { return m_favorites.contains(name); }));
    refreshPrefixes();
    for (auto* action : {m_messages, m_compaction, m_access})
        action->setRefusal(notOne);
    m_again->setRefusal(m_session->state() == SessionState::Idle ? tr("The cluster is not connected") : QString());

    if (const auto topics = m_session->topics()) {
        // What there is, not what the table shows by now: a long list is sorted a moment later.
        const bool any = std::any_of(topics->topics.begin(), topics->topics.end(), [this](const auto& topic) {
            return !topic.internal || m_internal->isChecked() || listsProblems();
        });
        if (!any && m_search->text().isEmpty()) {
            if (!shell::showHiddenByAcls(m_list->state(), *m_session))
                m_list->state()->showEmpty(tr("No topics yet"), tr("Create one, or let a client create it."), m_create);
            m_list->showState();
        } else {
            m_list->showContent();
        }
    } else {
        shell::showNoAnswerYet(m_list->state(), context().actions(), *m_session,
                               tr("Loading the topics of %1").arg(m_session->name()), m_again);
        m_list->showState();
    }
    emit headerChanged();
}

shell::PageHeader TopicsPage::header() const {
    shell::PageHeader header;
    if (!m_place.name.isEmpty()) {
        header = m_topic->header();
        header.crumb = tr("Topics");
        header.crumbLocation = {m_place.cluster, QStringLiteral("topics"), {}, {}};
        header.actions = {m_delete, m_purge, m_move, m_partitions, m_compaction, m_messages};
        header.quiet = {m_delete, m_purge, m_move};
        header.primary = m_messages;
        return header;
    }
    header.title = tr("Topics");
    const auto topics = m_session->topics();
    if (topics) {
        // What is wrong comes first, because a narrow window drops the last pills.
        const bool listsInternal = m_internal->isChecked() || listsProblems();
        if (const auto notice = shell::clusterNotice(*m_session))
            header.pills.append(*notice);
        if (m_place.view.contains(u"only"_s))
            header.pills.append(
                {tr("Show all topics"), theme::Tone::Accent, {}, {m_place.cluster, u"topics"_s, {}, {}}});
        header.pills.append(problemPills(*topics, m_place.cluster, listsInternal));
        const auto brokers = m_session->brokers();
        if (const int hidden = brokers ? static_cast<int>(brokers->visibility.hiddenTopics.size()) : 0; hidden > 0)
            header.pills.append({tr("%Ln topic(s) not visible", nullptr, hidden), theme::Tone::Info,
                                 tr("This login may not describe them, so they are not listed or counted.")});
        // Both of what the list shows: the fifty partitions that Kafka keeps for itself are nobody's beside three topics.
        int shown = 0, partitions = 0;
        for (const auto& topic : topics->topics) {
            if (topic.internal && !listsInternal)
                continue;
            ++shown;
            partitions += static_cast<int>(topic.partitions.size());
        }
        header.pills.append({tr("%Ln topic(s)", nullptr, shown)});
        header.pills.append({tr("%Ln partition(s)", nullptr, partitions)});
        if (topics->moving > 0)
            header.pills.append({tr("%Ln partition(s) moving", nullptr, topics->moving),
                                 theme::Tone::Info,
                                 {},
                                 movesOf(m_place.cluster)});
        const auto favorites =
            std::ranges::count_if(m_favorites, [&](const auto& name) { return topics->find(name) != nullptr; });
        if (favorites > 0 && !m_place.view.contains(u"only"_s))
            header.pills.append({tr("%Ln favorite(s)", nullptr, static_cast<int>(favorites)),
                                 theme::Tone::Accent,
                                 {},
                                 {m_place.cluster, u"topics"_s, {}, {{u"only"_s, u"favorites"_s}}}});
    }
    header.tools = m_search;
    header.quiet = targets().size() > 1 ? QList{m_setting, m_purge, m_delete} : QList{m_grouped, m_internal, m_delete};
    header.actions = header.quiet + QList{m_create};
    header.primary = m_list->showsContent() ? m_create : nullptr; // an empty list has the button in its middle
    return header;
}

QStringList TopicsPage::status() const {
    QStringList parts;
    if (!m_place.name.isEmpty())
        return parts; // a topic's own figures stand on its page; those of all topics beside them would be read as its own
    if (m_session->hasLimitedAccess())
        parts << tr("limited access: topics may be hidden");
    const auto topics = m_session->topics();
    if (topics && topics->messages >= 0)
        parts << models::qualified(
            tr("%1 message(s)", nullptr, widgets::many(topics->messages)).arg(format::count(topics->messages)),
            topics->messageCertainty);
    if (topics && topics->bytes >= 0)
        parts << tr("%1 on disk, not counting replicas")
                     .arg(models::qualified(format::bytes(topics->bytes), topics->byteCertainty));
    return parts;
}

shell::Location TopicsPage::location() const { return m_place; }

QWidget* TopicsPage::firstFocus() { return m_place.name.isEmpty() ? static_cast<QWidget*>(m_table) : m_topic->firstFocus(); }

void TopicsPage::createTopic() {
    const auto topics = m_session->topics();
    const auto brokers = m_session->brokers();
    CreateTopicDialog::Facts facts;
    facts.cluster = m_session->name();
    // One that is down counts: Kafka gives it replicas, too, and a topic made while brokers are restarted must not stay
    // short of one.
    if (brokers)
        facts.brokers = static_cast<int>(brokers->brokers.size());
    if (topics)
        for (const auto& topic : topics->topics)
            facts.taken.insert(topic.name);
    auto* dialog = new CreateTopicDialog(facts, this);
    connect(dialog, &CreateTopicDialog::requested, this, [this](const models::client::NewTopic& topic) {
        m_flow->start(models::topics::CreateTopic{topic}, false,
                      [this, name = topic.name] { m_table->selectKey(name); });
    });
    dialog->open();
}

} // namespace ui::topics
