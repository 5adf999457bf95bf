#pragma once
// A trace of many IDs as a table: one row for each ID and one column for each topic, with the rows grouped by where
// they stopped. Values; any thread.

#include "models/trace/story.h"

namespace models::trace {

struct ListColumn {
    QString topic;
    bool holdsFailures = false; ///< It has only dead letters or retries.
    bool isStage = false;       ///< Every ID is expected here, because most have arrived or the user named the topic.
    QString gap = {};           ///< A clause that says why the topic was not searched in full.
    qint64 deletedBeforeMs = -1;
    bool operator==(const ListColumn&) const = default;
};

struct ListCell {
    enum class Mark : quint8 {
        None,
        Missing, ///< This is the first stage that the ID has not reached.
        Unknown, ///< No message was found, but the topic was not searched in full.
        Deleted, ///< No message was found, but retention has deleted those of that time.
        Message,
        SentAgain,
        Retry,
        Failed,
        FailedAgain,
        SentBack, ///< All of its dead letters were sent again.
    };
    qint64 timeMs = -1; ///< Of the first message.
    int count = 0;
    Mark mark = Mark::None;
    bool operator==(const ListCell&) const = default;
};

struct ListGroup {
    /// Duplicated means that one of the messages is there twice, so a colleague may have sent it again.
    enum class State { FailedAgain, Failed, Retrying, Unread, Duplicated, Plain, SentAgain, NotFound };
    /// `column` is the stage that is missing, is unknown or has fewer messages than usual, or else the last topic that
    /// the rows have reached.
    enum class End { Missing, Unknown, Fewer, Stops, Complete };
    State state = State::Plain;
    End end = End::Complete;
    qsizetype column = -1;
    QString unreadBy = {};
    qsizetype rows = 0;
    bool operator==(const ListGroup&) const = default;
};

struct ListRow {
    QString id;
    QList<ListCell> cells = {};
    QList<qsizetype> steps = {}; ///< Indexes into the story of all IDs.
    qsizetype group = 0;
    qint64 firstMs = -1;
    bool wasSent = false; ///< Samsa has sent one of its messages again.
    bool operator==(const ListRow&) const = default;
};

struct ListTrace {
    QList<ListColumn> columns; ///< In the order in which messages usually reach them.
    QList<ListRow> rows;       ///< In the order of the IDs.
    QList<ListGroup> groups;   ///< Those that stopped earliest come first.
    qsizetype focus = -1;      ///< The stage that the headline is about, or -1.
    qsizetype unsearchedTopics = 0;
    bool hasTimeRange = false;
    QStringList notes; ///< Sentences about what may explain the IDs that were not found, such as retention.

    [[nodiscard]] const ListGroup& groupOf(const ListRow& row) const { return groups[row.group]; }
    /// Whether the ID was found, but certainly not in this column.
    [[nodiscard]] static bool lacks(const ListRow& row, qsizetype column);
};

/// `story` has the steps of all IDs, and their readers if those are known. `focus` is the topic that an earlier
/// headline was about, so that the next one tells the outcome.
ListTrace listOf(const search::TraceOrder& order, const search::TraceResult& found, const Story& story,
                 const QString& focus = {});

/// The steps of one ID, without readers.
Story storyOfRow(const Story& story, const ListRow& row);

/// Whether the step is a dead letter that nobody has sent again. `sentLater` is true if a later step is a resend.
bool isOpenLetter(const Step& step, bool sentLater);

} // namespace models::trace
