#include "models/masking/connect_secrets.h"

#include "models/connect/secret_masking.h"
#include "models/masking/masks.h"

#include <QJsonDocument>

namespace models::masking {

using namespace Qt::StringLiterals;

bool mayHoldConnectSecrets(const QString& topic) {
    const auto has = [&topic](QStringView word) { return topic.contains(word, Qt::CaseInsensitive); };
    return has(u"config") || (has(u"status") && (has(u"connect") || has(u"mm2")));
}

bool isOfConnectConfig(const client::Record& record) {
    const QByteArray key = record.key.value_or(QByteArray());
    return key == "session-key" || ((key.startsWith("connector-") || key.startsWith("task-")) && record.value &&
                                    record.value->contains("\"properties\""));
}

QStringList maskConnectSecrets(client::Record& record) {
    if (!record.key || !record.value)
        return {};
    const QByteArray& key = *record.key;
    const bool hasSettings = key.startsWith("connector-") || key.startsWith("task-");
    const bool hasTrace = key.startsWith("status-connector-") || key.startsWith("status-task-");
    if (!hasSettings && !hasTrace && key != "session-key")
        return {};
    QStringList fields;
    const auto replace = [&fields](QJsonObject& object, const QStringList& path, const QString& masked) {
        if (const QJsonValue original = object.value(path.last()); original.isString() && original != masked) {
            object.insert(path.last(), masked);
            fields.append(fieldOf(QStringList{u"value"_s} + path));
        }
    };
    QJsonObject value = QJsonDocument::fromJson(*record.value).object();
    if (hasSettings) {
        QJsonObject settings = value.value(u"properties").toObject();
        for (const auto& name : settings.keys())
            replace(settings, {u"properties"_s, name}, connect::maskedValue(name, settings.value(name).toString()));
        value.insert(u"properties", settings);
    } else if (hasTrace) {
        replace(value, {u"trace"_s}, connect::maskedText(value.value(u"trace").toString()));
    } else {
        replace(value, {u"key"_s}, connect::kMask);
    }
    if (!fields.isEmpty())
        record.value = QJsonDocument(value).toJson(QJsonDocument::Compact);
    return fields;
}

bool lacksConnectSecrets(const client::Record& record) {
    // This runs for every message of a file, and is several times faster than QByteArray's search.
    if (!record.value ||
        !std::string_view(record.value->begin(), record.value->end()).contains(connect::kMask.data()) ||
        record.key.value_or(QByteArray()).startsWith("status-"))
        return false;
    const QByteArray mask(connect::kMask.data(), connect::kMask.size());
    // Asterisks stand for a secret wherever other text would be masked.
    client::Record probe = record;
    probe.value->replace(mask, "x");
    return !maskConnectSecrets(probe).isEmpty();
}

} // namespace models::masking
