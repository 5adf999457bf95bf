#pragma once
// Passes what one cluster's MetricsStore accepts on to the History, in portions. Interface thread; nothing waits for
// the disk.

#include "models/series/history.h"

#include <QObject>

namespace models::series {

class Recorder : public QObject {
    Q_OBJECT
public:
    static constexpr int kFlushEveryMs = 30'000;
    /// `store` must outlive it. Until claim() nothing is written: it is not known yet whether the past under this key is this cluster's.
    Recorder(MetricsStore* store, std::shared_ptr<History> history, const QString& key);
    ~Recorder() override; ///< flushes

    /// Once it is known which cluster answers under the key. Again, with another one: its predecessor's past is gone.
    void claim(const QString& clusterId);
    /// Rereads where the saved series end, after another process has extended them.
    void claimAgain();
    [[nodiscard]] const QString& clusterId() const { return m_clusterId; }
    /// Hands on what was measured. A timer does this too, but not while the last portion is still being written.
    void flush();
    [[nodiscard]] bool isWriting() const { return m_writes > 0; }
    /// The number of keys with pieces that have not been handed on yet.
    [[nodiscard]] qsizetype waiting() const { return m_waiting.size(); }
    void note(const PastEvent& event);
    /// Where this cluster's past is, and under which key: once it is claimed.
    [[nodiscard]] bool isClaimed() const { return m_claimed; }
    [[nodiscard]] const std::shared_ptr<History>& history() const { return m_history; }
    /// Why the last writing failed; empty = it did not.
    [[nodiscard]] const QString& problem() const { return m_problem; }

private:
    void gather(const QList<Measurement>& measurements);
    void rewind(qint64 toMs);
    void follow(const QFuture<Result<void*>>& write);

    MetricsStore* m_store;
    std::shared_ptr<History> m_history;
    QString m_key;
    QString m_clusterId;
    PiecesByKey m_waiting;
    qint64 m_flushedMs = 0;                                    ///< The store's newest time at the last flush.
    qint64 m_rewoundToMs = std::numeric_limits<qint64>::max(); ///< The earliest rewind since claim().
    QList<PastEvent> m_eventsWaiting;
    bool m_claimed = false;
    int m_writes = 0;
    QString m_problem;
};

} // namespace models::series
