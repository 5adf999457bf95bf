#pragma once
// Where backups are stored: a folder, or a prefix in an S3 bucket. The calls block, and may come from several threads.

#include "models/base/error.h"

#include <QList>
#include <memory>
#include <optional>

namespace models::backup {

struct StoredFile {
    QString name; ///< From the place's root: "data/17.zst".
    qint64 bytes = 0;
    qint64 modifiedMs = 0;
    bool isArchived = false; ///< It is in cold storage, from which it has to be retrieved before it can be read.
};

/// What a bucket does to its files, as far as its answers have shown.
struct BucketRules {
    bool keepsVersions = false;         ///< Removing a file only hides it.
    std::optional<int> expiryDays = {}; ///< Files are deleted at this age.
};

class Place {
public:
    virtual ~Place() = default;
    /// NotFound if there is no such file, Corrupt if it is larger than `bytesMax`, and Busy if it is archived.
    virtual Result<QByteArray> read(const QString& name, qint64 bytesMax) = 0;
    /// The file appears whole or not at all, and is durable when the call returns.
    virtual Result<void> write(const QString& name, const QByteArray& bytes) = 0;
    /// Like write(), but it leaves a file that exists as it is. Not every service and file system can ensure that.
    virtual Result<void> create(const QString& name, const QByteArray& bytes) = 0;
    /// `folder` is empty for the root, or ends with a slash. One that does not exist has no files.
    virtual Result<QList<StoredFile>> list(const QString& folder) = 0;
    /// One that does not exist is fine.
    virtual Result<void> remove(const QString& name) = 0;
    /// It is -1 if that is not known.
    [[nodiscard]] virtual qint64 freeBytes() const { return -1; }
    [[nodiscard]] virtual BucketRules rules() { return {}; }
};

/// One spelling of a place: an absolute path, or an s3:// address without a final slash. It touches nothing.
Result<QString> placeName(const QString& typed);
/// Takes what placeName() has returned. When `stopFd` becomes readable, a bucket's requests end as Cancelled. Later
/// ones get a few seconds, in which the work can record how far it has come.
std::unique_ptr<Place> openPlace(const QString& name, int stopFd = -1);
std::unique_ptr<Place> openBucket(const QString& address, int stopFd = -1);

/// In hexadecimal digits.
QByteArray sha256Of(QByteArrayView bytes);

} // namespace models::backup
