#pragma once
// What was done, to which cluster, by whom, with before and after. A row is written as intended before the request and
// closed after it. If the process that wrote an open row has ended, the outcome is unknown. Several processes may use
// the log at the same time.

#include "models/store/database.h"

#include <QFuture>
#include <QObject>
#include <memory>

namespace models::audit {

/// Refused means that Samsa itself sent nothing, because of the lock or because the plan was out of date.
/// Incomplete means that the change was applied, but has left something out.
enum class Outcome { Intended, Done, Failed, Unknown, Refused, Incomplete };
QString toString(Outcome outcome);
/// Whether the change is in effect, in whole or in part, so that it can be undone.
bool isApplied(Outcome outcome);

struct AuditEntry {
    qint64 id = 0;
    qint64 startedMs = 0;
    qint64 endedMs = 0; ///< 0 = not closed
    QString clusterKey;
    QString clusterName;
    QString kind;    ///< "CreateTopic"
    QString target;  ///< "orders"
    QString before;  ///< as text, one line a fact
    QString after;
    QString command; ///< the equivalent kafka-*.sh line
    Outcome outcome = Outcome::Intended;
    QString detail;  ///< why it failed, or what was verified
    QString actor;   ///< login name
    QString undo;    ///< the change that takes it back, as models/changes writes it; empty = it cannot be undone
    QString leftBehind;     ///< what that change has to find; empty = not known
    QString undoText;       ///< how it is undone, or why not; empty: written by a Samsa that did not keep it
    qint64 undoneBy = 0;    ///< the row of the change that took it back; 0 = it stands
    QString principal;      ///< The identity with which Samsa logged in to Kafka. Empty if it is unknown.
    QString via;            ///< "window", "command line" or "MCP". Empty if it is unknown.
    QString samsaCommand;   ///< The samsa commands that do the same, one on each line.
    qint64 undoes = 0;      ///< The entry that this one takes back.
    bool continues = false; ///< The cluster finishes the change later, so `detail` describes only its start.
    QString kindTitle;      ///< "Create topic". It is not stored, and only AuditTableModel fills it in.
    bool operator==(const AuditEntry&) const = default;
};

/// The kinds of entries that record no change.
inline constexpr QLatin1String kUnlockKind("Unlock");
inline constexpr QLatin1String kExportKind("ExportMessages");
inline constexpr QLatin1String kCopyKind("CopyMessages");
inline constexpr QLatin1String kRevealKind("ShowOriginals");

/// Returns an entry that starts now, with the name of the user who runs this process.
AuditEntry newEntry(const QString& clusterKey, const QString& clusterName, const QString& kind, const QString& target);

/// Which entries are wanted; empty fields want all.
struct AuditQuery {
    static constexpr int kCountMax = 5000;
    QString clusterKey = {};
    QStringList addresses = {}; ///< of that cluster: the command line calls it by them
    QString kind = {};
    qint64 sinceMs = 0;
    QString words = {};    ///< each of them stands somewhere in the entry; case does not matter
    int count = kCountMax; ///< the newest so many
    QString clusterName = {};
    bool undoCandidates = false; ///< Only changes that may have been applied, are not undone, and are no undo.
    bool operator==(const AuditQuery&) const = default;
};

/// What there is to choose from.
struct AuditChoices {
    QList<std::pair<QString, QString>> clusters; ///< key and its newest name, by name
    QStringList kinds;
    bool operator==(const AuditChoices&) const = default;
};

/// AuditLog::record() for callers that have only the database. It emits no signal.
QFuture<Result<qint64>> record(store::Database& database, const QList<AuditEntry>& entries);

/// Thread-safe; changed() comes on the thread that owns it.
class AuditLog : public QObject {
    Q_OBJECT
public:
    explicit AuditLog(std::shared_ptr<store::Database> database, QObject* parent = nullptr);

    [[nodiscard]] const std::shared_ptr<store::Database>& database() const { return m_database; }

    /// Marks the open rows of processes that have ended as Unknown, and returns their number.
    QFuture<Result<qint64>> closeForgotten();
    /// Emits changed() if another process has written to the database since the last call.
    void checkForChanges();
    /// Returns the row's ID once it is on disk. ChangedMeanwhile if the entry that it undoes is undone already, or is
    /// being undone.
    QFuture<Result<qint64>> intend(const AuditEntry& entry);
    /// If the row is an undo and is Done, its entry becomes undone, and what that entry had undone is in effect again.
    QFuture<Result<void*>> close(qint64 id, Outcome outcome, const QString& after, const QString& detail);
    /// Writes entries that have ended, either all or none. Returns the ID of the last one.
    QFuture<Result<qint64>> record(const QList<AuditEntry>& entries);
    /// What the undo of this row has to find.
    QFuture<Result<void*>> noteLeftBehind(qint64 id, const QString& leftBehind);
    /// NotFound if there is no such entry.
    QFuture<Result<AuditEntry>> entry(qint64 id);
    /// The newest `count`, newest first; of one cluster, or of all when the key is empty.
    QFuture<Result<QList<AuditEntry>>> newest(const QString& clusterKey, int count);
    /// Newest first.
    QFuture<Result<QList<AuditEntry>>> find(const AuditQuery& query);
    QFuture<Result<AuditChoices>> choices();

signals:
    void changed();

private:
    template <class T>
    void announce(QFuture<T>& future);
    struct State;
    std::shared_ptr<store::Database> m_database;
    std::shared_ptr<State> m_state; ///< Only the database's thread uses it.
};

} // namespace models::audit
