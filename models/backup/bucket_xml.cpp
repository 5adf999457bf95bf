#include "models/backup/bucket_xml.h"

#include <QDateTime>
#include <QXmlStreamReader>
#include <functional>
#include <utility>

namespace models::backup {
namespace {

/// Calls `visit` with the name and the text of each element that has no children. False if the XML is malformed.
bool forEachLeaf(const QByteArray& xml, const std::function<void(QStringView, const QString&)>& visit) {
    QXmlStreamReader reader(xml);
    std::optional<QString> text;
    while (!reader.atEnd()) {
        reader.readNext();
        if (reader.isStartElement())
            text.emplace();
        else if (reader.isCharacters() && text)
            text->append(reader.text());
        else if (reader.isEndElement())
            visit(reader.name(), std::exchange(text, std::nullopt).value_or(QString()));
    }
    return !reader.hasError();
}

/// A file of unknown age counts as new, so that pruning does not take it for an orphan.
qint64 timeOrNow(const QDateTime& time) {
    return time.isValid() ? time.toMSecsSinceEpoch() : QDateTime::currentMSecsSinceEpoch();
}

} // namespace

std::optional<BucketPage> parseBucketPage(const QByteArray& xml, const QString& root, const QString& folder) {
    BucketPage page;
    StoredFile file;
    QDateTime modified;
    bool isListing = false, isTruncated = false;
    const auto take = [&](QStringView element, const QString& text) {
        if (element == u"Key" || element == u"Prefix")
            file.name = text;
        else if (element == u"Size")
            file.bytes = text.toLongLong();
        else if (element == u"LastModified")
            modified = QDateTime::fromString(text, Qt::ISODateWithMs);
        else if (element == u"StorageClass")
            file.isArchived = text == u"GLACIER" || text == u"DEEP_ARCHIVE";
        else if (element == u"IsTruncated")
            isTruncated = text == u"true";
        else if (element == u"NextContinuationToken")
            page.nextToken = text;
        else if ((element == u"Contents" || element == u"CommonPrefixes") &&
                 file.name.size() > root.size() + folder.size())
            page.files.append(
                {std::exchange(file.name, {}).sliced(root.size()), file.bytes, timeOrNow(modified), file.isArchived});
        if (element == u"Contents") {
            modified = {};
            file = {};
        }
        isListing = element == u"ListBucketResult";
    };
    if (!forEachLeaf(xml, take) || !isListing || (isTruncated && page.nextToken.isEmpty()))
        return std::nullopt;
    return page;
}

BucketError parseBucketError(const QByteArray& xml) {
    BucketError error;
    forEachLeaf(xml, [&error](QStringView element, const QString& text) {
        if (element == u"Code")
            error.code = text.left(80);
        else if (element == u"Message")
            error.message = text.left(300);
    });
    return error;
}

} // namespace models::backup
