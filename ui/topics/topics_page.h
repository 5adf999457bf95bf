#pragma once
// The list of a cluster's topics. A row opens that topic's page, or unfolds an application's internal topics.
//
// The view's keys: filter, selected, prefix, internal and grouped ("1" or "0"), and only ("faulty", "under-min-isr" or
// "favorites").

#include "models/applications/folds.h"
#include "models/base/repeated_read.h"
#include "ui/changes/list_state.h"

#include <QSet>

namespace models::changes {
class ChangeService;
}
namespace models::operations {
struct Plan;
}
namespace models::session {
class ClusterSession;
struct TopicsSnapshot;
}
namespace models::topics {
class TopicTableModel;
}
namespace ui::changes {
class ChangeFlow;
}
namespace ui::widgets {
class PlainTableView;
class StateStack;
} // namespace ui::widgets

namespace ui::topics {

class TopicActions;

class TopicsPage : public shell::Page {
    Q_OBJECT
public:
    TopicsPage(shell::PageContext& context, models::session::ClusterSession* session,
               models::changes::ChangeService* changes, QWidget* parent = nullptr);

    void open(const shell::Location& place) override;
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] QStringList status() const override;
    [[nodiscard]] shell::Location location() const override { return m_listState.applyTo(m_place); }
    [[nodiscard]] QWidget* firstFocus() override;

protected:
    void showEvent(QShowEvent* event) override;

private:
    /// When a topic's use was last read, by the wall clock, and what came of it.
    struct UseRead {
        size_t mark = 0; ///< Of the topic's offsets at that time.
        qint64 timeMs = 0;
        qint64 formatDueMs = 0; ///< Until then, the format is not read again.
        bool isExact = false;
    };

    // topics_page.cpp
    void takeTopics();
    void toggleFold(const QString& application);
    void refresh();
    void refreshPrefixes();
    void filterRows();
    /// Whether only topics with a problem are listed, internal ones included.
    [[nodiscard]] bool listsProblems() const;
    // topics_page_table.cpp
    void setUpTable();
    void reserveWidths(const models::session::TopicsSnapshot& topics);
    void requestRetention();
    void reloadRetention(const models::operations::Plan& applied);
    /// The recent write rate, from 0 to 1.
    [[nodiscard]] QList<double> recent(const QString& topic) const;
    // topics_page_use.cpp
    /// Returns whether they have changed.
    bool takeReaders();
    [[nodiscard]] QStringList topicsThatNeedUse() const;
    void requestUse();
    void readUse(const QList<models::client::TopicState>& states, bool readsFormats);
    // topics_page_actions.cpp
    void makeActions();
    void refreshActions();
    void loadFavorites();
    void toggleFavorites();
    void createTopic();
    [[nodiscard]] QStringList targets() const;

    models::session::ClusterSession* m_session;
    models::changes::ChangeService* m_changes;
    changes::ChangeFlow* m_flow;
    models::topics::TopicTableModel* m_model;
    widgets::StateStack* m_list;
    widgets::SearchField* m_search;
    widgets::TableView* m_table;
    QWidget* m_prefixCard;
    widgets::PlainTableView* m_prefixes;
    TopicActions* m_actions = nullptr;
    QList<shell::Action*> m_links; ///< They open the selected topic.
    shell::Action* m_create = nullptr;
    shell::Action* m_again = nullptr;
    shell::Action* m_internal = nullptr;
    shell::Action* m_favorite = nullptr;
    shell::Action* m_grouped = nullptr;
    QHash<QString, int> m_leastWidths;
    QHash<QString, UseRead> m_useReads;
    models::RepeatedRead m_useRead;
    qint64 m_paintedMinute = 0;
    QSet<QString> m_favorites;
    models::applications::Folds m_folds;
    QSet<QString> m_unfolded; ///< The IDs of applications.
    changes::ListState m_listState;
    shell::Location m_place;
};

} // namespace ui::topics
