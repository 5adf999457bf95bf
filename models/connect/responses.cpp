#include "models/connect/responses.h"

#include "embedded-broker/base/edit_distance.h"
#include "models/base/names.h"
#include "models/connect/secret_masking.h"

#include <QJsonArray>
#include <QRegularExpression>
#include <QVersionNumber>

namespace models::connect {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kTypingMistakesMax = 2;

State stateNamed(const QString& name) {
    static const QHash<QString, State> states{
        {u"RUNNING"_s, State::Running},       {u"FAILED"_s, State::Failed},
        {u"PAUSED"_s, State::Paused},         {u"STOPPED"_s, State::Stopped},
        {u"UNASSIGNED"_s, State::Unassigned}, {u"RESTARTING"_s, State::Restarting},
        {u"PROVISIONING"_s, State::Starting}, {u"PENDING"_s, State::Starting},
        {u"DEGRADED"_s, State::Degraded},     {u"USER_ACTIONABLE_ERROR"_s, State::Failed}};
    return states.value(name, State::Unknown);
}

QStringList textsOf(const QJsonValue& array) {
    QStringList texts;
    for (const QJsonValue each : array.toArray())
        texts.append(each.toVariant().toString());
    return texts;
}

/// Settings that Connect itself defines, and that name classes, topics and the like.
bool isCommonSetting(const QString& name) {
    return name == u"name" || name == u"connector.class" || name == u"topic" || name.startsWith(u"topics") ||
           name.startsWith(u"tasks.") || name.startsWith(u"errors.") || name.endsWith(u".converter") ||
           name == u"transforms" || name == u"predicates" || name.endsWith(u".type") ||
           name.endsWith(u".schemas.enable");
}

/// Settings that are passed on to a client, a converter or a driver, so that no definition lists them.
bool isPassedOn(const QString& name) {
    static const QRegularExpression passedOn(
        u"^(consumer|producer|admin|database|driver|schema\\.history|topic\\.creation|confluent|source|target|"
        u"(key|value|header)\\.converter|config\\.providers)\\."_s);
    return name.contains(passedOn);
}

QString closestSetting(const QString& name, const QList<Setting>& settings) {
    QString closest;
    qsizetype least = kTypingMistakesMax + 1;
    for (const auto& setting : settings) {
        if (std::abs(setting.name.size() - name.size()) >= least)
            continue;
        if (const qsizetype distance = broker::editDistance(name, setting.name); distance < least) {
            least = distance;
            closest = setting.name;
        }
    }
    return closest;
}

} // namespace

Config configOf(const QJsonObject& json) {
    Config config;
    for (auto setting = json.begin(); setting != json.end(); ++setting)
        if (!setting->isNull())
            config.insert(setting.key(), setting->toVariant().toString());
    return config;
}

QJsonObject jsonOf(const Config& config) {
    QJsonObject json;
    for (auto setting = config.begin(); setting != config.end(); ++setting)
        json.insert(setting.key(), *setting);
    return json;
}

Connector connectorOf(const QString& cluster, const QString& name, const QJsonObject& info, const QJsonObject& status) {
    Connector connector{cluster, name};
    connector.config = configOf(info[u"config"].toObject());
    connector.connectorClass = connector.config.value(u"connector.class"_s);
    const QString type = status[u"type"].toString(info[u"type"].toString());
    if (type == u"source")
        connector.type = ConnectorType::Source;
    else if (type == u"sink" || connector.config.contains(u"topics"_s) || connector.config.contains(u"topics.regex"_s))
        connector.type = ConnectorType::Sink; // The worker says "unknown" if the plugin is not installed.
    const QJsonValue own = status[u"connector"];
    connector.ownState = own.isObject() ? stateNamed(own[u"state"].toString()) : State::Starting;
    connector.worker = own[u"worker_id"].toString();
    connector.trace = own[u"trace"].toString();
    connector.version = own[u"version"].toString();
    // Confluent Cloud calls a task's trace "msg".
    for (const QJsonValue task : status[u"tasks"].toArray())
        connector.tasks.append({task[u"id"].toInt(), stateNamed(task[u"state"].toString()),
                                task[u"worker_id"].toString(), task[u"trace"].toString(task[u"msg"].toString())});
    std::ranges::sort(connector.tasks, {}, &Task::id);
    connector.state = deriveState(connector.ownState, connector.tasks);
    return connector;
}

void hideSecrets(Connector& connector, const QSet<QString>& passwords) {
    const auto hasTrace = [](const Task& task) { return !task.trace.isEmpty(); };
    if (!connector.trace.isEmpty() || std::ranges::any_of(connector.tasks, hasTrace)) {
        connector.trace = maskedMessage(connector.trace, connector.config, passwords);
        for (auto& task : connector.tasks)
            task.trace = maskedMessage(task.trace, connector.config, passwords);
    }
    connector.config = maskedConfig(connector.config, passwords);
}

bool mayQuotePassword(const Connector& connector) {
    QString traces = connector.trace;
    for (const auto& task : connector.tasks)
        traces += task.trace;
    if (traces.isEmpty())
        return false;
    for (auto setting = connector.config.begin(); setting != connector.config.end(); ++setting)
        if (!setting->isEmpty() && traces.contains(setting->trimmed()) && !isCommonSetting(setting.key()) &&
            !namesSecret(setting.key()))
            return true;
    return false;
}

Setting settingOf(const QJsonObject& definition) {
    Setting setting{definition[u"name"].toString(), definition[u"type"].toString()};
    setting.required = definition[u"required"].toBool();
    if (setting.type != u"PASSWORD") // The worker says "[hidden]".
        setting.defaultValue = definition[u"default_value"].toVariant().toString();
    setting.importance = definition[u"importance"].toString();
    setting.documentation = definition[u"documentation"].toString();
    setting.group = definition[u"group"].toString();
    setting.order = definition[u"order_in_group"].toInt(definition[u"order"].toInt(-1));
    setting.displayName = definition[u"display_name"].toString();
    setting.dependents = textsOf(definition[u"dependents"]);
    setting.secret = setting.type == u"PASSWORD" || namesSecret(setting.name);
    return setting;
}

Validation validationOf(const QJsonObject& json, const Config& config, QSet<QString> passwords) {
    Validation validation{textsOf(json[u"groups"]), {}, {}};
    QHash<QString, qsizetype> positions;
    QStringList resolved;
    for (const QJsonValue each : json[u"configs"].toArray()) {
        const QJsonValue value = each[u"value"];
        Setting setting = settingOf(each[u"definition"].toObject());
        if (setting.name.isEmpty()) // The worker reports errors of overrides without a definition.
            setting = settingOf({{u"name"_s, value[u"name"]}, {u"type"_s, u"STRING"_s}});
        setting.recommended = textsOf(value[u"recommended_values"]);
        setting.errors = textsOf(value[u"errors"]);
        setting.visible = value[u"visible"].toBool(true);
        if (setting.type == u"PASSWORD")
            passwords.insert(setting.name);
        if (config.value(setting.name).contains(u"${") && value[u"value"].toString() != config.value(setting.name))
            resolved.append(value[u"value"].toString());
        if (const auto known = positions.constFind(setting.name); known != positions.cend()) {
            validation.settings[*known].errors += setting.errors;
        } else if (!setting.name.isEmpty()) {
            positions.insert(setting.name, validation.settings.size());
            validation.settings.append(setting);
        }
    }
    for (auto& setting : validation.settings) {
        for (auto& error : setting.errors)
            error = maskedText(maskedMessage(error, config, passwords), resolved);
        setting.errors.removeDuplicates();
    }
    for (const auto& name : config.keys())
        if (!positions.contains(name) && name != u"name" && name != u"connector.class")
            if (const QString closest = closestSetting(name, validation.settings);
                !closest.isEmpty() || !isPassedOn(name))
                validation.unknown.insert(name, closest);
    return validation;
}

QString maskedMessage(const QString& message, const Config& config, const QSet<QString>& passwords) {
    static const QRegularExpression invalidValue(u"Invalid value (.{0,4096}?) for configuration ([^\\s:]+)"_s,
                                                 QRegularExpression::DotMatchesEverythingOption);
    if (message.isEmpty())
        return message;
    QStringList secrets = secretsOf(config, passwords);
    for (auto matches = invalidValue.globalMatch(message); matches.hasNext();) {
        const auto match = matches.next();
        // A transform or a converter knows its settings without their prefix.
        for (auto setting = config.begin(); setting != config.end(); ++setting)
            if (setting->contains(u"${") && setting.key().endsWith(match.captured(2)))
                secrets.append(match.captured(1));
    }
    return maskedText(message, secrets);
}

bool isAtLeast(const QString& version, int major, int minor) {
    const auto number = QVersionNumber::fromString(version);
    const bool isConfluent = version.endsWith(u"-ccs") || version.endsWith(u"-ce"); // 7.5 contains Kafka 3.5.
    return number.isNull() ||
           std::pair(number.majorVersion() - (isConfluent ? 4 : 0), number.minorVersion()) >= std::pair(major, minor);
}

} // namespace models::connect
