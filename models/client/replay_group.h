#pragma once
// A replay keeps its position in the metadata of a consumer group's offsets. These marks identify such a group.

#include <QStringView>

namespace models::client {

/// The group's ID is this prefix followed by the replay's ID.
inline constexpr QStringView kReplayGroupPrefix = u"samsa-replay-";
/// The metadata of each offset starts with this.
inline constexpr QStringView kReplayPositionMark = u"samsa1 ";

} // namespace models::client
