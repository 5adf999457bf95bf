#pragma once
// Sends what the tap has seen to the supervisor, once the client's process has been looked up. Loop thread only.

#include "embedded-broker/handlers/handler.h"
#include "embedded-broker/inspect/observation.h"
#include "embedded-broker/inspect/process_lookup.h"
#include "embedded-broker/inspect/traffic.h"
#include "embedded-broker/lab/link.h"

#include <deque>

namespace broker::lab {

/// A client's connection.
struct TappedPeer {
    std::uint64_t connection = 0;
    std::string address;
    inspect::ClientInfo client;
    std::shared_ptr<const std::pair<std::string, std::string>> software;
    bool isOwn = false; ///< It belongs to one of Samsa's own clients.
    bool isLookedUp = false;

    /// `client` with the software, which is known only after the first request.
    [[nodiscard]] inspect::ClientInfo describe() const;
};
using TappedPeerPtr = std::shared_ptr<TappedPeer>;

class TapOutbox {
public:
    TapOutbox(Link& supervisor, Scheduler& scheduler);
    ~TapOutbox();
    TapOutbox(const TapOutbox&) = delete;
    TapOutbox& operator=(const TapOutbox&) = delete;

    /// Finds the process of a connection, or starts to. `port` is that of its listener, or zero if there is no hurry.
    TappedPeerPtr makePeer(const handlers::Origin& origin, const std::string& clientId, WallMs sinceMs,
                           std::uint16_t port);

    /// Each returns false, and counts a drop, if the supervisor is too far behind. Ask before doing the work.
    bool takesObservation();
    bool takesTraffic();
    void dropObservation();
    /// These set the time and the connection.
    void add(const TappedPeerPtr& peer, inspect::Observation observation);
    void add(const TappedPeerPtr& peer, inspect::TrafficEvent event);

    /// Calls `done` when the lookups that have begun are complete and everything added so far has been sent.
    void flush(std::function<void()> done);

private:
    /// An observation, a traffic event or a call of flush().
    struct Item {
        TappedPeerPtr peer;
        const char* list = nullptr;
        Json value = {};
        std::size_t bytes = 0;
        std::function<void()> done = {};
    };

    [[nodiscard]] bool isFull() const;
    void enqueue(Item item);
    void sendSoon();
    void send();
    bool lookUpNow(TappedPeer& peer, std::uint16_t port);
    void lookUp();
    void setProcess(TappedPeer& peer, const inspect::Process& process);

    Link& m_supervisor;
    Scheduler& m_scheduler;
    std::deque<Item> m_items;
    std::size_t m_bytes = 0;
    TimerId m_timer = 0;
    std::int64_t m_droppedObservations = 0;
    std::int64_t m_droppedTraffic = 0;
    WallMs m_droppedSinceMs = 0;
    std::vector<TappedPeerPtr> m_toLookUp;
    TappedPeerPtr m_newestPeer; ///< The last one that went to the pool.
    std::vector<std::int32_t> m_recentPids;
    Instant m_quickLookupsPaidUntil;
    bool m_isLookingUp = false;
    std::shared_ptr<DiskPool> m_pool; ///< One thread, from the first lookup on.
};

} // namespace broker::lab
