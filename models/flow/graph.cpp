#include "models/flow/graph.h"

#include "models/flow/text.h"

#include <algorithm>
#include <array>

namespace models::flow {

namespace {

QString sentenceOf(const Evidence& evidence) {
    switch (evidence.kind) {
    case Evidence::Kind::Assignment:
        return Text::tr("The group %1 is assigned its partitions.").arg(evidence.detail);
    case Evidence::Kind::Offsets:
        return Text::tr("The group %1 has offsets in the topic.").arg(evidence.detail);
    case Evidence::Kind::Topology:
        return Text::tr("The topology of %1 names the topic.").arg(evidence.detail);
    case Evidence::Kind::Setting:
        return Text::tr("The connector's setting “%1” names the topic.").arg(evidence.detail);
    case Evidence::Kind::ActiveTopic:
        return Text::tr("Connect lists the topic as one that the connector has used.");
    case Evidence::Kind::Query:
        return Text::tr("ksqlDB says that the query uses the topic as %1.").arg(evidence.detail);
    case Evidence::Kind::Mirror:
        return Text::tr("MirrorMaker's own topics show that it copies %1.").arg(evidence.detail);
    case Evidence::Kind::Transaction:
        return Text::tr("The transactional producer %1 has written to the topic.").arg(evidence.detail);
    case Evidence::Kind::Observed:
        return Text::tr("A broker saw the client %1 write to the topic.").arg(evidence.detail);
    case Evidence::Kind::InternalTopic:
        return Text::tr("The topic is one of the application's internal topics.");
    case Evidence::Kind::Headers:
        return Text::tr("The headers of a recent dead letter say that it came from %1.").arg(evidence.detail);
    case Evidence::Kind::Messages:
        return Text::tr("The topic has had messages, and nothing names their producer.");
    }
    return {};
}

} // namespace

int Graph::indexOf(const QString& id) const {
    const auto found = std::lower_bound(nodes.begin(), nodes.end(), id,
                                        [](const Node& node, const QString& wanted) { return node.id < wanted; });
    return found != nodes.end() && found->id == id ? static_cast<int>(found - nodes.begin()) : -1;
}

QString idOf(NodeKind kind) {
    static constexpr std::array ids{"topic",     "dead-letters", "group",    "application",     "query",
                                    "connector", "mirror",       "producer", "unknown-producer"};
    return QString::fromLatin1(ids.at(static_cast<std::size_t>(kind)));
}

QString idOf(Evidence::Kind kind) {
    static constexpr std::array ids{"assignment",   "offsets",        "topology", "setting",
                                    "active-topic", "query",          "mirror",   "transaction",
                                    "observed",     "internal-topic", "headers",  "messages"};
    return QString::fromLatin1(ids.at(static_cast<std::size_t>(kind)));
}

QString titleOf(NodeKind kind) {
    switch (kind) {
    case NodeKind::Topic:
        return Text::tr("Topic");
    case NodeKind::DeadLetters:
        return Text::tr("Dead letters");
    case NodeKind::Group:
        return Text::tr("Group");
    case NodeKind::Application:
        return Text::tr("Application");
    case NodeKind::Query:
        return Text::tr("ksqlDB query");
    case NodeKind::Connector:
        return Text::tr("Connector");
    case NodeKind::Mirror:
        return Text::tr("Mirror");
    case NodeKind::Producer:
        return Text::tr("Producer");
    case NodeKind::UnknownProducer:
        return Text::tr("Unknown producer");
    }
    return {};
}

QString evidenceText(const Edge& edge) {
    QStringList sentences;
    for (const auto& evidence : edge.evidence)
        sentences.append(sentenceOf(evidence));
    return sentences.join(u' ');
}

} // namespace models::flow
