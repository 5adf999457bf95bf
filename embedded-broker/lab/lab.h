#pragma once
// The lab inside one broker process: it wraps the node's seams and attaches to its parts. Only a broker that has a
// supervisor has one.

#include "embedded-broker/lab/active_rules.h"
#include "embedded-broker/lab/parts.h"

namespace broker::net {
class EventLoop;
}

namespace broker::lab {

class Lab {
public:
    /// It must outlive the node and its pools.
    Lab(net::EventLoop& loop, int socket, Disk& disk, NodeId self);
    ~Lab();
    Lab(const Lab&) = delete;
    Lab& operator=(const Lab&) = delete;

    [[nodiscard]] Disk& disk() const { return *m_disk; }
    [[nodiscard]] LinkFaults& links() const { return *m_links; }
    /// Takes the assembled node, and waits for what is in force. Null says that the node is about to be taken apart.
    void attach(handlers::BrokerContext* broker);

private:
    std::unique_ptr<Link> m_supervisor;
    ActiveRules m_rules;
    std::unique_ptr<Disk> m_disk;
    std::unique_ptr<LinkFaults> m_links;
    std::vector<std::unique_ptr<Part>> m_parts;
};

} // namespace broker::lab
