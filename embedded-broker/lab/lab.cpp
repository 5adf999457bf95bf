#include "embedded-broker/lab/lab.h"

#include "embedded-broker/base/timeline.h"
#include "embedded-broker/lab/socket_link.h"

namespace broker::lab {

Lab::Lab(net::EventLoop& loop, int socket, Disk& disk, NodeId self)
    : m_supervisor(std::make_unique<SocketLink>(loop, socket))
    , m_rules(*m_supervisor, loop)
    , m_disk(makeDiskFaults(disk, m_rules, loop, self))
    , m_links(makeLinkFaults(*m_supervisor, m_rules, loop, self)) {
    timeline::listener() = [this, &loop](const timeline::Entry& entry) {
        Json body{{"kind", entry.kind}, {"text", entry.text}, {"atMs", loop.wallNow()}};
        for (const auto& [name, value] : entry.details)
            body[name] = std::visit([](const auto& each) { return Json(each); }, value);
        m_supervisor->tell("timeline", std::move(body));
    };
}

Lab::~Lab() {
    timeline::listener() = {};
}

void Lab::attach(handlers::BrokerContext* broker) {
    if (broker == nullptr) {
        m_supervisor->forgetHandlers();
        m_rules.forgetHandlers();
        m_parts.clear();
        return;
    }
    const PartContext context{*m_supervisor, m_rules, *broker};
    for (const auto make : {makeClientFaults, makeClusterFaults, makeClientTap, makeRewindSteps, makeSweeps})
        m_parts.push_back(make(context));
    m_supervisor->awaitBegin();
}

} // namespace broker::lab
