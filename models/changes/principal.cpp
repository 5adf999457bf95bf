#include "models/changes/principal.h"

#include "embedded-broker/base/certificate_name.h"
#include "models/client/key_store.h"
#include "models/client/token_settings.h"

#include <QFile>
#include <openssl/err.h>
#include <openssl/pem.h>

namespace models::changes {
namespace {

using namespace Qt::StringLiterals;

constexpr qint64 kCertificateBytesMax = 1 << 20;

/// The settings take precedence in the same order as when a connection is made.
QByteArray clientCertificate(const client::ClientConfig& config) {
    if (const QString pem = config.properties.value(u"ssl.certificate.pem"_s); !pem.isEmpty())
        return pem.toUtf8();
    if (const QString path = config.properties.value(u"ssl.certificate.location"_s); !path.isEmpty()) {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.read(kCertificateBytesMax) : QByteArray();
    }
    const QString store = config.properties.value(u"ssl.keystore.location"_s);
    if (store.isEmpty())
        return {};
    return client::certificatesOf(store, config.secrets.value(u"ssl.keystore.password"_s)).value_or(QString()).toUtf8();
}

/// Returns the subject of the first certificate as Kafka writes it.
QString certificateSubject(const QByteArray& pem) {
    using Bio = std::unique_ptr<BIO, decltype(&::BIO_free)>;
    const Bio input(::BIO_new_mem_buf(pem.constData(), static_cast<int>(pem.size())), ::BIO_free);
    if (!input)
        return {};
    const auto noPassword = [](char*, int, int, void*) { return -1; };
    const std::unique_ptr<X509, decltype(&::X509_free)> certificate(
        ::PEM_read_bio_X509_AUX(input.get(), nullptr, noPassword, nullptr), ::X509_free);
    ::ERR_clear_error();
    return certificate ? QString::fromStdString(broker::subjectAsKafkaWritesIt(certificate.get())) : QString();
}

} // namespace

QString principalOf(const client::ClientConfig& config) {
    const QString mechanism = client::mechanismOf(config);
    if (mechanism == u"PLAIN" || mechanism.startsWith(u"SCRAM-"))
        return config.properties.value(u"sasl.username"_s);
    if (mechanism == u"GSSAPI")
        return config.properties.value(u"sasl.kerberos.principal"_s);
    if (mechanism == u"OAUTHBEARER")
        return config.properties.value(u"sasl.oauthbearer.client.id"_s);
    if (config.properties.value(u"security.protocol"_s).compare(u"SSL", Qt::CaseInsensitive) == 0)
        return certificateSubject(clientCertificate(config));
    return {};
}

} // namespace models::changes
