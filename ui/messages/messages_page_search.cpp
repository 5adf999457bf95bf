// The Messages page while it shows results: starting a search, following it live, and sorting.
#include "models/base/format.h"
#include "models/base/moment.h"
#include "models/messages/row_order.h"
#include "models/session/cluster_session.h"
#include "ui/messages/message_view.h"
#include "ui/messages/messages_page.h"
#include "ui/messages/search_histogram.h"
#include "ui/messages/search_report.h"
#include "ui/query/query_bar.h"
#include "ui/shell/error_text.h"
#include "ui/shell/unreachable.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/many.h"
#include "ui/widgets/state_view.h"

#include <QTimer>

namespace ui::messages {

using namespace Qt::StringLiterals;
using models::search::PatternKind;
using models::search::Search;
using models::search::SearchEnd;
namespace format = models::format;

namespace {
constexpr int kRecentMax = 20;
constexpr int kFollowEveryMs = 2000;
constexpr int kRowsSortedAtOnce = 2000;
} // namespace

void MessagesPage::connectSearch() {
    connect(&m_search, &Search::stateChanged, this, [this] {
        m_isFollowing = m_isFollowing && m_search.isRunning();
        if (m_mode == Mode::Searching && m_search.state() == Search::State::Over && !m_search.results()->isSorted())
            sortResults();
    });
    connect(&m_search, &Search::progressChanged, this, [this] {
        if (m_mode == Mode::Searching && !m_isFollowing &&
            (!m_isHidden || !m_search.isRunning() || m_search.progress().scanned == 0))
            refresh();
    });
    connect(m_search.results(), &models::messages::MessageWindow::reset, this, [this] {
        if (m_mode == Mode::Searching && !m_foundStack->showsContent())
            refresh();
    });
    connect(m_line->histogram(), &SearchHistogram::chosen, this, [this](qint64 fromMs, qint64 untilMs) {
        auto query = m_query;
        // The bars at both ends may reach beyond the range that was searched.
        const auto range = m_pinned.times().value_or(models::TimeRange());
        fromMs = std::max(fromMs, range.fromMs.value_or(0));
        untilMs = std::min(untilMs, range.untilMs.value_or(untilMs));
        if (fromMs >= untilMs)
            return;
        query.since = models::momentText(fromMs);
        query.until = models::momentText(untilMs);
        apply(query, true);
    });
    connect(m_bar, &query::QueryBar::edited, this,
            [this] { m_bar->field()->setRecent(context().state(m_place, recentKey()).toStringList()); });
    for (auto* view : {m_view, m_found})
        connect(view, &MessageView::sortRequested, this, &MessagesPage::sortBy);
    m_follow = new QTimer(this);
    m_follow->setInterval(kFollowEveryMs);
    connect(m_follow, &QTimer::timeout, this, [this] {
        if (m_mode != Mode::Searching || !m_actions.value("live"_L1)->isChecked() || m_sorting || !canRead() ||
            m_search.state() != Search::State::Over || m_search.end() != SearchEnd::Finished)
            return;
        m_isFollowing = true;
        m_search.goOn();
    });
}

QString MessagesPage::recentKey() const {
    const auto kind = m_bar->field()->kind();
    return u"search.recent."_s + (kind == PatternKind::Text    ? "text"_L1
                                  : kind == PatternKind::Regex ? "regex"_L1
                                                               : "where"_L1);
}

void MessagesPage::searchFor(PatternKind kind, const QString& text) {
    auto query = m_query;
    query.kind = kind;
    query.text = text;
    if (m_sort.column == u"written")
        m_sort = {};
    m_wanted.reset();
    apply(query, true);
}

void MessagesPage::dropResults() {
    if (const auto sorting = std::exchange(m_sorting, nullptr))
        sorting->store(true);
    m_inspector->dropRequests();
    if (m_exportDialog != nullptr)
        m_exportDialog->dismiss();
    if (m_mode == Mode::Searching || m_mode == Mode::Sorted)
        m_mode = Mode::NotRun;
    m_sortsFromTop = false;
    m_search.clear();
    m_found->clearSelection();
}

void MessagesPage::startSearch() {
    if (!m_query.text.isEmpty()) {
        auto recent = context().state(m_place, recentKey()).toStringList();
        recent.removeAll(m_query.text);
        recent.prepend(m_query.text);
        context().setState(m_place, recentKey(), recent.mid(0, kRecentMax));
        m_bar->field()->setRecent(recent.mid(0, kRecentMax));
    }
    m_mode = Mode::NotRun; // Opening the decoders reports changes, which must not start a second search.
    openOtherDecodings();
    m_marks->setTopic(m_session->config().client, m_place.name);
    models::search::SearchOptions options;
    options.partitions = {m_query.partitions.cbegin(), m_query.partitions.cend()};
    options.times = *m_pinned.times();
    options.scan.readCommitted = !m_query.uncommitted;
    options.remote = models::search::RemoteData::Ask;
    options.scan.bytesMax = m_query.bytesMax;
    options.scan.bytesPerSecond = m_query.bytesPerSecond;
    const auto unread = std::make_shared<models::serdes::Unread>();
    QList<Search::Topic> topics;
    for (const auto& name : std::as_const(m_query.topics))
        topics.append({name,
                       {decodingOf(name)->decoder(true), decodingOf(name)->decoder(false), unread},
                       m_showsOriginals && name == m_place.name});
    auto pattern = *m_query.pattern();
    pattern.setDecoders(topics.first().decoders);
    m_found->setHighlight(m_query.kind == PatternKind::Text ? m_query.text : QString());
    m_search.setMasks(masks());
    m_search.start(m_session->config().client, topics, pattern, options);
    m_mode = Mode::Searching;
}

void MessagesPage::sortBy(int column) {
    const QString id = shownView()->columnId(column);
    if (m_mode == Mode::Browsing) {
        using models::messages::Order;
        // These two orders hold for the whole topic. Any other can only be applied to what is loaded.
        const bool byTime = m_window->order() == Order::Merged;
        if (id == (byTime ? u"partition" : u"time"))
            return m_window->setOrder(byTime ? Order::ByPartition : Order::Merged);
        m_sort = {id, id == u"time" || id == u"partition"};
        openOtherDecodings();
        m_search.results()->setTopics({m_place.name});
        m_search.results()->append(m_view->rows(false).records);
        setMode(Mode::Sorted);
    } else {
        m_sort = {id, id == m_sort.column && !m_sort.descending};
        if (m_mode == Mode::Sorted && m_sort == Sort()) {
            m_window->setOrder(models::messages::Order::Merged);
            return apply(m_query, true);
        }
    }
    m_sortsFromTop = true;
    if (!m_search.isRunning())
        sortResults();
    refresh();
    emit locationChanged();
}

QString MessagesPage::sortedColumnTitle() const {
    for (int column = 0; column < m_found->columnCount(); ++column)
        if (m_found->columnId(column) == m_sort.column)
            return m_found->columnAt(column).title;
    return {};
}

void MessagesPage::sortResults() {
    if (const auto earlier = std::exchange(m_sorting, nullptr))
        earlier->store(true);
    const bool asWritten = m_sort.column == u"written";
    if (!asWritten && sortedColumnTitle().isEmpty()) // The column was removed, or a link named one of another tab.
        m_sort = {};
    models::messages::Column by;
    for (int column = 0; column < m_found->columnCount(); ++column)
        if (m_found->columnId(column) == m_sort.column)
            by = m_found->columnAt(column);
    const auto cancelled = std::make_shared<std::atomic<bool>>(false);
    const auto order = [rows = m_found->rows(false), by, asWritten, descending = m_sort.descending, cancelled] {
        return asWritten ? models::messages::orderAsWritten(rows)
                         : models::messages::orderByColumn(rows, by, descending, *cancelled);
    };
    const auto take = [this, cancelled](const QList<int>& rows) {
        if (*cancelled)
            return;
        m_sorting.reset();
        // A user who has begun to read keeps the same rows in view.
        const bool isRead = m_found->topRow() > 0 || m_found->currentRow() > 0 || m_found->selectedCount() > 1;
        const bool fromTop = std::exchange(m_sortsFromTop, false) || !isRead;
        m_search.results()->reorder(rows, fromTop ? -1 : m_found->topRow());
        const auto wanted = std::exchange(m_wanted, std::nullopt);
        if (!(wanted && m_found->chooseRow(m_search.results()->rowOf(wanted->id))) && fromTop &&
            m_found->selectedCount() <= 1)
            m_found->chooseRow(0);
        refresh();
    };
    if (m_search.results()->rowCount() <= kRowsSortedAtOnce &&
        (asWritten || by.kind != models::messages::Column::Kind::Field))
        return take(order());
    m_sorting = cancelled;
    models::task::run(this, order, take);
}

ResultText MessagesPage::showResults() {
    const int rows = m_search.results()->rowCount();
    auto* state = m_foundStack->state();
    auto* clear = m_actions.value("searchClose"_L1);
    const QString icon = u"search"_s;
    m_found->setSortMark(m_sort.column, m_sort.descending);
    ResultText text;
    if (m_mode == Mode::NotRun || m_mode == Mode::Waiting) {
        const QString problem = m_query.problem();
        text.sentence = tr("This search has not run yet.");
        if (m_session->state() != models::session::SessionState::Connected)
            shell::showNoAnswerYet(state, context().actions(), *m_session,
                                   tr("Connecting to %1").arg(m_session->name()), m_actions.value("again"_L1));
        else if (!problem.isEmpty())
            state->showEmpty(tr("This query cannot run"), problem, clear, icon);
        else if (m_mode == Mode::NotRun)
            state->showEmpty(tr("Ready to search"), m_query.sentence().left(400), m_actions.value("search"_L1), icon);
        else
            state->showLoading(tr("Searching %1").arg(m_query.valueText(query::Limit::Topics)));
        m_foundStack->showState();
        return text;
    }
    if (m_mode == Mode::Sorted) {
        const QString limits = m_pinned.limitsText(query::Limit::Partitions | query::Limit::Committed);
        text.count = tr("%1 message(s)", nullptr, widgets::many(rows)).arg(format::count(rows));
        text.sentence = m_sorting ? tr("being sorted by %1…").arg(sortedColumnTitle())
                                  : tr("sorted by %1.").arg(sortedColumnTitle());
        if (!limits.isEmpty())
            text.sentence += u' ' + tr("Showing %1.").arg(limits);
        if (!m_window->atBeginning() || !m_window->atEnd())
            text.notes << tr(
                "Only the messages that were loaded are sorted. To sort more, search or set a time range.");
        m_foundStack->showContent();
        return text;
    }
    text = reportOn(m_search, m_pinned);
    if (m_search.resultsFull())
        text.notes << tr("The list has only the first %1 matches that were found, and only those are sorted. Narrow "
                         "the search to see the others.")
                          .arg(format::count(rows));
    if (m_sorting)
        text.sentence += u' ' + tr("Sorting…");
    else if (isSearching() && m_sort != Sort())
        text.sentence += u' ' + tr("The list is sorted when the search ends.");
    else if (m_sort.column == u"written")
        text.sentence += u' ' + tr("Listed in the order in which they were written.");
    if (rows > 0 && m_search.remoteOffsets() > 0)
        text.notes << remoteDataWarning(m_search);
    if (rows > 0) {
        m_foundStack->showContent();
        return text;
    }
    if (isSearching()) {
        state->showLoading(tr("Searching %1").arg(m_query.valueText(query::Limit::Topics)));
    } else if (m_search.remoteOffsets() > 0) {
        state->showEmpty(tr("This search would read remote storage"), remoteDataWarning(m_search),
                         m_actions.value("searchLocal"_L1), icon);
        state->setOther(m_actions.value("searchRemote"_L1));
    } else if (!m_search.isRunning() && !m_search.end()) {
        state->showFailed(tr("The search failed"), shell::whatFailed(m_search.error()),
                          shell::nextStep(m_search.error()), m_actions.value("searchContinue"_L1));
    } else if (!m_search.isRunning()) {
        const auto [title, why] = whyNoResults(m_search, m_pinned);
        state->showEmpty(title, why, clear, icon);
        text.notes.removeIf([&why](const QString& note) { return why.contains(note); });
        state->setOther(looksLikeCondition(m_search) ? m_actions.value("searchAsCondition"_L1)
                        : dependsOnCase(m_search)    ? m_actions.value("searchAnyCase"_L1)
                                                     : nullptr);
    }
    m_foundStack->showState();
    return text;
}

} // namespace ui::messages
