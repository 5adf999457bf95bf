// How each stand-in checks a login. It shares no code with the product, and the providers' own clients pass it.

#include "tests/support/fake_providers_listings.h"

#include <QCryptographicHash>
#include <QDateTime>
#include <QMessageAuthenticationCode>
#include <QRegularExpression>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

namespace tests::listings {

using namespace Qt::StringLiterals;

namespace {

QByteArray bytesOf(QLatin1String text) {
    return {text.data(), text.size()};
}

QByteArray basicLogin() {
    return "Basic " + QByteArray(bytesOf(FakeProvider::kKey) + ':' + bytesOf(FakeProvider::kSecret)).toBase64();
}

FakeReply ovhLoginRefusal(int status, const QString& code, const QString& message) {
    return {status, QJsonObject{{u"errorCode"_s, code}, {u"message"_s, message}}};
}

std::optional<FakeReply> checkOvhLogin(const FakeRequest& request, bool expired) {
    const QByteArray authorization = request.headers.value("authorization");
    if (request.path == u"/auth/time")
        return std::nullopt;
    if (request.path == u"/auth/oauth2/token") {
        if (!expired && authorization == basicLogin() && request.body.contains("grant_type=client_credentials"))
            return std::nullopt;
        return FakeReply{401, QJsonObject{{u"error"_s, u"invalid_client"_s}}};
    }
    if (!authorization.isEmpty()) {
        if (!expired && authorization == "Bearer " + bytesOf(FakeProvider::kToken))
            return std::nullopt;
        return FakeReply{401, QJsonObject{{u"class"_s, u"Client::Unauthorized"_s}, {u"message"_s, u"Invalid token"_s}}};
    }
    if (request.headers.value("x-ovh-application") != bytesOf(FakeProvider::kKey))
        return ovhLoginRefusal(403, u"INVALID_KEY"_s, u"This application key is invalid"_s);
    if (expired || request.headers.value("x-ovh-consumer") != bytesOf(FakeProvider::kConsumerKey))
        return ovhLoginRefusal(403, u"INVALID_CREDENTIAL"_s, u"This credential is not valid"_s);
    const QByteArray time = request.headers.value("x-ovh-timestamp");
    if (std::abs(time.toLongLong() - QDateTime::currentSecsSinceEpoch() - kOvhClockOffsetSeconds) > 180)
        return ovhLoginRefusal(400, u"QUERY_TIME_OUT"_s, u"Query out of time"_s);
    const QByteArray text = bytesOf(FakeProvider::kSecret) + '+' + bytesOf(FakeProvider::kConsumerKey) + '+' +
                            request.method + "+http://" + request.headers.value("host") + request.target + '+' +
                            request.body + '+' + time;
    if (request.headers.value("x-ovh-signature") !=
        "$1$" + QCryptographicHash::hash(text, QCryptographicHash::Sha1).toHex())
        return ovhLoginRefusal(400, u"INVALID_SIGNATURE"_s, u"Invalid signature"_s);
    return std::nullopt;
}

bool hasValidAwsSignature(const FakeRequest& request) {
    static const QRegularExpression form(
        uR"(^AWS4-HMAC-SHA256 Credential=(\w+)/(\d{8}/[a-z0-9-]+/kafka/aws4_request), SignedHeaders=(\S+), Signature=(\w+)$)"_s);
    const auto parts = form.match(QString::fromLatin1(request.headers.value("authorization")));
    if (parts.captured(1) != FakeProvider::kKey)
        return false;
    const auto digest = [](const QByteArray& text) {
        return QCryptographicHash::hash(text, QCryptographicHash::Sha256).toHex();
    };
    QByteArrayList query;
    for (const auto& [name, value] : request.query.asKeyValueRange())
        query.append(name.toUtf8() + '=' + value.toUtf8().toPercentEncoding());
    const QByteArray names = parts.captured(3).toLatin1();
    QByteArray canonical =
        request.method + '\n' + request.path.toLatin1().toPercentEncoding("/") + '\n' + query.join('&') + '\n';
    for (const auto& name : names.split(';'))
        canonical += name + ':' + request.headers.value(name) + '\n';
    canonical += '\n' + names + '\n' + digest(request.body);
    const QByteArray scope = parts.captured(2).toLatin1();
    QByteArray key = "AWS4" + bytesOf(FakeProvider::kSecret);
    const QByteArray text =
        "AWS4-HMAC-SHA256\n" + request.headers.value("x-amz-date") + '\n' + scope + '\n' + digest(canonical);
    const QByteArrayList signedParts = scope.split('/') << text;
    for (const auto& part : signedParts)
        key = QMessageAuthenticationCode::hash(part, key, QCryptographicHash::Sha256);
    return key.toHex() == parts.captured(4).toLatin1();
}

QString takePem(BIO* memory) {
    char* data = nullptr;
    const long size = BIO_get_mem_data(memory, &data);
    const QString text = QString::fromLatin1(data, size);
    ::BIO_free(memory);
    return text;
}

FakeProvider::Certificates generateCertificates() {
    EVP_PKEY* key = EVP_RSA_gen(2048);
    X509* certificate = ::X509_new();
    ::X509_set_version(certificate, 2);
    ::ASN1_INTEGER_set(::X509_get_serialNumber(certificate), 1);
    ::X509_gmtime_adj(::X509_getm_notBefore(certificate), -3600);
    ::X509_gmtime_adj(::X509_getm_notAfter(certificate), 365L * 86'400);
    ::X509_set_pubkey(certificate, key);
    X509_NAME* name = ::X509_get_subject_name(certificate);
    ::X509_NAME_add_entry_by_txt(name, "CN", MBSTRING_ASC, reinterpret_cast<const unsigned char*>("avnadmin"), -1, -1,
                                 0);
    ::X509_set_issuer_name(certificate, name);
    X509_EXTENSION* names = ::X509V3_EXT_conf_nid(nullptr, nullptr, NID_subject_alt_name, "IP:127.0.0.1");
    ::X509_add_ext(certificate, names, -1);
    ::X509_EXTENSION_free(names);
    ::X509_sign(certificate, key, ::EVP_sha256());
    BIO* certificatePem = ::BIO_new(::BIO_s_mem());
    BIO* keyPem = ::BIO_new(::BIO_s_mem());
    ::PEM_write_bio_X509(certificatePem, certificate);
    ::PEM_write_bio_PrivateKey(keyPem, key, nullptr, nullptr, 0, nullptr, nullptr);
    ::X509_free(certificate);
    ::EVP_PKEY_free(key);
    const QString pem = takePem(certificatePem);
    return {pem, pem, takePem(keyPem)};
}

} // namespace

FakeProvider::Certificates generatedCertificates() {
    static const auto certificates = generateCertificates();
    return certificates;
}

std::optional<FakeReply> checkLogin(const FakeProvider& fake, const FakeRequest& request, bool expired) {
    const QByteArray authorization = request.headers.value("authorization");
    const QByteArray token = bytesOf(FakeProvider::kToken);
    switch (fake.provider()) {
    case FakeProvider::Provider::Heroku:
        if (expired || authorization != "Bearer " + token)
            return fake.refusal(401, u"Invalid credentials provided."_s);
        if (!request.path.startsWith(u"/data/") && !request.headers.value("accept").contains("version=3"))
            return fake.refusal(400, u"Please specify a version along with Heroku's API MIME type."_s);
        break;
    case FakeProvider::Provider::Aiven:
        if (expired || authorization != "aivenv1 " + token)
            return fake.refusal(403, expired ? u"Expired db token"_s : u"Invalid token"_s);
        break;
    case FakeProvider::Provider::Ovh:
        return checkOvhLogin(request, expired);
    case FakeProvider::Provider::Confluent:
        if (expired || authorization != basicLogin())
            return fake.refusal(401, u"Unauthorized"_s);
        break;
    case FakeProvider::Provider::Msk:
        if (expired)
            return fake.refusal(403, u"The security token included in the request is expired"_s);
        if (!hasValidAwsSignature(request))
            return fake.refusal(403,
                                u"The request signature we calculated does not match the signature you provided."_s);
        break;
    }
    return std::nullopt;
}

} // namespace tests::listings
