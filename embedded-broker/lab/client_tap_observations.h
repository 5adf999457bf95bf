#pragma once
// Turns the requests and responses of one connection into observations for the check-up. Loop thread only.

#include "embedded-broker/handlers/broker_context.h"
#include "embedded-broker/lab/client_tap_outbox.h"

#include <set>

namespace broker::lab {

class ConnectionObservations {
public:
    ConnectionObservations(handlers::BrokerContext& broker, TapOutbox& outbox, TappedPeerPtr peer);

    void requested(const handlers::RequestContext& request);
    void stored(const handlers::RequestContext& request, std::int16_t acks, const TopicPartition& partition,
                const Slice& batch, Offset baseOffset);
    void fetched(const handlers::RequestContext& request, const TopicPartition& partition, Offset from, Offset next,
                 bool readCommitted);
    void answered(std::int32_t correlationId, const Payload* response, bool isLost);
    void closed(bool byBroker);

    /// What the connection has done in one group.
    struct Membership {
        std::string memberId = {}; ///< Empty for a static member of a classic group, whose successor takes its place.
        std::set<std::string> topics = {}; ///< It has asked for the group's offsets in these.
    };
    [[nodiscard]] const std::map<std::string, Membership>& memberships() const { return m_memberships; }

private:
    /// A request whose response matters.
    struct Pending {
        protocol::ApiKey api{};
        std::int16_t version = 0;
        std::string group = {};
        /// Stored batches, deliveries or commits, which the response confirms.
        std::vector<inspect::Observation> observations = {};
    };

    Pending& pendingOf(const handlers::RequestContext& request);
    [[nodiscard]] inspect::Observation make(inspect::Observation::Kind kind, TopicPartition partition) const;
    /// `topic` is a struct with a name or a topic ID.
    [[nodiscard]] std::string nameOf(const protocol::FrameField& topic) const;
    /// Returns false if this was reported less than a second ago.
    bool isDue(Instant& reported) const;
    void noteTransactionalId(std::string_view id);
    void noteRequest(protocol::ApiKey api, const protocol::FrameField& fields);
    /// Takes an OffsetFetch request, or one of its groups.
    void noteResuming(const protocol::FrameField& group);
    void noteMembership(protocol::ApiKey api, const protocol::FrameField& fields);
    /// Returns null if the connection has named too many groups, as an administrator does.
    Membership* membershipIn(std::string_view group);
    void noteOverrun();
    void noteCommits(const handlers::RequestContext& request, const protocol::FrameField& fields);
    void confirm(Pending& pending, const protocol::FrameField& response, bool isLost);
    void noteOffsets(inspect::Observation::Kind kind, std::string_view group, const protocol::FrameField& topics);

    handlers::BrokerContext& m_broker;
    TapOutbox& m_outbox;
    TappedPeerPtr m_peer;
    std::map<std::int32_t, Pending> m_pending;    ///< By correlation ID.
    std::map<TopicPartition, Offset> m_positions; ///< Where the last reported fetch ended.
    std::string m_group;
    std::map<std::string, Membership> m_memberships; ///< By group.
    std::string m_transactionalId;
    std::optional<Instant> m_pollIntervalEnd; ///< The earliest moment at which the member's can have expired.
    std::string m_groupLeftLate;              ///< It has left this group after that moment, without a reason.
    Instant m_memberReported;
    Instant m_pollReported;
};

/// Copies a response into memory. The parts that are in files are in the page cache, since they are about to be sent.
Result<std::string> bytesOfResponse(const Payload& response);

} // namespace broker::lab
