#include "models/applications/java_settings.h"

#include "models/applications/text.h"
#include "models/client/google_settings.h"
#include "models/client/registry_settings.h"
#include "models/client/route_settings.h"
#include "models/client/token_settings.h"

#include <QFileInfo>
#include <QRegularExpression>
#include <QUrl>

namespace models::applications {

using namespace Qt::StringLiterals;

namespace {

QString jaasOption(const QString& name, QString value) {
    if (value.isEmpty())
        return {};
    return u' ' + name + u"=\""_s + value.replace(u'\\', u"\\\\"_s).replace(u'"', u"\\\""_s) + u'"';
}

/// A login or a query in a URL may be a secret.
QString publicUrl(const QString& url) {
    return QUrl(url.trimmed()).toString(QUrl::RemoveUserInfo | QUrl::RemoveQuery | QUrl::RemoveFragment);
}

/// The certificates in a PEM text, on one line. A private key among them is left out.
QString certificatesIn(const QString& pem) {
    static const QRegularExpression block(
        uR"(-----BEGIN CERTIFICATE-----[A-Za-z0-9+/=\s]+-----END CERTIFICATE-----)"_s);
    QStringList certificates;
    for (const auto& match : block.globalMatch(pem))
        certificates.append(match.captured().simplified());
    return certificates.join(u' ');
}

void addJavaLogin(const client::ClientConfig& config, const QString& packagePrefix, JavaSettings& settings) {
    const auto property = [&config](const char* name) { return config.properties.value(QLatin1String(name)); };
    const QString mechanism = client::mechanismOf(config);
    const QString classes = packagePrefix + u"org.apache.kafka.common.security."_s;
    const QString jaas = u"sasl.jaas.config"_s;
    auto& all = settings.kafka;
    all.append({u"sasl.mechanism"_s, mechanism == client::kGoogleIam ? u"OAUTHBEARER"_s : mechanism});
    if (mechanism == u"PLAIN" || mechanism.startsWith(u"SCRAM-")) {
        const QString module = mechanism == u"PLAIN" ? u"plain.PlainLoginModule"_s : u"scram.ScramLoginModule"_s;
        all.append(
            {jaas,
             classes + module + u" required"_s + jaasOption(u"username"_s, property("sasl.username")) + u" password="_s,
             u"KAFKA_PASSWORD"_s, u";"_s, true});
    } else if (mechanism == client::kMskIam) {
        all.append({jaas, u"software.amazon.msk.auth.iam.IAMLoginModule required"_s +
                              jaasOption(u"awsProfileName"_s, property("aws.profile")) + u';'});
        all.append(
            {u"sasl.client.callback.handler.class"_s, u"software.amazon.msk.auth.iam.IAMClientCallbackHandler"_s});
        settings.notes.append(Text::tr("This login needs the library aws-msk-iam-auth."));
    } else if (mechanism == client::kGoogleIam) {
        all.append({jaas, classes + u"oauthbearer.OAuthBearerLoginModule required;"_s});
        all.append(
            {u"sasl.login.callback.handler.class"_s, u"com.google.cloud.hosted.kafka.auth.GcpLoginCallbackHandler"_s});
        settings.notes.append(Text::tr("This login needs the library managed-kafka-auth-login-handler."));
    } else if (mechanism == u"GSSAPI") {
        const QString keytab = property("sasl.kerberos.keytab");
        const QString service = property("sasl.kerberos.service.name");
        all.append({u"sasl.kerberos.service.name"_s, service.isEmpty() ? u"kafka"_s : service});
        all.append({jaas, u"com.sun.security.auth.module.Krb5LoginModule required "_s +
                              (keytab.isEmpty() ? u"useTicketCache=true"_s : u"useKeyTab=true storeKey=true"_s) +
                              jaasOption(u"keyTab"_s, keytab) +
                              jaasOption(u"principal"_s, property("sasl.kerberos.principal")) + u';'});
    } else if (const QString endpoint = property("sasl.oauthbearer.token.endpoint.url"); !endpoint.isEmpty()) {
        QString options = jaasOption(u"clientId"_s, property("sasl.oauthbearer.client.id")) +
                          jaasOption(u"scope"_s, property("sasl.oauthbearer.scope"));
        for (const auto& extension : property("sasl.oauthbearer.extensions").split(u',', Qt::SkipEmptyParts))
            if (const QString name = extension.section(u'=', 0, 0).trimmed(); !client::ClientConfig::isSecretName(name))
                options += jaasOption(u"extension_"_s + name, extension.section(u'=', 1));
        all.append({u"sasl.oauthbearer.token.endpoint.url"_s, publicUrl(endpoint)});
        all.append(
            {u"sasl.login.callback.handler.class"_s, classes + u"oauthbearer.OAuthBearerLoginCallbackHandler"_s});
        all.append({jaas, classes + u"oauthbearer.OAuthBearerLoginModule required"_s + options + u" clientSecret="_s,
                    u"KAFKA_CLIENT_SECRET"_s, u";"_s, true});
        settings.notes.append(Text::tr("Kafka's clients from 4.0 on need the token endpoint in the system property %1.")
                                  .arg(u"org.apache.kafka.sasl.oauthbearer.allowed.urls"));
    } else {
        settings.notes.append(Text::tr("Add sasl.jaas.config: this login has no equivalent in Java's client."));
    }
}

void addJavaTls(const client::ClientConfig& config, JavaSettings& settings) {
    const auto property = [&config](const char* name) { return config.properties.value(QLatin1String(name)); };
    auto& all = settings.kafka;
    const QString caFile = property("ssl.ca.location");
    const QString caText = certificatesIn(property("ssl.ca.pem"));
    if (!caText.isEmpty()) {
        all.append(
            QList<JavaSetting>{{u"ssl.truststore.type"_s, u"PEM"_s}, {u"ssl.truststore.certificates"_s, caText}});
    } else if (!caFile.isEmpty() && caFile != u"probe" && !QFileInfo(caFile).isDir()) {
        all.append(QList<JavaSetting>{{u"ssl.truststore.type"_s, u"PEM"_s}, {u"ssl.truststore.location"_s, caFile}});
    }
    if (const QString store = property("ssl.keystore.location"); !store.isEmpty()) {
        all.append(QList<JavaSetting>{{u"ssl.keystore.type"_s, u"PKCS12"_s},
                                      {u"ssl.keystore.location"_s, store},
                                      {u"ssl.keystore.password"_s, {}, u"KAFKA_KEYSTORE_PASSWORD"_s}});
    } else if (const QString file = property("ssl.certificate.location");
               !file.isEmpty() || !property("ssl.certificate.pem").isEmpty()) {
        all.append({u"ssl.keystore.type"_s, u"PEM"_s});
        if (!file.isEmpty() && file == property("ssl.key.location")) {
            all.append({u"ssl.keystore.location"_s, file});
        } else {
            all.append({u"ssl.keystore.location"_s, {}, u"KAFKA_KEYSTORE_FILE"_s});
            settings.notes.append(Text::tr("KAFKA_KEYSTORE_FILE is one PEM file with the client's key, in PKCS#8, and "
                                           "its certificate."));
        }
        if (config.secrets.contains(u"ssl.key.password"_s))
            all.append({u"ssl.key.password"_s, {}, u"KAFKA_KEY_PASSWORD"_s});
    }
    if (property("ssl.endpoint.identification.algorithm") == u"none")
        all.append({u"ssl.endpoint.identification.algorithm"_s, {}});
    if (property("enable.ssl.certificate.verification") == u"false")
        settings.notes.append(Text::tr("Java's client always verifies certificates, so it needs the brokers' CA."));
    if (std::ranges::any_of(all, [](const JavaSetting& each) { return each.name.endsWith(u".location"); }))
        settings.notes.append(Text::tr("The certificate files must exist on every worker."));
}

void addJavaRegistry(const client::ClientConfig& config, JavaSettings& settings) {
    const auto registry = client::registryOf(config);
    if (registry.url.isEmpty())
        return;
    const auto property = [&config](const char* name) { return config.properties.value(QLatin1String(name)); };
    const auto has = [&config](const QString& name) {
        return std::ranges::any_of(QStringList{name, u"schema.registry."_s + name}, [&config](const QString& each) {
            return config.properties.contains(each) || config.secrets.contains(each);
        });
    };
    auto& all = settings.registry;
    const QString url = publicUrl(registry.url.section(u',', 0, 0));
    all.append({u"url"_s, url});
    if (!registry.user.isEmpty() || !registry.password.isEmpty())
        all.append(QList<JavaSetting>{{u"basic-auth.credentials-source"_s, u"USER_INFO"_s},
                                      {u"basic-auth.user-info"_s, {}, u"SCHEMA_REGISTRY_USER_INFO"_s}});
    else if (!registry.token.isEmpty() || has(u"bearer.auth.credentials.source"_s))
        all.append(QList<JavaSetting>{{u"bearer-auth.credentials-source"_s, u"STATIC_TOKEN"_s},
                                      {u"bearer-auth.token"_s, {}, u"SCHEMA_REGISTRY_TOKEN"_s}});
    if (!url.startsWith(u"https:"))
        return;
    const bool hasOwnCa = has(u"schema.registry.ssl.ca.location"_s) || has(u"schema.registry.ssl.ca.pem"_s);
    const QString file = property(hasOwnCa ? "schema.registry.ssl.ca.location" : "ssl.ca.location");
    const QString text = certificatesIn(property(hasOwnCa ? "schema.registry.ssl.ca.pem" : "ssl.ca.pem"));
    if (!text.isEmpty() || QFileInfo(file).isFile())
        all.append(QList<JavaSetting>{
            {u"properties.schema.registry.ssl.truststore.type"_s, u"PEM"_s},
            text.isEmpty() ? JavaSetting{u"ssl.truststore.location"_s, file}
                           : JavaSetting{u"properties.schema.registry.ssl.truststore.certificates"_s, text}});
}

} // namespace

JavaSettings javaSettingsOf(const client::ClientConfig& config, const QString& packagePrefix) {
    JavaSettings settings;
    const QString protocol = config.properties.value(u"security.protocol"_s).toUpper();
    settings.kafka.append({u"bootstrap.servers"_s, config.servers().join(u',')});
    if (!protocol.isEmpty() && protocol != u"PLAINTEXT")
        settings.kafka.append({u"security.protocol"_s, protocol});
    if (protocol.startsWith(u"SASL_"))
        addJavaLogin(config, packagePrefix, settings);
    if (protocol.endsWith(u"SSL"))
        addJavaTls(config, settings);
    settings.kafka.append({u"isolation.level"_s, u"read_committed"_s});
    if (!config.properties.value(client::kRouteSetting).isEmpty())
        settings.notes.append(
            Text::tr("Samsa reaches this cluster through a proxy or ssh. The job needs direct access."));
    addJavaRegistry(config, settings);
    return settings;
}

} // namespace models::applications
