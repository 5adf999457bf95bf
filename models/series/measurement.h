#pragma once
// What was measured over a stretch of time. These are plain values.

#include <QString>
#include <tuple>

namespace models::series {

enum class Quantity {
    MessagesPerSecond, ///< Written; by cluster, topic, broker (as leader), and group (into its partitions).
    BytesPerSecond,    ///< The growth on disk of one replica; by cluster, topic and broker.
    Lag,               ///< Messages that are not yet read; by group.
    BytesOnDisk,       ///< By cluster and broker.
    ReadPerSecond,     ///< By group, and by group and topic. Resets, skips and expired messages are left out.
    TimeBehind,        ///< The age of the oldest unread message in milliseconds; by group.
};
enum class Scope { Cluster, Broker, Topic, Group, GroupTopic };

struct SeriesKey {
    Quantity quantity = Quantity::MessagesPerSecond;
    Scope scope = Scope::Cluster;
    /// Empty for the cluster. Otherwise a broker's ID, a name, or a topic and a group with a slash between them.
    QString entity;
    bool operator==(const SeriesKey&) const = default;
    bool operator<(const SeriesKey& other) const {
        return std::tie(quantity, scope, entity) < std::tie(other.quantity, other.scope, other.entity);
    }
};

enum class Source : quint8 {
    Watched,
    /// Samsa was closed, asleep or cut off. The offsets before and after give the amount, but not when it happened.
    /// It counts in totals, and is never drawn.
    Unwatched,
    /// Samsa did not watch, and has read it from the cluster afterwards. These two are never stored as pieces.
    Reconstructed,
    Approximate, ///< The same, but with a Doubt.
};

/// How much a counter grew in [startMs, endMs). Neighbouring pieces merge by adding their amounts, so merging never
/// changes a total. For a level, such as lag, the amount is its mean times the seconds.
struct Piece {
    qint64 startMs = 0;
    qint64 endMs = 0;
    double amount = 0;
    Source source = Source::Watched;
    bool operator==(const Piece&) const = default;

    [[nodiscard]] double seconds() const { return static_cast<double>(endMs - startMs) / 1000; }
    /// The rate of a counter, or the mean of a level.
    [[nodiscard]] double value() const { return amount / seconds(); }
    static Piece ofLevel(qint64 startMs, qint64 endMs, double level) {
        return {startMs, endMs, level * static_cast<double>(endMs - startMs) / 1000};
    }
};

/// The pieces of one key arrive in order, and never overlap unless the clock went back.
struct Measurement {
    SeriesKey key;
    Piece piece;
};

} // namespace models::series
