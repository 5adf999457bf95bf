#pragma once
// Tells which messages a consumer with isolation.level=read_committed never gets: librdkafka and Kafka's own tools
// leave them out without a word. The leaders are asked for the same offsets as by such a consumer; their answers name
// the aborted transactions, and only the heads of the batches are looked at.
//
//     TransactionInspector look(config);
//     const auto found = look.at("orders", {{0, 100, 140}}, 2s);
//
// Blocking: one worker thread at a time; cancel() may come from any.

#include "models/base/error.h"
#include "models/client/client_config.h"

#include <QList>
#include <QMap>
#include <chrono>
#include <memory>

namespace models::wire {

class ClientRuntime;

/// Offsets [from, to) of a partition.
struct InspectRange {
    int partition = 0;
    qint64 from = 0;
    qint64 to = 0;
};

struct TransactionsSeen {
    /// Offsets [first, last] of an aborted transaction.
    struct Aborted {
        int partition = 0;
        qint64 first = 0;
        qint64 last = 0;
        qint64 producerId = -1;
    };
    QList<Aborted> aborted;
    QMap<int, qint64> stableEnds; ///< by partition: messages from here on wait for a transaction that is open
    QList<InspectRange> seen;     ///< what was looked at, or waits; the rest is not known
    bool any = false;             ///< something there was written in a transaction
};

class TransactionInspector {
public:
    explicit TransactionInspector(const client::ClientConfig& config);
    ~TransactionInspector();
    TransactionInspector(const TransactionInspector&) = delete;
    TransactionInspector& operator=(const TransactionInspector&) = delete;

    /// Unsupported where our own client cannot connect. Reads at most about `bytesMax`; what is left out is not among
    /// `seen`.
    Result<TransactionsSeen> at(const QString& topic, QList<InspectRange> ranges, std::chrono::milliseconds timeout,
                                qint64 bytesMax = 8 << 20);
    /// Ends what waits now, soon, and lets every later call fail.
    void cancel();

private:
    std::unique_ptr<ClientRuntime> m_private;
    QStringList m_servers;
};

} // namespace models::wire
