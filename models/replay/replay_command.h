#pragma once
// A replay or an import as a samsa command.

#include "models/operations/context.h"
#include "models/replay/send_option.h"

namespace models::replay {

/// A command names a longer selection by this file, which holds offsetsText().
inline constexpr qsizetype kInlineRangesMax = 100;
inline constexpr QLatin1StringView kOffsetsFileName("offsets.txt");

/// The words after "samsa", without the clusters. For a copy of several topics, any of its orders gives all of it.
QStringList replayWords(const Order& order, Literals literals);
/// The whole command, which allows these harms.
QString replayCommand(const Order& order, const operations::ClusterInfo& source, const operations::ClusterInfo& target,
                      Literals literals, const QList<operations::HarmKind>& allowed = {});

} // namespace models::replay
