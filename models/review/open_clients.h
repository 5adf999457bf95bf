#pragma once
// The back end through which a review's own connections are cancelled. Thread-safe.

#include <functional>
#include <memory>
#include <mutex>
#include <vector>

namespace models::review {

class OpenClients {
public:
    /// Returns the client. It is cancelled along with this object, but it is not kept alive.
    template <class Client>
    std::shared_ptr<Client> add(std::shared_ptr<Client> client) {
        watch(client, [raw = client.get()] { raw->cancel(); });
        return client;
    }
    void cancel();
    [[nodiscard]] bool isCancelled() const;

private:
    struct Entry {
        std::weak_ptr<void> client;
        std::function<void()> cancel;
    };
    void watch(const std::shared_ptr<void>& client, std::function<void()> cancel);

    mutable std::mutex m_mutex; ///< Guards the members below.
    std::vector<Entry> m_entries;
    bool m_isCancelled = false;
};

} // namespace models::review
