#pragma once
// A topic's settings with the plan for their edits, and above them what compaction removes.
//
// The compaction card is shown while the topic is compacted or an edit would make it so. The view's key "compaction"
// ("1" or "0") overrides that.

#include "ui/topics/compaction_card.h"
#include "ui/topics/topic_page.h"

namespace ui::topics {

class TopicSettingsPage : public TopicPage {
    Q_OBJECT
public:
    TopicSettingsPage(shell::PageContext& context, models::session::ClusterSession* session,
                      models::changes::ChangeService* changes, CompactionTools tools, QWidget* parent = nullptr);

    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] QStringList status() const override { return m_compaction->status(); }
    [[nodiscard]] QWidget* firstFocus() override;
    [[nodiscard]] models::compaction::CompactionAnalysis* analysis() const { return m_compaction->analysis(); }

private:
    void makeActions();
    void switchTopic() override;
    void showTopic() override;
    void showEdits();
    void chooseCompaction(bool shown);

    changes::SettingsEditor* m_editor;
    CompactionCard* m_compaction;
    widgets::StateStack* m_stack;
    shell::Action* m_showCompaction = nullptr;
    shell::Action* m_discard = nullptr;
    shell::Action* m_apply = nullptr;
    quint64 m_generation = 0; ///< Of the settings that the editor shows.
};

} // namespace ui::topics
