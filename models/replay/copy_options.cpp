#include "models/replay/copy_options.h"

#include "models/replay/text.h"
#include "models/search/expression.h"

#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace models::replay {
namespace {

constexpr int kStoredOptionsVersion = 1;

/// The options that change what arrives. Defaults are left out.
QJsonObject effectiveOptions(const CopyOptions& options) {
    QJsonObject json;
    if (options.schemaIds == SchemaIds::Copy)
        json.insert(u"copySchemas"_s, true);
    if (options.partitioner)
        json.insert(u"partitioner"_s, client::toId(*options.partitioner));
    if (!options.masks.isEmpty())
        json.insert(u"masks"_s, masking::toJson(options.masks));
    if (!options.keepTimestamps)
        json.insert(u"dropTimestamps"_s, true);
    if (!options.keepHeaders)
        json.insert(u"dropHeaders"_s, true);
    if (!options.allTopics.isEmpty())
        json.insert(u"topics"_s, QJsonArray::fromStringList(options.allTopics));
    return json;
}

void addChoices(const CopyOptions& options, QJsonObject& json) {
    if (!options.key.isAutomatic())
        json.insert(u"key"_s, options.key.toJson());
    if (!options.value.isAutomatic())
        json.insert(u"value"_s, options.value.toJson());
}

QString compactText(const QJsonObject& json) {
    return json.isEmpty() ? QString() : QString::fromUtf8(QJsonDocument(json).toJson(QJsonDocument::Compact));
}

} // namespace

QString CopyOptions::identity() const {
    QJsonObject json = effectiveOptions(*this);
    if (!partitions.isEmpty()) {
        QJsonArray numbers;
        for (const int partition : partitions)
            numbers.append(partition);
        json.insert(u"partitions"_s, numbers);
    }
    if (!filter.text.isEmpty())
        json.insert(u"filter"_s, QJsonArray{static_cast<int>(filter.kind), filter.text});
    if (!distinct.isEmpty())
        json.insert(u"distinct"_s, distinct);
    if (limit > 0)
        json.insert(u"limit"_s, limit);
    if (!cause.isEmpty())
        json.insert(u"cause"_s, cause);
    if (onlyOpen)
        json.insert(u"open"_s, true);
    if (overwritesNewer)
        json.insert(u"overwriteNewer"_s, true);
    if (!masks.isEmpty() || !filter.text.isEmpty() || !distinct.isEmpty())
        addChoices(*this, json);
    return compactText(json);
}

QString toStored(const CopyOptions& options, const CopyDecisions& decided) {
    QJsonObject json = effectiveOptions(options);
    if (options.schemaIds == SchemaIds::Keep)
        json.insert(u"keepSchemaIds"_s, true);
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
    if (!decided.repeatedLetters.isEmpty())
        json.insert(u"repeatedLetters"_s, decided.repeatedLetters);
    if (decided.newestLetterMs > 0)
        json.insert(u"newestLetterMs"_s, decided.newestLetterMs);
    if (!decided.targetTopicId.isEmpty())
        json.insert(u"targetTopicId"_s, decided.targetTopicId);
    if (decided.undecoded > 0)
        json.insert(u"undecoded"_s, decided.undecoded);
    if (!decided.expired.isEmpty())
        json.insert(u"expired"_s, decided.expired);
    if (!decided.refusedAt.isEmpty())
        json.insert(u"refusedAt"_s, decided.refusedAt);
    if (json.isEmpty())
        return {};
    if (!options.registry.isEmpty() && !options.registry.contains(u'@')) // An address may contain a password.
        json.insert(u"registry"_s, options.registry);
    json.insert(u"version"_s, kStoredOptionsVersion);
    return compactText(json);
}

Result<StoredOptions> fromStored(const QString& text) {
    StoredOptions stored;
    if (text.isEmpty())
        return stored;
    const QJsonObject json = QJsonDocument::fromJson(text.toUtf8()).object();
    const auto rulesAt = [&json](QStringView name) -> Result<QList<masking::Rule>> {
        if (json.contains(name) && !json[name].isArray())
            return fail(ErrorCode::Corrupt, {}, {});
        return masking::rulesFromJson(json[name].toArray());
    };
    const auto masks = rulesAt(u"masks"), rules = rulesAt(u"rules");
    if (json[u"version"].toInt() != kStoredOptionsVersion || !masks || !rules)
        return fail(ErrorCode::Corrupt, Text::tr("continue the replay"),
                    Text::tr("its stored options are damaged, or a newer version of Samsa wrote them. Forget it in "
                             "Running tasks and start a new one"));
    auto& [options, decided] = stored;
    options.schemaIds = json[u"copySchemas"].toBool()     ? SchemaIds::Copy
                        : json[u"keepSchemaIds"].toBool() ? SchemaIds::Keep
                                                          : SchemaIds::Check;
    options.partitioner = client::partitionerFromId(json[u"partitioner"].toString());
    options.masks = *masks;
    options.keepTimestamps = !json[u"dropTimestamps"].toBool();
    options.keepHeaders = !json[u"dropHeaders"].toBool();
    options.key = serdes::Choice::fromJson(json[u"key"].toObject());
    options.value = serdes::Choice::fromJson(json[u"value"].toObject());
    options.registry = json[u"registry"].toString();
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
    decided.repeatedLetters = json[u"repeatedLetters"].toString();
    decided.newestLetterMs = json[u"newestLetterMs"].toInteger();
    decided.targetTopicId = json[u"targetTopicId"].toString();
    decided.undecoded = json[u"undecoded"].toInteger();
    decided.expired = json[u"expired"].toString();
    decided.refusedAt = json[u"refusedAt"].toString();
    return stored;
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
