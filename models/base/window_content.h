#pragma once
// Where window.json holds the content of clusters: queries, drafts, edits and the titles that may quote them. The
// window leaves it out when it saves, and commands remove it while the window is closed. See masking/stored_content.h.

#include <QJsonObject>
#include <functional>

namespace models::window_file {

/// The keys of recent searches have this in them.
inline constexpr QLatin1String kRecentSearches("search.recent.");

/// Whether one piece of a cluster's content stays. A piece that concerns two clusters stays only if both agree.
using KeepsContent = std::function<bool(const QString& cluster, const QJsonValue& piece)>;

/// Returns the file's JSON without the pieces that do not stay. Saved searches always stay.
QJsonObject withoutContent(QJsonObject file, const KeepsContent& keeps);

/// Whether a page of this kind, or a tab's state under this key, may hold content. That is assumed of any new page.
bool mayHoldContent(const QString& kindOrKey);

} // namespace models::window_file
