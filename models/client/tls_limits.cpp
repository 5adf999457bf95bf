#include "models/client/tls_limits.h"

#include "models/base/reason.h"

#include <QRegularExpression>
#include <openssl/err.h>
#include <openssl/ssl.h>

namespace models::client {
namespace {

constexpr QLatin1String kCipherSuites("ssl.cipher.suites"), kEnabledProtocols("ssl.enabled.protocols"),
    kTlsProtocol("ssl.protocol");

QStringList tlsNamesIn(const ClientConfig& config, QLatin1String setting) {
    static const QRegularExpression separators(QStringLiteral("[\\s,:;]+"));
    return config.properties.value(setting).split(separators, Qt::SkipEmptyParts);
}

std::unexpected<Error> noUsableSuite() {
    return fail(ErrorCode::Invalid, kCipherSuites,
                Reason::tr("none of these cipher suites is available for the allowed TLS versions; 'openssl ciphers "
                           "-stdname' lists their names"));
}

thread_local const TlsLimits* awaitedLimits = nullptr;
int imposedLimitsIndex();

void limitHandshake(const SSL* connection, int event, int) {
    if (event != SSL_CB_HANDSHAKE_START)
        return;
    auto* ssl = const_cast<SSL*>(connection);
    const auto& limits = *static_cast<TlsLimits*>(::SSL_CTX_get_ex_data(::SSL_get_SSL_CTX(ssl), imposedLimitsIndex()));
    if (limits.trustsIssuingCa)
        ::X509_VERIFY_PARAM_set_flags(::SSL_get0_param(ssl), X509_V_FLAG_PARTIAL_CHAIN);
    if (!limits.suites13.isEmpty())
        ::SSL_set_ciphersuites(ssl, limits.suites13.constData());
    ::SSL_set_options(ssl, SSL_OP_NO_TLSv1 | SSL_OP_NO_TLSv1_1 | (limits.allows12 ? 0 : SSL_OP_NO_TLSv1_2) |
                               (limits.allows13 ? 0 : SSL_OP_NO_TLSv1_3));
}

/// OpenSSL calls these functions for every context that it creates or frees. The limits are applied at each handshake,
/// because the system's configuration would overwrite them in the new context.
int imposedLimitsIndex() {
    const auto created = [](void* context, void*, CRYPTO_EX_DATA* data, int index, long, void*) {
        if (const auto* limits = std::exchange(awaitedLimits, nullptr)) {
            ::CRYPTO_set_ex_data(data, index, new TlsLimits(*limits));
            ::SSL_CTX_set_info_callback(static_cast<SSL_CTX*>(context), limitHandshake);
        }
    };
    const auto freed = [](void*, void* limits, CRYPTO_EX_DATA*, int, long, void*) {
        delete static_cast<TlsLimits*>(limits);
    };
    static const int index = SSL_CTX_get_ex_new_index(0, nullptr, created, nullptr, freed);
    return index;
}

} // namespace

bool TlsLimits::isSetting(const QString& name) {
    return name == kCipherSuites || name == kEnabledProtocols || name == kTlsProtocol;
}

Result<TlsLimits> TlsLimits::of(const ClientConfig& config) {
    TlsLimits limits;
    if (!config.properties.value(QStringLiteral("security.protocol")).endsWith(u"ssl", Qt::CaseInsensitive))
        return limits;
    const QString authorities = config.properties.value(QStringLiteral("ssl.ca.location"));
    limits.trustsIssuingCa = (!authorities.isEmpty() && authorities != u"probe") ||
                             !config.properties.value(QStringLiteral("ssl.ca.pem")).isEmpty();
    const auto versions = tlsNamesIn(config, kEnabledProtocols);
    const QString newest = config.properties.value(kTlsProtocol).trimmed().toLower();
    if (!QStringList{{},
                     QStringLiteral("tls"),
                     QStringLiteral("ssl"),
                     QStringLiteral("default"),
                     QStringLiteral("tlsv1.2"),
                     QStringLiteral("tlsv1.3")}
             .contains(newest))
        return fail(ErrorCode::Invalid, kTlsProtocol, Reason::tr("allow TLSv1.2 or TLSv1.3"));
    limits.allows12 = versions.isEmpty() || versions.contains(u"TLSv1.2", Qt::CaseInsensitive);
    limits.allows13 =
        (versions.isEmpty() || versions.contains(u"TLSv1.3", Qt::CaseInsensitive)) && newest != u"tlsv1.2";
    if (!limits.allows12 && !limits.allows13)
        return fail(ErrorCode::Invalid, kEnabledProtocols, Reason::tr("allow TLSv1.2 or TLSv1.3"));

    const auto names = tlsNamesIn(config, kCipherSuites);
    QByteArrayList older, newer;
    bool isJavas = !names.isEmpty();
    for (const auto& each : names) {
        const QByteArray name = each.toUtf8();
        if (!name.startsWith("TLS_") && !name.startsWith("SSL_")) {
            isJavas = false;
            older.append(name);
        } else if (const QByteArray own = ::OPENSSL_cipher_name(name.constData()); name.endsWith("_SCSV")) {
            continue; // This is a signal in the handshake, not a suite.
        } else if (own != "(NONE)") {
            (own == name ? newer : older).append(own);
        } else if (!name.contains("_WITH_")) { // Java has old suites that OpenSSL lacks. They are never offered.
            return fail(ErrorCode::Invalid, kCipherSuites, Reason::tr("'%1' is not a cipher suite").arg(each));
        }
    }
    limits.ciphers = older.join(':');
    limits.suites13 = newer.join(':');
    limits.allows12 = limits.allows12 && !(isJavas && older.isEmpty());
    limits.allows13 = limits.allows13 && !(isJavas && newer.isEmpty());
    if (!limits.allows12 && !limits.allows13)
        return noUsableSuite();
    if (!names.isEmpty())
        TRY(limits.applyTo(std::shared_ptr<SSL_CTX>(::SSL_CTX_new(::TLS_client_method()), ::SSL_CTX_free).get()));
    return limits;
}

Result<void> TlsLimits::applyTo(ssl_ctx_st* context) const {
    if (context == nullptr || (!ciphers.isEmpty() && ::SSL_CTX_set_cipher_list(context, ciphers.constData()) != 1) ||
        (!suites13.isEmpty() && ::SSL_CTX_set_ciphersuites(context, suites13.constData()) != 1)) {
        ::ERR_clear_error();
        return noUsableSuite();
    }
    ::SSL_CTX_set_min_proto_version(context, allows12 ? TLS1_2_VERSION : TLS1_3_VERSION);
    if (trustsIssuingCa)
        ::X509_VERIFY_PARAM_set_flags(::SSL_CTX_get0_param(context), X509_V_FLAG_PARTIAL_CHAIN);
    if (!allows13)
        ::SSL_CTX_set_max_proto_version(context, TLS1_2_VERSION);
    return {};
}

bool TlsLimits::imposeOn(const std::function<void()>& create) const {
    const bool isLimited = !suites13.isEmpty() || !allows12 || !allows13;
    if (isLimited || trustsIssuingCa) {
        imposedLimitsIndex();
        awaitedLimits = this;
    }
    create();
    return std::exchange(awaitedLimits, nullptr) == nullptr || !isLimited;
}

} // namespace models::client
