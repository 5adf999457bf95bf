#pragma once
// How the lab's faults reach a client's connection. BrokerContext::faults is null unless a fault concerns clients. The
// session keeps the order and the limits: requests and responses that wait count against its back-pressure.

#include "embedded-broker/handlers/client_observer.h"

namespace broker::handlers {

/// What faults can do with a session. A ticket is the number of a request within its connection.
class FaultTarget {
public:
    virtual ~FaultTarget() = default;

    [[nodiscard]] virtual const Origin& origin() const = 0;
    /// The ID in the connection's first request.
    [[nodiscard]] virtual const std::string& clientId() const = 0;
    [[nodiscard]] virtual bool hasUnsentBytes() const = 0;

    /// Hands the request to its handler, even if the connection has closed.
    virtual void run(RequestContext request) = 0;
    /// Notes for the observer what a fault did to a request.
    virtual void mark(std::uint64_t ticket, FaultMark fault) = 0;
    /// Offers the responses that wait to ConnectionFaults::release again.
    virtual void sendResponses() = 0;
    virtual void disconnect(std::int32_t fault) = 0;
    /// The session no longer calls its ConnectionFaults.
    virtual void forgetFaults() = 0;
};

/// The faults of one connection.
class ConnectionFaults {
public:
    enum class Release : std::uint8_t { Send, Wait, Close };

    virtual ~ConnectionFaults() = default;

    /// Takes over a request, and passes it to FaultTarget::run when its time has come.
    virtual void take(std::uint64_t ticket, RequestContext request) = 0;
    /// The oldest request is finished. `response` is null if it has none.
    virtual Release release(std::uint64_t ticket, const Payload* response) = 0;
    virtual void closed(bool byBroker) = 0;
};

class ClientFaults {
public:
    virtual ~ClientFaults() = default;

    /// Returns null if the client is exempt. The result is valid until FaultTarget::forgetFaults is called.
    virtual ConnectionFaults* attach(std::shared_ptr<FaultTarget> session) = 0;
};

} // namespace broker::handlers
