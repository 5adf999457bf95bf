#pragma once
// A broker's connection to its supervisor. Loop thread only.

#include "embedded-broker/control/channel.h"
#include "embedded-broker/net/event_loop.h"

namespace broker::lab {

using control::Json;
using control::Reply;

class Link final : private net::Pollable {
public:
    using Handler = std::function<void(const Json& body, const Reply& reply)>;

    Link(net::EventLoop& loop, int socket);
    ~Link() override;
    Link(const Link&) = delete;
    Link& operator=(const Link&) = delete;

    /// Each kind of message has one handler.
    void on(std::string kind, Handler handler) { m_handlers.insert_or_assign(std::move(kind), std::move(handler)); }
    void tell(std::string_view kind, Json body) { m_channel.tell(kind, std::move(body)); }
    /// For what happens per request. Returns false if it was dropped because the supervisor is behind.
    bool offer(std::string_view kind, Json body) { return m_channel.offer(kind, std::move(body)); }
    [[nodiscard]] bool isBehind() const { return m_channel.isBehind(); }
    void ask(std::string_view kind, Json body, Reply reply) { m_channel.ask(kind, std::move(body), std::move(reply)); }

    /// Blocks until the supervisor has sent what is in force, so that no client is served without it.
    void awaitBegin();
    /// No handler or reply is called after this.
    void forgetHandlers();

private:
    void onEvents(std::uint32_t events) override;
    void flush();

    net::EventLoop& m_loop;
    control::Channel m_channel;
    std::map<std::string, Handler> m_handlers;
    bool m_open = true;
    bool m_waitsForRoom = false;
};

} // namespace broker::lab
