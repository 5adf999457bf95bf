#pragma once
// Where a topic has its keys, found in one pass that is bounded in time, traffic and memory. The calls block, and one
// worker uses an index at a time.

#include "models/client/kafka_types.h"
#include "models/operations/context.h"

#include <QElapsedTimer>
#include <QHash>
#include <chrono>

namespace models::sending {

class KeyIdentity;

/// The newest message with certain key bytes in one partition. Compaction keeps one for each of these.
struct StoredKey {
    QByteArray bytes;
    int partition = 0;
    qint64 offset = 0;
    qint64 timestampMs = -1;
    bool hasValue = true;  ///< If not, it is a tombstone.
    bool isSettled = true; ///< If not, it is in or behind an open transaction, and may turn out to be aborted.
};

struct LookupBounds {
    std::chrono::milliseconds time{15'000};
    qint64 readBytes = 512 << 20;
    qint64 memoryBytes = 128 << 20;
    std::function<bool()> isCancelled = {}; ///< Any thread may call it. It is asked before each batch.
    bool countsUnsettledTombstones = false; ///< Otherwise a tombstone that may yet be aborted is ignored.
};

class KeyIndex {
public:
    enum class Scope { TheseKeys, AllKeys };
    using Visitor = std::function<void(const client::Record&)>;

    /// `keys` must not be empty. The index is empty until read() is called.
    KeyIndex(client::ClientConfig config, QString topic, const QByteArrayList& keys, Scope scope);
    ~KeyIndex();

    /// Reads what has arrived since the last call. `visit` gets the committed messages whose keys are in the scope.
    void read(const LookupBounds& bounds = {}, const Visitor& visit = {});

    [[nodiscard]] bool covers(const QByteArray& key) const;
    /// Also returns the same key under other schema IDs (key_identity.h).
    [[nodiscard]] QList<StoredKey> find(const QByteArray& key) const;
    /// Why the index may lack keys, as a clause. It is empty if the whole topic was read.
    [[nodiscard]] const QString& gap() const { return m_gap; }
    /// Whether it was complete, but more than a minute ago.
    [[nodiscard]] bool isStale() const;
    /// One short line for people. It is not masked.
    [[nodiscard]] QString shown(const QByteArray& key) const;

private:
    class Reader;
    /// Returns false if the key is outside the scope.
    bool note(std::string_view key, StoredKey message);

    const client::ClientConfig m_config;
    const QString m_topic;
    const Scope m_scope;
    const std::unique_ptr<KeyIdentity> m_identity;
    QHash<QByteArray, QList<StoredKey>> m_keys; ///< By identity.
    QMap<int, qint64> m_positions;
    qint64 m_memoryBytes = 0;
    QElapsedTimer m_age;
    QString m_gap;
};

/// What one key has held, for display.
struct KeyHistory {
    /// Where it has a value now. The bytes are left out, because they are not masked.
    QList<StoredKey> places = {};
    /// The partitions that a tombstone goes to if it asks for none. -1 is the one that a value would go to.
    QList<int> tombstonePartitions = {};
    /// The newest ones, oldest first: by offset within a partition, and otherwise by timestamp. They are masked.
    QList<client::Record> messages = {};
    qint64 messageCount = 0;            ///< Of all that were found.
    QMap<int, qint64> valueCounts = {}; ///< By partition. Tombstones do not count.
    bool isKeyMasked = false;           ///< Whether a rule has changed the key of one of `messages`.
    QString gap = {};                   ///< As KeyIndex::gap().
};

struct HistoryOptions {
    qsizetype messagesMax = 20;
    bool encodesKey = false; ///< As Transfer::encodesKeys.
    LookupBounds bounds = {};
    std::function<void()> foundValue = {}; ///< It is called on a reading thread for each value.
};
Result<KeyHistory> historyOfKey(const operations::Context& context, const QString& topic, const QByteArray& key,
                                const HistoryOptions& options = {});

} // namespace models::sending
