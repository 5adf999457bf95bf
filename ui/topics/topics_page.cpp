#include "ui/topics/topics_page.h"

#include "models/base/format.h"
#include "models/base/task.h"
#include "models/changes/change_service.h"
#include "models/session/cluster_session.h"
#include "models/topics/topic_prefixes.h"
#include "models/topics/topic_table_model.h"
#include "ui/shell/unreachable.h"
#include "ui/topics/problem_pills.h"
#include "ui/topics/topic_actions.h"
#include "ui/widgets/card.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/many.h"
#include "ui/widgets/name_column.h"
#include "ui/widgets/plain_table_view.h"
#include "ui/widgets/state_view.h"

#include <QJsonDocument>
#include <algorithm>

namespace ui::topics {

using namespace Qt::StringLiterals;
using models::topics::TopicTableModel;
namespace format = models::format;

TopicsPage::TopicsPage(shell::PageContext& context, models::session::ClusterSession* session,
                       models::changes::ChangeService* changes, QWidget* parent)
    : Page(context, parent)
    , m_session(session)
    , m_changes(changes)
    , m_flow(new changes::ChangeFlow(changes, context, this))
    , m_model(new TopicTableModel(this)) { // takeTopics() fills it, and only while the page is visible.
    auto* prefixCard = new widgets::Card(this);
    m_prefixCard = prefixCard;
    m_prefixes = new widgets::PlainTableView(tr("Prefixes"), models::topics::prefixTable({}, false),
                                             {{u"topics"_s, 70}, {u"size"_s, 84}}, u"prefix"_s, prefixCard);
    widgets::NameColumn::add(m_prefixes, 0);
    prefixCard->fill(m_prefixes);
    prefixCard->setFixedWidth(300);
    auto* card = new widgets::Card(this);
    m_table = new widgets::TableView(card);
    m_list = new widgets::StateStack(m_table, card);
    card->fill(m_list);
    auto* cards = widgets::cardRow();
    cards->addWidget(prefixCard);
    cards->addWidget(card, 1);
    widgets::pageLayout(this)->addLayout(cards, 1);
    m_search = new widgets::SearchField(tr("Filter topics"), this);
    m_search->hide(); // The header shows it.
    m_listState.attach(this, m_table, m_search);
    makeActions();
    setUpTable();
    filterRows();

    connect(m_prefixes, &widgets::TableView::currentKeyChanged, this, [this](const QString& prefix) {
        filterRows();
        if (m_place.view.value(u"prefix"_s) == prefix)
            return;
        m_place.view.insert(u"prefix"_s, prefix);
        emit locationChanged();
    });
    connect(m_search, &widgets::SearchField::searched, this, [this] {
        if (!m_folds.applicationOfFold.isEmpty())
            filterRows();
        refresh();
    });
    connect(m_table, &widgets::TableView::currentKeyChanged, this, &TopicsPage::refreshActions);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, &TopicsPage::refreshActions);
    using models::session::ClusterSession;
    const auto follow = [this] {
        if (isVisible())
            takeTopics();
    };
    connect(session, &ClusterSession::topicsChanged, this, follow);
    connect(session, &ClusterSession::groupsChanged, this, [this, follow] {
        if (!isVisible() || !m_session->topics() || !m_session->groups())
            return;
        QList<models::session::Topic> rows;
        if (takeReaders() ||
            models::applications::foldTopics(*m_session->topics(), *m_session->groups(), rows) != m_folds)
            follow();
    });
    connect(session, &ClusterSession::stateChanged, this, follow);
    connect(session, &ClusterSession::readOnlyChanged, this, follow);
    connect(changes, &models::changes::ChangeService::applied, this, &TopicsPage::reloadRetention);
}

void TopicsPage::open(const shell::Location& place) {
    const bool first = m_place.isEmpty();
    m_place = place;
    if (first)
        m_table->restoreState(QJsonDocument::fromJson(context().state(place, u"columns"_s).toByteArray()).object());
    // A new tab starts with the cluster's last choice, and then keeps its own.
    for (const auto& [action, key] : {std::pair(m_internal, u"internal"_s), std::pair(m_grouped, u"grouped"_s)}) {
        if (place.view.contains(key))
            action->setChecked(place.view.value(key) == u"1");
        else if (first)
            action->setChecked(context().state(place, key).toBool());
        if (action->isChecked())
            m_place.view.insert(key, u"1"_s);
    }
    if (const QString prefix = place.view.value(u"prefix"_s); !prefix.isEmpty())
        m_prefixes->selectKey(prefix);
    else if (!m_prefixes->currentKey().isEmpty())
        m_place.view.insert(u"prefix"_s, m_prefixes->currentKey());
    loadFavorites();
    takeReaders();
    takeTopics();
    m_listState.restore(place);
    if (const QString application = m_folds.applicationOfRow.value(place.view.value(u"selected"_s));
        !application.isEmpty())
        m_unfolded.insert(application);
    if (!m_folds.applicationOfFold.isEmpty())
        filterRows();
    refresh();
}

void TopicsPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    if (m_place.isEmpty())
        return;
    loadFavorites();
    takeReaders();
    takeTopics();
}

void TopicsPage::takeTopics() {
    if (const auto topics = m_session->topics()) {
        reserveWidths(*topics.data);
        auto rows = topics->topics;
        const auto groups = m_session->groups();
        const auto folds =
            groups ? models::applications::foldTopics(*topics, *groups, rows) : models::applications::Folds();
        if (std::exchange(m_folds, folds) != folds) {
            // The selected row must not vanish.
            const QString selected = location().view.value(u"selected"_s);
            if (const QString application = folds.applicationOfRow.value(selected); !application.isEmpty())
                m_unfolded.insert(application);
            filterRows();
        }
        m_model->setTopics(rows);
    }
    refresh();
}

void TopicsPage::toggleFold(const QString& application) {
    if (!m_unfolded.remove(application))
        m_unfolded.insert(application);
    filterRows();
}

void TopicsPage::refreshPrefixes() {
    const auto topics = m_session->topics();
    const bool shown = m_grouped->isChecked() && topics && !m_place.view.contains(u"only"_s);
    m_prefixCard->setVisible(shown);
    if (shown)
        models::task::run(
            this,
            [topics, internalToo = m_internal->isChecked()] {
                return models::topics::prefixTable(topics->topics, internalToo);
            },
            [this](const models::PlainTable& table) { m_prefixes->setRows(table); });
}

bool TopicsPage::listsProblems() const {
    const QString only = m_place.view.value(u"only"_s);
    return only == u"faulty" || only == u"under-min-isr";
}

void TopicsPage::filterRows() {
    const QString prefix = m_grouped->isChecked() ? m_prefixes->currentKey().remove(u'*') : QString();
    const bool favorites = m_place.view.value(u"only"_s) == u"favorites";
    const bool underMinIsr = m_place.view.value(u"only"_s) == u"under-min-isr";
    // Any narrower list has the topics themselves, so that they can be found.
    const bool folds = prefix.isEmpty() && !m_place.view.contains(u"only"_s) && m_search->text().trimmed().isEmpty();
    m_table->setRowFilter([this, prefix, favorites, underMinIsr, folds, faulty = listsProblems()](int row) {
        if (models::applications::isTopicFold(m_model->keyAt(row)))
            return folds;
        if (folds && !m_folds.shows(m_model->keyAt(row), m_unfolded))
            return false;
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

void TopicsPage::refresh() {
    refreshPrefixes();
    if (const auto topics = m_session->topics()) {
        // The table may still be empty, because a long list is sorted in the background.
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
    refreshActions();
}

shell::PageHeader TopicsPage::header() const {
    shell::PageHeader header;
    header.title = tr("Topics");
    const auto topics = m_session->topics();
    if (topics) {
        // What is wrong comes first, because a narrow window drops the last pills.
        const bool listsInternal = m_internal->isChecked() || listsProblems();
        if (m_place.view.contains(u"only"_s))
            header.pills.append(
                {tr("Show all topics"), theme::Tone::Accent, {}, {m_place.cluster, u"topics"_s, {}, {}}});
        const auto brokers = m_session->brokers();
        const bool isLimited =
            brokers && (brokers->visibility.clusterDenied || !brokers->visibility.hiddenTopics.isEmpty());
        header.pills.append(problemPills(*topics, m_place.cluster, listsInternal, !isLimited));
        if (const int hidden = brokers ? static_cast<int>(brokers->visibility.hiddenTopics.size()) : 0; hidden > 0)
            header.pills.append({tr("%Ln topic(s) not visible", nullptr, hidden), theme::Tone::Info,
                                 tr("This login is not allowed to describe them, so they are not listed or counted.")});
        // Only the listed topics count, so Kafka's internal partitions do not inflate the figure.
        int partitions = 0;
        for (const auto& topic : topics->topics) {
            if (topic.internal && !listsInternal)
                continue;
            partitions += static_cast<int>(topic.partitions.size());
        }
        if (partitions > 0)
            header.pills.append({tr("%Ln partition(s)", nullptr, partitions)});
        if (topics->moving > 0)
            header.pills.append({tr("%Ln partition(s) moving", nullptr, topics->moving),
                                 theme::Tone::Info,
                                 {},
                                 movesOf(m_place.cluster)});
        const auto favorites =
            std::ranges::count_if(m_favorites, [&](const auto& name) { return topics->find(name) != nullptr; });
        if (favorites > 0 && !m_place.view.contains(u"only"_s))
            header.pills.append({tr("%Ln pinned", nullptr, static_cast<int>(favorites)),
                                 theme::Tone::Accent,
                                 {},
                                 {m_place.cluster, u"topics"_s, {}, {{u"only"_s, u"favorites"_s}}}});
    }
    header.tools = m_search;
    header.quiet = {m_grouped,       m_internal,       nullptr,          m_actions->addPartitions,
                    m_actions->move, m_actions->clone, m_actions->purge, m_actions->remove};
    header.actions = header.quiet + QList{m_actions->changeSetting, m_create};
    if (targets().size() < 2) // For one topic, its Settings are the better way.
        header.quiet.append(m_actions->changeSetting);
    header.primary = m_list->showsContent() ? m_create : nullptr; // an empty list has the button in its middle
    return header;
}

QStringList TopicsPage::status() const {
    QStringList parts;
    const auto topics = m_session->topics();
    if (topics && topics->messages >= 0)
        parts << models::qualified(
            tr("%1 message(s)", nullptr, widgets::many(topics->messages)).arg(format::count(topics->messages)),
            topics->messageCertainty);
    if (topics && topics->bytes >= 0)
        parts << tr("%1, not counting replicas")
                     .arg(models::qualified(tr("%1 on disk").arg(format::bytes(topics->bytes)), topics->byteCertainty));
    return parts;
}

QWidget* TopicsPage::firstFocus() {
    return m_table;
}

} // namespace ui::topics
