#pragma once
// The topic _schemas, through librdkafka. Blocking; one thread at a time.

#include "app/common/rdkafka.h"
#include "app/registry/subjects.h"

#include <chrono>
#include <functional>
#include <span>

namespace app::registry {

/// The log in which a registry keeps its records. Tests have one in memory.
class SchemaStore {
public:
    struct Opened {
        std::string topicId; ///< changes when the topic is deleted and created again
        bool created = false;
    };
    virtual ~SchemaStore() = default;

    /// Connects, and creates the topic if it is missing: one partition, `replicas` copies. The topic is compacted
    /// afterwards, whoever created it. Waits for brokers that are only starting.
    virtual broker::Result<Opened> open(int replicas, std::chrono::seconds patience) = 0;
    /// Returns true if the topic is gone or has another ID. Returns false if the cluster does not answer in a second.
    virtual bool wasReplaced(const std::string& topicId) = 0;
    /// Answers the last offset when all entries are on all in-sync replicas. TimedOut: perhaps they are, perhaps not.
    /// OutOfRange: one is larger than the cluster takes. Never creates the topic.
    virtual broker::Result<std::int64_t> append(std::span<const Entry> entries) = 0;
    /// All that was written before the call. Answers the last offset.
    virtual broker::Result<std::int64_t> read(const std::function<void(const Entry&)>& take) = 0;
};

class SchemasTopic final : public SchemaStore {
public:
    static constexpr const char* kName = "_schemas";

    /// `client`: librdkafka's settings, bootstrap.servers among them.
    explicit SchemasTopic(common::Properties client)
        : m_client(std::move(client)) {}

    broker::Result<Opened> open(int replicas, std::chrono::seconds patience) override;
    bool wasReplaced(const std::string& topicId) override;
    broker::Result<std::int64_t> append(std::span<const Entry> entries) override;
    broker::Result<std::int64_t> read(const std::function<void(const Entry&)>& take) override;

private:
    broker::Result<void> replaceProducer();

    const common::Properties m_client;
    common::Handle m_producer;
    std::string m_topicId; ///< of the topic that m_producer writes to; empty until it has been opened
};

} // namespace app::registry
