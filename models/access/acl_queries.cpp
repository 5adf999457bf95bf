// `acl list` and `acl check`.
#include "models/access/access_reads.h"
#include "models/access/acl_consequences.h"
#include "models/access/acl_doubts.h"
#include "models/access/acl_options.h"
#include "models/access/broker_security.h"
#include "models/access/sentences.h"
#include "models/access/text.h"
#include "models/access/who_may.h"
#include "models/changes/cluster_reads.h"
#include "models/providers/provider_admin.h"

#include <set>

namespace models::access {

using namespace Qt::StringLiterals;
using client::AclOperation;
using client::AclRule;

namespace {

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

/// Only a pattern needs the names that exist.
QStringList namesOfQuestion(const Evaluator& evaluator, const Question& question, operations::Context& context) {
    const bool isPattern = mayBePattern(question.name);
    return isPattern ? namesAskedAbout(evaluator, question, readKnownNames(context).of(question.resource))
                     : QStringList{question.name};
}

/// The list includes the ACLs for the principal as it was typed, even if they match nobody.
std::set<int> listedRules(const Evaluator& evaluator, const operations::Arguments& arguments,
                          operations::Context& context) {
    const QString typed = arguments.text(u"principal"_s);
    const auto resources = resourcesIn(arguments);
    std::set<int> places;
    for (const auto& [type, name] : resources.isEmpty() ? QList{NamedResource()} : resources) {
        const QStringList names = namesOfQuestion(evaluator, {{}, {}, type, name}, context);
        for (const auto& principal : {principalOf(typed), clientPrincipal(typed)})
            for (const int place : rulesAbout(evaluator, {principal, {}, type, name}, names))
                places.insert(place);
    }
    return places;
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
    for (const int place : listedRules(Evaluator(*rules), arguments, context)) {
        const AclRule& rule = rules->at(place);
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

PlainRow decisionRow(const Evaluator& evaluator, const Access& access, bool isPattern) {
    const auto& [principal, decision, names] = access;
    PlainCell verdict{.text = Text::tr("no ACL allows it"), .state = CellState::Quiet, .json = u"no-acl"_s};
    if (evaluator.settings().superUsers.contains(principal))
        verdict = {.text = Text::tr("allowed as a super user"), .json = u"super-user"_s};
    else if (decision.verdict == Verdict::Allowed)
        verdict = {.text = decision.rule >= 0 ? Text::tr("allowed") : Text::tr("allowed, as no ACL exists"),
                   .json = u"allowed"_s};
    else if (decision.verdict == Verdict::Denied)
        verdict = {.text = Text::tr("denied"), .state = CellState::Error, .json = u"denied"_s};
    PlainRow row{QStringList{principal, nameOf(decision.operation), names.first()}.join(u' '),
                 {nameCell(principal),
                  {nameOf(decision.operation)},
                  verdict,
                  decision.rule >= 0 ? PlainCell{sentenceOf(evaluator.rules()[decision.rule])} : operations::nullCell(),
                  operations::listCell(decision.hostsThatDiffer)}};
    if (isPattern) {
        QStringList texts;
        std::ranges::transform(names, std::back_inserter(texts), askedNameText);
        row.cells.append(operations::listCell(texts));
        row.cells.last().text = changes::someOf(texts);
    }
    return row;
}

Result<Question> questionIn(const operations::Arguments& arguments) {
    const auto resources = resourcesIn(arguments);
    if (resources.size() != 1 || resources.first().name.isEmpty())
        return fail(ErrorCode::Invalid, Text::tr("check access"),
                    Text::tr("name one resource, such as --topic orders"));
    Question question{
        clientPrincipal(arguments.text(u"principal"_s)), {}, resources.first().type, resources.first().name};
    if (const QString host = arguments.text(u"host"_s); !host.isEmpty() && host != kWildcard)
        question.host = TRY(clientAddress(host));
    if (question.resource == client::AclResource::User && question.name != kWildcard)
        question.name = clientPrincipal(question.name);
    for (const auto operation : operationsIn(arguments))
        TRY(checkOperation(operation, question.resource));
    return question;
}

operations::Section decisionsSection(bool isPattern) {
    operations::Section section{u"decisions"_s,
                                Text::tr("Access"),
                                {{{u"principal"_s, Text::tr("Principal")},
                                  {u"operation"_s, Text::tr("Operation")},
                                  {u"verdict"_s, Text::tr("Verdict")},
                                  {u"acl"_s, Text::tr("Deciding ACL")},
                                  {u"exceptFromHosts"_s, Text::tr("Except from")}}}};
    if (isPattern)
        section.table.columns.append({u"names"_s, Text::tr("For")});
    section.emptyText = Text::tr("No ACL allows it.");
    return section;
}

/// Adds what the table does not say. `isYesOrNo` means that the notes already have a sentence for each operation.
void addCaveats(const Evaluator& evaluator, const Question& question, const QStringList& names, bool isYesOrNo,
                const std::optional<QStringList>& superUsers, operations::Answer& answer) {
    const QString caveat = noAclCaveat(evaluator, question.resource, names);
    if (!isYesOrNo && !caveat.isEmpty())
        answer.notes.append(caveat);
    Certainty& certainty = answer.sections.first().certainty;
    if (question.principal.isEmpty() && !superUsers)
        certainty = Certainty::atLeast(Text::tr("the brokers do not report their super users"));
    else if (question.principal.isEmpty() && !caveat.isEmpty())
        certainty = Certainty::atLeast(Text::tr("the brokers may allow everyone where no ACL exists"));
    if (!superUsers && (!isYesOrNo || !answer.ok))
        answer.notes.append(reservation(superUsers));
}

Result<operations::Answer> checkAccess(const operations::Arguments& arguments, operations::Context& context) {
    const Question question = TRY(questionIn(arguments));
    auto asked = operationsIn(arguments);
    const bool isYesOrNo = !asked.isEmpty() && !question.principal.isEmpty();
    if (asked.isEmpty() || asked.contains(AclOperation::All))
        asked = operationsOf(question.resource);
    const auto rules = readAcls(context, {{.name = {}, .principal = question.principal}});
    if (hasNoAuthorizer(rules)) {
        auto section = decisionsSection(false);
        section.emptyText = Text::tr("No ACL decides.");
        return operations::Answer{{section}, {noAuthorizerNote()}};
    }
    if (!rules)
        return std::unexpected(rules.error());
    const auto superUsers = readBrokerSecurity(context).superUsers;
    auto settings = TRY(readAuthorizerSettings(context, *rules));
    settings.superUsers = superUsers.value_or(QStringList());
    const Evaluator evaluator(*rules, settings);
    const QStringList names = namesOfQuestion(evaluator, question, context);
    const bool isPattern = names != QStringList{question.name};

    operations::Answer answer{{decisionsSection(isPattern)}};
    for (const auto operation : std::as_const(asked)) {
        for (const auto& access : accessTo(evaluator, question, names, operation)) {
            answer.sections.first().table.rows.append(decisionRow(evaluator, access, isPattern));
            answer.ok = answer.ok && (!isYesOrNo || access.decision.verdict == Verdict::Allowed);
        }
        if (isYesOrNo && !settings.superUsers.contains(question.principal))
            answer.notes += whetherMay(evaluator, question, names, operation).split(u'\n');
    }
    answer.notes.removeDuplicates();
    if (const GroupNote note = groupNote(evaluator, question);
        asked.contains(AclOperation::Read) && !note.text.isEmpty())
        answer.notes.append(note.text);
    addCaveats(evaluator, question, names, isYesOrNo, superUsers, answer);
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
                     "fails unless that is allowed. Without a principal, it shows who may use the resource. A name "
                     "such as payments.* asks about all names that it matches, now or later."),
        .parameters =
            QList{principalParameter(Text::tr("The principal to check: alice, or User:alice."), false)} +
            resourceParameters(false) +
            QList{operationParameter(Text::tr("The operation to check. By default, each one.")),
                  Parameter{.name = u"host"_s, .help = Text::tr("The IP address from which the client connects.")}},
        .examples = {{u"alice"_s, u"--topic"_s, u"orders"_s, u"--operation"_s, u"Read"_s},
                     {u"--topic"_s, u"orders"_s, u"--operation"_s, u"Write"_s},
                     {u"--topic"_s, u"payments.*"_s, u"--operation"_s, u"Read"_s}},
        .query = checkAccess,
    });
}

} // namespace models::access
