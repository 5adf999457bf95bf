#pragma once
// Reads the traces that one chart shows in the background, one request at a time, and says how that is going.
// Interface thread.

#include "models/series/metrics_store.h"
#include "models/series/traces.h"

#include <QTimer>

namespace models::series {

/// Where a store's charts get the time before its own measurements. It is a child of that store.
class OutsideHistory : public QObject {
    Q_OBJECT
public:
    explicit OutsideHistory(MetricsStore* store)
        : QObject(store) {}
    /// Null if the store has none.
    static OutsideHistory* of(const MetricsStore* store);

    /// Changes whenever earlier readers are out of date. It is 0 while there is nothing to ask. Cheap.
    virtual quint64 generation() = 0;
    /// The keys have one quantity and one scope. The reader's traces are named by their entities.
    [[nodiscard]] virtual TraceReader readerOf(const QList<SeriesKey>& keys) const = 0;
};

class TraceLoader : public QObject {
    Q_OBJECT
public:
    explicit TraceLoader(QObject* parent = nullptr);
    ~TraceLoader() override;

    /// Cancels what is under way. With `sameSource`, the traces stay until they are replaced, and so does a failure.
    void setReader(TraceReader reader, bool sameSource = false);
    [[nodiscard]] bool hasReader() const { return bool(m_reader.read); }
    /// Asks for what a chart of [fromMs, toMs) lacks before `limitMs`. It is cheap; call it with every drawing.
    void want(qint64 fromMs, qint64 toMs, qint64 limitMs);
    /// Takes over the result of another loader.
    void copyResult(const TraceLoader& other);

    [[nodiscard]] const Traces& traces() const { return m_traces; }
    /// Why the last request failed.
    [[nodiscard]] const std::optional<Error>& problem() const { return m_problem; }
    [[nodiscard]] bool isLoading() const { return m_loading; }
    [[nodiscard]] bool isSlow() const { return m_loading && !m_patience.isActive(); }
    /// A sentence if the source is slow or failing, and otherwise empty.
    [[nodiscard]] QString trouble() const;

signals:
    /// An answer has arrived, the source has turned out to be slow, or it is time to try again.
    void changed();

private:
    TraceReader m_reader;
    Traces m_traces;
    std::optional<Error> m_problem;
    bool m_isCurrent = false; ///< Whether `m_traces` are from this reader.
    bool m_loading = false;
    quint64 m_request = 0;
    QTimer m_patience;
    QTimer m_retry;
};

} // namespace models::series
