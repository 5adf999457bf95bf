#pragma once
// The partitions of __consumer_offsets for the group coordinator. Loop thread only.

#include "embedded-broker/base/function.h"
#include "embedded-broker/groups/offsets_log.h"
#include "embedded-broker/node/coordinator_log.h"

namespace broker::node {

class GroupLog final : public groups::OffsetsLog {
public:
    explicit GroupLog(handlers::BrokerContext& broker)
        : m_log("__consumer_offsets", broker) {}

    void append(PartitionIndex partition, groups::OffsetsBatch batch,
                Function<void(groups::GroupError, Offset)> done) override;
    void load(PartitionIndex partition, Function<Result<void>(const groups::OffsetsLogItem&)> each,
              Function<void(Result<void>)> done) override;

private:
    CoordinatorLog m_log;
};

} // namespace broker::node
