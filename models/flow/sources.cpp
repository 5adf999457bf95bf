#include "models/flow/sources.h"

#include "models/applications/producer_evidence.h"
#include "models/base/format.h"
#include "models/flow/text.h"
#include "models/lab/lab_access.h"
#include "models/lab/lab_plans.h"
#include "models/wire/admin_client.h"

#include <QDeadlineTimer>
#include <QJsonArray>

namespace models::flow {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

template <class T>
Update setting(T Inputs::* member, T value) {
    return [member, value = std::move(value)](Inputs& inputs) { inputs.*member = value; };
}

/// Only sources are asked, because a sink's group already names its topics. What is not reached in time keeps its
/// earlier answer, and connectors without one go first.
ConnectTopics readConnectTopics(const Inputs& inputs, operations::Context& context) {
    ConnectTopics result;
    QHash<QString, connect::ConnectClient*> clients;
    for (const auto& report : inputs.connectors.clusters) {
        const QString& name = report.cluster.name;
        result.kafkaClusterIds.insert(name, inputs.connectTopics.kafkaClusterIds.value(name));
        const auto client = connect::clientOf(context, name);
        if (!client || report.error || report.cluster.isCloud)
            continue;
        clients.insert(name, *client);
        if (const auto worker = (*client)->worker())
            result.kafkaClusterIds.insert(name, worker->kafkaClusterId);
    }
    auto connectors = inputs.connectors.connectors;
    connectors.removeIf([](const connect::Connector& each) { return each.type != connect::ConnectorType::Source; });
    std::stable_partition(connectors.begin(), connectors.end(), [&inputs](const connect::Connector& each) {
        return !inputs.connectTopics.active.contains({each.cluster, each.name});
    });
    const QDeadlineTimer deadline(10s);
    for (const auto& connector : std::as_const(connectors)) {
        const std::pair key{connector.cluster, connector.name};
        if (auto* client = clients.value(connector.cluster); client != nullptr && !deadline.hasExpired()) {
            const auto topics = client->activeTopics(connector.name);
            if (topics)
                result.active.insert(key, *topics);
            else if (topics.error().code != ErrorCode::NotFound)
                clients.remove(connector.cluster);
        }
        if (result.active.contains(key))
            continue;
        if (inputs.connectTopics.active.contains(key))
            result.active.insert(key, inputs.connectTopics.active.value(key));
        else
            result.certainty = Certainty::atLeast(Text::tr("Connect has not said which topics some sources write to"));
    }
    return result;
}

Result<ObservedWrites> readWrites(const operations::Context& context) {
    const auto answer = lab::callLab(TRY(lab::labClusterOf(context)), u"clients"_s, {{u"writes"_s, true}});
    if (!answer && answer.error().code == ErrorCode::Unsupported) // The cluster runs Apache Kafka.
        return ObservedWrites{};
    if (!answer)
        return std::unexpected(answer.error());
    const QJsonObject counts = answer->value(u"writes").toObject();
    ObservedWrites writes{.sinceMs = counts[u"sinceMs"].toInteger()};
    for (const auto& value : counts[u"list"].toArray()) {
        const QJsonObject each = value.toObject();
        ObservedWrite write{each[u"client"].toString(), each[u"name"].toString(), each[u"program"].toString(),
                            each[u"topic"].toString(), each[u"perSecond"].toDouble(-1)};
        for (const auto& id : each[u"producerIds"].toArray())
            write.producerIds.append(id.toInteger());
        writes.list.append(write);
    }
    for (const auto& value : answer->value(u"clients").toArray()) {
        const QJsonObject each = value.toObject();
        writes.connected.insert(each[u"name"].toString(), each[u"key"].toString());
    }
    if (const auto unheard = answer->value(u"unheard").toArray(); !unheard.isEmpty())
        writes.certainty =
            Certainty::atLeast(Text::tr("broker %1 has not named its producers").arg(unheard[0].toInt()));
    else if (counts[u"partial"].toBool())
        writes.certainty = Certainty::atLeast(Text::tr("there are more producers than the brokers keep track of"));
    return writes;
}

SourceFailure describeFailure(Source source, const QString& name, const SourceState& state, qint64 nowMs) {
    QString why = state.error->why;
    if (!why.endsWith(u'.') && !why.endsWith(u'。'))
        why += u'.';
    if (state.answeredMs == 0)
        return {source, Text::tr("%1 could not be read").arg(name),
                Text::tr("%1 could not be read, so that part of the flow is missing: %2").arg(name, why)};
    const QString age = format::age(std::max<qint64>(1000, nowMs - state.answeredMs));
    return {source, Text::tr("%1: last read %2").arg(name, age),
            Text::tr("%1 could last be read %2, so that part of the flow may be out of date: %3").arg(name, age, why)};
}

} // namespace

QList<Source> sourcesOf(const operations::ClusterInfo& cluster) {
    QList<Source> sources{Source::Mirrors, Source::Transactions, Source::DeadLetters};
    if (!connect::connectClustersOf(cluster.config).isEmpty())
        sources << Source::Connect << Source::ConnectTopics;
    if (ksql::isConfigured(cluster.config))
        sources << Source::Ksql;
    if (cluster.local)
        sources << Source::Writes;
    return sources;
}

std::chrono::milliseconds intervalOf(Source source) {
    switch (source) {
    case Source::Writes:
        return 1500ms;
    case Source::Connect:
        return 3s;
    case Source::Ksql:
    case Source::Mirrors:
        return 10s;
    default:
        return 20s;
    }
}

std::optional<Source> prerequisiteOf(Source source) {
    return source == Source::ConnectTopics ? std::optional(Source::Connect) : std::nullopt;
}

bool needsKafka(Source source) {
    return source != Source::Connect && source != Source::ConnectTopics && source != Source::Ksql;
}

Result<Update> readSource(Source source, const Inputs& inputs, operations::Context& context) {
    switch (source) {
    case Source::Connect:
        return setting(&Inputs::connectors, TRY(connect::readConnectors(context)));
    case Source::ConnectTopics:
        return setting(&Inputs::connectTopics, readConnectTopics(inputs, context));
    case Source::Ksql:
        return setting(&Inputs::ksql, TRY(ksql::readCatalog(context)));
    case Source::Mirrors:
        return setting(&Inputs::mirrors, TRY(mirrors::findFlows(context)));
    case Source::Transactions: {
        auto* admin = TRY(context.backend<wire::AdminClient>());
        return setting(&Inputs::producers, applications::readProducerEvidence(*admin));
    }
    case Source::Writes:
        return setting(&Inputs::writes, TRY(readWrites(context)));
    case Source::DeadLetters:
        break;
    }
    return setting(&Inputs::deadLetters, TRY(readDeadLetterOrigins(*inputs.topics, context.cluster().config)));
}

void record(Inputs& inputs, Source source, const Result<Update>& answer, qint64 nowMs) {
    if (answer) {
        (*answer)(inputs);
        inputs.states.insert(source, {nowMs});
    } else {
        inputs.states[source].error = answer.error();
    }
}

void stopCountingWrites(const operations::Context& context) {
    // If this fails, the brokers stop by themselves.
    if (const auto cluster = lab::labClusterOf(context))
        (void)lab::callLab(*cluster, u"clients"_s, {{u"writes"_s, false}});
}

QList<SourceFailure> failuresOf(const Inputs& inputs) {
    QList<SourceFailure> failures;
    for (auto it = inputs.states.begin(); it != inputs.states.end(); ++it)
        if (it->error)
            failures.append(describeFailure(it.key(), titleOf(it.key()), *it, inputs.nowMs));
    if (inputs.hasFailed(Source::Connect))
        return failures;
    const bool several = inputs.connectors.clusters.size() > 1;
    for (const auto& report : inputs.connectors.clusters)
        if (report.error)
            failures.append(describeFailure(
                Source::Connect, several ? Text::tr("Connect (%1)").arg(report.cluster.name) : titleOf(Source::Connect),
                {report.answeredMs, report.error}, inputs.nowMs));
    return failures;
}

QString titleOf(Source source) {
    switch (source) {
    case Source::Connect:
        return Text::tr("Connect");
    case Source::ConnectTopics:
        return Text::tr("Topics of connectors");
    case Source::Ksql:
        return Text::tr("ksqlDB");
    case Source::Mirrors:
        return Text::tr("Mirrors");
    case Source::Transactions:
        return Text::tr("Transactional producers");
    case Source::Writes:
        return Text::tr("Producers");
    case Source::DeadLetters:
        return Text::tr("Dead letters");
    }
    return {};
}

} // namespace models::flow
