#include "models/client/stable_offsets.h"

#include "models/base/reason.h"
#include "models/client/answers.h"
#include "models/client/handle_core.h"

#include <thread>

namespace models::client {
namespace {

constexpr int kUnstable = 88; // UNSTABLE_OFFSET_COMMIT
constexpr std::chrono::milliseconds kPause{100};

Result<QList<CommittedOffset>> askOnce(HandleCore& core, const QString& what, const QString& group,
                                       const QList<TopicPartition>& partitions) {
    return core
        .askCoordinator<QList<CommittedOffset>>(
            what, RD_KAFKA_ADMIN_OP_LISTCONSUMERGROUPOFFSETS,
            [group, partitions](rd_kafka_t* handle, const rd_kafka_AdminOptions_t* options, rd_kafka_queue_t* queue) {
                const native::ListPtr list(rd_kafka_topic_partition_list_new(static_cast<int>(partitions.size())));
                for (const auto& partition : partitions)
                    rd_kafka_topic_partition_list_add(list.get(), partition.topic.toUtf8().constData(),
                                                      partition.partition);
                auto* request = rd_kafka_ListConsumerGroupOffsets_new(group.toUtf8().constData(), list.get());
                rd_kafka_ListConsumerGroupOffsets(handle, &request, 1, options, queue);
                rd_kafka_ListConsumerGroupOffsets_destroy(request);
            },
            [what](rd_kafka_event_t* event) {
                std::size_t count = 0;
                const auto** results = rd_kafka_ListConsumerGroupOffsets_result_groups(
                    rd_kafka_event_ListConsumerGroupOffsets_result(event), &count);
                return answers::committed(results, count, what);
            },
            [](rd_kafka_AdminOptions_t* options) {
                if (auto* error = rd_kafka_AdminOptions_set_require_stable_offsets(options, 1))
                    rd_kafka_error_destroy(error);
            })
        .result();
}

} // namespace

Result<QList<CommittedOffset>> stableOffsets(const ClientConfig& config, const QString& group,
                                             const QList<TopicPartition>& partitions,
                                             std::chrono::milliseconds timeout) {
    const QString what = Attempt::tr("committed offsets of group %1").arg(group);
    const auto core = TRY(HandleCore::open(config, HandleCore::Kind::Groups, {}));
    core->setTimeout(static_cast<int>(timeout.count()));
    const auto until = std::chrono::steady_clock::now() + timeout;
    Result<QList<CommittedOffset>> offsets = askOnce(*core, what, group, partitions);
    const auto waits = [&offsets] {
        return offsets ? std::ranges::any_of(
                             *offsets,
                             [](const auto& offset) { return offset.error && offset.error->kafkaCode == kUnstable; })
                       : offsets.error().kafkaCode == kUnstable;
    };
    while (waits() && std::chrono::steady_clock::now() + kPause < until) {
        std::this_thread::sleep_for(kPause);
        offsets = askOnce(*core, what, group, partitions);
    }
    core->close();
    if (waits())
        return fail(ErrorCode::Busy, what, Reason::tr("a transaction is still open"), kUnstable);
    return offsets;
}

} // namespace models::client
