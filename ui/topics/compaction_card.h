#pragma once
// Shows what compaction removes from a topic and when, with the settings of a SettingsEditor, edits included. An
// analysis reads the whole topic, so only a small one is analyzed without being asked. It shows counts and sizes, and
// never a key or a value.

#include "models/compaction/compaction_analysis.h"
#include "ui/shell/page.h"
#include "ui/widgets/card.h"

class QProgressBar;

namespace models::session {
class ClusterSession;
}
namespace models::changes {
class ChangeService;
}
namespace models::compaction {
class ForecastTableModel;
}
namespace ui::changes {
class SettingsEditor;
}
namespace ui::widgets {
class StateStack;
class TableView;
} // namespace ui::widgets

namespace ui::topics {

struct CompactionTools {
    models::JobRunner* jobs = nullptr;
    /// The log directories of each broker, if the cluster runs on this computer. They make the estimate exact.
    std::function<QMap<int, QStringList>()> logDirectories;
    /// Set only for a local cluster of Samsa's engine, which can be told to compact a topic now.
    models::changes::ChangeService* labChanges = nullptr;
    QString localName = {};
};

class CompactionCard : public widgets::Card {
    Q_OBJECT
public:
    /// The card's actions belong to `page`.
    CompactionCard(shell::PageContext& context, models::session::ClusterSession* session, CompactionTools tools,
                   changes::SettingsEditor* editor, QWidget* page);

    /// Forgets the previous topic's analysis.
    void setTopic(const shell::Location& place);
    /// Follows the topic's size and the editor. If `wasAskedFor`, a larger topic is analyzed without another click.
    void follow(bool wasAskedFor);
    [[nodiscard]] models::compaction::CompactionAnalysis* analysis() const { return m_analysis; }
    /// "1,204 messages analyzed, 3 MB read", or nothing.
    [[nodiscard]] QStringList status() const;

signals:
    void analysisStarted();
    void statusChanged();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void makeCompactNow(QWidget* page);
    void makeTable();
    QWidget* makeFigures();
    void fitCaveats();
    void measure();
    void ask();
    void refresh();
    void showForecast();
    [[nodiscard]] QStringList consequences() const;
    [[nodiscard]] qint64 topicBytes() const;

    shell::PageContext& m_context;
    models::session::ClusterSession* m_session;
    CompactionTools m_tools;
    changes::SettingsEditor* m_editor;
    models::compaction::CompactionAnalysis* m_analysis;
    models::compaction::ForecastTableModel* m_model;
    QWidget* m_progress = nullptr;
    QProgressBar* m_bar = nullptr;
    widgets::PlainLabel* m_progressText = nullptr;
    widgets::StateStack* m_stack = nullptr;
    widgets::TableView* m_table = nullptr;
    QWidget* m_figures = nullptr;
    struct Figure {
        widgets::PlainLabel* title;
        widgets::PlainLabel* value;
        widgets::PlainLabel* note;
    };
    Figure m_freed{}, m_keys{}, m_tombstones{}, m_next{};
    widgets::PlainLabel* m_caveats = nullptr; ///< Says what is estimated, and what was not read.
    QWidget* m_measureButton = nullptr;
    shell::Action* m_measure;
    shell::Action* m_stop;
    shell::Action* m_compactNow = nullptr;
    shell::Location m_place;
    qint64 m_lastBytes = -1;   ///< The topic's size at the last look.
    bool m_outdated = false;   ///< The topic has shrunk since it was analyzed.
    bool m_wasStarted = false; ///< An analysis of this topic was started, so one that was stopped does not restart.
};

} // namespace ui::topics
