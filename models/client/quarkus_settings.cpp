#include "models/client/quarkus_settings.h"

#include "models/base/reason.h"
#include "models/client/spring_clients.h"

#include <QRegularExpression>
#include <algorithm>

namespace models::client {

using namespace Qt::StringLiterals;

namespace {

/// MicroProfile Config spells a name like this in the environment.
QString asVariable(const QString& name) {
    static const QRegularExpression kOther(u"[^A-Z0-9]"_s);
    return name.toUpper().replace(kOther, u"_"_s);
}

/// What follows the profile in %dev,test.NAME or _DEV_NAME. For an empty profile, it is a name without a %.
std::optional<QString> nameInProfile(const QString& written, const QString& profile) {
    if (written.startsWith(u'%')) {
        const bool isNamed = written.section(u'.', 0, 0).sliced(1).split(u',').contains(profile);
        return isNamed ? std::optional(written.section(u'.', 1)) : std::nullopt;
    }
    if (profile.isEmpty())
        return written;
    const QString prefix = u'_' + asVariable(profile) + u'_';
    return written.startsWith(prefix) ? std::optional(written.sliced(prefix.size())) : std::nullopt;
}

/// Other programs have settings under kafka. too.
bool isOnlyQuarkus(const Setting& setting) {
    static const QRegularExpression kName(uR"(\A(?:%[\w,-]+|quarkus|mp\.messaging)\.)"_s);
    return setting.name.contains(kName);
}

/// ${HANDLER::CIPHERTEXT} would otherwise pass for a placeholder with a default.
bool hasEncryptedPart(const QString& value) {
    static const QRegularExpression kExpression(uR"(\$\{[\w.-]+::)"_s);
    return value.contains(kExpression);
}

/// The values that count with some profiles.
class QuarkusConfig {
public:
    struct Value {
        Setting setting;
        QString name; ///< It has no profile.
        bool isVariable = false;
    };

    QuarkusConfig(const SettingsDocument& given, const QProcessEnvironment& environment, const SpringSource& source,
                  const QStringList& profiles)
        : m_profiles(QStringList{QString()} + profiles) {
        if (source.path.isEmpty())
            add(given, false);
        for (const auto& file : source.path.isEmpty() ? QList<SpringFile>() : quarkusFiles(source.path, profiles)) {
            if (file.path == source.path)
                add(given, false);
            else
                addFile(file, source);
        }
        SettingsDocument variables;
        for (const auto& name : environment.keys())
            variables.append({name, environment.value(name)});
        add(variables, true);
    }

    /// It is empty if the setting is absent or cleared.
    [[nodiscard]] Result<QString> filled(const QString& variable) const {
        const QString written = values.value(variable).setting.value;
        bool isEncrypted = hasEncryptedPart(written);
        // A file's kafka.bootstrap.servers does not answer ${KAFKA_BOOTSTRAP_SERVERS}.
        const auto valueOf = [this, &isEncrypted](const QString& name) -> std::optional<QString> {
            const Value found = values.value(asVariable(name));
            if (found.setting.value.isEmpty() || !(found.isVariable || found.name == name))
                return std::nullopt;
            isEncrypted = isEncrypted || hasEncryptedPart(found.setting.value);
            return found.setting.value;
        };
        auto value = Placeholders{valueOf}.fill(written);
        if (isEncrypted)
            return fail(ErrorCode::Unsupported, {},
                        Reason::tr("only the application can decrypt this value; write the value itself"));
        return value;
    }

    QMap<QString, Value> values; ///< By asVariable() of the name.
    QStringList otherFiles;
    QList<Error> problems;

private:
    void addFile(const SpringFile& file, const SpringSource& source) {
        const auto documents = source.read(file);
        if (!documents) {
            problems.append(documents.error());
            return;
        }
        otherFiles.append(file.path);
        for (const auto& document : *documents)
            add(document, file.path.endsWith(u"/.env"));
    }

    void add(const SettingsDocument& document, bool areVariables) {
        for (const auto& profile : m_profiles)
            for (const auto& setting : document)
                if (const auto name = nameInProfile(setting.name, profile))
                    addValue({setting, *name, areVariables});
    }

    /// The items of a list are joined with commas.
    void addValue(Value value) {
        static const QRegularExpression kIndex(uR"(\[\d+\]\z)"_s);
        const bool continuesList = value.name.contains(kIndex) && !value.name.endsWith(u"[0]");
        const QString variable = asVariable(value.name.remove(kIndex));
        if (continuesList)
            value.setting.value.prepend(values.value(variable).setting.value + u',');
        values.insert(variable, value);
    }

    const QStringList m_profiles; ///< The common values come first, and each profile overrides those before it.
};

/// Turns the values into the settings of one connection.
class QuarkusClients {
public:
    explicit QuarkusClients(const QuarkusConfig& config)
        : m_config(config) {}

    Result<SettingsText> read() {
        if (!m_config.problems.isEmpty())
            return std::unexpected(m_config.problems.first());
        TRY(refuseIfSet(u"QUARKUS_CONFIG_LOCATIONS"_s));
        // A channel that only the code declares gets these.
        const QStringList common{u"MP_MESSAGING_CONNECTOR_SMALLRYE_KAFKA_"_s, u"KAFKA_"_s};
        addClient(common);
        for (const auto& channel : kafkaChannels()) {
            TRY(refuseIfSet(channel + u"KAFKA_CONFIGURATION"_s));
            addClient(QStringList{channel} + common);
        }
        static const QRegularExpression kOfStreams(uR"(\A(?:QUARKUS_)?KAFKA_STREAMS_)"_s);
        if (!m_config.values.keys().filter(kOfStreams).isEmpty())
            addClient({u"QUARKUS_KAFKA_STREAMS_"_s, u"KAFKA_STREAMS_"_s, u"KAFKA_"_s});

        SettingsText text;
        addEffectiveSettings(text, m_used);
        if (!connectionIn(text).contains(kServersSetting))
            text.problems.append(
                {ErrorCode::Invalid, kServersSetting,
                 Reason::tr("the application names no servers, so it uses Dev Services or localhost:9092")});
        text.unused = unusedNames();
        overrides.removeDuplicates();
        return text;
    }

    QStringList overrides; ///< The variables that read() has used.

private:
    Result<void> refuseIfSet(const QString& variable) const {
        const Setting setting = m_config.values.value(variable).setting;
        if (setting.value.isEmpty())
            return {};
        return fail(ErrorCode::Unsupported, setting.name,
                    Reason::tr("Samsa does not follow this setting, which may override the Kafka settings; use a copy "
                               "of the file that has those settings instead"));
    }

    /// The prefixes of the channels that are enabled and name no other connector.
    QStringList kafkaChannels() const {
        static const QRegularExpression kInFile(uR"(\Amp\.messaging\.(?:incoming|outgoing)\.(?:"[^"]+"|[^.]+)\.)"_s);
        static const QRegularExpression kInVariable(
            uR"(\AMP_MESSAGING_(?:INCOMING|OUTGOING)_.+_(?=(?:CONNECTOR|BOOTSTRAP_SERVERS)\z))"_s);
        QStringList channels;
        for (const auto& value : m_config.values)
            for (const auto* pattern : {&kInFile, &kInVariable})
                if (const auto match = pattern->match(value.name); match.hasMatch())
                    channels.append(asVariable(match.captured()));
        channels.removeDuplicates();
        channels.removeIf([this](const QString& channel) {
            const QString connector = m_config.filled(channel + u"CONNECTOR"_s).value_or(QString());
            return (!connector.isEmpty() && connector != u"smallrye-kafka") ||
                   m_config.filled(channel + u"ENABLED"_s).value_or(QString()) == u"false";
        });
        return channels;
    }

    /// The client takes each setting from the first of the prefixes that has it.
    void addClient(const QStringList& prefixes) {
        QStringList taken;
        for (const auto& prefix : prefixes) {
            for (auto it = m_config.values.lowerBound(prefix);
                 it != m_config.values.cend() && it.key().startsWith(prefix); ++it) {
                const QString name = it.key().sliced(prefix.size()).toLower().replace(u'_', u'.');
                if (!isConnectionSetting(name))
                    continue;
                m_known.append(it.key());
                const auto value = m_config.filled(it.key());
                // An empty algorithm turns the check of host names off.
                if (taken.contains(name) || (value && value->isEmpty() && !name.endsWith(u".algorithm")))
                    continue;
                taken.append(name);
                const Setting& setting = it->setting;
                m_used.append({.setting = {name, {}, setting.line, setting.name, setting.written},
                               .value = value,
                               .scope = prefixes.first()});
                if (it->isVariable)
                    overrides.append(setting.name);
            }
        }
    }

    /// Names that concern Kafka are given in full, and the others by their section.
    QStringList unusedNames() const {
        QStringList names;
        for (auto it = m_config.values.cbegin(); it != m_config.values.cend(); ++it) {
            if (it->isVariable || m_known.contains(it.key()) || !it->name.contains(u'.'))
                continue;
            const bool isOfKafka = it->name.contains(u"kafka") || it->name.endsWith(u".tls-configuration-name");
            names.append(isOfKafka ? it->name : QString(it->name.section(u'.', 0, 0) + u".*"_s));
        }
        return names;
    }

    const QuarkusConfig& m_config;
    QList<SpringSetting> m_used;
    QStringList m_known; ///< The connection settings among the values, also those that are overridden.
};

/// The files of one application.
class QuarkusApplication {
public:
    QuarkusApplication(const QList<SettingsDocument>& documents, const QProcessEnvironment& environment,
                       const SpringSource& source)
        : m_environment(environment)
        , m_source(source) {
        for (const auto& document : documents)
            m_given += document;
    }

    Result<SettingsText> read() const {
        const QString variable = u"QUARKUS_PROFILE"_s;
        const QStringList chosen = TRY(profilesIn(variable, {}));
        if (chosen.isEmpty()) {
            // A packaged application runs with prod, and one under development with dev.
            SettingsText inProd = TRY(readWith({u"prod"_s}));
            const SettingsText inDev = TRY(readWith({u"dev"_s}));
            if (connectionIn(inProd) != connectionIn(inDev))
                return fail(ErrorCode::Invalid, variable,
                            Reason::tr("the profiles dev and prod have different connection settings; choose one with "
                                       "this variable, or with a line such as quarkus.profile=prod"));
            return inProd;
        }
        if (m_source.path.isEmpty() && !namesAnyOf(chosen))
            return fail(
                ErrorCode::Invalid, u"quarkus.profile"_s,
                Reason::tr("the profile %1 may have other settings in a file of its own; give Samsa the path of "
                           "the application's file, or use that profile's settings without activating it")
                    .arg(chosen.join(u", ")));
        SettingsText text = TRY(readWith(chosen));
        text.notes.append(Reason::tr("The settings are those of the Quarkus profile %1.").arg(chosen.join(u", ")));
        return text;
    }

private:
    Result<QStringList> profilesIn(const QString& variable, const QStringList& active) const {
        QString list = TRY(QuarkusConfig(m_given, m_environment, m_source, active).filled(variable));
        return list.remove(u' ').split(u',', Qt::SkipEmptyParts);
    }

    bool namesAnyOf(const QStringList& profiles) const {
        for (const auto& setting : m_given)
            for (const auto& profile : profiles)
                if (nameInProfile(setting.name, profile))
                    return true;
        return false;
    }

    Result<SettingsText> readWith(const QStringList& profiles) const {
        const QStringList parents = TRY(profilesIn(u"QUARKUS_CONFIG_PROFILE_PARENT"_s, profiles));
        const QuarkusConfig config(m_given, m_environment, m_source, parents + profiles);
        QuarkusClients clients(config);
        SettingsText text = TRY(clients.read());
        const QString overrides = clients.overrides.join(u", ");
        if (!overrides.isEmpty() && std::ranges::none_of(m_given, isOnlyQuarkus))
            return fail(ErrorCode::Invalid, overrides,
                        Reason::tr("this overrides the file in Quarkus, but the file may be another program's; unset "
                                   "the variable, or add a line such as quarkus.application.name=shop"));
        if (!overrides.isEmpty())
            text.notes.append(Reason::tr("As in Quarkus, these variables override the file: %1.").arg(overrides));
        if (!config.otherFiles.isEmpty())
            text.notes.append(
                Reason::tr("As in the application, these files count too: %1.").arg(config.otherFiles.join(u", ")));
        return text;
    }

    const QProcessEnvironment& m_environment;
    const SpringSource& m_source;
    SettingsDocument m_given;
};

} // namespace

QString withoutQuarkus(const QString& name) {
    static const QRegularExpression kPrefix(uR"(\A(?:%[\w,-]+\.)?(?:(?:quarkus\.)?kafka(?:-streams)?|)"
                                            uR"(mp\.messaging\.\w+\.(?:"[^"]+"|[^.]+))\.)"_s);
    const auto prefix = kPrefix.match(name);
    const QString rest = name.sliced(prefix.capturedLength()).replace(u'-', u'.');
    return prefix.hasMatch() && isConnectionSetting(rest) ? rest : name;
}

bool mayBeQuarkusYaml(const QString& text) {
    static const QRegularExpression kSection(uR"(^["']?(?:%[\w,-]+|quarkus|kafka|mp)(?:\.[\w.-]+)?["']?:\s)"_s,
                                             QRegularExpression::MultilineOption);
    static const QRegularExpression kProperty(uR"(^[%\w,.-]+[ \t]*=)"_s, QRegularExpression::MultilineOption);
    return text.contains(kSection) && !text.contains(kProperty);
}

bool isQuarkus(const QList<SettingsDocument>& documents) {
    bool hasOwnName = false;
    for (const auto& document : documents) {
        for (const auto& setting : document) {
            if (setting.name.startsWith(u"spring.") || isConnectionSetting(setting.name))
                return false;
            hasOwnName = hasOwnName || isOnlyQuarkus(setting) || withoutQuarkus(setting.name) != setting.name;
        }
    }
    return hasOwnName;
}

SettingsText readQuarkus(const QList<SettingsDocument>& documents, const QProcessEnvironment& environment,
                         const SpringSource& source) {
    const auto text = QuarkusApplication(documents, environment, source).read();
    return text ? *text : SettingsText{.problems = {text.error()}};
}

} // namespace models::client
