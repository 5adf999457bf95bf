#include "models/state/add_later_schema.h"

#include "models/registry/delete_schemas.h"
#include "models/registry/schema_plans.h"
#include "models/state/text.h"

namespace models::state {

using namespace Qt::StringLiterals;

operations::ChangeType AddLaterSchema::type() {
    return {{{u"AddLaterSchema"_s, Text::tr("Register schema")}}, registry::kNeedsRegistry};
}

QJsonObject AddLaterSchema::toJson() const {
    QJsonObject json = schema.toJson();
    json.insert(u"kind", u"AddLaterSchema"_s);
    json.insert(u"version", version);
    json.insert(u"history", isHistory);
    return json;
}

Result<AddLaterSchema> AddLaterSchema::fromJson(const QJsonObject& json) {
    return AddLaterSchema{TRY(registry::AddSchema::fromJson(json)), json[u"version"].toInt(),
                          json[u"history"].toBool()};
}

QList<QStringList> AddLaterSchema::commands() const {
    return schema.commands();
}

Result<operations::Plan> AddLaterSchema::plan(operations::Context& context) const {
    const QString& subject = schema.subject;
    auto* client = TRY(registry::registryOf(context, subject));
    const auto all =
        TRY(context.once(u"state/versions:"_s + subject, [&] { return registry::versionsOf(*client, subject, true); }));
    operations::Plan plan;
    plan.title = Text::tr("Register schema for %1").arg(subject);
    plan.action = Text::tr("Register schema");
    plan.doneText = Text::tr("Registered %1, version %2").arg(subject, QString::number(version));
    plan.headline = Text::tr("The schema will become version %2 of %1.").arg(subject, QString::number(version));
    plan.result = {.page = u"schemas"_s, .name = subject, .text = Text::tr("Open schema")};
    plan.target = plan.subject = subject;
    plan.lines.append({registry::versionText(version), {}, schema.schema.type});
    plan.linesOmitTarget = true;
    if (!isHistory) {
        plan.details.append(
            Text::tr("The registry can check its new version only when the earlier steps are applied."));
        plan.safety = operations::Safety::Disruptive;
    } else if (version > 1) {
        plan.consequences.append(
            Text::tr("The versions of a new subject are registered even if they are incompatible."));
    }
    plan.undo = registry::DeleteSchemas{subject, {version}, false};
    plan.undoText = Text::tr("To undo it, delete the version.");
    plan.expectation = operations::fingerprint(QStringList{u"schemas"_s, subject} + registry::versionTexts(all));
    return plan;
}

Result<QString> AddLaterSchema::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    const QString& subject = schema.subject;
    auto* client = TRY(registry::registryOf(context, subject));
    auto added = client->add(approved, subject, schema.schema);
    if (!added && added.error().code == ErrorCode::Refused && isHistory) {
        const QString level = TRY(client->level(subject));
        TRY(client->setLevel(approved, subject, u"NONE"_s));
        added = client->add(approved, subject, schema.schema);
        if (const auto restored = client->setLevel(approved, subject, level); !restored)
            return fail(restored.error().code, subject,
                        Text::tr("its compatibility is still NONE, because it could not be restored: %1")
                            .arg(restored.error().why));
    }
    TRY(added);
    if (const int number = TRY(client->find(subject, schema.schema)); number > 0 && number != version)
        return fail(
            ErrorCode::ChangedMeanwhile, subject,
            Text::tr("the schema became version %1 instead of %2; apply the file again").arg(number).arg(version));
    return QString();
}

Result<operations::Verified> AddLaterSchema::verify(const operations::Plan& plan, operations::Context& context) const {
    return schema.verify(plan, context);
}

void declareAddLaterSchema(operations::Registry& registry) {
    registry.addChange<AddLaterSchema>();
}

} // namespace models::state
