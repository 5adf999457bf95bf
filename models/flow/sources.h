#pragma once
// How the slower sources are read. The window repeats each of them by itself, and the command reads them side by side.

#include "models/flow/inputs.h"

#include <chrono>

namespace models::flow {

/// The sources that a cluster with these settings can have.
QList<Source> sourcesOf(const operations::ClusterInfo& cluster);
std::chrono::milliseconds intervalOf(Source source);
/// The source whose answer this one needs first.
std::optional<Source> prerequisiteOf(Source source);
/// Whether it is read from the Kafka cluster itself.
bool needsKafka(Source source);

/// Puts an answer into the inputs.
using Update = std::function<void(Inputs&)>;
/// Blocks.
Result<Update> readSource(Source source, const Inputs& inputs, operations::Context& context);
/// Applies the answer, or notes the failure.
void record(Inputs& inputs, Source source, const Result<Update>& answer, qint64 nowMs);
/// Tells the brokers of a local cluster to stop counting writes. Blocks.
void stopCountingWrites(const operations::Context& context);

struct SourceFailure {
    Source source = Source::Connect;
    QString title;    ///< "Connect last answered 2 min ago"
    QString sentence; ///< The same with the reason, and what it means for the map.
};
QList<SourceFailure> failuresOf(const Inputs& inputs);
/// "Connect", "ksqlDB": translated.
QString titleOf(Source source);

/// Reads the newest messages of the topics that are named for dead letters or retries. Blocks.
Result<QList<DeadLetterOrigin>> readDeadLetterOrigins(const session::TopicsSnapshot& topics,
                                                      const client::ClientConfig& config);

} // namespace models::flow
