#pragma once
// The open file behind a Database. One thread uses it at a time.

#include "embedded-broker/platform/files.h"
#include "models/store/statement.h"

namespace models::store {

class DatabaseFile {
public:
    /// Only the profile, samsa.db, has a spare copy and is recovered.
    enum class Role { Profile, Other };
    DatabaseFile(QString path, QList<Migration> schema, Role role)
        : m_path(std::move(path))
        , m_schema(std::move(schema))
        , m_role(role) {}

    Result<void> open();
    /// Opens the profile again if it has turned out to be damaged, or if its file was emptied, removed or replaced.
    void followFile();

    [[nodiscard]] const QString& path() const { return m_path; }
    /// Runs the statement once for each list of values, and returns the rows of the last run.
    Result<QList<Row>> run(const char* sql, const QList<QList<QVariant>>& valueLists);
    Result<void> transaction(const std::function<Result<void>()>& work);
    [[nodiscard]] sqlite3* handle() const { return m_db.get(); }
    [[nodiscard]] int timesOpened() const { return m_timesOpened; }

private:
    Result<void> openAndCheck();
    Result<void> openProfile(bool mayRecover);
    [[nodiscard]] bool isReplaced() const;
    /// The caller holds the write lock, so that the copies of several programs are written in the order of their
    /// changes.
    Result<void> saveSpare();
    /// Catches up with changes that had no spare copy: those of a migration, of an older Samsa or of another tool.
    void refreshSpare();
    void noteFailure(const Error& error);
    static int noteWrite(void* self, int action, const char* table, const char*, const char*, const char*);

    const QString m_path;
    const QList<Migration> m_schema;
    const Role m_role;
    sqlite::Handle m_db; ///< While it is null, m_problem says why.
    Error m_problem;
    platform::FileFacts m_opened;
    int m_timesOpened = 0;
    bool m_isDamaged = false;
    bool m_changesProtection = false; ///< The current statement or transaction writes to a table of the spare copy.
};

} // namespace models::store
