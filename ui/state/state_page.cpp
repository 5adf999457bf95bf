#include "ui/state/state_page.h"

#include "models/base/task.h"
#include "models/state/read_state.h"
#include "ui/changes/change_flow.h"
#include "ui/changes/summary_card.h"
#include "ui/shell/error_text.h"
#include "ui/state/compare_view.h"
#include "ui/state/export_view.h"
#include "ui/state/scope_fields.h"
#include "ui/widgets/card.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/state_view.h"

#include <QDropEvent>
#include <QFileDialog>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QStackedWidget>
#include <QTimer>

namespace ui::state {
namespace {

using namespace Qt::StringLiterals;

constexpr QLatin1String kComparedFileKey("state.file");

/// Empty unless exactly one local file is dragged.
QString draggedStateFile(const QMimeData* data) {
    const auto urls = data->urls();
    return urls.size() == 1 ? urls.first().toLocalFile() : QString();
}

} // namespace

StatePage::StatePage(shell::PageContext& context, models::changes::ChangeService* changes, LocalClusters local,
                     QWidget* parent)
    : Page(context, parent)
    , m_changes(changes)
    , m_local(std::move(local))
    , m_flow(new changes::ChangeFlow(changes, context, this))
    , m_typing(new QTimer(this))
    , m_mode(new widgets::SegmentedChoice({tr("Export"), tr("Compare with a file")}, this))
    , m_summary(new changes::SummaryCard(tr("Summary"), this))
    , m_scope(new ScopeFields(this))
    , m_views(new QStackedWidget(this)) {
    addActions();
    m_export = new ExportView(context, changes, m_reload, this);
    m_compare = new CompareView(changes, m_open, m_reload, this);
    m_compare->setPath(context.tabState(kComparedFileKey).toMap().value(changes->clusterKey()).toString());
    m_views->addWidget(m_export);
    m_views->addWidget(m_compare);
    m_mode->setAccessibleName(tr("What to do"));
    auto* page = widgets::pageLayout(this);
    page->addWidget(m_mode, 0, Qt::AlignLeading);
    page->addWidget(m_summary);
    auto* row = widgets::cardRow();
    row->addWidget(m_scope);
    row->addWidget(m_views, 1);
    page->addLayout(row, 1);
    setAcceptDrops(true);
    m_export->findChild<QPlainTextEdit*>()->setAcceptDrops(false); // A file that is dropped there is the page's.

    m_typing->setSingleShot(true);
    m_typing->setInterval(250);
    connect(m_typing, &QTimer::timeout, this, &StatePage::loadIfDue);
    connect(m_mode, &widgets::SegmentedChoice::chosen, this, [this](int index) { showComparison(index == 1); });
    const auto onChoice = [this] {
        m_typing->start();
        reload();
        emit locationChanged();
    };
    connect(m_scope, &ScopeFields::changed, this, onChoice);
    connect(m_export, &ExportView::choicesChanged, this, onChoice);
    connect(m_compare, &CompareView::choicesChanged, this, onChoice);
    connect(m_export, &ExportView::textChanged, this, &StatePage::updateActions);
    connect(m_compare, &CompareView::compared, this, &StatePage::updateActions);
    connect(m_export, &ExportView::textChanged, this, &StatePage::showFindings);
    connect(m_compare, &CompareView::compared, this, &StatePage::showFindings);
    connect(changes, &models::changes::ChangeService::applied, this, &StatePage::reload);
    context.onTick(this, [this] { // The cluster may have connected or disconnected.
        updateActions();
        loadIfDue();
    });
    showFindings();
    updateActions();
}

void StatePage::addActions() {
    const auto add = [this](const QString& id, const QString& text, const QString& key, const QString& explanation,
                            const std::function<void()>& run) {
        return context().actions().add({.id = u"state."_s + id,
                                        .text = text,
                                        .key = QKeySequence(key),
                                        .context = u"state"_s,
                                        .safety = id == u"apply" ? shell::Safety::Changes : shell::Safety::Harmless,
                                        .explanation = explanation,
                                        .run = run},
                                       this);
    };
    add(u"export"_s, tr("Export the cluster's state"), {}, tr("Show the state as YAML, or for Strimzi or Terraform"),
        [this] { showComparison(false); });
    m_save =
        add(u"save"_s, tr("Save\u2026"), tr("Ctrl+S"), tr("Save the export to a file"), [this] { m_export->save(); });
    m_copy = add(u"copy"_s, tr("Copy"), {}, tr("Copy the export to the clipboard"), [this] { m_export->copy(); });
    m_open = add(u"open"_s, tr("Compare with a state file\u2026"), tr("Ctrl+O"),
                 tr("Show how the cluster differs from a file"), [this] { chooseFile(); });
    m_apply = add(u"apply"_s, tr("Apply\u2026"), {}, tr("Show the plan that makes the cluster match the file"),
                  [this] { m_flow->start(m_compare->change()); });
    m_reload = add(u"reload"_s, tr("Reload"), {}, tr("Read the cluster and the file again"), [this] { reload(); });
    m_startLocal = add(u"local"_s, tr("Start a local cluster like this one\u2026"), {},
                       tr("The new cluster gets the topics, settings, ACLs, quotas and schemas, but no messages"),
                       [this] { startLocalCopy(); });
}

bool StatePage::isComparing() const {
    return m_views->currentWidget() == m_compare;
}

void StatePage::open(const shell::Location& place) {
    const shell::Location before = location();
    models::state::Scope scope{{}, place.view.value(u"prefixes"_s).split(u',', Qt::SkipEmptyParts)};
    for (const auto& id : place.view.value(u"kinds"_s).split(u','))
        if (const auto kind = models::state::kindWithId(id))
            scope.kinds.append(*kind);
    m_scope->setScope(scope);
    {
        const QSignalBlocker quiet(m_export);
        m_export->setFormat(place.view.value(u"format"_s));
    }
    m_views->setCurrentIndex(place.view.value(u"show"_s) == u"compare" ? 1 : 0);
    m_mode->setCurrent(m_views->currentIndex());
    if (location().view != before.view)
        reload();
    emit headerChanged();
}

shell::Location StatePage::location() const {
    shell::Location place{m_changes->clusterKey(), u"state"_s, {}, {}};
    const auto scope = m_scope->scope();
    QStringList kinds;
    for (const auto kind : scope.kinds)
        kinds.append(idOf(kind));
    const auto put = [&place](const QString& key, const QString& value) {
        if (!value.isEmpty())
            place.view.insert(key, value);
    };
    put(u"show"_s, isComparing() ? u"compare"_s : QString());
    put(u"format"_s, m_export->format() == u"yaml" ? QString() : m_export->format());
    put(u"kinds"_s, kinds.join(u','));
    put(u"prefixes"_s, scope.prefixes.join(u','));
    return place;
}

shell::PageHeader StatePage::header() const {
    shell::PageHeader header{tr("State as code")};
    header.actions = isComparing() ? QList{m_reload, m_open, m_apply} : QList{m_reload, m_startLocal, m_copy, m_save};
    header.primary = header.actions.last();
    header.quiet = isComparing() ? QList{m_reload} : QList{m_reload, m_startLocal};
    return header;
}

QWidget* StatePage::firstFocus() {
    return m_mode;
}

void StatePage::showComparison(bool on) {
    m_views->setCurrentIndex(on ? 1 : 0);
    m_mode->setCurrent(m_views->currentIndex());
    reload();
    emit headerChanged();
    emit locationChanged();
}

void StatePage::compareWith(const QString& path) {
    QVariantMap files = context().tabState(kComparedFileKey).toMap();
    files.insert(m_changes->clusterKey(), path);
    context().setTabState(kComparedFileKey, files);
    m_compare->setPath(path);
    showComparison(true);
}

void StatePage::chooseFile() {
    auto* dialog = new QFileDialog(this, tr("Compare with a state file"), m_compare->path(),
                                   tr("YAML files (*.yaml *.yml);;All files (*)"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, &StatePage::compareWith);
    dialog->open();
}

void StatePage::reload() {
    m_isDue = true;
    m_export->invalidate();
    m_compare->invalidate();
    loadIfDue();
}

void StatePage::loadIfDue() {
    if (!m_isDue || !isVisible() || m_typing->isActive())
        return;
    if (const auto refusal = m_changes->refusal()) {
        if (!isComparing() || !m_compare->path().isEmpty())
            m_views->currentWidget()->findChild<widgets::StateView*>()->showEmpty(
                tr("The state cannot be read now"), shell::whatFailed(*refusal), nullptr, u"cluster"_s);
        return;
    }
    m_isDue = false;
    if (isComparing())
        m_compare->load(m_scope->scope());
    else
        m_export->load(m_scope->scope());
}

void StatePage::showFindings() {
    const Findings& findings = isComparing() ? m_compare->findings() : m_export->findings();
    m_summary->setSummary(findings.summary);
    m_scope->setNotes(findings.kinds);
}

void StatePage::updateActions() {
    const auto refusal = m_changes->refusal();
    const QString offline = refusal ? shell::failureSentence(*refusal) : QString();
    const QString noText = isComparing()                ? tr("Show the export first.")
                           : m_export->text().isEmpty() ? tr("The export is not ready.")
                                                        : QString();
    m_save->setRefusal(noText);
    m_copy->setRefusal(noText);
    m_apply->setRefusal(refusal         ? offline
                        : isComparing() ? m_compare->refusal()
                                        : tr("Compare the cluster with a file first."));
    m_startLocal->setRefusal(m_isReadingForCopy ? tr("The cluster's state is being read.") : offline);
}

void StatePage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    if (!event->spontaneous()) // The cluster or the file may have changed while the page was hidden.
        reload();
}

void StatePage::dragEnterEvent(QDragEnterEvent* event) {
    if (!draggedStateFile(event->mimeData()).isEmpty())
        event->acceptProposedAction();
}

void StatePage::dropEvent(QDropEvent* event) {
    if (const QString path = draggedStateFile(event->mimeData()); !path.isEmpty()) {
        event->setDropAction(Qt::CopyAction);
        event->accept();
        compareWith(path);
    }
}

void StatePage::startLocalCopy() {
    m_isReadingForCopy = true;
    updateActions();
    context().notify({tr("Reading the state of %1\u2026").arg(m_changes->clusterName()), theme::Tone::Info});
    models::task::run(
        this,
        [cluster = m_changes->queryContext(), scope = m_scope->scope()]() mutable {
            return models::state::readState(cluster, scope);
        },
        [this](const models::Result<models::state::ClusterState>& state) {
            m_isReadingForCopy = false;
            updateActions();
            if (state)
                offerLocalCluster(*state);
            else
                context().notify({shell::failureSentence(state.error()), theme::Tone::Bad});
        },
        models::task::Lane::Blocking);
}

void StatePage::offerLocalCluster(const models::state::ClusterState& state) {
    const QString source = m_changes->clusterName();
    QStringList note{tr("The new cluster gets the topics, settings, ACLs, quotas and schemas of %1, but no messages "
                        "and no passwords.")
                         .arg(source)};
    if (const auto scope = m_scope->scope(); !scope.kinds.isEmpty() || !scope.prefixes.isEmpty())
        note.append(tr("Only the kinds and prefixes that you chose on the page are copied."));
    for (const auto& gap : state.gaps)
        note.append(gap.text);
    m_local.start(localClusterFor(state, source), note.join(u' '), this,
                  [page = QPointer(this), connectTo = m_local.connect, state, source](const QString& name) {
                      auto* target = connectTo(name);
                      if (target == nullptr)
                          return;
                      const auto task = copyState(state, source, target);
                      if (!page)
                          return;
                      page->context().addTask(task);
                      page->context().goInNewTab({target->clusterKey(), u"topics"_s, {}, {}});
                  });
}

} // namespace ui::state
