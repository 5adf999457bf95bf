#include "ui/access/users_page.h"

#include "models/access/alter_scram_user.h"
#include "models/base/task.h"
#include "models/changes/batch_change.h"
#include "models/changes/change_service.h"
#include "ui/access/client_settings_dialog.h"
#include "ui/access/part_states.h"
#include "ui/access/provider_dialogs.h"
#include "ui/access/user_dialog.h"
#include "ui/shell/error_text.h"
#include "ui/shell/unreachable.h"
#include "ui/widgets/card.h"
#include "ui/widgets/chosen_row.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/state_view.h"

#include <QMenu>

namespace ui::access {

using namespace Qt::StringLiterals;
using models::access::PartState;
using models::access::UserTableModel;
using models::client::ScramUser;

UsersPage::UsersPage(shell::PageContext& context, models::session::ClusterSession* session,
                     models::changes::ChangeService* changes, QWidget* parent)
    : Page(context, parent)
    , m_session(session)
    , m_access(new models::access::AccessService(session, this))
    , m_flow(new changes::ChangeFlow(changes, context, this))
    , m_users(new UserTableModel(this))
    , m_search(new widgets::SearchField(tr("Filter users"), this)) {
    makeActions();
    m_search->hide(); // The header shows it.
    auto* card = new widgets::Card(this);
    m_table = new widgets::TableView(card);
    m_table->setSource(m_users);
    m_table->setAccessibleName(tr("Users"));
    m_table->setInitialWidths(
        {{QStringLiteral("name"), 240}, {QStringLiteral("mechanisms"), 472}, {QStringLiteral("rules"), 170}},
        QStringLiteral("mechanisms"));
    m_table->setNarrow(
        {{QStringLiteral("name"), 130}, {QStringLiteral("mechanisms"), 472}, {QStringLiteral("rules"), 122}}, {});
    m_table->setEmptyText(tr("No user matches."));
    m_table->setCellStyle([](const QModelIndex& index) {
        widgets::CellStyle look;
        if (index.column() == UserTableModel::NameColumn)
            look.face = theme::Face::Mono;
        else
            look.ink = theme::Ink::Secondary;
        return look;
    });
    m_table->setRowMenu([this](QMenu* menu, const QString&) {
        menu->addActions({m_clientSettings, m_showAcls});
        menu->addSeparator();
        menu->addActions({m_password, m_delete});
    });
    m_stack = new widgets::StateStack(m_table, card);
    card->fill(m_stack);
    widgets::pageLayout(this)->addWidget(card, 1);
    m_listState.attach(this, m_table, m_search);

    connect(m_access, &models::access::AccessService::changed, this, &UsersPage::takeSnapshot);
    connect(m_table, &widgets::TableView::currentKeyChanged, this, &UsersPage::refresh);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, &UsersPage::refresh);
    connect(m_table, &widgets::TableView::rowActivated, m_clientSettings, &QAction::trigger);
    connect(session, &models::session::ClusterSession::stateChanged, this, &UsersPage::refresh);
    connect(changes, &models::changes::ChangeService::applied, this, [this] {
        if (isVisible())
            m_access->refresh();
    });
}

void UsersPage::makeActions() {
    using shell::Safety;
    const auto add = [this](const QString& id, const QString& text, const QString& key, const QString& explanation,
                            Safety safety, const std::function<void()>& run) {
        return context().actions().add({.id = id,
                                        .text = text,
                                        .key = QKeySequence(key),
                                        .context = u"users"_s,
                                        .safety = safety,
                                        .explanation = explanation,
                                        .run = run},
                                       this);
    };
    m_add = add(u"access.addUser"_s, tr("Add user"), tr("Ctrl+N"), tr("Create a SCRAM user"), Safety::Changes,
                [this] { editUser({}); });
    m_password = add(u"access.password"_s, tr("Change password"), tr("Ctrl+E"),
                     tr("Change the selected user's password"), Safety::Changes, [this] { editUser(chosenUser()); });
    m_delete = add(u"access.deleteUser"_s, tr("Delete user"), tr("Shift+Del"),
                   tr("Remove the selected user's SCRAM credentials"), Safety::Destructive, [this] { deleteUsers(); });
    m_clientSettings = add(u"users.clientSettings"_s, tr("Client settings…"), {},
                           tr("Show the settings with which this user's clients log in"), Safety::Harmless,
                           [this] { showClientSettings(); });
    m_showAcls = add(u"users.acls"_s, tr("Check this user's access"), tr("Ctrl+Return"),
                     tr("Show this user's ACLs, and check what they allow"), Safety::Harmless,
                     [this] { context().go({m_place.cluster, u"access"_s, u"User:"_s + chosenUser().name, {}}); });
    m_export = add(u"users.export"_s, tr("Export"), tr("Ctrl+Shift+E"), tr("Save the listed users to a file"),
                   Safety::Harmless, [this] { m_table->exportRows(); });
    m_refresh = add(u"users.again"_s, tr("Refresh"), tr("F5"), tr("Reload the users"), Safety::Harmless, [this] {
        if (m_session->state() == models::session::SessionState::Failed)
            m_session->refresh();
        m_access->refresh();
    });
}

void UsersPage::open(const shell::Location& place) {
    m_place = place;
    m_listState.restore(place);
    refresh();
}

void UsersPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    m_access->setWatched(true);
}

void UsersPage::hideEvent(QHideEvent* event) {
    Page::hideEvent(event);
    m_access->setWatched(false);
}

void UsersPage::takeSnapshot() {
    QList<models::access::UserRow> rows;
    if (const auto& snapshot = m_access->snapshot()) {
        QHash<QString, int> rules;
        for (const auto& rule : snapshot->rules)
            ++rules[rule.principal];
        for (const auto& user : snapshot->users)
            rows.append({user, rules.value(u"User:"_s + user.name), m_access->rulesState() == PartState::Known});
    }
    m_users->setRows(rows);
    refresh();
}

ScramUser UsersPage::chosenUser() const {
    const int row = m_users->rowOfKey(widgets::chosenKey(m_table));
    return row >= 0 ? m_users->rowAt(row).user : ScramUser();
}

void UsersPage::editUser(const ScramUser& user) {
    if (const QString provider = m_access->providerName(); !provider.isEmpty()) {
        askForProviderUser(provider, user.name, m_flow, context(), this);
        return;
    }
    const auto& snapshot = m_access->snapshot();
    auto* dialog = new UserDialog(m_session->name(), user, snapshot ? snapshot->users : QList<ScramUser>(), this);
    connect(dialog, &UserDialog::requested, this, [this, dialog](const models::client::ScramUpsert& credential) {
        m_flow->startFrom(dialog, models::access::AlterScramUser{credential}, {},
                          [this, name = credential.user] { m_table->selectKey(name); });
    });
    dialog->open();
}

void UsersPage::showClientSettings() {
    m_clientSettings->setRefusal(tr("Asking the brokers for their listeners"));
    models::task::run(
        this,
        [query = m_flow->service()->queryContext()]() mutable {
            return models::access::readBrokerSecurity(query).login;
        },
        [this, user = chosenUser()](const models::access::LoginListener& listener) {
            refresh();
            if (isVisible())
                openClientSettings(listener, user, context(), this);
        },
        models::task::Lane::Blocking);
}

void UsersPage::deleteUsers() {
    QList<models::operations::Change> all;
    const auto selected = m_table->selectedKeys();
    for (const auto& name : selected.isEmpty() ? QStringList{chosenUser().name} : selected) {
        models::client::ScramUpsert everyMechanism;
        everyMechanism.user = name;
        everyMechanism.mechanism = models::client::ScramMechanism::Unknown;
        all.append(models::access::AlterScramUser{everyMechanism});
    }
    m_flow->start(models::changes::makeBatch(all));
}

void UsersPage::refresh() {
    const auto refusal = m_flow->service()->refusal();
    const QString reason = refusal                                      ? shell::whatFailed(*refusal)
                           : m_access->usersState() != PartState::Known ? tr("The cluster's users are not known")
                                                                        : QString();
    const QString none = chosenUser().name.isEmpty() ? tr("Select a user first") : QString();
    const QString notOne = m_table->selectedKeys().size() > 1 ? tr("Select a single user") : none;
    m_add->setRefusal(reason);
    m_password->setRefusal(reason.isEmpty() ? notOne : reason);
    m_delete->setRefusal(reason.isEmpty() ? none : reason);
    m_clientSettings->setRefusal(notOne);
    m_showAcls->setRefusal(notOne);
    m_export->setRefusal(m_users->rowCount() > 0 ? QString() : tr("There is nothing to export"));

    auto* state = m_stack->state();
    if (m_access->usersState() == PartState::Unknown) {
        shell::showNoAnswerYet(state, context().actions(), *m_session,
                               tr("Loading the users of %1").arg(m_session->name()), m_refresh);
        m_stack->showState();
    } else if (showPartState(state, *m_access, Part::Users, m_session->name(), m_refresh)) {
        m_stack->showState();
    } else if (m_users->rowCount() == 0) {
        state->showEmpty(tr("No SCRAM users"),
                         tr("Kafka lists only SCRAM users, not users from certificates, files or other services."),
                         m_add, u"lock"_s);
        m_stack->showState();
    } else {
        m_stack->showContent();
    }
    emit headerChanged();
}

shell::PageHeader UsersPage::header() const {
    shell::PageHeader header{tr("Access")};
    if (const QString note = staleNote(*m_access, Part::Users, *m_session); !note.isEmpty())
        header.pills.append({tr("out of date"), theme::Tone::Warn, note});
    header.tools = m_search;
    header.quiet = {m_password, m_export, m_delete};
    header.actions = header.quiet + QList{m_clientSettings, m_add};
    header.primary = m_stack->showsContent() ? m_add : nullptr; // An empty list has the button in its middle.
    return header;
}

QStringList UsersPage::status() const {
    if (m_access->usersState() != PartState::Known)
        return {};
    if (const QString provider = m_access->providerName(); !provider.isEmpty())
        return {tr("%Ln user(s) at %1", nullptr, m_users->rowCount()).arg(provider)};
    return {tr("%Ln SCRAM user(s)", nullptr, m_users->rowCount())};
}

QWidget* UsersPage::firstFocus() {
    return m_stack->showsContent() ? m_table : nullptr;
}

} // namespace ui::access
