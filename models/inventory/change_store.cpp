#include "models/inventory/change_store.h"

#include "models/inventory/inventory_store.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSet>
#include <algorithm>

namespace models::inventory {

using namespace Qt::StringLiterals;

namespace {

/// One look records more acts of one kind and author as a single one.
constexpr qsizetype kActsOfOneKindMax = 10;

QJsonObject storedItem(const ClusterChange::Item& item) {
    QJsonObject json{{u"subject"_s, item.subject},
                     {u"name"_s, item.name},
                     {u"default"_s, item.defaultValue},
                     {u"fromMs"_s, item.fromMs},
                     {u"toMs"_s, item.toMs}};
    if (item.before)
        json.insert(u"before"_s, *item.before);
    if (item.after)
        json.insert(u"after"_s, *item.after);
    QJsonObject settings;
    for (const auto& [name, value] : item.settings.asKeyValueRange())
        settings.insert(name, value);
    if (!settings.isEmpty())
        json.insert(u"settings"_s, settings);
    return json;
}

ClusterChange::Item restoredItem(const QJsonObject& json) {
    const auto optionalText = [&json](QStringView name) {
        return json.contains(name) ? std::optional(json[name].toString()) : std::nullopt;
    };
    ClusterChange::Item item{.subject = json[u"subject"].toString(),
                             .name = json[u"name"].toString(),
                             .before = optionalText(u"before"),
                             .after = optionalText(u"after"),
                             .defaultValue = json[u"default"].toString(),
                             .fromMs = json[u"fromMs"].toInteger(),
                             .toMs = json[u"toMs"].toInteger()};
    const QJsonObject settings = json[u"settings"].toObject();
    for (auto it = settings.begin(); it != settings.end(); ++it)
        item.settings.insert(it.key(), it->toString());
    return item;
}

/// `topics` is that part of the inventory.
QByteArray storedChange(const ClusterChange& change, const Values& topics) {
    QJsonArray items;
    for (const auto& item : change.items) {
        QJsonObject stored = storedItem(item);
        if (change.kind == ClusterChange::Kind::TopicSetting && topics.value(item.subject) != kHiddenValue)
            stored.insert(u"topicId"_s, shapeIn(topics.value(item.subject)).id);
        items.append(stored);
    }
    const QJsonObject json{{u"kind"_s, static_cast<int>(change.kind)},
                           {u"items"_s, items},
                           {u"watched"_s, change.wasWatched},
                           {u"auditId"_s, change.auditId},
                           {u"canUndo"_s, change.canUndo}};
    return qCompress(QJsonDocument(json).toJson(QJsonDocument::Compact));
}

QJsonObject jsonIn(const QVariant& data) {
    return QJsonDocument::fromJson(qUncompress(data.toByteArray())).object();
}

/// `row` has the ID and the data. It returns nothing if they are damaged, or of a kind that this version does not know.
std::optional<ClusterChange> restoredChange(const store::Row& row) {
    const QJsonObject json = jsonIn(row[1]);
    const int kind = json[u"kind"].toInt(-1);
    const QJsonArray items = json[u"items"].toArray();
    if (kind < 0 || kind > static_cast<int>(ClusterChange::Kind::Quota) || items.isEmpty())
        return std::nullopt;
    ClusterChange change{.id = row[0].toLongLong(),
                         .kind = static_cast<ClusterChange::Kind>(kind),
                         .wasWatched = json[u"watched"].toBool(),
                         .auditId = json[u"auditId"].toInteger(),
                         .canUndo = json[u"canUndo"].toBool()};
    for (const auto& item : items)
        change.items.append(restoredItem(item.toObject()));
    spanItems(change);
    return change;
}

QString kindAndAuthorOf(const ClusterChange& change) {
    return u"%1 %2"_s.arg(static_cast<int>(change.kind)).arg(change.auditId);
}

/// An act gives one setting one value, changes the ACLs of one principal, or does the same to some topics.
QString actOf(const ClusterChange& change) {
    const auto& item = change.items.first();
    if (change.kind == ClusterChange::Kind::AclAdded || change.kind == ClusterChange::Kind::AclRemoved)
        return kindAndAuthorOf(change) + u' ' + aclIn(item.subject).principal;
    if (item.name.isEmpty())
        return kindAndAuthorOf(change);
    return kindAndAuthorOf(change) + u' ' + item.name + (item.after ? u'=' + *item.after : QString());
}

void join(ClusterChange& change, const ClusterChange& other) {
    change.items += other.items;
    change.wasWatched = change.wasWatched && other.wasWatched;
    change.canUndo = change.canUndo || other.canUndo;
}

} // namespace

void LaterChanges::add(const ClusterChange& change) {
    for (const auto& item : change.items) {
        m_places.insert(placeOf(change.kind, item));
        if (change.kind == ClusterChange::Kind::TopicDeleted || change.kind == ClusterChange::Kind::TopicRecreated)
            m_deletedTopics.insert(item.subject);
    }
}

bool LaterChanges::supersede(ClusterChange::Kind kind, const ClusterChange::Item& item) const {
    return m_places.contains(placeOf(kind, item)) ||
           (kind == ClusterChange::Kind::TopicSetting && m_deletedTopics.contains(item.subject));
}

Result<void> ChangeStore::add(const QList<ClusterChange>& changes) {
    if (changes.isEmpty())
        return {};
    QHash<QString, QSet<QString>> actsOfKind;
    for (const auto& change : changes)
        actsOfKind[kindAndAuthorOf(change)].insert(actOf(change));
    QMap<QString, ClusterChange> acts;
    for (const auto& change : changes) {
        const QString kind = kindAndAuthorOf(change);
        const QString act = actsOfKind[kind].size() > kActsOfOneKindMax ? kind : actOf(change);
        if (const auto known = acts.find(act); known != acts.end())
            join(*known, change);
        else
            acts.insert(act, change);
    }
    const Part topics = TRY(InventoryStore(m_connection, m_cluster).part(kTopicsPart)).value_or(Part());
    for (auto it = acts.begin(); it != acts.end(); ++it) {
        spanItems(*it);
        TRY(m_connection.execute("INSERT INTO cluster_change(cluster, act, to_ms, data) VALUES(?,?,?,?)",
                                 {m_cluster, it.key(), it->toMs, storedChange(*it, topics.values)}));
    }
    return m_connection.execute("DELETE FROM cluster_change WHERE id IN (SELECT id FROM cluster_change WHERE "
                                "cluster=? ORDER BY to_ms DESC LIMIT -1 OFFSET ?)",
                                {m_cluster, kChangesMax});
}

Result<QList<ClusterChange>> ChangeStore::all() {
    const auto rows = TRY(m_connection.query(
        "SELECT id, data FROM cluster_change WHERE cluster=? ORDER BY to_ms DESC, id DESC", {m_cluster}));
    QList<ClusterChange> changes;
    LaterChanges later;
    for (const auto& row : rows) {
        auto change = restoredChange(row);
        if (!change)
            continue;
        const auto isSuperseded = [&](const ClusterChange::Item& item) { return later.supersede(change->kind, item); };
        change->canUndo = change->canUndo && !std::ranges::all_of(change->items, isSuperseded);
        later.add(*change);
        changes.append(*change);
    }
    return changes;
}

Result<Values> ChangeStore::topicIdsOf(qint64 id) {
    const auto rows = TRY(m_connection.query("SELECT data FROM cluster_change WHERE id=?", {id}));
    const QJsonArray items = jsonIn(rows.value(0).value(0)).value(u"items").toArray();
    Values ids;
    for (const QJsonValue item : items)
        if (const QString topicId = item[u"topicId"].toString(); !topicId.isEmpty())
            ids.insert(item[u"subject"].toString(), topicId);
    return ids;
}

Result<QString> ChangeStore::version() {
    const auto rows = TRY(m_connection.query(
        "SELECT printf('%d %d %d', count(*), max(id), sum(to_ms)) FROM cluster_change WHERE cluster=?", {m_cluster}));
    return rows.value(0).value(0).toString();
}

Result<void> ChangeStore::clear() {
    return m_connection.execute("DELETE FROM cluster_change WHERE cluster=?", {m_cluster});
}

} // namespace models::inventory
