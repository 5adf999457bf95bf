#pragma once
// Shows what the cleanup settings of a SettingTableModel, edits included, do to a topic. It reads at most
// kPlanBytesMax of the topic, unless the user asks for all of it.

#include "models/compaction/compaction_analysis.h"
#include "ui/shell/page.h"

namespace models::changes {
class ChangeService;
}
namespace models::masking {
class ClusterMasks;
}
namespace models::session {
class ClusterSession;
}
namespace models::topics {
class SettingTableModel;
}
namespace ui::widgets {
class DoubtedLabel;
class PlainLabel;
} // namespace ui::widgets

namespace ui::topics {

class KeyExample;

struct CleanupTools {
    models::JobRunner* jobs = nullptr;
    models::masking::ClusterMasks* masks = nullptr;
    /// Set only for a local cluster of Samsa's engine, which can be told to compact a topic now.
    models::changes::ChangeService* labChanges = nullptr;
    QString localName = {};
};

class CleanupEffect : public QWidget {
    Q_OBJECT
public:
    /// The actions belong to `page`.
    CleanupEffect(shell::PageContext& context, models::session::ClusterSession* session, CleanupTools tools,
                  const models::topics::SettingTableModel* settings, QWidget* page);

    /// Forgets what was read of the previous topic.
    void setTopic(const shell::Location& place);
    /// Follows the topic's size and the settings. Only a small topic is read without an edit or `wasAskedFor`.
    void follow(bool wasAskedFor);
    [[nodiscard]] models::compaction::CompactionAnalysis* analysis() const { return m_analysis; }
    /// "3,000 messages read for the preview at 14:03:41", or nothing.
    [[nodiscard]] QStringList status() const;

signals:
    void statusChanged();

private:
    class Bar;
    void makeActions(QWidget* page);
    KeyExample* makeExample();
    void read(qint64 bytesMax);
    void showPreview();
    void showReading();
    [[nodiscard]] qint64 topicBytes() const;

    shell::PageContext& m_context;
    models::session::ClusterSession* m_session;
    CleanupTools m_tools;
    const models::topics::SettingTableModel* m_settings;
    models::compaction::CompactionAnalysis* m_analysis;
    widgets::DoubtedLabel* m_headline = nullptr;
    widgets::DoubtedLabel* m_earliest = nullptr;
    widgets::PlainLabel* m_sentences = nullptr;
    Bar* m_bar = nullptr;
    KeyExample* m_example = nullptr;
    widgets::PlainLabel* m_keys = nullptr;
    widgets::PlainLabel* m_reading = nullptr; ///< Says that the topic is being read, or why it should be.
    shell::Action* m_read = nullptr;
    shell::Action* m_stop = nullptr;
    shell::Action* m_compactNow = nullptr;
    QHash<shell::Action*, QWidget*> m_buttons;
    shell::Location m_place;
    std::shared_ptr<const models::compaction::TopicSurvey> m_shownSurvey;
    qint64 m_lastBytes = -1;   ///< The topic's size at the last look.
    bool m_outdated = false;   ///< The topic has shrunk since it was read.
    bool m_wasStarted = false; ///< A reading that was stopped does not start again by itself.
};

} // namespace ui::topics
