#include "ui/connections/provider_source.h"

#include "ui/connections/field_rows.h"
#include "ui/connections/form_parts.h"
#include "ui/connections/sign_in_form.h"
#include "ui/widgets/button.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"

#include <QFormLayout>

namespace ui::connections {

using namespace Qt::StringLiterals;
using models::Result;
using models::discovery::ClusterList;
using models::discovery::FoundConnection;
using models::discovery::KafkaLogin;
using models::discovery::Provider;

ProviderSource::ProviderSource(Provider provider, models::secrets::SecretService* secrets, QWidget* parent)
    : ClusterSource(parent)
    , m_provider(provider)
    , m_signInForm(new SignInForm(provider, secrets, parent))
    , m_choices(new QWidget(parent))
    , m_form(widgets::formLayout()) {
    auto* column = new QVBoxLayout(m_choices);
    column->setContentsMargins(0, 0, 0, 0);
    column->addLayout(m_form);
    m_login = makeCombo(m_choices, tr("Log in with"));
    m_form->addRow(tr("Log in with"), m_login);
    m_loginFields = new FieldRows(m_form, m_choices);
    m_note = makeNote(m_choices, theme::Ink::Secondary);
    column->addWidget(m_note);
    m_retry = makeSmallButton(m_choices, tr("Try again"), theme::ButtonKind::Normal, [this] { select(m_row); });
    column->addWidget(m_retry);
    connect(m_login, &QComboBox::currentIndexChanged, this, &ProviderSource::showLogin);
    connect(m_signInForm, &SignInForm::rowsChanged, this, &ClusterSource::changed);
    connect(m_signInForm, &SignInForm::notRemembered, this, &ClusterSource::warned);
}

QWidget* ProviderSource::searchForm() const {
    return m_signInForm;
}

QString ProviderSource::placeText() const {
    return models::providers::providerName(m_provider);
}

bool ProviderSource::search() {
    const auto signIn = m_signInForm->signIn();
    if (!signIn)
        return false;
    m_signIn = *signIn;
    select(-1);
    call().start(
        [signIn = m_signIn](StopSignal& stop) -> Result<ClusterList> {
            const auto finder = TRY(openFinder(signIn, stop));
            return finder->clusters();
        },
        [this](const Result<ClusterList>& list) {
            if (!list) {
                emit listed(std::unexpected(list.error()));
                return;
            }
            m_clusters = list->clusters;
            emit listed(listingOf(*list));
            m_signInForm->accept();
        });
    return true;
}

ClusterListing ProviderSource::listingOf(const ClusterList& list) const {
    const QString project = m_provider == Provider::Heroku      ? tr("App")
                            : m_provider == Provider::Confluent ? tr("Environment")
                                                                : tr("Project");
    ClusterListing listing{
        .table = {{{u"name"_s, tr("Cluster")},
                   {u"project"_s, project},
                   {u"state"_s, tr("State")},
                   {u"region"_s, tr("Region")},
                   {u"plan"_s, tr("Plan")},
                   {u"version"_s, tr("Kafka")}}},
        .widths = {{u"name"_s, 150}},
        .gaps = list.gaps,
        .emptyText =
            m_provider == Provider::Msk
                ? tr("Check the region and the account: Amazon lists the clusters of one region at a time.")
                : tr("Check that this sign-in belongs to the right account, and that it may see the cluster.")};
    auto& table = listing.table;
    for (const auto& cluster : list.clusters)
        table.rows.append(
            {QString::number(table.rows.size()),
             {{cluster.name},
              {cluster.projectName.isEmpty() ? cluster.project : cluster.projectName},
              models::stateCell(cluster.state, cluster.running || cluster.state.isEmpty() ? models::CellState::Quiet
                                                                                          : models::CellState::Warning),
              {cluster.region},
              {cluster.plan},
              {cluster.version}}});
    // Each provider leaves some of these out.
    for (auto column = table.columns.size() - 1; column > 0; --column) {
        if (std::ranges::any_of(table.rows, [column](const auto& row) { return !row.cells[column].text.isEmpty(); }))
            continue;
        table.columns.removeAt(column);
        for (auto& row : table.rows)
            row.cells.removeAt(column);
    }
    return listing;
}

void ProviderSource::select(int row) {
    cancel();
    m_row = row;
    m_logins.clear();
    m_login->clear();
    m_retry->hide();
    showLogin();
    if (row < 0)
        return;
    const auto cluster = m_clusters.at(row);
    showNote(m_note, tr("Asking %1 how to log in to %2…").arg(placeText(), cluster.name));
    call().start(
        [signIn = m_signIn, cluster](StopSignal& stop) -> Result<QList<KafkaLogin>> {
            const auto finder = TRY(openFinder(signIn, stop));
            return finder->logins(cluster);
        },
        [this](const Result<QList<KafkaLogin>>& logins) { takeLogins(logins); });
}

void ProviderSource::takeLogins(const Result<QList<KafkaLogin>>& logins) {
    if (!logins) {
        m_note->setInk(theme::Ink::Bad);
        showNote(m_note, sentenceOf(logins.error()));
        m_retry->show();
        return;
    }
    m_logins = *logins;
    for (const auto& login : *logins)
        m_login->addItem(login.title);
}

void ProviderSource::showLogin() {
    const auto login = m_logins.value(m_login->currentIndex());
    m_form->setRowVisible(m_login, !m_logins.isEmpty());
    m_loginFields->setFields(login.fields, models::discovery::valuesFromEnvironment(login.fields));
    m_note->setInk(theme::Ink::Secondary);
    showNote(m_note, login.createsKey ? tr("Nothing is created until you have seen the plan.") : QString());
    emit changed();
}

void ProviderSource::makeConnection() {
    call().start(
        [signIn = m_signIn, cluster = m_clusters.at(m_row), login = m_logins.at(m_login->currentIndex()),
         typed = m_loginFields->values()](StopSignal& stop) -> Result<FoundConnection> {
            const auto values = TRY(withPemFiles(login.fields, typed));
            const auto finder = TRY(openFinder(signIn, stop));
            return finder->connection(cluster, login.id, values);
        },
        [this](const Result<FoundConnection>& found) {
            emit connectionMade(found);
            if (!found)
                m_loginFields->markInvalid(found.error().what);
        });
}

} // namespace ui::connections
