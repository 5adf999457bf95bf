#include "models/changes/undo_record.h"

#include "models/changes/text.h"

#include <QHash>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace models::changes {
namespace {

using namespace Qt::StringLiterals;
using client::AclRule;
using client::CommittedOffset;

constexpr int kVersion = 1;
constexpr int kDifferencesShown = 3;

QString compact(const QJsonObject& object) {
    return QString::fromUtf8(QJsonDocument(object).toJson(QJsonDocument::Compact));
}

// Offsets are texts: JSON's numbers end at 2^53.
qint64 number(const QJsonValue& value) {
    return value.toString().toLongLong();
}

QJsonObject toJson(const AclRule& rule) {
    return {{u"resource"_s, static_cast<int>(rule.resource)},
            {u"name"_s, rule.name},
            {u"pattern"_s, static_cast<int>(rule.pattern)},
            {u"principal"_s, rule.principal},
            {u"host"_s, rule.host},
            {u"operation"_s, static_cast<int>(rule.operation)},
            {u"permission"_s, static_cast<int>(rule.permission)}};
}

AclRule ruleOf(const QJsonObject& json) {
    return {static_cast<client::AclResource>(json[u"resource"].toInt()),
            json[u"name"].toString(),
            static_cast<client::AclPattern>(json[u"pattern"].toInt()),
            json[u"principal"].toString(),
            json[u"host"].toString(),
            static_cast<client::AclOperation>(json[u"operation"].toInt()),
            static_cast<client::AclPermission>(json[u"permission"].toInt())};
}

QJsonObject toJson(const CommittedOffset& offset) {
    return {{u"topic"_s, offset.partition.topic},
            {u"partition"_s, offset.partition.partition},
            {u"offset"_s, QString::number(offset.offset)},
            {u"epoch"_s, offset.leaderEpoch},
            {u"metadata"_s, offset.metadata}};
}

template <class T>
QJsonArray arrayOf(const QList<T>& all) {
    QJsonArray array;
    for (const auto& one : all)
        array.append(toJson(one));
    return array;
}

QList<AclRule> rulesOf(const QJsonValue& array) {
    QList<AclRule> rules;
    for (const auto& one : array.toArray())
        rules.append(ruleOf(one.toObject()));
    return rules;
}

QJsonArray numbersOf(const QList<int>& numbers) {
    QJsonArray array;
    for (const int each : numbers)
        array.append(each);
    return array;
}

QList<int> numbersIn(const QJsonValue& array) {
    QList<int> numbers;
    for (const auto& each : array.toArray())
        numbers.append(each.toInt());
    return numbers;
}

template <class T>
QJsonObject nullablesOf(const QMap<QString, std::optional<T>>& values) {
    QJsonObject json;
    for (const auto& [key, value] : values.asKeyValueRange())
        json.insert(key, value ? QJsonValue(*value) : QJsonValue());
    return json;
}

template <class T>
QMap<QString, std::optional<T>> nullablesIn(const QJsonValue& json) {
    QMap<QString, std::optional<T>> values;
    for (const auto& key : json.toObject().keys())
        values.insert(key, json[key].isNull() ? std::nullopt : std::optional(qvariant_cast<T>(json[key].toVariant())));
    return values;
}

struct Writer {
    QJsonObject operator()(const DeleteTopic& change) const {
        return {{u"kind"_s, u"DeleteTopic"_s}, {u"topic"_s, change.topic}};
    }
    QJsonObject operator()(const AlterConfig& change) const {
        QJsonArray settings;
        for (const auto& each : change.changes)
            settings.append(each.op == client::ConfigChange::Op::Reset
                                ? QJsonObject{{u"name"_s, each.name}}
                                : QJsonObject{{u"name"_s, each.name}, {u"value"_s, each.value}});
        return {{u"kind"_s, u"AlterConfig"_s},
                {u"resource"_s, static_cast<int>(change.resource.kind)},
                {u"name"_s, change.resource.name},
                {u"settings"_s, settings}};
    }
    QJsonObject operator()(const ResetOffsets& change) const {
        if (change.to != ResetOffsets::To::Given)
            return {};
        return {{u"kind"_s, change.share ? u"ResetShareOffsets"_s : u"ResetOffsets"_s},
                {u"group"_s, change.group},
                {u"offsets"_s, arrayOf(change.targets)}};
    }
    QJsonObject operator()(const AlterAcls& change) const {
        return {{u"kind"_s, u"AlterAcls"_s}, {u"add"_s, arrayOf(change.add)}, {u"remove"_s, arrayOf(change.remove)}};
    }
    QJsonObject operator()(const AlterScramUser& change) const {
        if (change.credential.password)
            return {};
        return {{u"kind"_s, u"DeleteScramUser"_s},
                {u"user"_s, change.credential.user},
                {u"mechanism"_s, static_cast<int>(change.credential.mechanism)}};
    }
    QJsonObject operator()(const BrokerAction& change) const {
        return {{u"kind"_s, u"BrokerAction"_s},
                {u"action"_s, static_cast<int>(change.kind)},
                {u"cluster"_s, change.cluster},
                {u"broker"_s, change.broker}};
    }
    QJsonObject operator()(const DeleteSchemas& change) const {
        if (change.permanent)
            return {};
        return {{u"kind"_s, u"DeleteSchemas"_s},
                {u"subject"_s, change.subject},
                {u"versions"_s, numbersOf(change.versions)}};
    }
    QJsonObject operator()(const RestoreSchemas& change) const {
        return {{u"kind"_s, u"RestoreSchemas"_s},
                {u"subject"_s, change.subject},
                {u"versions"_s, numbersOf(change.versions)},
                {u"level"_s, change.level}};
    }
    QJsonObject operator()(const SetCompatibility& change) const {
        return {{u"kind"_s, u"SetCompatibility"_s}, {u"subject"_s, change.subject}, {u"level"_s, change.level}};
    }
    QJsonObject operator()(const MovePartitions& change) const {
        QJsonArray targets;
        for (const auto& [partition, replicas] : change.targets.asKeyValueRange())
            targets.append(QJsonArray{partition.topic, partition.partition, numbersOf(replicas)});
        return {{u"kind"_s, u"MovePartitions"_s},
                {u"targets"_s, targets},
                {u"throttle"_s, QString::number(change.throttle)}};
    }
    QJsonObject operator()(const MoveToDirectory& change) const {
        QJsonArray targets;
        for (const auto& [partition, path] : change.targets.asKeyValueRange())
            targets.append(QJsonArray{partition.topic, partition.partition, path});
        return {{u"kind"_s, u"MoveToDirectory"_s}, {u"targets"_s, targets}, {u"broker"_s, change.broker}};
    }
    QJsonObject operator()(const ThrottleMoves& change) const {
        if (!change.own.isEmpty())
            return {};
        return {{u"kind"_s, u"ThrottleMoves"_s}, {u"throttle"_s, QString::number(change.bytesPerSecond)}};
    }
    QJsonObject operator()(const AlterQuota& change) const {
        return {{u"kind"_s, u"AlterQuota"_s},
                {u"entity"_s, nullablesOf(change.entity)},
                {u"limits"_s, nullablesOf(change.limits)}};
    }
    QJsonObject operator()(const BatchChange& change) const {
        QJsonArray all;
        for (const auto& each : change.changes) {
            const QJsonObject one = std::visit(*this, each->change);
            if (one.isEmpty())
                return {};
            all.append(one);
        }
        return {{u"kind"_s, u"Together"_s}, {u"changes"_s, all}};
    }
    template <class Other>
    QJsonObject operator()(const Other&) const {
        return {};
    }
};

std::optional<Change> read(const QJsonObject& json) {
    const QString kind = json[u"kind"].toString();
    if (kind == u"DeleteTopic")
        return DeleteTopic{json[u"topic"].toString()};
    if (kind == u"AlterConfig") {
        AlterConfig change{{static_cast<client::ResourceKind>(json[u"resource"].toInt()), json[u"name"].toString()},
                           {}};
        for (const auto& each : json[u"settings"].toArray()) {
            const auto one = each.toObject();
            const bool set = one.contains(u"value");
            change.changes.append({set ? client::ConfigChange::Op::Set : client::ConfigChange::Op::Reset,
                                   one[u"name"].toString(), one[u"value"].toString()});
        }
        return change;
    }
    if (kind == u"ResetOffsets" || kind == u"ResetShareOffsets") {
        ResetOffsets change{json[u"group"].toString(), ResetOffsets::To::Given, 0, {}, {}, {}};
        change.share = kind == u"ResetShareOffsets";
        for (const auto& each : json[u"offsets"].toArray()) {
            const auto one = each.toObject();
            change.targets.append({{one[u"topic"].toString(), one[u"partition"].toInt()},
                                   number(one[u"offset"]),
                                   one[u"epoch"].toInt(),
                                   one[u"metadata"].toString(),
                                   std::nullopt});
        }
        return change;
    }
    if (kind == u"AlterAcls")
        return AlterAcls{rulesOf(json[u"add"]), rulesOf(json[u"remove"])};
    if (kind == u"DeleteScramUser") {
        client::ScramUpsert credential;
        credential.user = json[u"user"].toString();
        credential.mechanism = static_cast<client::ScramMechanism>(json[u"mechanism"].toInt());
        return AlterScramUser{credential};
    }
    if (kind == u"BrokerAction")
        return BrokerAction{static_cast<BrokerAction::Kind>(json[u"action"].toInt()), json[u"cluster"].toString(),
                            json[u"broker"].toInt()};
    if (kind == u"DeleteSchemas" && !json[u"versions"].toArray().isEmpty()) // none would mean all
        return DeleteSchemas{json[u"subject"].toString(), numbersIn(json[u"versions"]), false};
    if (kind == u"RestoreSchemas")
        return RestoreSchemas{json[u"subject"].toString(), numbersIn(json[u"versions"]), json[u"level"].toString()};
    if (kind == u"SetCompatibility")
        return SetCompatibility{json[u"subject"].toString(), json[u"level"].toString()};
    if (kind == u"MovePartitions") {
        MovePartitions change{.throttle = number(json[u"throttle"])};
        for (const QJsonValue each : json[u"targets"].toArray())
            change.targets.insert({each[0].toString(), each[1].toInt()}, numbersIn(each[2]));
        return change;
    }
    if (kind == u"MoveToDirectory") {
        MoveToDirectory change{json[u"broker"].toInt(), {}};
        for (const QJsonValue each : json[u"targets"].toArray())
            change.targets.insert({each[0].toString(), each[1].toInt()}, each[2].toString());
        return change;
    }
    if (kind == u"ThrottleMoves")
        return ThrottleMoves{number(json[u"throttle"])};
    if (kind == u"AlterQuota")
        return AlterQuota{nullablesIn<QString>(json[u"entity"]), nullablesIn<double>(json[u"limits"])};
    if (kind == u"Together") {
        BatchChange all;
        for (const auto& each : json[u"changes"].toArray()) {
            const auto one = read(each.toObject());
            if (!one)
                return std::nullopt;
            all.changes.append(std::make_shared<const ChangeBox>(ChangeBox{*one}));
        }
        return all;
    }
    return std::nullopt;
}

} // namespace

QString toText(const Change& change) {
    QJsonObject json = std::visit(Writer{}, change);
    if (json.isEmpty())
        return {};
    json.insert(u"version"_s, kVersion);
    return compact(json);
}

Result<Change> changeFromText(const QString& text) {
    const QString what = Text::tr("undo");
    const auto json = QJsonDocument::fromJson(text.toUtf8()).object();
    if (json[u"version"].toInt() > kVersion)
        return fail(ErrorCode::Unsupported, what, Text::tr("it was written by a newer Samsa"));
    const auto change = read(json);
    if (!change)
        return fail(ErrorCode::Corrupt, what, Text::tr("the audit log does not say how"));
    return *change;
}

QString foundBy(const Plan& undo) {
    QJsonObject values;
    for (const auto& line : undo.lines)
        values.insert(line.what, line.before);
    return compact({{u"expectation"_s, undo.expectation}, {u"values"_s, values}});
}

QString expectationIn(const QString& expectation) {
    return u"\"expectation\":\"%1\""_s.arg(expectation);
}

QString changedSince(const QString& found, const Plan& undo) {
    const auto json = QJsonDocument::fromJson(found.toUtf8()).object();
    if (json[u"expectation"].toString() == undo.expectation)
        return {};
    const auto values = json[u"values"].toObject();
    const auto shown = [](const QString& value) { return value.isEmpty() ? Text::tr("nothing") : value; };
    QStringList differences;
    const bool ofMove = std::holds_alternative<MovePartitions>(undo.change); // it also lists the brokers' loads
    for (const auto& line : undo.lines)
        if (const QString left = values[line.what].toString(); left != line.before && !(ofMove && left.isEmpty()))
            differences.append(
                Text::tr("%1 is now %2, but the change set it to %3").arg(line.what, shown(line.before), shown(left)));
    if (differences.isEmpty())
        return Text::tr("it was changed again afterwards");
    const auto more = static_cast<int>(differences.size()) - kDifferencesShown;
    return differences.mid(0, kDifferencesShown).join(u"; "_s) +
           (more > 0 ? Text::tr(" and %n more", nullptr, more) : QString());
}

} // namespace models::changes
