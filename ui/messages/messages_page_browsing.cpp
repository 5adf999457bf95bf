// The Messages page while it browses a topic.
#include "models/base/format.h"
#include "models/base/moment.h"
#include "models/base/time_as_offset.h"
#include "models/deadletters/dead_letter.h"
#include "models/session/cluster_session.h"
#include "ui/messages/message_search.h"
#include "ui/messages/message_view.h"
#include "ui/messages/messages_page.h"
#include "ui/messages/result_line.h"
#include "ui/query/query_bar.h"
#include "ui/shell/error_text.h"
#include "ui/shell/unreachable.h"
#include "ui/widgets/many.h"
#include "ui/widgets/state_view.h"

namespace ui::messages {

using namespace Qt::StringLiterals;
using models::messages::MessageWindow;
using models::messages::OpenAt;
namespace format = models::format;

namespace {

constexpr int kRowsToLearnFrom = 60;

/// Whether a row is more than a second older than its predecessor. Less than that is usual among several producers.
bool hasRowsOutOfOrder(const MessageWindow& window) {
    for (int row = 1; row < window.rowCount(); ++row) {
        const qint64 earlierMs = window.row(window.isReversed() ? row : row - 1).timestampMs;
        const qint64 laterMs = window.row(window.isReversed() ? row - 1 : row).timestampMs;
        if (earlierMs > 0 && laterMs < earlierMs - 1000)
            return true;
    }
    return false;
}

} // namespace

void MessagesPage::connectWindow() {
    const auto changed = [this] {
        if (m_search->isShown())
            return;
        showWanted();
        refresh();
    };
    connect(m_window, &MessageWindow::stateChanged, this, changed);
    connect(m_window, &MessageWindow::heldBackChanged, this, changed);
    connect(m_window, &MessageWindow::newCountChanged, this, changed);
    connect(m_window, &MessageWindow::reset, this, &MessagesPage::learnNames);
    connect(m_window, &MessageWindow::reset, this, changed);
    connect(m_window, &MessageWindow::topicRecreated, m_marks, &models::messages::TransactionMarks::forget);
}

void MessagesPage::read() {
    using Kind = query::Start::Kind;
    const query::Start& start = m_pinned.start;
    OpenAt at;
    if (m_wanted || start.kind == Kind::Offset) {
        at.kind = OpenAt::Kind::Offset;
        at.partition = m_wanted ? m_wanted->id.partition : start.partition;
        at.offset = m_wanted ? m_wanted->id.offset : start.offset;
    } else if (start.kind == Kind::Time) {
        at.kind = OpenAt::Kind::Time;
        at.timestampMs = models::parseMoment(start.time).value_or(0);
    } else if (start.kind == Kind::Beginning) {
        at.kind = OpenAt::Kind::Beginning;
    }
    // Neither rows nor a selection of the earlier query may stay under the new chips.
    m_window->close();
    m_view->clearSelection();
    openDecoding();
    m_marks->setTopic(m_session->config().client, m_place.name);
    m_window->setCommitted(!m_query.uncommitted);
    m_window->setPartitions({m_query.partitions.cbegin(), m_query.partitions.cend()});
    m_window->open(m_session->config().client, m_place.name, at);
}

void MessagesPage::setOrder(const MessageSort& order) {
    using models::messages::Order;
    m_order = order;
    m_window->setReversed(order.descending);
    m_window->setOrder(order.isByTime() ? Order::Merged : Order::ByPartition);
}

void MessagesPage::sortBy(int column) {
    const QString id = shownView()->columnId(column);
    const MessageSort sort{id, id == shownSort().column && !shownSort().descending};
    if (m_search->isShown() && (m_query.isSearch() || !sort.isBrowsable())) {
        m_search->setSort(sort);
    } else if (sort.isBrowsable()) {
        if (sort.isByTime())
            context().setState(m_place, u"newestFirst"_s, sort.descending);
        setOrder(sort);
        if (m_search->isShown())
            apply(m_query, true);
        if (sort.descending && m_query.start.kind == query::Start::Kind::Newest)
            m_actions.value("newest"_L1)->trigger();
    } else if (m_window->totalOffsets() <= models::search::Search::kRowsMax) {
        apply(m_query, true, sort);
    } else {
        context().notify({tr("%1 has too many messages to sort by %2. Search it or set a time range first.")
                              .arg(m_place.name, shownView()->titles()[column])});
    }
    refresh();
    emit locationChanged();
}

QString MessagesPage::orderText() const {
    if (!m_order.isByTime())
        return tr("by partition");
    return m_order.descending ? tr("newest first") : tr("by time");
}

/// Returns whether the offset at which the list starts can only be a time. The list then opens again at that time.
bool MessagesPage::takeStartAsTime() {
    qint64 end = 0;
    for (const auto& span : m_window->spans())
        end = std::max(end, span.end + span.heldBack);
    const bool isOffset = m_query.start.kind == query::Start::Kind::Offset;
    const auto ms = isOffset ? models::timeBeyondEnd(m_query.start.offset, end) : std::nullopt;
    if (!ms)
        return false;
    query::Query atTime = m_query;
    atTime.start = {.kind = query::Start::Kind::Time, .time = models::momentText(*ms)};
    m_wanted.reset();
    QMetaObject::invokeMethod(
        this,
        [this, asked = m_query, atTime] {
            if (m_query == asked)
                apply(atTime, true);
        },
        Qt::QueuedConnection);
    return true;
}

void MessagesPage::showWanted() {
    if (!m_browsed || m_window->topic().isEmpty() || m_window->isLoading() ||
        m_window->state() != MessageWindow::State::Ready)
        return;
    if (takeStartAsTime() || !m_wanted)
        return;
    const auto [id, isLinked] = *std::exchange(m_wanted, std::nullopt);
    if (m_view->choose(id.partition, id.offset) || !isLinked)
        return;
    m_linkProblem =
        (m_query.uncommitted ? tr("Partition %1 has no message at offset %2: it was deleted or compacted. The list "
                                  "starts at the next one.")
                             : tr("Partition %1 has no committed message at offset %2: it was deleted, compacted or "
                                  "not committed. The list starts at the next one."))
            .arg(id.partition)
            .arg(format::count(id.offset));
}

void MessagesPage::learnNames() {
    QList<const models::client::Record*> records;
    for (int row = 0; row < m_window->rowCount() && row < kRowsToLearnFrom; ++row)
        records.append(&m_window->row(row));
    m_names.learn(records);
    m_bar->field()->setNames(m_names.sorted());
    m_hasDeadLetters = std::ranges::any_of(
        records, [](const auto* record) { return models::deadletters::deadLetterOf(record->headers).has_value(); });
}

ResultText MessagesPage::showBrowsing() {
    using query::Limit;
    const bool isReady = m_window->state() == MessageWindow::State::Ready;
    const int rows = m_window->rowCount();
    // The topic was empty when it was opened, so its first messages are what the user is waiting for.
    if (m_window->newCount() > 0 && rows == 0 && isReady && !m_window->isLoading())
        QMetaObject::invokeMethod(
            m_window,
            [window = m_window] {
                if (window->rowCount() == 0 && !window->isLoading())
                    window->goTo({});
            },
            Qt::QueuedConnection);
    const QString limits = m_pinned.limitsText(Limit::Partitions | Limit::Start | Limit::Committed);
    const auto errors = m_window->partitionErrors();
    auto* again = m_actions.value("again"_L1);
    auto* state = m_stack->state();
    const QString icon = u"message"_s;
    if (rows > 0) {
        m_stack->showContent();
    } else if (m_session->state() != models::session::SessionState::Connected ||
               (m_place.name.isEmpty() && !m_session->topics())) {
        shell::showNoAnswerYet(state, context().actions(), *m_session, tr("Connecting to %1").arg(m_session->name()),
                               again);
    } else if (m_place.name.isEmpty()) {
        if (!shell::showHiddenByAcls(state, *m_session))
            state->showEmpty(tr("No topics yet"), tr("Create a topic first."), nullptr, icon);
    } else if (m_topicGone && m_session->hasLimitedAccess()) {
        state->showEmpty(tr("%1 is no longer visible").arg(m_place.name),
                         tr("The topic was deleted, or this login is no longer allowed to see it."), nullptr, icon);
    } else if (m_topicGone) {
        state->showEmpty(tr("%1 no longer exists").arg(m_place.name),
                         tr("If the topic is created again, its messages appear here."), nullptr, icon);
    } else if (m_window->state() == MessageWindow::State::Failed || !errors.isEmpty()) {
        const auto& error = m_window->state() == MessageWindow::State::Failed ? m_window->error() : errors.first();
        state->showFailed(tr("Could not read the messages"), shell::whatFailed(error), shell::nextStep(error), again);
    } else if (isReady && m_window->heldBack() > 0) {
        state->showEmpty(tr("No committed messages yet"), tr("The messages appear when the open transaction ends."),
                         nullptr, icon);
    } else if (isReady) {
        state->showEmpty(tr("No messages"),
                         limits.isEmpty() ? tr("New messages will appear here.")
                                          : tr("%1 has no messages within these limits: %2.").arg(m_place.name, limits),
                         limits.isEmpty() ? m_actions.value("send"_L1) : nullptr, icon);
    } else {
        state->showLoading(tr("Reading %1").arg(m_place.name));
    }
    m_view->setSortMark(m_order.column, m_order.descending);
    ResultText text;
    if (rows == 0) {
        m_stack->showState();
    } else {
        const bool isWhole = m_window->atBeginning() && m_window->atEnd();
        const bool isLatest = m_order.isByTime() && rows > 1 && !isWhole && m_window->newestRow() >= 0;
        text.count = (isLatest ? tr("Latest %1 messages") : tr("%1 message(s)", nullptr, widgets::many(rows)))
                         .arg(format::count(rows));
        const QString order = orderText();
        text.sentence = isWhole ? tr("sorted %1.").arg(order)
                                : tr("of up to %1, sorted %2.").arg(format::count(m_window->totalOffsets()), order);
        text.doubtedPart = order;
        if (m_query.start.kind == query::Start::Kind::Time)
            text.doubt = m_order.descending ? tr("Messages that were written late are further up.")
                                            : tr("Messages that were written late are further down.");
        else if (m_order.isByTime() && hasRowsOutOfOrder(*m_window))
            text.notes << tr("Some timestamps are out of order. A message that is sent again can keep its old one.");
    }
    if (m_window->heldBack() > 0)
        text.notes
            << tr("Incomplete: an open transaction holds back up to %1 more.").arg(format::count(m_window->heldBack()));
    if (!m_linkProblem.isEmpty())
        text.notes << m_linkProblem;
    if (rows > 0 && m_window->state() == MessageWindow::State::Failed)
        text.notes << shell::whatFailed(m_window->error());
    if (rows > 0 && errors.size() > 1)
        text.notes << tr("%L1 partitions could not be read, such as partition %2: %3")
                          .arg(errors.size())
                          .arg(errors.firstKey())
                          .arg(errors.first().why);
    if (rows > 0 && errors.size() == 1)
        text.notes << tr("Partition %1 could not be read: %2").arg(errors.firstKey()).arg(errors.first().why);
    text.isAlarming =
        !errors.isEmpty() || !m_linkProblem.isEmpty() || m_window->state() == MessageWindow::State::Failed;
    return text;
}

} // namespace ui::messages
