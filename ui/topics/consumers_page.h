#pragma once
// The groups that read a topic, each with its lag and its diagnosis in that topic alone. A row opens the group.

#include "models/base/plain_table.h"
#include "ui/topics/topic_page.h"

namespace ui::widgets {
class PlainTableView;
class StateStack;
} // namespace ui::widgets

namespace ui::topics {

class ConsumersPage : public TopicPage {
    Q_OBJECT
public:
    ConsumersPage(shell::PageContext& context, models::session::ClusterSession* session,
                  models::changes::ChangeService* changes, QWidget* parent = nullptr);

    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] QWidget* firstFocus() override;

private:
    void switchTopic() override;
    void showTopic() override;
    void updateOpenAction();

    widgets::PlainTableView* m_table;
    widgets::StateStack* m_stack;
    shell::Action* m_open;
};

/// The sub-tab's count: "4", or "≥ 4" while groups may be missing. It is empty for none.
QString consumerCount(const models::session::GroupsSnapshot& groups, const QString& topic);

} // namespace ui::topics
