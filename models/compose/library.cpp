#include "models/compose/library.h"

#include "models/compose/text.h"
#include "models/store/database.h"

#include <QDateTime>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace models::compose {
namespace {

constexpr qsizetype kHistoryFormLengthMax = 256 << 10;
constexpr QLatin1String kSentMessageKey("sentMessage");

QString idOfKind(TemplateKind kind) {
    return kind == TemplateKind::Compose ? u"compose"_s : kind == TemplateKind::Copy ? u"copy"_s : u"repair"_s;
}

/// A null QString would be stored as NULL.
QVariant notNull(const QString& text) {
    return text.isNull() ? u""_s : text;
}

QString textOfForm(const QJsonObject& form) {
    return QString::fromUtf8(QJsonDocument(form).toJson(QJsonDocument::Compact));
}

QJsonObject formOfText(const QVariant& text) {
    return QJsonDocument::fromJson(text.toString().toUtf8()).object();
}

QJsonObject historyForm(Draft draft, const std::optional<SentMessage>& message) {
    for (const bool ofKey : {true, false}) // A null part still has the text that the form hides.
        if (draft.part(ofKey).format == PartFormat::Null)
            draft.part(ofKey) = {.format = PartFormat::Null};
    QJsonObject form = draft.toJson();
    if (message)
        form.insert(kSentMessageKey, QJsonObject{{u"partition"_s, message->partition},
                                                 {u"offset"_s, message->offset},
                                                 {u"key"_s, message->key},
                                                 {u"value"_s, message->value}});
    return form;
}

/// Runs `work` in a transaction and waits for its rows.
Result<QList<store::Row>> transact(store::Database& database,
                                   const std::function<Result<QList<store::Row>>(store::Connection&)>& work) {
    return database
        .run<QList<store::Row>>([&work](store::Connection& connection) -> Result<QList<store::Row>> {
            QList<store::Row> rows;
            TRY(connection.transaction([&](store::Connection& inside) -> Result<void> {
                rows = TRY(work(inside));
                return {};
            }));
            return rows;
        })
        .result();
}

Result<QList<store::Row>> runStatement(store::Database& database, const char* sql, const QList<QVariant>& values) {
    return database.run<QList<store::Row>>([&](store::Connection& connection) { return connection.query(sql, values); })
        .result();
}

Result<QString> checkedTemplateName(const QString& name) {
    if (name.trimmed().isEmpty())
        return fail(ErrorCode::Invalid, Text::tr("save the template"), Text::tr("it needs a name"));
    return name.trimmed();
}

} // namespace

Result<QList<SavedTemplate>> listTemplates(store::Database& database, const QString& clusterKey, TemplateKind kind) {
    const auto rows = TRY(runStatement(database,
                                       "SELECT id, name, topic, form, updated_ms FROM template "
                                       "WHERE cluster_key = ? AND kind = ? ORDER BY name COLLATE NOCASE, name",
                                       {clusterKey, idOfKind(kind)}));
    QList<SavedTemplate> all;
    for (const auto& row : rows)
        all.append(
            {row[0].toLongLong(), row[1].toString(), row[2].toString(), formOfText(row[3]), row[4].toLongLong()});
    return all;
}

Result<qint64> saveTemplate(store::Database& database, const QString& clusterKey, TemplateKind kind,
                            const SavedTemplate& saved) {
    const QString name = TRY(checkedTemplateName(saved.name));
    const auto rows = TRY(transact(database, [&](store::Connection& connection) -> Result<QList<store::Row>> {
        TRY(connection.execute(
            "INSERT INTO template(cluster_key, kind, name, topic, form, updated_ms) VALUES(?, ?, ?, ?, ?, ?) "
            "ON CONFLICT(cluster_key, kind, name) DO UPDATE "
            "SET topic = excluded.topic, form = excluded.form, updated_ms = excluded.updated_ms",
            {clusterKey, idOfKind(kind), name, notNull(saved.topic), textOfForm(saved.form),
             QDateTime::currentMSecsSinceEpoch()}));
        return connection.query("SELECT id FROM template WHERE cluster_key = ? AND kind = ? AND name = ?",
                                {clusterKey, idOfKind(kind), name});
    }));
    return rows.value(0).value(0).toLongLong();
}

Result<void> renameTemplate(store::Database& database, qint64 id, const QString& name) {
    const QString wanted = TRY(checkedTemplateName(name));
    TRY(transact(database, [&](store::Connection& connection) -> Result<QList<store::Row>> {
        const auto others =
            TRY(connection.query("SELECT 1 FROM template own JOIN template other USING (cluster_key, kind) "
                                 "WHERE own.id = ? AND other.id <> own.id AND other.name = ?",
                                 {id, wanted}));
        if (!others.isEmpty())
            return fail(ErrorCode::AlreadyExists, Text::tr("rename the template"),
                        Text::tr("another one is called %1").arg(wanted));
        return connection.query("UPDATE template SET name = ? WHERE id = ?", {wanted, id});
    }));
    return {};
}

Result<void> removeTemplate(store::Database& database, qint64 id) {
    TRY(runStatement(database, "DELETE FROM template WHERE id = ?", {id}));
    return {};
}

Result<QList<HistoryEntry>> listHistory(store::Database& database, const QString& clusterKey) {
    const auto rows = TRY(runStatement(database,
                                       "SELECT id, name, topic, form, at_ms, wanted, sent, problem FROM send_history "
                                       "WHERE cluster_key = ? ORDER BY id DESC",
                                       {clusterKey}));
    QList<HistoryEntry> all;
    for (const auto& row : rows) {
        const QJsonObject form = formOfText(row[3]);
        all.append({row[0].toLongLong(), row[1].toString(), row[2].toString(),
                    form.isEmpty() ? std::nullopt : std::optional(Draft::fromJson(form)), row[4].toLongLong(),
                    row[5].toLongLong(), row[6].toLongLong(), row[7].toString()});
        if (const auto message = form[kSentMessageKey].toObject(); !message.isEmpty())
            all.last().message = SentMessage{message[u"partition"].toInt(), message[u"offset"].toInteger(),
                                             message[u"key"].toString(), message[u"value"].toString()};
    }
    return all;
}

Result<void> addToHistory(store::Database& database, const QString& clusterKey, const HistoryEntry& entry) {
    QString form = entry.draft ? textOfForm(historyForm(*entry.draft, entry.message)) : QString();
    if (form.size() > kHistoryFormLengthMax)
        form.clear();
    TRY(transact(database, [&](store::Connection& connection) -> Result<QList<store::Row>> {
        TRY(connection.execute("INSERT INTO send_history(cluster_key, name, topic, form, at_ms, wanted, sent, problem) "
                               "VALUES(?, ?, ?, ?, ?, ?, ?, ?)",
                               {clusterKey, notNull(entry.name), notNull(entry.topic), notNull(form), entry.atMs,
                                entry.wanted, entry.sent, notNull(entry.problem)}));
        return connection.query(
            "DELETE FROM send_history WHERE id IN "
            "(SELECT id FROM send_history WHERE cluster_key = ? ORDER BY id DESC LIMIT -1 OFFSET ?)",
            {clusterKey, kHistoryMax});
    }));
    return {};
}

Result<void> clearHistory(store::Database& database, const QString& clusterKey) {
    TRY(runStatement(database, "DELETE FROM send_history WHERE cluster_key = ?", {clusterKey}));
    return {};
}

} // namespace models::compose
