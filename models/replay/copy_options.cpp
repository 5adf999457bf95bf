#include "models/replay/copy_options.h"

#include "models/replay/send_option.h"
#include "models/replay/text.h"
#include "models/search/expression.h"

#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace models::replay {
namespace {

constexpr int kStoredOptionsVersion = 1;

void addTopics(const CopyOptions& options, QJsonObject& json) {
    if (!options.allTopics.isEmpty())
        json.insert(u"topics"_s, QJsonArray::fromStringList(options.allTopics));
}

void addChoices(const CopyOptions& options, QJsonObject& json) {
    if (!options.key.isAutomatic())
        json.insert(u"key"_s, options.key.toJson());
    if (!options.value.isAutomatic())
        json.insert(u"value"_s, options.value.toJson());
}

QJsonObject openEndsToJson(const QMap<int, qint64>& ends) {
    QJsonObject json;
    for (const auto& [partition, end] : ends.asKeyValueRange())
        json.insert(QString::number(partition), end);
    return json;
}

QMap<int, qint64> openEndsFromJson(const QJsonObject& json) {
    QMap<int, qint64> ends;
    for (auto it = json.begin(); it != json.end(); ++it)
        ends.insert(it.key().toInt(), it.value().toInteger());
    return ends;
}

QString compactText(const QJsonObject& json) {
    return json.isEmpty() ? QString() : QString::fromUtf8(QJsonDocument(json).toJson(QJsonDocument::Compact));
}

} // namespace

QString identityOf(const Order& order) {
    const CopyOptions& options = order.options;
    QJsonObject json = optionsToJson(order, {Scope::Selection, Scope::Effect});
    addTopics(options, json);
    if (!options.masks.isEmpty() || !options.filter.text.isEmpty() || !options.distinct.isEmpty())
        addChoices(options, json);
    return compactText(json);
}

QString toStored(const Order& order) {
    const CopyOptions& options = order.options;
    const CopyDecisions& decided = order.decided;
    QJsonObject json = optionsToJson(order, {Scope::Preference, Scope::Effect});
    addTopics(options, json);
    if (decided.partitioner)
        json.insert(u"usedPartitioner"_s, client::toId(*decided.partitioner));
    if (decided.keepsPartitions)
        json.insert(u"keepsPartitions"_s, true);
    if (!decided.rules.isEmpty()) {
        json.insert(u"rules"_s, masking::toJson(decided.rules));
        json.insert(u"keyDigest"_s, decided.keyDigest);
        addChoices(options, json);
    }
    if (decided.hasSourceRegistry)
        json.insert(u"hasSourceRegistry"_s, true);
    if (!decided.newSubjects.isEmpty())
        json.insert(u"newSubjects"_s, QJsonArray::fromStringList(decided.newSubjects));
    if (!decided.schemaIds.isEmpty())
        json.insert(u"provenSchemaIds"_s, QJsonArray::fromStringList(decided.schemaIds));
    if (!decided.group.isEmpty())
        json.insert(u"group"_s, decided.group);
    if (!decided.sourceTopicId.isEmpty())
        json.insert(u"sourceTopicId"_s, decided.sourceTopicId);
    if (!decided.targetTopicId.isEmpty())
        json.insert(u"targetTopicId"_s, decided.targetTopicId);
    if (decided.undecoded > 0)
        json.insert(u"undecoded"_s, decided.undecoded);
    if (!decided.expired.isEmpty())
        json.insert(u"expired"_s, decided.expired);
    if (!decided.refusedAt.isEmpty())
        json.insert(u"refusedAt"_s, decided.refusedAt);
    if (!decided.targetMarks.isEmpty())
        json.insert(u"targetMarks"_s, decided.targetMarks);
    if (decided.firstJob != 0)
        json.insert(u"firstJob"_s, decided.firstJob);
    if (!decided.inputDigest.isEmpty())
        json.insert(u"inputDigest"_s, decided.inputDigest);
    if (decided.newestMs > 0)
        json.insert(u"newestMs"_s, decided.newestMs);
    if (!decided.openEnds.isEmpty())
        json.insert(u"openEnds"_s, openEndsToJson(decided.openEnds));
    if (json.isEmpty())
        return {};
    if (!options.registry.isEmpty() && !options.registry.contains(u'@')) // An address may contain a password.
        json.insert(u"registry"_s, options.registry);
    json.insert(u"version"_s, kStoredOptionsVersion);
    return compactText(json);
}

Result<QList<masking::Rule>> storedRulesOf(const QJsonValue& json) {
    if (!json.isUndefined() && !json.isArray())
        return fail(ErrorCode::Corrupt, {}, {});
    return masking::rulesFromJson(json.toArray());
}

Result<void> readStored(const QString& text, Order& order) {
    const QJsonObject json = QJsonDocument::fromJson(text.toUtf8()).object();
    const bool isKnown = text.isEmpty() || json[u"version"].toInt() == kStoredOptionsVersion;
    const auto rules = storedRulesOf(json[u"rules"]);
    if (!isKnown || !rules || !readStoredOptions(json, order))
        return fail(ErrorCode::Corrupt, Text::tr("continue the replay"),
                    Text::tr("its stored options are damaged, or a newer version of Samsa wrote them. Forget it "
                             "('samsa run forget', or in Running tasks) and start a new one"));
    CopyOptions& options = order.options;
    CopyDecisions& decided = order.decided;
    if (!rules->isEmpty()) {
        options.key = serdes::Choice::fromJson(json[u"key"].toObject());
        options.value = serdes::Choice::fromJson(json[u"value"].toObject());
    }
    options.registry = json[u"registry"].toString(options.registry);
    options.allTopics = json[u"topics"].toVariant().toStringList();
    decided.partitioner = client::partitionerFromId(json[u"usedPartitioner"].toString());
    decided.keepsPartitions = json[u"keepsPartitions"].toBool();
    decided.rules = *rules;
    decided.keyDigest = json[u"keyDigest"].toString();
    decided.hasSourceRegistry = json[u"hasSourceRegistry"].toBool();
    decided.newSubjects = json[u"newSubjects"].toVariant().toStringList();
    decided.schemaIds = json[u"provenSchemaIds"].toVariant().toStringList();
    decided.group = json[u"group"].toString();
    decided.sourceTopicId = json[u"sourceTopicId"].toString();
    decided.targetTopicId = json[u"targetTopicId"].toString();
    decided.undecoded = json[u"undecoded"].toInteger();
    decided.expired = json[u"expired"].toString();
    decided.refusedAt = json[u"refusedAt"].toString();
    decided.targetMarks = json[u"targetMarks"].toString();
    decided.firstJob = json[u"firstJob"].toInteger();
    decided.inputDigest = json[u"inputDigest"].toString();
    decided.newestMs = json[u"newestMs"].toInteger();
    decided.openEnds = openEndsFromJson(json[u"openEnds"].toObject());
    return {};
}

Result<StoredOptions> fromStored(const QString& text) {
    Order order;
    TRY(readStored(text, order));
    return StoredOptions{order.options, order.decided};
}

QString withoutLiterals(const MessageFilter& filter) {
    if (filter.kind != MessageFilter::Kind::Condition)
        return u"…"_s;
    using Token = search::Expression::Token;
    QString text;
    qsizetype copied = 0;
    for (const auto& token : search::Expression::tokens(filter.text)) {
        if (token.kind != Token::Kind::Text && token.kind != Token::Kind::Number && token.kind != Token::Kind::Bad)
            continue;
        text += filter.text.sliced(copied, token.position - copied) + u'…';
        copied = token.position + token.length;
    }
    return text + filter.text.sliced(copied);
}

} // namespace models::replay
