// A running broker's share of a snapshot. The steps of a rewind run while no broker does (snapshot_job.h).
//
//   freeze  The broker answers, and then its loop and its clock stand still, so that no session or lease runs out.
//   thaw    Ends that. The supervisor sends "begin" after it, which wakes the loop.

#include "embedded-broker/lab/link.h"
#include "embedded-broker/lab/parts.h"
#include "embedded-broker/net/event_loop.h"

namespace broker::lab {

namespace {

class FreezePart final : public Part {
public:
    explicit FreezePart(const PartContext& context)
        : m_supervisor(context.supervisor)
        , m_loop(static_cast<net::EventLoop&>(context.broker.scheduler)) { // Simulations do not make this part.
        m_supervisor.on("freeze", [this](const Json&, const Reply& reply) {
            *m_frozen = true;
            reply(Json::object());
            // This runs after the answer has left, and outside the link's own handler.
            m_loop.post([this, frozen = m_frozen] {
                if (*frozen)
                    m_loop.withClockStopped([this] { m_supervisor.awaitBegin(); });
            });
        });
        m_supervisor.on("thaw", [this](const Json&, const Reply&) { *m_frozen = false; });
    }
    ~FreezePart() override { *m_frozen = false; }
    FreezePart(const FreezePart&) = delete;
    FreezePart& operator=(const FreezePart&) = delete;

private:
    Link& m_supervisor;
    net::EventLoop& m_loop;
    std::shared_ptr<bool> m_frozen = std::make_shared<bool>(false);
};

} // namespace

std::unique_ptr<Part> makeRewindSteps(const PartContext& context) {
    return std::make_unique<FreezePart>(context);
}

} // namespace broker::lab
