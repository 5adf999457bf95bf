#pragma once
// The messages of a topic: where to read from, the rows, and the chosen one decoded beside its bytes. The Location's
// name is the topic; its view may have `partition` (only this one is listed), with `offset` the message that is shown,
// and then `partitions=all` where all are listed around it; `time`; and a search: `text`, `regex` or `where`, with
// `since`, `until` and `also` (more topics, separated by commas).

#include "models/base/job.h"
#include "models/messages/comparison.h"
#include "models/messages/message_window.h"
#include "models/replay/selection.h"
#include "ui/shell/page.h"

#include <QSet>

class QComboBox;
class QLineEdit;
class QStackedWidget;

namespace models::audit {
class AuditLog;
}
namespace models::messages {
class MessageWindow;
class TopicDecoding;
class TransactionMarks;
}
namespace models::session {
class ClusterSession;
}
namespace ui::widgets {
class ChoiceBox;
class Card;
class PlainLabel;
class StateStack;
} // namespace ui::widgets

namespace ui::messages {

class MessageView;
class RecordPanes;
class SearchPanel;

/// What app/ gives; without jobs nothing is exported, without selections nothing is handed to the page that sends.
struct MessagesTools {
    models::JobRunner* jobs = nullptr;
    models::replay::SelectionStore* selections = nullptr;
    models::messages::CompareClipboard* comparing =
        nullptr;                              ///< null: messages of this page are compared with each other only
    models::audit::AuditLog* audit = nullptr; ///< Records exports. Null if there is no database.
};

class MessagesPage : public shell::Page {
    Q_OBJECT
public:
    MessagesPage(shell::PageContext& context, models::session::ClusterSession* session, MessagesTools tools = {}, QWidget* parent = nullptr);
    ~MessagesPage() override;

    void open(const shell::Location& place) override;
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] QStringList status() const override;
    [[nodiscard]] shell::Location location() const override;
    /// The chosen message; while a search is shown that.
    [[nodiscard]] shell::Location link() const override;
    [[nodiscard]] QWidget* firstFocus() override;
    /// Asks which topic's keys or values this schema file is for.
    void offerSchemaFile(const QString& path);

private:
    void makeActions();
    // ---- how messages are read and shown: messages_page_decoding.cpp
    void makeDecoding();
    void keepChoicesOf(models::messages::TopicDecoding* decoding);
    void openDecoding(); ///< as it was chosen for this topic, and for the others of a search
    void openDecoding(models::messages::TopicDecoding* decoding, const QString& topic);
    void openSearched(const QStringList& topics);
    [[nodiscard]] models::messages::TopicDecoding* decodingOf(const QString& topic) const;
    void showCurrent(); ///< in the panes, and for the commands that act on it
    void loadFieldColumns();
    void toggleFieldColumn(const QStringList& path);
    // ---- messages_page.cpp
    void read();
    void readAt(const models::messages::OpenAt& at);
    void showWanted(); ///< the message that a link named, once its surroundings are there
    [[nodiscard]] shell::Location linkTo(const models::client::Record& record) const;
    void showProblem(const QString& problem); ///< under the bar; empty = none
    void refresh();
    /// Drops the rows when their topic has been deleted or created again.
    void followTopic();
    void fillTopics();
    void fillPartitions();
    void setCommitted(bool committed);
    void leaveTopic();                                ///< nothing of it stays: no row, no choice that was made for it
    [[nodiscard]] QSet<int> chosenPartitions() const; ///< empty = all
    // ---- what is done with many messages: messages_page_selection.cpp
    // -------------------------------------------------------------
    void makeSelectionActions();
    void followSelection(MessageView* view);
    void refreshSelection();
    void sendAgain();
    void compareMessages();
    [[nodiscard]] models::messages::CompareClipboard& comparing() {
        return m_tools.comparing != nullptr ? *m_tools.comparing : m_comparing;
    }
    [[nodiscard]] models::messages::PinnedMessage named(int row) const;
    [[nodiscard]] bool isKept(const models::client::Record& record) const;
    void exportMessages();
    /// Adds an audit entry for each topic. `counts` says how many of its messages were written.
    void recordExport(const QMap<QString, qint64>& counts, const QString& path);
    [[nodiscard]] qint64 chosenCount() const; ///< what is selected, or all that are listed where one or none is
    // ---- while a search is shown: messages_page_search.cpp ------------------------------------------------------------------------
    void makeSearch();
    void refreshFound();
    void fitPanes();
    void learnNames();
    [[nodiscard]] MessageView* shownView() const; ///< the topic's rows, or what was found
    /// The topic of the current message, whatever the heading says already.
    [[nodiscard]] QString shownTopic() const;
    /// "Send again" means all search results, because nothing else was selected and they are of one topic.
    [[nodiscard]] bool sendsAllFound() const;

    models::session::ClusterSession* m_session;
    MessagesTools m_tools;
    models::messages::MessageWindow* m_window;
    models::messages::TopicDecoding* m_decoding;
    models::messages::TransactionMarks* m_marks;
    QHash<QString, models::messages::TopicDecoding*> m_otherDecodings; ///< of the other topics of a search
    widgets::ChoiceBox* m_topics;
    QComboBox* m_from;
    QLineEdit* m_where;
    QComboBox* m_partitions;
    QComboBox* m_order;
    QComboBox* m_isolation; ///< everything, committed only
    widgets::PlainLabel* m_problem;
    widgets::Card* m_card;
    widgets::StateStack* m_stack;
    MessageView* m_view;
    RecordPanes* m_panes;
    SearchPanel* m_search;
    QStackedWidget* m_lists;        ///< m_card, m_foundCard
    widgets::Card* m_foundCard;
    widgets::StateStack* m_foundStack;
    MessageView* m_found;
    shell::Action* m_live = nullptr;
    shell::Action* m_newest = nullptr;
    shell::Action* m_again = nullptr;
    shell::Action* m_copy = nullptr;
    shell::Action* m_edit = nullptr;
    shell::Action* m_replay = nullptr;
    shell::Action* m_export = nullptr;
    shell::Action* m_columns = nullptr;
    shell::Action* m_compare = nullptr;
    shell::Action* m_link = nullptr;
    shell::Action* m_letters = nullptr; ///< the topic's messages failed elsewhere, and say so
    models::messages::CompareClipboard m_comparing;
    shell::Location m_place;
    qint64 m_timeMs = -1; ///< what "From time" was when it was last read: "2 h ago" is another moment later
    /// The ID of the topic when it was last listed, which may be empty. None if it has not been listed.
    std::optional<QString> m_topicId;
    bool m_topicGone = false;
    QString m_reading; ///< topic that the window has open
    std::optional<QPair<int, qint64>> m_wanted; ///< partition and offset of the message that a link named
};

} // namespace ui::messages
