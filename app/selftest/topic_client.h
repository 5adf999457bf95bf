#pragma once
// Writes numbered messages to one partition and reads them back, with librdkafka.

#include "app/common/rdkafka.h"

namespace app::selftest {

class TopicClient {
public:
    explicit TopicClient(std::string bootstrapServers);

    /// Returns when the messages with the numbers from `first` up to `end`, exclusively, are acknowledged.
    broker::Result<void> write(int first, int end) const;
    /// Fails unless the partition holds exactly the numbers from 0 up to `end`, in their order.
    broker::Result<void> expect(int end) const;
    /// Waits until three replicas are in sync.
    broker::Result<int> leader() const;

private:
    broker::Result<common::Conf> settings(const common::Properties& more) const;

    std::string m_bootstrapServers;
};

} // namespace app::selftest
