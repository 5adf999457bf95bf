#include "models/store/salvage.h"

#include <QFileInfo>
#include <limits>
#include <sqlite3.h>

namespace models::store {

namespace {

/// After a damaged page, each following ID is tried. Far from the last good row, the steps grow to this fraction of the
/// distance, so that the search ends.
constexpr qint64 kDistancePerStep = 1024;
constexpr qint64 kRowIdMax = std::numeric_limits<qint64>::max() / 2;

class TableSalvage {
public:
    explicit TableSalvage(sqlite::Statement insert)
        : m_insert(std::move(insert)) {}

    /// `select` takes the first ID to read, and returns each row with its ID as the last column.
    Result<bool> copyAroundDamage(sqlite::Statement& select) {
        qint64 lastGood = 0;
        for (qint64 next = 0; next < kRowIdMax; next += std::max<qint64>(1, (next - lastGood) / kDistancePerStep)) {
            TRY(select.bind({next}));
            auto hasRow = select.step();
            for (; hasRow.value_or(false); hasRow = select.step()) {
                Row row = select.row();
                const qint64 id = row.takeLast().toLongLong();
                if (id < next || id >= kRowIdMax) // The page holds something else than its rows.
                    break;
                TRY(add(row));
                lastGood = next = id;
            }
            if (hasRow == false)
                break;
            m_isWhole = false;
        }
        return m_isWhole;
    }

    /// A table without row IDs is read up to its first damaged page.
    Result<bool> copyUntilDamage(sqlite::Statement& select) {
        auto hasRow = select.step();
        for (; hasRow.value_or(false); hasRow = select.step())
            TRY(add(select.row()));
        return m_isWhole && hasRow.has_value();
    }

private:
    Result<void> add(const Row& row) {
        const auto added = m_insert.run(row);
        if (added)
            return {};
        m_isWhole = false;
        const int code = added.error().kafkaCode & 0xff;
        if (code == SQLITE_CONSTRAINT || code == SQLITE_MISMATCH) // The row itself is damaged.
            return {};
        return std::unexpected(added.error());
    }

    sqlite::Statement m_insert;
    bool m_isWhole = true;
};

} // namespace

sqlite::Handle openDamaged(const QString& path) {
    if (QFileInfo(path).size() == 0)
        return nullptr;
    auto db = sqlite::open(path, sqlite::IfMissing::Fail).value_or(nullptr);
    if (!db)
        return nullptr;
    // SQLite reads a file that is shorter than its header says only with these two.
    sqlite3_db_config(db.get(), SQLITE_DBCONFIG_DEFENSIVE, 0, nullptr);
    sqlite3_db_config(db.get(), SQLITE_DBCONFIG_WRITABLE_SCHEMA, 1, nullptr);
    sqlite3_db_config(db.get(), SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, nullptr);
    return sqlite::script(db.get(), "PRAGMA cell_size_check=ON") && sqlite::versionOf(db.get()) ? std::move(db)
                                                                                                : nullptr;
}

Result<bool> salvageTable(sqlite3* damaged, const QString& table, sqlite3* to) {
    if (damaged == nullptr)
        return false;
    const QByteArray name = sqlite::quoted(table);
    const QByteArray all = "SELECT * FROM " + name + " NOT INDEXED";
    const QByteArray fromId = "SELECT *, rowid FROM " + name + " NOT INDEXED WHERE rowid >= ? ORDER BY rowid";
    const QStringList columns = TRY(sqlite::Statement::prepare(to, all.constData())).columns();
    auto selectAll = sqlite::Statement::prepare(damaged, all.constData());
    if (!selectAll || selectAll->columns() != columns)
        return false;
    TableSalvage salvage(TRY(sqlite::prepareInsert(to, table, columns)));
    auto selectFromId = sqlite::Statement::prepare(damaged, fromId.constData());
    return selectFromId ? salvage.copyAroundDamage(*selectFromId) : salvage.copyUntilDamage(*selectAll);
}

} // namespace models::store
