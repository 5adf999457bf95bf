#include "ui/shell/topic_commands.h"

namespace ui::shell {

namespace {
constexpr auto kTopicCommands = "samsaTopicCommands";
}

void setTopicCommands(Page* page, const QList<Action*>& commands) {
    page->setProperty(kTopicCommands, QVariant::fromValue(commands));
}

QList<Action*> topicCommandsOf(const Page* page) {
    return page->property(kTopicCommands).value<QList<Action*>>();
}

} // namespace ui::shell
