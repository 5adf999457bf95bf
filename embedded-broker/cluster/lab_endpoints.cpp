// Tells brokers what they cannot find out alone.
//
//   supervisor tells "endpoints"  {"ports": [[port, node], ...]}, to all brokers whenever one is launched
//   a broker asks "all-names"     and gets {"groups", "transactionalIds", "complete"}, gathered by asking all for
//   "names"

#include "embedded-broker/cluster/lab_hub.h"
#include "embedded-broker/cluster/listeners.h"

namespace broker::cluster {
namespace {

Json portsOfNodes(const ClusterFile& file) {
    std::map<std::uint16_t, NodeId> ports;
    // Listeners on other addresses may use the same numbers, so the ones that nodes normally dial come first.
    for (const auto& node : file.nodes)
        ports.insert({{node.port, node.id}, {node.controllerPort, node.id}});
    for (const auto& node : file.nodes)
        for (const auto& listener : listenersOf(file, node))
            ports.insert({{listener.port, node.id}, {listener.hostPort, node.id}});
    return ports;
}

Json mergedNames(const LabHub::Answers& answers) {
    Json merged{{"complete", true}};
    for (const char* kind : {"groups", "transactionalIds"}) {
        std::set<std::string> names;
        for (const auto& [node, answer] : answers) {
            if (answer)
                names.merge(answer->at(kind).get<std::set<std::string>>());
            if (!answer || answer->at("complete") != true)
                merged["complete"] = false;
        }
        merged[kind] = names;
    }
    return merged;
}

} // namespace

void addEndpoints(LabHub& hub) {
    hub.onLaunch([&hub](NodeId) { hub.tellAll("endpoints", {{"ports", portsOfNodes(hub.host().file)}}); });
    hub.onMessage("all-names", [&hub](NodeId, const Json& body, const control::Reply& reply) {
        hub.askAll("names", body, seconds(3), [reply](const LabHub::Answers& answers) { reply(mergedNames(answers)); });
    });
}

} // namespace broker::cluster
