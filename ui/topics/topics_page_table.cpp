// The columns of the topic list, and the data that only they need.
#include "models/backup/keep_copy.h"
#include "models/changes/batch_change.h"
#include "models/series/levelling.h"
#include "models/series/metrics_store.h"
#include "models/session/cluster_session.h"
#include "models/topics/alter_config.h"
#include "models/topics/topic_table_model.h"
#include "ui/topics/topic_actions.h"
#include "ui/topics/topics_page.h"
#include "ui/widgets/name_column.h"
#include "ui/widgets/row_links.h"
#include "ui/widgets/table_view.h"

#include <QDateTime>
#include <QGuiApplication>
#include <QHeaderView>
#include <QJsonDocument>
#include <QMenu>
#include <algorithm>

namespace ui::topics {

using namespace Qt::StringLiterals;
using models::topics::TopicTableModel;

namespace {
constexpr qint64 kRecentMs = 15 * 60'000, kRecentLeastMs = 60'000;
constexpr int kRecentColumns = 30; ///< Each is three pixels wide.
} // namespace

void TopicsPage::setUpTable() {
    m_table->setSource(m_model);
    m_table->setInitialWidths({{u"name"_s, 280},
                               {u"partitions"_s, 90},
                               {u"replicas"_s, 80},
                               {u"messages"_s, 130},
                               {u"bytes"_s, 100},
                               {u"rate"_s, 110},
                               {u"byteRate"_s, 100},
                               {u"recent"_s, 110},
                               {u"lastWrite"_s, 110},
                               {u"readers"_s, 130},
                               {u"format"_s, 90},
                               {u"keeps"_s, 110},
                               {u"state"_s, 240}},
                              u"state"_s);
    m_table->setAccessibleName(tr("Topics"));
    widgets::NameColumn::add(m_table, TopicTableModel::NameColumn);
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
        if (index.column() == TopicTableModel::NameColumn &&
            models::applications::isTopicFold(m_model->keyAt(index.row())))
            look.ink = theme::Ink::Accent;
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
    m_table->setRowMenu([this](QMenu* menu, const QString& key) {
        if (const QString application = m_folds.applicationOfFold.value(key); !application.isEmpty()) {
            menu->addAction(m_unfolded.contains(application) ? tr("Hide its internal topics")
                                                             : tr("Show its internal topics"),
                            this, [this, application] { toggleFold(application); });
            menu->addAction(tr("Open the application"), this, [this, application] {
                context().go({m_place.cluster, u"applications"_s, application, {}});
            });
            return;
        }
        for (auto* link : std::as_const(m_links))
            menu->addAction(link);
        menu->addActions({m_actions->showAcls, m_favorite});
        for (auto* action : std::as_const(m_actions->copySource))
            menu->addAction(action);
        menu->addSeparator();
        m_actions->addChangesTo(menu);
    });
    widgets::openRowsByClick(m_table);
    connect(m_table, &widgets::TableView::rowActivated, this, [this](const QString& name) {
        if (models::applications::isTopicFold(name))
            toggleFold(m_folds.applicationOfFold.value(name));
        else
            context().go({m_place.cluster, u"messages"_s, name, {}});
    });
    connect(m_table, &widgets::TableView::stateChanged, this, [this] {
        context().setState(m_place, u"columns"_s, QJsonDocument(m_table->saveState()).toJson(QJsonDocument::Compact));
    });
    context().onTick(m_table, [this] {
        requestRetention();
        requestUse();
        // The ages of the last writes grow while their rows stay the same.
        if (const qint64 minute = QDateTime::currentSecsSinceEpoch() / 60;
            std::exchange(m_paintedMinute, minute) != minute)
            m_table->viewport()->update();
        const auto pinned = context().state(m_place, u"favorites"_s).toStringList();
        if (QSet(pinned.begin(), pinned.end()) == m_favorites)
            return;
        loadFavorites();
        m_table->viewport()->update();
        refresh();
    });
}

/// Names and warnings keep their room in a narrow window, and other columns are hidden instead.
void TopicsPage::reserveWidths(const models::session::TopicsSnapshot& topics) {
    constexpr int kNameMin = 170, kNameMax = 340, kCellPadding = 24, kHealthyState = 60, kWarningState = 240;
    QString longest;
    for (const auto& topic : topics.topics)
        if (topic.name.size() > longest.size())
            longest = topic.name;
    const auto& look = theme::of(this);
    const double name =
        QFontMetricsF(look.font(theme::Face::Medium)).horizontalAdvance(longest) / std::max(1.0, look.textScale);
    const bool healthy =
        topics.health.isExact() && topics.underReplicated + topics.offline + topics.leaderSilent + topics.moving == 0;
    // The limit does not grow with the text, because a long name must leave room for the state.
    const int nameMax = std::max(kNameMin, qRound(kNameMax / std::max(1.0, look.textScale)));
    const QHash<QString, int> least{{u"name"_s, std::clamp(static_cast<int>(name) + kCellPadding, kNameMin, nameMax)},
                                    {u"messages"_s, 110},
                                    {u"state"_s, healthy ? kHealthyState : kWarningState}};
    // "Messages in" says much the same as "Bytes in", and the number of replicas hardly differs between topics.
    QStringList goFirst{u"byteRate"_s,   u"replicas"_s, u"recent"_s, u"format"_s,   u"keeps"_s,
                        u"partitions"_s, u"readers"_s,  u"rate"_s,   u"lastWrite"_s};
    if (healthy)
        goFirst.prepend(u"state"_s);
    if (std::exchange(m_leastWidths, least) != least)
        m_table->setNarrow(least, goFirst);
}

QList<double> TopicsPage::recent(const QString& topic) const {
    const auto* series = m_session->metrics()->series(
        {models::series::Quantity::MessagesPerSecond, models::series::Scope::Topic, topic});
    const auto isIdle = [](const models::series::Piece& piece) { return piece.amount == 0; };
    if (series == nullptr || std::ranges::all_of(series->pieces(), isIdle))
        return {};
    // All rows cover the same period, and each scale starts at zero, so that a steady topic is a level line.
    const auto* store = m_session->metrics();
    const qint64 span = std::clamp(store->newestMs() - store->liveSinceMs(), kRecentLeastMs, kRecentMs);
    const qint64 step = models::series::columnStepMs(span, kRecentColumns);
    const qint64 to = models::series::roundedUp(store->newestMs(), step);
    const qint64 from = to - kRecentColumns * step;
    QList<double> values(kRecentColumns, models::series::kGap);
    double most = 0;
    for (const auto& bucket : models::series::levelled(series->cut(from, to, kRecentColumns))) {
        if (bucket.isGap())
            continue;
        values[(bucket.startMs - from) / step] = bucket.mean;
        most = std::max(most, bucket.mean);
    }
    for (auto& value : values)
        value = most > 0 ? value * 0.9 / most : value;
    return values;
}

/// Asks for the topics in sight, or for all of them while the list is sorted by retention.
void TopicsPage::requestRetention() {
    // The same answer says whether a size is only the local part of a tiered topic.
    if (m_table->isColumnHidden(TopicTableModel::RetentionColumn) &&
        m_table->isColumnHidden(TopicTableModel::BytesColumn))
        return;
    const auto topics = m_session->topics();
    auto names = m_table->horizontalHeader()->sortIndicatorSection() == TopicTableModel::RetentionColumn && topics
                     ? topics->names(m_internal->isChecked())
                     : m_table->keysNearViewport();
    names.removeIf(models::applications::isTopicFold);
    m_session->wantRetention(names);
}

/// The session keeps a topic's retention for a minute, which is too long after a change.
void TopicsPage::reloadRetention(const models::operations::Plan& applied) {
    for (const auto& part : models::changes::partsOf(models::backup::withoutCopyChoice(applied.change))) {
        const auto* change = part.as<models::topics::AlterConfig>();
        if (change != nullptr && change->resource.kind == models::client::ResourceKind::Topic)
            m_session->refreshConfigs(change->resource);
    }
}

} // namespace ui::topics
