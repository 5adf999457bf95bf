#pragma once
// What the form of a connection holds, and how it becomes librdkafka's properties and comes from them. Pure; any thread.

#include "models/client/client_config.h"

#include <QString>
#include <QStringList>

namespace models::connections {

enum class Protocol { Plaintext, Tls, SaslPlaintext, SaslTls };
enum class RouteKind { Direct, Proxy, Ssh, Kubernetes };
enum class Mechanism { Plain, Scram256, Scram512, OAuthBearer, Kerberos, MskIam, GoogleIam };
inline constexpr int kMechanisms = 7;

inline bool usesTls(Protocol protocol) { return protocol == Protocol::Tls || protocol == Protocol::SaslTls; }
inline bool usesSasl(Protocol protocol) { return protocol == Protocol::SaslPlaintext || protocol == Protocol::SaslTls; }

/// A certificate or key: the text itself, or the path of its file. The text is used when both are set.
struct Pem {
    QString text;
    QString path;
    [[nodiscard]] bool isEmpty() const { return text.isEmpty() && path.isEmpty(); }
    bool operator==(const Pem&) const = default;
};

/// An HTTP service beside the brokers: the schema registry, a Connect cluster, the ksqlDB server or Prometheus.
struct ServiceForm {
    QString url = {};  ///< Several are separated by commas. If it is empty, the connection has no such service.
    QString user = {}; ///< If there is no user, the service needs no login, or one that the further settings have.
    QString password = {};
    Pem authority = {}; ///< If it is empty, the service trusts the brokers' CA.
    QString name = {};  ///< Only a Connect cluster has one. Empty means kDefaultConnectName.
    /// The other secrets of a Connect cluster or of Prometheus, by their names after its prefix. They are renamed and
    /// removed with it.
    QMap<QString, QString> secrets = {};
    QString selector = {}; ///< Only Prometheus has one.
    bool operator==(const ServiceForm&) const = default;
};

inline constexpr QLatin1String kDefaultConnectName("default");

struct ConnectionForm {
    QString servers;
    RouteKind way = RouteKind::Direct;
    QString proxy, proxyUser, proxyPassword; ///< host:port of a SOCKS5 proxy
    QString ssh;                             ///< as after the command ssh: "me@bastion", an alias of ~/.ssh/config
    QString kubeContext, kubeNamespace, kubeCluster;
    /// The kubernetes.* settings that repeat the parts of a Kubernetes route. They follow the three fields above.
    QMap<QString, QString> kubeSettings;
    Protocol protocol = Protocol::Plaintext;
    Mechanism mechanism = Mechanism::Scram512;
    QString user, password;                                ///< PLAIN, SCRAM
    QString tokenUrl, clientId, clientSecret, scope, extensions; ///< OAUTHBEARER by OIDC client credentials
    QString awsRegion, awsProfile, awsKeyId, awsSecret, awsSession; ///< AWS_MSK_IAM
    QString googleKeyFile; ///< For GOOGLE_IAM. Empty means the application default credentials.
    QString kerberosService, kerberosPrincipal, kerberosKeytab;
    Pem authority, certificate, key;
    QString keyPassword;
    bool checkHostName = true;
    bool readablePassword = false; ///< ours: the user knows that the password crosses the network readable, and wants it
    bool anyCertificate = false;   ///< ours: the user knows that no certificate is checked, and wants it
    QString further; ///< NAME=VALUE lines of all other properties, without secrets
    QMap<QString, QString> furtherSecrets; ///< those among the other properties: kept, never shown

    ServiceForm registry;
    QList<ServiceForm> connectClusters;
    ServiceForm ksql;
    ServiceForm prometheus;
    /// The provider.* settings with their secrets. There are none unless the connection names a provider.
    QMap<QString, QString> provider;

    bool operator==(const ConnectionForm&) const = default;
};

ConnectionForm formOf(const client::ClientConfig& config);

/// PLAIN or a token without TLS, to any host but this one: whoever is on the way can take the password.
bool sendsReadablePassword(const ConnectionForm& form);

/// Whether the password of a service would go over http:// to another computer.
bool sendsReadablePassword(const ServiceForm& service);
bool sendsReadableServicePassword(const ConnectionForm& form);

/// A service's place in the form and in the settings.
struct ServiceSlot {
    ServiceForm form;
    /// "registry", "ksql", "connect0" and so on. The fields beside the URL add "Name", "User", "Authority" or
    /// "Selector".
    QString field;
    QString title;     ///< "the schema registry", translated.
    QString prefix;    ///< "schema.registry."
    QString loginName; ///< The secret that holds USER:PASSWORD.
};
/// The registry, the Connect clusters, ksqlDB and Prometheus, in this order. It includes those without a URL.
QList<ServiceSlot> serviceSlotsOf(const ConnectionForm& form);

/// enable.ssl.certificate.verification=false: whoever stands on the way can be the broker, and take the password.
bool trustsAnyCertificate(const ConnectionForm& form);

/// One sentence for each thing that keeps the form from being used, the field that it belongs to first. Empty = it can be used.
struct FormProblem {
    QString field; ///< "servers", "user", "password", "tokenUrl", "authority", "further", ...
    QString text;  ///< translated
};
struct FormResult {
    client::ClientConfig config;
    QList<FormProblem> problems;
    QStringList warnings; ///< may be used, and the user should know
};
/// `keptSecrets`: names of secrets that are kept elsewhere, so that their fields may stay empty.
FormResult configOf(const ConnectionForm& form, const QStringList& keptSecrets = {});

/// What librdkafka calls it: "SASL_SSL", "SCRAM-SHA-512".
QString nameOf(Protocol protocol);
QString nameOf(Mechanism mechanism);
/// Why the librdkafka of this program cannot do it, translated; empty = it can.
QString refusalOf(Mechanism mechanism);
QString refusalOf(Protocol protocol);

/// "2 certificates", "a private key, encrypted": what a PEM text holds, translated. Empty = nothing that is PEM.
QString describePem(const QString& text);

} // namespace models::connections
