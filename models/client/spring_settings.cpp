#include "models/client/spring_settings.h"

#include "models/base/reason.h"
#include "models/client/spring_clients.h"
#include "models/yaml/reader.h"

#include <QMap>
#include <QRegularExpression>
#include <ranges>

namespace models::client {

using namespace Qt::StringLiterals;

namespace {

/// Spring takes bootstrap-servers, bootstrapServers and BOOTSTRAP_SERVERS for the same name.
QString relaxed(const QString& name) {
    return name.toLower().remove(u'-').remove(u'_').remove(u'.');
}

struct KafkaName {
    QString name;
    QString client = {};     ///< "consumer", "producer", "admin" or "streams". It is empty if the name is for all.
    bool isProperty = false; ///< It is under `properties`.
    QString scope = {};      ///< As in SpringSetting.
};

/// It stands for a binder's defaultBrokerPort, which is no setting of Kafka's.
constexpr QLatin1String kBrokerPortName("default-broker-port");

std::optional<KafkaName> binderNameOf(const QString& springName) {
    static const QRegularExpression kName(
        uR"(\A(spring[._]cloud[._]stream[._]kafka[._].+?[._])(?:(brokers)|(default[-_]?broker[-_]?port)|)"
        uR"((?:configuration|(consumer|producer)[-_]?properties)[._\[]+(.+?)\]?)\z)"_s,
        QRegularExpression::CaseInsensitiveOption);
    const auto match = kName.match(springName);
    if (!match.hasMatch())
        return std::nullopt;
    const QString scope = relaxed(match.captured(1));
    if (match.hasCaptured(2))
        return KafkaName{.name = kServersSetting, .scope = scope};
    if (match.hasCaptured(3))
        return KafkaName{.name = kBrokerPortName, .scope = scope};
    QString name = match.captured(5);
    if (springName.startsWith(u"SPRING_"))
        name = name.toLower().replace(u'_', u'.');
    if (!isConnectionSetting(name))
        return std::nullopt;
    return KafkaName{name, match.captured(4).toLower(), true, scope};
}

std::optional<KafkaName> bootNameOf(const QString& springName) {
    static const QRegularExpression kName(
        uR"(\Aspring[._]kafka[._](?:(consumer|producer|admin|streams)[._])?(properties[._\[]+)?(.+?)\]?\z)"_s,
        QRegularExpression::CaseInsensitiveOption);
    static const QStringList kOwnNames{kServersSetting,
                                       u"security.protocol"_s,
                                       u"ssl.protocol"_s,
                                       u"ssl.key.password"_s,
                                       u"ssl.keystore.certificate.chain"_s,
                                       u"ssl.keystore.key"_s,
                                       u"ssl.keystore.location"_s,
                                       u"ssl.keystore.password"_s,
                                       u"ssl.keystore.type"_s,
                                       u"ssl.truststore.certificates"_s,
                                       u"ssl.truststore.location"_s,
                                       u"ssl.truststore.password"_s,
                                       u"ssl.truststore.type"_s};
    const auto match = kName.match(springName);
    if (!match.hasMatch())
        return std::nullopt;
    KafkaName found{match.captured(3), match.captured(1).toLower(), match.hasCaptured(2)};
    if (!found.isProperty) {
        const auto own = std::ranges::find(kOwnNames, relaxed(found.name), relaxed);
        if (own == kOwnNames.end())
            return std::nullopt;
        found.name = *own;
    } else if (springName.startsWith(u"SPRING_")) {
        found.name = found.name.toLower().replace(u'_', u'.');
    }
    if (!found.client.isEmpty() && !isConnectionSetting(found.name))
        return std::nullopt;
    return found;
}

/// A named binder of Spring Cloud Stream has an `environment`, in which all the other names may stand again.
std::optional<KafkaName> kafkaNameOf(const QString& springName) {
    static const QRegularExpression kNamedBinder(
        uR"(\Aspring[._]cloud[._]stream[._]binders[._].+?[._]environment[._])"_s,
        QRegularExpression::CaseInsensitiveOption);
    const QString binder = kNamedBinder.match(springName).captured();
    const QString name = springName.sliced(binder.size());
    auto found = bootNameOf(name);
    if (!found)
        found = binderNameOf(name);
    if (!found || binder.isEmpty())
        return found;
    if (!isConnectionSetting(found->name))
        return std::nullopt;
    found->scope.prepend(relaxed(binder));
    return found;
}

/// Joins servers[0], servers[1] and so on with commas.
SettingsDocument withListsJoined(const SettingsDocument& document) {
    static const QRegularExpression kIndex(uR"((?:\[\d+\]|_\d+_?)\z)"_s);
    SettingsDocument joined;
    QHash<QString, qsizetype> lists;
    for (Setting setting : document) {
        if (!setting.name.startsWith(u"spring", Qt::CaseInsensitive) || !setting.name.contains(kIndex)) {
            joined.append(setting);
        } else if (lists.contains(setting.name.remove(kIndex))) {
            joined[lists.value(setting.name)].value += u',' + setting.value;
        } else {
            lists.insert(setting.name, joined.size());
            joined.append(setting);
        }
    }
    return joined;
}

bool isProfileCondition(const Setting& setting) {
    const QString name = relaxed(setting.name);
    return name == u"springprofiles" || name.startsWith(u"springconfigactivateon");
}

/// The names and signs of a condition such as "dev, test" or "cloud & !(prod | staging)".
QStringList wordsOfCondition(const QString& condition) {
    static const QRegularExpression kWord(uR"([,|&!()]|[^,|&!()\s]+)"_s);
    constexpr qsizetype kWordsMax = 1000; // It limits the depth of takeCondition().
    QStringList words;
    for (const auto& word : kWord.globalMatch(condition))
        words.append(word.captured());
    return words.mid(0, kWordsMax);
}

/// Evaluates and removes the words up to a closing bracket. Spring allows no mix of & and | without brackets.
bool takeCondition(QStringList& words, const QStringList& active) {
    bool holds = false, needsBoth = false, isNegated = false;
    while (!words.isEmpty()) {
        const QString word = words.takeFirst();
        if (word == u")")
            break;
        if (word == u"!") {
            isNegated = !isNegated;
        } else if (word == u"&" || word == u"|" || word == u",") {
            needsBoth = word == u"&";
        } else {
            const bool term = word == u"(" ? takeCondition(words, active) : active.contains(word);
            const bool value = term != std::exchange(isNegated, false);
            holds = needsBoth ? holds && value : holds || value;
        }
    }
    return holds;
}

bool appliesWith(const SettingsDocument& document, const QStringList& active) {
    return std::ranges::all_of(document, [&active](const Setting& setting) {
        QStringList words = isProfileCondition(setting) ? wordsOfCondition(setting.value) : QStringList();
        return words.isEmpty() || takeCondition(words, active);
    });
}

/// The profiles that the document's conditions name.
QStringList profilesOf(const SettingsDocument& document) {
    QStringList profiles;
    for (const auto& setting : document)
        if (isProfileCondition(setting))
            profiles += wordsOfCondition(setting.value);
    profiles.removeIf([](const QString& word) { return QStringView(u",|&!()").contains(word.front()); });
    return profiles;
}

/// Spring names a file as file:PATH or classpath:PATH.
Result<QString> pathOf(QString location) {
    static const QRegularExpression kFile(u"\\Afile:(?://)?"_s);
    if (location.startsWith(u"classpath:"))
        return fail(ErrorCode::Unsupported, {},
                    Reason::tr("only the application can read its classpath; write the path of the file"));
    return location.remove(kFile);
}

/// The settings that count with some profiles.
class Application {
public:
    Application(const QList<SettingsDocument>& documents, const QStringList& active,
                const QProcessEnvironment& environment)
        : m_environment(environment) {
        for (const auto& document : documents)
            if (appliesWith(document, active))
                m_settings += document;
        m_settings.removeIf(isProfileCondition);
        for (qsizetype i = 0; i < m_settings.size(); ++i)
            m_lastPlaces.insert(relaxed(m_settings[i].name), i);
    }

    SettingsText read() {
        QList<SpringSetting> ofClients;
        for (qsizetype i = 0; i < m_settings.size(); ++i) {
            const Setting& setting = m_settings.at(i);
            const auto kafka = kafkaNameOf(setting.name);
            if (!kafka)
                m_text.settings.append(setting);
            else if (kafka->name != kBrokerPortName && m_lastPlaces.value(relaxed(setting.name)) == i)
                ofClients.append({{kafka->name, {}, setting.line, setting.name, setting.written},
                                  isBrokers(setting.name) ? brokersIn(setting) : valueOf(kafka->name, setting.value),
                                  kafka->client,
                                  kafka->isProperty,
                                  kafka->scope});
        }
        addEffectiveSettings(m_text, ofClients);
        m_variables.removeDuplicates();
        if (!m_variables.isEmpty())
            m_text.notes.append(Reason::tr("These values come from the environment: %1.").arg(m_variables.join(u", ")));
        return m_text;
    }

    /// The profiles in a setting such as spring.profiles.active.
    Result<QStringList> profilesIn(const QString& name) {
        const auto written = variable(name);
        return TRY(valueOf({}, written.value_or(QString()))).remove(u' ').split(u',', Qt::SkipEmptyParts);
    }

    /// The locations in a value of spring.config.import.
    Result<QStringList> locationsIn(const QString& written) {
        static const QRegularExpression kSeparator(uR"(\s*[,;]\s*)"_s);
        return TRY(valueOf({}, written)).trimmed().split(kSeparator, Qt::SkipEmptyParts);
    }

private:
    static constexpr QLatin1String kBrokersName{"brokers"};

    static bool isBrokers(const QString& name) { return relaxed(name).endsWith(u"binderbrokers"); }

    /// A binder adds its default port to the hosts that have none. A named binder inherits the common one.
    Result<QString> brokersIn(const Setting& setting) {
        static const QRegularExpression kBareHost(uR"(((?:\A|,)\s*[^,:\s]+)(?=\s*(?:,|\z)))"_s);
        const QString portName = setting.name.chopped(kBrokersName.size()) + kBrokerPortName;
        auto written = variable(portName);
        if (!written)
            written = variable(portName.sliced(portName.lastIndexOf(u"spring", Qt::CaseInsensitive)));
        const QString port = TRY(valueOf({}, written.value_or(u"9092"_s)));
        QString hosts = TRY(valueOf({}, setting.value));
        return hosts.replace(kBareHost, u"\\1:"_s + port.trimmed());
    }

    Result<QString> valueOf(const QString& kafkaName, const QString& written) {
        const QString value = TRY(Placeholders{[this](const QString& name) { return variable(name); }}.fill(written));
        return kafkaName.endsWith(u"store.location") ? pathOf(value) : value;
    }

    std::optional<QString> variable(const QString& name) {
        for (const QString& spelling : {name, name.toUpper().replace(u'.', u'_').remove(u'-')})
            if (m_environment.contains(spelling)) {
                m_variables.append(spelling);
                return m_environment.value(spelling);
            }
        const auto place = m_lastPlaces.constFind(relaxed(name));
        return place == m_lastPlaces.cend() ? std::nullopt : std::optional(m_settings.at(*place).value);
    }

    const QProcessEnvironment& m_environment;
    SettingsDocument m_settings;
    QHash<QString, qsizetype> m_lastPlaces; ///< By relaxed name.
    QStringList m_variables;                ///< Those that the environment has given.
    SettingsText m_text;
};

void flatten(const yaml::Node& node, const QString& name, SettingsDocument& document) {
    for (const auto& entry : node.entries)
        flatten(entry.value, name.isEmpty() ? entry.key : QString(name + u'.' + entry.key), document);
    for (std::size_t i = 0; i < node.items.size(); ++i)
        flatten(node.items[i], name + u'[' + QString::number(i) + u']', document);
    if (node.entries.empty() && node.items.empty() && !name.isEmpty())
        document.append({name, node.scalar, node.line});
}

/// "spring.datasource.*" for spring.datasource.url, and "server.*" for server.port.
QString sectionOf(const QString& name) {
    const QString section = name.section(u'.', 0, name.startsWith(u"spring.") ? 1 : 0);
    return section == name ? name : QString(section + u".*"_s);
}

constexpr QLatin1String kJsonVariable("SPRING_APPLICATION_JSON");

/// What the environment overrides in an application's files. SPRING_APPLICATION_JSON overrides the other variables.
Result<SettingsDocument> overridesIn(const QProcessEnvironment& environment) {
    QStringList names = environment.keys();
    names.sort();
    SettingsDocument overrides;
    for (const auto& name : std::as_const(names))
        overrides.append({name, environment.value(name)});
    if (const QString json = environment.value(kJsonVariable); !json.isEmpty()) {
        const auto root = yaml::read(json);
        if (!root)
            return fail(ErrorCode::Invalid, kJsonVariable, root.error().why);
        flatten(*root, {}, overrides);
    }
    overrides = withListsJoined(overrides);
    overrides.removeIf([](const Setting& setting) {
        const auto kafka = kafkaNameOf(setting.name);
        return !kafka || !isConnectionSetting(kafka->name);
    });
    return overrides;
}

constexpr qsizetype kProfilesMax = 100;
constexpr QLatin1String kProfilesVariable("SPRING_PROFILES_ACTIVE");

/// The profiles that the environment or the documents activate, each followed by the members of its group.
Result<QStringList> activeProfiles(const QList<SettingsDocument>& documents, const QProcessEnvironment& environment) {
    Application common(documents, {}, environment);
    QStringList active = TRY(common.profilesIn(u"spring.profiles.include"_s));
    active += TRY(common.profilesIn(u"spring.profiles.active"_s));
    if (active.isEmpty())
        active = TRY(common.profilesIn(u"spring.profiles.default"_s));
    for (qsizetype i = 0; i < std::min(active.size(), kProfilesMax); ++i) {
        const QStringList members = TRY(common.profilesIn(u"spring.profiles.group."_s + active[i]));
        active = active.first(i + 1) + members + active.sliced(i + 1);
        active.removeDuplicates();
    }
    return active.mid(0, kProfilesMax);
}

constexpr QLatin1String kImportSetting("spring.config.import");

/// The documents of an application's files with some profiles, in the order in which they override each other.
class LoadedFiles {
public:
    LoadedFiles(const QList<SettingsDocument>& given, const SpringSource& source, const QStringList& active,
                const QProcessEnvironment& environment)
        : m_source(source)
        , m_active(active)
        , m_environment(environment) {
        if (source.path.isEmpty())
            addDocuments(given, {});
        for (const auto& file : source.path.isEmpty() ? QList<SpringFile>() : applicationFiles(source.path, active))
            file.path == source.path ? addDocuments(given, file.path) : addFile(file);
    }

    QList<SettingsDocument> documents;
    QStringList otherFiles;
    QList<Error> problems;

private:
    void addFile(const SpringFile& file) {
        if (file.path == m_source.path || otherFiles.contains(file.path))
            return;
        otherFiles.append(file.path);
        if (const auto read = m_source.read(file))
            addDocuments(*read, file.path);
        else
            problems.append(read.error());
    }

    /// What a document imports overrides that document.
    void addDocuments(const QList<SettingsDocument>& added, const QString& path) {
        for (const auto& each : added) {
            const SettingsDocument document = withListsJoined(each);
            documents.append(document);
            for (const auto& setting : document)
                if (relaxed(setting.name) == relaxed(kImportSetting) && appliesWith(document, m_active))
                    if (const auto imported = addImports(setting.value, path); !imported)
                        problems.append({imported.error().code, kImportSetting, imported.error().why});
        }
    }

    Result<void> addImports(const QString& written, const QString& importer) {
        for (const auto& location : TRY(Application(documents, m_active, m_environment).locationsIn(written))) {
            if (importer.isEmpty())
                return fail(ErrorCode::Invalid, {},
                            Reason::tr("the import may override the Kafka settings; give Samsa the path of the "
                                       "application's file, or put those settings in the place of the import"));
            for (const auto& file : TRY(importedFiles(location, importer, m_active)))
                addFile(file);
        }
        return {};
    }

    const SpringSource& m_source;
    const QStringList m_active;
    const QProcessEnvironment& m_environment;
};

/// With one of these variables, the application reads other files than those that Samsa finds.
Result<void> checkFilesAreUsual(const QProcessEnvironment& environment) {
    static const QRegularExpression kName(uR"(\Aspringconfig(?:import|name|(?:additional)?location)\z)"_s);
    for (const auto& name : environment.keys())
        if (relaxed(name).contains(kName))
            return fail(ErrorCode::Unsupported, name,
                        Reason::tr("Samsa does not follow this variable; unset it, and name the file that has the "
                                   "Kafka settings"));
    return {};
}

/// The files of one application.
class ApplicationFiles {
public:
    ApplicationFiles(const QList<SettingsDocument>& documents, const QProcessEnvironment& environment,
                     const SpringSource& source)
        : m_environment(environment)
        , m_source(source) {
        for (const auto& document : documents)
            m_documents.append(withListsJoined(document));
    }

    Result<SettingsText> read() {
        // Java's files and .env files come here too, and Spring's variables do not override those.
        const auto isSprings = [](const Setting& setting) { return setting.name.startsWith(u"spring."); };
        if (std::ranges::none_of(m_documents | std::views::join, isSprings))
            return Application(m_documents, {}, m_environment).read();
        TRY(checkFilesAreUsual(m_environment));
        m_overrides = TRY(overridesIn(m_environment));
        const LoadedFiles common = load({});
        for (const auto& document : common.documents)
            m_profiles += profilesOf(document);
        m_profiles.removeDuplicates();
        QStringList active = TRY(activeProfiles(common.documents, m_environment));
        const auto choices = connectionsByProfile();
        const bool areAlike = m_profiles.size() <= kProfilesMax &&
                              std::ranges::all_of(choices, [&](const auto& each) { return each == choices.first(); });
        if (active.isEmpty() && !areAlike)
            return fail(ErrorCode::Invalid, kProfilesVariable,
                        Reason::tr("the profiles %1 have different connection settings; set this variable to one of "
                                   "them, or remove the others from the text")
                            .arg(choices.keys().join(u", ")));
        const bool isChosen = !active.isEmpty();
        if (isChosen)
            TRY(checkAreKnown(active, areAlike));
        else
            active = {choices.isEmpty() || choices.contains(m_profiles.first()) ? m_profiles.first()
                                                                                : choices.firstKey()};
        SettingsText text = readWith(active);
        if (!choices.isEmpty() && connectionIn(text).isEmpty())
            return fail(ErrorCode::Invalid, kProfilesVariable,
                        Reason::tr("the file has no Kafka settings for %1, only for %2")
                            .arg(active.join(u", "), choices.keys().join(u", ")));
        if (isChosen || m_profiles.size() > 1)
            text.notes.append(Reason::tr("The settings are those of the profile %1.").arg(active.join(u", ")));
        if (!m_overrides.isEmpty())
            text.notes.append(overridesNote());
        return text;
    }

private:
    QString overridesNote() const {
        QStringList variables;
        for (const auto& setting : m_overrides)
            variables.append(setting.name.startsWith(u"spring.") ? kJsonVariable : setting.name);
        variables.removeDuplicates();
        return Reason::tr("As in the application, these variables override the file: %1.").arg(variables.join(u", "));
    }

    LoadedFiles load(const QStringList& active) const { return {m_documents, m_source, active, m_environment}; }

    SettingsText readWith(const QStringList& active) const {
        LoadedFiles files = load(active);
        if (!files.problems.isEmpty())
            return {.problems = files.problems};
        files.documents.append(m_overrides);
        SettingsText text = Application(files.documents, active, m_environment).read();
        if (!files.otherFiles.isEmpty())
            text.notes.append(
                Reason::tr("As in the application, these files count too: %1.").arg(files.otherFiles.join(u", ")));
        return text;
    }

    /// It has only the profiles that the text names and that lead to a connection.
    QMap<QString, QMap<QString, QString>> connectionsByProfile() const {
        QMap<QString, QMap<QString, QString>> connections;
        for (const auto& profile : m_profiles.mid(0, kProfilesMax))
            if (const auto connection = connectionIn(readWith({profile})); !connection.isEmpty())
                connections.insert(profile, connection);
        return connections;
    }

    /// An active profile without any settings may be misspelled, or have a file that Samsa cannot see.
    Result<void> checkAreKnown(const QStringList& active, bool areAlike) const {
        for (const auto& profile : active)
            if (m_profiles.contains(profile) || load({profile}).otherFiles != load({}).otherFiles)
                return {};
        if (!areAlike)
            return fail(ErrorCode::Invalid, kProfilesVariable,
                        Reason::tr("the file has no Kafka settings for %1, only for %2")
                            .arg(active.join(u", "), m_profiles.join(u", ")));
        if (!m_source.path.isEmpty() || m_profiles.size() > 1)
            return {};
        return fail(ErrorCode::Invalid, u"spring.profiles.active"_s,
                    Reason::tr("the profile %1 may have other settings in a file of its own; give Samsa the path of "
                               "the application's file, or use that profile's settings without activating it")
                        .arg(active.join(u", ")));
    }

    const QProcessEnvironment& m_environment;
    const SpringSource& m_source;
    QList<SettingsDocument> m_documents;
    QStringList m_profiles{u"default"_s}; ///< Those that conditions name, after the one that counts if none is active.
    SettingsDocument m_overrides;
};

} // namespace

QString withoutSpring(const QString& name) {
    const auto kafka = kafkaNameOf(name);
    return kafka ? kafka->name : name;
}

bool isSpringYaml(const QString& text) {
    // Java's files allow "name: value" too, so it takes nesting, quotes or brackets to make a text YAML.
    static const QRegularExpression kYaml(
        uR"(^[ \t]*["']?spring[\w.-]*["']?:(?:[ \t]+["'\[{]|[ \t]*(?:#.*)?\n(?:[ \t]*(?:#.*)?\n)*+(?:[ \t]|- )))"_s,
        QRegularExpression::MultilineOption);
    static const QRegularExpression kProperty(uR"(^[\w.-]+[ \t]*=)"_s, QRegularExpression::MultilineOption);
    return text.contains(kYaml) && !text.contains(kProperty);
}

Result<QList<SettingsDocument>> yamlDocuments(const QString& text) {
    static const QRegularExpression kSeparator(uR"(^---(?=[ \t]*(?:#.*)?$))"_s, QRegularExpression::MultilineOption);
    // Maven replaces @project.version@ when it builds, and YAML does not allow it before that.
    static const QRegularExpression kMavenProperty(uR"(: +(@[\w.-]+@)(?= *$))"_s, QRegularExpression::MultilineOption);
    QList<SettingsDocument> documents;
    QString earlierLines;
    for (const QString& part : QString(text).replace(kMavenProperty, u": '\\1'"_s).split(kSeparator)) {
        const auto root = yaml::read(earlierLines + part);
        if (!root)
            return fail(ErrorCode::Invalid, u"YAML"_s, root.error().why);
        flatten(*root, {}, documents.emplaceBack());
        earlierLines += QString(part.count(u'\n'), u'\n');
    }
    return documents;
}

SettingsText readSpringYaml(const QString& text, const QProcessEnvironment& environment, const SpringSource& source) {
    const auto documents = yamlDocuments(text);
    if (!documents)
        return {.problems = {documents.error()}};
    SettingsText read = readSpring(*documents, environment, source);
    QStringList sections;
    read.settings.removeIf([&sections](const Setting& setting) {
        const bool isOther = setting.nameInFile.isEmpty() && !setting.name.startsWith(u"spring.kafka.") &&
                             !setting.name.startsWith(u"spring.cloud.stream.kafka.");
        if (isOther)
            sections.append(sectionOf(setting.name));
        return isOther;
    });
    read.unused += sections;
    return read;
}

SettingsText readSpring(const QList<SettingsDocument>& documents, const QProcessEnvironment& environment,
                        const SpringSource& source) {
    const auto text = ApplicationFiles(documents, environment, source).read();
    return text ? *text : SettingsText{.problems = {text.error()}};
}

} // namespace models::client
