#include "models/store/spare_copy.h"

#include "models/base/file_writer.h"

#include <QCryptographicHash>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>

namespace models::store {

using namespace Qt::StringLiterals;

namespace {

QByteArray spareBytesOf(const QString& databasePath) {
    QFile file(sparePathOf(databasePath));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

QString checksumOf(const QJsonObject& tables) {
    const QByteArray text = QJsonDocument(tables).toJson(QJsonDocument::Compact);
    return QString::fromLatin1(QCryptographicHash::hash(text, QCryptographicHash::Sha256).toHex());
}

QJsonValue cellToJson(const QVariant& cell) {
    if (cell.typeId() == QMetaType::QByteArray)
        return QJsonObject{{u"base64"_s, QString::fromLatin1(cell.toByteArray().toBase64())}};
    return QJsonValue::fromVariant(cell);
}

QVariant cellFromJson(const QJsonValue& cell) {
    return cell.isObject() ? QByteArray::fromBase64(cell[u"base64"].toString().toLatin1()) : cell.toVariant();
}

/// The rows stay in the order of their IDs, which decides between masking rules.
Result<QJsonObject> tableToJson(sqlite3* db, const QString& table) {
    const QByteArray sql = "SELECT * FROM " + sqlite::quoted(table) + " NOT INDEXED";
    auto select = TRY(sqlite::Statement::prepare(db, sql.constData()));
    QJsonArray rows;
    for (const Row& row : TRY(select.run())) {
        QJsonArray cells;
        for (const auto& cell : row)
            cells.append(cellToJson(cell));
        rows.append(cells);
    }
    return QJsonObject{{u"columns"_s, QJsonArray::fromStringList(select.columns())}, {u"rows"_s, rows}};
}

} // namespace

bool isProtecting(const QString& table) {
    return table == u"connection" || table.startsWith(u"mask") || table == u"throttle";
}

QString sparePathOf(const QString& databasePath) {
    return databasePath + u".spare"_s;
}

Result<SpareCopy> SpareCopy::of(sqlite3* db) {
    SpareCopy copy;
    copy.m_version = TRY(sqlite::versionOf(db));
    for (const auto& table : TRY(sqlite::tablesOf(db)))
        if (isProtecting(table))
            copy.m_tables.insert(table, TRY(tableToJson(db, table)));
    return copy;
}

std::optional<SpareCopy> SpareCopy::read(const QString& databasePath) {
    const QJsonObject json = QJsonDocument::fromJson(spareBytesOf(databasePath)).object();
    SpareCopy copy;
    copy.m_version = json[u"schema"].toInt(-1);
    copy.m_tables = json[u"tables"].toObject();
    if (copy.m_version < 0 || json[u"sha256"] != checksumOf(copy.m_tables))
        return std::nullopt;
    return copy;
}

QByteArray SpareCopy::bytes() const {
    const QJsonObject json{{u"schema"_s, m_version}, {u"sha256"_s, checksumOf(m_tables)}, {u"tables"_s, m_tables}};
    return QJsonDocument(json).toJson(QJsonDocument::Compact);
}

bool SpareCopy::isSaved(const QString& databasePath) const {
    return spareBytesOf(databasePath) == bytes();
}

Result<void> SpareCopy::save(const QString& databasePath) const {
    return isSaved(databasePath) ? Result<void>() : writeFile(sparePathOf(databasePath), bytes());
}

Result<void> SpareCopy::restoreInto(sqlite3* db) const {
    for (const auto& name : m_tables.keys()) {
        const QJsonObject table = m_tables[name].toObject();
        TRY(sqlite::script(db, QByteArray("DELETE FROM " + sqlite::quoted(name)).constData()));
        auto insert = TRY(sqlite::prepareInsert(db, name, table[u"columns"].toVariant().toStringList()));
        for (const auto& cells : table[u"rows"].toArray()) {
            Row row;
            for (const auto& cell : cells.toArray())
                row.append(cellFromJson(cell));
            TRY(insert.run(row));
        }
    }
    return {};
}

} // namespace models::store
