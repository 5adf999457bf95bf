#include "models/registry/set_compatibility.h"

#include "models/operations/operation.h"
#include "models/registry/schema_plans.h"
#include "models/registry/text.h"

#include <QJsonDocument>

namespace models::registry {

using namespace Qt::StringLiterals;
using operations::Plan;
using operations::Verified;

operations::ChangeType SetCompatibility::type() {
    return {{{u"SetCompatibility"_s, Text::tr("Set compatibility")}}, kNeedsRegistry};
}

QJsonObject SetCompatibility::toJson() const {
    return {{u"kind"_s, u"SetCompatibility"_s}, {u"subject"_s, subject}, {u"level"_s, level}};
}

Result<SetCompatibility> SetCompatibility::fromJson(const QJsonObject& json) {
    return SetCompatibility{json[u"subject"].toString(), json[u"level"].toString()};
}

QList<QStringList> SetCompatibility::commands() const {
    const QStringList words{u"schema"_s, u"set-compatibility"_s, level.isEmpty() ? u"DEFAULT"_s : level};
    return {words + (subject.isEmpty() ? QStringList{u"--global"_s} : QStringList{u"--subject"_s, subject})};
}

Result<Plan> SetCompatibility::plan(operations::Context& context) const {
    const QString of = subject.isEmpty() ? Text::tr("all subjects") : subject;
    const QString what = Text::tr("compatibility of %1").arg(of);
    auto* client = TRY(registryOf(context, what));
    const auto before = TRY(client->level(subject));
    if (before == level)
        return fail(ErrorCode::NothingToDo, what,
                    level.isEmpty() ? Text::tr("it has no level of its own") : Text::tr("it is already %1").arg(level));
    const QString all = subject.isEmpty() ? QString() : client->level({}).value_or(QString());
    const auto shown = [&](const QString& value) {
        if (!value.isEmpty())
            return value;
        return all.isEmpty() ? Text::tr("the registry's default") : Text::tr("%1 (global level)").arg(all);
    };
    Plan plan;
    plan.title = Text::tr("Set compatibility of %1").arg(of);
    plan.action = Text::tr("Set compatibility");
    plan.target = of;
    plan.subject = subject;
    plan.doneText = Text::tr("Set the compatibility of %1 to %2").arg(of, shown(level));
    plan.headline = Text::tr("The compatibility of %1 will be %2.").arg(of, shown(level));
    if (!subject.isEmpty())
        plan.result = {.page = u"schemas"_s, .name = subject, .text = Text::tr("Open schema")};
    plan.lines.append({Text::tr("compatibility"), shown(before), shown(level)});
    plan.consequences.append(
        level == u"NONE"
            ? Text::tr("Any schema will be accepted, even one that cannot read existing messages.")
            : Text::tr("New versions are checked against this level. Existing versions are not affected."));
    plan.safety = subject.isEmpty() || level == u"NONE" ? operations::Safety::Disruptive : operations::Safety::Safe;
    plan.undo = SetCompatibility{subject, before};
    plan.undoText = Text::tr("Undo restores the previous level.");
    const QString path = subject.isEmpty() ? u"/config"_s : u"/config/"_s + subjectPath(subject);
    plan.command =
        level.isEmpty()
            ? curlCommand(*client, "DELETE", path)
            : curlCommand(*client, "PUT", path,
                          QJsonDocument(QJsonObject{{u"compatibility"_s, level}}).toJson(QJsonDocument::Compact));
    plan.expectation = operations::fingerprint({u"compatibility"_s, subject, before});
    return plan;
}

Result<QString> SetCompatibility::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    auto* client = TRY(registryOf(context, subject));
    TRY(client->setLevel(approved, subject, level));
    return QString();
}

Result<Verified> SetCompatibility::verify(const Plan&, operations::Context& context) const {
    auto* client = TRY(registryOf(context, subject));
    const auto now = TRY(client->level(subject));
    // The registry always reports a global level, even after it was reset.
    return Verified{now.isEmpty() ? Text::tr("%1 uses the global level").arg(subject) : now,
                    now == level || (subject.isEmpty() && level.isEmpty())};
}

void declareSetCompatibility(operations::Registry& registry) {
    registry.addChange<SetCompatibility>();
    registry.add({
        .id = u"schema set-compatibility"_s,
        .title = Text::tr("Set the compatibility level"),
        .description = Text::tr("The level says which earlier versions a new version must be compatible with."),
        .parameters = {{.name = u"level"_s,
                        .help = Text::tr("The new level. With DEFAULT, a subject follows the global level."),
                        .positional = true,
                        .required = true,
                        .choices = kLevels + QStringList{u"DEFAULT"_s}},
                       {.name = u"subject"_s,
                        .help = Text::tr("The subject whose level is set."),
                        .completion = operations::Parameter::Names::Subjects},
                       {.name = u"global"_s,
                        .type = operations::Parameter::Type::Flag,
                        .help = Text::tr("Set the level of all subjects that have none of their own.")}},
        .needs = kNeedsRegistry,
        .examples = {{u"FULL"_s, u"--subject"_s, u"orders-value"_s}, {u"BACKWARD_TRANSITIVE"_s, u"--global"_s}},
        .change = [](const operations::Arguments& arguments, operations::Context&) -> Result<operations::Change> {
            const QString subject = arguments.text(u"subject"_s);
            const QString level = arguments.text(u"level"_s);
            if (subject.isEmpty() != arguments.flag(u"global"_s))
                return fail(ErrorCode::Invalid, Text::tr("set compatibility"),
                            Text::tr("choose either --subject or --global"));
            return SetCompatibility{subject, level == u"DEFAULT" ? QString() : level};
        },
    });
}

} // namespace models::registry
