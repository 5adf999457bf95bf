#pragma once
// Reads a group's records from __consumer_offsets. The calls block. Tests answer them from a model.

#include "models/base/error.h"
#include "models/client/client_config.h"
#include "models/past/group_log.h"
#include "models/past/period.h"
#include "models/wire/offsets_topic.h"

#include <QHash>
#include <memory>

namespace models::past {

class GroupReader {
public:
    static std::shared_ptr<GroupReader> open(const client::ClientConfig& config);
    static std::shared_ptr<GroupReader> over(std::shared_ptr<wire::OffsetsTopic> topic);
    virtual ~GroupReader() = default;

    /// Extends the log to cover [fromMs, toMs), from the newest end backwards, and reads no record that it has. Where
    /// compaction, a missing right, the provider, a silent coordinator or the budget stops it, `whyUnknown` says so. It
    /// fails with NotFound if there is no such group and the log has no trace of one, though an earlier time may. It
    /// also fails if no broker answers or the reader was cancelled. The log then keeps what was read.
    virtual Result<void> read(GroupLog& log, qint64 fromMs, qint64 toMs, Budget& budget) = 0;
    /// The same for many groups, with one walk over each partition of __consumer_offsets. The partitions share the
    /// budget, and are read in the order of their first groups. `present` has what the coordinators said since `toMs`,
    /// and saves asking them again. A group that does not exist is no failure here.
    virtual Result<void> readAll(QList<GroupLog>& logs, const QHash<QString, wire::PresentGroup>& present,
                                 qint64 fromMs, qint64 toMs, Budget& budget) = 0;
    /// The partitions in which the group has a commit or an assignment now. That needs no right on __consumer_offsets.
    /// The list is empty if the coordinator does not answer, and the next read() then says so.
    virtual Result<QList<client::TopicPartition>> partitionsOf(const QString& group, Budget& budget) = 0;
    /// Ends what waits now, and lets every later call fail. Any thread.
    virtual void cancel() = 0;
};

} // namespace models::past
