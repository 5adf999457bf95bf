#pragma once
// A connection to another node whose frames can be held back. They keep their order, and none is dropped. While no
// fault concerns it, incoming frames bypass it and outgoing ones cost a null check. Loop thread only.

#include "embedded-broker/base/network.h"
#include "embedded-broker/base/scheduler.h"

#include <deque>

namespace broker::lab {

/// What the rules do to one direction of a link.
struct LinkEffect {
    bool cut = false;
    Duration delay{};
    std::int64_t bytesPerSecond = 0; ///< Zero is unlimited.
    std::vector<std::int32_t> rules = {};
};

class FaultyLink final : public Connection, public std::enable_shared_from_this<FaultyLink> {
public:
    /// `onHit` is called for each frame and each rule that affects it.
    FaultyLink(std::shared_ptr<Connection> below, Scheduler& scheduler, std::function<void(std::int32_t rule)> onHit);
    ~FaultyLink() override;
    FaultyLink(const FaultyLink&) = delete;
    FaultyLink& operator=(const FaultyLink&) = delete;

    /// They also apply to the frames that are already waiting.
    void setEffects(LinkEffect outgoing, LinkEffect incoming);

    void setHandler(Handler handler) override;
    void send(Payload frame) override;
    void close() override;
    void setReading(bool reading) override;
    [[nodiscard]] std::uint64_t queuedBytes() const override;
    [[nodiscard]] std::string peer() const override { return m_below->peer(); }
    [[nodiscard]] std::string peerHost() const override { return m_below->peerHost(); }
    void setFrameBytesMax(std::uint32_t bytes) override { m_below->setFrameBytesMax(bytes); }
    [[nodiscard]] std::string peerSubject() const override { return m_below->peerSubject(); }

private:
    struct Held {
        Instant since;
        std::uint64_t bytes = 0;
        Task deliver;
    };
    struct Direction {
        LinkEffect effect;
        std::deque<Held> held;
        std::uint64_t bytes = 0;
        Instant idleSince; ///< When the previous frame had been transmitted.
        /// When the first frame has been transmitted. It arrives one delay later.
        [[nodiscard]] Instant transmitted() const;
    };
    struct Directions {
        Direction outgoing;
        Direction incoming;
    };

    void installHandler();
    void hold(Direction& direction, std::uint64_t bytes, Task deliver);
    [[nodiscard]] bool canDeliver(const Direction& direction) const;
    void schedule();
    void deliverDue();

    std::shared_ptr<Connection> m_below;
    Scheduler& m_scheduler;
    std::function<void(std::int32_t)> m_onHit;
    Handler m_handler;
    std::unique_ptr<Directions> m_faults; ///< Null while no rule applies and no frame waits.
    TimerId m_timer = 0;
    bool m_reading = true;
    bool m_closedHere = false;
};

} // namespace broker::lab
