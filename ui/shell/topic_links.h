#pragma once
// The palette's entries for a job on a topic: "compact customers" leads to the settings of customers.

#include "ui/shell/page_registry.h"
#include "ui/shell/palette.h"

namespace ui::shell {

/// Some of the `words` must name a page or be its keywords, and the others choose among `allTopics`. If there are no
/// others, the page is offered for the topic that is shown and for the `usual` ones, or for those that have what it
/// counts.
QList<PaletteItem> topicLinks(const PageRegistry& pages, const Location& here, const QString& words,
                              const QStringList& usual, const std::function<QStringList()>& allTopics);

} // namespace ui::shell
