#include "models/store/backup_notes.h"

#include "models/base/file_writer.h"
#include "models/base/utc.h"
#include "models/store/state_paths.h"
#include "models/store/stuck_backups.h"

#include <QCryptographicHash>
#include <QDateTime>
#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLocale>

namespace models::store {

using namespace Qt::StringLiterals;

namespace {

QString noteDigest(const QString& text) {
    return QString::fromLatin1(QCryptographicHash::hash(text.toUtf8(), QCryptographicHash::Sha256).toHex().first(16));
}

/// The verification of a place belongs to no cluster, and has "verified" as its owner.
QString notePath(const QString& owner, const QString& place) {
    return u"%1/%2-%3.json"_s.arg(backupStateDirectory(), owner, noteDigest(place));
}

QJsonObject readNoteFile(const QString& path) {
    QFile file(path);
    return QJsonDocument::fromJson(file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray()).object();
}

void writeNoteFile(const QString& path, const QJsonObject& json) {
    if (makeFolder(backupStateDirectory()))
        (void)writeFile(path, QJsonDocument(json).toJson());
}

/// Whether a folder has the point of this time, or a later one. The names of manifests start with their time in UTC.
bool hasPointSince(const QString& place, qint64 ms) {
    const QString id = QLocale::c().toString(utcTime(ms), u"yyyyMMdd'T'HHmmss.zzz'Z'");
    return std::ranges::any_of(QDir(place + u"/points"_s).entryList({u"*Z-*.json"_s}, QDir::Files, QDir::NoSort),
                               [&id](const QString& name) { return name >= id; });
}

BackupNote noteOf(const QString& clusterKey, const QString& place, const QJsonObject& json) {
    const QJsonObject verified = readNoteFile(notePath(u"verified"_s, place));
    return {clusterKey,
            place,
            json[u"topics"].toVariant().toStringList(),
            json[u"masked"].toBool(),
            json[u"savedMs"].toInteger(),
            json[u"problem"].toString(),
            json[u"failed"].toBool(),
            static_cast<BackupNote::Activity>(std::clamp(json[u"activity"].toInt(), 0, 2)),
            json[u"share"].toDouble(),
            json[u"activeMs"].toInteger(),
            verified[u"verifiedMs"].toInteger(),
            verified[u"damagedFiles"].toVariant().toStringList(),
            json[u"encrypted"].toBool(),
            json[u"savedMs"].toInteger() > 0 && !place.startsWith(u"s3://") &&
                !hasPointSince(place, json[u"savedMs"].toInteger())};
}

} // namespace

QString backupStateDirectory() {
    return stateDirectory() + u"/backups"_s;
}

QList<BackupNote> readBackupNotes(const QString& clusterKey) {
    QList<BackupNote> notes;
    for (const auto& file : QDir(backupStateDirectory()).entryInfoList({noteDigest(clusterKey) + u"-*.json"_s}))
        if (const QJsonObject json = readNoteFile(file.filePath()); json[u"place"].isString())
            notes.append(noteOf(clusterKey, json[u"place"].toString(), json));
    std::ranges::sort(notes, {}, &BackupNote::place);
    return notes;
}

BackupNote readBackupNote(const QString& clusterKey, const QString& place) {
    BackupNote note = noteOf(clusterKey, place, readNoteFile(notePath(noteDigest(clusterKey), place)));
    if (clusterKey.isEmpty()) // The caller knows only the place, so the newest point of any cluster counts.
        for (const auto& file : QDir(backupStateDirectory()).entryInfoList({u"*-"_s + noteDigest(place) + u".json"_s}))
            note.savedMs = std::max(note.savedMs, readNoteFile(file.filePath())[u"savedMs"].toInteger());
    return note;
}

void writeBackupNote(const BackupNote& note) {
    const QString path = notePath(noteDigest(note.clusterKey), note.place);
    if (note.clusterKey.isEmpty() || (note.topics.isEmpty() && note.activity == BackupNote::Activity::None)) {
        QFile::remove(path);
        return;
    }
    writeNoteFile(path, {{u"place"_s, note.place},
                         {u"topics"_s, QJsonArray::fromStringList(note.topics)},
                         {u"masked"_s, note.isMasked},
                         {u"encrypted"_s, note.isEncrypted},
                         {u"savedMs"_s, note.savedMs},
                         {u"problem"_s, note.problem},
                         {u"failed"_s, note.hasFailed},
                         {u"activity"_s, static_cast<int>(note.activity)},
                         {u"share"_s, note.share},
                         {u"activeMs"_s, note.activeMs}});
}

void noteBackupVerified(const QString& place, const QStringList& damagedFiles) {
    writeNoteFile(notePath(u"verified"_s, place), {{u"verifiedMs"_s, QDateTime::currentMSecsSinceEpoch()},
                                                   {u"damagedFiles"_s, QJsonArray::fromStringList(damagedFiles)}});
}

void noteBackupStuck(const QString& place, qint64 sinceMs) {
    if (sinceMs > 0)
        writeNoteFile(notePath(u"stuck"_s, place), {{u"sinceMs"_s, sinceMs}});
    else
        QFile::remove(notePath(u"stuck"_s, place));
}

qint64 backupStuckSinceMs(const QString& place) {
    return readNoteFile(notePath(u"stuck"_s, place))[u"sinceMs"].toInteger();
}

} // namespace models::store
