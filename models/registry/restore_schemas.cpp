#include "models/registry/restore_schemas.h"

#include "models/base/refusal.h"
#include "models/operations/operation.h"
#include "models/registry/delete_schemas.h"
#include "models/registry/schema_plans.h"
#include "models/registry/text.h"

namespace models::registry {

using namespace Qt::StringLiterals;
using operations::Plan;
using operations::Verified;

namespace {

Result<operations::Change> makeRestoreSchemas(const operations::Arguments& arguments, operations::Context& context) {
    RestoreSchemas change{arguments.text(u"subject"_s), versionsIn(arguments), arguments.text(u"compatibility"_s)};
    if (change.versions.isEmpty()) {
        auto* client = TRY(registryOf(context, Text::tr("restore schemas of %1").arg(change.subject)));
        const auto alive = TRY(versionsOf(*client, change.subject, false));
        change.versions = TRY(versionsOf(*client, change.subject, true));
        change.versions.removeIf([&alive](int version) { return alive.contains(version); });
    }
    return change;
}

} // namespace

operations::ChangeType RestoreSchemas::type() {
    return {{{u"RestoreSchemas"_s, Text::tr("Restore schemas")}}, kNeedsRegistry};
}

QJsonObject RestoreSchemas::toJson() const {
    return {{u"kind"_s, u"RestoreSchemas"_s},
            {u"subject"_s, subject},
            {u"versions"_s, versionsJson(versions)},
            {u"level"_s, level}};
}

Result<RestoreSchemas> RestoreSchemas::fromJson(const QJsonObject& json) {
    return RestoreSchemas{json[u"subject"].toString(), versionsInJson(json[u"versions"]), json[u"level"].toString()};
}

QList<QStringList> RestoreSchemas::commands() const {
    QStringList words = QStringList{u"schema"_s, u"restore"_s, subject} + versionTexts(versions);
    if (!level.isEmpty())
        words << u"--compatibility"_s << level;
    return {words};
}

Result<Plan> RestoreSchemas::plan(operations::Context& context) const {
    const QString what = Text::tr("restore schemas of %1").arg(subject);
    auto* client = TRY(registryOf(context, what));
    const auto all = TRY(versionsOf(*client, subject, true));
    const auto alive = TRY(versionsOf(*client, subject, false));
    if (versions.isEmpty())
        return fail(ErrorCode::NotFound, what,
                    all.isEmpty() ? Text::tr("there is no such subject") : Text::tr("none of its versions is deleted"));
    Plan plan;
    plan.title = Text::tr("Restore schemas of %1").arg(subject);
    plan.action = Text::tr("Restore schemas");
    plan.target = plan.subject = subject;
    QList<int> restored;
    int next = all.isEmpty() ? 1 : all.last() + 1;
    for (const int version : versions) {
        if (!all.contains(version))
            return fail(ErrorCode::NotFound, what,
                        Text::tr("version %1 does not exist, or was permanently deleted").arg(version));
        if (alive.contains(version))
            return fail(versions.size() == 1 && level.isEmpty() ? ErrorCode::NothingToDo : ErrorCode::AlreadyExists,
                        what, Text::tr("version %1 is not deleted").arg(version));
        plan.lines.append({versionText(version), Text::tr("deleted"), Text::tr("restored as version %1").arg(next)});
        restored.append(next++);
    }
    if (!level.isEmpty())
        plan.lines.append({Text::tr("compatibility"), client->level(subject).value_or(QString()), level});
    plan.consequences.append(Text::tr("The same schemas are registered again with their previous IDs."));
    plan.doneText = Text::tr("Restored %1 as version %2").arg(subject, versionsText(restored));
    plan.headline =
        Text::tr("%n deleted version(s) of %1 will be restored.", nullptr, static_cast<int>(versions.size()))
            .arg(subject);
    plan.result = {.page = u"schemas"_s, .name = subject, .text = Text::tr("Open schema")};
    plan.hasSteps = versions.size() > 1 || !level.isEmpty();
    plan.undo = DeleteSchemas{subject, restored, false};
    plan.undoText = Text::tr("Undo deletes them again.");
    plan.expectation = operations::fingerprint(QStringList{u"schemas"_s, subject} + versionTexts(all) +
                                               QStringList{u"alive"_s} + versionTexts(alive));
    return plan;
}

Result<QString> RestoreSchemas::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    auto* client = TRY(registryOf(context, subject));
    if (!level.isEmpty())
        TRY(asStep(true, client->setLevel(approved, subject, level)));
    for (const int version : versions) {
        const auto stored = TRY(client->version(subject, version, true));
        TRY(asStep(level.isEmpty() && version == versions.first(), client->add(approved, subject, stored.schema)));
    }
    return QString();
}

Result<Verified> RestoreSchemas::verify(const Plan&, operations::Context& context) const {
    auto* client = TRY(registryOf(context, subject));
    const auto alive = TRY(versionsOf(*client, subject, false));
    return Verified{Text::tr("%1 has version %2").arg(subject, versionsText(alive)), alive.size() >= versions.size()};
}

void declareRestoreSchemas(operations::Registry& registry) {
    registry.addChange<RestoreSchemas>();
    registry.add({
        .id = u"schema restore"_s,
        .title = Text::tr("Restore deleted schemas"),
        .description = Text::tr("Registers them again as new versions. They keep their IDs."),
        .parameters = {subjectParameter(),
                       versionsParameter(Text::tr("The versions to restore. By default, all deleted ones.")),
                       {.name = u"compatibility"_s,
                        .help = Text::tr("Set the subject's compatibility level first."),
                        .choices = kLevels}},
        .needs = kNeedsRegistry,
        .examples = {{u"refunds-value"_s}},
        .change = makeRestoreSchemas,
    });
}

} // namespace models::registry
