// Settings of groups and of client metrics.
#include "embedded-broker/settings/table_parts.h"

#include <array>

namespace broker::settings {

namespace {

// clang-format off
constexpr auto kGroup = std::to_array<Setting>({
    {"consumer.assignment.interval.ms", Int, "1000", atLeast(0), Milliseconds, Medium, ClusterWide,
     "", "", "group.consumer.assignment.interval.ms"},
    {"consumer.assignor.offload.enable", Boolean, "true", any(), None, Internal, ClusterWide,
     "", "", "group.consumer.assignor.offload.enable"},
    {"consumer.heartbeat.interval.ms", Int, "5000", atLeast(1), Milliseconds, Medium, ClusterWide,
     "", "", "group.consumer.heartbeat.interval.ms"},
    {"consumer.session.timeout.ms", Int, "45000", atLeast(1), Milliseconds, Medium, ClusterWide,
     "", "", "group.consumer.session.timeout.ms"},
    {"errors.deadletterqueue.copy.record.enable", Boolean, "false", any(), None, Medium, ClusterWide,
     "Whether a share group's dead letters hold the key and value of the record, and not only headers about it."},
    {"errors.deadletterqueue.topic.name", String, "", any(), None, Medium, ClusterWide,
     "The topic that receives the records which a share group rejects or gives up on. Requires share.version 2."},
    {"share.assignment.interval.ms", Int, "1000", atLeast(0), Milliseconds, Medium, ClusterWide,
     "", "", "group.share.assignment.interval.ms"},
    {"share.assignor.offload.enable", Boolean, "true", any(), None, Internal, ClusterWide,
     "", "", "group.share.assignor.offload.enable"},
    {"share.auto.offset.reset", String, "latest", in(Form::OffsetReset), None, Medium, ClusterWide,
     "Where a share group starts if it has no offsets yet: latest, earliest, or by_duration: and an ISO 8601 duration such as PT1H."},
    {"share.delivery.count.limit", Int, "5", atLeast(2), None, Medium, ClusterWide,
     "", "", "group.share.delivery.count.limit"},
    {"share.heartbeat.interval.ms", Int, "5000", atLeast(1), Milliseconds, Medium, ClusterWide,
     "", "", "group.share.heartbeat.interval.ms"},
    {"share.isolation.level", String, "read_uncommitted",
     oneOf("read_committed, read_uncommitted"), None, Medium, ClusterWide,
     "Whether a share group reads records from open and aborted transactions."},
    {"share.partition.max.record.locks", Int, "2000", atLeast(100), None, Medium, ClusterWide,
     "", "", "group.share.partition.max.record.locks"},
    {"share.record.lock.duration.ms", Int, "30000", atLeast(1000), Milliseconds, Medium, ClusterWide,
     "", "", "group.share.record.lock.duration.ms"},
    {"share.renew.acknowledge.enable", Boolean, "true", any(), None, Medium, ClusterWide,
     "Whether members of a share group may ask for more time to process a record."},
    {"share.session.timeout.ms", Int, "45000", atLeast(1), Milliseconds, Medium, ClusterWide,
     "", "", "group.share.session.timeout.ms"},
    {"streams.acceptable.recovery.lag", Long, "10000", atLeast(0), None, Internal, ClusterWide,
     "", "", "group.streams.acceptable.recovery.lag"},
    {"streams.assignment.interval.ms", Int, "1000", atLeast(0), Milliseconds, Medium, ClusterWide,
     "", "", "group.streams.assignment.interval.ms"},
    {"streams.assignor.name", String, "sticky", oneOf("sticky"), None, Medium, ClusterWide,
     "The task assignor of a streams group.", "", "group.streams.assignors"},
    {"streams.assignor.offload.enable", Boolean, "true", any(), None, Internal, ClusterWide,
     "", "", "group.streams.assignor.offload.enable"},
    {"streams.heartbeat.interval.ms", Int, "5000", atLeast(1), Milliseconds, Medium, ClusterWide,
     "", "", "group.streams.heartbeat.interval.ms"},
    {"streams.initial.rebalance.delay.ms", Int, "3000", atLeast(0), Milliseconds, Medium, ClusterWide,
     "", "", "group.streams.initial.rebalance.delay.ms"},
    {"streams.num.standby.replicas", Int, "0", atLeast(0), None, Medium, ClusterWide,
     "", "", "group.streams.num.standby.replicas"},
    {"streams.num.warmup.replicas", Int, "2", atLeast(0), None, Internal, ClusterWide,
     "", "", "group.streams.num.warmup.replicas"},
    {"streams.rack.aware.assignment.tags", List, "", any(), None, Low, ClusterWide,
     "", "", "group.streams.rack.aware.assignment.tags"},
    {"streams.session.timeout.ms", Int, "45000", atLeast(1), Milliseconds, Medium, ClusterWide,
     "", "", "group.streams.session.timeout.ms"},
    {"streams.task.offset.interval.ms", Int, "60000", atLeast(1), Milliseconds, Internal, ClusterWide,
     "", "", "group.streams.task.offset.interval.ms"},
});
constexpr auto kClientMetrics = std::to_array<Setting>({
    {"interval.ms", Int, "300000", any(), Milliseconds, Medium, ClusterWide,
     "How often matching clients report their metrics; 100 ms to 1 hour.", kTelemetry},
    {"match", List, "", any(), None, Medium, ClusterWide,
     "Which clients report: NAME=REGEX, separated by commas, where NAME is one of client_id, client_instance_id, client_software_name, client_software_version, client_source_address, client_source_port.", kTelemetry},
    {"metrics", List, "", any(), None, Medium, ClusterWide,
     "Prefixes of the metrics that are reported; * or an empty prefix for all.", kTelemetry},
});
// clang-format on

} // namespace

std::span<const Setting> groupRows() {
    return kGroup;
}
std::span<const Setting> clientMetricsRows() {
    return kClientMetrics;
}

} // namespace broker::settings
