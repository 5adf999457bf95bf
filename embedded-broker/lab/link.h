#pragma once
// A broker's connection to its supervisor: a socket (socket_link.h), or direct calls in a simulation. Loop thread only.

#include "embedded-broker/control/channel.h"

#include <fmt/format.h>

namespace broker::lab {

using control::Json;
using control::Reply;

class Link {
public:
    using Handler = std::function<void(const Json& body, const Reply& reply)>;

    virtual ~Link() = default;

    /// Each kind of message has one handler.
    void on(std::string kind, Handler handler) { m_handlers.insert_or_assign(std::move(kind), std::move(handler)); }
    virtual void tell(std::string_view kind, Json body) = 0;
    /// For what happens per request. Returns false if it was dropped because the supervisor is behind.
    virtual bool offer(std::string_view kind, Json body) = 0;
    [[nodiscard]] virtual bool isBehind() const = 0;
    virtual void ask(std::string_view kind, Json body, Reply reply) = 0;

    /// Blocks until the supervisor has sent what is in force, so that no client is served without it.
    virtual void awaitBegin() = 0;
    /// No handler or reply is called after this.
    virtual void forgetHandlers() { m_handlers.clear(); }

    /// Hands a message of the supervisor to its handler.
    void dispatch(const std::string& kind, const Json& body, const Reply& reply) const {
        if (const auto found = m_handlers.find(kind); found != m_handlers.end())
            return found->second(body, reply);
        reply(fail(ErrorCode::Unavailable, fmt::format("the broker cannot do '{}' now", kind)));
    }

protected:
    void forgetHandler(const std::string& kind) { m_handlers.erase(kind); }

private:
    std::map<std::string, Handler> m_handlers;
};

} // namespace broker::lab
