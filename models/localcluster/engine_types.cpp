#include "models/localcluster/engine_types.h"

#include "models/localcluster/engine_messages.h"

namespace models::localcluster {

using namespace Qt::StringLiterals;

namespace {

NodeState stateOf(door::NodeState state) {
    switch (state) {
    case door::NodeState::Stopped:
        return NodeState::Stopped;
    case door::NodeState::Starting:
        return NodeState::Starting;
    case door::NodeState::Running:
        return NodeState::Running;
    case door::NodeState::Paused:
        return NodeState::Paused;
    case door::NodeState::Stopping:
        return NodeState::Stopping;
    case door::NodeState::Killed:
        return NodeState::Killed;
    case door::NodeState::Crashed:
        return NodeState::Crashed;
    }
    return NodeState::Stopped;
}

} // namespace

LocalCluster clusterOf(const door::ClusterStatus& status) {
    LocalCluster cluster;
    cluster.name = text(status.name);
    cluster.bootstrapServers = text(status.bootstrapServers);
    cluster.dataDirectory = text(status.dataDirectory);
    cluster.engine = text(std::string(door::toString(status.engine)));
    cluster.clusterId = text(status.clusterId);
    cluster.up = status.up();
    cluster.leased = status.leased;
    cluster.secure = status.secure;
    for (const auto& node : status.nodes) {
        cluster.nodes.append({node.id, node.pid, node.port, stateOf(node.state), node.controller,
                              text(node.logDirectory), text(node.logFile), moment(node.sinceMs),
                              messageText(node.lastExit)});
        for (const auto& directory : node.logDirectories)
            cluster.nodes.last().logDirectories.append(text(directory));
        if (node.lastNotice.contains(" are lost") || node.lastNotice.contains(" may be lost"))
            cluster.nodes.last().loss = messageText(node.lastNotice);
    }
    for (std::size_t i = 1; i < status.listeners.size(); ++i)
        cluster.elsewhere.append({text(status.listeners[i].name), text(status.listeners[i].bootstrapServers),
                                  status.listeners[i].port, text(status.listeners[i].protocol)});
    if (status.registry)
        cluster.registry = LocalRegistry{text(status.registry->url), stateOf(status.registry->state),
                                         messageText(status.registry->lastExit), text(status.registry->logFile)};
    return cluster;
}

QString messageText(const std::string& message) {
    return translatedMessage(text(message));
}

QString forWindow(const std::string& message) {
    QString sentence = text(message);
    static const std::pair<QString, QString> wordings[] = {
        {u"Create it with --secure, or pass --listen-without-password if this is intended"_s,
         u"Create a secure cluster, or explicitly allow access without a password."_s},
        {u"; choose another with --port, or omit --port to use a free one"_s,
         u"; choose another port, or leave it empty to use a free one"_s},
        {u"use --advertise to specify how"_s, u"specify after the address how"_s},
        {u"--listen takes"_s, u"a line takes"_s},
        {u"--advertise takes"_s, u"the address must be followed by"_s},
        {u"--listen: "_s, {}}};
    for (const auto& [option, words] : wordings)
        sentence.replace(option, words);
    sentence = translatedMessage(sentence);
    if (!sentence.isEmpty())
        sentence[0] = sentence[0].toUpper();
    return sentence;
}

door::ClusterSpec specOf(const StartOptions& options) {
    door::ClusterSpec spec;
    spec.name = options.name.toStdString();
    spec.brokers = options.brokers;
    spec.firstPort = options.firstPort;
    spec.logDirectories = options.logDirectories;
    spec.racks = options.racks;
    spec.lease = options.lease;
    spec.secure = options.secure;
    spec.onlySettings = options.onlySettings;
    spec.withoutPassword = options.withoutPassword;
    spec.registry = options.registry;
    for (const auto& [key, value] : options.settings)
        spec.settings.emplace_back(key.toStdString(), value.toStdString());
    if (!options.kafkaHome.isEmpty()) {
        spec.engine = door::Engine::Apache;
        spec.kafkaHome = options.kafkaHome.toStdString();
    }
    if (options.listen) {
        spec.listen.emplace();
        for (const auto& [address, advertise] : *options.listen)
            spec.listen->push_back({address.toStdString(), advertise.toStdString()});
    }
    return spec;
}

Error errorOf(const QString& cluster, const broker::Error& error) {
    const auto code = error.code == broker::ErrorCode::NoSuchCluster ? ErrorCode::NotFound
                      : error.code == broker::ErrorCode::TimedOut    ? ErrorCode::TimedOut
                                                                     : ErrorCode::Refused;
    return {code, cluster, messageText(error.message), 0};
}

} // namespace models::localcluster
