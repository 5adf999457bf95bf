#pragma once
// Inside models/wire: what one thread of a scan has for itself.

#include "models/wire/broker_connection.h"
#include "models/wire/fetch.h"
#include "models/wire/native_scan.h"

namespace models::wire {

struct NativeScan::Worker {
    Worker(int leader, Address address, const Security& security);
    ~Worker();
    Worker(const Worker&) = delete;
    Worker& operator=(const Worker&) = delete;

    const int leader;
    const Address address;
    int id = 0;
    ConnectionContext around;
    std::shared_ptr<BrokerConnection> connection;
    std::size_t inFlight = 0;
    std::size_t moreInFlight = 0;      ///< What it may add to inFlightOf(), because its broker is distant.
    std::optional<Error> failed;       ///< of the connection
    PartitionScan* scanning = nullptr; ///< its next fetch may be lost meanwhile:
    std::optional<Error> lost;

    FrameBuffer frame;
    std::vector<std::byte> unpacked;
    std::vector<protocol::RecordBatchView> batches; ///< of the answer in `frame`
    AbortedTransactions aborted;                    ///< of the same answer
    bool isUnstable = false; ///< The answer is from after the last stable offset, so `aborted` says nothing.
    /// A stretch of the answer that could not be made out.
    std::optional<ScanProblem> hole;
};

} // namespace models::wire
