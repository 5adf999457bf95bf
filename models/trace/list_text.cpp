#include "models/trace/list_text.h"

#include "models/base/flag_hints.h"
#include "models/base/time_zone.h"

#include <QCoreApplication>
#include <algorithm>

namespace models::trace {
namespace {

using namespace Qt::StringLiterals;
using GroupState = ListGroup::State;

struct ListText {
    Q_DECLARE_TR_FUNCTIONS(TraceList)
};

template <class Test>
qsizetype rowsWhere(const ListTrace& list, const Test& test) {
    return std::ranges::count_if(list.rows, test);
}

qsizetype rowsIn(const ListTrace& list, GroupState state) {
    return rowsWhere(list, [&](const ListRow& row) { return list.groupOf(row).state == state; });
}

/// Chooses between two sentences, and fills in the count.
QString counted(qsizetype count, const QString& one, const QString& many) {
    return (count == 1 ? one : many).arg(format::count(count));
}

QString reachedSentence(const ListTrace& list, qsizetype column) {
    const qsizetype reached = rowsWhere(list, [column](const ListRow& row) { return row.cells[column].count > 0; });
    const QString all = format::count(list.rows.size()), topic = list.columns[column].topic;
    if (reached == list.rows.size() && reached > 1)
        return ListText::tr("All %1 IDs have a message in %2.").arg(all, topic);
    return counted(reached, ListText::tr("%1 of %2 IDs has a message in %3."),
                   ListText::tr("%1 of %2 IDs have a message in %3."))
        .arg(all, topic);
}

QString firstSentence(const ListTrace& list) {
    const QString all = format::count(list.rows.size());
    if (list.focus >= 0) {
        const qsizetype lacking =
            rowsWhere(list, [&](const ListRow& row) { return ListTrace::lacks(row, list.focus); });
        if (lacking == 0)
            return reachedSentence(list, list.focus);
        return counted(lacking, ListText::tr("%1 of %2 IDs has no message in %3."),
                       ListText::tr("%1 of %2 IDs have no message in %3."))
            .arg(all, list.columns[list.focus].topic);
    }
    if (const qsizetype failed = rowsIn(list, GroupState::Failed) + rowsIn(list, GroupState::FailedAgain); failed > 0)
        return counted(failed, ListText::tr("%1 of %2 IDs has an open dead letter."),
                       ListText::tr("%1 of %2 IDs have an open dead letter."))
            .arg(all);
    // The last topic that any ID has reached says most.
    for (qsizetype column = list.columns.size() - 1; column >= 0; --column)
        if (!list.columns[column].holdsFailures &&
            rowsWhere(list, [column](const ListRow& row) { return row.cells[column].count > 0; }) > 0)
            return reachedSentence(list, column);
    const qsizetype found = list.rows.size() - rowsIn(list, GroupState::NotFound);
    if (found == 0 && list.hasTimeRange)
        return ListText::tr("None of the %1 IDs was found in this period.").arg(all);
    return found == 0
               ? ListText::tr("None of the %1 IDs was found.").arg(all)
               : counted(found, ListText::tr("%1 of %2 IDs was found."), ListText::tr("%1 of %2 IDs were found."))
                     .arg(all);
}

QString endText(const ListTrace& list, const ListGroup& group, bool beginsTitle) {
    const QString topic = list.columns.value(group.column).topic;
    switch (group.end) {
    case ListGroup::End::Missing:
        return (beginsTitle ? ListText::tr("No %1", "a topic") : ListText::tr("no %1", "a topic")).arg(topic);
    case ListGroup::End::Unknown:
        return (beginsTitle ? ListText::tr("Unknown in %1") : ListText::tr("unknown in %1")).arg(topic);
    case ListGroup::End::Fewer:
        return (beginsTitle ? ListText::tr("Fewer messages in %1") : ListText::tr("fewer messages in %1")).arg(topic);
    case ListGroup::End::Stops:
        if (group.column < 0)
            return beginsTitle ? ListText::tr("Only in failure topics") : ListText::tr("only in failure topics");
        return (beginsTitle ? ListText::tr("Ends in %1") : ListText::tr("ends in %1")).arg(topic);
    case ListGroup::End::Complete:
        break;
    }
    return beginsTitle ? ListText::tr("Complete") : ListText::tr("complete");
}

QString textWithTime(const ListCell& cell, const QString& time) {
    using Mark = ListCell::Mark;
    switch (cell.mark) {
    case Mark::None:
    case Mark::Missing:
        return u"–"_s;
    case Mark::Unknown:
    case Mark::Deleted:
        return u"?"_s;
    case Mark::Failed:
        return ListText::tr("failed");
    case Mark::FailedAgain:
        return ListText::tr("failed again");
    case Mark::SentBack:
        return ListText::tr("sent again");
    case Mark::SentAgain:
        return ListText::tr("%1, sent again").arg(time);
    case Mark::Message:
    case Mark::Retry:
        break;
    }
    return cell.count > 1 ? u"%1 ×%2"_s.arg(time, format::count(cell.count)) : time;
}

} // namespace

QString listHeadline(const ListTrace& list) {
    QStringList sentences{firstSentence(list)};
    const auto add = [&sentences](qsizetype count, const QString& one, const QString& many) {
        if (count > 0)
            sentences.append(counted(count, one, many));
    };
    const qsizetype unread = rowsWhere(list, [&](const ListRow& row) {
        return list.groupOf(row).state == GroupState::Unread && list.groupOf(row).column == list.focus;
    });
    add(unread, ListText::tr("%1 of them is not yet read."), ListText::tr("%1 of them are not yet read."));
    for (qsizetype column = 0; column < list.columns.size(); ++column) {
        const qsizetype fewer = rowsWhere(list, [&](const ListRow& row) {
            return list.groupOf(row).end == ListGroup::End::Fewer && list.groupOf(row).column == column;
        });
        if (fewer > 0)
            sentences.append(counted(fewer, ListText::tr("%1 has fewer messages than usual in %2."),
                                     ListText::tr("%1 have fewer messages than usual in %2."))
                                 .arg(list.columns[column].topic));
    }
    const qsizetype sent = rowsWhere(list, &ListRow::wasSent);
    const qsizetype failed = rowsWhere(
        list, [&](const ListRow& row) { return row.wasSent && list.groupOf(row).state <= GroupState::Failed; });
    if (failed == 0)
        add(sent, ListText::tr("%1 was sent again."), ListText::tr("%1 were sent again."));
    else if (sent == 1)
        sentences.append(ListText::tr("1 was sent again, and failed."));
    else
        sentences.append(
            ListText::tr("Of the %1 that were sent again, %2 failed.").arg(format::count(sent), format::count(failed)));
    add(rowsIn(list, GroupState::Duplicated), ListText::tr("%1 has a message that was written twice."),
        ListText::tr("%1 have a message that was written twice."));
    const qsizetype unknown =
        rowsWhere(list, [&](const ListRow& row) { return list.groupOf(row).end == ListGroup::End::Unknown; });
    add(unknown, ListText::tr("The result of %1 is unknown."), ListText::tr("The results of %1 are unknown."));
    if (const qsizetype notFound = rowsIn(list, GroupState::NotFound);
        notFound < list.rows.size() && list.unsearchedTopics == 0)
        add(notFound,
            list.hasTimeRange ? ListText::tr("%1 was not found in this period.") : ListText::tr("%1 was not found."),
            list.hasTimeRange ? ListText::tr("%1 were not found in this period.") : ListText::tr("%1 were not found."));
    add(list.unsearchedTopics, ListText::tr("%1 topic was not searched in full."),
        ListText::tr("%1 topics were not searched in full."));
    return sentences.join(u' ');
}

QString groupTitle(const ListTrace& list, const ListGroup& group) {
    const QString end = endText(list, group, false);
    const bool hasStopped = group.end < ListGroup::End::Stops;
    switch (group.state) {
    case GroupState::FailedAgain:
        return hasStopped ? ListText::tr("Failed again, %1").arg(end) : ListText::tr("Failed again");
    case GroupState::Failed:
        return hasStopped ? ListText::tr("Failed, %1").arg(end) : ListText::tr("Failed");
    case GroupState::Retrying:
        return ListText::tr("Retried, %1").arg(end);
    case GroupState::Unread:
        return ListText::tr("Not yet read by %1, %2").arg(group.unreadBy, end);
    case GroupState::Duplicated:
        return ListText::tr("Duplicated, %1").arg(end);
    case GroupState::SentAgain:
        return ListText::tr("Sent again, %1").arg(end);
    case GroupState::NotFound:
        return hasStopped ? ListText::tr("Unknown") : ListText::tr("Not found");
    case GroupState::Plain:
        break;
    }
    return endText(list, group, true);
}

QString cellText(const ListRow& row, qsizetype column) {
    const ListCell& cell = row.cells[column];
    if (row.steps.isEmpty() && column == 0 &&
        std::ranges::count(row.cells, ListCell::Mark::Unknown, &ListCell::mark) == 0)
        return ListText::tr("not found");
    if (cell.timeMs < 0)
        return textWithTime(cell, ListText::tr("no time"));
    const bool isFirst = std::ranges::none_of(row.cells.first(column), &ListCell::count);
    const bool showsDay = isFirst || zone::at(cell.timeMs).date() != zone::at(row.firstMs).date();
    return textWithTime(cell, showsDay ? format::dayAndClock(cell.timeMs) : format::clock(cell.timeMs, false));
}

QString cellDoubt(const ListColumn& column, const ListCell& cell) {
    if (cell.mark == ListCell::Mark::Deleted)
        return ListText::tr("The messages of %1 before %2 have been deleted.")
            .arg(column.topic, format::dayAndClock(column.deletedBeforeMs, false));
    if (cell.mark == ListCell::Mark::Unknown)
        return ListText::tr("There may be a message, because %1.").arg(withoutFlagHints(column.gap));
    return {};
}

PlainTable plainTableOf(const ListTrace& list, const QList<qsizetype>& rows) {
    PlainTable table{{{u"id"_s, ListText::tr("ID")}, {u"result"_s, ListText::tr("Result")}}};
    for (const ListColumn& column : list.columns)
        table.columns.append({u"topic:"_s + column.topic, column.topic});
    QStringList titles;
    for (const ListGroup& group : list.groups)
        titles.append(groupTitle(list, group));
    // A ticket may have room only for the first rows, so those to which nothing happened come last.
    QList<qsizetype> ordered = rows;
    std::ranges::stable_sort(ordered, {}, [&list](qsizetype index) {
        const ListGroup& group = list.groupOf(list.rows[index]);
        return std::pair(group.state == GroupState::Plain && group.end == ListGroup::End::Complete,
                         list.rows[index].group);
    });
    for (const qsizetype index : std::as_const(ordered)) {
        const ListRow& row = list.rows[index];
        PlainRow plain{QString::number(index), {{row.id}, {titles[row.group]}}};
        for (qsizetype column = 0; column < row.cells.size(); ++column)
            plain.cells.append({cellText(row, column)});
        table.rows.append(plain);
    }
    return table;
}

} // namespace models::trace
