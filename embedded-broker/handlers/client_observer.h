#pragma once
// What the lab sees of clients. BrokerContext::observer is null unless the lab is watching. It is called on the loop,
// for the broker's listeners, and never for other nodes.

#include "embedded-broker/handlers/handler.h"

#include <span>

namespace broker::handlers {

/// An open connection of a client.
struct ClientConnection {
    std::shared_ptr<const Origin> origin;
    std::optional<std::string> clientId; ///< Unknown until its first request.
    WallMs sinceMs = 0;
    std::uint64_t requests = 0;
};

/// What a fault did to an exchange.
struct FaultMark {
    std::int32_t fault = 0; ///< Zero if there was none.
    bool responseLost = false;
};

class ClientObserver {
public:
    virtual ~ClientObserver() = default;

    /// Raw SASL tokens, which have no header, are never passed.
    virtual void requested(const RequestContext& request) = 0;
    /// `response` has the header and the body. It is null if the request has none, as with acks=0.
    virtual void answered(const Origin& origin, std::int32_t correlationId, const Payload* response,
                          FaultMark mark) = 0;
    virtual void closed(const Origin& origin, bool byBroker, std::int32_t fault) = 0;

    /// The leader has appended `batch` at `baseOffset`. This is not called for a repeated batch that was recognized.
    virtual void stored(const RequestContext& request, std::int16_t acks, const TopicPartition& partition,
                        const Slice& batch, Offset baseOffset) = 0;
    /// A consumer's fetch was answered with the offsets [from, next) of a partition; they are equal if there was
    /// nothing new. It is called before answered().
    virtual void fetched(const RequestContext& request, const TopicPartition& partition, Offset from, Offset next,
                         bool readCommitted) = 0;
};

} // namespace broker::handlers
