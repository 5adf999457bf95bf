#include "embedded-broker/inspect/client_settings.h"

#include <array>

namespace broker::inspect {

namespace {

enum class Library { Java, Librdkafka, FranzGo, Sarama, KafkaGo, KafkaJs, KafkaPython, Aiokafka };

/// A row per Remedy, and a column per Library.
constexpr std::array<std::array<std::string_view, 8>, 11> kRemedies{{
    {"Set acks=all", "Set acks=all", "Use kgo.RequiredAcks(kgo.AllISRAcks())",
     "Set Producer.RequiredAcks = sarama.WaitForAll", "Set Writer.RequiredAcks = kafka.RequireAll",
     "Pass acks: -1 to send()", "Pass acks='all'", "Pass acks='all'"},
    {"Set enable.idempotence=true", "Set enable.idempotence=true", "Remove kgo.DisableIdempotentWrite()",
     "Set Producer.Idempotent = true, Producer.RequiredAcks = sarama.WaitForAll and Net.MaxOpenRequests = 1",
     "Make consumers ignore duplicates, because kafka-go's Writer has no idempotence",
     "Pass idempotent: true to producer()", "Pass enable_idempotence=True", "Pass enable_idempotence=True"},
    {"Create one KafkaProducer and share it", "Create one producer and share it", "Create one kgo.Client and share it",
     "Create one SyncProducer or AsyncProducer and share it", "Create one kafka.Writer and share it",
     "Connect one producer() and share it", "Create one KafkaProducer and share it",
     "Start one AIOKafkaProducer and share it"},
    {"Commit once per poll(), or set enable.auto.commit=true",
     "Set enable.auto.commit=true and enable.auto.offset.store=false, and store each offset after processing",
     "Use kgo.AutoCommitMarks() and MarkCommitRecords",
     "Set Consumer.Offsets.AutoCommit.Enable = true and call only MarkMessage", "Set ReaderConfig.CommitInterval",
     "Pass autoCommitInterval or autoCommitThreshold to run()",
     "Commit once per poll(), or pass enable_auto_commit=True",
     "Commit once per getmany(), or pass enable_auto_commit=True"},
    {"Keep consumers open and subscribed, or set group.instance.id",
     "Keep consumers open and subscribed, or set group.instance.id", "Keep the client open, or use kgo.InstanceID",
     "Keep the ConsumerGroup open, or set Consumer.Group.InstanceId", "Keep the kafka.Reader open",
     "Keep the consumer connected", "Keep consumers open and subscribed",
     "Keep consumers started and subscribed, or pass group_instance_id"},
    {"Lower max.poll.records or raise max.poll.interval.ms", "Poll more often or raise max.poll.interval.ms",
     "Take fewer records with PollRecords or raise kgo.RebalanceTimeout",
     "Return from ConsumeClaim sooner or raise Consumer.Group.Rebalance.Timeout", "Raise ReaderConfig.RebalanceTimeout",
     "Call heartbeat() while processing, or raise sessionTimeout and rebalanceTimeout",
     "Lower max_poll_records or raise max_poll_interval_ms", "Lower max_poll_records or raise max_poll_interval_ms"},
    {"Call close() on the consumer before exiting", "Close the consumer before exiting",
     "Call Client.Close() before exiting", "Call ConsumerGroup.Close() before exiting",
     "Call Reader.Close() before exiting", "Await consumer.disconnect() before exiting",
     "Call close() on the consumer before exiting", "Await consumer.stop() before exiting"},
    {"Remove partitioner.class", "Set partitioner=murmur2_random",
     "Use kgo.RecordPartitioner(kgo.StickyKeyPartitioner(nil))",
     "Set Producer.Partitioner = sarama.NewMurmur2Partitioner, which Sarama has since 1.50",
     "Set Writer.Balancer = kafka.Murmur2Balancer{}", "Pass createPartitioner: Partitioners.DefaultPartitioner",
     "Remove the partitioner argument", "Remove the partitioner argument"},
    {"Pass commitSync() the last processed offset plus one, and check the calls of seek()",
     "Commit or store the last processed offset plus one, and check the calls of seek and assign",
     "Pass processed records to CommitRecords, and check the calls of SetOffsets",
     "Pass processed messages to MarkMessage, and check the calls of MarkOffset",
     "Pass only processed messages to CommitMessages",
     "Pass commitOffsets() the last processed offset plus one, and check the calls of seek()",
     "Pass commit() the last processed offset plus one, and check the calls of seek()",
     "Pass commit() the last processed offset plus one, and check the calls of seek()"},
    {"Set isolation.level=read_committed", "Set isolation.level=read_committed",
     "Use kgo.FetchIsolationLevel(kgo.ReadCommitted())", "Set Consumer.IsolationLevel = sarama.ReadCommitted",
     "Set ReaderConfig.IsolationLevel = kafka.ReadCommitted", "Pass readUncommitted: false to consumer()",
     "Pass isolation_level='read_committed'", "Pass isolation_level='read_committed'"},
    {"Keep calling poll() after errors, and resume() what was paused",
     "Keep polling after errors, and resume what was paused",
     "Keep calling PollFetches after errors, and resume what was paused",
     "Call Consume in a loop, and resume what was paused", "Keep calling FetchMessage after errors",
     "Restart the consumer after a CRASH event, and resume() what was paused",
     "Keep calling poll() after errors, and resume() what was paused",
     "Keep fetching after errors, and resume() what was paused"},
}};

std::optional<Library> libraryOf(const ClientInfo& client) {
    constexpr std::array<std::pair<std::string_view, Library>, 12> kMarks{{
        {"apache-kafka-java", Library::Java},
        {"rdkafka", Library::Librdkafka},
        {"confluent-kafka", Library::Librdkafka},
        {"kcat", Library::Librdkafka},
        {"karafka", Library::Librdkafka},
        {"kgo", Library::FranzGo},
        {"franz-go", Library::FranzGo},
        {"sarama", Library::Sarama},
        {"kafka-go", Library::KafkaGo},
        {"kafkajs", Library::KafkaJs},
        {"kafka-python", Library::KafkaPython},
        {"aiokafka", Library::Aiokafka},
    }};
    // Some libraries send no software name, but their default client IDs name them.
    const std::string& text = client.software.empty() ? client.name : client.software;
    for (const auto& [mark, library] : kMarks)
        if (text.contains(mark))
            return library;
    if (client.version.contains("rdkafka"))
        return Library::Librdkafka;
    return std::nullopt;
}

} // namespace

std::string remedyFor(Remedy remedy, const ClientInfo& client) {
    const auto library = libraryOf(client);
    const auto& row = kRemedies[static_cast<std::size_t>(remedy)];
    return std::string(row[static_cast<std::size_t>(library.value_or(Library::Java))])
        .append(library ? "" : " (in Java's spelling; this client's library is unknown)");
}

} // namespace broker::inspect
