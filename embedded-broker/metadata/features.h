#pragma once
// Features of the cluster (KIP-584): levels that say how brokers and controllers speak with each other and what they store. Which ones this
// engine can run at, said in ApiVersions and at registration, and the rules of going from one level to another. Pure.

#include "embedded-broker/base/error.h"
#include "embedded-broker/metadata/metadata_image.h"

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace broker::metadata {

inline constexpr std::string_view kMetadataVersionFeature = "metadata.version";
inline constexpr std::string_view kElrVersionFeature = "eligible.leader.replicas.version";
inline constexpr std::string_view kGroupVersionFeature = "group.version"; ///< 1: the consumer protocol (KIP-848)
/// 1: share groups (KIP-932); 2: their dead-letter queues (KIP-1191)
inline constexpr std::string_view kShareVersionFeature = "share.version";
inline constexpr std::string_view kStreamsVersionFeature = "streams.version"; ///< 1: streams groups (KIP-1071)
inline constexpr std::string_view kTransactionVersionFeature = "transaction.version";
inline constexpr std::string_view kKraftVersionFeature = "kraft.version"; ///< 1: dynamic voters; kept by raft

struct SupportedFeature {
    std::string_view name;
    FeatureRange range;
};

inline constexpr std::array<SupportedFeature, 7> kSupportedFeatures{{
    {kElrVersionFeature, {0, 1}},
    {kGroupVersionFeature, {0, 1}},
    {kKraftVersionFeature, {0, 1}},
    {kMetadataVersionFeature, {7, 33}}, // 4.4-IV2
    {kShareVersionFeature, {0, 2}},
    {kStreamsVersionFeature, {0, 1}},
    {kTransactionVersionFeature, {0, 2}},
}};
/// {0, 0} of a feature that this engine does not have.
[[nodiscard]] FeatureRange supportedRange(std::string_view feature);

inline constexpr std::int16_t kDeadLetterLevel = 2; ///< share.version from which share groups have dead-letter queues
inline constexpr std::int16_t kCidrAclLevel = 32;   ///< metadata.version from which an ACL's host may be a network
inline constexpr std::int16_t kUnregisterControllerLevel = 33; ///< ... and from which controllers can be unregistered

/// The level that new clusters start at and `samsa cluster upgrade` raises to. Of metadata.version it is that of
/// Kafka 4.3: nobody goes back from a higher one, and 4.3 refuses such directories. Higher ones are there for
/// directories that Kafka 4.4 wrote, and for who asks for them. For the same reason share.version is 1.
/// kraft.version stays 0 unless asked for.
[[nodiscard]] std::int16_t usualLevel(std::string_view feature);

/// Can this engine read what is written at that metadata.version? Unsupported, with what to do, when it cannot.
[[nodiscard]] Result<void> checkMetadataVersion(std::int16_t level);

/// UpgradeType of UpdateFeatures.
enum class UpgradeType : std::int8_t { Unknown = 0, Upgrade = 1, SafeDowngrade = 2, UnsafeDowngrade = 3 };
[[nodiscard]] UpgradeType upgradeType(std::int8_t number);

struct FeatureChange {
    std::string feature;
    std::int16_t level = 0;
    UpgradeType type = UpgradeType::Upgrade;
};

/// What this engine could raise.
[[nodiscard]] std::vector<FeatureChange> possibleUpgrades(const MetadataImage::Features& now);

/// One that must be able to run at the new level.
struct FeatureSupporter {
    std::string who; ///< "Broker 4"
    std::map<std::string, FeatureRange> ranges;
};

/// Why `change` cannot be made, in Kafka's sentence; nothing when it can. `now`: the levels as they are, `next`: as they will be after all
/// changes of the request.
[[nodiscard]] std::optional<std::string> refusal(const FeatureChange& change, const MetadataImage::Features& now, const MetadataImage::Features& next,
                                                 const std::vector<FeatureSupporter>& supporters);

} // namespace broker::metadata
