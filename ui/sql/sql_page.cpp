#include "ui/sql/sql_page.h"

#include "models/base/flag_hints.h"
#include "models/base/task.h"
#include "models/changes/change_service.h"
#include "models/masking/cluster_masks.h"
#include "models/session/cluster_session.h"
#include "ui/messages/fetching_inspector.h"
#include "ui/messages/value_grid.h"
#include "ui/query/chosen_decoding.h"
#include "ui/shell/error_text.h"
#include "ui/sql/query_card.h"
#include "ui/sql/rows_card.h"
#include "ui/sql/sql_words.h"
#include "ui/sql/table_tree.h"
#include "ui/widgets/button.h"
#include "ui/widgets/state_view.h"

#include <QDateTime>
#include <QMenu>
#include <QRegularExpression>
#include <QSplitter>
#include <QTimer>

namespace ui::sql {

using namespace Qt::StringLiterals;
using models::sql::TableQuery;
using models::sql::TableResult;

namespace {

constexpr models::sql::TableLimits kShownLimits{.rows = 50'000, .cellCharacters = 1 << 20};
constexpr int kTypingPauseMs = 400;
constexpr qsizetype kHistoryMax = 30;
constexpr qsizetype kMenuCharactersMax = 90;
constexpr QLatin1String kHistoryKey("history");
constexpr int kTreeWidth = 208, kSideWidth = 368, kSideNarrow = 312;
constexpr int kRoomForAllPanels = 1100; ///< In a narrower page, the inspector takes the place of the tree.

/// Whether the query asks for a quoted text with letters, which searches would find in any case.
bool comparesExactText(const QString& sql) {
    static const QRegularExpression comparison(QStringLiteral("((?<![<>!])=|\\bin\\s*\\()\\s*'[^']*\\p{L}"),
                                               QRegularExpression::CaseInsensitiveOption);
    return sql.contains(comparison) && !sql.contains(u"lower(", Qt::CaseInsensitive);
}

} // namespace

SqlPage::SqlPage(shell::PageContext& context, const models::session::ClusterSession* session,
                 models::changes::ChangeService* changes, models::masking::ClusterMasks* masks,
                 models::replay::SelectionStore* selections, std::shared_ptr<QStringList> history, QWidget* parent)
    : Page(context, parent)
    , m_session(session)
    , m_changes(changes)
    , m_masks(masks)
    , m_selections(selections)
    , m_pause(new QTimer(this))
    , m_place{session->key(), u"sql"_s, {}, {}}
    , m_history(std::move(history)) {
    if (m_history->isEmpty())
        *m_history = context.state(m_place, kHistoryKey).toStringList();
    addCommands();
    makePanels();
    m_query->editor()->setCompleter([this](const QString& text, int position) {
        return completions(text, position, topics(), m_tree->namedColumns());
    });
    m_pause->setSingleShot(true);
    m_pause->callOnTimeout(this, &SqlPage::locationChanged);
    connect(m_query, &QueryCard::edited, this, [this] {
        m_query->editor()->setProblems({});
        m_pause->start(kTypingPauseMs);
        showNamedTopics();
        updateActions();
    });
    connect(m_query, &QueryCard::runWanted, m_actions[u"run"_s], &QAction::trigger);
    connect(m_rows, &RowsCard::activated, m_actions[u"open"_s], &QAction::trigger);
    connect(m_rows, &RowsCard::selectionChanged, this, &SqlPage::inspect);
    connect(m_tree, &TableTree::chosen, m_query, &QueryCard::insertName);
    connect(session, &models::session::ClusterSession::topicsChanged, this, &SqlPage::showTopics);
    connect(session, &models::session::ClusterSession::stateChanged, this, &SqlPage::showTopics);
    if (masks != nullptr) // Rows must not stay on screen once they may hold something that is masked.
        connect(masks, &models::masking::ClusterMasks::changed, this, [this] {
            m_tree->forget();
            if (!m_running && m_rows->table() == nullptr)
                return;
            dropResult();
            m_rows->clear()->showEmpty(tr("The rows were removed"), tr("The cluster's masking rules have changed."),
                                       m_actions[u"run"_s], u"masked"_s);
        });
    context.onTick(this, [this] {
        if (const auto progress = m_running ? m_running->progress() : models::sql::Progress(); progress.offsets > 0)
            m_rows->setNote(tr("%1 messages read, at most %2 left")
                                .arg(models::format::count(progress.messages),
                                     models::format::count(progress.offsets - progress.offsetsDone)));
    });
    m_rows->clear()->showEmpty(tr("Query your topics"),
                               tr("Each topic is a table. Press %1 to run.")
                                   .arg(QKeySequence(Qt::CTRL | Qt::Key_Enter).toString(QKeySequence::NativeText)),
                               m_actions[u"examples"_s], u"columns"_s);
    showTopics();
    inspect();
}

void SqlPage::makePanels() {
    m_split = new QSplitter(Qt::Horizontal, this);
    m_tree = new TableTree(
        [this](const QString& table) -> models::Result<std::shared_ptr<TableQuery>> {
            if (const auto refusal = m_changes->refusal())
                return std::unexpected(*refusal);
            return makeQuery(table);
        },
        m_masks, m_split);
    auto* middle = new QSplitter(Qt::Vertical, m_split);
    m_query = new QueryCard(middle);
    m_rows = new RowsCard(middle);
    m_inspector = new messages::FetchingInspector(context(), m_session, m_masks, m_split);
    for (auto* splitter : {m_split, middle}) {
        splitter->setChildrenCollapsible(false);
        splitter->setHandleWidth(theme::kCardGap);
    }
    middle->setSizes({400, 1600});
    m_split->setStretchFactor(1, 1);
    connect(m_split, &QSplitter::splitterMoved, this, [this] { m_splitMoved = true; });
    widgets::pageLayout(this)->addWidget(m_split);
    for (const auto& id : {u"chart"_s, u"replay"_s, u"export"_s}) {
        auto* button = (new widgets::Button(m_actions[id], theme::ButtonKind::Quiet, m_rows))->small();
        connect(m_actions[id], &QAction::enabledChanged, button, &QWidget::setVisible);
        m_rows->head()->addWidget(button);
    }
    m_rows->setRowActions({m_actions[u"open"_s], m_actions[u"replaySelected"_s]});
}

void SqlPage::arrangePanels() {
    const bool isWide = width() >= theme::scaled(this, kRoomForAllPanels);
    const bool inspects = m_rows->currentMessage().has_value(), showsTree = m_wantsTree && (isWide || !inspects);
    m_tree->setVisible(showsTree);
    m_inspector->setVisible(inspects);
    m_actions[u"tree"_s]->setChecked(showsTree);
    if (m_splitMoved)
        return;
    const int left = showsTree ? theme::scaled(this, kTreeWidth) : 0;
    const int right = inspects ? theme::scaled(this, isWide ? kSideWidth : kSideNarrow) : 0;
    const int handles = (int{showsTree} + int{inspects}) * m_split->handleWidth();
    m_split->setSizes({left, m_split->width() - left - right - handles, right});
}

void SqlPage::resizeEvent(QResizeEvent* event) {
    Page::resizeEvent(event);
    arrangePanels();
}

void SqlPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    updateActions(); // Another tab may have begun the history.
}

void SqlPage::inspect() {
    if (const auto place = m_rows->currentMessage())
        m_inspector->showMessage(place->topic, place->partition, place->offset);
    else
        m_inspector->clear();
    arrangePanels();
    updateActions();
}

void SqlPage::showTopics() {
    using models::session::SessionState;
    m_tree->setTopics(topics(),
                      m_session->topics() ? tr("No topics are listed")
                      : m_session->state() == SessionState::Connecting || m_session->state() == SessionState::Connected
                          ? tr("Reading the topics…")
                          : tr("The topics are not known"));
    showNamedTopics();
}

void SqlPage::showNamedTopics() {
    constexpr qsizetype kTopicsMax = 8;
    m_tree->setNamed(topicsIn(m_query->editor()->text(), topics()).mid(0, kTopicsMax));
}

/// The caller fills the menu before it opens.
QMenu* SqlPage::menuBelow(const QString& id) {
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    QTimer::singleShot(0, menu, [this, menu, action = m_actions[id]] {
        QPoint at = mapToGlobal(QPoint(width() - menu->sizeHint().width(), 0));
        for (const auto* button : window()->findChildren<widgets::Button*>())
            if (button->action() == action && button->isVisible() && !isAncestorOf(button))
                at.setX(std::min(at.x(), button->mapToGlobal(QPoint()).x()));
        menu->popup(at);
    });
    return menu;
}

SqlPage::~SqlPage() {
    if (m_running)
        m_running->stop();
}

void SqlPage::addCommands() {
    const auto add = [this](const QString& id, const QString& text, const QString& explanation,
                            std::function<void()> run, const QString& key = {}) {
        m_actions[id] = context().actions().add({.id = u"sql."_s + id,
                                                 .text = text,
                                                 .key = QKeySequence(key),
                                                 .context = u"sql"_s,
                                                 .explanation = explanation,
                                                 .run = std::move(run)},
                                                this);
    };
    add(u"run"_s, tr("Run"), tr("Run the selected text, or all of it"), [this] { run(); }, u"Ctrl+Return"_s);
    add(u"stop"_s, tr("Stop"), tr("End the running query"), [this] { m_running->stop(); }, u"Ctrl+."_s);
    add(u"export"_s, tr("Export…"), tr("Save the rows that are shown"), [this] { m_rows->table()->exportRows(); });
    add(u"history"_s, tr("History"), tr("Go back to a query that has run"), [this] { showHistory(); });
    add(u"open"_s, tr("Open the message"), tr("Show the message of the selected row"), [this] {
        if (const auto place = m_rows->currentMessage())
            context().goInNewTab(
                {m_place.cluster,
                 u"messages"_s,
                 place->topic,
                 {{u"partition"_s, QString::number(place->partition)}, {u"offset"_s, QString::number(place->offset)}}});
    });
    add(u"tree"_s, tr("Topics and fields"), tr("Show or hide the names that a query can use"), [this] {
        m_wantsTree = m_tree->isHidden();
        arrangePanels();
        if (m_wantsTree && m_tree->isHidden()) // The inspector has its place.
            m_rows->table()->clearSelection();
    });
    m_actions[u"tree"_s]->setCheckable(true);
    add(u"chart"_s, tr("Chart"), tr("Draw the numbers of the rows as bars"),
        [this] { m_rows->setChartWanted(m_actions[u"chart"_s]->isChecked()); });
    m_actions[u"chart"_s]->setCheckable(true);
    add(u"replay"_s, tr("Send all again…"), tr("Send the messages of all shown rows again"),
        [this] { replayRows(false); });
    add(u"replaySelected"_s, tr("Send selected again…"), tr("Send the messages of the selected rows again"),
        [this] { replayRows(true); });
    add(u"examples"_s, tr("Examples"), tr("Start from a query for a common question"), [this] { showExamples(); });
}

void SqlPage::updateActions() {
    const auto allow = [this](const char* id, bool possible, const QString& otherwise) {
        m_actions[QLatin1String(id)]->setRefusal(possible ? QString() : otherwise);
    };
    allow("run", !m_query->editor()->document()->isEmpty(), tr("Write a query first"));
    allow("stop", m_running != nullptr, tr("No query is running"));
    allow("export", m_rows->table() != nullptr, tr("Run a query first"));
    allow("history", !m_history->isEmpty(), tr("Run a query first"));
    allow("open", m_rows->currentMessage().has_value(), tr("Select a row that is one message"));
    allow("chart", m_rows->canChart(), tr("Run a query that has a column of numbers"));
    allow("replay", m_rows->namesMessages(), tr("Run a query whose rows are messages"));
    allow("replaySelected", m_rows->namesMessages() && m_rows->table()->selectionModel()->hasSelection(),
          tr("Select rows that are messages"));
    emit headerChanged();
}

void SqlPage::showExamples() {
    auto* menu = menuBelow(u"examples"_s);
    for (const auto& [question, sql] : exampleQueries(topics()))
        menu->addAction(QString(question).replace(u'&', u"&&"_s), this, [this, sql = sql] {
            m_query->editor()->replaceText(sql);
            run();
        });
}

void SqlPage::replayRows(bool selectedOnly) {
    const auto selection = m_rows->messages(selectedOnly);
    if (!selection)
        return context().notify(
            {tr("All rows must be messages of one topic. If the query reads several, select the column topic too."),
             theme::Tone::Warn});
    context().goInNewTab(
        {m_place.cluster, u"copy"_s, selection->topic, {{u"selection"_s, m_selections->put(*selection)}}});
}

QStringList SqlPage::topics() const {
    QStringList own;
    QStringList internal;
    if (const auto all = m_session->topics())
        for (const auto& topic : all->topics)
            (topic.internal ? internal : own).append(topic.name);
    return own + internal;
}

void SqlPage::open(const shell::Location& place) {
    if (place.view.contains(u"sql"_s) && place != location())
        m_query->setQuery(place.view.value(u"sql"_s),
                          models::sql::parametersOf(place.view.value(u"parameters"_s).split(u'\n', Qt::SkipEmptyParts))
                              .value_or(QMap<QString, QString>()));
    if (place.view.contains(u"sql"_s) && place.view.value(u"do"_s) == u"run")
        run();
}

shell::Location SqlPage::location() const {
    shell::Location place = m_place;
    const QString sql = m_query->editor()->text();
    if (!sql.isEmpty())
        place.view.insert(u"sql"_s, sql);
    const auto parameters = m_query->parameters(sql);
    for (const auto& [name, value] : parameters.asKeyValueRange())
        place.view[u"parameters"_s] += name + u'=' + value + u'\n';
    return place;
}

shell::PageHeader SqlPage::header() const {
    shell::PageHeader header{.title = tr("SQL"), .primary = m_actions[u"run"_s]};
    for (const auto& id : {u"tree"_s, u"examples"_s, u"history"_s})
        header.quiet.append(m_actions[id]);
    header.actions = header.quiet + QList{m_actions[u"run"_s]};
    return header;
}

QStringList SqlPage::status() const {
    const QStringList selection = m_rows->selectionText();
    return !selection.isEmpty() || m_took.isEmpty() ? selection : QStringList{m_took, tr("Read committed")};
}

QWidget* SqlPage::firstFocus() {
    return m_query->editor();
}

std::shared_ptr<TableQuery> SqlPage::makeQuery(const QString& sql) const {
    models::sql::Options options{.parameters = m_query->parameters(sql)};
    options.findsSources = true;
    for (const auto& topic : topicsIn(sql + u' ' + options.parameters.values().join(u' '), topics()))
        std::tie(options.keyChoices[topic], options.valueChoices[topic]) =
            query::chosenDecoders(context(), m_place.cluster, topic);
    return std::make_shared<TableQuery>(query::readingContext(context(), *m_changes), options);
}

void SqlPage::dropResult() {
    if (const auto running = std::exchange(m_running, nullptr))
        running->stop();
    m_certainty = {};
    m_took.clear();
    m_rows->clear();
    inspect();
}

void SqlPage::run() {
    dropResult();
    if (const auto refusal = m_changes->refusal())
        return m_rows->clear()->showFailed(tr("The query did not run"), shell::whatFailed(*refusal), {});
    const QString written = m_query->editor()->text();
    const QTextCursor cursor = m_query->editor()->textCursor();
    const int first = cursor.hasSelection() ? cursor.selectionStart() : 0;
    const QString sql = written.mid(first, cursor.hasSelection() ? cursor.selectionEnd() - first : -1);
    remember(sql);
    m_running = makeQuery(sql);
    m_rows->clear()->showLoading(tr("Running the query"), m_actions[u"stop"_s]);
    models::task::run(
        this, [sql, query = m_running] { return query->run(sql, kShownLimits); },
        [this, query = std::weak_ptr(m_running), first, written, sql,
         beganMs = QDateTime::currentMSecsSinceEpoch()](const TableResult& result) {
            if (!m_running || query.lock() != m_running)
                return;
            // Ending the query closes its connections and its temporary files.
            models::task::start([ended = std::exchange(m_running, nullptr)] {}, models::task::Lane::Blocking);
            m_took = tr("Ran at %1 in %2")
                         .arg(models::format::clock(beganMs, false),
                              models::format::duration(QDateTime::currentMSecsSinceEpoch() - beganMs));
            showResult(result, first, written == m_query->editor()->text());
            if (!result.error && result.report.gaps.isEmpty() && comparesExactText(sql))
                m_rows->table()->setEmptyText(
                    tr("The query has no rows. Capitals matter in comparisons; use lower() to ignore them."));
            updateActions();
        },
        models::task::Lane::Blocking);
    updateActions();
}

void SqlPage::showResult(const TableResult& result, int firstCharacter, bool isAsWritten) {
    if (!result.error) {
        m_certainty = result.report.gaps.isEmpty()
                          ? models::Certainty()
                          : models::Certainty::atLeast(models::withoutFlagHints(result.report.gaps.first()));
        return m_rows->showRows(result);
    }
    m_took.clear();
    m_rows->clear()->showFailed(tr("The query failed"), shell::whatFailed(*result.error), {});
    if (result.errorPosition < 0 || !isAsWritten)
        return;
    const QString text = m_query->editor()->text();
    const int from = firstCharacter + static_cast<int>(result.errorPosition);
    int end = from + 1;
    while (end < text.size() && (text[end].isLetterOrNumber() || text[end] == u'_'))
        ++end;
    m_query->editor()->setProblems({{from, end - from, result.error->why.section(u". "_s, 0, 0)}});
}

void SqlPage::remember(const QString& sql) {
    m_history->removeAll(sql);
    *m_history = (QStringList{sql} + *m_history).mid(0, kHistoryMax);
    context().setState(m_place, kHistoryKey, *m_history);
}

void SqlPage::showHistory() {
    auto* menu = menuBelow(u"history"_s);
    for (const auto& sql : std::as_const(*m_history))
        menu->addAction(sql.simplified().left(kMenuCharactersMax).replace(u'&', u"&&"_s), this,
                        [this, sql] { m_query->editor()->replaceText(sql); });
}

} // namespace ui::sql
