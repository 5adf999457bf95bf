#include "models/inventory/change_store.h"

#include "models/inventory/inventory.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSet>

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

QByteArray storedChange(const ClusterChange& change) {
    QJsonArray items;
    for (const auto& item : change.items)
        items.append(storedItem(item));
    const QJsonObject json{{u"kind"_s, static_cast<int>(change.kind)},
                           {u"items"_s, items},
                           {u"watched"_s, change.wasWatched},
                           {u"auditId"_s, change.auditId},
                           {u"canUndo"_s, change.canUndo}};
    return qCompress(QJsonDocument(json).toJson(QJsonDocument::Compact));
}

/// `row` has the ID and the data. It returns nothing if they are damaged, or of a kind that this version does not know.
std::optional<ClusterChange> restoredChange(const store::Row& row) {
    const QJsonObject json = QJsonDocument::fromJson(qUncompress(row[1].toByteArray())).object();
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

QSet<Place> placesOf(const ClusterChange& change) {
    QSet<Place> places;
    for (const auto& item : change.items)
        places.insert(placeOf(change.kind, item));
    return places;
}

} // namespace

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
    for (const auto& [act, change] : acts.asKeyValueRange())
        TRY(addAct(act, change));
    return m_connection.execute("DELETE FROM cluster_change WHERE id IN (SELECT id FROM cluster_change WHERE "
                                "cluster=? ORDER BY to_ms DESC LIMIT -1 OFFSET ?)",
                                {m_cluster, kChangesMax});
}

Result<void> ChangeStore::addAct(const QString& act, ClusterChange change) {
    spanItems(change);
    const auto rows = TRY(m_connection.query(
        "SELECT id, data FROM cluster_change WHERE cluster=? AND to_ms>=? AND act=? ORDER BY to_ms DESC LIMIT 1",
        {m_cluster, change.fromMs, act}));
    auto earlier = rows.isEmpty() ? std::nullopt : restoredChange(rows.first());
    // After a break, the times of two acts meet although days may lie between them.
    if (!earlier || !(change.wasWatched || change.fromMs <= earlier->fromMs) ||
        placesOf(*earlier).intersects(placesOf(change)))
        return m_connection.execute("INSERT INTO cluster_change(cluster, act, to_ms, data) VALUES(?,?,?,?)",
                                    {m_cluster, act, change.toMs, storedChange(change)});
    join(*earlier, change);
    spanItems(*earlier);
    return m_connection.execute("UPDATE cluster_change SET to_ms=?, data=? WHERE id=?",
                                {earlier->toMs, storedChange(*earlier), earlier->id});
}

Result<QList<ClusterChange>> ChangeStore::all() {
    const auto rows = TRY(m_connection.query(
        "SELECT id, data FROM cluster_change WHERE cluster=? ORDER BY to_ms DESC, id DESC", {m_cluster}));
    QList<ClusterChange> changes;
    QSet<Place> changedLater;
    for (const auto& row : rows) {
        auto change = restoredChange(row);
        if (!change)
            continue;
        const QSet<Place> places = placesOf(*change);
        change->canUndo = change->canUndo && !changedLater.contains(places);
        changedLater += places;
        changes.append(*change);
    }
    return changes;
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
