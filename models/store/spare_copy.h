#pragma once
// The spare copy of what protects the user's clusters: connections with their locks, masks with their keys, and the
// throttles that Samsa has yet to remove. It is a JSON file beside samsa.db, and holds whole tables, but no messages.

#include "models/store/statement.h"

#include <QJsonObject>

namespace models::store {

/// Whether the spare copy holds this table.
bool isProtecting(const QString& table);
QString sparePathOf(const QString& databasePath);

class SpareCopy {
public:
    /// An empty copy of version 0 says that the database has yet to be created.
    SpareCopy() = default;
    /// The caller has begun a transaction, so that the tables fit together.
    static Result<SpareCopy> of(sqlite3* db);
    /// Returns nothing if the file is missing or damaged.
    static std::optional<SpareCopy> read(const QString& databasePath);

    /// That of the database's schema.
    [[nodiscard]] int version() const { return m_version; }
    [[nodiscard]] bool isSaved(const QString& databasePath) const;
    Result<void> save(const QString& databasePath) const;
    /// Replaces the rows of its tables in a database of the same version.
    Result<void> restoreInto(sqlite3* db) const;

private:
    [[nodiscard]] QByteArray bytes() const;

    int m_version = 0;
    QJsonObject m_tables;
};

} // namespace models::store
