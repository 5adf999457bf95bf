#pragma once
// Reads the XML that S3 answers with.

#include "models/backup/place.h"

#include <optional>

namespace models::backup {

struct BucketPage {
    QList<StoredFile> files;
    QString nextToken; ///< It is empty on the last page.
};

/// A page of ListObjectsV2 for `folder` below `root`. There is none if the XML is not a whole page.
std::optional<BucketPage> parseBucketPage(const QByteArray& xml, const QString& root, const QString& folder);

struct BucketError {
    QString code, message;
};

BucketError parseBucketError(const QByteArray& xml);

} // namespace models::backup
