// Adds a point to a place that other computers may be using. There is no shared lock: each writer writes first and then
// looks at what the others have done, so at least one of two that conflict notices it.
#include "models/backup/archive.h"
#include "models/backup/text.h"
#include "models/base/format.h"

#include <QDateTime>

namespace models::backup {

using namespace Qt::StringLiterals;

namespace {

/// Busy if one of them is gone.
Result<QList<StoredFile>> storedFilesOf(Place& place, const Point& point) {
    QHash<QString, StoredFile> stored;
    for (const auto& file : TRY(place.list(u"data/"_s)))
        stored.insert(file.name, file);
    QList<StoredFile> needed;
    for (const auto& topic : point.topics)
        for (const auto& partition : topic.partitions)
            for (const auto& chunk : partition.chunks) {
                if (!stored.contains(chunk.file))
                    return fail(ErrorCode::Busy, {},
                                Text::tr("%1 was removed while the backup ran; run it again").arg(chunk.file));
                needed.append(stored.value(chunk.file));
            }
    return needed;
}

QStringList warningsAbout(const QList<StoredFile>& files, const BucketRules& rules) {
    QStringList warnings;
    if (std::ranges::any_of(files, &StoredFile::isArchived))
        warnings.append(Text::tr("The bucket has archived files of this point, so they have to be retrieved before a "
                                 "restore."));
    if (!rules.expiryDays)
        return warnings;
    constexpr qint64 kDayMs = 86'400'000;
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    qint64 oldestMs = nowMs;
    for (const auto& file : files)
        oldestMs = std::min(oldestMs, file.modifiedMs);
    warnings.append(Text::tr("The bucket deletes files after %n day(s), so this point may be lost from %1 on.", nullptr,
                             *rules.expiryDays)
                        .arg(format::dateTime(oldestMs + *rules.expiryDays * kDayMs)));
    if (oldestMs < nowMs - kDayMs)
        warnings.append(Text::tr("It builds on older files, so a full backup (--full) would last longer."));
    return warnings;
}

} // namespace

Result<AddedPoint> Archive::addPoint(const Point& point, qint64 timeMs) const {
    TRY(storedFilesOf(*m_place, point));
    const Manifest added = TRY(write(point, timeMs, Folder::Points));
    const auto takeBack = [&](const QString& why) {
        (void)m_place->remove(added.file);
        return fail(ErrorCode::Busy, name(), why);
    };
    for (const auto& other : TRY(manifests())) {
        if (other.file == added.file || m_earlierPoints.contains(other.file))
            continue;
        if (other.id == added.id)
            return takeBack(Text::tr("another backup has added a point with the same time; run this one again"));
        const auto theirs = read(other);
        if (!theirs && !isDamage(theirs.error()))
            return std::unexpected(theirs.error());
        if (theirs ? theirs->clusterId == point.clusterId && theirs->maskedWith == point.maskedWith
                   : theirs.error().code == ErrorCode::NotFound)
            continue;
        // What this run has left unfinished would keep the other backup out of the place.
        for (const auto& unfinished : manifests(Folder::Unfinished).value_or(QList<Manifest>()))
            (void)m_place->remove(unfinished.file);
        return takeBack(Text::tr("another backup has claimed it at the same time, with another cluster, key or "
                                 "masking; run this one again"));
    }
    const auto files = storedFilesOf(*m_place, point);
    if (!files && files.error().code == ErrorCode::Busy)
        return takeBack(files.error().why);
    return AddedPoint{added.id, warningsAbout(TRY(files), m_place->rules())};
}

} // namespace models::backup
