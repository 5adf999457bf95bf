#pragma once
// What can be wrong with the disk of one broker, done to a cluster under load, each in one function: it leaves the
// broker running, on a disk that is well again, with whatever damage it did to its files. Used from one thread.

#include "embedded-broker/base/random.h"
#include "tests/embedded-broker/node/kill_cluster.h"
#include "tests/embedded-broker/node/kill_progress.h"
#include "tests/support/disk_orders.h"

#include <condition_variable>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace tests {

class DiskFaults {
public:
    DiskFaults(KillCluster& cluster, std::shared_ptr<KillProgress> progress);

    struct Fault {
        std::string_view name;
        std::string (DiskFaults::*run)(int victim, broker::Random& random); ///< -> what went wrong; empty = it is done
        std::vector<std::string_view>
            named; ///< one of these must stand in the broker's log after it; none: it may be silent
    };
    static const std::vector<Fault>& all();
    /// What exactly the last one did: "bit 3 of byte 812 of /...".
    [[nodiscard]] const std::string& detail() const { return m_detail; }
    /// Until the victim's log has one of `sentences` behind byte `from`; what nobody reads is found a little later.
    /// -> what went wrong
    [[nodiscard]] std::string awaitLogged(int victim, std::uintmax_t from,
                                          const std::vector<std::string_view>& sentences) const;

private:
    std::string noSpace(int victim, broker::Random& random);
    std::string quota(int victim, broker::Random& random);
    std::string syncError(int victim, broker::Random& random);
    std::string readOnly(int victim, broker::Random& random);
    std::string partitionMissing(int victim, broker::Random& random);
    std::string directoryReplaced(int victim, broker::Random& random);
    std::string segmentBit(int victim, broker::Random& random);
    std::string indexBit(int victim, broker::Random& random);
    std::string checkpointBit(int victim, broker::Random& random);
    std::string journalBit(int victim, broker::Random& random);
    std::string metadataBit(int victim, broker::Random& random);
    // In disk_setbacks.cpp: the whole cluster goes down, and the victim comes back with less than it acknowledged.
    std::string journalZeroed(int victim, broker::Random& random);
    std::string journalMissing(int victim, broker::Random& random);
    std::string journalOlder(int victim, broker::Random& random);
    std::string nodeOlder(int victim, broker::Random& random);
    /// Copies the victim's log directories during a short pause, then lets the producers write more so that the copy is
    /// out of date. Returns a description of the failure, or an empty string.
    std::string copyAside(int victim, broker::Random& random);
    void crashAll();

    std::string full(int victim, std::string_view order, broker::Random& random);
    /// The victim ends while `spoil` is done to its files, cleanly or not; then it starts.
    template <class Spoil>
    std::string whileDown(int victim, bool cleanly, broker::Random& random, Spoil spoil);
    /// One time in three the others go down with it, so that it comes back in sync and as a leader.
    std::string takeDown(int victim, bool cleanly, broker::Random& random);
    std::string flip(const std::vector<std::string>& files, broker::Random& random);
    /// With the others, if they went with it.
    std::string startAgain(int victim, const char* option = nullptr);
    /// The victim is to end by itself: true when it did.
    bool awaitEnd(int victim);
    void moment(broker::Random& random);

    KillCluster& m_cluster;
    std::shared_ptr<KillProgress> m_progress;
    std::map<int, std::unique_ptr<DiskOrders>> m_disks;
    std::string m_detail;
    bool m_allDown = false;
    std::mutex m_mutex; ///< guards the two below
    std::condition_variable m_ended;
    std::set<int> m_mayEnd; ///< who is expected to end, until it has
};

} // namespace tests
