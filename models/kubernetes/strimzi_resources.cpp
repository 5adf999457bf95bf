#include "models/kubernetes/strimzi_resources.h"

#include "models/connect/secret_masking.h"
#include "models/kubernetes/settings.h"

#include <QCryptographicHash>
#include <QJsonArray>
#include <QRegularExpression>
#include <QUrl>
#include <algorithm>

namespace models::kubernetes::strimzi {
namespace {

using namespace Qt::StringLiterals;

constexpr qsizetype kResourceNameMax = 253;
constexpr qsizetype kDerivedStemMax = 54; ///< With its digest, a derived name also fits into a label.

qsizetype rankOfKey(const QString& key) {
    static const QStringList order =
        u"apiVersion kind metadata spec type name namespace labels annotations topicName "
        "partitions replicas class tasksMax state resource patternType operations host"_s.split(u' ');
    const qsizetype rank = order.indexOf(key);
    return rank < 0 ? order.size() : rank;
}

yaml::Node nodeOfValue(const QJsonValue& value, const QString& key) {
    if (value.isString())
        return yaml::Node::text(value.toString());
    if (value.isBool())
        return yaml::Node::boolean(value.toBool());
    if (value.isDouble())
        return value.toInteger(0) == value.toInteger(1) ? yaml::Node::integer(value.toInteger())
                                                        : yaml::Node::number(value.toDouble());
    if (value.isArray()) {
        if (key == u"operations")
            return yaml::Node::inlineList(value.toVariant().toStringList());
        auto list = yaml::Node::list();
        for (const QJsonValue item : value.toArray())
            list.append(nodeOfValue(item, {}));
        return list;
    }
    if (!value.isObject())
        return {};
    const QJsonObject object = value.toObject();
    QStringList keys = object.keys();
    if (key != u"config" && key != u"labels" && key != u"annotations")
        std::ranges::stable_sort(keys, {}, rankOfKey);
    auto map = yaml::Node::map();
    for (const auto& each : std::as_const(keys))
        map.add(each, nodeOfValue(object[each], each));
    return map;
}

/// The field of a KafkaConnector's spec that holds this setting. Empty for those under spec.config.
QString connectorField(const QString& setting) {
    return setting == u"connector.class" ? u"class"_s : setting == u"tasks.max" ? u"tasksMax"_s : QString();
}

QString secretReference(const QJsonObject& kafkaConnector, const QString& setting) {
    static const QRegularExpression notInKey(u"[^-._a-zA-Z0-9]"_s);
    const QString nameSpace = valueAt(kafkaConnector, u"metadata/namespace"_s).toString();
    return u"${secrets:%1%2:%3}"_s.arg(nameSpace.isEmpty() ? QString() : nameSpace + u'/',
                                       connectorSecret(nameOf(kafkaConnector)),
                                       QString(setting).replace(notInKey, u"_"_s));
}

} // namespace

bool isResourceName(const QString& name) {
    static const QRegularExpression subdomain(
        uR"(\A[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\z)"_s);
    return name.size() <= kResourceNameMax && subdomain.match(name).hasMatch();
}

QString derivedName(const QString& name) {
    if (isResourceName(name))
        return name;
    static const QRegularExpression separators(u"[^a-z0-9]+"_s);
    QStringList words = name.toLower().left(kDerivedStemMax).split(separators, Qt::SkipEmptyParts);
    words.append(
        QString::fromLatin1(QCryptographicHash::hash(name.toUtf8(), QCryptographicHash::Sha256).toHex().left(8)));
    return words.join(u'-');
}

QJsonValue valueAt(const QJsonObject& object, const QString& path) {
    QJsonValue value = object;
    for (const auto key : QStringView(path).split(u'/'))
        value = value.toObject().value(key);
    return value;
}

void setValueAt(QJsonObject& object, const QString& path, const QJsonValue& value) {
    const QString key = path.section(u'/', 0, 0);
    if (key == path) {
        object.insert(key, value); // An undefined value removes the key.
        return;
    }
    QJsonObject inner = object.value(key).toObject();
    setValueAt(inner, path.section(u'/', 1), value);
    object.insert(key, inner.isEmpty() && key != u"spec" ? QJsonValue(QJsonValue::Undefined) : QJsonValue(inner));
}

QString nameOf(const QJsonObject& resource) {
    return valueAt(resource, u"metadata/name"_s).toString();
}

QString annotationOf(const QJsonObject& resource, const QString& name) {
    return valueAt(resource, u"metadata/annotations"_s)[name].toString();
}

QString settingText(const QJsonValue& value) {
    if (value.isArray()) {
        QStringList items;
        for (const QJsonValue item : value.toArray())
            items.append(settingText(item));
        return items.join(u',');
    }
    return value.toVariant().toString();
}

QString watchedNamespace(const QJsonObject& kafka, const QString& entityOperator, const QString& otherwise) {
    const QString watched = valueAt(kafka, u"spec/entityOperator/%1/watchedNamespace"_s.arg(entityOperator)).toString();
    return watched.isEmpty() ? otherwise : watched;
}

QJsonObject newResource(const QString& kind, const QString& name, const Place& place, const QJsonObject& spec) {
    QJsonObject metadata{{u"name"_s, name}, {u"labels"_s, QJsonObject{{kClusterLabel, place.cluster}}}};
    if (!place.nameSpace.isEmpty())
        metadata.insert(u"namespace", place.nameSpace);
    return {{u"apiVersion"_s, place.apiVersion}, {u"kind"_s, kind}, {u"metadata"_s, metadata}, {u"spec"_s, spec}};
}

QJsonObject declaredPart(const QJsonObject& resource) {
    QJsonObject declared;
    for (const auto* path : {"apiVersion", "kind", "metadata/name", "metadata/namespace", "metadata/labels", "spec"})
        setValueAt(declared, QLatin1String(path), valueAt(resource, QLatin1String(path)));
    QJsonObject annotations = valueAt(resource, u"metadata/annotations"_s).toObject();
    annotations.remove(u"kubectl.kubernetes.io/last-applied-configuration");
    if (!annotations.isEmpty())
        setValueAt(declared, u"metadata/annotations"_s, annotations);
    return declared;
}

yaml::Node toNode(const QJsonObject& resource) {
    return nodeOfValue(resource, {});
}

QString topicNameOf(const QJsonObject& kafkaTopic) {
    return valueAt(kafkaTopic, u"spec/topicName"_s).toString(nameOf(kafkaTopic));
}

std::optional<ConnectName> connectNameOf(const QStringList& urls) {
    static const QRegularExpression service(
        uR"(\A([-a-z0-9]+)-(connect|mirrormaker2)-api(?:\.([-a-z0-9]+)(?:\.svc(?:\..*)?)?)?\z)"_s);
    for (const auto& url : urls)
        if (const auto match = service.match(QUrl(url).host()); match.hasMatch())
            return ConnectName{match.captured(1), match.captured(3), match.captured(2) != u"connect"};
    return std::nullopt;
}

QJsonValue connectorSetting(const QJsonObject& kafkaConnector, const QString& name) {
    const QJsonValue spec = kafkaConnector[u"spec"];
    const QString field = connectorField(name);
    return !field.isEmpty() && !spec[field].isUndefined() ? spec[field] : spec[u"config"][name];
}

void setConnectorSetting(QJsonObject& kafkaConnector, const QString& name, const std::optional<QString>& value) {
    QJsonValue written(QJsonValue::Undefined);
    if (value)
        written = connect::hasMask(*value) ? secretReference(kafkaConnector, name) : *value;
    QJsonObject config = valueAt(kafkaConnector, u"spec/config"_s).toObject();
    const QString field = connectorField(name);
    const int tasks = field == u"tasksMax" && value ? value->toInt() : 0;
    const bool isField = field == u"class" || tasks > 0;
    if (!field.isEmpty())
        setValueAt(kafkaConnector, u"spec/"_s + field,
                   tasks > 0 ? QJsonValue(tasks)
                   : isField ? written
                             : QJsonValue(QJsonValue::Undefined));
    config.insert(name, isField ? QJsonValue(QJsonValue::Undefined) : written);
    setValueAt(kafkaConnector, u"spec/config"_s, config.isEmpty() ? QJsonValue(QJsonValue::Undefined) : config);
}

QString connectorSecret(const QString& connector) {
    return derivedName(connector + u"-secrets"_s);
}

connect::State connectorState(const QJsonObject& kafkaConnector) {
    const bool isPaused = valueAt(kafkaConnector, u"spec/pause"_s).toBool(); // Only v1beta2 has this field.
    const QString state = valueAt(kafkaConnector, u"spec/state"_s).toString(isPaused ? u"paused"_s : u"running"_s);
    return state == u"paused"    ? connect::State::Paused
           : state == u"stopped" ? connect::State::Stopped
                                 : connect::State::Running;
}

void setConnectorState(QJsonObject& kafkaConnector, connect::State state) {
    setValueAt(kafkaConnector, u"spec/pause"_s, QJsonValue::Undefined);
    setValueAt(kafkaConnector, u"spec/state"_s, connect::idOf(state));
}

QJsonObject newConnector(const QString& name, const Place& place, const connect::Config& masked, connect::State state) {
    QJsonObject resource = newResource(u"KafkaConnector"_s, name, place);
    for (const auto& [setting, value] : masked.asKeyValueRange())
        if (setting != u"name")
            setConnectorSetting(resource, setting, value);
    if (state == connect::State::Paused || state == connect::State::Stopped)
        setConnectorState(resource, state);
    return resource;
}

} // namespace models::kubernetes::strimzi
