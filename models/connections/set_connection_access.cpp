#include "models/connections/set_connection_access.h"

#include "models/connections/connection_operations.h"
#include "models/connections/connection_settings.h"
#include "models/connections/stored_connections.h"
#include "models/connections/text.h"

namespace models::connections {

using namespace Qt::StringLiterals;

namespace {

Result<operations::Change> accessToSet(const operations::Arguments& arguments, const operations::Context& context) {
    const auto profiles = TRY(savedConnections(context));
    const auto profile = TRY(findConnection(profiles, arguments.text(u"name"_s)));
    const bool confirmed = TRY(isConfirmed(arguments, profile));
    const auto access = accessNamed(arguments.text(u"access"_s));
    if (!access)
        return fail(ErrorCode::Invalid, u"ACCESS"_s, Text::tr("choose production, read-only or writable"));
    return operations::Change(SetConnectionAccess{profile.id, *access, commandNameOf(profiles, profile), confirmed});
}

} // namespace

operations::ChangeType SetConnectionAccess::type() {
    return {.kinds = {{u"SetConnectionAccess"_s, Text::tr("Change connection access")}}, .needs = {}};
}

Result<SetConnectionAccess> SetConnectionAccess::fromJson(const QJsonObject& json) {
    const auto access = accessNamed(json[u"access"].toString());
    if (!access || json[u"id"].toString().isEmpty())
        return fail(ErrorCode::Corrupt, u"SetConnectionAccess"_s, Text::tr("the stored change is incomplete"));
    return SetConnectionAccess{json[u"id"].toString(), *access, json[u"name"].toString()};
}

QJsonObject SetConnectionAccess::toJson() const {
    return {{u"kind"_s, u"SetConnectionAccess"_s}, {u"id"_s, id}, {u"name"_s, name}, {u"access"_s, accessName(access)}};
}

QList<QStringList> SetConnectionAccess::commands() const {
    QStringList words{u"connection"_s, u"set-access"_s, name, accessName(access)};
    if (confirmed)
        words << u"--confirm"_s << name;
    return {words};
}

Result<operations::Plan> SetConnectionAccess::plan(operations::Context& context) const {
    const auto profiles = TRY(savedConnections(context));
    const auto profile = TRY(findConnection(profiles, id));
    if (profile.access() == access)
        return fail(ErrorCode::NothingToDo, profile.name, Text::tr("it is already marked %1").arg(accessText(access)));
    const bool weakens = access < profile.access();
    if (weakens && !confirmed)
        return std::unexpected(confirmationNeeded(profile));

    const QString commandName = commandNameOf(profiles, profile);
    operations::Plan plan;
    plan.change = SetConnectionAccess{id, access, commandName, weakens};
    plan.title = Text::tr("Mark the connection %1 as %2").arg(profile.name, accessText(access));
    plan.action = Text::tr("Change access");
    plan.doneText = Text::tr("Marked the connection %1 as %2").arg(profile.name, accessText(access));
    plan.headline = Text::tr("The connection %1 will be marked as %2.").arg(profile.name, accessText(access));
    plan.target = plan.subject = profile.name;
    plan.lines.append({Text::tr("access"), accessText(profile.access()), accessText(access)});
    plan.expectation = operations::fingerprint({u"connection access"_s, id, accessName(profile.access())});
    if (weakens) {
        plan.safety = operations::Safety::Destructive;
        plan.warnings.append(
            access == Access::Writable
                ? Text::tr("This connection no longer locks its cluster.")
                : Text::tr("The cluster stays locked, but this connection no longer makes it production."));
        plan.undo = SetConnectionAccess{id, profile.access(), commandName};
        plan.undoText = Text::tr("Mark it as %1 again.").arg(accessText(profile.access()));
    } else {
        plan.consequences.append(Text::tr("Changes to its cluster are refused until it is unlocked by this name."));
        plan.undoText = Text::tr("Cannot be undone, because that would lift a lock. You can change the access again.");
    }
    return plan;
}

Result<QString> SetConnectionAccess::apply(const client::ApprovedPlan&, operations::Context& context) const {
    auto* database = TRY(context.backend<store::Database>());
    TRY(storeAccess(*database, id, access).result());
    return QString();
}

Result<operations::Verified> SetConnectionAccess::verify(const operations::Plan&, operations::Context& context) const {
    const auto profiles = TRY(savedConnections(context));
    const auto saved = TRY(findConnection(profiles, id));
    return operations::Verified{accessText(saved.access()), saved.access() == access};
}

void declareSetConnectionAccess(operations::Registry& registry) {
    registry.addChange<SetConnectionAccess>();
    registry.add({.id = u"connection set-access"_s,
                  .title = Text::tr("Mark a connection as production, read-only or writable"),
                  .parameters = {connectionParameter(),
                                 {.name = u"access"_s,
                                  .help = Text::tr("Production and read-only connections lock their cluster."),
                                  .positional = true,
                                  .required = true,
                                  .choices = {u"production"_s, u"read-only"_s, u"writable"_s}},
                                 confirmParameter()},
                  .needs = {},
                  .examples = {{u"staging"_s, u"read-only"_s}, {u"prod"_s, u"writable"_s, u"--confirm"_s, u"prod"_s}},
                  .change = accessToSet,
                  .forAssistants = false});
}

} // namespace models::connections
