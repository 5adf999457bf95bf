#pragma once
// What the user has chosen under Messages about how topics are read. Other pages that read messages follow it.

#include "models/changes/change_service.h"
#include "models/serdes/decoder.h"
#include "ui/shell/page.h"

#include <QJsonDocument>

namespace ui::query {

inline constexpr QLatin1String kDecodingKey("decoding/"); ///< The topic follows.
inline constexpr QLatin1String kRegistryKey("registry");

/// For the keys and for the values.
inline std::pair<models::serdes::Choice, models::serdes::Choice>
chosenDecoders(const shell::PageContext& context, const QString& cluster, const QString& topic) {
    const auto kept = QJsonDocument::fromJson(
        context.state({cluster, QStringLiteral("messages"), {}, {}}, kDecodingKey + topic).toByteArray());
    return {models::serdes::Choice::fromJson(kept[u"key"].toObject()),
            models::serdes::Choice::fromJson(kept[u"value"].toObject())};
}

/// A local cluster's registry may have been named there, too.
inline models::operations::Context readingContext(const shell::PageContext& context,
                                                  const models::changes::ChangeService& changes) {
    auto cluster = changes.target().info();
    if (const QString registry =
            context.state({cluster.key, QStringLiteral("messages"), {}, {}}, kRegistryKey).toString();
        cluster.local && !registry.isEmpty())
        cluster.config.set(QStringLiteral("schema.registry.url"), registry);
    return {cluster, changes.target().backends()};
}

} // namespace ui::query
