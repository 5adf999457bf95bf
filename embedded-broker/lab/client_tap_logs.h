#pragma once
// What the inspectors ask of a broker's logs. Loop thread only.
//
//   ask-logs  {questions} -> {answers}: for each question about a partition that this broker leads, its index, the
//             leader epoch and the answer (inspect/observation.h).
//   write-out {topic, partition} -> {leader, written}, once the partition's batches have reached their segments.

#include "embedded-broker/lab/link.h"
#include "embedded-broker/lab/parts.h"

namespace broker::lab {

class LogInquiries {
public:
    explicit LogInquiries(const PartContext& context);
    ~LogInquiries();
    LogInquiries(const LogInquiries&) = delete;
    LogInquiries& operator=(const LogInquiries&) = delete;

private:
    struct Writing {
        TopicPartition partition;
        Offset end = 0;
        Instant deadline;
        Reply reply;
    };

    [[nodiscard]] Json answerAll(const Json& questions) const;
    void writeOut(const TopicPartition& partition, const Reply& reply);
    void checkWriting();

    handlers::BrokerContext& m_broker;
    std::vector<Writing> m_writing;
    TimerId m_timer = 0;
};

} // namespace broker::lab
