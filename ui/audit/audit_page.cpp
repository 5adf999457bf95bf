#include "ui/audit/audit_page.h"

#include "models/audit/audit_export.h"
#include "models/audit/audit_table_model.h"
#include "models/audit/entry_text.h"
#include "models/base/file_writer.h"
#include "models/base/future_then.h"
#include "models/base/task.h"
#include "models/changes/change_service.h"
#include "models/changes/undo_record.h"
#include "ui/audit/entry_view.h"
#include "ui/audit/wording.h"
#include "ui/changes/change_flow.h"
#include "ui/changes/inspector_split.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/card.h"
#include "ui/widgets/column_menu.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/state_view.h"
#include "ui/widgets/table_view.h"

#include <QDateTime>
#include <QJsonDocument>
#include <QJsonObject>
#include <QMenu>
#include <QScrollArea>
#include <QTimer>

namespace ui::audit {

using models::audit::AuditEntry;
using models::audit::AuditTableModel;
using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kHourMs = 3'600'000;
const auto kHere = u"audit"_s;
const auto kColumnsKey = u"table"_s;

QString commandOf(const AuditEntry& entry) {
    return entry.samsaCommand.isEmpty() ? entry.command : entry.samsaCommand;
}

} // namespace

AuditPage::AuditPage(shell::PageContext& context, AuditTools tools, QWidget* parent)
    : Page(context, parent)
    , m_tools(std::move(tools))
    , m_model(new AuditTableModel(m_tools.log, m_tools.registry, this)) {
    m_model->setWording(Wording::sentenceOf);
    auto* page = widgets::pageLayout(this);
    page->addLayout(makeFilters());
    auto* split = new changes::InspectorSplit(this);
    makeList(split);
    makeInspector(split);
    page->addWidget(split, 1);

    makeActions();
    connect(m_model, &AuditTableModel::answered, this, [this] {
        // What was looked at stays while others come; another question begins at its newest change.
        const QString entry = std::exchange(m_entryOfPlace, {});
        const bool wasAsked = std::exchange(m_asked, false);
        if (m_model->find(entry) != nullptr)
            m_table->selectKey(entry);
        else if ((wasAsked || m_table->currentKey().isEmpty()) && m_model->rowCount() > 0)
            m_table->selectRow(0);
        refresh();
    });
    connect(m_model, &AuditTableModel::rowsUpdated, this, [this] { showUsefulColumns(); });
    connect(m_model, &AuditTableModel::failed, this, [this](const models::Error& error) {
        m_stack->state()->showFailed(tr("The history cannot be read"), shell::whatFailed(error), shell::nextStep(error),
                                     m_again);
        m_stack->showState();
    });
    if (m_tools.log)
        connect(m_tools.log, &models::audit::AuditLog::changed, this, [this] { fillChoices(); });
    m_poll = new QTimer(this);
    m_poll->setInterval(1000);
    if (m_tools.log)
        connect(m_poll, &QTimer::timeout, this, [this] { m_tools.log->checkForChanges(); });
    m_listState.attach(this, m_table);
    context.onTick(this, [this] { // clusters connect and are locked elsewhere
        if (const auto* entry = chosen())
            m_undo->setRefusal(undoProblem(*entry));
    });
}

QLayout* AuditPage::makeFilters() {
    auto* filters = new QHBoxLayout;
    filters->setSpacing(theme::kGap);
    const auto choice = [&](const QString& name) {
        auto* box = new QComboBox(this);
        box->setAccessibleName(name);
        box->setSizeAdjustPolicy(QComboBox::AdjustToContents);
        filters->addWidget(box);
        connect(box, &QComboBox::activated, this, [this] { search(); });
        return box;
    };
    m_cluster = choice(tr("Cluster"));
    m_kind = choice(tr("Kind of change"));
    m_time = choice(tr("Time"));
    for (const auto& [text, hours] :
         {std::pair(tr("Any time"), 0), std::pair(tr("Last hour"), 1), std::pair(tr("Last 24 hours"), 24),
          std::pair(tr("Last 7 days"), 7 * 24), std::pair(tr("Last 30 days"), 30 * 24)})
        m_time->addItem(text, hours);
    filters->addStretch(1);
    m_search = new widgets::SearchField(tr("Filter changes"), this);
    m_search->hide(); // The header shows it.
    connect(m_search, &widgets::SearchField::searched, this, [this] { search(); });
    return filters;
}

void AuditPage::makeList(QWidget* parent) {
    auto* list = new widgets::Card(parent);
    m_table = new widgets::TableView(list);
    m_table->setSource(m_model);
    m_table->setAccessibleName(tr("Changes"));
    m_table->sortByColumn(AuditTableModel::TimeColumn, Qt::DescendingOrder);
    m_table->setInitialWidths({{u"time"_s, 170},
                               {u"actor"_s, 64},
                               {u"outcome"_s, 90},
                               {u"cluster"_s, 70},
                               {u"action"_s, 150},
                               {u"target"_s, 200},
                               {u"principal"_s, 110}},
                              u"change"_s);
    m_table->setNarrow({{u"time"_s, 170}, {u"actor"_s, 64}, {u"change"_s, 300}, {u"cluster"_s, 70}},
                       {u"detail"_s, u"principal"_s, u"actor"_s});
    m_table->setCellStyle([](const QModelIndex& index) {
        widgets::CellStyle look{.face = theme::Face::Text};
        const QString state = index.data(models::StateRole).toString();
        if (index.column() == AuditTableModel::OutcomeColumn && (state == u"error" || state == u"warning"))
            look.pill = state == u"error" ? theme::Tone::Bad : theme::Tone::Warn;
        else if (index.column() != AuditTableModel::SentenceColumn)
            look.ink = theme::Ink::Secondary;
        return look;
    });
    m_table->setRowMenu([this](QMenu* menu, const QString&) {
        menu->addAction(m_undo);
        menu->addAction(m_copy);
    });
    connect(m_search, &widgets::SearchField::leftDown, m_table, [this] { m_table->setFocus(); });
    connect(m_table, &widgets::TableView::currentKeyChanged, this, [this] { refresh(); });
    connect(m_table, &widgets::TableView::stateChanged, this, [this] {
        context().setState({{}, kHere, {}, {}}, kColumnsKey,
                           QJsonDocument(m_table->saveState()).toJson(QJsonDocument::Compact));
    });
    m_stack = new widgets::StateStack(m_table, list);
    list->fill(m_stack);
}

void AuditPage::makeInspector(QWidget* parent) {
    m_card = new widgets::Card(parent);
    m_card->setAccessibleName(tr("Selected change"));
    m_card->setMinimumHeight(150);
    auto* scroll = widgets::pageScroll(m_card);
    scroll->viewport()->setAutoFillBackground(false);
    scroll->widget()->setAutoFillBackground(false);
    m_entry = new EntryView(scroll->widget());
    connect(
        m_entry, &EntryView::linkChosen, this,
        [this](const QString& link) {
            if (const auto place = shell::Location::fromText(link))
                context().go(*place);
        },
        Qt::QueuedConnection);
    auto* column = new QVBoxLayout(scroll->widget());
    column->setContentsMargins({});
    column->addWidget(m_entry);
    column->addStretch(1);
    m_card->body()->addWidget(scroll, 1);
}

void AuditPage::makeActions() {
    auto& actions = context().actions();
    m_again = actions.add({.id = u"audit.again"_s,
                           .text = tr("Refresh"),
                           .key = QKeySequence(tr("F5")),
                           .context = kHere,
                           .explanation = tr("Read the history again"),
                           .run = [this] { fillChoices(), m_model->refresh(); }},
                          this);
    m_copy = actions.add({.id = u"audit.copy"_s,
                          .text = tr("Copy command"),
                          .key = QKeySequence(tr("Ctrl+Shift+C")),
                          .context = kHere,
                          .icon = u"copy"_s,
                          .explanation = tr("Copy the command that makes the same change"),
                          .run =
                              [this] {
                                  if (const auto* entry = chosen())
                                      context().copy(commandOf(*entry), tr("the command"));
                              }},
                         this);
    m_export =
        actions.add({.id = u"audit.export"_s,
                     .text = tr("Export…"),
                     .key = QKeySequence(tr("Ctrl+Shift+E")),
                     .context = kHere,
                     .icon = u"export"_s,
                     .explanation = tr("Save the changes in the list as CSV or JSON, with all values and commands"),
                     .run = [this] { exportFile(); }},
                    this);
    m_undo = actions.add({.id = u"audit.undo"_s,
                          .text = tr("Undo…"),
                          .key = QKeySequence(tr("Ctrl+Z")),
                          .context = kHere,
                          .safety = shell::Safety::Changes,
                          .explanation = tr("Show what an undo would restore"),
                          .run = [this] { undo(); }},
                         this);
}

void AuditPage::open(const shell::Location& place) {
    auto question = place;
    const QString entry = question.view.take(u"selected"_s);
    const bool other = m_place.isEmpty() || m_place.cluster != place.cluster || m_place.view != question.view;
    m_place = question;
    if (const auto state = context().state({{}, kHere, {}, {}}, kColumnsKey).toByteArray(); !state.isEmpty())
        m_table->restoreState(QJsonDocument::fromJson(state).object());
    showUsefulColumns();
    if (other) {
        m_search->setText(place.view.value(u"filter"_s));
        m_time->setCurrentIndex(std::max(0, m_time->findData(place.view.value(u"time"_s).toInt())));
        m_choices = {};
        m_cluster->clear();
        m_cluster->addItem(tr("All clusters"), QString());
        m_kind->clear();
        m_kind->addItem(tr("All changes"), QString());
        // Until the log has said what there is, the one that is asked for is there.
        const auto want = [](QComboBox* box, const QString& value, const QString& text) {
            if (!value.isEmpty())
                box->addItem(text, value), box->setCurrentIndex(1);
        };
        want(m_cluster, place.view.value(u"of"_s, place.cluster),
             place.cluster.startsWith(u"local:") ? place.cluster.mid(6) : tr("This cluster"));
        want(m_kind, place.view.value(u"kind"_s),
             models::audit::kindText(m_tools.registry, place.view.value(u"kind"_s)));
        search();
        m_entryOfPlace = entry;
    }
    m_listState.restore(place);
    fillChoices();
    refresh();
    emit headerChanged();
}

void AuditPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    m_poll->start();
    if (!m_place.isEmpty())
        m_model->refresh(); // the command line writes there, too
}

void AuditPage::hideEvent(QHideEvent* event) {
    Page::hideEvent(event);
    m_poll->stop();
}

void AuditPage::fillChoices() {
    if (!m_tools.log)
        return;
    models::task::then(m_tools.log->choices(), this,
                       [this](const models::Result<models::audit::AuditChoices>& choices) {
                           if (!choices || *choices == m_choices)
                               return;
                           m_choices = *choices;
                           const auto fill = [](QComboBox* box, const QList<std::pair<QString, QString>>& values) {
                               const QString now = box->currentData().toString(), text = box->currentText();
                               while (box->count() > 1)
                                   box->removeItem(1);
                               for (const auto& [value, shown] : values)
                                   box->addItem(shown, value);
                               if (!now.isEmpty() && box->findData(now) < 0)
                                   box->addItem(text, now);
                               box->setCurrentIndex(std::max(0, box->findData(now)));
                           };
                           auto clusters = m_choices.clusters; // Changes to saved connections belong to no cluster.
                           clusters.removeIf([](const auto& cluster) { return cluster.first.isEmpty(); });
                           fill(m_cluster, clusters);
                           QList<std::pair<QString, QString>> kinds;
                           for (const auto& kind : m_choices.kinds)
                               kinds.append({kind, models::audit::kindText(m_tools.registry, kind)});
                           fill(m_kind, kinds);
                       });
}

void AuditPage::search() {
    models::audit::AuditQuery query;
    query.clusterKey = m_cluster->currentData().toString();
    if (!query.clusterKey.isEmpty())
        query.addresses = m_tools.addresses(query.clusterKey);
    query.kind = m_kind->currentData().toString();
    query.words = m_search->text().trimmed();
    const int hours = m_time->currentData().toInt();
    if (hours > 0)
        query.sinceMs = QDateTime::currentMSecsSinceEpoch() - hours * kHourMs;
    m_asked = true;
    m_model->setQuery(query);
    QMap<QString, QString> view;
    const auto keep = [&view](const QString& name, const QString& value) {
        if (!value.isEmpty())
            view.insert(name, value);
    };
    keep(u"filter"_s, query.words);
    keep(u"kind"_s, query.kind);
    keep(u"time"_s, hours > 0 ? QString::number(hours) : QString());
    if (query.clusterKey != m_place.cluster)
        view.insert(u"of"_s, query.clusterKey); // empty: all of them
    if (view == m_place.view)
        return;
    m_place.view = view;
    emit locationChanged();
}

const AuditEntry* AuditPage::chosen() const {
    return m_model->find(m_table->currentKey());
}

QString AuditPage::undoProblem(const AuditEntry& entry) const {
    if (const QString refusal = undoRefusal(entry); !refusal.isEmpty())
        return refusal;
    if (m_tools.changes(entry.clusterKey) == nullptr)
        return tr("%1 is not among your clusters. Undo it with: samsa undo %2")
            .arg(entry.clusterName, QString::number(entry.id));
    return {};
}

bool AuditPage::isFiltered() const {
    const auto& query = m_model->query();
    return !query.words.isEmpty() || !query.kind.isEmpty() || query.sinceMs > 0;
}

/// Hides the outcome while every change has simply succeeded, and the cluster while only one is listed.
void AuditPage::showUsefulColumns() {
    const auto isPlain = [](const AuditEntry& entry) {
        return entry.outcome == models::audit::Outcome::Done && entry.undoneBy == 0 && !entry.continues;
    };
    m_table->setColumnUseful(AuditTableModel::OutcomeColumn, !std::ranges::all_of(m_model->rows(), isPlain));
    m_table->setColumnUseful(AuditTableModel::ClusterColumn, m_model->query().clusterKey.isEmpty());
}

void AuditPage::refresh() {
    const auto* entry = chosen();
    m_card->setVisible(entry != nullptr);
    if (entry)
        m_entry->show(*entry);
    m_undo->setRefusal(entry ? undoProblem(*entry) : tr("Select a change first"));
    m_copy->setRefusal(!entry                        ? tr("Select a change first")
                       : commandOf(*entry).isEmpty() ? tr("This change has no command-line equivalent")
                                                     : QString());
    const int rows = m_model->rowCount();
    m_export->setRefusal(rows > 0 ? QString() : tr("There is nothing to export"));
    if (!m_tools.log) {
        m_stack->state()->showFailed(tr("There is no history"),
                                     tr("Samsa's database cannot be used, so nothing can be recorded or changed."), {});
        m_stack->showState();
    } else if (rows > 0) {
        m_stack->showContent();
    } else if (!m_model->isAnswered()) {
        m_stack->state()->showLoading(tr("Reading the history"));
        m_stack->showState();
    } else {
        if (isFiltered())
            m_stack->state()->showEmpty(tr("No results"), tr("No change matches these filters."), nullptr, u"search"_s);
        else
            m_stack->state()->showEmpty(tr("No changes yet"), tr("Changes that you make with Samsa appear here."),
                                        nullptr, u"history"_s);
        m_stack->showState();
    }
    emit headerChanged();
}

void AuditPage::undo() {
    const auto* entry = chosen();
    auto* changes = entry ? m_tools.changes(entry->clusterKey) : nullptr;
    if (!changes)
        return;
    const auto* registry = changes->target().registry;
    const auto change =
        registry != nullptr
            ? models::changes::changeFromText(entry->undo, *registry).value_or(models::operations::Change())
            : models::operations::Change();
    if (const auto refused = change ? changes->refusal(change->type().needs) : std::nullopt;
        refused && refused->code == models::ErrorCode::Unreachable) {
        m_tools.connectTo(entry->clusterKey);
        context().notify(
            {tr("Connecting to %1. Choose Undo again once connected.").arg(entry->clusterName), theme::Tone::Info});
        return;
    }
    delete m_flow;
    m_flow = new changes::ChangeFlow(changes, context(), this);
    m_flow->undo(*entry);
}

void AuditPage::exportFile() {
    const auto where = widgets::promptForExportFile(this, tr("Export the history"), u"history"_s,
                                                    {{tr("CSV"), u"csv"_s}, {tr("JSON"), u"json"_s}});
    if (!where)
        return;
    const auto& [path, kind] = *where;
    models::task::run(
        this,
        [path = path, json = kind == 1, rows = m_model->entries()] {
            return models::writeFile(path, json ? models::audit::toJson(rows) : models::audit::toCsv(rows));
        },
        [this, path = path, count = m_model->rowCount()](const models::Result<void>& written) {
            if (written)
                context().notify({tr("Exported %n change(s) to %1", nullptr, count).arg(path), theme::Tone::Good});
            else
                context().notify({tr("The history could not be written to %1: %2. Choose another folder.")
                                      .arg(path, written.error().why),
                                  theme::Tone::Bad});
        });
}

shell::PageHeader AuditPage::header() const {
    shell::PageHeader header;
    header.title = tr("History");
    header.tools = m_search;
    if (m_model->rowCount() > 0) {
        header.actions = {m_copy, m_export, m_undo};
        header.quiet = {m_copy, m_export};
    }
    return header;
}

QStringList AuditPage::status() const {
    const int count = m_model->rowCount();
    if (count == 0)
        return {};
    return {count >= m_model->query().count ? tr("Only the newest %L1 entries are listed").arg(count)
                                            : tr("Only what Samsa did on this computer is listed")};
}

QWidget* AuditPage::firstFocus() {
    return m_stack->showsContent() ? static_cast<QWidget*>(m_table) : m_search;
}

} // namespace ui::audit
