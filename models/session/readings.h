#pragma once
// Inside models/session: what was read of each partition: its newest offsets and sizes. Pure state.

#include "models/client/kafka_types.h"
#include "models/series/series.h"
#include "models/timeline/timeline.h"
#include "models/wire/wire_client.h"

#include <QHash>
#include <QSet>
#include <QVarLengthArray>
#include <cmath>
#include <optional>
#include <vector>

namespace models::session {

/// Adds a rate to a sum that starts as a gap. The sum stays a gap until one of its parts is known.
inline void addKnown(double& sum, double rate) {
    if (!std::isnan(rate))
        sum = std::isnan(sum) ? rate : sum + rate;
}
/// Snapshots use -1 where charts use a gap.
inline double orUnknown(double rate) {
    return std::isnan(rate) ? -1 : rate;
}

class Readings {
public:
    struct Offsets {
        qint64 begin = -1;
        qint64 end = -1;
        qint64 takenNs = 0;
        std::optional<qint64> wantedNs; ///< Since when a newer end has been asked for in vain.
    };
    struct Size {
        int broker = -1;
        qint64 bytes = -1;
        qint64 takenNs = 0;
    };
    struct OfPartition {
        int id = -1;
        std::optional<Offsets> offsets = {};
        QVarLengthArray<Size, 3> sizes = {};

        /// Returns null if that broker has reported no replica.
        [[nodiscard]] const Size* sizeOn(int broker) const;
    };
    /// A round visits thousands of partitions, so those of a topic lie together, in the order of their IDs.
    struct OfTopic {
        std::vector<OfPartition> partitions;

        /// The result is empty if nothing was read of that partition.
        [[nodiscard]] const OfPartition& at(int id) const;
        OfPartition& findOrAdd(int id);
    };

    void setOffsets(const QList<client::OffsetResult>& answers, client::OffsetAt at, qint64 monotonicNs);
    /// Records that the partition's end is due, whether or not its leader can be asked.
    void noteWanted(const client::TopicPartition& partition, qint64 monotonicNs);
    void setLogDirs(int broker, const wire::LogDirs& dirs, qint64 monotonicNs);

    void keepOnly(const QSet<QString>& topics);
    void forgetOffsets(const QString& topic); ///< it was made anew: nothing of the old one may be compared with it

    [[nodiscard]] const OfTopic& of(const QString& topic) const;
    /// Returns null if the partition's offsets were never read.
    [[nodiscard]] const Offsets* offsets(const client::TopicPartition& partition) const;
    /// The size of all replicas on a broker, if it has reported them.
    [[nodiscard]] std::optional<qint64> bytesOn(int broker) const;
    /// A rate is known only while its readings are fresh.
    [[nodiscard]] bool hasFreshEnd(const OfPartition& partition, qint64 monotonicNs) const;
    [[nodiscard]] bool hasFreshSize(int broker, const OfPartition& partition, qint64 monotonicNs) const;

    /// Until then, the two answers above stay as they are unless something is read or wanted.
    [[nodiscard]] qint64 freshUntilNs(int leader, const OfPartition& partition) const;
    /// When the next end was due, or will be at the latest.
    [[nodiscard]] qint64 dueNs(const Offsets& reading) const;

    /// The end of a quiet partition may go unasked for this long.
    void setRest(qint64 restNs) { m_restNs = restNs; }
    /// Ends count as fresh for this long after the next ones were due, and sizes after they were read.
    void setFreshness(qint64 offsetsNs, qint64 bytesNs) {
        m_offsetsFreshNs = offsetsNs;
        m_bytesFreshNs = bytesNs;
    }

    [[nodiscard]] qint64 offsetsFreshMs() const { return m_offsetsFreshNs / 1'000'000; }

private:
    QHash<QString, OfTopic> m_topics;
    QHash<int, qint64> m_bytesByBroker;
    qint64 m_restNs = 0;
    qint64 m_offsetsFreshNs = 3'000'000'000;
    qint64 m_bytesFreshNs = 10'000'000'000;
};

} // namespace models::session
