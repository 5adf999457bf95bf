#include "models/backup/journal.h"

#include "models/backup/place.h"
#include "models/backup/text.h"
#include "models/store/backup_notes.h"

#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace models::backup {

using namespace Qt::StringLiterals;

namespace {

QJsonArray stretchJson(const Stretch& stretch) {
    return {stretch.first, stretch.next, stretch.untilMs ? QJsonValue(*stretch.untilMs) : QJsonValue()};
}

Stretch readStretch(const QJsonValue& json) {
    return {json[0].toInteger(), json[1].toInteger(),
            json[2].isDouble() ? std::optional(json[2].toInteger()) : std::nullopt};
}

} // namespace

QString journalPath(const QString& clusterId, const QString& topic) {
    const QByteArray digest = sha256Of(QString(clusterId + u'/' + topic).toUtf8()).first(24);
    return u"%1/restore-%2.json"_s.arg(store::backupStateDirectory(), QLatin1String(digest));
}

Result<std::optional<Journal>> readJournal(const QString& path) {
    const QFileInfo file(path);
    const auto bytes = openPlace(file.path())->read(file.fileName(), 1 << 30);
    if (!bytes && bytes.error().code == ErrorCode::NotFound)
        return std::nullopt;
    const QJsonObject json = QJsonDocument::fromJson(TRY(bytes)).object();
    if (!json[u"source"].isString())
        return fail(ErrorCode::Corrupt, path, Text::tr("the position of a restore cannot be read from %1").arg(path));
    Journal journal{json[u"source"].toString(), json[u"options"].toString(), json[u"newestPoint"].toString(),
                    json[u"topicId"].toString(), json[u"createsTopic"].toBool()};
    journal.placedGroups = json[u"placedGroups"].toVariant().toStringList();
    journal.isFinished = json[u"finished"].toBool();
    for (const QJsonValue each : json[u"putBack"].toArray())
        journal.putBack.insert(each[0].toString(),
                               each[1].isString() ? std::optional(each[1].toString()) : std::nullopt);
    for (const QJsonValue each : json[u"partitions"].toArray()) {
        PartitionProgress progress{
            {readStretch(each[u"wanted"])},   each[u"next"].toInteger(),        each[u"producerId"].toInteger(),
            each[u"producerEpoch"].toInt(),   each[u"sequence"].toInteger(),    each[u"messages"].toInteger(),
            each[u"targetFirst"].toInteger(), each[u"targetStart"].toInteger(), each[u"targetNext"].toInteger()};
        for (const QJsonValue held : each[u"held"].toArray())
            progress.bounds.held.append(readStretch(held));
        for (const QJsonValue mark : each[u"marks"].toArray())
            progress.marks.insert(mark[0].toInteger(), mark[1].toInteger());
        journal.partitions.append(progress);
    }
    journal.lineage = json[u"lineage"].toString();
    journal.rewinds = json[u"rewinds"].toVariant().toStringList();
    for (const QJsonValue each : json[u"deliveries"].toArray())
        journal.deliveries.insert(each[0].toInt(), {each[1].toString(), readStretch(each[2]), each[3].toInteger(),
                                                    each[4].toInteger(-1), each[5].toInteger(-1)});
    journal.validGroups = json[u"validGroups"].toVariant().toStringList();
    journal.staleGroups = json[u"staleGroups"].toVariant().toStringList();
    journal.clusterKey = json[u"clusterKey"].toString();
    journal.topic = json[u"topic"].toString();
    return journal;
}

Result<void> writeJournal(const QString& path, const Journal& journal) {
    QJsonArray putBack, partitions, deliveries;
    for (const auto& [partition, each] : journal.deliveries.asKeyValueRange())
        deliveries.append(QJsonArray{partition, each.lineage, stretchJson(each.stretch), each.targetNext,
                                     each.targetStart, each.firstSent});
    for (const auto& [name, value] : journal.putBack.asKeyValueRange())
        putBack.append(QJsonArray{name, value ? QJsonValue(*value) : QJsonValue()});
    for (const auto& each : journal.partitions) {
        QJsonArray marks, held;
        for (const auto& stretch : each.bounds.held)
            held.append(stretchJson(stretch));
        for (const auto& [saved, target] : each.marks.asKeyValueRange())
            marks.append(QJsonArray{saved, target});
        partitions.append(QJsonObject{{u"next"_s, each.next},
                                      {u"wanted"_s, stretchJson(each.bounds.wanted)},
                                      {u"held"_s, held},
                                      {u"producerId"_s, each.producerId},
                                      {u"producerEpoch"_s, each.producerEpoch},
                                      {u"sequence"_s, each.sequence},
                                      {u"messages"_s, each.messages},
                                      {u"targetStart"_s, each.targetStart},
                                      {u"targetNext"_s, each.targetNext},
                                      {u"targetFirst"_s, each.targetFirst},
                                      {u"marks"_s, marks}});
    }
    const QJsonObject json{{u"source"_s, journal.source},
                           {u"options"_s, journal.options},
                           {u"newestPoint"_s, journal.newestPoint},
                           {u"topicId"_s, journal.topicId},
                           {u"createsTopic"_s, journal.createsTopic},
                           {u"putBack"_s, putBack},
                           {u"partitions"_s, partitions},
                           {u"placedGroups"_s, QJsonArray::fromStringList(journal.placedGroups)},
                           {u"lineage"_s, journal.lineage},
                           {u"rewinds"_s, QJsonArray::fromStringList(journal.rewinds)},
                           {u"deliveries"_s, deliveries},
                           {u"validGroups"_s, QJsonArray::fromStringList(journal.validGroups)},
                           {u"staleGroups"_s, QJsonArray::fromStringList(journal.staleGroups)},
                           {u"clusterKey"_s, journal.clusterKey},
                           {u"topic"_s, journal.topic},
                           {u"finished"_s, journal.isFinished}};
    const QFileInfo file(path);
    return openPlace(file.path())->write(file.fileName(), QJsonDocument(json).toJson(QJsonDocument::Compact));
}

} // namespace models::backup
