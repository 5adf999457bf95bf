#include "ui/connections/kubernetes_source.h"

#include "ui/connections/form_parts.h"
#include "ui/widgets/button.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/state_view.h"

#include <QCheckBox>
#include <QFormLayout>

namespace ui::connections {

using namespace Qt::StringLiterals;
using models::Result;
namespace kubernetes = models::kubernetes;

namespace {

/// A login plug-in may wait for the user in a browser, and the user can stop the call at any time.
kubernetes::KubectlLimits kubectlLimitsOf(const StopSignal& stop) {
    return {std::chrono::steady_clock::now() + std::chrono::minutes(2), stop.descriptor()};
}

} // namespace

KubernetesSource::KubernetesSource(const KubernetesCalls& calls, QWidget* parent)
    : ClusterSource(parent)
    , m_calls(calls) {
    makeSearchForm(parent);
    makeChoiceForm(parent);
    readContexts();
}

void KubernetesSource::makeSearchForm(QWidget* parent) {
    auto* content = new QWidget(parent);
    auto* column = new QVBoxLayout(content);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(10);
    auto* hint =
        new widgets::PlainLabel(tr("Samsa finds clusters with your kubectl, and changes nothing in Kubernetes."),
                                content, theme::Face::Text, theme::Ink::Secondary);
    hint->setWordWrap(true);
    column->addWidget(hint);
    auto* form = widgets::formLayout();
    column->addLayout(form);
    m_context = makeCombo(content, tr("Context"));
    form->addRow(tr("Context"), m_context);
    m_server = (new widgets::PlainLabel({}, content, theme::Face::MonoSmall, theme::Ink::Secondary))->shrinkable();
    m_server->setElide(Qt::ElideMiddle);
    form->addRow(QString(), m_server);
    m_namespace = new QLineEdit(content);
    m_namespace->setAccessibleName(tr("Namespace"));
    m_namespace->setPlaceholderText(tr("Empty: all namespaces"));
    widgets::setMono(m_namespace);
    form->addRow(tr("Namespace"), m_namespace);
    m_problem = makeNote(content, theme::Ink::Bad);
    column->addWidget(m_problem);
    column->addStretch(1);

    m_search = new widgets::StateStack(content, parent);
    m_search->state()->asSecond();
    m_reread = widgets::localAction(this, tr("Try again"), [this] { readContexts(); });
    connect(m_context, &QComboBox::currentIndexChanged, this,
            [this](int index) { m_server->setText(m_contexts.value(index).server); });
    connect(m_namespace, &QLineEdit::textChanged, this, [this] {
        widgets::setFieldState(m_namespace, widgets::FieldState::Neutral);
        showNote(m_problem, {});
    });
}

void KubernetesSource::makeChoiceForm(QWidget* parent) {
    m_choices = new QWidget(parent);
    auto* column = new QVBoxLayout(m_choices);
    column->setContentsMargins(0, 0, 0, 0);
    m_form = widgets::formLayout();
    column->addLayout(m_form);
    m_listener = makeCombo(m_choices, tr("Listener"));
    m_form->addRow(tr("Listener"), m_listener);
    m_user = makeCombo(m_choices, tr("User"));
    m_form->addRow(tr("User"), m_user);
    m_userName = new QLineEdit(m_choices);
    m_userName->setAccessibleName(tr("User"));
    m_userName->setPlaceholderText(tr("Empty: enter the login yourself"));
    m_userName->setToolTip(tr("Your role cannot list the users. Samsa reads the secret of the user that you name."));
    widgets::setMono(m_userName);
    m_form->addRow(tr("User"), m_userName);
    m_serviceList = new QWidget(m_choices);
    (new QVBoxLayout(m_serviceList))->setContentsMargins(0, 0, 0, 0);
    m_form->addRow(tr("Also use"), m_serviceList);
    m_note = makeNote(m_choices, theme::Ink::Warn);
    column->addWidget(m_note);
    connect(m_listener, &QComboBox::currentIndexChanged, this, &KubernetesSource::showListener);
}

QWidget* KubernetesSource::searchForm() const {
    return m_search;
}

QString KubernetesSource::placeText() const {
    return m_context->currentText();
}

void KubernetesSource::readContexts() {
    m_search->state()->showLoading(tr("Reading the contexts of kubectl"));
    m_search->showState();
    m_contextsCall.start([list = m_calls.listContexts](const StopSignal& stop) { return list(kubectlLimitsOf(stop)); },
                         [this](const auto& contexts) { takeContexts(contexts); });
}

void KubernetesSource::takeContexts(const Result<QList<kubernetes::KubeContext>>& contexts) {
    m_contexts = contexts.value_or(QList<kubernetes::KubeContext>());
    m_context->clear();
    for (const auto& context : std::as_const(m_contexts)) {
        m_context->addItem(context.name);
        if (context.isCurrent)
            m_context->setCurrentIndex(m_context->count() - 1);
    }
    // Many users have no kubectl and came for a provider, so its absence does not look like a failure.
    if (!contexts && models::network::isKubectlMissing(contexts.error()))
        m_search->state()->showEmpty(tr("Samsa needs kubectl for this"), sentenceOf(contexts.error()), m_reread,
                                     u"cluster"_s);
    else if (!contexts)
        m_search->state()->showFailed(tr("Could not read the contexts"), sentenceOf(contexts.error()), {}, m_reread);
    else if (m_contexts.isEmpty())
        m_search->state()->showEmpty(tr("kubectl has no contexts"),
                                     tr("Add one with your platform's tool. If your kubeconfig is not ~/.kube/config, "
                                        "set KUBECONFIG before you start Samsa."),
                                     m_reread, u"cluster"_s);
    else
        m_search->showContent();
    emit changed();
}

bool KubernetesSource::search() {
    const QString nameSpace = m_namespace->text().trimmed();
    if (!nameSpace.isEmpty() && !models::network::isKubernetesName(nameSpace)) {
        widgets::setFieldState(m_namespace, widgets::FieldState::Invalid);
        showNote(m_problem, tr("The name of a namespace has only lower-case letters, digits and “-”."));
        m_namespace->setFocus();
        return false;
    }
    select(-1);
    call().start([find = m_calls.findClusters, context = m_context->currentText(),
                  nameSpace](const StopSignal& stop) { return find(context, nameSpace, kubectlLimitsOf(stop)); },
                 [this](const Result<kubernetes::Discovery>& discovery) {
                     m_clusters = discovery ? discovery->clusters : QList<kubernetes::FoundCluster>();
                     if (discovery)
                         emit listed(listingOf(*discovery));
                     else
                         emit listed(std::unexpected(discovery.error()));
                 });
    return true;
}

ClusterListing KubernetesSource::listingOf(const kubernetes::Discovery& discovery) const {
    using models::CellState;
    ClusterListing listing{
        .table = {{{u"name"_s, tr("Cluster")},
                   {u"namespace"_s, tr("Namespace")},
                   {u"state"_s, tr("State")},
                   {u"platform"_s, tr("Platform")},
                   {u"version"_s, tr("Kafka")}}},
        .widths = {{u"name"_s, 150}},
        .gaps = discovery.notes,
        .emptyText = tr("Try another context or namespace. For brokers that Samsa does not recognize, add a connection "
                        "and choose Kubernetes under Network.")};
    for (const auto& cluster : discovery.clusters) {
        const auto state = !cluster.isReady   ? models::stateCell(tr("unknown"), CellState::Quiet)
                           : *cluster.isReady ? models::stateCell(tr("ready"), CellState::Quiet)
                                              : models::stateCell(tr("not ready"), CellState::Warning);
        listing.table.rows.append({QString::number(listing.table.rows.size()),
                                   {{cluster.name},
                                    {cluster.nameSpace},
                                    state,
                                    {kubernetes::platformText(cluster.platform)},
                                    {cluster.kafkaVersion}}});
    }
    return listing;
}

void KubernetesSource::select(int row) {
    constexpr int kServiceTextMax = 48;
    cancel();
    m_cluster = m_clusters.value(row);
    m_user->clear();
    m_userName->clear();
    qDeleteAll(std::exchange(m_services, {}));
    for (const auto& service : std::as_const(m_cluster.services)) {
        const QString name =
            service.name.size() > kServiceTextMax ? service.name.left(kServiceTextMax) + u'…' : service.name;
        auto* box = new QCheckBox(u"%1: %2"_s.arg(kubernetes::serviceKindText(service.kind), name), m_serviceList);
        box->setToolTip(service.url.toHtmlEscaped());
        box->setChecked(service.isSuggested);
        // A connection has any number of Connect clusters, and one of each other kind.
        connect(box, &QCheckBox::clicked, this, [this, box, kind = service.kind] {
            for (qsizetype i = 0; i < m_services.size(); ++i)
                if (m_services[i] != box && m_cluster.services[i].kind == kind &&
                    kind != kubernetes::ClusterService::Kind::Connect)
                    m_services[i]->setChecked(false);
        });
        m_serviceList->layout()->addWidget(box);
        m_services.append(box);
    }
    {
        const QSignalBlocker blocker(m_listener);
        m_listener->clear();
        for (const auto& listener : std::as_const(m_cluster.listeners))
            m_listener->addItem((listener.isExternal ? tr("%1 (%2), external address") : tr("%1 (%2), port-forward"))
                                    .arg(listener.name, kubernetes::securityText(listener)));
        m_listener->setCurrentIndex(static_cast<int>(kubernetes::preferredListener(m_cluster)));
    }
    showListener();
}

void KubernetesSource::showListener() {
    const auto listener = m_cluster.listeners.value(m_listener->currentIndex());
    const bool needsLogin = canConnect() && kubernetes::needsLogin(listener);
    const QVariant before = m_user->currentData();
    m_user->clear();
    for (const auto& user : kubernetes::usersFor(m_cluster, listener))
        m_user->addItem(user.name, user.name);
    const bool hasUsers = m_user->count() > 0;
    m_user->addItem(tr("None: I will enter the login"));
    m_user->setCurrentIndex(before.isValid() ? std::max(0, m_user->findData(before)) : 0);
    m_form->setRowVisible(m_listener, canConnect());
    m_form->setRowVisible(m_user, needsLogin && hasUsers);
    m_form->setRowVisible(m_userName, needsLogin && !hasUsers && !m_cluster.usersKnown);
    m_form->setRowVisible(m_serviceList, canConnect() && !m_services.isEmpty());

    QStringList notes;
    if (!m_cluster.problem.isEmpty())
        notes.append(tr("The cluster is not ready: %1").arg(m_cluster.problem.left(300)));
    if (!m_cluster.name.isEmpty() && !canConnect())
        notes.append(tr("This cluster has no listener for clients yet. Search again when it is ready."));
    if (needsLogin && !hasUsers && m_cluster.usersKnown)
        notes.append(tr("Kubernetes has no user for this listener. You enter the login in the next step."));
    showNote(m_note, notes.join(u'\n'));
    emit changed();
}

void KubernetesSource::makeConnection() {
    kubernetes::ConnectionChoice choice{.listener = m_cluster.listeners.at(m_listener->currentIndex()).name,
                                        .services = QList<kubernetes::ClusterService>()};
    if (!m_user->isHidden())
        choice.user = m_user->currentData().toString();
    else if (!m_userName->isHidden())
        choice.user = m_userName->text().trimmed();
    for (qsizetype i = 0; i < m_services.size(); ++i)
        if (m_services[i]->isChecked())
            choice.services->append(m_cluster.services[i]);
    call().start([make = m_calls.makeConnection, cluster = m_cluster,
                  choice](const StopSignal& stop) { return make(cluster, choice, kubectlLimitsOf(stop)); },
                 [this](const Result<kubernetes::MadeConnection>& made) {
                     if (made)
                         emit connectionMade(models::discovery::FoundConnection{made->profile, made->warnings});
                     else
                         emit connectionMade(std::unexpected(made.error()));
                 });
}

} // namespace ui::connections
