#include "models/store/peek.h"

#include "models/store/spare_copy.h"
#include "models/store/state_paths.h"

#include <QFileInfo>

namespace models::store {

bool isKnownEmpty(const QString& path, const char* table) {
    if (QFileInfo(path).size() == 0)
        return !mayHoldProfile(path);
    const auto db = sqlite::open(path, sqlite::IfMissing::Fail);
    if (!db)
        return false;
    const auto findsNothing = [&db](const QByteArray& query) {
        const auto rows = sqlite::query(db->get(), query.constData());
        return rows && rows->isEmpty();
    };
    if (findsNothing(QByteArray("SELECT 1 FROM ") + table + " LIMIT 1"))
        return true;
    // A version that lacked the table has kept no spare copy.
    return !QFileInfo::exists(sparePathOf(path)) &&
           findsNothing(QByteArray("SELECT 1 FROM sqlite_schema WHERE name='") + table + '\'');
}

} // namespace models::store
