#include "models/client/env_settings.h"

#include "models/base/reason.h"
#include "models/client/client_config.h"
#include "models/client/server_prefixes.h"
#include "models/client/spring_settings.h"

#include <QRegularExpression>

namespace models::client {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kValueLengthMax = 1 << 20;

struct Variable {
    QString name; ///< Empty for a line that is no assignment.
    Result<QString> value;
    int line = 0;
    bool hadComment = false; ///< Its value has no quotes, and ended at a #.
};

/// Reads the lines as a shell and the dotenv libraries do.
class VariableReader {
public:
    VariableReader(const QString& text, const QProcessEnvironment& environment)
        : m_environment(environment) {
        static const QRegularExpression kLine(uR"re([ \t]*(?:(?:export[ \t]+)?([A-Za-z_]\w*)[ \t]*=)re"
                                              uR"re((?:[ \t]*(?:'((?:[^']++|'\\'')*+)'|"((?:[^"\\]++|\\[\s\S])*+)"))re"
                                              uR"re([ \t]*(?:#.*)?(?=\n|\z)|(.*))|(.*))\n?)re"_s);
        int line = 1;
        for (const auto& match : kLine.globalMatch(text)) {
            if (match.hasCaptured(1))
                add(match, line);
            else if (match.capturedLength(5) > 0 && !match.capturedView(5).startsWith(u'#'))
                variables.append({{}, QString(), line});
            line += static_cast<int>(match.capturedView().count(u'\n'));
        }
    }

    QList<Variable> variables;                   ///< An assignment replaces an earlier one to the same name.
    QHash<QString, QStringList> fromEnvironment; ///< For each variable, those of the environment that it has used.

private:
    void add(const QRegularExpressionMatch& match, int line) {
        Variable variable{match.captured(1), QString(), line};
        if (match.hasCaptured(2)) {
            variable.value = match.captured(2).replace(u"'\\''"_s, u"'"_s);
        } else if (match.hasCaptured(3)) {
            variable.value = fillQuoted(variable.name, match.captured(3));
        } else {
            const QString value = match.captured(4);
            const QString bare = withoutComment(value).trimmed();
            variable.hadComment = bare != value.trimmed();
            if (bare.startsWith(u'"') || bare.startsWith(u'\''))
                variable.value =
                    fail(ErrorCode::Invalid, {}, Reason::tr("the quotes in line %1 do not match").arg(line));
            else
                variable.value = fill(variable.name, bare);
        }
        if (variable.value && variable.value->size() > kValueLengthMax)
            variable.value = fail(ErrorCode::Invalid, {}, Reason::tr("the value is too long"));
        if (m_places.contains(variable.name)) {
            variables[m_places.value(variable.name)] = variable;
        } else {
            m_places.insert(variable.name, variables.size());
            variables.append(variable);
        }
    }

    /// A # starts a comment after a space, but not within the quotes of a JAAS line.
    static QString withoutComment(const QString& value) {
        static const QRegularExpression kPart(uR"("[^"]*"|'[^']*'|([ \t]#))"_s);
        for (const auto& part : kPart.globalMatch(value))
            if (part.hasCaptured(1))
                return value.first(part.capturedStart());
        return value;
    }

    Result<QString> fillQuoted(const QString& owner, const QString& quoted) {
        static const QRegularExpression kEscape(uR"(\\(["\\$n]))"_s);
        QString value;
        qsizetype at = 0;
        for (const auto& escape : kEscape.globalMatch(quoted)) {
            value += TRY(fill(owner, quoted.sliced(at, escape.capturedStart() - at)));
            value += escape.captured(1) == u"n" ? u"\n"_s : escape.captured(1);
            at = escape.capturedEnd();
        }
        return QString(value + TRY(fill(owner, quoted.sliced(at))));
    }

    /// $NAME without braces counts only as a whole value, and for a variable of the file, as passwords have $ too.
    Result<QString> fill(const QString& owner, const QString& text) {
        const auto valueOf = [&](const QString& name) -> std::optional<QString> {
            if (m_places.contains(name)) {
                const auto& value = variables.at(m_places.value(name)).value;
                fromEnvironment[owner] = QStringList(fromEnvironment.value(owner) + fromEnvironment.value(name));
                fromEnvironment[owner].removeDuplicates();
                return value ? std::optional(*value) : std::nullopt;
            }
            if (!m_environment.contains(name))
                return std::nullopt;
            fromEnvironment[owner].append(name);
            return m_environment.value(name);
        };
        const bool isBareName = text.startsWith(u'$') && m_places.contains(text.sliced(1));
        return Placeholders{valueOf, true}.fill(isBareName ? u"${%1}"_s.arg(text.sliced(1)) : text);
    }

    const QProcessEnvironment& m_environment;
    QHash<QString, qsizetype> m_places;
};

constexpr QLatin1String kRegistryUser("registry user"), kRegistryPassword("registry password");
constexpr QLatin1String kHost("host"), kPort("port");

/// The setting that a variable means after its application's prefix, or nothing. kRegistryUser, kHost and the like are
/// halves of a setting.
QString settingOf(QString name) {
    const auto whole = [](const char16_t* pattern) {
        return QRegularExpression(QRegularExpression::anchoredPattern(QStringView(pattern)));
    };
    static const std::pair<QRegularExpression, QString> kSpellings[]{
        {whole(u"(KAFKA_)?BOOTSTRAP_?SERVERS?|(KAFKA|REDPANDA)_(BOOTSTRAP|BROKERS?|BROKER_LIST|SERVERS?|HOSTS)|"
               u"KAFKA_(BOOTSTRAP_|BROKER_)?(URLS?|ADDRESS(ES)?)"),
         kServersSetting},
        {whole(u"KAFKA_HOST"), kHost},
        {whole(u"KAFKA_PORT"), kPort},
        {whole(u"(KAFKA_|(KAFKA_)?SASL_(PLAIN_)?)USER(NAME)?|KAFKA_API_KEY"), u"sasl.username"_s},
        {whole(u"(KAFKA_|(KAFKA_)?SASL_(PLAIN_)?)PASSWORD|KAFKA_API_SECRET"), u"sasl.password"_s},
        {whole(u"(KAFKA_)?SASL_MECHANISMS?"), u"sasl.mechanism"_s},
        {whole(u"KAFKA_(SSL_)?CA_?(FILE|LOCATION|PATH)"), u"ssl.ca.location"_s},
        {whole(u"KAFKA_SSL_CERT_?FILE"), u"ssl.certificate.location"_s},
        {whole(u"KAFKA_SSL_KEY_?FILE"), u"ssl.key.location"_s},
        {whole(u"(KAFKA_)?SCHEMA_REGISTRY(_URLS?)?"), u"schema.registry.url"_s},
        {whole(u"(KAFKA_)?SCHEMA_REGISTRY_(USER(NAME)?|API_KEY)"), kRegistryUser},
        {whole(u"(KAFKA_)?SCHEMA_REGISTRY_(PASSWORD|API_SECRET)"), kRegistryPassword}};
    for (const auto& [pattern, setting] : kSpellings)
        if (name.contains(pattern))
            return setting;
    // Without KAFKA_, a name such as SSL_KEY_PASSWORD may belong to anything.
    static const QRegularExpression kOfKafka(u"\\A(?:KAFKA_|(?=SECURITY_PROTOCOL\\z|SASL_|SCHEMA_REGISTRY_))"_s);
    if (!name.contains(kOfKafka))
        return {};
    const QString dotted = name.remove(kOfKafka).toLower().replace(u'_', u'.');
    return isConnectionSetting(dotted) ? dotted : QString();
}

/// "SHOP_" if the only servers are in SHOP_KAFKA_BROKERS. Servers without a prefix take precedence.
Result<QString> applicationPrefix(const QList<Variable>& variables) {
    QStringList prefixes, names;
    for (const auto& variable : variables) {
        const QString name = variable.name.toUpper();
        const QString prefix = name.first(std::max<qsizetype>(0, name.indexOf(u"KAFKA_")));
        if (settingOf(name.sliced(prefix.size())) != kServersSetting && withoutSpring(name) != kServersSetting)
            continue;
        if (prefix.isEmpty() || prefix == u"SPRING_" || withoutSpring(name) != name)
            return QString();
        prefixes.append(prefix);
        names.append(variable.name);
    }
    prefixes.removeDuplicates();
    if (prefixes.size() > 1)
        return fail(ErrorCode::Invalid, names.join(u", "),
                    Reason::tr("these belong to different clusters; keep only the variables of one"));
    return prefixes.value(0);
}

/// A line of a key or a password may look like an assignment too.
QString shownName(const Variable& variable) {
    static const QRegularExpression kName(u"\\A(?:[A-Z][A-Z0-9]*(?:_+[A-Z0-9]+)+|[a-z]+(?:_[a-z]+)+|[A-Z]{1,12})\\z"_s);
    return variable.name.contains(kName) ? variable.name : Attempt::tr("line %1").arg(variable.line);
}

/// Makes one list of the settings of all spellings, and joins halves.
class Merger {
public:
    explicit Merger(SettingsText& text)
        : m_text(text) {}

    void run() {
        QStringList contradicted;
        for (const auto& setting : std::exchange(m_text.settings, {})) {
            const auto earlier = m_byName.constFind(setting.name);
            if (earlier == m_byName.cend()) {
                m_byName.insert(setting.name, setting);
            } else if (earlier->value != setting.value) {
                contradicted.append(setting.name);
                m_text.problems.append({ErrorCode::Invalid, setting.name,
                                        Reason::tr("%1 and %2 differ; keep only one of them")
                                            .arg(earlier->nameInFile, setting.nameInFile)});
            }
        }
        for (const auto& name : std::as_const(contradicted))
            m_byName.remove(name);
        if (m_byName.value(kHost).value.contains(u':') && !m_byName.contains(kServersSetting))
            add(kServersSetting, m_byName.take(kHost));
        join(kHost, kPort, kServersSetting);
        join(kRegistryUser, kRegistryPassword, u"basic.auth.user.info"_s);
        findProtocol();
        m_text.settings = m_byName.values();
    }

private:
    void add(const QString& name, Setting setting) {
        setting.name = name;
        m_byName.insert(name, setting);
    }

    void join(const QString& firstHalf, const QString& secondHalf, const QString& name) {
        if (m_byName.contains(firstHalf) && m_byName.contains(secondHalf) && !m_byName.contains(name)) {
            Setting whole = m_byName.take(firstHalf);
            whole.value += u':' + m_byName.take(secondHalf).value;
            add(name, whole);
        }
        for (const auto& half : {firstHalf, secondHalf})
            if (m_byName.contains(half))
                m_text.unused.append(m_byName.take(half).nameInFile);
    }

    void findProtocol() {
        const QString name = u"security.protocol"_s;
        if (m_byName.contains(name) || namesProtocol(m_byName.value(kServersSetting).value))
            return;
        if (m_byName.contains(u"sasl.password"_s) || m_byName.contains(u"sasl.jaas.config"_s))
            m_text.problems.append({ErrorCode::Invalid, name,
                                    Reason::tr("there is a login, but no protocol for it; add a line such as "
                                               "KAFKA_SECURITY_PROTOCOL=SASL_SSL")});
    }

    SettingsText& m_text;
    QMap<QString, Setting> m_byName;
};

bool isLocalAddress(const Setting& setting) {
    static const QRegularExpression kLocal(uR"(\A(?:(?:https?://)?(?:localhost|127\.0\.0\.1):\d+(?:,|\z))+\z)"_s);
    return (setting.name == kServersSetting || setting.name == u"schema.registry.url") &&
           setting.value.contains(kLocal);
}

} // namespace

bool isEnvText(const QString& text) {
    static const QRegularExpression kVariable(uR"(^[ \t]*(?:export[ \t]+)?(?:[A-Z][A-Z0-9_]*|kafka_\w+)[ \t]*=)"_s,
                                              QRegularExpression::MultilineOption);
    static const QRegularExpression kProperty(uR"(^[ \t]*[a-z]+(?:\.[\w\[\]-]+)++(?:[ \t]*[=:]|[ \t]+\S+$))"_s,
                                              QRegularExpression::MultilineOption);
    static const QRegularExpression kKafkaVariable(uR"(^[ \t]*(?:export[ \t]+)?\w*KAFKA_\w+[ \t]*=)"_s,
                                                   QRegularExpression::MultilineOption);
    static const QRegularExpression kKafkaProperty(
        uR"(^[ \t]*(?:bootstrap|metadata\.broker|security|sasl|ssl|schema\.registry|spring\.kafka)\.)"_s,
        QRegularExpression::MultilineOption);
    // A .env file may have names with dots too, or a line of a long value that looks like one.
    if (text.contains(kKafkaVariable) && !text.contains(kKafkaProperty))
        return true;
    return text.contains(kVariable) && !text.contains(kProperty);
}

QMap<QString, QString> variablesIn(const QString& text) {
    const QProcessEnvironment none;
    const VariableReader reader(text, none);
    QMap<QString, QString> values;
    for (const auto& variable : reader.variables)
        if (variable.value && !variable.name.isEmpty())
            values.insert(variable.name, variable.value->trimmed());
    return values;
}

EnvSettings readEnv(const QString& text, const QProcessEnvironment& environment) {
    const QString loginVariable = u"KAFKA_CLIENT_PROPERTIES"_s;
    const VariableReader reader(text, environment);
    const auto prefix = applicationPrefix(reader.variables);
    if (!prefix)
        return {{.problems = {prefix.error()}}};
    SettingsText own;
    SettingsDocument ofSpring;
    QStringList fromEnvironment;
    QString loginFile;
    for (const auto& variable : reader.variables) {
        const QString name = variable.name.toUpper();
        const bool isOfSpring = withoutSpring(name) != name;
        const QString setting =
            isOfSpring ? withoutSpring(name) : settingOf(name.startsWith(*prefix) ? name.sliced(prefix->size()) : name);
        const bool isEmpty = variable.value && variable.value->isEmpty() && !setting.endsWith(u".algorithm");
        if (name == loginVariable)
            loginFile = variable.value.value_or(QString());
        if (setting.isEmpty() || isEmpty) {
            own.unused.append(shownName(variable));
            continue;
        }
        fromEnvironment += reader.fromEnvironment.value(variable.name);
        if (variable.hadComment && ClientConfig::isSecretName(setting))
            own.notes.append(Reason::tr("The value of %1 ends before its #. If the rest belongs to it, add quotes.")
                                 .arg(variable.name));
        if (isOfSpring && variable.value)
            ofSpring.append({name, *variable.value, variable.line});
        else
            addFilled(own, {setting, {}, variable.line, variable.name}, variable.value);
    }
    SettingsText all = readSpring({ofSpring}, environment);
    all.settings += own.settings;
    all.unused += own.unused;
    all.problems += own.problems;
    all.notes += own.notes;
    fromEnvironment.removeDuplicates();
    if (!fromEnvironment.isEmpty())
        all.notes.append(Reason::tr("These values come from the environment: %1.").arg(fromEnvironment.join(u", ")));
    Merger(all).run();
    std::ranges::stable_partition(all.unused, [](const QString& name) { return name.contains(u"KAFKA"); });
    if (loginFile.isEmpty() || all.settings.isEmpty() || !std::ranges::all_of(all.settings, isLocalAddress))
        return {all};
    all.unused.removeAll(loginVariable);
    return {all, loginFile};
}

} // namespace models::client
