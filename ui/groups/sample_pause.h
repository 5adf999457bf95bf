#pragma once
// How the sample tells a group's page that pausing it stops that group's consumer.

#include <QString>

namespace ui::groups {

inline const QString kPauseSample = QStringLiteral("sample.pause"); ///< The ID of the window's action.
/// A property of that action: the group that it would stop now. It is empty while the action would stop none.
inline constexpr auto kGroupThatStops = "samsaGroupThatStops";

} // namespace ui::groups
