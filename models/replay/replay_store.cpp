#include "models/replay/replay_store.h"

#include "models/replay/edits.h"

#include <QDateTime>
#include <QFileInfo>

namespace models::replay {
namespace {

using store::Connection;
using store::Row;

constexpr const char* kColumns = "id, request, created_ms, updated_ms, state, source_servers, source_topic, "
                                 "target_servers, target_topic, keep_partition, transactional, "
                                 "sent, bytes, repeated, detail, rate, options";

ReplayState stateOf(const QString& text) {
    for (const auto state : {ReplayState::Running, ReplayState::Stopped, ReplayState::Failed, ReplayState::Done})
        if (text == toString(state))
            return state;
    return ReplayState::Failed;
}

StoredReplay replayOf(const Row& row) {
    StoredReplay replay;
    replay.id = row[0].toString();
    replay.request = row[1].toString();
    replay.createdMs = row[2].toLongLong();
    replay.updatedMs = row[3].toLongLong();
    replay.state = stateOf(row[4].toString());
    replay.sourceServers = row[5].toString();
    replay.sourceTopic = row[6].toString();
    replay.targetServers = row[7].toString();
    replay.targetTopic = row[8].toString();
    replay.keepPartition = row[9].toLongLong() != 0;
    replay.transactional = row[10].toLongLong() != 0;
    replay.tally = {row[11].toLongLong(), row[12].toLongLong(), row[13].toLongLong()};
    replay.detail = row[14].toString();
    replay.messagesPerSecond = row[15].toLongLong();
    replay.options = row[16].toString();
    return replay;
}

Result<std::optional<StoredReplay>> one(Connection& connection, const QByteArray& where, const QString& value) {
    auto rows = TRY(connection.query(QByteArray("SELECT ") + kColumns + " FROM replay WHERE " + where, {value}));
    if (rows.isEmpty())
        return std::optional<StoredReplay>();
    auto replay = replayOf(rows.first());
    auto ranges = TRY(connection.query(
        "SELECT partition, first, until FROM replay_range WHERE replay = ? ORDER BY partition, first", {replay.id}));
    for (const auto& row : ranges)
        replay.ranges.append({row[0].toInt(), row[1].toLongLong(), row[2].toLongLong()});
    auto positions =
        TRY(connection.query("SELECT partition, position FROM replay_position WHERE replay = ?", {replay.id}));
    for (const auto& row : positions)
        replay.positions.insert(row[0].toInt(), row[1].toLongLong());
    auto edits = TRY(connection.query("SELECT edits FROM replay_edits WHERE replay = ?", {replay.id}));
    if (!edits.isEmpty())
        replay.edits = Edits::fromJson(edits.first()[0].toString().toUtf8());
    return std::optional(replay);
}

/// void as a value, because a future needs one.
Result<void> wait(QFuture<Result<bool>> future) {
    const auto done = future.result();
    return done ? Result<void>() : std::unexpected(done.error());
}
Result<bool> asBool(const Result<void>& done) { return done ? Result<bool>(true) : std::unexpected(done.error()); }

/// The column takes no null, which is what an empty QString may be bound as.
QString optionsColumn(const Order& order) {
    const QString text = toStored(order);
    return text.isEmpty() ? QStringLiteral("") : text;
}

Result<void> insertRanges(Connection& connection, const Order& order) {
    for (const auto& range : order.ranges)
        TRY(connection.execute("INSERT INTO replay_range VALUES(?,?,?,?)",
                               {order.id, range.partition, range.first, range.until}));
    return {};
}

Result<void> insertReplay(Connection& connection, const Order& order, const QString& request, bool transactional,
                          ReplayState state) {
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    TRY(connection.execute(
        QByteArray("INSERT INTO replay(") + kColumns + ") VALUES(?,?,?,?,?,?,?,?,?,?,?,0,0,0,'',?,?)",
        {order.id, request, now, now, toString(state), order.source.bootstrapServers, order.sourceTopic,
         order.target.bootstrapServers, order.targetTopic, order.placement == Placement::Keep, transactional,
         order.messagesPerSecond, optionsColumn(order)}));
    TRY(insertRanges(connection, order));
    if (!order.edits)
        return {};
    const Edits edits = order.storesContent ? *order.edits : order.edits->withoutValues();
    return connection.execute("INSERT INTO replay_edits VALUES(?,?,?,?)",
                              {order.id, order.sourceCluster, edits.toOriginal, QString::fromUtf8(edits.toJson())});
}

} // namespace

QString toString(ReplayState state) {
    switch (state) {
    case ReplayState::Running: return QStringLiteral("running");
    case ReplayState::Stopped: return QStringLiteral("stopped");
    case ReplayState::Failed: return QStringLiteral("failed");
    case ReplayState::Done: return QStringLiteral("done");
    }
    return {};
}

Result<std::optional<StoredReplay>> ReplayStore::unfinished(const QString& request) {
    return m_database->run<std::optional<StoredReplay>>([request](Connection& connection) {
        return one(connection, "request = ? AND state <> 'done' ORDER BY created_ms DESC, rowid DESC LIMIT 1", request);
    }).result();
}

Result<std::optional<StoredReplay>> ReplayStore::find(const QString& id) {
    return m_database->run<std::optional<StoredReplay>>([id](Connection& connection) { return one(connection, "id = ?", id); }).result();
}

Result<QList<StoredReplay>> ReplayStore::newest(int count, bool onlyOpen) {
    return m_database
        ->run<QList<StoredReplay>>([count, onlyOpen](Connection& connection) -> Result<QList<StoredReplay>> {
            auto rows = TRY(connection.query(QByteArray("SELECT ") + kColumns + " FROM replay" +
                                                 (onlyOpen ? " WHERE state <> 'done'" : "") +
                                                 " ORDER BY created_ms DESC, rowid DESC LIMIT ?",
                                             {count}));
            QList<StoredReplay> all;
            for (const auto& row : rows)
                all.append(replayOf(row));
            return all;
        })
        .result();
}

Result<void> ReplayStore::begin(const Order& order, const QString& request, bool transactional) {
    return wait(m_database->run<bool>([=](Connection& connection) {
        return asBool(connection.transaction(
            [&](Connection& c) { return insertReplay(c, order, request, transactional, ReplayState::Running); }));
    }));
}

Result<void> ReplayStore::addStopped(const QList<std::pair<Order, bool>>& orders) {
    return wait(m_database->run<bool>([=](Connection& connection) {
        return asBool(connection.transaction([&](Connection& c) -> Result<void> {
            for (const auto& [order, transactional] : orders)
                TRY(insertReplay(c, order, order.request, transactional, ReplayState::Stopped));
            return {};
        }));
    }));
}

Result<void> ReplayStore::setDone(const QStringList& ids) {
    return wait(m_database->run<bool>([=](Connection& connection) {
        return asBool(connection.transaction([&](Connection& c) -> Result<void> {
            for (const auto& id : ids)
                TRY(c.execute("UPDATE replay SET state = 'done' WHERE id = ?", {id}));
            return {};
        }));
    }));
}

Result<void> ReplayStore::setOptions(const Order& order) {
    return wait(m_database->run<bool>([id = order.id, text = optionsColumn(order)](Connection& connection) {
        return asBool(connection.execute("UPDATE replay SET options = ? WHERE id = ?", {text, id}));
    }));
}

Result<void> ReplayStore::setInput(const Order& order) {
    return wait(m_database->run<bool>([=](Connection& connection) {
        return asBool(connection.transaction([&](Connection& c) -> Result<void> {
            TRY(c.execute("UPDATE replay SET request = ?, source_servers = ?, source_topic = ? WHERE id = ?",
                          {order.request, order.source.bootstrapServers, order.sourceTopic, order.id}));
            TRY(c.execute("DELETE FROM replay_range WHERE replay = ?", {order.id}));
            return insertRanges(c, order);
        }));
    }));
}

Result<void> ReplayStore::remove(const QString& id) {
    return wait(m_database->run<bool>([=](Connection& connection) {
        return asBool(connection.transaction([&](Connection& c) -> Result<void> {
            for (const char* table : {"replay_range", "replay_position", "replay_edits"})
                TRY(c.execute(QByteArray("DELETE FROM ") + table + " WHERE replay = ?", {id}));
            return c.execute("DELETE FROM replay WHERE id = ?", {id});
        }));
    }));
}

Result<void> ReplayStore::checkpoint(const QString& id, const QMap<int, qint64>& positions, const Tally& tally) {
    return wait(m_database->run<bool>([=](Connection& connection) {
        return asBool(connection.transaction([&](Connection& c) -> Result<void> {
            // After a rewind of the target, a partition may have no position any more.
            TRY(c.execute("DELETE FROM replay_position WHERE replay = ?", {id}));
            for (auto it = positions.cbegin(); it != positions.cend(); ++it)
                TRY(c.execute("INSERT INTO replay_position VALUES(?,?,?)", {id, it.key(), it.value()}));
            return c.execute("UPDATE replay SET sent = ?, bytes = ?, repeated = ?, updated_ms = ? WHERE id = ?",
                {tally.sent, tally.bytes, tally.repeatedMax, QDateTime::currentMSecsSinceEpoch(), id});
        }));
    }));
}

Result<void> ReplayStore::setRate(const QString& id, qint64 messagesPerSecond) {
    return wait(m_database->run<bool>([=](Connection& connection) {
        return asBool(connection.execute("UPDATE replay SET rate = ? WHERE id = ?", {messagesPerSecond, id}));
    }));
}

Result<void> ReplayStore::setState(const QString& id, ReplayState state, const QString& detail) {
    TRY(wait(m_database->run<bool>([=](Connection& connection) {
        return asBool(connection.execute("UPDATE replay SET state = ?, detail = ?, updated_ms = ? WHERE id = ?",
                                         {toString(state), detail, QDateTime::currentMSecsSinceEpoch(), id}));
    })));
    if (state == ReplayState::Done)
        removeInput(id);
    return {};
}

QString ReplayStore::inputPath(const QString& id) const {
    return QFileInfo(m_database->path()).absolutePath() + QStringLiteral("/piped/import-%1.input").arg(id);
}

QString ReplayStore::digestsPath(const QString& id) const {
    return QFileInfo(m_database->path()).absolutePath() + QStringLiteral("/piped/import-%1.digests").arg(id);
}

void ReplayStore::removeInput(const QString& id) const {
    QFile::remove(inputPath(id));
    QFile::remove(digestsPath(id));
}

QString ReplayStore::lockPath(const QString& id) const { return QFileInfo(m_database->path()).absolutePath() + QStringLiteral("/replay-%1.lock").arg(id); }

} // namespace models::replay
