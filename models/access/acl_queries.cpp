// `acl list` and `acl check`.
#include "models/access/access_reads.h"
#include "models/access/acl_doubts.h"
#include "models/access/acl_options.h"
#include "models/access/broker_security.h"
#include "models/access/sentences.h"
#include "models/access/text.h"
#include "models/providers/provider_admin.h"
#include "models/wire/access_client.h"

namespace models::access {

using namespace Qt::StringLiterals;
using client::AclOperation;
using client::AclRule;

namespace {

bool hasNoAuthorizer(const Result<QList<AclRule>>& rules) {
    return !rules && rules.error().kafkaCode == wire::kSecurityDisabled;
}

QString noAuthorizerNote() {
    return Text::tr("The cluster has no authorizer, so everyone may do everything.");
}

/// Adds the provider's own ACLs, all of them, because their wildcards cannot be filtered like Kafka's.
Result<void> addSimpleAcls(operations::Context& context, operations::Answer& answer) {
    auto& provider = providers::providerOf(context);
    if (provider.name().isEmpty())
        return {};
    operations::Section section{
        u"providerAcls"_s,
        Text::tr("%1's own ACLs").arg(provider.name()),
        {{{u"user"_s, Text::tr("User")}, {u"topic"_s, Text::tr("Topic")}, {u"grant"_s, Text::tr("Grant")}}}};
    section.emptyText = Text::tr("There are none.");
    const auto stored = TRY(provider.storedAcls(context));
    for (const auto& acl : stored.simple)
        section.table.rows.append({QString::number(section.table.rows.size()),
                                   {nameCell(acl.user), nameCell(acl.topic), nameCell(acl.permission)}});
    if (!stored.simple.isEmpty())
        answer.notes.append(Text::tr("The first list includes what %1's own ACLs grant.").arg(provider.name()));
    answer.sections.append(section);
    return {};
}

Result<operations::Answer> listAcls(const operations::Arguments& arguments, operations::Context& context) {
    operations::Section section{u"acls"_s,
                                Text::tr("ACLs"),
                                {{{u"principal"_s, Text::tr("Principal")},
                                  {u"permission"_s, Text::tr("Permission")},
                                  {u"operation"_s, Text::tr("Operation")},
                                  {u"resourceType"_s, Text::tr("Resource")},
                                  {u"name"_s, Text::tr("Name")},
                                  {u"pattern"_s, Text::tr("Pattern")},
                                  {u"host"_s, Text::tr("Host")}}}};
    section.emptyText = Text::tr("No ACL was found.");
    const auto rules = readAcls(context);
    if (hasNoAuthorizer(rules))
        return operations::Answer{{section}, {noAuthorizerNote()}};
    if (!rules)
        return std::unexpected(rules.error());
    const QString principal = principalOf(arguments.text(u"principal"_s));
    const auto resources = resourcesIn(arguments);
    for (const auto& rule : *rules) {
        if (!principal.isEmpty() && rule.principal != principal &&
            !(rule.principal == kAnyUser && principal.startsWith(u"User:")))
            continue;
        if (!resources.isEmpty() && std::ranges::none_of(resources, [&rule](const NamedResource& each) {
                return covers(rule, each.type, each.name);
            }))
            continue;
        const bool deny = rule.permission == client::AclPermission::Deny;
        const bool prefixed = rule.pattern == client::AclPattern::Prefixed;
        section.table.rows.append({sentenceOf(rule),
                                   {nameCell(rule.principal),
                                    {.text = deny ? Text::tr("Deny") : Text::tr("Allow"),
                                     .state = deny ? CellState::Warning : CellState::Normal,
                                     .json = deny ? u"deny"_s : u"allow"_s},
                                    {nameOf(rule.operation)},
                                    {nameOf(rule.resource)},
                                    nameCell(rule.name),
                                    {.text = prefixed ? Text::tr("prefix") : Text::tr("exact"),
                                     .json = prefixed ? u"prefixed"_s : u"literal"_s},
                                    nameCell(rule.host)}});
    }
    operations::Answer answer{{section}};
    TRY(addSimpleAcls(context, answer));
    return answer;
}

PlainRow decisionRow(const Evaluator& evaluator, const QString& principal, const Decision& decision, bool superUser) {
    PlainCell verdict{.text = Text::tr("no ACL allows it"), .state = CellState::Quiet, .json = u"no-acl"_s};
    if (superUser)
        verdict = {.text = Text::tr("allowed as a super user"), .json = u"super-user"_s};
    else if (decision.verdict == Verdict::Allowed)
        verdict = {.text = Text::tr("allowed"), .json = u"allowed"_s};
    else if (decision.verdict == Verdict::Denied)
        verdict = {.text = Text::tr("denied"), .state = CellState::Error, .json = u"denied"_s};
    const bool decided = !superUser && decision.rule >= 0;
    return {principal + u' ' + nameOf(decision.operation),
            {nameCell(principal),
             {nameOf(decision.operation)},
             verdict,
             decided ? PlainCell{sentenceOf(evaluator.rules()[decision.rule])} : operations::nullCell(),
             operations::listCell(superUser ? QStringList() : decision.hostsThatDiffer)}};
}

Result<operations::Answer> checkAccess(const operations::Arguments& arguments, operations::Context& context) {
    const auto resources = resourcesIn(arguments);
    if (resources.size() != 1 || resources.first().name.isEmpty())
        return fail(ErrorCode::Invalid, Text::tr("check access"),
                    Text::tr("name one resource, such as --topic orders"));
    Question question{principalOf(arguments.text(u"principal"_s)), arguments.text(u"host"_s), resources.first().type,
                      resources.first().name};
    auto asked = operationsIn(arguments);
    for (const auto operation : std::as_const(asked))
        TRY(checkOperation(operation, question.resource));
    const bool yesOrNo = !asked.isEmpty() && !question.principal.isEmpty();
    if (asked.isEmpty() || asked.contains(AclOperation::All))
        asked = operationsOf(question.resource);

    operations::Section section{u"decisions"_s,
                                Text::tr("Access"),
                                {{{u"principal"_s, Text::tr("Principal")},
                                  {u"operation"_s, Text::tr("Operation")},
                                  {u"verdict"_s, Text::tr("Verdict")},
                                  {u"acl"_s, Text::tr("Deciding ACL")},
                                  {u"exceptFromHosts"_s, Text::tr("Except from")}}}};
    const auto rules = readAcls(context, {{.name = {}, .principal = question.principal}});
    if (hasNoAuthorizer(rules)) {
        section.emptyText = Text::tr("No ACL decides.");
        return operations::Answer{{section}, {noAuthorizerNote()}};
    }
    if (!rules)
        return std::unexpected(rules.error());
    section.emptyText = Text::tr("No ACL allows it.");
    const Evaluator evaluator(*rules);
    const auto superUsers = readBrokerSecurity(context).superUsers;
    const bool everyone = question.principal.isEmpty();
    QStringList principals{question.principal};
    if (everyone)
        principals = principalsAbout(evaluator, question) + superUsers.value_or(QStringList());
    principals.removeDuplicates();

    operations::Answer answer;
    for (const auto operation : std::as_const(asked))
        for (const auto& principal : std::as_const(principals)) {
            question.principal = principal;
            const Decision decision = evaluator.decide(question, operation);
            const bool superUser = superUsers && superUsers->contains(principal);
            if (everyone && !superUser && decision.verdict == Verdict::NoRule && decision.hostsThatDiffer.isEmpty())
                continue;
            section.table.rows.append(decisionRow(evaluator, principal, decision, superUser));
            if (yesOrNo && !superUser) {
                answer.notes.append(sentenceFor(evaluator, question, decision));
                answer.ok = answer.ok && decision.verdict == Verdict::Allowed;
            }
        }
    if (!everyone && asked.contains(AclOperation::Read) && !(superUsers && superUsers->contains(question.principal)))
        if (const GroupNote note = groupNote(evaluator, question); !note.text.isEmpty())
            answer.notes.append(note.text);
    const bool unwritten = evaluator.nothingWritten(question.resource, question.name);
    if (!yesOrNo && unwritten)
        answer.notes.append(Text::tr("No ACL exists for it, so everyone is allowed if the brokers run with "
                                     "allow.everyone.if.no.acl.found=true."));
    if (everyone && !superUsers)
        section.certainty = Certainty::atLeast(Text::tr("the brokers do not report their super users"));
    else if (everyone && unwritten)
        section.certainty = Certainty::atLeast(Text::tr("the brokers may allow everyone where no ACL exists"));
    if (!superUsers && (!yesOrNo || !answer.ok))
        answer.notes.append(reservation(superUsers));
    answer.sections.append(section);
    return answer;
}

} // namespace

void declareAclQueries(operations::Registry& registry) {
    using operations::Parameter;
    registry.add({
        .id = u"acl list"_s,
        .title = Text::tr("List ACLs"),
        .description = Text::tr("With a principal or a resource, it lists the ACLs that apply to it, including those "
                                "for everyone, for all names and for prefixes."),
        .parameters = QList{principalParameter(Text::tr("List only the ACLs for this principal."), false)} +
                      resourceParameters(true),
        .examples = {{}, {u"alice"_s}, {u"--topic"_s, u"orders"_s}},
        .query = listAcls,
    });
    registry.add({
        .id = u"acl check"_s,
        .title = Text::tr("Check who may do what"),
        .description =
            Text::tr("With a principal, it shows which ACL decides each operation on a resource; with --operation too, "
                     "the check "
                     "fails unless that is allowed. Without a principal, it shows who may use the resource."),
        .parameters =
            QList{principalParameter(Text::tr("The principal to check: alice, or User:alice."), false)} +
            resourceParameters(false) +
            QList{operationParameter(Text::tr("The operation to check. By default, each one.")),
                  Parameter{.name = u"host"_s, .help = Text::tr("The IP address from which the client connects.")}},
        .examples = {{u"alice"_s, u"--topic"_s, u"orders"_s, u"--operation"_s, u"Read"_s},
                     {u"--topic"_s, u"orders"_s, u"--operation"_s, u"Write"_s}},
        .query = checkAccess,
    });
}

} // namespace models::access
