#pragma once
// Lets the clients of one job use the same connections. A new connection costs two round trips, and more with TLS and
// a login, so a job of many short steps would spend most of its time connecting.
//
//     const SharedConnections::Use use(&connections);
//     auto settings = sideBySide([&] { return AdminClient(config).configs(topic); });
//     auto reader = openReader(config, name);
//
// It applies to AdminClient, openReader(), allGroups() and BatchWriter. Cancelling one of them cancels all.
// Thread-safe.

#include "models/client/client_config.h"

#include <chrono>
#include <future>
#include <memory>
#include <mutex>

namespace models::wire {

struct ClusterLink;

class SharedConnections {
public:
    /// While it exists, the clients that this thread makes use `connections`. With null, they make their own.
    class Use {
    public:
        explicit Use(SharedConnections* connections);
        ~Use();
        Use(const Use&) = delete;
        Use& operator=(const Use&) = delete;

    private:
        SharedConnections* m_before;
    };

    /// Those that this thread uses, or null.
    static SharedConnections* current();
    /// For the clients of models/wire.
    std::shared_ptr<ClusterLink> linkTo(const client::ClientConfig& config);
    /// The connections close when their last client is gone. Later clients get new ones.
    void release();

private:
    struct Entry {
        client::ClientConfig config;
        std::shared_ptr<ClusterLink> link;
        std::chrono::steady_clock::time_point lastUse;
    };
    std::mutex m_mutex; ///< Guards the entries.
    QList<Entry> m_entries;
};

/// Runs `work` on another thread, with the connections that this one uses. The future's destructor waits for it.
template <class Work>
auto sideBySide(Work work, std::launch launch = std::launch::async) {
    return std::async(launch, [connections = SharedConnections::current(), work = std::move(work)] {
        const SharedConnections::Use use(connections);
        return work();
    });
}

} // namespace models::wire
