#pragma once
// The commands that More offers on every sub-tab of a topic, such as Delete topic. Each page has its own set.

#include "ui/shell/page.h"

namespace ui::shell {

void setTopicCommands(Page* page, const QList<Action*>& commands);
[[nodiscard]] QList<Action*> topicCommandsOf(const Page* page);

} // namespace ui::shell
