// What can be done on the page, and what it says where nothing can be shown.
#include "models/access/alter_acls.h"
#include "models/access/alter_scram_user.h"
#include "models/changes/batch_change.h"
#include "models/changes/change_service.h"
#include "models/session/cluster_session.h"
#include "ui/access/access_page.h"
#include "ui/access/question_panel.h"
#include "ui/access/rule_dialog.h"
#include "ui/access/user_dialog.h"
#include "ui/changes/change_flow.h"
#include "ui/shell/error_text.h"
#include "ui/shell/unreachable.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/state_view.h"
#include "ui/widgets/table_view.h"

#include <QDateTime>
#include <QLocale>

namespace ui::access {

using models::access::PartState;
using models::client::AclResource;
using models::client::AclRule;
using models::session::SessionState;

void AccessPage::makeActions() {
    auto& actions = context().actions();
    const QString here = QStringLiteral("access");
    m_export = actions.add({.id = QStringLiteral("access.export"),
                            .text = tr("Export"),
                            .key = QKeySequence(tr("Ctrl+E")),
                            .context = here,
                            .explanation = tr("Save the listed rows to a file"),
                            .run = [this] { (m_show->current() == Users ? m_userTable : m_table)->exportRows(); }},
                           this);
    m_add = actions.add({.id = QStringLiteral("access.add"),
                         .text = tr("Add ACL"),
                         .key = QKeySequence(tr("Ctrl+N")),
                         .context = here,
                         .safety = shell::Safety::Changes,
                         .explanation = tr("Allow or deny an operation, or add what a producer or consumer needs"),
                         .run = [this] { editRule(true); }},
                        this);
    m_edit = actions.add({.id = QStringLiteral("access.edit"),
                          .text = tr("Edit ACL"),
                          .key = QKeySequence(tr("F2")),
                          .context = here,
                          .safety = shell::Safety::Changes,
                          .explanation = tr("Replace the selected ACL"),
                          .run = [this] { editRule(false); }},
                         this);
    m_delete = actions.add({.id = QStringLiteral("access.delete"),
                            .text = tr("Delete ACL"),
                            .key = QKeySequence(tr("Shift+Del")),
                            .context = here,
                            .safety = shell::Safety::Destructive,
                            .explanation = tr("The plan shows who gains or loses access"),
                            .run = [this] { deleteRules(); }},
                           this);
    m_ask = actions.add({.id = QStringLiteral("access.ask"),
                         .text = tr("Check this access"),
                         .key = QKeySequence(tr("Ctrl+Return")),
                         .context = here,
                         .explanation = tr("Show what this principal may do there, and which ACL decides"),
                         .run = [this] { askAboutRule(); }},
                        this);
    m_open = actions.add({.id = QStringLiteral("access.open"),
                          .text = tr("Open topic or group"),
                          .key = QKeySequence(tr("Ctrl+O")),
                          .context = here,
                          .explanation = tr("Open the topic or group of the selected ACL"),
                          .run = [this] { openResource(); }},
                         this);
    m_aboutOnly = actions.add({.id = QStringLiteral("access.about"),
                               .text = tr("Related ACLs only"),
                               .key = QKeySequence(tr("Ctrl+I")),
                               .context = here,
                               .explanation = tr("List only ACLs for this principal and resource"),
                               .run =
                                   [this] {
                                       refilter();
                                       refresh();
                                       emit locationChanged();
                                   }},
                              this);
    m_aboutOnly->setCheckable(true);
    actions.add({.id = QStringLiteral("access.question"),
                 .text = tr("Check access"),
                 .key = QKeySequence(tr("Ctrl+F")),
                 .context = here,
                 .explanation = tr("Check what a principal may do"),
                 .run = [this] { m_question->focusQuestion(); }},
                this);
    actions.add({.id = QStringLiteral("access.filter"), .text = tr("Filter the list"), .key = QKeySequence(tr("/")), .context = here,
                    .run = [this] { m_search->setFocus(Qt::ShortcutFocusReason); }},
        this);
    m_refreshAction = actions.add({.id = QStringLiteral("access.refresh"),
                                   .text = tr("Refresh"),
                                   .key = QKeySequence(tr("F5")),
                                   .context = here,
                                   .explanation = tr("Reload ACLs and users"),
                                   .run =
                                       [this] {
                                           if (m_session->state() == SessionState::Failed)
                                               m_session->refresh();
                                           m_access->refresh();
                                       }},
                                  this);
}

void AccessPage::makeUserActions() {
    auto& actions = context().actions();
    const QString here = QStringLiteral("access");
    m_addUser = actions.add({.id = QStringLiteral("access.addUser"),
                             .text = tr("Add user"),
                             .key = QKeySequence(tr("Ctrl+U")),
                             .context = here,
                             .safety = shell::Safety::Changes,
                             .explanation = tr("Create a SCRAM user"),
                             .run = [this] { editUser(true); }},
                            this);
    m_password = actions.add({.id = QStringLiteral("access.password"),
                              .text = tr("Change password"),
                              .key = QKeySequence(tr("Ctrl+Shift+Y")),
                              .context = here,
                              .safety = shell::Safety::Changes,
                              .explanation = tr("Change the selected user's password"),
                              .run = [this] { editUser(false); }},
                             this);
    m_deleteUser = actions.add({.id = QStringLiteral("access.deleteUser"),
                                .text = tr("Delete user"),
                                .key = QKeySequence(tr("Ctrl+Shift+Del")),
                                .context = here,
                                .safety = shell::Safety::Destructive,
                                .explanation = tr("Remove the selected user's SCRAM credentials"),
                                .run =
                                    [this] {
                                        QList<models::operations::Change> users;
                                        const auto selected = m_userTable->selectedKeys();
                                        for (const auto& key :
                                             selected.isEmpty() ? QStringList{m_userTable->currentKey()} : selected) {
                                            const int row = m_users->rowOfKey(key);
                                            if (row < 0)
                                                continue;
                                            models::client::ScramUpsert all;
                                            all.user = m_users->rowAt(row).user.name;
                                            all.mechanism = models::client::ScramMechanism::Unknown;
                                            users.append(models::access::AlterScramUser{all});
                                        }
                                        if (!users.isEmpty())
                                            m_flow->start(models::changes::makeBatch(users));
                                    }},
                               this);
}

void AccessPage::editRule(bool fresh) {
    const auto* chosen = chosenRule();
    if (!fresh && !chosen)
        return;
    RuleDialog::Facts facts;
    facts.cluster = m_session->name();
    facts.rules = m_ruleIndex.evaluator.rules();
    facts.known = m_known;
    facts.principals = m_ruleIndex.evaluator.principals() + m_known.principals;
    facts.principals.removeDuplicates();
    facts.principals.sort();
    AclRule start;
    if (m_question->isAsked()) { // who asks and finds nothing goes on from there
        const auto question = m_question->question();
        start.principal = question.principal;
        start.resource = question.resource;
        start.name = question.name;
        start.operation = m_question->operation();
        if (!question.host.isEmpty())
            start.host = question.host;
    }
    auto* dialog = new RuleDialog(facts, fresh ? std::nullopt : std::optional<AclRule>(*chosen), start, this);
    connect(dialog, &RuleDialog::requested, this,
            [this](const models::access::AlterAcls& change) { m_flow->start(change); });
    dialog->open();
}

void AccessPage::deleteRules() {
    models::access::AlterAcls change;
    for (const auto& key : m_table->selectedKeys())
        if (const int row = m_rules->rowOfKey(key); row >= 0)
            change.remove.append(m_rules->rowAt(row).rule);
    if (change.remove.isEmpty())
        if (const auto* rule = chosenRule())
            change.remove.append(*rule);
    if (!change.remove.isEmpty())
        m_flow->start(change);
}

void AccessPage::askAboutRule() {
    models::access::Question question = m_question->question();
    if (m_show->current() == Users) {
        const auto* user = chosenUser();
        if (!user)
            return;
        question.principal = QStringLiteral("User:") + user->name;
    } else {
        const auto* rule = chosenRule();
        if (!rule)
            return;
        question = {rule->principal, rule->host == models::access::kWildcard ? QString() : rule->host, rule->resource, rule->name};
    }
    m_question->setQuestion(question);
    if (const auto* rule = chosenRule(); rule && m_show->current() != Users)
        m_question->setOperation(rule->operation);
    showRules();
    m_question->focusQuestion();
    emit locationChanged();
}

void AccessPage::openResource() {
    const auto* rule = chosenRule();
    if (!rule)
        return;
    const QString kind = rule->resource == AclResource::Group ? QStringLiteral("groups") : QStringLiteral("topics");
    if (models::access::isWildcard(*rule))
        context().go({m_place.cluster, kind, {}, {}});
    else if (rule->pattern == models::client::AclPattern::Prefixed)
        context().go({m_place.cluster, kind, {}, {{QStringLiteral("filter"), rule->name}}});
    else
        context().go({m_place.cluster, kind, rule->name, {}});
}

void AccessPage::editUser(bool fresh) {
    const auto* user = chosenUser();
    if (!fresh && !user)
        return;
    const auto& snapshot = m_access->snapshot();
    auto* dialog = new UserDialog(m_session->name(), fresh ? models::client::ScramUser{} : *user, snapshot ? snapshot->users : QList<models::client::ScramUser>(), this);
    connect(dialog, &UserDialog::requested, this, [this](const models::client::ScramUpsert& credential) {
        m_flow->start(models::access::AlterScramUser{credential}, true, [this] {
            setShow(Users);
            emit locationChanged();
        });
    });
    dialog->open();
}

void AccessPage::refresh() {
    const auto refusal = m_changes->refusal();
    QString reason = refusal ? shell::whatFailed(*refusal) : QString();
    const bool users = m_show->current() == Users;
    QString rules = reason;
    if (rules.isEmpty() && m_access->rulesState() == PartState::Off)
        rules = tr("The cluster has no authorizer");
    else if (rules.isEmpty() && m_access->rulesState() != PartState::Known)
        rules = tr("The cluster's ACLs are not known");
    const auto* rule = chosenRule();
    const QString none = tr("Select an ACL first");
    const bool strange = rule && models::access::operationsOf(rule->resource).isEmpty();
    // What is selected is what is meant: only deleting is about several.
    const bool several = (users ? m_userTable : m_table)->selectedKeys().size() > 1;
    const QString notOne = !several ? QString() : users ? tr("Select a single user") : tr("Select a single ACL");
    m_add->setRefusal(rules);
    m_edit->setRefusal(!rules.isEmpty() ? rules
                       : users || !rule ? none
                       : strange        ? tr("Samsa does not know this resource type")
                                        : notOne);
    m_delete->setRefusal(!rules.isEmpty() ? rules : users || !rule ? none : QString());
    m_open->setRefusal(users || !rule ? none
                       : rule->resource != AclResource::Topic && rule->resource != AclResource::Group
                           ? tr("This ACL is not for a topic or group")
                           : notOne);
    if (reason.isEmpty() && m_access->usersState() != PartState::Known)
        reason = tr("The cluster's users are not known");
    const QString noUser = tr("Select a user first");
    m_addUser->setRefusal(reason);
    m_password->setRefusal(!reason.isEmpty() ? reason : !users || !chosenUser() ? noUser : notOne);
    m_deleteUser->setRefusal(!reason.isEmpty() ? reason : !users || !chosenUser() ? noUser : QString());
    m_ask->setRefusal((users ? chosenUser() != nullptr : rule != nullptr) ? notOne : users ? noUser : none);
    m_aboutOnly->setRefusal(m_question->isBegun() ? QString() : tr("Enter a principal and a resource first"));
    m_export->setRefusal((users ? m_users->rowCount() : m_rules->rowCount()) > 0 ? QString() : tr("There is nothing to export"));
    refreshStates();
    emit headerChanged();
}

namespace {

QString whatNext(const models::Error& error) {
    // Not the cluster's fault: our own client asks, and does not speak every login.
    if (error.code == models::ErrorCode::Unsupported && error.kafkaCode == 0)
        return AccessPage::tr("Samsa reads ACLs and users only over PLAIN, SCRAM or client certificates. Connect with "
                              "one of these, or use Kafka's tools.");
    return shell::nextStep(error);
}

/// What stands in a list's place where it cannot be shown; false where it can.
bool showState(widgets::StateView* view, PartState state, const std::optional<models::Error>& error, bool haveRows, const QString& cluster, bool users, QAction* again) {
    switch (state) {
    case PartState::Known: return false;
    case PartState::Unknown:
        view->showLoading(users ? AccessPage::tr("Loading the users of %1").arg(cluster)
                                : AccessPage::tr("Loading the ACLs of %1").arg(cluster));
        return true;
    case PartState::Off:
        view->showEmpty(AccessPage::tr("%1 has no authorizer").arg(cluster),
                        AccessPage::tr("Anyone who can connect has full access. To use ACLs, set authorizer.class.name "
                                       "on the brokers, or start a local cluster with “Secure”."),
                        nullptr, QStringLiteral("lock"));
        return true;
    case PartState::NotAllowed:
        view->showFailed(
            users ? AccessPage::tr("You are not allowed to see the users")
                  : AccessPage::tr("You are not allowed to see the ACLs"),
            error ? shell::whatFailed(*error) : QString(),
            users ? AccessPage::tr("This needs the Alter permission on the cluster. Connect as a user who has it.")
                  : AccessPage::tr("This needs the Describe permission on the cluster. Connect as a user who has it."),
            again);
        return true;
    case PartState::Failed:
        if (haveRows)
            return false; // what was known stays, marked with its age
        view->showFailed(users ? AccessPage::tr("Could not load the users") : AccessPage::tr("Could not load the ACLs"),
                         error ? shell::whatFailed(*error) : QString(), error ? whatNext(*error) : QString(), again);
        return true;
    }
    return false;
}

} // namespace

void AccessPage::refreshStates() {
    const auto& snapshot = m_access->snapshot();
    const QString name = m_session->name();
    const bool asked = m_access->rulesState() != PartState::Unknown || m_access->usersState() != PartState::Unknown;
    if (!asked) {
        shell::showNoAnswerYet(m_whole->state(), context().actions(), *m_session,
                               tr("Loading ACLs and users of %1").arg(name), m_refreshAction);
        m_whole->showState();
        return;
    }
    m_whole->showContent();
    const bool rulesKnown = m_access->rulesState() == PartState::Known || (snapshot && !snapshot->rules.isEmpty());
    m_question->setVisible(rulesKnown);
    if (showState(m_ruleStack->state(), m_access->rulesState(), m_access->rulesError(),
                  snapshot && !snapshot->rules.isEmpty(), name, false, m_refreshAction)) {
        m_ruleStack->showState();
    } else if (m_rules->rowCount() == 0) {
        m_ruleStack->state()->showEmpty(
            tr("No ACLs yet"),
            tr("Only super users have access, unless the brokers run with allow.everyone.if.no.acl.found=true."), m_add,
            QStringLiteral("lock"));
        m_ruleStack->showState();
    } else {
        m_ruleStack->showContent();
    }
    if (!m_ruleStack->showsContent())
        m_consequence->hide();
    if (showState(m_userStack->state(), m_access->usersState(), m_access->usersError(), m_users->rowCount() > 0, name,
                  true, m_refreshAction)) {
        m_userStack->showState();
    } else if (m_users->rowCount() == 0) {
        m_userStack->state()->showEmpty(
            tr("No SCRAM users"),
            tr("Kafka lists only SCRAM users, not users from certificates, files or other services."), m_addUser,
            QStringLiteral("lock"));
        m_userStack->showState();
    } else {
        m_userStack->showContent();
    }
    const bool users = m_show->current() == Users;
    const bool listed = (users ? m_userStack : m_ruleStack)->showsContent();
    m_search->setVisible(listed);
    m_aboutButton->setVisible(listed && !users);
    // Nobody is asked while the cluster does not answer: what was known then is of before, too.
    const auto part = users ? m_access->usersState() : m_access->rulesState();
    const bool silent = m_session->state() == SessionState::Stale || m_session->state() == SessionState::Failed;
    const bool stale = snapshot && (part == PartState::Failed || (part == PartState::Known && silent));
    m_stale->setVisible(stale);
    if (stale) {
        const auto then = QDateTime::fromMSecsSinceEpoch(users ? m_access->usersTakenMs() : m_access->rulesTakenMs());
        const bool today = then.date() == QDate::currentDate();
        m_stale->setText(tr("As of %1. Could not refresh: %2")
                             .arg(today ? QLocale().toString(then.time(), QLocale::ShortFormat)
                                        : QLocale().toString(then, QLocale::ShortFormat),
                                  shell::whatFailed(part == PartState::Known
                                                        ? m_session->stateError()
                                                        : *(users ? m_access->usersError() : m_access->rulesError()))));
    }
}

} // namespace ui::access
