#include "models/lab/lab_values.h"

#include "embedded-broker/faults/catalog.h"
#include "embedded-broker/faults/error_table.h"
#include "models/lab/engine_sentences.h"

#include <QHash>
#include <QJsonDocument>

namespace models::lab {

using namespace Qt::StringLiterals;

namespace {

QStringList textsFromJson(const QJsonValue& json) {
    QStringList texts;
    for (const auto& each : json.toArray())
        texts.append(each.toString());
    return texts;
}

QString jsonLiteral(const QJsonValue& value) {
    const QByteArray array = QJsonDocument(QJsonArray{value}).toJson(QJsonDocument::Compact);
    return QString::fromUtf8(array.sliced(1, array.size() - 2));
}

QString arrayNameOf(const WireField& field) {
    return field.name.endsWith(u']') ? field.name.section(u'[', 0, 0) : QString();
}

QString objectText(const QList<WireField>& fields, const QString& indent);

QString fieldText(const WireField& field, const QString& indent) {
    return field.fields.isEmpty() ? jsonLiteral(field.value) : objectText(field.fields, indent);
}

QString objectText(const QList<WireField>& fields, const QString& indent) {
    const QString inner = indent + u"  "_s, innermost = inner + u"  "_s;
    QStringList members;
    for (qsizetype i = 0; i < fields.size();) {
        const QString array = arrayNameOf(fields[i]);
        if (array.isEmpty()) {
            members.append(inner + jsonLiteral(fields[i].name) + u": "_s + fieldText(fields[i], inner));
            ++i;
            continue;
        }
        QStringList elements;
        for (; i < fields.size() && arrayNameOf(fields[i]) == array; ++i)
            elements.append(innermost + fieldText(fields[i], innermost));
        members.append(inner + jsonLiteral(array) + u": [\n"_s + elements.join(u",\n"_s) + u'\n' + inner + u']');
    }
    return members.isEmpty() ? u"{}"_s : QString(u"{\n"_s + members.join(u",\n"_s) + u'\n' + indent + u'}');
}

} // namespace

QList<int> brokersFromJson(const QJsonValue& json) {
    QList<int> ids;
    for (const auto& each : json.toArray())
        ids.append(each.toInt());
    return ids;
}

bool matchesClientGlob(const QString& glob, const QString& name) {
    return broker::faults::matchesGlob(glob.toStdString(), name.toStdString());
}

bool isExemptClient(const QString& name) {
    return broker::faults::isSamsaClient(name.toStdString());
}

QList<FaultOption> faultOptions() {
    QList<FaultOption> all;
    for (const auto& option : broker::faults::options())
        all.append({QString::fromStdString(option.name), translated(Phrase::Help, QString::fromStdString(option.help)),
                    option.takesValue});
    return all;
}

QStringList errorCodesOf(const QString& api) {
    const auto rule = broker::faults::parseRule({"lose-response", api.toStdString()});
    const auto* errors = rule && rule->api ? broker::faults::errorsOf(*rule->api) : nullptr;
    QStringList names;
    if (errors != nullptr)
        for (const auto* codes : {&errors->instead, &errors->after})
            for (const auto code : *codes)
                names.append(QString::fromStdString(std::string(name(code))));
    names.removeDuplicates();
    return names;
}

Verb Verb::fromJson(const QJsonObject& json) {
    return {json[u"name"].toString(), json[u"usage"].toString(), translated(Phrase::Help, json[u"help"].toString()),
            textsFromJson(json[u"examples"]), textsFromJson(json[u"options"])};
}

Fault Fault::fromJson(const QJsonObject& json) {
    return {.id = json[u"id"].toInt(),
            .verb = json[u"verb"].toString(),
            .title = translated(Phrase::Fault, json[u"title"].toString()),
            .detail = translated(Phrase::Conditions, json[u"detail"].toString()),
            .words = textsFromJson(json[u"words"]),
            .destroys = json[u"destroys"].toBool(),
            .ended = json[u"ended"].toBool(),
            .hits = json[u"hits"].toInteger(),
            .sinceMs = json[u"sinceMs"].toInteger(),
            .untilMs = json[u"untilMs"].toInteger(-1),
            .brokers = brokersFromJson(json[u"brokers"]),
            .peers = brokersFromJson(json[u"peers"]),
            .client = json[u"client"].toString()};
}

QString Fault::option(const QString& name) const {
    const QString flag = u"--"_s + name;
    for (qsizetype i = 0; i < words.size(); ++i) {
        if (words[i] == flag)
            return words.value(i + 1);
        if (words[i].startsWith(flag + u'='))
            return words[i].sliced(flag.size() + 1);
    }
    return {};
}

TimelineEntry TimelineEntry::fromJson(const QJsonObject& json) {
    return {.id = json[u"id"].toInteger(),
            .atMs = json[u"atMs"].toInteger(),
            .kind = json[u"kind"].toString(),
            .text = translated(Phrase::Event, json[u"text"].toString()),
            .englishText = json[u"text"].toString(),
            .title = translated(Phrase::Fault, json[u"title"].toString()),
            .phase = json[u"phase"].toString(),
            .group = json[u"group"].toString(),
            .tag = json[u"tag"].toString(),
            .fault = json[u"fault"].toInt(),
            .rewound = json[u"rewound"].toBool()};
}

Client Client::fromJson(const QJsonObject& json) {
    QList<Connection> connections;
    for (const auto& each : json[u"connections"].toArray()) {
        const QJsonObject one = each.toObject();
        connections.append({one[u"broker"].toInt(-1), one[u"address"].toString(), one[u"sinceMs"].toInteger(),
                            one[u"requests"].toInteger()});
    }
    return {.key = json[u"key"].toString(),
            .name = json[u"name"].toString(),
            .software = json[u"software"].toString(),
            .version = json[u"version"].toString(),
            .program = json[u"program"].toString(),
            .user = json[u"user"].toString(),
            .pid = json[u"pid"].toInteger(-1),
            .groups = textsFromJson(json[u"groups"]),
            .transactionalIds = textsFromJson(json[u"transactionalIds"]),
            .writesPerSecond = json[u"writesPerSecond"].toDouble(-1),
            .readsPerSecond = json[u"readsPerSecond"].toDouble(-1),
            .connections = connections};
}

MessagePlace MessagePlace::fromJson(const QJsonObject& json) {
    MessagePlace place{json[u"topic"].toString(), json[u"partition"].toInt(-1), {}};
    for (const auto& each : json[u"offsets"].toArray())
        place.offsets.append(each.toInteger());
    return place;
}

Finding Finding::fromJson(const QJsonObject& json) {
    static const QHash<QString, Level> levels{{u"error"_s, Level::Error},
                                              {u"warning"_s, Level::Warning},
                                              {u"info"_s, Level::Info},
                                              {u"passed"_s, Level::Passed}};
    QList<Evidence> evidence;
    for (const auto& each : json[u"evidence"].toArray()) {
        const QJsonObject one = each.toObject();
        evidence.append({translated(Phrase::Evidence, one[u"text"].toString()), one[u"text"].toString(),
                         one[u"atMs"].toInteger(-1), MessagePlace::fromJson(one)});
    }
    return {.key = json[u"rule"].toString() + u'/' + json[u"client"].toString(),
            .rule = json[u"rule"].toString(),
            .title = translated(Phrase::Finding, json[u"title"].toString()),
            .englishTitle = json[u"title"].toString(),
            .detail = translated(Phrase::Finding, json[u"detail"].toString()),
            .fix = translated(Phrase::Advice, json[u"fix"].toString()),
            .client = json[u"client"].toString(),
            .clientName = json[u"clientName"].toString(),
            .level = levels.value(json[u"level"].toString(), Level::Unknown),
            .evidence = evidence};
}

Checkup Checkup::fromJson(const QJsonObject& json) {
    Checkup checkup{json[u"sinceMs"].toInteger(), json[u"dropped"].toInteger(),
                    listFromJson<Finding>(json[u"findings"]), brokersFromJson(json[u"unheard"])};
    QHash<QString, int> seen;
    for (auto& finding : checkup.findings)
        if (const int earlier = seen[finding.key]++; earlier > 0)
            finding.key += u'/' + QString::number(earlier);
    std::ranges::stable_sort(checkup.findings, {}, &Finding::level);
    return checkup;
}

SavedSnapshot SavedSnapshot::fromJson(const QJsonObject& json) {
    return {json[u"tag"].toString(), json[u"atMs"].toInteger(), json[u"bytes"].toInteger(-1),
            json[u"damaged"].toBool()};
}

Exchange Exchange::fromJson(const QJsonObject& json) {
    return {.id = json[u"id"].toInteger(),
            .atMs = json[u"atMs"].toInteger(),
            .correlationId = json[u"correlationId"].toInteger(-1),
            .bytes = json[u"bytes"].toInteger(-1),
            .first = json[u"first"].toInteger(-1),
            .broker = json[u"broker"].toInt(-1),
            .version = json[u"version"].toInt(-1),
            .fault = json[u"fault"].toInt(),
            .latencyMs = json[u"latencyMs"].toDouble(-1),
            .client = json[u"client"].toString(),
            .clientName = json[u"clientName"].toString(),
            .api = json[u"api"].toString(),
            .summary = json[u"summary"].toString(),
            .result = json[u"result"].toString(),
            .note = json[u"note"].toString(),
            .isError = json[u"isError"].toBool(),
            .place = MessagePlace::fromJson(json)};
}

WireField WireField::fromJson(const QJsonObject& json) {
    return {json[u"name"].toString(),      json[u"note"].toString(),    json[u"value"],
            json[u"position"].toInteger(), json[u"length"].toInteger(), listFromJson<WireField>(json[u"fields"])};
}

QString WireField::valueText() const {
    if (value.isString())
        return value.toString();
    return value.isUndefined() || (value.isNull() && !fields.isEmpty()) ? QString() : jsonLiteral(value);
}

QString WireField::translatedNote() const {
    // The note of a topic ID is the topic's name, which may be a word such as "empty".
    const bool isName = !value.toString().isEmpty() && !note.contains(u' ');
    return isName ? note : translated(Phrase::FieldNote, note);
}

WireMessage WireMessage::fromJson(const QJsonObject& json) {
    return {listFromJson<WireField>(json[u"fields"]), QByteArray::fromBase64(json[u"bytes"].toString().toLatin1()),
            json[u"note"].toString()};
}

QString WireMessage::toJsonText() const {
    return objectText(fields, {});
}

} // namespace models::lab
