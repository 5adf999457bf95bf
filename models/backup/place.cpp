#include "models/backup/place.h"

#include "embedded-broker/platform/files.h"
#include "models/backup/text.h"
#include "models/base/file_writer.h"
#include "models/http/endpoint.h"

#include <QDir>
#include <QRegularExpression>
#include <QUrlQuery>
#include <cstring>
#include <openssl/evp.h>

namespace models::backup {

using namespace Qt::StringLiterals;

namespace {

class Folder final : public Place {
public:
    explicit Folder(QString root)
        : m_root(std::move(root)) {}

    Result<QByteArray> read(const QString& name, qint64 bytesMax) override {
        QFile file(pathOf(name));
        const auto facts = platform::factsOf(native(file.fileName()));
        if (!facts)
            return systemError(file.fileName());
        if (facts->kind != platform::FileFacts::Kind::File || std::cmp_greater(facts->size, bytesMax))
            return fail(ErrorCode::Corrupt, file.fileName(),
                        Text::tr("it is damaged, and 'samsa backup verify' shows which points need it"));
        QByteArray bytes = file.open(QIODevice::ReadOnly | QIODevice::Unbuffered) ? file.readAll() : QByteArray();
        if (file.error() != QFile::NoError)
            return fail(ErrorCode::Storage, file.fileName(), file.errorString());
        return bytes;
    }

    Result<void> write(const QString& name, const QByteArray& bytes) override {
        TRY(makeFolder(QFileInfo(pathOf(name)).path()));
        return writeFile(pathOf(name), bytes);
    }

    Result<void> create(const QString& name, const QByteArray& bytes) override {
        TRY(makeFolder(QFileInfo(pathOf(name)).path()));
        return writeFile(pathOf(name), bytes, FileWriter::Existing::Keep);
    }

    Result<QList<StoredFile>> list(const QString& folder) override {
        QList<StoredFile> files;
        const auto entries = platform::listDirectory(native(pathOf(folder)));
        if (!entries)
            return errno == ENOENT ? Result<QList<StoredFile>>() : systemError(pathOf(folder));
        for (const auto& entry : *entries) {
            const QString name = folder + QString::fromStdString(entry.name);
            if (const auto facts = platform::factsOf(native(pathOf(name))))
                files.append({name, static_cast<qint64>(facts->size), facts->modifiedNs / 1'000'000});
            else if (errno != ENOENT)
                return systemError(pathOf(name));
        }
        return files;
    }

    Result<void> remove(const QString& name) override {
        if (!platform::removeFile(native(pathOf(name))) && errno != ENOENT)
            return systemError(pathOf(name));
        return {};
    }

    [[nodiscard]] qint64 freeBytes() const override {
        QString path = m_root;
        while (!QFileInfo::exists(path) && QFileInfo(path).path() != path)
            path = QFileInfo(path).path();
        const auto space = platform::spaceAt(native(path));
        return space ? static_cast<qint64>(space->freeBytes) : -1;
    }

private:
    static std::string native(const QString& path) { return path.toStdString(); }
    static std::unexpected<Error> systemError(const QString& path) {
        const int error = errno;
        return fail(error == ENOENT ? ErrorCode::NotFound : ErrorCode::Storage, path,
                    QString::fromLocal8Bit(std::strerror(error)));
    }
    [[nodiscard]] QString pathOf(const QString& name) const { return name.isEmpty() ? m_root : m_root + u'/' + name; }

    const QString m_root;
};

} // namespace

Result<QString> placeName(const QString& typed) {
    static const QRegularExpression kScheme(u"^[a-zA-Z][a-zA-Z0-9+.-]+://"_s);
    static const QRegularExpression kBucket(u"^[sS]3://([a-zA-Z0-9._-]+(?:/[^?]*?)?)/*(\\?.*)?$"_s);
    if (!typed.isEmpty() && !typed.contains(kScheme)) // No shell has expanded the tilde of a form's field.
        return QDir::cleanPath(
            QFileInfo(typed.startsWith(u"~/") ? QDir::homePath() + typed.sliced(1) : typed).absoluteFilePath());
    const auto invalid = [](const QString& why) { return fail(ErrorCode::Invalid, u"PLACE"_s, why); };
    const auto parts = kBucket.match(typed);
    if (!parts.hasMatch())
        return invalid(Text::tr("give a folder, or s3://BUCKET/PREFIX"));
    for (const auto& [name, value] : QUrlQuery(parts.captured(2).mid(1)).queryItems(QUrl::FullyDecoded)) {
        if (name != u"endpoint" && name != u"region" && name != u"profile" && name != u"addressing_style")
            return invalid(Text::tr("a bucket's address takes only endpoint, region, profile and addressing_style"));
        if (name == u"addressing_style" && value != u"path" && value != u"virtual")
            return invalid(Text::tr("addressing_style must be path or virtual"));
        if (name == u"endpoint" && (!http::isUrl(value) || value.contains(u'@')))
            return invalid(Text::tr("the endpoint must be an http:// or https:// address without a login"));
    }
    return QString(u"s3://"_s + QDir::cleanPath(parts.captured(1)) + parts.captured(2));
}

std::unique_ptr<Place> openPlace(const QString& name, int stopFd) {
    return name.startsWith(u"s3://") ? openBucket(name, stopFd) : std::make_unique<Folder>(name);
}

QByteArray sha256Of(QByteArrayView bytes) {
    QByteArray digest(32, '\0');
    ::EVP_Digest(bytes.data(), static_cast<std::size_t>(bytes.size()), reinterpret_cast<unsigned char*>(digest.data()),
                 nullptr, ::EVP_sha256(), nullptr);
    return digest.toHex();
}

} // namespace models::backup
