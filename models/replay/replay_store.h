#pragma once
// Replays and how far they are, in samsa.db, so that a program that crashed goes on where it was. Blocking: workers only.

#include "models/replay/order.h"
#include "models/store/database.h"

#include <QMap>
#include <memory>
#include <optional>

namespace models::replay {

/// Messages of one portion. Transactions grow beyond it on a fast link. Without transactions a portion is what may
/// arrive twice, so it is smaller there.
inline constexpr qint64 kChunkMessages = 100'000;
inline constexpr qint64 kPlainChunkMessages = 5'000;
inline constexpr qint64 kChunkBytes = 16 << 20;

enum class ReplayState { Running, Stopped, Failed, Done };
QString toString(ReplayState state);

/// How much has arrived.
struct Tally {
    qint64 sent = 0;
    qint64 bytes = 0;
    qint64 repeatedMax = 0; ///< so many may have arrived twice
    bool operator==(const Tally&) const = default;
};

struct StoredReplay {
    QString id;
    QString request;
    qint64 createdMs = 0;
    qint64 updatedMs = 0;
    ReplayState state = ReplayState::Running; ///< Running and nobody at work: it crashed
    QString sourceServers, sourceTopic, targetServers, targetTopic;
    bool keepPartition = false;
    bool transactional = false;
    qint64 messagesPerSecond =
        0; ///< The last rate limit. It is 0 for none, and -1 if an earlier version did not record it.
    Tally tally;
    QString detail; ///< why it failed
    QString options; ///< See fromStored() in copy_options.h.
    QList<Range> ranges;
    QMap<int, qint64> positions;
    std::shared_ptr<const Edits> edits; ///< null: messages go unchanged

    /// Then `sourceServers` is the file's absolute path.
    [[nodiscard]] bool isOfFile() const { return sourceServers.startsWith(u'/') || sourceServers.mid(1, 2) == u":/"; }
};

class ReplayStore {
public:
    explicit ReplayStore(std::shared_ptr<store::Database> database) : m_database(std::move(database)) {}

    /// The newest one of this request that is not done.
    Result<std::optional<StoredReplay>> unfinished(const QString& request);
    Result<std::optional<StoredReplay>> find(const QString& id);
    /// The newest `count`, newest first, without ranges and positions. `onlyOpen`: those that are not done.
    Result<QList<StoredReplay>> newest(int count, bool onlyOpen = false);

    Result<void> begin(const Order& order, const QString& request, bool transactional);
    /// Stores orders, each with whether it is transactional, as replays that have not started: all of them or none.
    Result<void> addStopped(const QList<std::pair<Order, bool>>& orders);
    /// Marks all of them as done, or none.
    Result<void> setDone(const QStringList& ids);
    Result<void> setOptions(const Order& order);
    /// Gives a stored run the source, the request and the ranges of the order.
    Result<void> setInput(const Order& order);
    /// Deletes everything about a replay, so that its name can be used again.
    Result<void> remove(const QString& id);
    Result<void> checkpoint(const QString& id, const QMap<int, qint64>& positions, const Tally& tally);
    Result<void> setRate(const QString& id, qint64 messagesPerSecond);
    Result<void> setState(const QString& id, ReplayState state, const QString& detail = {});
    [[nodiscard]] store::Database& database() const { return *m_database; }
    /// Beside the database; held by who works at it.
    [[nodiscard]] QString lockPath(const QString& id) const;
    /// Where an import from a pipe keeps its input.
    [[nodiscard]] QString inputPath(const QString& id) const;
    /// Where any unfinished import keeps the digests of its lines.
    [[nodiscard]] QString digestsPath(const QString& id) const;
    /// Removes both files. setState() calls it when the import is done.
    void removeInput(const QString& id) const;

private:
    std::shared_ptr<store::Database> m_database;
};

} // namespace models::replay
