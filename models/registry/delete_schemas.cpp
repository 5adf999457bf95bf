#include "models/registry/delete_schemas.h"

#include "models/base/refusal.h"
#include "models/changes/cluster_reads.h"
#include "models/operations/operation.h"
#include "models/registry/restore_schemas.h"
#include "models/registry/schema_plans.h"
#include "models/registry/text.h"

namespace models::registry {

using namespace Qt::StringLiterals;
using operations::Plan;
using operations::Verified;

namespace {

/// Says which topic uses the subject, as far as its name tells.
void noteTopic(const QString& subject, const operations::Context& context, Plan& plan) {
    const auto metadata = askKafkaBriefly<client::ClusterMetadata>(
        context, [](operations::Context& own) { return changes::metadataOf(own); });
    if (!metadata) {
        plan.warnings.append(Text::tr("Kafka did not answer, so it is not known which topic uses this schema."));
        return;
    }
    const QString topic =
        topicOfSubject(subject, [&](const QString& name) { return changes::topicIn(*metadata, name) != nullptr; });
    plan.warnings.append(
        topic.isEmpty()
            ? Text::tr("The subject is not named after a topic that this login can see, so any topic may use it.")
            : Text::tr("Messages in the topic %1 use this schema.").arg(topic));
}

} // namespace

operations::ChangeType DeleteSchemas::type() {
    return {{{u"DeleteSchemas"_s, Text::tr("Delete schemas")}}, kNeedsRegistry};
}

QJsonObject DeleteSchemas::toJson() const {
    QJsonObject json{{u"kind"_s, u"DeleteSchemas"_s}, {u"subject"_s, subject}, {u"versions"_s, versionsJson(versions)}};
    if (versions.isEmpty())
        json.insert(u"all"_s, true);
    if (permanent)
        json.insert(u"permanent"_s, true);
    return json;
}

Result<DeleteSchemas> DeleteSchemas::fromJson(const QJsonObject& json) {
    DeleteSchemas change{json[u"subject"].toString(), versionsInJson(json[u"versions"]), json[u"permanent"].toBool()};
    if (change.versions.isEmpty() && !json[u"all"].toBool()) // A damaged record must not delete every version.
        return fail(ErrorCode::Corrupt, change.subject, Text::tr("the stored change names no version"));
    return change;
}

QList<QStringList> DeleteSchemas::commands() const {
    QStringList words = QStringList{u"schema"_s, u"delete"_s, subject} + versionTexts(versions);
    if (permanent)
        words << u"--permanent"_s;
    return {words};
}

Result<Plan> DeleteSchemas::plan(operations::Context& context) const {
    const QString what = Text::tr("delete schemas of %1").arg(subject);
    auto* client = TRY(registryOf(context, what));
    const auto all = TRY(versionsOf(*client, subject, true));
    const auto alive = TRY(versionsOf(*client, subject, false));
    DeleteSchemas change = *this;
    if (change.versions.isEmpty())
        change.versions = permanent ? all : alive;
    for (const int version : change.versions)
        if (!(permanent ? all : alive).contains(version))
            return fail(ErrorCode::NotFound, what, Text::tr("there is no version %1").arg(version));
    if (change.versions.isEmpty())
        return fail(ErrorCode::NotFound, what, Text::tr("there is no such subject"));
    const bool whole =
        std::all_of(alive.begin(), alive.end(), [&](int version) { return change.versions.contains(version); });
    const QString level = whole && !alive.isEmpty() ? client->level(subject).value_or(QString()) : QString();
    Plan plan;
    plan.change = change;
    plan.action = permanent ? Text::tr("Permanently delete") : Text::tr("Delete schemas");
    plan.title = permanent ? Text::tr("Permanently delete schemas of %1").arg(subject)
                           : Text::tr("Delete schemas of %1").arg(subject);
    plan.target = plan.subject = subject;
    plan.doneText = (permanent ? Text::tr("Permanently deleted %1, version %2") : Text::tr("Deleted %1, version %2"))
                        .arg(subject, versionsText(change.versions));
    plan.headline = (permanent ? Text::tr("%n version(s) of %1 will be permanently deleted.", nullptr,
                                          static_cast<int>(change.versions.size()))
                               : Text::tr("%n version(s) of %1 will be deleted.", nullptr,
                                          static_cast<int>(change.versions.size())))
                        .arg(subject);
    plan.hasSteps = permanent || change.versions.size() > 1;
    for (const int version : change.versions)
        plan.lines.append({versionText(version), alive.contains(version) ? Text::tr("in use") : Text::tr("deleted"),
                           permanent ? QString() : Text::tr("deleted")});
    noteTopic(subject, context, plan);
    if (permanent) {
        plan.losses.append(Text::tr("Messages that were written with these schemas can no longer be read."));
        plan.safety = operations::Safety::Destructive;
        plan.undoText = Text::tr("Cannot be undone.");
    } else {
        plan.consequences.append(
            Text::tr("Messages that were written with them can still be read. Producers cannot find them any more."));
        plan.safety = operations::Safety::Disruptive;
        plan.undo = RestoreSchemas{subject, change.versions, level};
        plan.undoText = Text::tr("Undo registers the same schemas again as new versions, with the same IDs.");
    }
    QStringList requests;
    for (const int version : change.versions) {
        const QString path = u"/subjects/"_s + subjectPath(subject) + u"/versions/"_s + QString::number(version);
        if (alive.contains(version))
            requests.append(curlCommand(*client, "DELETE", path));
        if (permanent)
            requests.append(curlCommand(*client, "DELETE", path + u"?permanent=true"_s));
    }
    plan.command = requests.join(u'\n');
    plan.expectation = operations::fingerprint(QStringList{u"schemas"_s, subject} + versionTexts(all) +
                                               QStringList{u"alive"_s} + versionTexts(alive));
    return plan;
}

Result<QString> DeleteSchemas::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    auto* client = TRY(registryOf(context, subject));
    const auto alive = TRY(versionsOf(*client, subject, false));
    bool isFirst = true;
    for (const int version : versions) {
        // A registry deletes a version permanently only after it was deleted softly.
        if (permanent && alive.contains(version))
            TRY(asStep(std::exchange(isFirst, false), client->remove(approved, subject, version, false)));
        TRY(asStep(std::exchange(isFirst, false), client->remove(approved, subject, version, permanent)));
    }
    return QString();
}

Result<Verified> DeleteSchemas::verify(const Plan&, operations::Context& context) const {
    auto* client = TRY(registryOf(context, subject));
    const auto there = TRY(versionsOf(*client, subject, permanent));
    const bool gone =
        std::none_of(versions.begin(), versions.end(), [&](int version) { return there.contains(version); });
    return Verified{gone ? Text::tr("%1: deleted version %2").arg(subject, versionsText(versions))
                         : Text::tr("%1 still exists").arg(subject),
                    gone};
}

void declareDeleteSchemas(operations::Registry& registry) {
    registry.addChange<DeleteSchemas>();
    registry.add({
        .id = u"schema delete"_s,
        .title = Text::tr("Delete schemas"),
        .description = Text::tr("Messages that were written with a deleted schema can still be read, and the schema "
                                "can be restored, unless it is deleted permanently."),
        .parameters = {subjectParameter(),
                       versionsParameter(Text::tr("The versions to delete. By default, all of them.")),
                       {.name = u"permanent"_s,
                        .type = operations::Parameter::Type::Flag,
                        .help = Text::tr("Delete them permanently.")}},
        .needs = kNeedsRegistry,
        .examples = {{u"orders-value"_s, u"2"_s}, {u"orders-value"_s, u"--permanent"_s}},
        .change = [](const operations::Arguments& arguments, operations::Context&) -> Result<operations::Change> {
            return DeleteSchemas{arguments.text(u"subject"_s), versionsIn(arguments), arguments.flag(u"permanent"_s)};
        },
    });
}

} // namespace models::registry
