#include "models/topics/setting_arguments.h"

#include "models/client/config_scope.h"
#include "models/topics/setting_guide.h"
#include "models/topics/setting_table_model.h"
#include "models/topics/text.h"

#include <algorithm>
#include <limits>

using namespace Qt::StringLiterals;

namespace models::topics {
namespace {

/// The names that Kafka's own tools print.
QString sourceName(client::ConfigSource source) {
    using enum client::ConfigSource;
    switch (source) {
    case Topic:
        return u"DYNAMIC_TOPIC_CONFIG"_s;
    case DynamicBroker:
        return u"DYNAMIC_BROKER_CONFIG"_s;
    case DynamicDefaultBroker:
        return u"DYNAMIC_DEFAULT_BROKER_CONFIG"_s;
    case StaticBroker:
        return u"STATIC_BROKER_CONFIG"_s;
    case Default:
        return u"DEFAULT_CONFIG"_s;
    case Group:
        return u"DYNAMIC_GROUP_CONFIG"_s;
    case Unknown:
        break;
    }
    return u"UNKNOWN"_s;
}

/// It is empty if the value speaks for itself.
QString meaningOf(const QString& name, const QString& value) {
    const QString shown = settingShown(name, value);
    return shown == value ? QString() : shown;
}

/// People read "86400000 (1 day)", or only the meaning of a number that is a mere code. Programs get the value.
PlainCell valueCell(const QString& value, const QString& meaning) {
    if (meaning.isEmpty())
        return {value};
    const bool isCode = value == u"-2" || value.toLongLong() == std::numeric_limits<qint64>::max();
    return {.text = isCode ? meaning : u"%1 (%2)"_s.arg(value, meaning), .json = value};
}

} // namespace

std::unexpected<Error> secretInArgument(const QString& name) {
    return fail(ErrorCode::Invalid, name,
                Text::tr("this value is a secret, so it cannot be an argument: write %1=VALUE into a file and pass it "
                         "with --secrets-file")
                    .arg(name));
}

Result<QList<client::ConfigChange>> parseSettings(const QStringList& arguments) {
    QList<client::ConfigChange> settings;
    for (const auto& argument : arguments) {
        const auto equals = argument.indexOf(u'=');
        const QString name = argument.left(equals).trimmed();
        if (equals < 0 || name.isEmpty())
            return fail(ErrorCode::Invalid, Text::tr("setting"),
                        Text::tr("write each setting as NAME=VALUE, for example retention.ms=2h"));
        if (isSecretSetting(name))
            return secretInArgument(name);
        // A script must mean the same in every locale.
        const auto value = settingValue(name, argument.mid(equals + 1), QLocale::c());
        if (!value)
            return fail(ErrorCode::Invalid, name, value.error());
        if (std::ranges::any_of(settings, [&name](const auto& other) { return other.name == name; }))
            return fail(ErrorCode::Invalid, name, Text::tr("the setting is given twice"));
        settings.append({client::ConfigChange::Op::Set, name, *value});
    }
    return settings;
}

Result<client::ConfigResource> parseBroker(const QString& argument) {
    if (argument == u"all")
        return client::allBrokers();
    bool isNumber = false;
    const int id = argument.toInt(&isNumber);
    if (!isNumber || id < 0)
        return fail(ErrorCode::Invalid, argument,
                    Text::tr("give a broker's ID, or \"all\" for the settings that all brokers share"));
    return client::ConfigResource{client::ResourceKind::Broker, QString::number(id)};
}

QString resourceText(const client::ConfigResource& resource) {
    if (client::isAllBrokers(resource))
        return Text::tr("all brokers");
    return resource.kind == client::ResourceKind::Broker ? Text::tr("broker %1").arg(resource.name) : resource.name;
}

operations::Section settingsSection(const client::ConfigResource& resource, const QList<client::ConfigEntry>& entries,
                                    bool all) {
    PlainTable table{{{u"name"_s, Text::tr("Setting")},
                      {u"value"_s, Text::tr("Value")},
                      {u"meaning"_s, Text::tr("Meaning"), false, {}, false},
                      {u"source"_s, Text::tr("Source")},
                      {u"set"_s, Text::tr("Set here"), false, {}, false},
                      {u"readOnly"_s, Text::tr("Read-only"), false, {}, resource.kind == client::ResourceKind::Broker},
                      {u"secret"_s, Text::tr("Secret"), false, {}, false}}};
    auto setFirst = entries;
    std::ranges::stable_partition(setFirst,
                                  [&resource](const auto& entry) { return client::isSetOn(resource, entry); });
    for (const auto& entry : std::as_const(setFirst)) {
        if (!all && entry.source == client::ConfigSource::Default)
            continue;
        const bool secret = entry.sensitive || isSecretSetting(entry.name);
        const bool isShown = entry.value && !secret;
        const QString meaning = isShown ? meaningOf(entry.name, *entry.value) : QString();
        PlainCell value = isShown ? valueCell(*entry.value, meaning) : operations::nullCell();
        if (secret && entry.source != client::ConfigSource::Default)
            value.text = maskedValue();
        table.rows.append({entry.name,
                           {{entry.name},
                            value,
                            {meaning},
                            {.text = sourceText(entry.source), .json = sourceName(entry.source)},
                            operations::flagCell(client::isSetOn(resource, entry)),
                            operations::flagCell(entry.readOnly),
                            operations::flagCell(secret)}});
    }
    return {.id = u"settings"_s,
            .title = Text::tr("Settings"),
            .table = table,
            .emptyText = Text::tr("Every setting has Kafka's default value.")};
}

} // namespace models::topics
