#include "models/client/key_store.h"

#include "models/base/reason.h"

#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>
#include <memory>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/pkcs12.h>

namespace models::client {

namespace {

constexpr qint64 kStoreBytesMax = 16 << 20;
constexpr int kPemLine = 64;

using BioPtr = std::unique_ptr<BIO, decltype(&::BIO_free)>;

QString lastError() {
    char text[256] = "unknown";
    if (const auto code = ::ERR_get_error(); code != 0)
        ::ERR_error_string_n(code, text, sizeof text);
    ::ERR_clear_error();
    return QString::fromLocal8Bit(text);
}

} // namespace

StoreKind storeKind(const QString& path) {
    QFile file(path);
    if (!QFileInfo(path).isFile() || !file.open(QIODevice::ReadOnly))
        return StoreKind::Missing;
    const QByteArray begin = file.read(4096);
    if (begin.startsWith("\xFE\xED\xFE\xED") || begin.startsWith("\xCE\xCE\xCE\xCE"))
        return StoreKind::Jks;
    if (begin.contains("-----BEGIN "))
        return StoreKind::Pem;
    return begin.startsWith('\x30') ? StoreKind::Pkcs12 : StoreKind::Other;
}

Result<QString> certificatesOf(const QString& path, const QString& password, bool withKey) {
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return fail(ErrorCode::TlsFailed, path, file.errorString());
    const QByteArray bytes = file.read(kStoreBytesMax);
    const BioPtr in(::BIO_new_mem_buf(bytes.constData(), static_cast<int>(bytes.size())), ::BIO_free);
    const std::unique_ptr<PKCS12, decltype(&::PKCS12_free)> store(::d2i_PKCS12_bio(in.get(), nullptr), ::PKCS12_free);
    if (!store)
        return fail(ErrorCode::TlsFailed, path, Reason::tr("this is not a PKCS#12 store: %1").arg(lastError()));
    EVP_PKEY* key = nullptr;
    X509* own = nullptr;
    STACK_OF(X509)* others = nullptr;
    const bool opened = ::PKCS12_parse(store.get(), password.toUtf8().constData(), &key, &own, &others) == 1;
    const QString why = opened ? QString() : lastError();
    const BioPtr out(::BIO_new(::BIO_s_mem()), ::BIO_free);
    if (own != nullptr)
        ::PEM_write_bio_X509(out.get(), own);
    for (int i = 0; i < sk_X509_num(others); ++i)
        ::PEM_write_bio_X509(out.get(), sk_X509_value(others, i));
    if (withKey && key != nullptr)
        ::PEM_write_bio_PrivateKey(out.get(), key, nullptr, nullptr, 0, nullptr, nullptr);
    ::EVP_PKEY_free(key);
    ::X509_free(own);
    sk_X509_pop_free(others, ::X509_free);
    if (!opened)
        return fail(ErrorCode::TlsFailed, path,
                    Reason::tr("the store cannot be opened with this password: %1").arg(why));
    char* text = nullptr;
    const auto size = ::BIO_get_mem_data(out.get(), &text);
    if (size <= 0)
        return fail(ErrorCode::TlsFailed, path, Reason::tr("the store has no certificate"));
    return QString::fromLatin1(text, static_cast<qsizetype>(size));
}

QString pemWithLines(const QString& text) {
    static const QRegularExpression block(QStringLiteral("-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \\1-----"),
                                          QRegularExpression::DotMatchesEverythingOption);
    static const QRegularExpression blanks(QStringLiteral("(?:\\s|\\\\+[rn])+"));
    QStringList blocks;
    auto matches = block.globalMatch(text);
    while (matches.hasNext()) {
        const auto match = matches.next();
        QString inside = match.captured(2);
        if (inside.contains(u':')) // headers of an encrypted key: their lines mean something
            return QString(text).replace(QLatin1String("\\n"), QLatin1String("\n"));
        inside.remove(blanks);
        QString lines = QStringLiteral("-----BEGIN %1-----\n").arg(match.captured(1));
        for (qsizetype i = 0; i < inside.size(); i += kPemLine)
            lines += inside.mid(i, kPemLine) + u'\n';
        blocks.append(lines + QStringLiteral("-----END %1-----\n").arg(match.captured(1)));
    }
    return blocks.isEmpty() ? text : blocks.join(QString());
}

} // namespace models::client
