#pragma once
// The commands Copy as Flink SQL and Copy as Spark, which every page of a topic offers.

#include "ui/shell/page.h"

namespace models::changes {
class ChangeService;
}

namespace ui::changes {

/// The actions belong to `page`, and their IDs begin with its `kind`. `topic` returns the topic that is meant.
QList<shell::Action*> addCopySourceActions(shell::PageContext& context, models::changes::ChangeService* cluster,
                                           const QString& kind, const std::function<QString()>& topic, QWidget* page);

} // namespace ui::changes
