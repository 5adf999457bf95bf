#include "ui/lab/lab_page.h"

#include "models/base/file_writer.h"
#include "models/base/format.h"
#include "models/base/task.h"
#include "models/changes/change_service.h"
#include "models/session/cluster_session.h"
#include "ui/changes/change_flow.h"
#include "ui/lab/fault_dialog.h"
#include "ui/lab/wording.h"
#include "ui/shell/cluster_notice.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/state_view.h"

#include <QFileDialog>
#include <QLineEdit>
#include <QVBoxLayout>

namespace ui::lab {

using namespace Qt::StringLiterals;
using models::lab::LabAction;

LabPage::LabPage(QString kind, QList<Part> parts, shell::PageContext& context, LabTools tools, QWidget* parent)
    : Page(context, parent)
    , m_kind(std::move(kind))
    , m_parts(std::move(parts))
    , m_tools(std::move(tools))
    , m_flow(new changes::ChangeFlow(m_tools.changes, context, this))
    , m_content(new QWidget(this))
    , m_stack(new widgets::StateStack(m_content, this)) {
    m_stack->state()->asCard();
    m_stack->state()->asSecond();
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins({});
    whole->addWidget(m_stack);
    const auto follow = [this] {
        if (isVisible())
            updatePage();
    };
    context.onTick(this, [this] { poll(); });
    connect(m_tools.lab, &models::lab::LabState::changed, this, [this, follow](Part part) {
        if (m_parts.contains(part))
            follow();
    });
    connect(m_tools.local, &models::localcluster::LocalClusterService::clustersChanged, this, follow);
    connect(m_tools.local, &models::localcluster::LocalClusterService::clusterChanged, this, follow);
    connect(m_tools.changes, &models::changes::ChangeService::applied, this, [this] {
        if (isVisible() && refusal().isEmpty())
            for (const Part part : std::as_const(m_parts))
                lab().refresh(part);
    });
}

void LabPage::open(const shell::Location& place) {
    m_place = place;
    updatePage();
}

void LabPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    updatePage();
    poll();
}

void LabPage::poll() {
    if (!isVisible() || !refusal().isEmpty())
        return;
    for (const Part part : std::as_const(m_parts))
        lab().poll(part);
    pollMore();
}

std::optional<models::localcluster::LocalCluster> LabPage::localCluster() const {
    return m_tools.local->cluster(lab().cluster());
}

QList<int> LabPage::brokerIds() const {
    QList<int> ids;
    if (const auto cluster = localCluster())
        for (const auto& node : cluster->nodes)
            ids.append(node.id);
    return ids;
}

QString LabPage::refusal() const {
    const auto cluster = localCluster();
    if (!cluster)
        return lab().cluster().isEmpty() ? tr("The lab is for local clusters") : tr("The cluster was deleted");
    if (cluster->engine != u"samsa")
        return tr("The lab needs Samsa's engine");
    return cluster->up ? QString() : tr("%1 is stopped").arg(cluster->name);
}

QString LabPage::refusalUnless(bool possible, const QString& otherwise) const {
    const QString reason = refusal();
    return reason.isEmpty() && !possible ? otherwise : reason;
}

void LabPage::showUnavailable() {
    const auto cluster = localCluster();
    const auto& actions = context().actions();
    QString text;
    QAction* next = nullptr;
    if (!cluster && lab().cluster().isEmpty()) {
        text = tr("It breaks brokers on purpose. Start a local cluster, and point your application at it.");
    } else if (cluster && cluster->engine != u"samsa") {
        text = tr("%1 runs Apache Kafka. You can still kill and pause its brokers on the overview.").arg(cluster->name);
        next = actions.find(shell::kToOverview);
    } else if (cluster) {
        text = tr("Its data and snapshots are kept.");
        next = actions.find(shell::kStartCluster);
    }
    m_stack->state()->showEmpty(refusal(), text, next, u"experiments"_s);
}

void LabPage::updatePage() {
    const auto cluster = localCluster();
    const bool isOffline = worksWhileStopped() && cluster && cluster->engine == u"samsa";
    const auto& error = lab().error(m_parts.first());
    const bool hasContent = isOffline || (refusal().isEmpty() && lab().arrivedMs(m_parts.first()) > 0);
    // A state view restarts its seconds and replaces its button when it is filled, so it is filled once.
    const QString state = hasContent ? QString() : u"state "_s + refusal() + (error ? error->why : QString());
    if (hasContent) {
        const bool wasWaiting = !m_stack->showsContent();
        m_stack->showContent();
        const QWidget* focused = window()->focusWidget();
        if (wasWaiting && isVisible() && firstFocus() != nullptr &&
            (focused == nullptr || focused == this || isAncestorOf(focused)))
            firstFocus()->setFocus();
    } else if (m_stack->property("samsaState") != state) {
        if (!refusal().isEmpty())
            showUnavailable();
        else if (error)
            m_stack->state()->showFailed(tr("The lab of %1 does not answer").arg(lab().cluster()),
                                         shell::whatFailed(*error), tr("Samsa keeps trying."));
        else
            m_stack->state()->showLoading(tr("Loading from %1").arg(lab().cluster()));
        m_stack->showState();
    }
    m_stack->setProperty("samsaState", state);
    if (m_addFault != nullptr)
        m_addFault->setRefusal(refusalUnless(!known().verbs.isEmpty(), tr("The page has not loaded")));
    if (m_allClients != nullptr)
        m_allClients->setVisible(!m_place.name.isEmpty());
    showContent();
    emit headerChanged();
}

bool LabPage::isStale() const {
    return std::ranges::any_of(m_parts, [this](Part part) { return lab().error(part).has_value(); });
}

models::Certainty LabPage::certainty() const {
    models::Certainty all;
    if (m_stack->showsContent() && refusal().isEmpty())
        for (const Part part : m_parts)
            all = weakest(all, shell::certaintyAfter(lab().error(part), lab().arrivedMs(part)));
    return all;
}

shell::PageHeader LabPage::clientHeader() const {
    if (m_place.name.isEmpty())
        return {tr("Traffic")};
    const auto* client = lab().findClient(m_place.name);
    shell::PageHeader header{client != nullptr ? client->name : m_place.name};
    // A narrow header needs its room for the actions.
    if (client != nullptr && !Wording::describe(*client).isEmpty() &&
        width() >= qRound(1150 * theme::of(this).textScale))
        header.pills.append({Wording::describe(*client)});
    return header;
}

QStringList LabPage::status() const {
    const auto cluster = localCluster();
    if (!cluster)
        return {};
    return {cluster->bootstrapServers, cluster->engine == u"samsa" ? tr("Samsa's engine") : u"Apache Kafka"_s};
}

bool LabPage::isAbout(const QString& clientKey, const QString& clientName) const {
    return m_place.name.isEmpty() || m_place.name == clientKey || m_place.name == clientName;
}

QString LabPage::placeNameOf(const QString& clientKey, const QString& clientName) const {
    const bool isShared = std::ranges::count(known().clients, clientName, &models::lab::Client::name) > 1;
    return isShared || clientName.isEmpty() ? clientKey : clientName;
}

shell::Location LabPage::placeOf(const QString& kind, const QString& name) const {
    return {m_tools.session->key(), kind, name, {}};
}

void LabPage::setView(const QString& key, const QString& value) {
    if (m_place.view.value(key) == value)
        return;
    if (value.isEmpty())
        m_place.view.remove(key);
    else
        m_place.view.insert(key, value);
    emit locationChanged();
}

shell::Action* LabPage::addCommand(shell::ActionSpec spec) {
    spec.id.prepend(m_kind + u'.');
    spec.context = m_kind;
    return context().actions().add(std::move(spec), this);
}

shell::Action* LabPage::addFaultCommand() {
    m_parts.append(Part::Verbs);
    m_addFault =
        addCommand({.id = u"fault"_s,
                    .text = tr("Add fault"),
                    .key = QKeySequence(tr("Ctrl+N")),
                    .safety = shell::Safety::Changes,
                    .icon = u"bolt"_s,
                    .explanation = tr("Break a link, a request, a disk, a broker or a group on purpose"),
                    .run = [this] {
                        const auto* client = lab().findClient(m_place.name);
                        if (client == nullptr)
                            return addFault({.client = m_place.name});
                        addFault({.client = client->name, .pid = client->name == m_place.name ? -1 : client->pid});
                    }});
    return m_addFault;
}

shell::Action* LabPage::addAllClientsCommand() {
    m_allClients =
        addCommand({.id = u"all"_s, .text = tr("Show all clients"), .run = [this] { context().go(placeOf(m_kind)); }});
    return m_allClients;
}

void LabPage::addFault(const FaultTarget& target) {
    if (known().verbs.isEmpty())
        return context().notify({tr("The page has not loaded"), theme::Tone::Warn});
    auto* dialog = new FaultDialog(m_tools, brokerIds(), target, this);
    ask(dialog, tr("Add fault"), [this, dialog] { return actionOf(Kind::Fault, dialog->words()); });
}

LabAction LabPage::actionOf(Kind kind, const QStringList& words) const {
    return {kind, lab().cluster(), words};
}

void LabPage::start(const LabAction& action, const std::function<void()>& done) {
    if (!m_tools.intercept)
        return m_flow->start(action, false, done);
    m_tools.intercept(action);
    if (done)
        done();
}

void LabPage::ask(LabForm* form, const QString& button, const std::function<LabAction()>& read) {
    connect(m_flow, &QObject::destroyed, form, [form] {
        form->hide(); // Its functions refer to this page.
        form->deleteLater();
    });
    form->openWith(button, [this, form, read] {
        const LabAction action = read();
        if (!m_tools.intercept)
            return m_flow->saveFrom(
                form, action, [form](const models::Error& error) { form->showProblem(shell::whatFailed(error)); });
        form->dismiss();
        start(action);
    });
}

void LabPage::promptForChaos() {
    auto* form = new LabForm(
        tr("Run chaos"),
        tr("Injects faults until you heal them. A correct application survives all. The same seed repeats a run."),
        this);
    auto* seed = form->addLine(tr("Seed"), tr("a new one"));
    ask(form, tr("Run chaos"),
        [this, seed] { return actionOf(Kind::Chaos, seed->text().split(u' ', Qt::SkipEmptyParts)); });
}

void LabPage::saveScript(const QString& text, const QString& suggestion,
                         const std::function<void(const QString&)>& saved) {
    const QPointer self(this);
    const QString path =
        QFileDialog::getSaveFileName(window(), tr("Save the script"), suggestion, tr("Fault scripts (*.faults)"));
    if (path.isEmpty() || !self)
        return;
    const auto write = [path, text] { return models::writeFile(path, text.toUtf8()); };
    models::task::run(this, write, [this, path, saved](const models::Result<void>& written) {
        if (!written)
            return context().notify({tr("Could not save %1: %2").arg(path, written.error().why), theme::Tone::Bad});
        context().notify({tr("Saved %1").arg(path), theme::Tone::Good});
        if (saved)
            saved(path);
    });
}

} // namespace ui::lab
