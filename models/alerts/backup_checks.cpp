#include "models/alerts/backup_checks.h"

#include "models/alerts/text.h"
#include "models/base/task.h"
#include "models/store/stuck_backups.h"

namespace models::alerts {

namespace {

/// It is 0 if the place has no point, or if the newest one may be damaged.
qint64 usableSinceMs(const store::BackupNote& note) {
    return note.isMissing || (note.verifiedMs >= note.savedMs && !note.damagedFiles.isEmpty()) ? 0 : note.savedMs;
}

} // namespace

void BackupChecks::poll(const QString& clusterKey, bool isNeeded) {
    if (!isNeeded) {
        m_oldest.reset();
        m_sinceAsked.invalidate();
    }
    if (!isNeeded || (m_sinceAsked.isValid() && !m_sinceAsked.hasExpired(10'000)))
        return;
    m_sinceAsked.start();
    const auto oldest = [clusterKey] {
        auto notes = store::readBackupNotes(clusterKey);
        notes.removeIf([](const store::BackupNote& note) { return note.topics.isEmpty(); });
        for (auto& note : notes)
            if (const qint64 stuckMs = store::backupStuckSinceMs(note.place); stuckMs > 0)
                note.savedMs = std::min(note.savedMs, stuckMs);
        return notes.isEmpty() ? store::BackupNote() : std::ranges::min(notes, {}, usableSinceMs);
    };
    task::run(this, oldest, [this](const store::BackupNote& note) { m_oldest = note; });
}

Reading BackupChecks::reading(qint64 nowMs) const {
    constexpr qint64 kHourMs = 3'600'000;
    if (!m_oldest)
        return {std::nullopt, Text::tr("Looking for backups"), true};
    if (m_oldest->place.isEmpty())
        return unknownReading(Text::tr("No backup of this cluster was completed on this computer"));
    const qint64 sinceMs = usableSinceMs(*m_oldest);
    const qint64 hours = std::max<qint64>(0, nowMs - sinceMs) / kHourMs;
    if (sinceMs == 0)
        return {hours + 1, Text::tr("The backup in %1 is missing, unfinished or damaged").arg(m_oldest->place)};
    return {hours + 1, Text::tr("The last backup to %1 is %2 h old").arg(m_oldest->place, QString::number(hours))};
}

} // namespace models::alerts
