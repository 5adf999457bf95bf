#include "models/client/properties_file.h"

#include "embedded-broker/base/jaas.h"
#include "embedded-broker/base/java_properties.h"
#include "models/base/engine_errors.h"
#include "models/base/file_text.h"
#include "models/base/reason.h"
#include "models/client/env_settings.h"
#include "models/client/google_settings.h"
#include "models/client/key_store.h"
#include "models/client/native.h"
#include "models/client/platform_settings.h"
#include "models/client/quarkus_settings.h"
#include "models/client/registry_settings.h"
#include "models/client/route_settings.h"
#include "models/client/server_prefixes.h"
#include "models/client/spring_settings.h"
#include "models/client/token_settings.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>
#include <QUrl>

namespace models::client {
namespace {

constexpr qint64 kFileBytesMax = 1 << 20;

QString text(const std::string& utf8) {
    return QString::fromStdString(utf8);
}

/// Names that only librdkafka has. Its files know no escapes: a backslash in a password is one.
bool isLibrdkafkas(const QString& name) {
    static const QStringList all{QStringLiteral("sasl.username"),
                                 QStringLiteral("sasl.password"),
                                 QStringLiteral("ssl.ca.location"),
                                 QStringLiteral("ssl.ca.pem"),
                                 QStringLiteral("https.ca.location"),
                                 QStringLiteral("https.ca.pem"),
                                 QStringLiteral("ssl.certificate.location"),
                                 QStringLiteral("ssl.certificate.pem"),
                                 QStringLiteral("ssl.key.location"),
                                 QStringLiteral("ssl.key.pem"),
                                 QStringLiteral("sasl.oauthbearer.client.id"),
                                 QStringLiteral("sasl.oauthbearer.client.secret"),
                                 QStringLiteral("sasl.kerberos.keytab")};
    return all.contains(name);
}

/// Such as C:\certs\client.p12, whose backslashes cannot be meant as escapes.
bool isWindowsPath(const QString& name, const QString& written) {
    static const QRegularExpression drive(QStringLiteral(R"(\A[A-Za-z]:\\[^\\])"));
    return name.endsWith(QLatin1String(".location")) && written.contains(drive);
}

/// Java has no comments at the end of a line, but people write them. A secret keeps its #, as it does in Java. In a
/// name or a path, the # must have a space on both sides.
QString withoutComment(const QString& name, const QString& value, const QString& written) {
    static const QRegularExpression comment(QStringLiteral(R"(\s#|\A#\s)"));
    static const QRegularExpression spacedComment(QStringLiteral(R"((?:\A|\s)#(?:\s|\z))"));
    static const QRegularExpression freeText(QStringLiteral(R"(\.(?:username|principal|id|location|keytab)\z)"));
    const auto& start = name.contains(freeText) ? spacedComment : comment;
    if (ClientConfig::isSecretName(name) || !written.contains(start) || QFileInfo::exists(value))
        return value;
    return value.left(value.indexOf(start));
}

bool isKnown(const QString& name) {
    return name == kServersSetting || isServiceSetting(name) || isPlatformSetting(name) ||
           native::judge(name, {}) != native::PropertyValidity::Unknown;
}

QList<SettingsDocument> javaDocuments(const QString& from, SettingsText& unreadable) {
    static const QRegularExpression springSeparator(QStringLiteral("^[#!]---$"), QRegularExpression::MultilineOption);
    QList<SettingsDocument> documents;
    int earlierLines = 0;
    for (const QString& part : from.split(springSeparator)) {
        auto& document = documents.emplaceBack();
        for (const auto& property : broker::readJavaProperties(part.toStdString())) {
            const QString ownName = text(property.name).trimmed(), name = withoutQuarkus(withoutSpring(ownName));
            const QString written = text(property.written);
            const int line = earlierLines + property.line;
            const bool isVerbatim = isLibrdkafkas(name) || isWindowsPath(name, written);
            const QString value = isVerbatim ? written : text(property.value);
            if (!property.separated && !isKnown(name))
                unreadable.unused.append(Attempt::tr("line %1").arg(line));
            else if (!property.valid && !isVerbatim)
                unreadable.problems.append(
                    {ErrorCode::Invalid, name,
                     Reason::tr("line %1 has a \\u without four hexadecimal digits after it; write a backslash as \\\\")
                         .arg(line)});
            else
                document.append({ownName, withoutComment(name, value, written).trimmed(), line, {}, written});
        }
        earlierLines += static_cast<int>(part.count(u'\n'));
    }
    return documents;
}

SettingsText readJava(const QString& from, const QProcessEnvironment& environment, const SpringSource& source) {
    SettingsText unreadable;
    const auto documents = javaDocuments(from, unreadable);
    SettingsText read =
        isQuarkus(documents) ? readQuarkus(documents, environment, source) : readSpring(documents, environment, source);
    read.unused += unreadable.unused;
    read.problems += unreadable.problems;
    return read;
}

Result<QString> textOfFile(const QString& path) {
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return fail(file.exists() ? ErrorCode::Invalid : ErrorCode::NotFound, path, file.errorString());
    const QByteArray bytes = file.read(kFileBytesMax + 1);
    if (bytes.size() > kFileBytesMax)
        return fail(ErrorCode::Invalid, path, Reason::tr("this is too large to be client settings"));
    QString text = decodeSettingsFile(bytes);
    if (text.contains(QChar(u'\0')))
        return fail(ErrorCode::Invalid, path, Reason::tr("this is UTF-16 or binary data; save the file as UTF-8"));
    return text;
}

/// The registry of a secure local cluster has the users and the CA of its brokers.
void addLocalLogin(SettingsText& read, const QString& path) {
    const auto content = QFileInfo(path).isFile() ? textOfFile(path) : fail(ErrorCode::NotFound, {}, {});
    if (!content)
        return read.problems.append({ErrorCode::NotFound, path, Reason::tr("this file with the login cannot be read")});
    const bool hasRegistry = std::ranges::any_of(read.settings, isServiceSetting, &Setting::name);
    for (const auto& setting : readJava(*content, {}, {}).settings) {
        if (!isConnectionSetting(setting.name) || isServiceSetting(setting.name) || setting.name == kServersSetting)
            continue;
        read.settings.append(setting);
        if (hasRegistry && setting.name == u"ssl.truststore.location") {
            read.settings.append({QStringLiteral("schema.registry.ssl.ca.location"), setting.value});
            read.settings.append({QStringLiteral("basic.auth.credentials.source"), QStringLiteral("SASL_INHERIT")});
        }
    }
    read.notes.append(Reason::tr("The login comes from %1.").arg(path));
}

QString withPlainLines(QString text) {
    text.replace(QLatin1String("\r\n"), QLatin1String("\n")).replace(u'\r', u'\n');
    return text.startsWith(QChar::ByteOrderMark) ? text.sliced(1) : text;
}

Result<QList<SettingsDocument>> springDocuments(const SpringFile& file) {
    const QString content = withPlainLines(TRY(textOfFile(file.path)));
    SettingsText unreadable;
    auto read = file.isYaml ? yamlDocuments(content) : javaDocuments(content, unreadable);
    if (!read || !unreadable.problems.isEmpty())
        return fail(ErrorCode::Invalid, file.path, read ? unreadable.problems.first().why : read.error().why);
    return read;
}

SettingsText readAnyFormat(const QString& content, const QProcessEnvironment& environment, const QString& path) {
    const QString from = withPlainLines(content);
    const SpringSource source{
        QFileInfo(path).isFile() ? QDir::cleanPath(QFileInfo(path).absoluteFilePath()) : QString(), springDocuments};
    if (isSpringYaml(from))
        return readSpringYaml(from, environment, source);
    if (mayBeQuarkusYaml(from)) {
        const auto documents = yamlDocuments(from);
        if (!documents)
            return {.problems = {documents.error()}};
        if (isQuarkus(*documents))
            return readQuarkus(*documents, environment, source);
    }
    if (!isEnvText(from))
        return readJava(from, environment, source);
    EnvSettings read = readEnv(from, environment);
    if (!read.loginFile.isEmpty())
        addLocalLogin(read.text, read.loginFile);
    return read.text;
}

/// One file on its way from Java's names to librdkafka's.
class Translation {
public:
    explicit Translation(const SettingsText& from)
        : m_read{.config = {}, .problems = from.problems, .ignored = {}, .notes = from.notes}
        , m_unused(from.unused) {
        for (const auto& setting : from.settings) {
            m_java.insert(setting.name, setting.value);
            m_sources.insert(setting.name, setting);
        }
        m_writtenJaas = m_sources.value(QStringLiteral("sasl.jaas.config")).written.toStdString();
    }

    PropertiesRead run() {
        fillIn();
        checkServers();
        login();
        cloudLoginOverOAuth(QLatin1String(".IAMOAuthBearerLoginCallbackHandler"), kMskIam);
        cloudLoginOverOAuth(QLatin1String(".GcpLoginCallbackHandler"), kGoogleIam);
        store(QStringLiteral("ssl.truststore."));
        store(QStringLiteral("ssl.keystore."));
        certificates();
        registry();
        others();
        if (const auto applied = applyPrefixes(m_read.config); !applied) {
            m_read.config.bootstrapServers.clear();
            m_read.problems.append(applied.error());
        }
        m_read.ignored += m_unused;
        m_read.ignored.removeDuplicates();
        // Java's client names no method: an address that gives tokens is one.
        auto& config = m_read.config;
        const bool askedFor = config.properties.contains(QStringLiteral("sasl.oauthbearer.token.endpoint.url")) &&
                              config.properties.contains(QStringLiteral("sasl.oauthbearer.client.id"));
        if (askedFor && !config.properties.contains(QStringLiteral("sasl.oauthbearer.method")))
            config.set(QStringLiteral("sasl.oauthbearer.method"), QStringLiteral("oidc"));
        return std::move(m_read);
    }

private:
    QString take(const QString& name) { return m_java.take(name); }
    QString take(const char* name) { return m_java.take(QLatin1String(name)); }
    void set(const char* name, const QString& value) {
        if (!value.isEmpty())
            m_read.config.set(QLatin1String(name), value);
    }
    void problem(const QString& what, const QString& why, ErrorCode code = ErrorCode::Invalid) {
        m_read.problems.append({code, what, why, 0});
    }

    /// Java fills in ${provider:key} only where providers are named; else it is what it says.
    void fillIn() {
        static const QRegularExpression kPlaceholder(QStringLiteral(R"(\{\{ [A-Z_]+ \}\})"));
        const bool providers = !take("config.providers").isEmpty();
        for (auto it = m_java.begin(); it != m_java.end();) {
            if (it.key().startsWith(QLatin1String("config.providers."))) {
                it = m_java.erase(it);
            } else if (providers && it.value().contains(QLatin1String("${"))) {
                problem(
                    it.key(),
                    Reason::tr(
                        "it contains a ${...} for Java's configuration providers: replace it with the actual value"),
                    ErrorCode::Unsupported);
                it = m_java.erase(it);
            } else if (const auto blank = kPlaceholder.match(it.value()); blank.hasMatch()) {
                // Confluent Cloud's file has these until a key is created. The cluster can be used without its
                // registry's.
                if (isServiceSetting(it.key()))
                    ignore(it.key());
                else
                    problem(it.key(),
                            Reason::tr("replace the placeholder %1 with the real value").arg(blank.captured()));
                it = m_java.erase(it);
            } else {
                ++it;
            }
        }
    }

    /// Spaces may separate servers, but a word without a port after one is a remark and no host.
    void checkServers() {
        static const QRegularExpression remark(QStringLiteral(R"([^,\s]\s+[^,\s:]+(?:[,\s]|\z))"));
        if (!m_java.value(kServersSetting).contains(remark))
            return;
        take(kServersSetting);
        problem(kServersSetting, Reason::tr("line %1 has more than HOST:PORT,...; a comment starts with #")
                                     .arg(m_sources.value(kServersSetting).line));
    }

    void login() {
        // In Java, this setting is only the path of kinit. librdkafka would run it without arguments.
        static const QRegularExpression kinitPath(QStringLiteral(R"(\A[\w/.-]*kinit\z)"));
        if (m_java.value(QStringLiteral("sasl.kerberos.kinit.cmd")).contains(kinitPath))
            take("sasl.kerberos.kinit.cmd");
        const QString jaas = take("sasl.jaas.config");
        if (jaas.isEmpty())
            return;
        auto parsed = broker::parseJaas(jaas.toStdString());
        if (!parsed)
            if (auto written =
                    broker::parseJaas(m_writtenJaas)) // copied from where a file has no escapes: password="a\"b"
                parsed = std::move(written);
        if (!parsed) {
            problem(QStringLiteral("sasl.jaas.config"), translatedLibraryMessage(parsed.error().message));
            return;
        }
        const auto option = [&parsed](const char* name) { return text(parsed->option(name)); };
        if (!option("awsRoleArn").isEmpty())
            problem(QStringLiteral("awsRoleArn"),
                    Reason::tr("to assume a role, add a profile with this role_arn to ~/.aws/config and name it as "
                               "awsProfileName"),
                    ErrorCode::Unsupported);
        if (text(parsed->module).endsWith(QLatin1String("Krb5LoginModule"))) {
            set("sasl.kerberos.principal", option("principal"));
            set("sasl.kerberos.service.name", option("serviceName"));
            if (option("useKeyTab").compare(QLatin1String("true"), Qt::CaseInsensitive) == 0)
                set("sasl.kerberos.keytab",
                    option("keyTab").remove(QRegularExpression(QStringLiteral("^(?:FILE:|file:(?://)?)"))));
            return;
        }
        for (const auto& [from, to] : {std::pair{"username", "sasl.username"},
                                       {"password", "sasl.password"},
                                       {"clientId", "sasl.oauthbearer.client.id"},
                                       {"clientSecret", "sasl.oauthbearer.client.secret"},
                                       {"scope", "sasl.oauthbearer.scope"},
                                       {"awsProfileName", "aws.profile"}})
            set(to, option(from));
        QStringList extensions;
        for (const auto& [name, value] : parsed->options)
            if (const QString key = text(name); key.startsWith(QLatin1String("extension_")))
                extensions.append(key.sliced(10) + u'=' + text(value));
        set("sasl.oauthbearer.extensions", extensions.join(u','));
        // Java's client takes the token endpoint's trust store from these options (KIP-768).
        const QString trustStore = option("ssl.truststore.location");
        if (storeKind(trustStore) == StoreKind::Pem) {
            set("https.ca.location", trustStore);
        } else if (!trustStore.isEmpty()) {
            if (const auto pem = certificatesOf(trustStore, option("ssl.truststore.password")))
                set("https.ca.pem", *pem);
            else // the system's store or the brokers' CA may still be enough
                m_read.ignored.append(Attempt::tr("ssl.truststore.location in sasl.jaas.config"));
        }
    }

    /// The libraries of Amazon and Google log in with OAUTHBEARER. Only the callback handler tells them apart.
    void cloudLoginOverOAuth(QLatin1String handler, QLatin1String mechanism) {
        bool iam = false;
        for (const char* name : {"sasl.login.callback.handler.class", "sasl.client.callback.handler.class"})
            if (m_java.value(QLatin1String(name)).endsWith(handler)) {
                take(name);
                iam = true;
            }
        for (const auto& name : {QStringLiteral("sasl.mechanism"), QStringLiteral("sasl.mechanisms")})
            if (iam && m_java.value(name).compare(QLatin1String("OAUTHBEARER"), Qt::CaseInsensitive) == 0)
                m_java[name] = mechanism;
    }

    /// Where certificates are kept, whatever the file is.
    void store(const QString& prefix) {
        const bool trust = prefix.contains(QLatin1String("trust"));
        const QString type = take(prefix + QStringLiteral("type")).toUpper(),
                      location = take(prefix + QStringLiteral("location")),
                      password = take(prefix + QStringLiteral("password"));
        if (location.isEmpty())
            return;
        StoreKind kind = storeKind(location);
        const auto named = [&](const char* ending) {
            return location.endsWith(QLatin1String(ending), Qt::CaseInsensitive);
        };
        if (kind == StoreKind::Missing &&
            (type == QLatin1String("JKS") ||
             (type.isEmpty() && named(".jks")))) // on another computer: what is said of it is true there, too
            kind = StoreKind::Jks;
        const bool pkcs12 = kind == StoreKind::Pkcs12 ||
                            (kind == StoreKind::Missing &&
                             (type == QLatin1String("PKCS12") || (type.isEmpty() && (named(".p12") || named(".pfx")))));
        if (kind == StoreKind::Jks || kind == StoreKind::Other) {
            const QString file = location.section(u'/', -1);
            problem(prefix + QStringLiteral("location"),
                    Reason::tr("%1 is a key store that only Java reads. Convert it to PKCS#12 and use that file: "
                               "keytool -importkeystore -srckeystore %2 -destkeystore %3 -deststoretype PKCS12")
                        .arg(location, quoted(location),
                             quoted((file.contains(u'.') ? file.section(u'.', 0, -2) : file) + QStringLiteral(".p12"))),
                    ErrorCode::Unsupported);
        } else if (!trust && pkcs12) {
            set("ssl.keystore.location", location);
            set("ssl.keystore.password", password);
        } else if (!trust) {
            set("ssl.certificate.location", location);
            set("ssl.key.location", location);
        } else if (kind == StoreKind::Pkcs12) {
            if (const auto pem = certificatesOf(location, password))
                set("ssl.ca.pem", *pem);
            else
                problem(prefix + QStringLiteral("location"), pem.error().toString(), ErrorCode::TlsFailed);
        } else {
            set("ssl.ca.location", location);
        }
    }
    static QString quoted(const QString& path) {
        static const QRegularExpression plain(QStringLiteral("^[A-Za-z0-9._/+-]+$"));
        return plain.match(path).hasMatch() ? path
                                            : u'\'' + QString(path).replace(u'\'', QStringLiteral("'\\''")) + u'\'';
    }

    void certificates() {
        for (const auto& [from, to] : {std::pair{"ssl.truststore.certificates", "ssl.ca.pem"},
                                       {"ssl.keystore.certificate.chain", "ssl.certificate.pem"},
                                       {"ssl.keystore.key", "ssl.key.pem"},
                                       {"ssl.ca.pem", "ssl.ca.pem"},
                                       {"https.ca.pem", "https.ca.pem"},
                                       {"ssl.certificate.pem", "ssl.certificate.pem"},
                                       {"ssl.key.pem", "ssl.key.pem"}})
            set(to, pemWithLines(take(from)));
        if (const auto algorithm = m_java.find(QStringLiteral("ssl.endpoint.identification.algorithm"));
            algorithm != m_java.end() && algorithm->isEmpty())
            *algorithm = QStringLiteral("none"); // Java's way to say it
    }

    void registry() {
        const QString name = QStringLiteral("schema.registry.url");
        QUrl url(m_java.value(name));
        if (url.isValid() && !url.userInfo().isEmpty()) { // a password is kept where passwords are
            set("basic.auth.user.info", url.userName(QUrl::FullyDecoded) + u':' + url.password(QUrl::FullyDecoded));
            url.setUserInfo({});
            m_java[name] = url.toString();
        }
    }

    void others() {
        for (const auto& [from, to] :
             {std::pair{"sasl.mechanism", "sasl.mechanisms"},
              {"sasl.oauthbearer.client.credentials.client.id", "sasl.oauthbearer.client.id"},
              {"sasl.oauthbearer.client.credentials.client.secret", "sasl.oauthbearer.client.secret"}})
            set(to, take(from));
        for (auto it = m_java.cbegin(); it != m_java.cend(); ++it) {
            const bool ours = it.key() == QLatin1String("bootstrap.servers") || isServiceSetting(it.key()) ||
                              isPlatformSetting(it.key()) || isRouteSetting(it.key()) ||
                              isTokenTrustSetting(it.key()) || it.key().startsWith(QLatin1String("aws.")) ||
                              it.key().startsWith(kGooglePrefix) || TlsLimits::isSetting(it.key());
            if (ours || isKept(it.key(), it.value()))
                m_read.config.set(it.key(), it.value());
            else
                ignore(it.key());
        }
    }
    /// Java's clients allow other numbers than librdkafka: what has nothing to do with reaching a cluster is then left
    /// out.
    static bool isKept(const QString& name, const QString& value) {
        switch (native::judge(name, value)) {
        case native::PropertyValidity::Unknown:
            return false;
        case native::PropertyValidity::Good:
            return true;
        case native::PropertyValidity::BadValue:
            break;
        }
        static const QRegularExpression reaches(
            QStringLiteral("^(?:security\\.|sasl\\.|ssl\\.|enable\\.ssl|socket\\.|broker\\.|metadata\\.broker)"));
        return reaches.match(name).hasMatch();
    }
    void ignore(const QString& name) {
        static const QRegularExpression likeOne(QStringLiteral("^[a-z][A-Za-z0-9_-]*(?:\\.[A-Za-z0-9_-]+)+$"));
        const Setting source = m_sources.value(name);
        if (name.size() >= 100 || !name.contains(likeOne))
            m_read.ignored.append(Attempt::tr("line %1").arg(source.line));
        else
            m_read.ignored.append(source.nameInFile.isEmpty() ? name : source.nameInFile);
    }

    PropertiesRead m_read;
    const QStringList m_unused;
    QMap<QString, QString> m_java;
    QMap<QString, Setting> m_sources;
    std::string m_writtenJaas;
};

/// Whether a name as a file spells it is about Kafka's servers, TLS or login.
bool concernsSecurity(const QString& name) {
    static const QRegularExpression pattern(
        QStringLiteral(R"((?:kafka|schema.registry|\Asasl).*)"
                       R"((?:ssl|tls|sasl|secur|jaas|auth|cert|_ca\b|user|password|secret|token|bootstrap))"),
        QRegularExpression::CaseInsensitiveOption);
    return isConnectionSetting(name) || name.contains(pattern);
}

QStringList warningsAbout(const PropertiesRead& read, const QString& file) {
    // A variable that was exported long ago can lead to another cluster than the file names.
    QStringList warnings = read.notes.filter(QRegularExpression(QStringLiteral("SPRING_|Quarkus")));
    QStringList names = read.ignored;
    names.removeIf(std::not_fn(concernsSecurity));
    if (!names.isEmpty())
        warnings << Reason::tr("Warning: Samsa does not use these settings of %1: %2.").arg(file, names.join(u", "));
    else if (read.config == ClientConfig() && !read.ignored.isEmpty())
        warnings << Reason::tr("Warning: %1 has no setting that Samsa uses.").arg(file);
    return warnings;
}

} // namespace

PropertiesRead readProperties(const QString& text, const QProcessEnvironment& environment, const QString& path) {
    return Translation(readAnyFormat(text, environment, path)).run();
}

std::optional<Error> PropertiesRead::firstProblem(bool needsServers) const {
    for (const auto& problem : problems)
        if (needsServers || problem.what != kServersSetting)
            return problem;
    return std::nullopt;
}

Result<ClientConfig> parseProperties(const QString& text, const QString& name, bool needsServers,
                                     QStringList* warnings) {
    auto read = readProperties(text, QProcessEnvironment::systemEnvironment(), name);
    auto problem = read.firstProblem(needsServers);
    if (warnings != nullptr)
        *warnings += warningsAbout(read, name);
    if (!problem)
        return std::move(read.config);
    problem->what = name + QStringLiteral(", ") + problem->what;
    return std::unexpected(*problem);
}

Result<ClientConfig> readPropertiesFile(const QString& path, bool needsServers, QStringList* warnings) {
    return parseProperties(TRY(textOfFile(path)), path, needsServers, warnings);
}

} // namespace models::client
