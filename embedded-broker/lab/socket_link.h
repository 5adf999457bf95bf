#pragma once
// The link of a broker process: the socket that it has inherited from its supervisor.

#include "embedded-broker/lab/link.h"
#include "embedded-broker/net/event_loop.h"

namespace broker::lab {

class SocketLink final : public Link, private net::Pollable {
public:
    SocketLink(net::EventLoop& loop, int socket);
    ~SocketLink() override;
    SocketLink(const SocketLink&) = delete;
    SocketLink& operator=(const SocketLink&) = delete;

    void tell(std::string_view kind, Json body) override { m_channel.tell(kind, std::move(body)); }
    bool offer(std::string_view kind, Json body) override { return m_channel.offer(kind, std::move(body)); }
    [[nodiscard]] bool isBehind() const override { return m_channel.isBehind(); }
    void ask(std::string_view kind, Json body, Reply reply) override {
        m_channel.ask(kind, std::move(body), std::move(reply));
    }
    void awaitBegin() override;
    void forgetHandlers() override;

private:
    void onEvents(std::uint32_t events) override;
    void flush();

    net::EventLoop& m_loop;
    control::Channel m_channel;
    bool m_open = true;
    bool m_waitsForRoom = false;
};

} // namespace broker::lab
