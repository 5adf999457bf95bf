#include "models/series/history.h"

#include "models/series/archive.h"
#include "models/series/columns.h"
#include "models/series/event_wording.h"

#include <QFile>
#include <algorithm>

namespace models::series {
namespace {

using store::Connection;

constexpr int kSqliteCorrupt = 11;
constexpr int kSqliteNotADatabase = 26;

/// SQLite takes a null string for NULL.
QString known(const QString& text) {
    return text.isNull() ? QStringLiteral("") : text;
}

/// Queues `work(archive, connection, answer)` as one transaction.
template <class T, class Work>
QFuture<Result<T>> transact(store::Database& database, const std::shared_ptr<Archive>& archive, Work work) {
    return database.run<T>([archive, work = std::move(work)](Connection& connection) -> Result<T> {
        T answer{};
        const auto done = connection.transaction([&](Connection& c) { return work(*archive, c, answer); });
        if (done)
            return answer;
        archive->dropCache();
        return std::unexpected(done.error());
    });
}

Result<QList<Mark>> readMarks(Connection& connection, const QString& cluster, qint64 fromMs, qint64 toMs) {
    const auto rows = TRY(connection.query("SELECT time_ms, kind, title, severity FROM event WHERE cluster=? AND "
                                           "time_ms>=? AND time_ms<? AND on_chart=1 ORDER BY time_ms DESC LIMIT 2000",
                                           {cluster, fromMs, toMs}));
    QList<Mark> marks;
    for (const auto& row : rows | std::views::reverse)
        marks.append(
            {row[0].toLongLong(), row[1].toString(), rewordedEvent(row[2].toString()), std::max(0, row[3].toInt())});
    return marks;
}

Result<void> readPast(Archive& archive, Connection& connection, const QString& cluster, const QList<SeriesKey>& keys,
                      Past& past) {
    const auto isAsked = [&](const SeriesKey& key) { return keys.contains(key); };
    const auto keep = [&](const SeriesKey& key, const Pieces& pieces) {
        const auto inside = overlapping(pieces, past.fromMs, past.toMs);
        past.pieces.insert(key, Pieces(inside.begin(), inside.end()));
    };
    TRY(archive.read(connection, cluster, past.fromMs, past.toMs, isAsked, keep));
    for (const auto& others : keys | std::views::filter(isOthersKey)) {
        OthersLine line(others.quantity, past.fromMs, past.toMs, past.stepMs);
        const auto isOther = [&](const SeriesKey& key) { return isAmongOthers(key, others, keys); };
        const auto add = [&](const SeriesKey&, const Pieces& pieces) { line.add(pieces); };
        TRY(archive.read(connection, cluster, past.fromMs, past.toMs, isOther, add));
        past.pieces.insert(others, line.pieces());
    }
    // A run continues the series of the one before where they ended, which may be minutes before its last marks.
    past.marks = TRY(readMarks(connection, cluster, past.fromMs, past.toMs + MetricsStore::kCurrentMs));
    return {};
}

Result<void> forgetAll(Archive& archive, Connection& connection, const QString& cluster) {
    TRY(archive.forget(connection, cluster));
    TRY(connection.execute("DELETE FROM past WHERE cluster_id IN (SELECT cluster_id FROM cluster WHERE key=?)",
                           {cluster}));
    for (const char* sql : {"DELETE FROM event WHERE cluster=?", "DELETE FROM log_end WHERE cluster=?",
                            "DELETE FROM timeline WHERE cluster=?", "DELETE FROM problem WHERE cluster=?",
                            "DELETE FROM inventory WHERE cluster=?", "DELETE FROM cluster_change WHERE cluster=?",
                            "DELETE FROM cluster WHERE key=?"})
        TRY(connection.execute(sql, {cluster}));
    return {};
}

} // namespace

Result<std::shared_ptr<History>> History::open(const QString& path, const Limits& limits) {
    auto opened = store::Database::open(path, store::historyMigrations());
    if (!opened) {
        const int code = opened.error().kafkaCode & 0xff; // SQLite's
        if (opened.error().code != ErrorCode::Corrupt && code != kSqliteCorrupt && code != kSqliteNotADatabase)
            return std::unexpected(opened.error());
        const QString aside = path + QStringLiteral(".damaged");
        QFile::remove(aside);
        QFile::remove(path + QStringLiteral("-wal"));
        QFile::remove(path + QStringLiteral("-shm"));
        if (!QFile::rename(path, aside))
            return std::unexpected(opened.error());
        opened = store::Database::open(path, store::historyMigrations());
        if (!opened)
            return std::unexpected(opened.error());
    }
    return std::make_shared<History>(*opened, limits);
}

History::History(std::shared_ptr<store::Database> database, const Limits& limits)
    : m_database(std::move(database))
    , m_archive(std::make_shared<Archive>(limits)) {
    // Nobody's decision hangs on the last seconds: a power cut may take them, and there is nothing secret to overwrite.
    m_database->run<void*>([](Connection& connection) -> Result<void*> {
        (void)connection.execute("PRAGMA synchronous=NORMAL");
        (void)connection.execute("PRAGMA secure_delete=OFF");
        (void)connection.execute("PRAGMA journal_size_limit=4000000");
        return nullptr;
    });
}

void History::setReadOnly(const QString& cluster, bool readOnly) {
    const std::scoped_lock lock(m_mutex);
    if (readOnly) {
        m_readOnly.insert(cluster);
    } else if (m_readOnly.remove(cluster)) { // Another process has extended the series meanwhile.
        m_database->run<void*>([archive = m_archive](Connection&) -> Result<void*> {
            archive->dropCache();
            return nullptr;
        });
    }
}

bool History::isReadOnly(const QString& cluster) const {
    const std::scoped_lock lock(m_mutex);
    return m_readOnly.contains(cluster);
}

QFuture<Result<void*>> History::write(const QString& cluster, std::function<Result<void>(Connection&)> work) {
    return m_database->run<void*>(
        [isWritable = !isReadOnly(cluster), work = std::move(work)](Connection& connection) -> Result<void*> {
            if (isWritable)
                TRY(work(connection));
            return nullptr;
        });
}

QFuture<Result<Extent>> History::claim(const QString& key, const QString& clusterId) {
    const bool recordsId = !clusterId.isEmpty() && !isReadOnly(key);
    return transact<Extent>(
        *m_database, m_archive, [=](Archive& archive, Connection& c, Extent& extent) -> Result<void> {
            if (recordsId) {
                const auto before = TRY(c.query("SELECT cluster_id FROM cluster WHERE key=?", {key}));
                if (!before.isEmpty() && before.first().first().toString() != clusterId)
                    TRY(forgetAll(archive, c, key));
                TRY(c.execute("INSERT OR REPLACE INTO cluster(key, cluster_id) VALUES(?,?)", {key, clusterId}));
            }
            extent = TRY(archive.extentOf(c, key));
            return {};
        });
}

QFuture<Result<void*>> History::forget(const QString& cluster) {
    return transact<void*>(*m_database, m_archive,
                           [=](Archive& archive, Connection& c, void*&) { return forgetAll(archive, c, cluster); });
}

QFuture<Result<void*>> History::append(const QString& cluster, const PiecesByKey& pieces) {
    const bool isWritable = !isReadOnly(cluster);
    return transact<void*>(*m_database, m_archive, [=](Archive& archive, Connection& c, void*&) {
        return isWritable ? archive.append(c, cluster, pieces) : Result<void>();
    });
}

QFuture<Result<void*>> History::rewind(const QString& cluster, qint64 toMs) {
    const bool isWritable = !isReadOnly(cluster);
    return transact<void*>(*m_database, m_archive, [=](Archive& archive, Connection& c, void*&) {
        return isWritable ? archive.rewind(c, cluster, toMs) : Result<void>();
    });
}

QFuture<Result<qint64>> History::prune(qint64 nowMs) {
    return transact<qint64>(*m_database, m_archive,
                            [=](Archive& archive, Connection& c, qint64& bytes) -> Result<void> {
                                bytes = TRY(archive.prune(c, nowMs));
                                return {};
                            });
}

QFuture<Result<Past>> History::read(const QString& cluster, const QList<SeriesKey>& keys, qint64 fromMs, qint64 toMs,
                                    qint64 stepMs) {
    return transact<Past>(*m_database, m_archive, [=](Archive& archive, Connection& c, Past& past) {
        past = {fromMs, toMs, stepMs, {}, {}};
        return readPast(archive, c, cluster, keys, past);
    });
}

QFuture<Result<QHash<QString, double>>> History::readWeights(const QString& cluster, Quantity quantity, Scope scope,
                                                             qint64 fromMs, qint64 toMs) {
    using Weights = QHash<QString, double>;
    return transact<Weights>(*m_database, m_archive, [=](Archive& archive, Connection& c, Weights& weights) {
        const auto isAsked = [&](const SeriesKey& key) { return key.quantity == quantity && key.scope == scope; };
        const auto weigh = [&](const SeriesKey& key, const Pieces& pieces) {
            weights.insert(key.entity, weightOf(pieces, quantity, fromMs, toMs));
        };
        return archive.read(c, cluster, fromMs, toMs, isAsked, weigh);
    });
}

QFuture<Result<void*>> History::addEvents(const QString& cluster, const QList<PastEvent>& events) {
    return write(cluster, [cluster, events](Connection& connection) {
        QList<QList<QVariant>> rows;
        for (const auto& e : events)
            rows.append({cluster, e.timeMs, known(e.kind), e.severity, e.broker, known(e.topic), known(e.group),
                         known(e.title), known(e.detail), e.sinceMs, e.onChart});
        return connection.transaction([&](Connection& c) {
            return c.executeEach("INSERT INTO event(cluster, time_ms, kind, severity, broker, topic, group_id, title, "
                                 "detail, since_ms, on_chart) VALUES(?,?,?,?,?,?,?,?,?,?,?)",
                                 rows);
        });
    });
}

QFuture<Result<QList<PastEvent>>> History::readEvents(const QString& cluster, qint64 beforeMs, int count) {
    return m_database->run<QList<PastEvent>>([=](Connection& connection) -> Result<QList<PastEvent>> {
        auto rows = TRY(
            connection.query("SELECT time_ms, kind, severity, broker, topic, group_id, title, detail, since_ms, "
                             "on_chart FROM event WHERE cluster=? AND time_ms<? ORDER BY time_ms DESC, id DESC LIMIT ?",
                             {cluster, beforeMs, count}));
        QList<PastEvent> events;
        for (auto row = rows.crbegin(); row != rows.crend(); ++row)
            events.append({(*row)[0].toLongLong(), (*row)[1].toString(), (*row)[2].toInt(), (*row)[3].toInt(),
                           (*row)[4].toString(), (*row)[5].toString(), (*row)[6].toString(), (*row)[7].toString(),
                           (*row)[8].toLongLong(), (*row)[9].toBool()});
        for (auto& event : events) {
            event.title = rewordedEvent(event.title);
            if (event.detail != event.topic && event.detail != event.group) // A name may read like a sentence.
                event.detail = rewordedEvent(event.detail);
        }
        return events;
    });
}

QFuture<Result<QList<LogEnd>>> History::readLogEnds(const QString& cluster) {
    return m_database->run<QList<LogEnd>>([cluster](Connection& connection) -> Result<QList<LogEnd>> {
        auto rows = TRY(connection.query(
            "SELECT topic, partition, offset, time_ms FROM log_end WHERE cluster=? ORDER BY topic, partition, offset",
            {cluster}));
        QList<LogEnd> ends;
        for (const auto& row : rows)
            ends.append({row[0].toString(), row[1].toInt(), row[2].toLongLong(), row[3].toLongLong()});
        return ends;
    });
}

} // namespace models::series
