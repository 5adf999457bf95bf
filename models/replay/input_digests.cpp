#include "models/replay/input_digests.h"

#include "models/base/file_writer.h"

#include <QFile>
#include <QFileInfo>
#include <algorithm>
#include <openssl/evp.h>
#include <openssl/sha.h>

namespace models::replay {
namespace {

constexpr qsizetype kDigestBytes = sizeof(InputDigests::Digest);

/// A file of digests begins with this one, because the hash function and the byte order depend on the platform.
QByteArray hashFunctionMark() {
    const auto mark = InputDigests::of("Samsa's digests of lines");
    return {reinterpret_cast<const char*>(&mark), kDigestBytes};
}

} // namespace

std::optional<qint64> InputDigests::firstDifference(const InputDigests& other, qint64 count) const {
    const qint64 shared = std::min<qint64>({count, m_digests.size(), other.m_digests.size()});
    const auto first = m_digests.cbegin();
    const qint64 equal = std::mismatch(first, first + shared, other.m_digests.cbegin()).first - first;
    return equal < count ? std::optional(equal + 1) : std::nullopt;
}

QList<InputDigests::Digest> InputDigests::sorted(qint64 count) const {
    auto digests = m_digests.mid(0, count);
    std::ranges::sort(digests);
    return digests;
}

Result<void> InputDigests::save(const QString& path) const {
    TRY(makeFolder(QFileInfo(path).path()));
    FileWriter file(path);
    TRY(file.write(hashFunctionMark()));
    TRY(file.write(
        QByteArrayView(reinterpret_cast<const char*>(m_digests.constData()), m_digests.size() * kDigestBytes)));
    return file.commit();
}

std::optional<InputDigests> InputDigests::load(const QString& path) {
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly) || file.read(kDigestBytes) != hashFunctionMark())
        return std::nullopt;
    InputDigests loaded;
    loaded.m_digests.resize(file.size() / kDigestBytes - 1);
    const qint64 bytes = loaded.m_digests.size() * kDigestBytes;
    if (file.read(reinterpret_cast<char*>(loaded.m_digests.data()), bytes) != bytes)
        return std::nullopt;
    return loaded;
}

// OpenSSL uses the processor's SHA instructions, which QCryptographicHash does not.
InputFingerprint::InputFingerprint()
    : m_context(EVP_MD_CTX_new(), EVP_MD_CTX_free) {
    if (!m_context || EVP_DigestInit_ex(m_context.get(), EVP_sha256(), nullptr) != 1)
        qFatal("OpenSSL offers no SHA-256");
}

void InputFingerprint::add(const char* bytes, qsizetype size) {
    EVP_DigestUpdate(m_context.get(), bytes, static_cast<std::size_t>(size));
}

QByteArray InputFingerprint::hexadecimal() {
    QByteArray digest(SHA256_DIGEST_LENGTH, '\0');
    EVP_DigestFinal_ex(m_context.get(), reinterpret_cast<unsigned char*>(digest.data()), nullptr);
    return digest.toHex();
}

} // namespace models::replay
