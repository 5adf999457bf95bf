#include "ui/ksql/ksql_page.h"

#include "models/base/task.h"
#include "models/ksql/ksql_client.h"
#include "models/ksql/read_statements.h"
#include "models/ksql/run_statements.h"
#include "models/masking/cluster_masks.h"
#include "ui/changes/service_setup.h"
#include "ui/ksql/catalog_card.h"
#include "ui/ksql/results_card.h"
#include "ui/shell/cluster_notice.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/button.h"
#include "ui/widgets/code_editor.h"
#include "ui/widgets/state_view.h"

#include <QComboBox>
#include <QDateTime>
#include <QSplitter>

namespace ui::ksql {

using namespace Qt::StringLiterals;
using models::ksql::LiveQuery;
using models::ksql::quotedName;
using models::ksql::Script;
using models::ksql::Statement;

namespace {

constexpr int kListsIntervalMs = 10'000;
constexpr QLatin1String kDraftKey("ksql.draft");

/// Offers the streams and tables that begin with the word before the cursor.
QList<widgets::Completion> completeSource(const models::ksql::Catalog& catalog, const QString& text, int position) {
    int begin = position;
    while (begin > 0 && (text[begin - 1].isLetterOrNumber() || text[begin - 1] == u'_'))
        --begin;
    const QString word = text.sliced(begin, position - begin);
    QList<widgets::Completion> found;
    for (const auto& source : catalog.sources)
        if (word.size() >= 2 && source.name.size() > word.size() && source.name.startsWith(word, Qt::CaseInsensitive))
            found.append({source.name, source.topic, {begin, position - begin, quotedName(source.name)}});
    return found;
}

} // namespace

KsqlPage::KsqlPage(shell::PageContext& context, models::changes::ChangeService* changes,
                   models::masking::ClusterMasks* masks, QWidget* parent,
                   const models::session::ClusterSession* session)
    : Page(context, parent)
    , m_session(session)
    , m_changes(changes)
    , m_masks(masks)
    , m_flow(new changes::ChangeFlow(changes, context, this))
    , m_poller(new models::changes::Poller(changes, models::ksql::listCatalog, {}, this, {.service = true})) {
    m_stack = new widgets::StateStack(makeContent(), this);
    m_stack->state()->asCard();
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins({});
    whole->addWidget(m_stack);
    addActions();
    m_stack->state()->showEmpty(tr("This cluster has no ksqlDB server"),
                                tr("Add its address to run statements and queries here."), m_actions[u"setUp"_s],
                                u"ksql"_s);

    m_editor->setText(context.tabState(kDraftKey).toString());
    connect(m_editor, &QPlainTextEdit::textChanged, this, &KsqlPage::saveDraft);
    connect(m_catalog, &CatalogCard::selectionChanged, this, &KsqlPage::updateActions);
    connect(m_catalog, &CatalogCard::activated, this,
            [this] { m_actions[m_catalog->source() != nullptr ? u"select"_s : u"describe"_s]->trigger(); });
    connect(m_poller, &models::changes::Poller::answered, this, [this](const models::operations::Answer& answer) {
        m_listsMs = QDateTime::currentMSecsSinceEpoch();
        m_catalog->showCatalog(std::any_cast<models::ksql::Catalog>(answer.detail));
    });
    connect(m_poller, &models::changes::Poller::finished, this, [this] {
        m_listsDue.setRemainingTime(kListsIntervalMs);
        if (const auto& error = m_poller->error())
            m_catalog->showFailure(*error, m_actions[u"again"_s]);
        emit headerChanged();
    });
    connect(changes, &models::changes::ChangeService::applied, this, [this] { m_listsDue = {}; });
    if (masks != nullptr) // Rows must not stay on screen once they may hold something that is masked.
        connect(masks, &models::masking::ClusterMasks::changed, this, [this] {
            if (!m_showsRows || !models::ksql::needsReveal(m_masks->current()))
                return;
            stop();
            m_showsRows = false;
            m_results->showMessage(tr("The rows were removed"), tr("The cluster's masking rules have changed."));
        });
    context.onTick(this, [this] { tick(); });
}

QWidget* KsqlPage::makeContent() {
    auto* content = new QWidget(this);
    auto* rows = new QSplitter(Qt::Vertical, content);
    auto* top = new QSplitter(Qt::Horizontal, rows);
    auto* editorCard = new widgets::Card(tr("Statements"), {}, top);
    m_start = new QComboBox(editorCard);
    m_start->addItems({tr("From the beginning"), tr("Only new messages")});
    m_start->setAccessibleName(tr("Where a push query starts"));
    editorCard->head()->addWidget(m_start);
    m_editor = new widgets::CodeEditor(widgets::Syntax::Sql, editorCard);
    m_editor->setAccessibleName(tr("Statements"));
    m_editor->setPlaceholderText(u"SELECT * FROM orders EMIT CHANGES;"_s);
    m_editor->setCompleter(
        [this](const QString& text, int position) { return completeSource(m_catalog->catalog(), text, position); });
    editorCard->fill(m_editor);
    m_catalog = new CatalogCard(top);
    m_results = new ResultsCard(rows);
    for (auto* splitter : {rows, top})
        splitter->setChildrenCollapsible(false);
    top->setSizes({1100, 900});
    rows->setSizes({800, 1200});
    widgets::pageLayout(content)->addWidget(rows);
    return content;
}

void KsqlPage::addActions() {
    using shell::Safety;
    const auto add = [this](const QString& id, const QString& text, const QString& explanation,
                            std::function<void()> run, Safety safety = Safety::Harmless, const QString& key = {}) {
        return m_actions[id] = context().actions().add({.id = u"ksql."_s + id,
                                                        .text = text,
                                                        .key = QKeySequence(key),
                                                        .context = u"ksql"_s,
                                                        .safety = safety,
                                                        .explanation = explanation,
                                                        .run = std::move(run)},
                                                       this);
    };
    const auto runEditor = [this] {
        const QString selected = m_editor->textCursor().selectedText().replace(QChar::ParagraphSeparator, u'\n');
        m_isEdited = m_isEdited && !selected.isEmpty();
        run(selected.isEmpty() ? m_editor->text() : selected);
    };
    add(u"run"_s, tr("Run"), tr("Run the selected statements, or all of them"), runEditor, Safety::Harmless,
        tr("Ctrl+Return"));
    add(u"stop"_s, tr("Stop"), tr("End the running query"), [this] { stop(); }, Safety::Harmless, tr("Ctrl+."));
    add(u"again"_s, tr("Refresh"), tr("Reload the lists"), [this] { reloadLists(); }, Safety::Harmless, tr("F5"));
    add(u"setUp"_s, tr("Set the ksqlDB server…"), tr("Say where the cluster's ksqlDB server is"),
        [this] { changes::openServiceSetup(context(), m_flow, this); });

    const auto selectRows = [this] {
        const QString statement = u"SELECT * FROM %1 EMIT CHANGES;"_s.arg(quotedName(m_catalog->source()->name));
        appendToEditor(statement);
        run(statement);
    };
    auto* describe = add(u"describe"_s, tr("Describe"), tr("Show the columns and details of the selection"), [this] {
        run(m_catalog->source() != nullptr ? u"DESCRIBE %1 EXTENDED;"_s.arg(quotedName(m_catalog->source()->name))
                                           : u"EXPLAIN %1;"_s.arg(quotedName(m_catalog->query()->id)));
    });
    const auto drop = [this] {
        const auto* source = m_catalog->source();
        run(u"DROP %1 %2;"_s.arg(source->isTable ? u"TABLE"_s : u"STREAM"_s, quotedName(source->name)));
    };
    const auto onQuery = [this](const QString& verb) {
        return [this, verb] { run(u"%1 %2;"_s.arg(verb, quotedName(m_catalog->query()->id))); };
    };
    m_catalog->setRowActions(
        {add(u"select"_s, tr("Query"), tr("Run a push query on the selected stream or table"), selectRows), describe,
         add(u"topic"_s, tr("Open its topic"), tr("Show the messages behind the selected stream or table"),
             [this] { context().go({m_place.cluster, u"messages"_s, m_catalog->source()->topic, {}}); }),
         add(u"drop"_s, tr("Drop…"), tr("Remove the selected stream or table, and keep its topic"), drop,
             Safety::Destructive)},
        {describe,
         add(u"group"_s, tr("Open its group"), tr("Show the lag of the selected query"),
             [this] { context().go({m_place.cluster, u"groups"_s, m_catalog->query()->group, {}}); }),
         add(u"pause"_s, tr("Pause query…"), tr("Pause the selected query"), onQuery(u"PAUSE"_s), Safety::Changes),
         add(u"resume"_s, tr("Resume query…"), tr("Resume the selected query"), onQuery(u"RESUME"_s), Safety::Changes),
         add(u"terminate"_s, tr("Terminate query…"), tr("End the selected query permanently"), onQuery(u"TERMINATE"_s),
             Safety::Destructive)});
}

void KsqlPage::updateActions() {
    const auto allow = [this](const char* id, bool possible, const QString& otherwise) {
        m_actions[QLatin1String(id)]->setRefusal(!m_stack->showsContent() ? tr("The cluster has no ksqlDB server")
                                                 : possible               ? QString()
                                                                          : otherwise);
    };
    const auto* source = m_catalog->source();
    const auto* query = m_catalog->query();
    allow("run", !m_editor->document()->isEmpty(), tr("Write a statement first"));
    allow("stop", isRunning(), tr("No query is running"));
    allow("again", true, {});
    allow("describe", source != nullptr || query != nullptr, tr("Select a stream, table or query"));
    for (const char* id : {"select", "topic", "drop"})
        allow(id, source != nullptr, tr("Select a stream or table"));
    allow("group", query != nullptr && !query->group.isEmpty(), tr("Select a query that has a group"));
    allow("pause", query != nullptr && query->isPersistent && query->state != u"PAUSED", tr("Select a running query"));
    allow("resume", query != nullptr && query->state == u"PAUSED", tr("Select a paused query"));
    allow("terminate", query != nullptr, tr("Select a query"));
    emit headerChanged();
}

void KsqlPage::open(const shell::Location& place) {
    m_place = place;
    m_catalog->select(place.name);
    tick();
}

void KsqlPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    tick();
}

void KsqlPage::tick() {
    const auto config = m_changes->target().info().config;
    if (const QString server = config.properties.value(u"ksql.url"_s); m_server != server) {
        m_server = server;
        models::ksql::isConfigured(config) ? m_stack->showContent() : m_stack->showState();
        stop();
        m_poller->release();
        m_listsMs = 0;
        m_listsDue = {};
        m_catalog->showLoading();
    }
    if (m_stack->showsContent() && m_listsDue.hasExpired())
        reloadLists();
    if (const auto snapshot = m_query ? m_query->news() : std::nullopt) {
        m_results->showRows(*snapshot);
        if (snapshot->state != LiveQuery::State::Running) {
            m_query.reset();
            updateActions();
        }
    }
}

void KsqlPage::reloadLists() {
    m_listsDue = QDeadlineTimer(QDeadlineTimer::Forever); // The answer sets it again.
    m_poller->refresh();
}

models::Certainty KsqlPage::certainty() const {
    if (!m_stack->showsContent() || m_listsMs == 0)
        return {};
    return m_poller->error() || m_session == nullptr ? shell::certaintyAfter(m_poller->error(), m_listsMs)
                                                     : shell::certaintyOfService(*m_session);
}

shell::PageHeader KsqlPage::header() const {
    shell::PageHeader header{tr("ksqlDB")};
    if (!m_stack->showsContent())
        return header;
    const auto& queries = m_catalog->catalog().queries;
    const auto failed = std::ranges::count(queries, u"ERROR"_s, &models::ksql::RunningQuery::state);
    if (failed > 0)
        header.pills.append({failed == 1 ? tr("1 query failed") : tr("%1 queries failed").arg(failed),
                             theme::Tone::Bad,
                             {},
                             {m_place.cluster,
                              m_place.kind,
                              std::ranges::find(queries, u"ERROR"_s, &models::ksql::RunningQuery::state)->id,
                              {}}});
    header.actions = {m_actions[u"again"_s], m_actions[u"stop"_s], m_actions[u"run"_s]};
    header.quiet = {header.actions.first()};
    header.primary = header.actions.last();
    return header;
}

QStringList KsqlPage::status() const {
    if (m_listsMs == 0)
        return {};
    return {tr("ksqlDB %1").arg(m_catalog->catalog().version),
            tr("Lists as of %1").arg(models::format::clock(m_listsMs, false))};
}

QWidget* KsqlPage::firstFocus() {
    return m_stack->showsContent() ? m_editor : nullptr;
}

QString KsqlPage::workInProgress() const {
    return isRunning() ? tr("running") : m_isEdited ? tr("draft") : QString();
}

/// The draft is saved in a plain file, so it must not hold the password of a CREATE CONNECTOR.
void KsqlPage::saveDraft() {
    const QString text = m_editor->text();
    m_isEdited = !text.isEmpty();
    context().setTabState(kDraftKey, models::ksql::withoutSecrets(text));
    updateActions();
}

void KsqlPage::appendToEditor(const QString& statement) {
    const bool wasEdited = m_isEdited;
    const QString text = m_editor->text();
    const QString separator = text.isEmpty() || text.endsWith(u'\n') ? QString() : u"\n"_s;
    m_editor->apply({static_cast<int>(text.size()), 0, separator + statement});
    m_isEdited = wasEdited;
    auto cursor = m_editor->textCursor(); // Run then repeats this statement alone.
    cursor.movePosition(QTextCursor::End);
    cursor.movePosition(QTextCursor::StartOfBlock, QTextCursor::KeepAnchor);
    m_editor->setTextCursor(cursor);
}

void KsqlPage::run(const QString& text) {
    stop();
    const auto script = models::ksql::parseScript(text);
    if (!script)
        return m_results->showFailure(script.error());
    const auto isChange = [](const Statement& statement) { return statement.kind == Statement::Kind::Change; };
    if (!std::ranges::is_partitioned(*script, isChange))
        return m_results->showFailure({models::ErrorCode::Invalid,
                                       {},
                                       tr("statements that change something must come before those that read. Reorder "
                                          "them, or select the ones to run")});
    const qsizetype changeCount = std::ranges::count_if(*script, isChange);
    // Where to start applies to the SELECT, and not to the queries that the script creates.
    const Script reads = models::ksql::parseScript(text, models::ksql::sessionReading(m_start->currentIndex() == 0))
                             .value_or(*script)
                             .sliced(changeCount);
    if (changeCount == 0)
        return runReads(reads);
    m_flow->start(models::ksql::RunStatements{script->first(changeCount)}, true, [this, reads] {
        if (!reads.isEmpty())
            runReads(reads);
    });
}

void KsqlPage::runReads(const Script& script) {
    stop();
    m_showsRows = false;
    m_results->showWaiting();
    m_reading = std::make_unique<QObject>();
    models::task::run(
        m_reading.get(),
        [script, step = m_changes->queryContext()]() -> models::Result<models::operations::Answer> {
            return models::ksql::readStatements(*TRY(models::ksql::clientOf(step)), script);
        },
        [this, last = script.last()](const models::Result<models::operations::Answer>& answer) {
            m_reading.release()->deleteLater();
            const bool selects = answer && last.kind == Statement::Kind::Select;
            if (!answer)
                m_results->showFailure(answer.error());
            else if (!selects || !answer->sections.isEmpty())
                m_results->showAnswer(*answer);
            if (selects && m_masks != nullptr && models::ksql::needsReveal(m_masks->current()))
                askForOriginals(last);
            else if (selects)
                startSelect(last);
            updateActions();
        },
        models::task::Lane::Blocking);
    updateActions();
}

void KsqlPage::askForOriginals(const Statement& select) {
    const auto reveal = [this, select] {
        m_results->showWaiting();
        m_reading = std::make_unique<QObject>();
        m_masks->recordReveal(u"ksqlDB"_s, tr("the rows of a query on %1").arg(models::ksql::sourcesOf(select)),
                              m_reading.get(), [this, select](const models::Result<void>& recorded) {
                                  m_reading.release()->deleteLater();
                                  recorded ? startSelect(select) : m_results->showFailure(recorded.error());
                                  updateActions();
                              });
    };
    if (m_reveal)
        m_reveal->deleteLater();
    m_reveal = widgets::localAction(this, tr("Show the originals"), reveal);
    m_results->showMessage(tr("These rows cannot be masked"),
                           tr("The cluster has masking rules, but a query can rename and combine fields. History "
                              "records that you saw the originals."),
                           m_reveal);
}

void KsqlPage::startSelect(const Statement& select) {
    m_showsRows = true;
    m_query = std::make_unique<LiveQuery>(m_changes->target().info().config, select);
}

void KsqlPage::stop() {
    if (std::exchange(m_reading, nullptr))
        m_results->showMessage(tr("Stopped"), tr("The server had not answered yet."));
    if (const auto query = std::exchange(m_query, nullptr)) {
        query->stop();
        if (const auto snapshot = query->news())
            m_results->showRows(*snapshot);
    }
    updateActions();
}

} // namespace ui::ksql
