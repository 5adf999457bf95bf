#pragma once
// The offsets that Samsa has seen a group pass while the topic still held them. After a purge, a committed offset no
// longer shows whether the group has read a message or jumped over it. They are kept in samsa.db. The calls block.

#include "models/deadletters/resend_record.h"
#include "models/store/database.h"

#include <map>

namespace models::deadletters {

class PassedRanges {
public:
    /// This is Kafka's default retention. A message that is gone after that time has expired in the ordinary way.
    static constexpr qint64 kKeptMs = 7 * 24 * 3'600'000LL;

    /// `database` may be null. If it fails, nothing is remembered, so outcomes can only become unknown.
    PassedRanges(store::Database* database, QString clusterId);

    /// Whether the group was seen to have passed the message of this resend.
    bool has(const QString& group, const Resend& resend);
    /// Notes that the group has passed the offsets [first, until) of the partition in which that message has arrived.
    void add(const QString& group, const Resend& resend, qint64 first, qint64 until);

private:
    QList<sending::Range>& rangesOf(const QString& group, const Resend& resend);
    [[nodiscard]] store::Row keyOf(const QString& group, const Resend& resend) const;

    store::Database* m_database;
    QString m_clusterId;
    std::map<std::tuple<QString, QString, QString>, QList<sending::Range>> m_ranges; ///< By group, topic and its ID.
};

} // namespace models::deadletters
