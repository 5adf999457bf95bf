#include "models/wire/security.h"

#include "embedded-broker/base/host_paths.h"
#include "embedded-broker/platform/authorities.h"
#include "embedded-broker/platform/desktop.h"
#include "models/base/reason.h"
#include "models/client/route_settings.h"
#include "models/client/tls_limits.h"
#include "models/client/tls_warning.h"
#include "models/client/token_settings.h"

#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/pkcs12.h>
#include <openssl/ssl.h>

namespace models::wire {
namespace {

/// Nobody joins a client's threads, so one may be in a handshake when the program exits. OpenSSL must not free its
/// globals then, and only its first call can tell it so.
[[maybe_unused]] const int kKeepsOpenSslAtExit = ::OPENSSL_init_crypto(OPENSSL_INIT_NO_ATEXIT, nullptr);

QString lastTlsError() {
    char text[256] = "unknown";
    if (const auto code = ::ERR_get_error(); code != 0)
        ::ERR_error_string_n(code, text, sizeof text);
    ::ERR_clear_error();
    return QString::fromLocal8Bit(text);
}

std::unexpected<Error> bad(const QString& property) { return fail(ErrorCode::TlsFailed, property, lastTlsError()); }

using BioPtr = std::unique_ptr<BIO, decltype(&::BIO_free)>;
BioPtr bioOf(const QByteArray& bytes) { return {::BIO_new_mem_buf(bytes.constData(), static_cast<int>(bytes.size())), ::BIO_free}; }

int givePassword(char* to, int size, int, void* from) {
    const auto& password = *static_cast<const QByteArray*>(from);
    if (password.size() > size)
        return -1;
    std::copy(password.begin(), password.end(), to);
    return static_cast<int>(password.size());
}

/// Never asks on a terminal: no password is a password that is wrong.
int refusePassword(char*, int, int, void*) { return -1; }

Result<void> trust(SSL_CTX* context, const QString& location, const QByteArray& pem) {
    if (!location.isEmpty()) {
        const QByteArray path = location.toLocal8Bit();
        const bool directory = QFileInfo(location).isDir();
        if (::SSL_CTX_load_verify_locations(context, directory ? nullptr : path.constData(), directory ? path.constData() : nullptr) != 1)
            return bad(QStringLiteral("ssl.ca.location"));
    }
    if (!pem.isEmpty()) {
        const auto bio = bioOf(pem);
        int count = 0;
        while (X509* certificate = ::PEM_read_bio_X509(bio.get(), nullptr, refusePassword, nullptr)) {
            count += ::X509_STORE_add_cert(::SSL_CTX_get_cert_store(context), certificate);
            ::X509_free(certificate);
        }
        if (count == 0)
            return bad(QStringLiteral("ssl.ca.pem"));
        ::ERR_clear_error(); // the end of the text is one to OpenSSL
    }
    if (location.isEmpty() && pem.isEmpty()) {
        ::SSL_CTX_set_default_verify_paths(context);
        if (const std::string file = broker::host::authorityFileForOpenSsl(); !file.empty())
            ::SSL_CTX_load_verify_file(context, file.c_str());
        if (const std::string stored = platform::storedAuthorities(); !stored.empty())
            (void)trust(context, {}, QByteArray::fromStdString(stored));
        ::ERR_clear_error(); // With a damaged bundle, the handshake reports that the certificate is not trusted.
    }
    return {};
}

constexpr qint64 kKeyStoreBytesMax = 4 << 20;

/// Certificate, key and chain of one PKCS#12 file.
Result<void> identifyByKeyStore(SSL_CTX* context, const QString& location, const QString& password) {
    const QString what = QStringLiteral("ssl.keystore.location");
    QFile file(location);
    if (!file.open(QIODevice::ReadOnly))
        return fail(ErrorCode::TlsFailed, what, file.errorString());
    const QByteArray bytes = file.read(kKeyStoreBytesMax + 1);
    const auto bio = bioOf(bytes);
    const std::unique_ptr<PKCS12, decltype(&::PKCS12_free)> store(bytes.size() > kKeyStoreBytesMax ? nullptr : ::d2i_PKCS12_bio(bio.get(), nullptr), ::PKCS12_free);
    ::ERR_clear_error();
    if (!store)
        return fail(ErrorCode::TlsFailed, what,
                    Reason::tr("this is not a PKCS#12 key store; convert a Java key store with: keytool "
                               "-importkeystore -deststoretype PKCS12"));
    QByteArray utf8 = password.toUtf8();
    EVP_PKEY* key = nullptr;
    X509* own = nullptr;
    STACK_OF(X509)* chain = nullptr;
    const bool opened = ::PKCS12_parse(store.get(), utf8.constData(), &key, &own, &chain) == 1;
    ::OPENSSL_cleanse(utf8.data(), static_cast<std::size_t>(utf8.size()));
    Result<void> outcome;
    if (!opened)
        outcome =
            fail(ErrorCode::TlsFailed, what, Reason::tr("the key store cannot be opened: %1").arg(lastTlsError()));
    else if (key == nullptr || own == nullptr)
        outcome = fail(ErrorCode::TlsFailed, what, Reason::tr("the key store has no certificate with a private key"));
    else if (::SSL_CTX_use_cert_and_key(context, own, key, chain, 1) != 1)
        outcome = bad(what);
    ::EVP_PKEY_free(key);
    ::X509_free(own);
    sk_X509_pop_free(chain, ::X509_free);
    return outcome;
}

Result<void> identify(SSL_CTX* context, const client::ClientConfig& config) {
    const auto property = [&](const char* name) { return config.properties.value(QLatin1String(name)); };
    if (const QString location = property("ssl.keystore.location"); !location.isEmpty())
        TRY(identifyByKeyStore(context, location, config.secrets.value(QStringLiteral("ssl.keystore.password"))));
    if (const QString location = property("ssl.certificate.location"); !location.isEmpty())
        if (::SSL_CTX_use_certificate_chain_file(context, location.toLocal8Bit().constData()) != 1)
            return bad(QStringLiteral("ssl.certificate.location"));
    if (const QByteArray pem = property("ssl.certificate.pem").toUtf8(); !pem.isEmpty()) {
        const auto bio = bioOf(pem);
        X509* own = ::PEM_read_bio_X509_AUX(bio.get(), nullptr, refusePassword, nullptr);
        const bool used = own != nullptr && ::SSL_CTX_use_certificate(context, own) == 1;
        ::X509_free(own);
        if (!used)
            return bad(QStringLiteral("ssl.certificate.pem"));
        while (X509* chain = ::PEM_read_bio_X509(bio.get(), nullptr, refusePassword, nullptr))
            if (::SSL_CTX_add0_chain_cert(context, chain) != 1)
                ::X509_free(chain);
        ::ERR_clear_error();
    }
    QByteArray password = config.secrets.value(QStringLiteral("ssl.key.password")).toUtf8();
    ::SSL_CTX_set_default_passwd_cb(context, password.isEmpty() ? refusePassword : givePassword);
    ::SSL_CTX_set_default_passwd_cb_userdata(context, &password);
    Result<void> outcome;
    if (const QString location = property("ssl.key.location"); !location.isEmpty())
        if (::SSL_CTX_use_PrivateKey_file(context, location.toLocal8Bit().constData(), SSL_FILETYPE_PEM) != 1)
            outcome = bad(QStringLiteral("ssl.key.location"));
    if (const QByteArray pem = config.secrets.value(QStringLiteral("ssl.key.pem")).toUtf8(); !pem.isEmpty()) {
        const auto bio = bioOf(pem);
        EVP_PKEY* key = ::PEM_read_bio_PrivateKey(bio.get(), nullptr, password.isEmpty() ? refusePassword : givePassword, &password);
        if (key == nullptr || ::SSL_CTX_use_PrivateKey(context, key) != 1)
            outcome = bad(QStringLiteral("ssl.key.pem"));
        ::EVP_PKEY_free(key);
    }
    ::SSL_CTX_set_default_passwd_cb(context, refusePassword);
    ::SSL_CTX_set_default_passwd_cb_userdata(context, nullptr);
    ::OPENSSL_cleanse(password.data(), static_cast<std::size_t>(password.size()));
    return outcome;
}

/// Applies the settings that narrow what a handshake accepts.
Result<void> limitTls(SSL_CTX* context, const client::ClientConfig& config) {
    TRY(TRY(client::TlsLimits::of(config)).applyTo(context));
    const auto property = [&](const char* name) { return config.properties.value(QLatin1String(name)).toLocal8Bit(); };
    const auto wrong = [](const char* name, const char* example) {
        ::ERR_clear_error();
        return fail(
            ErrorCode::TlsFailed, QLatin1String(name),
            Reason::tr("write OpenSSL's names with colons between them, such as %1").arg(QLatin1String(example)));
    };
    if (auto list = property("ssl.curves.list"); !list.isEmpty() && SSL_CTX_set1_curves_list(context, list.data()) != 1)
        return wrong("ssl.curves.list", "X25519:P-256");
    if (auto list = property("ssl.sigalgs.list");
        !list.isEmpty() && SSL_CTX_set1_sigalgs_list(context, list.data()) != 1)
        return wrong("ssl.sigalgs.list", "ECDSA+SHA256:RSA-PSS+SHA256");
    if (const auto file = property("ssl.crl.location"); !file.isEmpty()) {
        if (::SSL_CTX_load_verify_file(context, file.constData()) != 1)
            return fail(ErrorCode::TlsFailed, QStringLiteral("ssl.crl.location"),
                        Reason::tr("%1 is not a readable revocation list in PEM format (%2)")
                            .arg(QString::fromLocal8Bit(file), lastTlsError()));
        // Like librdkafka, this checks the broker's own certificate, whose issuer must have a list in the file.
        ::X509_STORE_set_flags(::SSL_CTX_get_cert_store(context), X509_V_FLAG_CRL_CHECK);
    }
    return {};
}

/// This is the one list of what only librdkafka can do:
/// - Kerberos on Windows, or with a command in sasl.kerberos.kinit.cmd;
/// - OAUTHBEARER other than OIDC's client credentials, for which there is no token source;
/// - OpenSSL's engines and providers, other certificate stores of Windows than Root, and settings of later releases.
Result<void> checkOwnClient(const client::ClientConfig& config, bool tls, bool hasTokens) {
    static const QRegularExpression known(QStringLiteral(
        R"(\A(ssl\.(ca\.(location|pem)|certificate\.(location|pem)|key\.(location|pem|password)|)"
        R"(keystore\.(location|password)|endpoint\.identification\.algorithm|curves\.list|sigalgs\.list|)"
        R"(crl\.location|engine\.id)|sasl\.kerberos\.(service\.name|principal|keytab|min\.time\.before\.relogin))\z)"));
    const QString mechanism = client::mechanismOf(config);
    const bool kerberos = mechanism == u"GSSAPI";
    if (kerberos)
        TRY(KerberosClient::checkAvailable());
    else if (!mechanism.isEmpty() && !hasTokens && mechanism != u"PLAIN" && mechanism != u"SCRAM-SHA-256" &&
             mechanism != u"SCRAM-SHA-512")
        return fail(ErrorCode::Unsupported, QStringLiteral("sasl.mechanism"),
                    Reason::tr("only librdkafka supports %1").arg(mechanism));
    for (const auto* map : {&config.properties, &config.secrets})
        for (const auto& [name, value] : map->asKeyValueRange()) {
            const bool matters =
                name == u"ssl.ca.certificate.stores"
                    ? tls && platform::isWindows() && value != u"Root"
                    : (tls && name.startsWith(u"ssl.")) || (kerberos && name.startsWith(u"sasl.kerberos."));
            if (matters && !value.trimmed().isEmpty() && !name.contains(known) && !client::TlsLimits::isSetting(name))
                return fail(ErrorCode::Unsupported, name,
                            Reason::tr("only librdkafka supports the setting %1").arg(name));
        }
    return {};
}

} // namespace

Result<Security> Security::of(const client::ClientConfig& config) {
    Security security;
    const auto property = [&](const char* name) { return config.properties.value(QLatin1String(name)); };
    const QString protocol = property("security.protocol").toLower();
    const bool tls = protocol == QLatin1String("ssl") || protocol == QLatin1String("sasl_ssl");
    const bool sasl = protocol.startsWith(QLatin1String("sasl_"));
    if (!tls && !sasl && !protocol.isEmpty() && protocol != QLatin1String("plaintext"))
        return fail(ErrorCode::Invalid, QStringLiteral("security.protocol"),
                    Reason::tr("'%1' is not a security protocol").arg(protocol));
    auto route = TRY(client::routeOf(config));
    security.route = std::move(route);

    if (const QString id = property("client.id"); !id.isEmpty())
        security.clientId = id.left(8000).toStdString(); // A string of the protocol has at most 32,767 bytes.
    security.tokens = TRY(client::tokenSourceOf(config));
    TRY(checkOwnClient(config, tls, security.tokens != nullptr));

    const QString mechanism = client::mechanismOf(config);
    if (security.tokens) {
        security.sasl = Sasl::OAuthBearer;
    } else if (mechanism == u"GSSAPI") {
        security.sasl = Sasl::Kerberos;
        auto& who = security.kerberos;
        if (const QString service = property("sasl.kerberos.service.name").trimmed(); !service.isEmpty())
            who.service = service.toUtf8();
        who.principal = property("sasl.kerberos.principal").trimmed().toUtf8();
        who.keytab = property("sasl.kerberos.keytab").trimmed().toUtf8();
        if (!who.keytab.isEmpty() && who.principal.isEmpty())
            return fail(ErrorCode::Invalid, QStringLiteral("sasl.kerberos.principal"),
                        Reason::tr("a keytab needs a principal"));
    } else if (sasl) {
        security.sasl = mechanism == u"PLAIN"           ? Sasl::Plain
                        : mechanism == u"SCRAM-SHA-256" ? Sasl::ScramSha256
                                                        : Sasl::ScramSha512;
        security.username = property("sasl.username").toUtf8();
        security.password = config.secrets.value(QStringLiteral("sasl.password")).toUtf8();
        if (security.username.isEmpty())
            return fail(ErrorCode::Invalid, QStringLiteral("sasl.username"),
                        Reason::tr("%1 needs a user").arg(mechanism));
    }
    if (tls) {
        security.tls = {::SSL_CTX_new(::TLS_client_method()), ::SSL_CTX_free};
        if (!security.tls)
            return bad(QStringLiteral("TLS"));
        TRY(limitTls(security.tls.get(), config));
        ::SSL_CTX_set_mode(security.tls.get(), SSL_MODE_ENABLE_PARTIAL_WRITE | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER);
        ::SSL_CTX_set_options(security.tls.get(), SSL_OP_NO_RENEGOTIATION);
        const bool verify = !client::tlsWarning(config, {});
        ::SSL_CTX_set_verify(security.tls.get(), verify ? SSL_VERIFY_PEER : SSL_VERIFY_NONE, nullptr);
        security.verifyHost = verify && property("ssl.endpoint.identification.algorithm").compare(QLatin1String("none"), Qt::CaseInsensitive) != 0;
        const QString authorities = property("ssl.ca.location"); // "probe" is librdkafka's word for the system's.
        TRY(trust(security.tls.get(), authorities == u"probe" ? QString() : authorities,
                  property("ssl.ca.pem").toUtf8()));
        TRY(identify(security.tls.get(), config));
    }
    return security;
}

} // namespace models::wire
