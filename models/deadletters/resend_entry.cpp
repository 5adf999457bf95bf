#include "models/deadletters/resend_entry.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace models::deadletters {
namespace {

using namespace Qt::StringLiterals;

constexpr int kEntryVersion = 1;
constexpr int kHexadecimal = 16;

ResendEntry::SentLetter sentLetterOf(const QJsonArray& row) {
    bool hasOriginal = false;
    const quint64 original = row.at(2).toString().toULongLong(&hasOriginal, kHexadecimal);
    return {row.at(0).toInteger(client::kUnknown), row.at(1).toInteger(client::kUnknown),
            hasOriginal ? OriginalId(original) : std::nullopt, row.at(3).toInteger(client::kUnknown)};
}

} // namespace

QByteArray ResendEntry::keyPrefix(const QString& topic) {
    return topic.toUtf8() + ':';
}

QByteArray ResendEntry::key() const {
    return keyPrefix(topic) + QByteArrayList{topicId.toUtf8(), QByteArray::number(partition),
                                             QByteArray::number(letters.first().offset), run.toUtf8()}
                                  .join(':');
}

QByteArray ResendEntry::value() const {
    QJsonArray endOffsets, rows;
    for (const qint64 end : ends)
        endOffsets.append(end);
    for (const auto& letter : letters) {
        const QJsonValue original =
            letter.original ? QJsonValue(QString::number(*letter.original, kHexadecimal)) : QJsonValue();
        rows.append(QJsonArray{letter.offset, letter.timestampMs, original, letter.arrivedAt});
    }
    return QJsonDocument(QJsonObject{{u"version"_s, kEntryVersion},
                                     {u"sender"_s, sender},
                                     {u"sentMs"_s, sentMs},
                                     {u"repaired"_s, isRepaired},
                                     {u"group"_s, group},
                                     {u"topic"_s, target.topic},
                                     {u"topicId"_s, targetId},
                                     {u"partition"_s, target.partition},
                                     {u"ends"_s, endOffsets},
                                     {u"letters"_s, rows}})
        .toJson(QJsonDocument::Compact);
}

std::optional<ResendEntry> ResendEntry::parse(const QByteArray& key, const QByteArray& value) {
    constexpr qsizetype kKeyParts = 5;
    const QStringList parts = QString::fromUtf8(key).split(u':');
    const QJsonObject json = QJsonDocument::fromJson(value).object();
    if (parts.size() != kKeyParts || json[u"version"].toInt() != kEntryVersion)
        return std::nullopt;
    ResendEntry entry{.topic = parts[0],
                      .topicId = parts[1],
                      .partition = parts[2].toInt(),
                      .run = parts[4],
                      .sender = json[u"sender"].toString(),
                      .sentMs = json[u"sentMs"].toInteger(),
                      .isRepaired = json[u"repaired"].toBool(),
                      .group = json[u"group"].toString(),
                      .target = {json[u"topic"].toString(), json[u"partition"].toInt()},
                      .targetId = json[u"topicId"].toString()};
    for (const auto& end : json[u"ends"].toArray())
        entry.ends.append(end.toInteger());
    for (const auto& row : json[u"letters"].toArray())
        entry.letters.append(sentLetterOf(row.toArray()));
    if (entry.letters.isEmpty())
        return std::nullopt;
    return entry;
}

} // namespace models::deadletters
