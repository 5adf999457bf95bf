#pragma once
// The messages of a topic: a query bar, the list and the inspector. The Location's name is the topic, and its view is
// a query::Query's, plus `sort` (a column's ID, with "-" for descending, or "written").

#include "models/base/job.h"
#include "models/messages/comparison.h"
#include "models/replay/selection.h"
#include "models/search/search.h"
#include "ui/messages/field_names.h"
#include "ui/messages/latest.h"
#include "ui/messages/masked_fields.h"
#include "ui/query/query.h"
#include "ui/shell/page.h"

class QSplitter;
class QStackedWidget;
class QTimer;

namespace models::audit {
class AuditLog;
}
namespace models::changes {
class ChangeService;
}
namespace models::masking {
class ClusterMasks;
}
namespace models::messages {
class TopicDecoding;
class TransactionMarks;
} // namespace models::messages
namespace models::session {
class ClusterSession;
}
namespace ui::changes {
class ChangeFlow;
}
namespace ui::query {
class QueryBar;
}
namespace ui::widgets {
class Dialog;
class StateStack;
} // namespace ui::widgets

namespace ui::messages {

class Inspector;
class MessageView;
class ResultLine;
struct ResultText;

/// The page does without whatever is null.
struct MessagesTools {
    models::JobRunner* jobs = nullptr;
    models::replay::SelectionStore* selections = nullptr;
    models::messages::CompareClipboard* comparing = nullptr; ///< Lets messages of different tabs be compared.
    models::audit::AuditLog* audit = nullptr;
    models::masking::ClusterMasks* masks = nullptr;
    models::changes::ChangeService* changes = nullptr; ///< For editing the masking rules.
};

class MessagesPage : public shell::Page {
    Q_OBJECT
public:
    MessagesPage(shell::PageContext& context, models::session::ClusterSession* session, const MessagesTools& tools = {},
                 QWidget* parent = nullptr);
    ~MessagesPage() override;

    void open(const shell::Location& place) override;
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] QStringList status() const override;
    [[nodiscard]] shell::Location location() const override;
    /// The search if one is shown, and otherwise the selected message.
    [[nodiscard]] shell::Location link() const override;
    [[nodiscard]] QWidget* firstFocus() override;
    [[nodiscard]] QString tabTitle() const override;
    [[nodiscard]] QString tabIcon() const override;
    [[nodiscard]] QString workInProgress() const override;
    /// Asks which topic's keys or values this schema file is for.
    void offerSchemaFile(const QString& path);

    [[nodiscard]] models::search::Search* search() { return &m_search; }
    /// The list that is on screen: the topic's rows, or results.
    [[nodiscard]] MessageView* shownView() const;

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    enum class Mode {
        Browsing,
        Sorted,  ///< A sorted copy of the rows that were loaded while browsing.
        NotRun,  ///< A query that waits for the user: it was restored, or it has a mistake.
        Waiting, ///< A search that starts as soon as the page is visible, connected and has its masks.
        Searching,
    };
    struct Sort {
        QString column = QStringLiteral("time"); ///< MessageView::columnId, or "written".
        bool descending = false;
        bool operator==(const Sort&) const = default;
    };
    struct Wanted {
        models::messages::RowId id;
        bool isLinked = false; ///< A link named it, so the page says if it is missing.
    };

    // messages_page.cpp
    void makeWidgets();
    void apply(query::Query query, bool run);
    void submit(bool byChip);
    void setMode(Mode mode);
    void advance(); ///< Starts the reading or the search that the mode calls for, if it can.
    [[nodiscard]] bool canRead() const;
    void refresh();
    void leaveTopic();
    void followTopics();
    void restoreTab();
    // messages_page_actions.cpp
    shell::Action* addCommand(QLatin1String name, const QString& text, const QKeySequence& key,
                              const QString& explanation, const std::function<void()>& run);
    void makeListActions();
    void makeSearchActions();
    void makeMessageActions();
    void refreshActions();
    void showSavedSearches();
    // messages_page_browsing.cpp
    void connectWindow();
    void read();
    bool takeStartAsTime();
    void showWanted();
    void learnNames();
    [[nodiscard]] ResultText showBrowsing();
    // messages_page_search.cpp
    void connectSearch();
    void startSearch();
    void dropResults();
    void searchFor(models::search::PatternKind kind, const QString& text);
    [[nodiscard]] ResultText showResults();
    void sortBy(int column);
    void sortResults();
    [[nodiscard]] QString sortedColumnTitle() const;
    [[nodiscard]] bool isSearching() const { return m_search.isRunning() && !m_isFollowing; }
    [[nodiscard]] QString recentKey() const;
    // messages_page_decoding.cpp
    void makeDecoding();
    void keepChoicesOf(models::messages::TopicDecoding* decoding);
    void openDecoding();
    void openOtherDecodings();
    [[nodiscard]] models::messages::TopicDecoding* decodingOf(const QString& topic) const;
    void showCurrent();
    void takeDecoded(const models::serdes::Reading& key, const models::serdes::Reading& value);
    void loadFieldColumns();
    void setFieldColumns(const QList<QStringList>& fields);
    void toggleFieldColumn(const QStringList& path);
    // messages_page_masking.cpp
    void makeMasking();
    void applyMasks();
    /// Whether the rules of other topics may matter to the messages that are listed or being searched.
    [[nodiscard]] bool mayShowDeadLetters();
    [[nodiscard]] models::masking::Masks masks() const;
    [[nodiscard]] MaskedFields maskedFieldsOf(const QString& topic) const;
    [[nodiscard]] QStringList maskedFieldNames() const;
    [[nodiscard]] QString maskingStatus() const;
    void toggleOriginals();
    void hideOriginals();
    void editMasks(const QStringList& place);
    void refuseMasked(const QString& sentence);
    // messages_page_selection.cpp
    void followSelection(MessageView* view);
    [[nodiscard]] QString shownTopic() const;
    [[nodiscard]] shell::Location linkTo(const models::client::Record& record) const;
    void addCellEntries(QMenu* menu, MessageView* view);
    void sumSelection();
    enum class Filter { Replace, Keep, LeaveOut }; ///< The last two narrow the condition that is shown.
    void findValue(const QStringList& place, Filter filter = Filter::Replace);
    void followValue(const QStringList& place);
    void showKeyHistory();
    [[nodiscard]] models::messages::CompareClipboard& comparing() {
        return m_tools.comparing != nullptr ? *m_tools.comparing : m_comparing;
    }
    [[nodiscard]] models::messages::PinnedMessage pinned(int row) const;
    [[nodiscard]] bool isKept(const models::client::Record& record);
    void compareMessages();
    /// Whether Replay takes all results, because at most one is selected and they are of one topic.
    [[nodiscard]] bool replaysAllResults() const;
    void replay(const QList<models::messages::RowId>& ids, const QString& what, bool toOtherCluster);
    void replayChosen(bool toOtherCluster);
    void exportMessages();

    models::session::ClusterSession* m_session;
    MessagesTools m_tools;
    models::messages::MessageWindow* m_window;
    models::search::Search m_search;
    models::messages::TopicDecoding* m_decoding;
    models::messages::TransactionMarks* m_marks;
    QHash<QString, models::messages::TopicDecoding*> m_otherDecodings; ///< Of the other topics of a search.
    models::messages::CompareClipboard m_comparing;
    FieldNames m_names;
    QList<QStringList> m_knownFields; ///< Of the message in the inspector.

    query::QueryBar* m_bar = nullptr;
    QSplitter* m_split = nullptr;
    ResultLine* m_line = nullptr;
    QStackedWidget* m_lists = nullptr;
    widgets::StateStack* m_stack = nullptr;
    widgets::StateStack* m_foundStack = nullptr;
    MessageView* m_view = nullptr;
    MessageView* m_found = nullptr;
    Inspector* m_inspector = nullptr;
    QWidget* m_stopButton = nullptr;
    QWidget* m_continueButton = nullptr;
    QList<QWidget*> m_remoteButtons; ///< They answer the question about remote storage above a list of matches.
    QWidget* m_closeButton = nullptr;
    QWidget* m_originalsButton = nullptr;
    QAction* m_newer = nullptr;
    QTimer* m_follow = nullptr; ///< While Live is on, it continues a finished search.
    changes::ChangeFlow* m_flow = nullptr;
    QPointer<widgets::Dialog> m_exportDialog;
    /// The page's actions by the second part of their ID.
    QHash<QLatin1String, shell::Action*> m_actions;

    shell::Location m_place;               ///< Without a view.
    query::Query m_query;                  ///< What the list answers, with its times as they were typed.
    query::Query m_pinned;                 ///< The same with the moments that those times meant.
    std::optional<query::Query> m_browsed; ///< What m_window was opened with.
    Mode m_mode = Mode::Browsing;
    Sort m_sort;
    std::shared_ptr<std::atomic<bool>> m_sorting; ///< Set while a worker sorts. Storing true cancels it.
    bool m_sortsFromTop = false;
    std::optional<Wanted> m_wanted;
    QString m_linkProblem;
    /// The ID of the topic when it was last listed, which may be empty. None if it has not been listed.
    std::optional<QString> m_topicId;
    QHash<QString, QString> m_maskings; ///< By topic, a text that changes whenever its messages are masked differently.
    QHash<QString, QString> m_letterMaskings; ///< The same for dead letters, which get the rules of other topics too.
    QList<models::masking::Rule> m_revealed;  ///< The rules whose originals the user asked to see.
    Latest m_summing;
    QStringList m_sums; ///< The number of selected messages, and the sums of their columns.
    bool m_topicGone = false;
    bool m_hasDeadLetters = false;
    bool m_choosesColumns = false; ///< The topic has no field columns yet, so the first decoded message suggests some.
    bool m_showsOriginals = false;
    bool m_isFollowing = false; ///< The running search was continued by Live.
    bool m_isHidden = false;
    bool m_splitMoved = false;
};

} // namespace ui::messages
