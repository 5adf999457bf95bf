#include "models/trace/list_trace.h"

#include "models/base/failure_names.h"
#include "models/search/coverage.h"

#include <map>

namespace models::trace {
namespace {

using Mark = ListCell::Mark;

/// More columns of question marks would say nothing new.
constexpr qsizetype kUnsearchedColumnsMax = 3;

/// A column for each topic, with what is known about its search.
QMap<QString, ListColumn> searchedTopics(const search::TraceResult& found) {
    QMap<QString, ListColumn> topics;
    for (const auto& coverage : found.coverages) {
        ListColumn& column = topics[coverage.topic];
        column.topic = coverage.topic;
        if (column.gap.isEmpty())
            column.gap = search::caveatsOf({coverage}, 1).gaps.value(0);
        for (const qint64 oldestMs : coverage.oldestMs)
            column.deletedBeforeMs = std::max(column.deletedBeforeMs, oldestMs);
    }
    for (const auto& topic : found.unfinished) {
        topics[topic].topic = topic;
        topics[topic].gap = found.gaps.value(0);
    }
    return topics;
}

class ListBuilder {
public:
    ListBuilder(const search::TraceOrder& order, const Story& story)
        : m_order(order)
        , m_steps(story.steps) {
        m_list.hasTimeRange = order.times.isLimited();
        for (const auto& id : order.ids)
            m_list.rows.append({id});
        for (qsizetype index = 0; index < m_steps.size(); ++index)
            for (const qsizetype row : m_steps[index].hit.ids)
                m_list.rows[row].steps.append(index);
    }

    ListTrace build(const search::TraceResult& found, const QString& focus) {
        chooseColumns(searchedTopics(found));
        for (ListRow& row : m_list.rows)
            fillCells(row);
        findBystanders();
        findUsualCounts();
        formGroups();
        if (std::ranges::any_of(m_list.rows, [](const ListRow& row) { return row.steps.isEmpty(); }))
            m_list.notes = search::caveatsOf(found.coverages, 0).notes;
        m_list.focus = m_columnOf.contains(focus) ? m_columnOf.value(focus) : commonestMissingStage();
        return std::move(m_list);
    }

private:
    struct Arrivals {
        std::vector<qint64> delaysMs; ///< For each ID in the topic, the time since the ID's first message.
        const ListRow* lastRow = nullptr;
        bool hasOrdinaryMessage = false;
    };

    QHash<QString, Arrivals> arrivalsByTopic() {
        QHash<QString, Arrivals> arrivals;
        for (ListRow& row : m_list.rows)
            for (const qsizetype index : std::as_const(row.steps)) {
                const Step& step = m_steps[index];
                if (row.firstMs < 0)
                    row.firstMs = step.timeMs;
                Arrivals& own = arrivals[step.hit.topic];
                if (std::exchange(own.lastRow, &row) != &row)
                    own.delaysMs.push_back(step.timeMs - row.firstMs);
                own.hasOrdinaryMessage =
                    own.hasOrdinaryMessage || (step.kind != Step::Kind::DeadLetter && step.kind != Step::Kind::Retry);
            }
        return arrivals;
    }

    void chooseColumns(const QMap<QString, ListColumn>& searched) {
        auto arrivals = arrivalsByTopic();
        const auto found = std::ranges::count_if(m_list.rows, [](const ListRow& row) { return !row.steps.isEmpty(); });
        // Stream processors keep timestamps, so topics with the same delay are ordered by how many IDs they have.
        std::map<std::tuple<qint64, qint64, QString>, ListColumn> ordered;
        const auto add = [&](const QString& topic, qint64 delayMs, qint64 ids, bool holdsFailures) {
            ListColumn column = searched.value(topic, {topic});
            column.holdsFailures = holdsFailures;
            column.isStage = !holdsFailures && ((ids > 0 && 2 * ids >= found) || m_order.topics.contains(topic));
            ordered.emplace(std::tuple(delayMs, -ids, topic), column);
        };
        for (auto [topic, own] : arrivals.asKeyValueRange()) {
            const auto median = own.delaysMs.begin() + std::ssize(own.delaysMs) / 2;
            std::ranges::nth_element(own.delaysMs, median);
            add(topic, *median, std::ssize(own.delaysMs), !own.hasOrdinaryMessage);
        }
        for (const ListColumn& column : searched) {
            const bool isShown = !column.gap.isEmpty() && ++m_list.unsearchedTopics <= kUnsearchedColumnsMax;
            if (!arrivals.contains(column.topic) && (isShown || m_order.topics.contains(column.topic)))
                add(column.topic, std::numeric_limits<qint64>::max(), 0,
                    isNamedForDeadLetters(column.topic) || isNamedForRetries(column.topic));
        }
        for (const auto& [rank, column] : ordered) {
            m_columnOf.insert(column.topic, m_list.columns.size());
            m_list.columns.append(column);
        }
    }

    /// `isRetrial` means that the ID has failed before, and has been sent again since.
    static Mark markOf(const Step& step, bool isRetrial, bool sentLater) {
        if (isOpenLetter(step, sentLater))
            return isRetrial && (step.failedAgain || !step.failure) ? Mark::FailedAgain : Mark::Failed;
        if (step.kind == Step::Kind::DeadLetter || step.sentBackMs >= 0)
            return Mark::SentBack;
        return step.kind == Step::Kind::Retry ? Mark::Retry : step.isSent() ? Mark::SentAgain : Mark::Message;
    }

    /// An open dead letter outweighs one that was sent back. Otherwise the later mark of the enumeration wins.
    static Mark weightier(Mark one, Mark other) {
        const auto weight = [](Mark mark) {
            return std::pair(mark == Mark::Failed || mark == Mark::FailedAgain, mark);
        };
        return weight(one) < weight(other) ? other : one;
    }

    void fillCells(ListRow& row) const {
        row.cells.resize(m_list.columns.size());
        auto sentLeft = std::ranges::count_if(row.steps, [this](qsizetype index) { return m_steps[index].isSent(); });
        bool hasFailed = false, isRetrial = false;
        for (const qsizetype index : std::as_const(row.steps)) {
            const Step& step = m_steps[index];
            sentLeft -= step.isSent() ? 1 : 0;
            ListCell& cell = row.cells[m_columnOf.value(step.hit.topic)];
            if (cell.count++ == 0)
                cell.timeMs = step.timeMs;
            cell.mark = weightier(cell.mark, markOf(step, isRetrial, sentLeft > 0));
            hasFailed = hasFailed || step.kind == Step::Kind::DeadLetter;
            isRetrial =
                isRetrial || step.kind == Step::Kind::SentBack || step.sentBackMs >= 0 || (hasFailed && step.isSent());
            row.wasSent = row.wasSent || step.isSent() || step.sentBackMs >= 0;
        }
        bool hasStopped = row.steps.isEmpty();
        for (qsizetype index = 0; index < row.cells.size(); ++index) {
            const ListColumn& column = m_list.columns[index];
            ListCell& cell = row.cells[index];
            if (cell.count > 0)
                continue;
            if (!column.gap.isEmpty())
                cell.mark = Mark::Unknown;
            else if (column.isStage && row.firstMs >= 0 && row.firstMs < column.deletedBeforeMs)
                cell.mark = Mark::Deleted;
            else if (column.isStage && !hasStopped)
                cell.mark = Mark::Missing;
            // After a stage that is unknown, nobody can say where the ID has stopped.
            hasStopped = hasStopped || column.isStage;
        }
    }

    /// The groups that have not read an original message of the row in a column before `stage`.
    [[nodiscard]] QStringList unreadBefore(const ListRow& row, qsizetype stage) const {
        QStringList groups;
        for (const qsizetype index : row.steps)
            if (const Step& step = m_steps[index]; !step.unreadBy.isEmpty() && step.kind == Step::Kind::Message &&
                                                   m_columnOf.value(step.hit.topic) < stage)
                groups += step.unreadBy;
        groups.removeDuplicates();
        return groups;
    }

    /// Most IDs have reached a stage without these groups, so no ID is waiting for one of them.
    void findBystanders() {
        for (qsizetype stage = 0; stage < m_list.columns.size(); ++stage) {
            QHash<QString, qsizetype> unread;
            qsizetype arrived = 0;
            for (const ListRow& row : std::as_const(m_list.rows)) {
                if (!m_list.columns[stage].isStage || row.cells[stage].count == 0)
                    continue;
                ++arrived;
                for (const auto& group : unreadBefore(row, stage))
                    ++unread[group];
            }
            unread.removeIf([arrived](const auto& each) { return 2 * each.value() <= arrived; });
            m_bystanders.append(unread.keys());
        }
    }

    /// What Samsa has sent again does not count, unless it is all that was found.
    [[nodiscard]] int originalsIn(const ListRow& row, qsizetype column) const {
        const ListCell& cell = row.cells[column];
        if (cell.mark != Mark::SentAgain)
            return cell.count;
        const auto sent = std::ranges::count_if(row.steps, [&](qsizetype index) {
            return m_steps[index].isSent() && m_steps[index].hit.topic == m_list.columns[column].topic;
        });
        return std::max(1, cell.count - static_cast<int>(sent));
    }

    /// A topic of states has several messages for each ID, and an ID with fewer of them has not finished.
    void findUsualCounts() {
        for (qsizetype stage = 0; stage < m_list.columns.size(); ++stage) {
            QHash<int, qsizetype> rowsByCount;
            qsizetype arrived = 0;
            for (const ListRow& row : std::as_const(m_list.rows))
                if (const int count = originalsIn(row, stage); count > 0 && m_list.columns[stage].isStage) {
                    ++rowsByCount[count];
                    ++arrived;
                }
            rowsByCount.removeIf([arrived](const auto& each) { return 2 * each.value() <= arrived; });
            m_usualCounts.append(rowsByCount.keys().value(0));
        }
    }

    [[nodiscard]] bool hasDuplicateBefore(const ListRow& row, qsizetype stage) const {
        return std::ranges::any_of(row.steps, [&](qsizetype index) {
            const qsizetype column = m_columnOf.value(m_steps[index].hit.topic);
            return m_steps[index].kind == Step::Kind::Duplicate && column < stage && row.cells[column].count > 1;
        });
    }

    void findEnd(const ListRow& row, ListGroup& group) const {
        bool endsWithStage = false;
        for (qsizetype index = 0; index < row.cells.size(); ++index) {
            const ListColumn& column = m_list.columns[index];
            const ListCell& cell = row.cells[index];
            if (cell.mark == Mark::Missing) {
                group.end = ListGroup::End::Missing;
                group.column = index;
                return;
            }
            if (column.holdsFailures || group.end == ListGroup::End::Unknown)
                continue;
            endsWithStage = column.isStage;
            if (cell.count > 0 || column.isStage)
                group.column = index;
            if (cell.count == 0 && column.isStage)
                group.end = ListGroup::End::Unknown;
        }
        for (qsizetype index = 0; index < row.cells.size() && group.end != ListGroup::End::Unknown; ++index)
            if (originalsIn(row, index) < m_usualCounts[index]) {
                group.end = ListGroup::End::Fewer;
                group.column = index;
                return;
            }
        // Where some IDs go further than most, nobody can say which of them are complete.
        if (group.end != ListGroup::End::Unknown && !endsWithStage)
            group.end = ListGroup::End::Stops;
    }

    [[nodiscard]] ListGroup groupFor(const ListRow& row) const {
        using State = ListGroup::State;
        if (row.steps.isEmpty())
            return {.state = State::NotFound,
                    .end = m_list.unsearchedTopics > 0 ? ListGroup::End::Unknown : ListGroup::End::Complete};
        ListGroup group;
        findEnd(row, group);
        const auto has = [&row](Mark mark) { return std::ranges::count(row.cells, mark, &ListCell::mark) > 0; };
        const bool isMissing = group.end == ListGroup::End::Missing;
        if (has(Mark::FailedAgain)) {
            group.state = State::FailedAgain;
        } else if (has(Mark::Failed)) {
            group.state = State::Failed;
        } else if (row.wasSent) {
            group.state = State::SentAgain;
        } else if (isMissing && has(Mark::Retry)) {
            group.state = State::Retrying;
        } else if (isMissing) {
            QStringList awaited = unreadBefore(row, group.column);
            awaited.removeIf([&](const QString& name) { return m_bystanders[group.column].contains(name); });
            group.unreadBy = awaited.value(0);
            group.state = !awaited.isEmpty()                      ? State::Unread
                          : hasDuplicateBefore(row, group.column) ? State::Duplicated
                                                                  : State::Plain;
        } else if (group.end >= ListGroup::End::Stops && hasDuplicateBefore(row, row.cells.size())) {
            group.state = State::Duplicated; // Only the computer that sent it again knows that it did.
        }
        return group;
    }

    void formGroups() {
        const auto rankOf = [](const ListGroup& group) {
            const bool isLast = group.state == ListGroup::State::NotFound;
            const bool needsNothing = group.end >= ListGroup::End::Stops && group.state > ListGroup::State::Failed;
            return std::tuple(needsNothing && !isLast, isLast, group.end, group.column, group.state, group.unreadBy);
        };
        struct Members {
            ListGroup group;
            QList<ListRow*> rows;
        };
        std::map<decltype(rankOf({})), Members> groups;
        for (ListRow& row : m_list.rows) {
            const ListGroup group = groupFor(row);
            groups.try_emplace(rankOf(group), Members{group, {}}).first->second.rows.append(&row);
        }
        for (auto& [rank, members] : groups) {
            for (ListRow* row : std::as_const(members.rows))
                row->group = m_list.groups.size();
            members.group.rows = members.rows.size();
            m_list.groups.append(members.group);
        }
    }

    /// An ID that lacks the very first stage has not stopped there. It began before the traced time, or elsewhere.
    [[nodiscard]] qsizetype commonestMissingStage() const {
        const auto firstStage = std::ranges::find_if(m_list.columns, &ListColumn::isStage) - m_list.columns.begin();
        std::map<qsizetype, qsizetype> rowsByStage;
        for (const ListGroup& group : m_list.groups)
            if (group.end == ListGroup::End::Missing && group.column > firstStage)
                rowsByStage[group.column] += group.rows;
        const auto most = std::ranges::max_element(rowsByStage, {}, [](const auto& each) { return each.second; });
        return most == rowsByStage.end() ? -1 : most->first;
    }

    const search::TraceOrder& m_order;
    const QList<Step>& m_steps;
    ListTrace m_list;
    QHash<QString, qsizetype> m_columnOf;
    QList<QStringList> m_bystanders; ///< By column.
    QList<int> m_usualCounts;        ///< By column. It is 0 unless most IDs have the same number of messages there.
};

} // namespace

bool ListTrace::lacks(const ListRow& row, qsizetype column) {
    const Mark mark = row.cells[column].mark;
    return !row.steps.isEmpty() && (mark == Mark::None || mark == Mark::Missing);
}

bool isOpenLetter(const Step& step, bool sentLater) {
    // Without headers, a dead letter has no entry in the record of resends.
    return step.kind == Step::Kind::DeadLetter && step.sentBackMs < 0 && (step.failure || !sentLater);
}

ListTrace listOf(const search::TraceOrder& order, const search::TraceResult& found, const Story& story,
                 const QString& focus) {
    return ListBuilder(order, story).build(found, focus);
}

Story storyOfRow(const Story& story, const ListRow& row) {
    Story own{.gaps = story.gaps};
    for (const qsizetype index : row.steps) {
        Step& step = own.steps.emplace_back(story.steps[index]);
        step.readBy.clear();
        step.unreadBy.clear();
    }
    markDuplicates(own.steps);
    return own;
}

} // namespace models::trace
