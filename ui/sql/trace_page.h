#pragma once
// The story of one ID: one sentence, its steps, and the message of the selected step.

#include "models/search/trace.h"
#include "ui/shell/page.h"

class QLineEdit;
class QSplitter;

namespace models::changes {
class ChangeService;
}
namespace models::masking {
class ClusterMasks;
}
namespace models::session {
class ClusterSession;
}
namespace ui::messages {
class FetchingInspector;
}
namespace ui::widgets {
class PlainLabel;
class StateStack;
} // namespace ui::widgets

namespace ui::sql {

class StoryView;

class TracePage : public shell::Page {
    Q_OBJECT
public:
    /// `masks` is null if the cluster can have no masking rules.
    TracePage(shell::PageContext& context, const models::session::ClusterSession* session,
              models::changes::ChangeService* changes, models::masking::ClusterMasks* masks, QWidget* parent);
    ~TracePage() override;

    /// The view has the ID as "text", "topics" and "since". With "do" set to "run", the trace starts.
    void open(const shell::Location& place) override;
    [[nodiscard]] shell::Location location() const override;
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] models::Certainty certainty() const override { return m_certainty; }
    [[nodiscard]] QStringList status() const override { return m_status; }
    /// The titles of tabs are saved, so it has the ID only where that may reach the disk.
    [[nodiscard]] QWidget* firstFocus() override;
    [[nodiscard]] QString workInProgress() const override { return m_running ? tr("searching") : QString(); }

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Story;
    QLayout* makeForm();
    QWidget* makeStoryPane();
    void clear();
    void run();
    void showStory(const models::Result<Story>& story);
    void offerIds(const QList<std::pair<QString, QString>>& ids);

    const models::session::ClusterSession* m_session;
    models::changes::ChangeService* m_changes;
    QMap<QString, QLineEdit*> m_fields; ///< By their keys in the view.
    QSplitter* m_split;
    bool m_splitMoved = false;
    widgets::StateStack* m_stack = nullptr;
    widgets::PlainLabel *m_headline = nullptr, *m_summary = nullptr, *m_gaps = nullptr;
    StoryView* m_steps = nullptr;
    QWidget* m_further = nullptr;
    messages::FetchingInspector* m_inspector = nullptr;
    shell::Action *m_run = nullptr, *m_stop = nullptr, *m_export = nullptr;
    std::shared_ptr<models::search::Trace> m_running;
    QString m_id;                    ///< The one that is being traced or shown.
    QList<shell::Location> m_places; ///< Of each row's message.
    QList<shell::Location> m_links;  ///< Where each row's link leads.
    QStringList m_status;
    models::Certainty m_certainty;
};

} // namespace ui::sql
