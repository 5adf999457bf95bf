#include "ui/messages/message_search.h"

#include "models/base/format.h"
#include "models/base/task.h"
#include "models/messages/row_order.h"
#include "models/session/cluster_session.h"
#include "ui/messages/export_dialog.h"
#include "ui/messages/message_view.h"
#include "ui/messages/search_histogram.h"
#include "ui/messages/search_report.h"
#include "ui/shell/error_text.h"
#include "ui/shell/page.h"
#include "ui/shell/unreachable.h"
#include "ui/widgets/many.h"
#include "ui/widgets/state_view.h"

#include <QTimer>

namespace ui::messages {

using namespace Qt::StringLiterals;
using models::search::PatternKind;
using models::search::RemoteData;
using models::search::Search;
using models::search::SearchEnd;
namespace format = models::format;

namespace {

constexpr int kRecentMax = 20;
constexpr int kFollowEveryMs = 2000;
constexpr int kRowsSortedAtOnce = 2000;

QString recentKey(PatternKind kind) {
    return u"search.recent."_s + (kind == PatternKind::Text    ? "text"_L1
                                  : kind == PatternKind::Regex ? "regex"_L1
                                                               : "where"_L1);
}

shell::Location messagesPageOf(const models::session::ClusterSession& session) {
    return {session.key(), u"messages"_s, {}, {}};
}

} // namespace

MessageSearch::MessageSearch(shell::PageContext& context, models::session::ClusterSession* session,
                             MessageCommands& commands, ResultLine* line, QWidget* lists, std::function<bool()> isLive)
    : m_context(context)
    , m_session(session)
    , m_commands(commands)
    , m_isLive(std::move(isLive))
    , m_line(line)
    , m_view(new MessageView(m_engine.results(), lists))
    , m_pane(new widgets::StateStack(m_view, lists))
    , m_follow(new QTimer(this)) {
    m_view->setAccessibleName(tr("Messages found"));
    makeCommands();
    const auto button = [this](QLatin1String command, const QString& text) {
        return m_line->addButton(m_commands.value(command), text, theme::ButtonKind::Normal);
    };
    m_stopButton = button("searchStop"_L1, tr("Stop"));
    m_continueButton = button("searchContinue"_L1, tr("Continue"));
    m_remoteButtons = {button("searchLocal"_L1, tr("Skip")), button("searchRemote"_L1, tr("Read"))};
    m_missingButton = line->addShrinkingButton(commands.value("copyMissing"_L1), tr("Copy missing IDs"), u"copy"_s);
    m_traceButton = button("traceList"_L1, tr("Trace"));
    connectEngine();
    m_follow->setInterval(kFollowEveryMs);
    connect(m_follow, &QTimer::timeout, this, &MessageSearch::follow);
    connect(line->histogram(), &SearchHistogram::chosen, this, [this](qint64 fromMs, qint64 untilMs) {
        // The bars at both ends may reach beyond the range that was searched.
        const auto range = m_query.times().value_or(models::TimeRange());
        fromMs = std::max(fromMs, range.fromMs.value_or(0));
        untilMs = std::min(untilMs, range.untilMs.value_or(untilMs));
        if (fromMs < untilMs)
            emit timeRangeChosen(fromMs, untilMs);
    });
    refreshControls();
}

MessageSearch::~MessageSearch() {
    if (m_sorting)
        m_sorting->store(true);
}

void MessageSearch::makeCommands() {
    m_commands.add("searchStop"_L1, tr("Stop the search"), tr("Ctrl+."),
                   tr("Stop the search. You can continue it later."), [this] { m_engine.stop(); });
    m_commands.add("searchContinue"_L1, tr("Continue the search"), tr("Ctrl+Shift+Return"),
                   tr("Continue where the search stopped, or search the messages that arrived since"),
                   [this] { m_engine.goOn(); });
    m_commands.add("searchLocal"_L1, tr("Search only local data"), {},
                   tr("Skip the messages that tiered storage has moved off the brokers"),
                   [this] { m_engine.continueWith(RemoteData::LocalOnly); });
    m_commands.add("searchRemote"_L1, tr("Search remote data too"), {}, tr("Also read the messages in remote storage"),
                   [this] { m_engine.continueWith(RemoteData::Unchecked); });
    m_commands.add("searchAsCondition"_L1, tr("Search as a condition"), {},
                   tr("Search again, treating the text as a condition on fields"),
                   [this] { emit conditionRequested(); });
    m_commands.add("copyMissing"_L1, tr("Copy missing IDs"), {}, tr("Copy the pasted IDs that were not found"),
                   [this] { m_context.copy(m_engine.missingIds().join(u'\n'), tr("the missing IDs")); });
    m_commands.add("traceList"_L1, tr("Trace the pasted IDs"), {}, tr("Show in which topics each pasted ID appears"),
                   [this] { traceList(); });
}

void MessageSearch::connectEngine() {
    connect(&m_engine, &Search::stateChanged, this, [this] {
        m_isFollowing = m_isFollowing && m_engine.isRunning();
        if (hasStarted() && m_engine.state() == Search::State::Over && !m_engine.results()->isSorted())
            sortResults();
    });
    connect(&m_engine, &Search::progressChanged, this, [this] {
        // The tab of a hidden page shows only whether the search is running.
        if (hasStarted() && !m_isFollowing &&
            (m_line->isVisible() || !m_engine.isRunning() || m_engine.progress().scanned == 0))
            emit changed();
    });
    connect(m_engine.results(), &models::messages::MessageWindow::reset, this, [this] {
        if (hasStarted() && !m_pane->showsContent())
            emit changed();
    });
}

void MessageSearch::prepare(const query::Query& query, const MessageSort& sort, Stage stage) {
    dropResults();
    m_query = query;
    m_ids = query.ids().value_or(QStringList());
    m_sort = sort;
    m_stage = stage;
}

void MessageSearch::dropResults() {
    if (const auto sorting = std::exchange(m_sorting, nullptr))
        sorting->store(true);
    if (hasStarted())
        m_stage = Stage::Waiting;
    m_sortsFromTop = false;
    m_follow->stop();
    m_engine.clear();
    m_view->clearSelection();
}

void MessageSearch::start(const QList<Search::Topic>& topics) {
    auto pattern = m_query.pattern();
    if (!pattern) {
        m_stage = Stage::NotRun;
        return m_context.notify({toText(pattern.error()), theme::Tone::Bad});
    }
    if (!m_query.text.isEmpty() && !m_query.isList()) {
        QStringList recent = recentTexts(m_query.kind);
        recent.removeAll(m_query.text);
        recent.prepend(m_query.text);
        m_context.setState(messagesPageOf(*m_session), recentKey(m_query.kind), recent.mid(0, kRecentMax));
    }
    models::search::SearchOptions options;
    options.partitions = {m_query.partitions.cbegin(), m_query.partitions.cend()};
    options.times = *m_query.times();
    options.scan.readCommitted = !m_query.uncommitted;
    options.remote = RemoteData::Ask;
    options.scan.bytesMax = m_query.bytesMax;
    options.scan.bytesPerSecond = m_query.bytesPerSecond;
    pattern->setDecoders(topics.first().decoders);
    const auto sensitivity =
        m_query.letterCase == models::search::LetterCase::Exact ? Qt::CaseSensitive : Qt::CaseInsensitive;
    m_view->setHighlight(m_query.isList()                    ? Highlight::ofWords(m_ids, sensitivity)
                         : m_query.kind == PatternKind::Text ? Highlight::ofText(m_query.text, sensitivity)
                                                             : Highlight());
    m_engine.start(m_session->config().client, topics, *pattern, options);
    m_stage = Stage::Started;
    m_follow->start();
}

void MessageSearch::follow() {
    if (!m_isLive() || m_sorting || m_engine.state() != Search::State::Over || m_engine.end() != SearchEnd::Finished)
        return;
    m_isFollowing = true;
    m_engine.goOn();
}

QStringList MessageSearch::recentTexts(PatternKind kind) const {
    return m_context.state(messagesPageOf(*m_session), recentKey(kind)).toStringList();
}

void MessageSearch::traceList() {
    const query::Query traced{
        .text = m_ids.join(u'\n'), .letterCase = m_query.letterCase, .since = m_query.since, .until = m_query.until};
    shell::Location place{m_session->key(), u"trace"_s, {}, traced.toView()};
    place.view.insert(u"do"_s, u"run"_s);
    m_context.goInNewTab(place);
}

void MessageSearch::setSort(const MessageSort& sort) {
    m_sort = sort;
    m_sortsFromTop = true;
    if (!m_engine.isRunning())
        sortResults();
}

int MessageSearch::sortedColumn() const {
    for (int column = 0; column < m_view->columnCount(); ++column)
        if (m_view->columnId(column) == m_sort.column)
            return column;
    return -1;
}

void MessageSearch::sortResults() {
    if (const auto earlier = std::exchange(m_sorting, nullptr))
        earlier->store(true);
    const bool asWritten = m_sort.isAsWritten();
    if (!asWritten && sortedColumn() < 0) // The column was removed, or a link named one of another tab.
        m_sort = {};
    const auto by = asWritten ? models::messages::Column() : m_view->columnAt(sortedColumn());
    const auto cancelled = std::make_shared<std::atomic<bool>>(false);
    const auto order = [rows = m_view->rows(false), by, asWritten, descending = m_sort.descending, cancelled] {
        return asWritten ? models::messages::orderAsWritten(rows)
                         : models::messages::orderByColumn(rows, by, descending, *cancelled);
    };
    const auto take = [this, cancelled](const QList<int>& rows) {
        if (*cancelled)
            return;
        m_sorting.reset();
        // A user who has begun to read keeps the same rows in view.
        const bool isRead = m_view->topRow() > 0 || m_view->currentRow() > 0 || m_view->selectedCount() > 1;
        const bool fromTop = std::exchange(m_sortsFromTop, false) || !isRead;
        m_engine.results()->reorder(rows, fromTop ? -1 : m_view->topRow());
        emit sorted(fromTop);
        emit changed();
    };
    if (m_engine.results()->rowCount() <= kRowsSortedAtOnce &&
        (asWritten || by.kind != models::messages::Column::Kind::Field))
        return take(order());
    m_sorting = cancelled;
    models::task::run(this, order, take);
}

ResultText MessageSearch::show() {
    refreshControls();
    if (!isShown())
        return {};
    m_view->setSortMark(m_sort.column, m_sort.descending);
    if (!hasStarted())
        return showUnstarted();
    ResultText text = report();
    if (m_view->window()->rowCount() > 0)
        m_pane->showContent();
    else
        showNoResults(text);
    return text;
}

void MessageSearch::refreshControls() {
    const bool isOver = m_engine.state() == Search::State::Over;
    const bool asksAboutRemote = m_engine.remoteOffsets() > 0;
    const bool hasMissingIds = hasStarted() && !m_ids.isEmpty() && !isBusy() && !m_engine.missingIds().isEmpty();
    m_commands.allowIf("searchStop"_L1, m_engine.state() == Search::State::Running, tr("No search is running"));
    m_commands.allowIf("searchContinue"_L1, isOver,
                       m_engine.isRunning() ? tr("The search is running") : tr("There is no search to continue"));
    for (const auto name : {"searchLocal"_L1, "searchRemote"_L1})
        m_commands.allowIf(name, asksAboutRemote, tr("Only when a search has reached remote storage"));
    m_commands.allowIf("searchAsCondition"_L1, looksLikeCondition(m_engine),
                       tr("Only after a search for text that is a valid condition"));
    m_commands.allowIf("copyMissing"_L1, hasMissingIds, tr("Only after a search that missed some pasted IDs"));
    m_commands.allowIf("traceList"_L1, !m_ids.isEmpty(), tr("Search for a pasted column of IDs first"));

    m_stopButton->setVisible(isBusy());
    m_continueButton->setVisible(isOver && !asksAboutRemote &&
                                 (m_engine.end() != SearchEnd::Finished || m_engine.hasUnreadParts()));
    for (auto* button : std::as_const(m_remoteButtons))
        button->setVisible(asksAboutRemote && m_view->window()->rowCount() > 0);
    m_missingButton->setVisible(hasMissingIds);
    m_traceButton->setVisible(!m_ids.isEmpty());
    m_line->setProgress(isBusy() ? m_engine.shareDone() : -1);
    // After a click on a column's title, a histogram would move that title away from the pointer.
    const bool hasHistogram = hasStarted() && m_query.isSearch() && m_line->isVisible();
    const auto counts = hasHistogram ? m_engine.histogram() : models::search::TimeHistogram();
    m_line->histogram()->setCounts(counts);
    m_line->histogram()->setVisible(hasHistogram && (isBusy() || !counts.empty()));
}

ResultText MessageSearch::showUnstarted() {
    auto* state = m_pane->state();
    if (m_session->state() != models::session::SessionState::Connected)
        shell::showNoAnswerYet(state, m_context.actions(), *m_session, tr("Connecting to %1").arg(m_session->name()),
                               m_commands.value("again"_L1));
    else if (const QString problem = m_query.problem(); !problem.isEmpty())
        state->showEmpty(tr("This query cannot run"), problem, m_commands.value("searchClose"_L1), u"search"_s);
    else if (m_stage == Stage::NotRun)
        state->showEmpty(tr("Ready to search"), m_query.sentence().left(400), m_commands.value("search"_L1),
                         u"search"_s);
    else
        state->showLoading(tr("Searching %1").arg(m_query.valueText(query::Limit::Topics)));
    m_pane->showState();
    return {.sentence = tr("This search has not run yet.")};
}

ResultText MessageSearch::report() const {
    const int rows = m_view->window()->rowCount();
    ResultText text = reportOn(m_engine, m_query, m_ids.size());
    if (!m_query.isSearch() && !m_sorting && isComplete() && sortedColumn() >= 0) { // It was only read to be sorted.
        text.count = tr("%1 message(s)", nullptr, widgets::many(rows)).arg(format::count(rows));
        text.sentence = tr("sorted by %1.").arg(m_view->columnAt(sortedColumn()).title);
    }
    if (m_engine.resultsFull())
        text.notes << tr("Only the first %1 matches are listed and sorted. Narrow the search to see the others.")
                          .arg(format::count(rows));
    if (m_sorting)
        text.sentence += u' ' + tr("Sorting…");
    else if (isBusy() && m_sort != MessageSort())
        text.sentence += u' ' + tr("The list is sorted when the search ends.");
    else if (m_sort.isAsWritten())
        text.sentence += u' ' + tr("Listed in the order in which they were written.");
    if (rows > 0 && m_engine.remoteOffsets() > 0)
        text.notes << remoteDataWarning(m_engine);
    return text;
}

void MessageSearch::showNoResults(ResultText& text) {
    auto* state = m_pane->state();
    if (isBusy()) {
        state->showLoading(tr("Searching %1").arg(m_query.valueText(query::Limit::Topics)));
    } else if (m_engine.remoteOffsets() > 0) {
        state->showEmpty(tr("This search would read remote storage"), remoteDataWarning(m_engine),
                         m_commands.value("searchLocal"_L1), u"search"_s);
        state->setOther(m_commands.value("searchRemote"_L1));
    } else if (!m_engine.isRunning() && !m_engine.end()) {
        state->showFailed(tr("The search failed"), shell::whatFailed(m_engine.error()),
                          shell::nextStep(m_engine.error()), m_commands.value("searchContinue"_L1));
    } else if (!m_engine.isRunning()) {
        const auto [title, why] = whyNoResults(m_engine, m_query);
        state->showEmpty(title, why, m_commands.value("searchClose"_L1), u"search"_s);
        text.notes.removeIf([&why](const QString& note) { return why.contains(note); });
        state->setOther(looksLikeCondition(m_engine) ? m_commands.value("searchAsCondition"_L1) : nullptr);
    }
    m_pane->showState();
}

QStringList MessageSearch::status() const {
    QStringList parts;
    if (hasStarted())
        parts << tr("%1 read").arg(format::bytes(m_engine.progress().bytes));
    if (isBusy())
        parts << tr("%1 messages/s").arg(format::countShort(m_engine.progress().messagesPerSecond()));
    return parts;
}

bool MessageSearch::isComplete() const {
    return m_engine.end() == SearchEnd::Finished && !m_engine.resultsFull() &&
           models::search::caveatsOf(m_engine.coverage(), m_view->window()->rowCount()).isComplete();
}

QString MessageSearch::resultsText() const {
    const int rows = m_view->window()->rowCount();
    if (const qint64 matched = m_engine.progress().matched; matched > rows)
        return tr("the first %1 of %2 search results").arg(format::count(rows), format::count(matched));
    return m_engine.end() == SearchEnd::Finished
               ? tr("%Ln search result(s)", nullptr, widgets::many(rows))
               : tr("%Ln result(s) of an unfinished search", nullptr, widgets::many(rows));
}

bool MessageSearch::describeResults(ExportOffer& offer) const {
    const int rows = m_view->window()->rowCount();
    offer.listedText = isComplete() ? tr("%Ln search result(s)", nullptr, rows)
                                    : tr("%Ln listed result(s); the topic may have more", nullptr, rows);
    if (!m_engine.routeReason().isEmpty()) // librdkafka does not tell which messages were aborted.
        return false;
    for (auto* set : {&offer.listed, &offer.selected})
        for (int source = 0; source < set->topics.size(); ++source)
            set->topics[source].transactions = m_engine.transactions(source);
    return true;
}

} // namespace ui::messages
