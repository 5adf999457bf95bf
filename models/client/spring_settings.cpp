#include "models/client/spring_settings.h"

#include "models/base/reason.h"
#include "models/yaml/reader.h"

#include <QMap>
#include <QRegularExpression>

namespace models::client {

using namespace Qt::StringLiterals;

namespace {

/// Spring takes bootstrap-servers, bootstrapServers and BOOTSTRAP_SERVERS for the same name.
QString relaxed(const QString& name) {
    return name.toLower().remove(u'-').remove(u'_').remove(u'.');
}

struct KafkaName {
    QString name;
    bool isOfOneClient = false; ///< It is only for the consumer, the producer, the admin client or Streams.
};

std::optional<KafkaName> kafkaNameOf(const QString& springName) {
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
    KafkaName found{match.captured(3), match.hasCaptured(1)};
    if (!match.hasCaptured(2)) {
        const auto own = std::ranges::find(kOwnNames, relaxed(found.name), relaxed);
        if (own == kOwnNames.end())
            return std::nullopt;
        found.name = *own;
    } else if (springName.startsWith(u"SPRING_")) {
        found.name = found.name.toLower().replace(u'_', u'.');
    }
    if (found.isOfOneClient && !isConnectionSetting(found.name))
        return std::nullopt;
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
        SettingsText ofClients;
        for (qsizetype i = 0; i < m_settings.size(); ++i) {
            const Setting& setting = m_settings.at(i);
            const auto kafka = kafkaNameOf(setting.name);
            if (!kafka)
                m_text.settings.append(setting);
            else if (m_lastPlaces.value(relaxed(setting.name)) == i)
                addFilled(kafka->isOfOneClient ? ofClients : m_text,
                          {kafka->name, {}, setting.line, setting.name, setting.written},
                          valueOf(kafka->name, setting.value));
        }
        addClientSettings(ofClients);
        m_variables.removeDuplicates();
        if (!m_variables.isEmpty())
            m_text.notes.append(Reason::tr("These values come from the environment: %1.").arg(m_variables.join(u", ")));
        return m_text;
    }

private:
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

    /// The setting of one client counts if there is no common one, and the other clients do not contradict it.
    void addClientSettings(const SettingsText& ofClients) {
        QHash<QString, QString> common;
        for (const auto& setting : std::as_const(m_text.settings))
            common.insert(setting.name, setting.value);
        QMap<QString, QList<Setting>> byName;
        for (const auto& setting : ofClients.settings)
            if (!common.contains(setting.name))
                byName[setting.name].append(setting);
            else if (common.value(setting.name) != setting.value)
                m_text.unused.append(setting.nameInFile);
        for (const auto& settings : std::as_const(byName)) {
            const Setting& first = settings.first();
            const auto other =
                std::ranges::find_if(settings, [&first](const Setting& each) { return each.value != first.value; });
            if (other == settings.end())
                m_text.settings.append(first);
            else
                m_text.problems.append(
                    {ErrorCode::Invalid, first.name,
                     Reason::tr("%1 and %2 differ; keep only one of them").arg(first.nameInFile, other->nameInFile)});
        }
        for (const auto& problem : ofClients.problems)
            if (!common.contains(problem.what))
                m_text.problems.append(problem);
        m_text.notes += ofClients.notes;
    }

    const QProcessEnvironment& m_environment;
    SettingsDocument m_settings;
    QHash<QString, qsizetype> m_lastPlaces; ///< By relaxed name.
    QStringList m_variables;                ///< Those that the environment has given.
    SettingsText m_text;
};

/// Two profiles with the same result need no choice.
QMap<QString, QString> connectionIn(const SettingsText& text) {
    QMap<QString, QString> connection;
    for (const auto& setting : text.settings)
        if (isConnectionSetting(setting.name))
            connection.insert(setting.name, setting.value);
    for (const auto& problem : text.problems)
        connection.insert(problem.what, problem.why);
    return connection;
}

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

SettingsText refusal(const QString& what, const QString& why) {
    return {.problems = {{ErrorCode::Invalid, what, why}}};
}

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

SettingsText readSpringYaml(const QString& text, const QProcessEnvironment& environment) {
    static const QRegularExpression kSeparator(uR"(^---(?=[ \t]*(?:#.*)?$))"_s, QRegularExpression::MultilineOption);
    // Maven replaces @project.version@ when it builds, and YAML does not allow it before that.
    static const QRegularExpression kMavenProperty(uR"(: +(@[\w.-]+@)(?= *$))"_s, QRegularExpression::MultilineOption);
    QList<SettingsDocument> documents;
    QString earlierLines;
    for (const QString& part : QString(text).replace(kMavenProperty, u": '\\1'"_s).split(kSeparator)) {
        const auto root = yaml::read(earlierLines + part);
        if (!root)
            return refusal(u"YAML"_s, root.error().why);
        flatten(*root, {}, documents.emplaceBack());
        earlierLines += QString(part.count(u'\n'), u'\n');
    }
    SettingsText read = readSpring(documents, environment);
    QStringList sections;
    read.settings.removeIf([&sections](const Setting& setting) {
        const bool isOther = setting.nameInFile.isEmpty() && !setting.name.startsWith(u"spring.kafka.");
        if (isOther)
            sections.append(sectionOf(setting.name));
        return isOther;
    });
    read.unused += sections;
    return read;
}

SettingsText readSpring(const QList<SettingsDocument>& documents, const QProcessEnvironment& environment) {
    constexpr qsizetype kProfilesMax = 100;
    const QString variable = u"SPRING_PROFILES_ACTIVE"_s, none = u"default"_s;
    QList<SettingsDocument> joined;
    QStringList profiles{none};
    for (const auto& document : documents)
        profiles += profilesOf(joined.emplaceBack(withListsJoined(document)));
    profiles.removeDuplicates();
    const auto readWith = [&](const QStringList& active) { return Application(joined, active, environment).read(); };

    QStringList choices;
    QList<QMap<QString, QString>> connections;
    for (const auto& profile : profiles.mid(0, kProfilesMax))
        if (const auto connection = connectionIn(readWith({profile})); !connection.isEmpty()) {
            choices.append(profile);
            connections.append(connection);
        }
    const QStringList named = environment.value(variable).remove(u' ').split(u',', Qt::SkipEmptyParts);
    const bool needsChoice =
        profiles.size() > kProfilesMax || connections.count(connections.value(0)) < connections.size();
    if (needsChoice && std::ranges::none_of(named, [&choices](const QString& each) { return choices.contains(each); }))
        return refusal(variable, Reason::tr("the profiles %1 have different connection settings; set this variable to "
                                            "one of them, or remove the others from the text")
                                     .arg(choices.join(u", ")));
    const QStringList active = named.isEmpty() ? QStringList{choices.value(0, none)} : named;
    SettingsText read = readWith(active);
    if (!choices.isEmpty() && connectionIn(read).isEmpty())
        return refusal(variable, Reason::tr("the file has no Kafka settings for %1, only for %2")
                                     .arg(active.join(u", "), choices.join(u", ")));
    if (profiles.size() > 1)
        read.notes.append(Reason::tr("The settings are those of the profile %1.").arg(active.join(u", ")));
    return read;
}

} // namespace models::client
