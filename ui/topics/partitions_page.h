#pragma once
// A topic's partitions with their leaders, replicas and offsets.

#include "ui/topics/topic_page.h"

namespace models::changes {
class Poller;
}
namespace models::topics {
class PartitionTableModel;
}
namespace ui::widgets {
class Card;
class PlainTableView;
class StateStack;
} // namespace ui::widgets

namespace ui::topics {

class PartitionsPage : public TopicPage {
    Q_OBJECT
public:
    PartitionsPage(shell::PageContext& context, models::session::ClusterSession* session,
                   models::changes::ChangeService* changes, QWidget* parent = nullptr);

    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] QWidget* firstFocus() override;

private:
    void makeTable();
    void makeTierCard(QWidget* parent);
    [[nodiscard]] bool isTiered() const;
    void switchTopic() override;
    void showTopic() override;

    models::topics::PartitionTableModel* m_partitions;
    widgets::Card* m_card;
    widgets::TableView* m_table = nullptr;
    widgets::StateStack* m_stack = nullptr;
    widgets::Card* m_tierCard = nullptr;
    widgets::PlainTableView* m_tiers = nullptr;
    models::changes::Poller* m_tierPoller = nullptr; ///< It runs only while the card is visible.
};

} // namespace ui::topics
