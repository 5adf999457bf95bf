#pragma once
// Keeps what was read of topics and groups in history.db, because Kafka deletes and compacts it. The calls block.

#include <QByteArray>
#include <QString>
#include <memory>

namespace models::store {
class Database;
}

namespace models::past {

/// One log may take a quarter of the room that all of them share.
inline constexpr qsizetype kStoredLogBytesMax = 6'000'000;

class SavedPast {
public:
    enum class Kind {
        Topic,
        Group,
        Coverage, ///< The time for which all groups have been read. Its name is the session's key.
    };

    /// Nothing is kept without a database, or for a cluster without an ID.
    SavedPast(std::shared_ptr<store::Database> database, QString clusterId);

    /// It is empty if nothing was saved.
    [[nodiscard]] QByteArray load(Kind kind, const QString& name) const;
    /// What was saved longest ago makes room. A failure only means that the cluster is asked again.
    void save(Kind kind, const QString& name, const QByteArray& bytes, qint64 nowMs) const;
    /// Whether the history that the window keeps under this key is of the same cluster.
    [[nodiscard]] bool isWatchedAs(const QString& key) const;

private:
    std::shared_ptr<store::Database> m_database;
    QString m_clusterId;
};

} // namespace models::past
