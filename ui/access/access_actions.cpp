// What can be done on the page, and what it says where nothing can be shown.
#include "models/access/acl_csv.h"
#include "models/access/alter_acls.h"
#include "models/base/names.h"
#include "models/changes/change_service.h"
#include "models/session/cluster_session.h"
#include "ui/access/access_page.h"
#include "ui/access/grant_dialog.h"
#include "ui/access/part_states.h"
#include "ui/access/provider_dialogs.h"
#include "ui/access/question_panel.h"
#include "ui/access/rule_dialog.h"
#include "ui/changes/change_flow.h"
#include "ui/changes/operation_form.h"
#include "ui/changes/save_text.h"
#include "ui/shell/error_text.h"
#include "ui/shell/unreachable.h"
#include "ui/widgets/button.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/state_view.h"
#include "ui/widgets/table_view.h"

#include <QTimer>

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
                            .key = QKeySequence(tr("Ctrl+Shift+E")),
                            .context = here,
                            .explanation = tr("Save the listed ACLs as CSV"),
                            .run = [this] { exportRules(); }},
                           this);
    m_import =
        actions.add({.id = QStringLiteral("access.import"),
                     .text = tr("Import ACLs…"),
                     .context = here,
                     .safety = shell::Safety::Changes,
                     .explanation = tr("Add the ACLs of a CSV file"),
                     .run = [this] { changes::openOperationForm(QStringLiteral("acl import"), {}, m_flow, this); }},
                    this);
    m_grant = actions.add({.id = QStringLiteral("access.grant"),
                           .text = tr("Give access…"),
                           .key = QKeySequence(tr("Ctrl+G")),
                           .context = here,
                           .safety = shell::Safety::Changes,
                           .explanation = tr("Let a user read or write a topic, and create its login if needed"),
                           .run = [this] { giveAccess({}); }},
                          this);
    m_copyAuthorizerSettings = widgets::localAction(this, tr("Copy the broker settings"), [this] {
        context().copy(authorizerSettings(), tr("the broker settings"));
    });
    m_add = actions.add({.id = QStringLiteral("access.add"),
                         .text = tr("Add ACL"),
                         .key = QKeySequence(tr("Ctrl+N")),
                         .context = here,
                         .safety = shell::Safety::Changes,
                         .explanation = tr("Allow or deny single operations"),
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
    m_ask = actions.add(
        {.id = QStringLiteral("access.ask"),
         .text = tr("Check this access"),
         .key = QKeySequence(tr("Ctrl+Return")),
         .context = here,
         .explanation = tr("Show what this principal is allowed to do with this resource, and which ACL decides"),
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
                 .explanation = tr("Check what a principal is allowed to do"),
                 .run = [this] { m_question->focusQuestion(); }},
                this);
    actions.add({.id = QStringLiteral("access.filter"),
                 .text = tr("Filter the list"),
                 .context = here,
                 .run = [this] { m_search->setFocus(Qt::ShortcutFocusReason); }},
                this);
    m_refreshAction = actions.add({.id = QStringLiteral("access.refresh"),
                                   .text = tr("Refresh"),
                                   .key = QKeySequence(tr("F5")),
                                   .context = here,
                                   .explanation = tr("Reload the ACLs"),
                                   .run =
                                       [this] {
                                           if (m_session->state() == SessionState::Failed)
                                               m_session->refresh();
                                           m_access->refresh();
                                       }},
                                  this);
}

/// Without a topic, the sentence begins with what "Check access" asks about.
void AccessPage::giveAccess(const QString& topic) {
    using models::client::AclOperation;
    models::access::GrantRequest start{{}, topic};
    if (const auto question = m_question->question(); topic.isEmpty() && question.resource == AclResource::Topic) {
        const bool writes = m_question->operation() == AclOperation::Write;
        start = {question.principal, question.name, !writes, writes};
    }
    auto known = knownNames();
    known.principals += m_ruleIndex.evaluator.principals();
    known.principals.removeAll(models::access::kAnyUser);
    known.principals.removeDuplicates();
    known.principals.sort();
    known.topics.removeIf(models::isInternalTopic);
    auto* dialog = new GrantDialog(start, known, m_flow, context(), this);
    connect(dialog, &GrantDialog::singleAclsRequested, this, [this](const models::access::GrantRequest& request) {
        openRuleDialog({}, {.name = request.topic,
                            .principal = models::access::principalOf(request.user),
                            .operation = request.reads ? AclOperation::Read : AclOperation::Write});
    });
    dialog->open();
}

void AccessPage::openLinkedGrant() {
    if (!m_linkedGrant || !isVisible() || m_access->rulesState() == PartState::Unknown)
        return;
    const QString topic = *std::exchange(m_linkedGrant, std::nullopt);
    if (m_grant->isEnabled() && window()->findChild<GrantDialog*>() == nullptr) // Otherwise the page says why not.
        giveAccess(topic);
}

void AccessPage::editRule(bool fresh) {
    const auto* chosen = chosenRule();
    if (!fresh && !chosen)
        return;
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
    openRuleDialog(fresh ? std::nullopt : std::optional(*chosen), start);
}

void AccessPage::openRuleDialog(const std::optional<AclRule>& edited, const AclRule& start) {
    RuleDialog::Facts facts;
    facts.cluster = m_session->name();
    facts.rules = m_ruleIndex.evaluator.rules();
    facts.known = m_known;
    facts.dialect.hasGlobs = !m_access->providerName().isEmpty();
    facts.principals = m_ruleIndex.evaluator.principals() + m_known.principals;
    facts.principals.removeDuplicates();
    facts.principals.sort();
    auto* dialog = new RuleDialog(facts, edited, start, this);
    connect(dialog, &RuleDialog::requested, this,
            [this, dialog](const models::access::AlterAcls& change) { m_flow->startFrom(dialog, change); });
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

void AccessPage::exportRules() {
    QList<AclRule> listed;
    for (int row = 0; row < m_table->model()->rowCount(); ++row)
        listed.append(m_rules->rowAt(m_table->sourceIndex(m_table->model()->index(row, 0)).row()).rule);
    changes::saveText(this, tr("Export ACLs"), QStringLiteral("acls.csv"), models::access::aclsAsCsv(listed),
                      [this](bool saved, const QString& sentence) {
                          context().notify({sentence, saved ? theme::Tone::Good : theme::Tone::Bad});
                      });
}

void AccessPage::askAboutRule() {
    const auto* chosen = chosenRule();
    if (chosen == nullptr)
        return;
    const AclRule rule = *chosen; // A new question rebuilds the rows.
    const bool isPrefix = rule.pattern == models::client::AclPattern::Prefixed;
    m_question->setQuestion({rule.principal, rule.host == models::access::kWildcard ? QString() : rule.host,
                             rule.resource, isPrefix ? QString(rule.name + u'*') : rule.name});
    m_question->setOperation(rule.operation);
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
        context().go({m_place.cluster,
                      rule->resource == AclResource::Group ? kind : QStringLiteral("messages"),
                      rule->name,
                      {}});
}

void AccessPage::refresh() {
    const QString provider = m_access->providerName(); // An edit of the connection can change it.
    if (!provider.isEmpty() && m_providerAcls == nullptr)
        m_providerAcls = context().actions().add(
            {.id = QStringLiteral("access.providerAcls"),
             .text = tr("Provider's ACLs…"),
             .context = QStringLiteral("access"),
             .explanation = tr("List, add and delete the provider's own ACLs, which grant several operations at once"),
             .run = [this] { openProviderAcls(m_access->providerName(), m_flow, this); }},
            this);
    const auto refusal = m_changes->refusal();
    QString rules = refusal ? shell::whatFailed(*refusal) : QString();
    if (rules.isEmpty() && m_access->rulesState() == PartState::Off)
        rules = tr("The cluster has no authorizer");
    else if (rules.isEmpty() && m_access->rulesState() != PartState::Known)
        rules = tr("The cluster's ACLs are not known");
    const auto* rule = chosenRule();
    const QString none = tr("Select an ACL first");
    const bool strange = rule && models::access::operationsOf(rule->resource).isEmpty();
    // What is selected is what is meant: only deleting is about several.
    const QString notOne = m_table->selectedKeys().size() > 1 ? tr("Select a single ACL") : QString();
    m_grant->setRefusal(rules);
    m_add->setRefusal(rules);
    m_import->setRefusal(rules);
    if (m_providerAcls != nullptr)
        m_providerAcls->setRefusal(provider.isEmpty() ? tr("The connection has no provider") : rules);
    m_edit->setRefusal(!rules.isEmpty() ? rules
                       : !rule          ? none
                       : strange        ? tr("Samsa does not know this resource type")
                                        : notOne);
    m_delete->setRefusal(!rules.isEmpty() ? rules : !rule ? none : QString());
    m_open->setRefusal(!rule ? none
                       : rule->resource != AclResource::Topic && rule->resource != AclResource::Group
                           ? tr("This ACL is not for a topic or group")
                           : notOne);
    m_ask->setRefusal(rule != nullptr ? notOne : none);
    m_aboutOnly->setRefusal(m_question->isBegun() ? QString() : tr("Enter a principal and a resource first"));
    m_export->setRefusal(m_rules->rowCount() > 0 ? QString() : tr("There is nothing to export"));
    refreshStates();
    if (m_linkedGrant) // The window moves the focus after it has opened a page.
        QTimer::singleShot(0, this, &AccessPage::openLinkedGrant);
    emit headerChanged();
}

void AccessPage::refreshStates() {
    const auto& snapshot = m_access->snapshot();
    const QString name = m_session->name();
    const bool asked = m_access->rulesState() != PartState::Unknown || m_access->usersState() != PartState::Unknown;
    if (!asked) {
        shell::showNoAnswerYet(m_whole->state(), context().actions(), *m_session,
                               tr("Loading the ACLs of %1").arg(name), m_refreshAction);
        m_whole->showState();
        return;
    }
    m_whole->showContent();
    const bool rulesKnown = m_access->rulesState() == PartState::Known || (snapshot && !snapshot->rules.isEmpty());
    m_question->setVisible(rulesKnown);
    if (m_access->rulesState() == PartState::Off) {
        QAction* turnOn =
            m_session->config().local ? context().actions().find(QStringLiteral("local.enableAcls")) : nullptr;
        showNoAuthorizer(m_ruleStack->state(), name, turnOn, m_copyAuthorizerSettings);
        m_ruleStack->showState();
    } else if (showPartState(m_ruleStack->state(), *m_access, Part::Rules, name, m_refreshAction)) {
        m_ruleStack->showState();
    } else if (m_rules->rowCount() == 0) {
        m_ruleStack->state()->showEmpty(
            tr("No ACLs yet"),
            tr("Only super users have access, unless the brokers run with allow.everyone.if.no.acl.found=true."),
            m_grant, QStringLiteral("lock"));
        m_ruleStack->showState();
    } else {
        m_ruleStack->showContent();
    }
    m_search->setVisible(m_ruleStack->showsContent());
    m_aboutButton->setVisible(m_ruleStack->showsContent());
    m_stale->setText(staleNote(*m_access, Part::Rules, *m_session));
    m_stale->setVisible(!m_stale->text().isEmpty());
}

} // namespace ui::access
