#pragma once
// Keeps answers small enough for a model's context, and free of the connection's secrets.

#include <QJsonObject>
#include <QStringList>

namespace app::mcp {

inline constexpr qsizetype kAnswerBytesMax = 48'000;
inline constexpr qsizetype kAnswerRowsMax = 200;

/// Shortens lists and texts until the answer fits, and says in "omitted" what it left out. The first `skipRows` rows
/// of each table are left out, too. Each of `secrets` is masked wherever it appears.
QJsonObject boundedAnswer(const QJsonObject& answer, qsizetype skipRows, const QStringList& secrets);

} // namespace app::mcp
