#include "embedded-broker/lab/link_faults_connection.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace broker::lab {
namespace {

/// Beyond this, what the peer sends stays in the socket, as it would with a full TCP window.
constexpr std::uint64_t kHeldIncomingBytesMax = 4U << 20;

} // namespace

FaultyLink::FaultyLink(std::shared_ptr<Connection> below, Scheduler& scheduler, std::function<void(std::int32_t)> onHit)
    : m_below(std::move(below))
    , m_scheduler(scheduler)
    , m_onHit(std::move(onHit)) {}

FaultyLink::~FaultyLink() {
    if (m_timer != 0)
        m_scheduler.cancel(m_timer);
    m_below->setHandler({});
}

Instant FaultyLink::Direction::transmitted() const {
    const Instant start = std::max(held.front().since, idleSince);
    if (effect.bytesPerSecond == 0)
        return start;
    return start + Duration(seconds(static_cast<std::int64_t>(held.front().bytes))) / effect.bytesPerSecond;
}

void FaultyLink::setEffects(LinkEffect outgoing, LinkEffect incoming) {
    if (m_closedHere || (!m_faults && outgoing.rules.empty() && incoming.rules.empty()))
        return;
    if (!m_faults) {
        m_faults = std::make_unique<Directions>();
        installHandler();
    }
    for (Direction* direction : {&m_faults->outgoing, &m_faults->incoming})
        if (direction->effect.cut)
            direction->idleSince = m_scheduler.now();
    m_faults->outgoing.effect = std::move(outgoing);
    m_faults->incoming.effect = std::move(incoming);
    schedule();
}

void FaultyLink::setHandler(Handler handler) {
    m_handler = std::move(handler);
    installHandler();
}

void FaultyLink::installHandler() {
    if (!m_faults)
        return m_below->setHandler(m_handler);
    // A handler may replace itself, so each call goes to a copy.
    m_below->setHandler({[this](const Slice& frame) {
                             hold(m_faults->incoming, frame.size(), [this, frame] {
                                 if (const auto onFrame = m_handler.onFrame)
                                     onFrame(frame);
                             });
                         },
                         [this](CloseReason reason) {
                             hold(m_faults->incoming, 0, [this, reason] {
                                 if (const auto onClosed = m_handler.onClosed)
                                     onClosed(reason);
                             });
                         }});
}

void FaultyLink::send(Payload frame) {
    if (!m_faults)
        return m_below->send(std::move(frame));
    const std::uint64_t bytes = frame.size();
    hold(m_faults->outgoing, bytes, [this, frame = std::move(frame)]() mutable { m_below->send(std::move(frame)); });
}

void FaultyLink::close() {
    m_closedHere = true;
    m_below->close();
    if (!m_faults)
        return;
    // Whoever closes a connection hears of it without waiting for the peer. Only a close has no bytes.
    m_faults->outgoing = {};
    m_faults->incoming.effect = {};
    m_faults->incoming.bytes = 0;
    std::erase_if(m_faults->incoming.held, [](const Held& each) { return each.bytes > 0; });
    schedule();
}

void FaultyLink::setReading(bool reading) {
    m_reading = reading;
    if (m_faults)
        schedule();
    else
        m_below->setReading(reading);
}

std::uint64_t FaultyLink::queuedBytes() const {
    return m_below->queuedBytes() + (m_faults ? m_faults->outgoing.bytes : 0);
}

void FaultyLink::hold(Direction& direction, std::uint64_t bytes, Task deliver) {
    direction.held.push_back({m_scheduler.now(), bytes, std::move(deliver)});
    direction.bytes += bytes;
    for (const std::int32_t rule : direction.effect.rules)
        m_onHit(rule);
    schedule();
}

bool FaultyLink::canDeliver(const Direction& direction) const {
    return !direction.held.empty() && !direction.effect.cut &&
           (m_reading || m_closedHere || &direction == &m_faults->outgoing);
}

void FaultyLink::schedule() {
    m_scheduler.cancel(std::exchange(m_timer, 0));
    m_below->setReading(m_reading && m_faults->incoming.bytes < kHeldIncomingBytesMax);
    std::optional<Instant> next;
    bool needed = false;
    for (const Direction* direction : {&m_faults->outgoing, &m_faults->incoming}) {
        needed = needed || !direction->held.empty() || !direction->effect.rules.empty();
        if (canDeliver(*direction)) {
            const Instant due = direction->transmitted() + direction->effect.delay;
            next = std::min(next.value_or(due), due);
        }
    }
    if (next || !needed)
        m_timer = m_scheduler.at(next.value_or(m_scheduler.now()), [this] { deliverDue(); });
}

void FaultyLink::deliverDue() {
    m_timer = 0;
    const auto self = shared_from_this(); // A handler may drop the last other reference.
    bool needed = false;
    for (Direction* direction : {&m_faults->incoming, &m_faults->outgoing}) {
        while (canDeliver(*direction) && direction->transmitted() + direction->effect.delay <= m_scheduler.now()) {
            direction->idleSince = direction->transmitted();
            Held first = std::move(direction->held.front());
            direction->held.pop_front();
            direction->bytes -= first.bytes;
            first.deliver();
        }
        needed = needed || !direction->held.empty() || !direction->effect.rules.empty();
    }
    if (needed)
        return schedule();
    m_scheduler.cancel(std::exchange(m_timer, 0));
    m_faults.reset();
    installHandler();
    m_below->setReading(m_reading);
}

} // namespace broker::lab
