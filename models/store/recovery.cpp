#include "models/store/recovery.h"

#include "embedded-broker/platform/files.h"
#include "models/base/reason.h"
#include "models/store/recovery_report.h"
#include "models/store/salvage.h"
#include "models/store/spare_copy.h"

#include <QDateTime>
#include <QFile>
#include <QFileInfo>
#include <QScopeGuard>
#include <cerrno>
#include <cstring>

namespace models::store {

using namespace Qt::StringLiterals;

namespace {

std::unexpected<Error> unrecoverable() {
    return fail(ErrorCode::Corrupt, {},
                Reason::tr("it is damaged or empty, and its connections, locks and masks have no intact spare copy. "
                           "Restore it from a backup, or move all files named samsa.db* elsewhere to start without "
                           "them"));
}

/// Returns the tables that have lost rows.
Result<QStringList> salvageTables(sqlite3* damaged, sqlite3* rebuilt, bool hasSpare) {
    TRY(salvageTable(damaged, u"sqlite_sequence"_s, rebuilt)); // The ID of a lost audit entry is not used again.
    const QStringList tables = TRY(sqlite::tablesOf(rebuilt));
    QStringList incomplete;
    for (const auto& table : tables) {
        if (hasSpare && isProtecting(table))
            continue;
        const bool isWhole = TRY(salvageTable(damaged, table, rebuilt));
        if (!isWhole)
            incomplete.append(table);
    }
    // A replay that has lost a range, a position or its edits would continue with the wrong messages.
    const auto isOfReplays = [](const QString& table) { return table.startsWith(u"replay"); };
    if (std::ranges::any_of(incomplete, isOfReplays))
        for (const auto& table : tables)
            if (isOfReplays(table))
                TRY(sqlite::script(rebuilt, QByteArray("DELETE FROM " + sqlite::quoted(table)).constData()));
    return incomplete;
}

/// Each source is copied while the new file has that source's schema. Returns the tables that have lost rows.
Result<QStringList> rebuild(const QString& path, const QString& rebuiltPath) {
    const int newest = migrations().last().version;
    auto spare = SpareCopy::read(path);
    if (spare && spare->version() == 0)
        spare.reset();
    if (spare && spare->version() > newest)
        return fail(ErrorCode::Unsupported, {},
                    Reason::tr("it is damaged or empty, and only the newer Samsa that wrote it can recover it"));
    const sqlite::Handle damaged = openDamaged(path);
    int version = damaged ? sqlite::versionOf(damaged.get()).value_or(0) : 0;
    if (version < 1 || version > newest) {
        if (!spare)
            return unrecoverable();
        version = spare->version();
    }

    const sqlite::Handle rebuilt = TRY(sqlite::open(rebuiltPath, sqlite::IfMissing::Create));
    sqlite3* db = rebuilt.get();
    TRY(sqlite::script(db, "PRAGMA journal_mode=MEMORY; PRAGMA synchronous=OFF"));
    const auto restoreSpare = [&]() -> Result<void> {
        TRY(sqlite::migrate(db, migrations(), spare->version()));
        return spare->restoreInto(db);
    };
    if (spare && spare->version() < version)
        TRY(restoreSpare());
    TRY(sqlite::migrate(db, migrations(), version));
    TRY(sqlite::script(db, "BEGIN"));
    QStringList incomplete = TRY(salvageTables(damaged.get(), db, spare.has_value()));
    TRY(sqlite::script(db, "COMMIT"));
    if (std::ranges::any_of(incomplete, isProtecting))
        return unrecoverable();
    if (spare && spare->version() >= version) {
        spare = SpareCopy::read(path).value_or(*spare); // A program that has the file open may have saved a change.
        TRY(restoreSpare());
    }
    return incomplete;
}

std::unexpected<Error> systemFailure() {
    return fail(ErrorCode::Storage, {}, QString::fromLocal8Bit(std::strerror(errno)));
}

/// The log goes along, because SQLite would apply it to the new file.
Result<void> setAside(const std::string& path, const std::string& aside) {
    const auto facts = platform::factsOf(path);
    if (facts && !(facts->size == 0 ? platform::removeFile(path) : platform::rename(path, aside)))
        return systemFailure();
    const auto log = platform::factsOf(path + "-wal");
    if (log &&
        !(log->size == 0 ? platform::removeFile(path + "-wal") : platform::rename(path + "-wal", aside + "-wal")))
        return systemFailure();
    if (!platform::removeFile(path + "-shm") && errno != ENOENT)
        return systemFailure();
    return {};
}

QString newAsidePath(const QString& path) {
    const QString stem = path + QDateTime::currentDateTimeUtc().toString(u"'.damaged-'yyyyMMdd'T'HHmmss'Z'");
    QString aside = stem;
    for (int number = 2; QFile::exists(aside); ++number)
        aside = u"%1-%2"_s.arg(stem).arg(number);
    return aside;
}

} // namespace

Result<void> recoverProfile(const QString& databasePath) {
    const QString rebuiltPath = databasePath + u".rebuilt"_s;
    QFile::remove(rebuiltPath);
    const auto removeRebuilt = qScopeGuard([&rebuiltPath] { QFile::remove(rebuiltPath); });
    const QStringList incomplete = TRY(rebuild(databasePath, rebuiltPath));
    const std::string path = databasePath.toStdString();
    if (const auto file = platform::openFile(rebuiltPath.toStdString(), platform::Open::ReadWrite);
        !file || !platform::syncFile(file.get()))
        return systemFailure();

    const QString aside = newAsidePath(databasePath);
    TRY(leaveRecoveryReport(databasePath, QFileInfo(databasePath).size() > 0 ? aside : QString(), incomplete));
    // A crash between these two steps leaves no samsa.db, and the next program recovers it from the spare copy.
    auto replaced = setAside(path, aside.toStdString());
    if (replaced && !platform::rename(rebuiltPath.toStdString(), path))
        replaced = systemFailure();
    if (!replaced)
        withdrawRecoveryReport(databasePath);
    platform::syncDirectory(QFileInfo(databasePath).absolutePath().toStdString());
    return replaced;
}

} // namespace models::store
