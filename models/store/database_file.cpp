#include "models/store/database_file.h"

#include "embedded-broker/base/directory_owner.h"
#include "models/base/engine_errors.h"
#include "models/base/file_writer.h"
#include "models/base/reason.h"
#include "models/store/recovery.h"
#include "models/store/recovery_report.h"
#include "models/store/spare_copy.h"
#include "models/store/state_paths.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <cerrno>
#include <chrono>
#include <sqlite3.h>
#include <thread>

namespace models::store {

namespace {

/// The file as it is now, by SQLite's own copy (the log included), beside itself; the newest three are kept.
Result<void> backUp(sqlite3* db, const QString& path, int version) {
    const QString target = QStringLiteral("%1.before-%2").arg(path).arg(version);
    QFile::remove(target);
    TRY(writeFile(target, {})); // SQLite would create a file that everybody can read.
    TRY(sqlite::query(db, "VACUUM INTO ?", {target}));
    const QFileInfo info(path);
    auto copies = info.dir().entryInfoList({info.fileName() + QStringLiteral(".before-*")}, QDir::Files, QDir::Time);
    for (qsizetype i = 3; i < copies.size(); ++i)
        QFile::remove(copies[i].filePath());
    return {};
}

/// Programs that open a new, older or damaged file at the same time bring it up to date one after the other: SQLite
/// refuses the second one at once. The lock is on the directory and leaves nothing behind.
class Turn {
public:
    explicit Turn(const QString& directory)
        : m_directory(platform::openDirectoryLock(QFile::encodeName(directory).toStdString())) {
        const auto until = std::chrono::steady_clock::now() + std::chrono::seconds(5);
        while (m_directory && !platform::lock(m_directory.get(), platform::Lock::Exclusive, false) && errno == EAGAIN) {
            m_isOutOfTurn = std::chrono::steady_clock::now() >= until;
            if (m_isOutOfTurn)
                break;
            std::this_thread::sleep_for(std::chrono::milliseconds(5));
        }
    }
    /// Whether the wait timed out. The caller may then open the file, but must not recover it.
    [[nodiscard]] bool isOutOfTurn() const { return m_isOutOfTurn; }

private:
    platform::Descriptor m_directory;
    bool m_isOutOfTurn = false;
};

} // namespace

Result<void> DatabaseFile::open() {
    const QString what = Attempt::tr("open %1").arg(m_path);
    const QString folder = QFileInfo(m_path).absolutePath();
    m_db.reset();
    m_isDamaged = false;
    Result<void> opened;
    if (const auto owned = broker::checkOwner(folder.toStdString()); !owned && QFile::exists(folder)) {
        opened = fail(ErrorCode::Refused, what, translatedLibraryMessage(owned.error().message));
    } else {
        const Turn turn(folder);
        opened = m_role == Role::Profile ? openProfile(!turn.isOutOfTurn()) : openAndCheck();
    }
    if (!opened) {
        m_problem = opened.error();
        m_problem.what = what;
        return std::unexpected(m_problem);
    }
    ++m_timesOpened;
    if (m_role == Role::Profile)
        deliverRecoveryReport(m_path);
    return {};
}

Result<void> DatabaseFile::openAndCheck() {
    auto handle = TRY(sqlite::open(m_path, sqlite::IfMissing::Create));
    sqlite3* db = handle.get();
    TRY(sqlite::script(
        db, "PRAGMA journal_mode=WAL; PRAGMA synchronous=FULL; PRAGMA foreign_keys=ON; PRAGMA secure_delete=ON;"));
    const QString verdict = TRY(sqlite::query(db, "PRAGMA quick_check(1)")).value(0).value(0).toString();
    if (verdict != u"ok")
        return fail(ErrorCode::Corrupt, {}, verdict);
    const int version = TRY(sqlite::versionOf(db));
    const int newest = m_schema.isEmpty() ? 0 : m_schema.last().version;
    if (version > newest)
        return fail(ErrorCode::Unsupported, {},
                    Reason::tr("it was written by a newer Samsa (schema %1, this version supports %2)")
                        .arg(version)
                        .arg(newest));
    if (version == 0 && m_role == Role::Profile && SpareCopy::read(m_path).value_or(SpareCopy()).version() > 0)
        return fail(ErrorCode::Corrupt, {}, Reason::tr("it is empty"));
    if (version > 0 && version < newest)
        TRY(backUp(db, m_path, newest));
    TRY(sqlite::migrate(db, m_schema, newest));
    m_db = std::move(handle);
    return {};
}

Result<void> DatabaseFile::openProfile(bool mayRecover) {
    makeProfilePrivate(QFileInfo(m_path).absolutePath());
    // The first spare copy comes before the database, so that an interrupted creation is not taken for a loss.
    if (!mayHoldProfile(m_path))
        TRY(SpareCopy().save(m_path));
    const auto facts = platform::factsOf(m_path.toStdString());
    const bool isEmpty = facts ? facts->size == 0 : errno == ENOENT;
    const auto isBeingCreated = [this] {
        const auto spare = SpareCopy::read(m_path);
        return spare && spare->version() == 0;
    };
    auto opened =
        isEmpty && !isBeingCreated() ? fail(ErrorCode::Corrupt, {}, Reason::tr("it is empty")) : openAndCheck();
    if (!opened && sqlite::isDamage(opened.error())) {
        if (!mayRecover)
            return fail(ErrorCode::Busy, {}, Reason::tr("another Samsa is repairing it"));
        TRY(recoverProfile(m_path));
        opened = openAndCheck();
    }
    TRY(opened);
    m_opened = platform::factsOf(m_path.toStdString()).value_or(platform::FileFacts());
    refreshSpare();
    sqlite3_set_authorizer(m_db.get(), noteWrite, this);
    return {};
}

bool DatabaseFile::isReplaced() const {
    const auto now = platform::factsOf(m_path.toStdString());
    if (!now)
        return errno == ENOENT && mayHoldProfile(m_path);
    return now->size == 0 || now->device != m_opened.device || now->id != m_opened.id;
}

void DatabaseFile::followFile() {
    if (m_role == Role::Profile && (!m_db || m_isDamaged || isReplaced()))
        (void)open(); // After a failure, each statement returns m_problem.
}

void DatabaseFile::noteFailure(const Error& error) {
    m_isDamaged = m_isDamaged || sqlite::isDamage(error);
}

int DatabaseFile::noteWrite(void* self, int action, const char* table, const char*, const char*, const char*) {
    if ((action == SQLITE_INSERT || action == SQLITE_UPDATE || action == SQLITE_DELETE) &&
        isProtecting(QString::fromUtf8(table)))
        static_cast<DatabaseFile*>(self)->m_changesProtection = true;
    return SQLITE_OK;
}

Result<void> DatabaseFile::saveSpare() {
    if (isReplaced())
        return fail(ErrorCode::Busy, Attempt::tr("database"), Reason::tr("another Samsa is repairing it"));
    return TRY(SpareCopy::of(m_db.get())).save(m_path);
}

void DatabaseFile::refreshSpare() {
    // Only a copy that differs is worth the write lock.
    if (const auto spare = SpareCopy::of(m_db.get()); spare && spare->isSaved(m_path))
        return;
    if (!sqlite::script(m_db.get(), "BEGIN IMMEDIATE"))
        return;
    (void)saveSpare(); // A full disk must not keep anyone from reading.
    (void)sqlite::script(m_db.get(), "ROLLBACK");
}

Result<QList<Row>> DatabaseFile::run(const char* sql, const QList<QList<QVariant>>& valueLists) {
    if (!m_db)
        return std::unexpected(m_problem);
    const bool isAlone = sqlite3_get_autocommit(m_db.get()) != 0;
    if (isAlone)
        m_changesProtection = false;
    auto statement = sqlite::Statement::prepare(m_db.get(), sql);
    QList<Row> rows;
    const auto work = [&]() -> Result<void> {
        if (!statement)
            return std::unexpected(statement.error());
        for (const auto& values : valueLists)
            rows = TRY(statement->run(values));
        return {};
    };
    if (const auto done = isAlone && m_changesProtection ? transaction(work) : work(); !done) {
        noteFailure(done.error());
        return std::unexpected(done.error());
    }
    return rows;
}

Result<void> DatabaseFile::transaction(const std::function<Result<void>()>& work) {
    if (!m_db)
        return std::unexpected(m_problem);
    if (auto begun = sqlite::script(m_db.get(), "BEGIN IMMEDIATE"); !begun) {
        noteFailure(begun.error());
        return begun;
    }
    auto done = work();
    // The spare copy comes first, so that it is never older than the database.
    const bool savesSpare = std::exchange(m_changesProtection, false) && done;
    if (savesSpare)
        done = saveSpare();
    if (done)
        done = sqlite::script(m_db.get(), "COMMIT");
    if (done)
        return done;
    (void)sqlite::script(m_db.get(), "ROLLBACK");
    if (savesSpare)
        refreshSpare();
    return done;
}

} // namespace models::store
