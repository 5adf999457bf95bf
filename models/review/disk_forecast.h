#pragma once
// Inside models/review: how full the brokers' disks were, and will be if writes go on as in the last days. Pure.

#include "models/review/topic_storage.h"

namespace models::review {

/// A disk that fills later is no finding.
inline constexpr int kForecastDays = 30;

/// A file system. Several log directories may be on one, even those of several brokers on one host.
struct Volume {
    QList<int> brokers = {};
    QString path = {}; ///< Of its first directory.
    qint64 totalBytes = 0;
    qint64 usableBytes = 0;
    QList<client::TopicPartition> replicas = {};
    qint64 replicaBytes = 0;
};
/// Directories that are offline or do not report their size are left out. The facts must have directories.
QList<Volume> volumesOf(const Facts& facts);
/// AtLeast if volumesOf() leaves out a disk.
Certainty volumeCompleteness(const Facts& facts);

/// One replica of a partition grows at a steady rate, until retention deletes as much as arrives.
struct PartitionGrowth {
    double bytes = 0;
    double bytesPerDay = 0;
    double gainMax = 0; ///< It is infinite without a limit.
    [[nodiscard]] double gainAfter(double days) const { return std::min(gainMax, bytesPerDay * days); }
};
using Growths = QHash<client::TopicPartition, PartitionGrowth>;
Growths growthsOf(const Facts& facts, const QList<StoredTopic>& topics);

/// Returns nothing if the volume does not fill within kForecastDays.
std::optional<double> daysUntilFull(const Volume& volume, const Growths& growths);
/// From now on, until `days` have passed or the volume is full.
QList<Forecast::Point> expectedShares(const Volume& volume, const Growths& growths, qint64 nowMs, double days);

struct VolumePast {
    QList<Forecast::Point> shares = {};
    /// Exact if Samsa has measured the volume for some days, and the timestamps tell the same growth.
    Certainty certainty = {};
};
VolumePast pastOf(const Volume& volume, const Facts& facts);

/// What `samsa partition balance` would do.
struct Rebalance {
    client::Assignment targets = {};
    QMap<int, qint64> before = {}; ///< The bytes of each broker.
    QMap<int, qint64> after = {};
    Fix fix = {};
};
/// Returns nothing if it would move nothing, or if its plan would be refused.
std::optional<Rebalance> rebalanceOf(const Facts& facts);

struct FillingDisks {
    QList<Volume> volumes = {}; ///< The one that fills first comes first.
    double days = 0;            ///< Until that one is full.
    /// The fewest topics that make up most of the growth of each volume.
    QSet<QString> topics = {};
};
FillingDisks fillingDisks(const QList<Volume>& volumes, const Growths& growths);

} // namespace models::review
