// Settings of topics.
#include "embedded-broker/settings/table_parts.h"

#include <array>

namespace broker::settings {

namespace {

// clang-format off
constexpr auto kTopic = std::to_array<Setting>({
    {"cleanup.policy", List, "delete", oneOf("compact, delete"), None, Medium, ClusterWide,
     "What happens to old records: delete drops whole segments by age and size, compact keeps the latest record for each key. The two can be combined.", "", "log.cleanup.policy"},
    {"compression.gzip.level", Int, "-1", between(1, 9, Form::MinusOneToo), None, Medium, ClusterWide,
     "The compression level when compression.type is gzip: 1 is fastest, 9 is smallest, -1 uses gzip's default.", "",
     "compression.gzip.level"},
    {"compression.lz4.level", Int, "9", between(1, 17), None, Medium, ClusterWide,
     "The compression level when compression.type is lz4: higher is smaller and slower.", "", "compression.lz4.level"},
    {"compression.type", String, "producer",
     oneOf("uncompressed, zstd, lz4, snappy, gzip, producer"), None, Medium, ClusterWide,
     "How batches are stored. A codec recompresses batches that arrive in a different one; producer keeps each batch as its producer sent it.", "", "compression.type"},
    {"compression.zstd.level", Int, "3", between(-131072, 22), None, Medium, ClusterWide,
     "The compression level when compression.type is zstd: higher is smaller and slower; negative levels are the fastest.", "", "compression.zstd.level"},
    {"delete.retention.ms", Long, "86400000", atLeast(0), Milliseconds, Medium, ClusterWide,
     "How long a tombstone stays readable after compaction first reaches it. A consumer that starts from the beginning must finish within this time.", "", "log.cleaner.delete.retention.ms"},
    {"errors.deadletterqueue.group.enable", Boolean, "false", any(), None, Medium, ClusterWide,
     "Whether share groups may use this topic as their dead-letter queue."},
    {"file.delete.delay.ms", Long, "60000", atLeast(0), Milliseconds, Medium, ClusterWide,
     "How long the file of a removed segment stays on disk.", "removed segments are deleted at once", "log.segment.delete.delay.ms"},
    {"flush.messages", Long, "9223372036854775807", atLeast(1), None, Medium, ClusterWide,
     "How many messages are written before a log is flushed to disk.", "every acknowledged record is already on disk",
     "log.flush.interval.messages"},
    {"flush.ms", Long, "9223372036854775807", atLeast(0), Milliseconds, Medium, ClusterWide,
     "How much time passes before a log is flushed to disk.", "every acknowledged record is already on disk",
     "log.flush.interval.ms"},
    {"follower.replication.throttled.replicas", List, "", in(Form::ThrottledReplicas), None, Medium, ClusterWide,
     "Replicas that fetch no faster than follower.replication.throttled.rate: PARTITION:BROKER, separated by "
     "commas, or * for all."},
    {"index.interval.bytes", Int, "4096", atLeast(0), Bytes, Medium, ClusterWide,
     "The number of bytes between offset index entries. Lower values speed up lookups but make the index larger.", "", "log.index.interval.bytes"},
    {"internal.segment.bytes", Int, kNull, any(), Bytes, Internal, ClusterWide,
     "Overrides segment.bytes, for Kafka's own tests.", "segment.bytes applies instead"},
    {"leader.replication.throttled.replicas", List, "", in(Form::ThrottledReplicas), None, Medium, ClusterWide,
     "Replicas that are sent to followers no faster than leader.replication.throttled.rate: PARTITION:BROKER, "
     "separated by commas, or * for all."},
    {"local.retention.bytes", Long, "-2", orNoLimit(atLeast(-2)), Bytes, Medium, ClusterWide,
     "How many bytes of a partition stay on the broker when the rest is in remote storage; -2 stands for "
     "retention.bytes.", kTiers, "log.local.retention.bytes"},
    {"local.retention.ms", Long, "-2", orNoLimit(atLeast(-2)), Milliseconds, Medium, ClusterWide,
     "How long records stay on the broker when older ones are in remote storage; -2 stands for retention.ms.",
     kTiers, "log.local.retention.ms"},
    {"max.compaction.lag.ms", Long, "9223372036854775807", atLeast(1), Milliseconds, Medium, ClusterWide,
     "The maximum time before a record is compacted, even if there are few new records.", "",
     "log.cleaner.max.compaction.lag.ms"},
    {"max.message.bytes", Int, "1048588", atLeast(0), Bytes, Medium, ClusterWide,
     "The largest record batch that is accepted, measured after compression.", "", "message.max.bytes"},
    {"message.timestamp.after.max.ms", Long, "3600000", atLeast(0), Milliseconds, Medium, ClusterWide,
     "How far a record's timestamp may be ahead of the broker's clock. Applies only when message.timestamp.type is CreateTime.", "", "log.message.timestamp.after.max.ms"},
    {"message.timestamp.before.max.ms", Long, "9223372036854775807", atLeast(0), Milliseconds, Medium, ClusterWide,
     "How far a record's timestamp may be behind the broker's clock. Applies only when message.timestamp.type is CreateTime.", "", "log.message.timestamp.before.max.ms"},
    {"message.timestamp.type", String, "CreateTime", oneOf("CreateTime, LogAppendTime"), None, Medium, ClusterWide,
     "Which clock sets record timestamps: the producer's (CreateTime) or the broker's (LogAppendTime).", "",
     "log.message.timestamp.type"},
    {"min.cleanable.dirty.ratio", Double, "0.5", between(0, 1), Share, Medium, ClusterWide,
     "A partition is compacted when more than this fraction of it is new since the last compaction. Lower values save space but use more disk I/O.", "", "log.cleaner.min.cleanable.ratio"},
    {"min.compaction.lag.ms", Long, "0", atLeast(0), Milliseconds, Medium, ClusterWide,
     "Every version of a key stays readable at least this long. A consumer that falls further behind may miss some.", "",
     "log.cleaner.min.compaction.lag.ms"},
    {"min.insync.replicas", Int, "1", atLeast(1), None, Medium, ClusterWide,
     "With acks=all, a record is refused unless this many replicas are in sync.", "", "min.insync.replicas"},
    {"preallocate", Boolean, "false", any(), None, Medium, ClusterWide,
     "Whether disk space for a new segment is allocated in full up front.",
     "space is always reserved, without changing a file's size", "log.preallocate"},
    {"remote.log.copy.disable", Boolean, "false", any(), None, Medium, ClusterWide,
     "Whether a tiered topic stops copying segments to remote storage.", kTiers},
    {"remote.log.delete.on.disable", Boolean, "false", any(), None, Medium, ClusterWide,
     "Whether a topic's remote segments are deleted when its tiered storage is turned off.", kTiers},
    {"remote.storage.enable", Boolean, "false", any(), None, Medium, ClusterWide,
     "Whether closed segments move to remote storage."},
    {"retention.bytes", Long, "-1", orNoLimit(), Bytes, Medium, ClusterWide,
     "How many bytes a partition may hold; the oldest segments are deleted first. Has no effect on topics that are only compacted.", "", "log.retention.bytes"},
    {"retention.ms", Long, "604800000", orNoLimit(atLeast(-1)), Milliseconds, Medium, ClusterWide,
     "Records older than this are deleted, one segment at a time. Has no effect on topics that are only compacted.",
     "", "log.retention.ms"},
    {"segment.bytes", Int, "1073741824", atLeast(1048576), Bytes, Medium, ClusterWide,
     "A segment is closed at this size. Only closed segments are compacted or deleted.", "", "log.segment.bytes"},
    {"segment.index.bytes", Int, "10485760", atLeast(4), Bytes, Medium, ClusterWide,
     "The maximum size of a segment's index. The segment is closed when its index is full.", "", "log.index.size.max.bytes"},
    {"segment.jitter.ms", Long, "0", atLeast(0), Milliseconds, Medium, ClusterWide,
     "The maximum random amount subtracted from segment.ms, so that segments do not all close at once.", "",
     "log.roll.jitter.ms"},
    {"segment.ms", Long, "604800000", atLeast(1), Milliseconds, Medium, ClusterWide,
     "A segment is closed at this age. Only closed segments are compacted or deleted.", "", "log.roll.ms"},
    {"unclean.leader.election.enable", Boolean, "false", any(), None, Medium, ClusterWide,
     "Whether an out-of-sync replica may become leader when no other is left. If one does, acknowledged records are lost.",
     "", "unclean.leader.election.enable"},
});
// clang-format on

} // namespace

std::span<const Setting> topicRows() {
    return kTopic;
}

} // namespace broker::settings
