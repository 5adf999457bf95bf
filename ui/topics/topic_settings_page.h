#pragma once
// A topic's cleanup, above the table of all its settings. Both edit the same values, which one plan applies.
//
// With the view's key "compaction" set to "1", a sample of the topic is read at once, however large the topic is.

#include "ui/topics/cleanup_effect.h"
#include "ui/topics/topic_page.h"

namespace ui::changes {
class SettingsEditor;
}
namespace ui::widgets {
class StateStack;
}

namespace ui::topics {

class CleanupChoices;

class TopicSettingsPage : public TopicPage {
    Q_OBJECT
public:
    TopicSettingsPage(shell::PageContext& context, models::session::ClusterSession* session,
                      models::changes::ChangeService* changes, CleanupTools tools, QWidget* parent = nullptr);

    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] QStringList status() const override { return m_effect->status(); }
    [[nodiscard]] QWidget* firstFocus() override;
    [[nodiscard]] models::compaction::CompactionAnalysis* analysis() const { return m_effect->analysis(); }

private:
    void makeActions();
    QWidget* makeCleanupCard();
    QWidget* makeButtons();
    void switchTopic() override;
    void showTopic() override;
    void showEdits();
    void showFooter();

    changes::SettingsEditor* m_editor;
    CleanupChoices* m_choices;
    CleanupEffect* m_effect;
    QWidget* m_buttons = nullptr; ///< They replace those of the cleanup card while it is hidden.
    QWidget* m_cleanup = nullptr;
    QWidget* m_foot = nullptr; ///< It appears with the first edit.
    widgets::PlainLabel* m_footer = nullptr;
    widgets::StateStack* m_stack;
    shell::Action* m_discard = nullptr;
    shell::Action* m_apply = nullptr;
    quint64 m_generation = 0; ///< Of the settings that the editor shows.
};

} // namespace ui::topics
