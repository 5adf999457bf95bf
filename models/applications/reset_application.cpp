#include "models/applications/reset_application.h"

#include "models/applications/application_tables.h"
#include "models/applications/producer_evidence.h"
#include "models/applications/text.h"
#include "models/base/refusal.h"
#include "models/changes/cluster_reads.h"
#include "models/client/streams_commits.h"
#include "models/groups/recent_commits.h"
#include "models/operations/harm.h"
#include "models/operations/operation.h"
#include "models/session/observer.h"
#include "models/topics/topic_contents.h"
#include "models/topics/topic_plans.h"
#include "models/wire/admin_client.h"

#include <QJsonArray>

namespace models::applications {

using namespace Qt::StringLiterals;
using operations::Plan;

namespace {

/// The group must be readable, or nothing shows that the application has stopped.
Result<void> checkStopped(wire::AdminClient& admin, const QString& id, const QString& what) {
    const auto group = admin.group(id);
    if (!group)
        return group.error().code == ErrorCode::NotFound ? Result<void>() : std::unexpected(group.error());
    if (group->type == u"share")
        return fail(ErrorCode::Refused, what, Text::tr("this is a share group, not a Kafka Streams application"));
    if (!group->members.isEmpty())
        return fail(ErrorCode::Refused, what,
                    Text::tr("its group has %n member(s): stop all instances, and wait until their sessions expire",
                             nullptr, static_cast<int>(group->members.size())));
    return {};
}

/// Returns nothing if the inputs are at their beginning already.
Result<std::optional<Plan>> planRewind(const Application& application, const client::ClusterMetadata& metadata,
                                       operations::Context& context) {
    groups::ResetOffsets reset{.group = application.id};
    for (const auto& name : application.inputs)
        if (const auto* topic = changes::topicIn(metadata, name))
            for (const auto& partition : topic->partitions)
                reset.partitions.append({name, partition.partition});
    if (reset.partitions.isEmpty())
        return std::nullopt;
    auto plan = reset.plan(context);
    if (!plan && plan.error().code == ErrorCode::NothingToDo)
        return std::nullopt;
    return TRY(std::move(plan));
}

/// `guessed` are the topics that only their names mark as the application's.
void describeDeletions(const topics::TopicList& doomed, QStringList guessed, operations::Context& context, Plan& plan) {
    const auto contents = topics::contentsOf(context, doomed);
    FigureSum sum;
    for (const auto* topic : doomed) {
        sum.add(contents.value(topic->name).messages());
        plan.assumptions.append(changes::assumeSameTopic(*topic));
    }
    guessed.removeIf([&contents](const QString& name) {
        const Figure messages = contents.value(name).messages();
        return !contents.contains(name) || (messages.certainty.isExact() && messages.value == 0);
    });
    if (!guessed.isEmpty())
        plan.harms.append({operations::HarmKind::DataLoss,
                           Text::tr("Nothing but the name shows that the application owns %1, so this may delete a "
                                    "topic of your own. Keep a copy (--keep-copy), or confirm each topic (--include).")
                               .arg(changes::someOf(guessed))});
    plan.losses.append(Text::tr("Deletes %n internal topic(s), and with them the application's state.", nullptr,
                                static_cast<int>(doomed.size())));
    plan.lossesWithCopy = plan.losses;
    if (const Figure messages = sum.total(); !messages.certainty.isExact())
        plan.losses.append(Text::tr("Their messages could not be counted, because %1.").arg(messages.certainty.reason));
    else if (messages.value > 0)
        plan.losses.append(topics::deletionSentence(messages.value));
    plan.safety = operations::Safety::Destructive;
    plan.undo = {};
    plan.undoText = Text::tr("Cannot be undone.");
}

void describeSurroundings(const Application& application, const session::Observation& seen, Plan& plan) {
    plan.warnings.append(Text::tr("Local state stays. Before you start the application, delete the folder %1 in the "
                                  "state.dir of every instance, or call KafkaStreams.cleanUp().")
                             .arg(application.id));
    plan.consequences.append(Text::tr("Output topics are not changed, so their consumers get the results again."));
    for (const auto& topic : application.inputs)
        if (application.outputs.contains(topic))
            plan.warnings.append(
                Text::tr("The application also writes to its input %1, so it reads its earlier results again.")
                    .arg(topic));
    if (!seen.groups->completeness.isExact() || seen.brokers->visibility.isLimited())
        plan.warnings.append(Text::tr("Some topics or groups may not be visible. Hidden inputs are not rewound, and "
                                      "hidden internal topics are not deleted."));
}

} // namespace

operations::ChangeType ResetApplication::type() {
    return {{{u"ResetApplication"_s, Text::tr("Reset application")}}, {.kafka = true}};
}

QJsonObject ResetApplication::toJson() const {
    return {{u"kind"_s, u"ResetApplication"_s},
            {u"application"_s, id},
            {u"included"_s, QJsonArray::fromStringList(included)}};
}

Result<ResetApplication> ResetApplication::fromJson(const QJsonObject& json) {
    return ResetApplication{json[u"application"].toString(), json[u"included"].toVariant().toStringList()};
}

QList<QStringList> ResetApplication::commands() const {
    QStringList words{u"application"_s, u"reset"_s, id};
    for (const auto& topic : included)
        words << u"--include"_s << topic;
    return {words};
}

Result<Plan> ResetApplication::plan(operations::Context& context) const {
    const QString what = Text::tr("reset application %1").arg(id);
    if (id.isEmpty())
        return fail(ErrorCode::Invalid, Text::tr("reset application"), Text::tr("an application needs an ID"));
    auto* admin = TRY(context.backend<wire::AdminClient>());
    TRY(checkStopped(*admin, id, what));
    auto* observer = TRY(context.backend<session::Observer>());
    const auto seen = TRY(observer->observeGroups(id));
    if (const auto* group = seen.groups->find(id); group != nullptr && group->error)
        return fail(group->error->code, what, Text::tr("its group could not be read: %1").arg(group->error->why));
    const auto evidence = readProducerEvidence(*admin);
    const auto known = findApplications(*seen.topics, *seen.groups, evidence);
    const auto listed = std::ranges::find(known, id, &Application::id);
    if (listed != known.end() && listed->kind == Kind::Flink)
        return fail(ErrorCode::Refused, what,
                    Text::tr("a Flink job keeps its position in checkpoints: start it without a savepoint instead"));
    const auto application = findStreamsApplication(id, *seen.topics, *seen.groups, evidence);
    if (listed == known.end() && application.internalTopics.isEmpty())
        return fail(ErrorCode::NotFound, what, Text::tr("no Kafka Streams application with this ID was found"));
    for (const auto& name : included)
        if (std::ranges::count(application.internalTopics, name, &InternalTopic::name) == 0)
            return fail(ErrorCode::Invalid, what, Text::tr("%1 is not among its internal topics").arg(name));

    const auto metadata = TRY(changes::metadataOf(context));
    const auto rewindPlan = TRY(planRewind(application, metadata, context));
    Plan plan = rewindPlan.value_or(Plan());
    ResetApplication decided{id, included};
    if (rewindPlan) {
        decided.rewind = *rewindPlan->change.as<groups::ResetOffsets>();
        for (auto& target : decided.rewind->targets) // The group must remain recognizable as an application's.
            target.metadata = client::kStreamsCommitWithoutTime;
    } else {
        groups::warnIfStillCommitting(context, id, plan);
    }

    topics::TopicList doomed;
    QStringList spared;
    for (const auto& topic : application.internalTopics) {
        const auto* state = changes::topicIn(metadata, topic.name);
        if (state == nullptr)
            continue;
        const QString size = changes::sized(*state);
        if (topic.isProven() || included.contains(topic.name)) {
            doomed.append(state);
            decided.deleted.append(topic.name);
            plan.lines.append({topic.name, size, {}, roleText(topic.role)});
            if (!topic.isProven())
                plan.warnings.append(Text::tr("%1 is deleted as you asked, although %2.").arg(topic.name, topic.doubt));
        } else {
            spared.append(topic.name);
            plan.lines.append({topic.name, size, size, Text::tr("left alone, because %1").arg(topic.doubt)});
        }
    }
    if (!rewindPlan && doomed.isEmpty())
        return fail(spared.isEmpty() ? ErrorCode::NothingToDo : ErrorCode::AlreadyExists, what,
                    spared.isEmpty() ? Text::tr("it has no internal topics, and no input to rewind")
                                     : Text::tr("only topics that may belong to another application are left; include "
                                                "those that are its own: %1")
                                           .arg(changes::someOf(spared)));
    if (!spared.isEmpty())
        plan.warnings.append(Text::tr("Left alone, because they may belong to another application: %1. Include those "
                                      "that belong to %2, or it restores its old state from them.")
                                 .arg(changes::someOf(spared), id));
    for (const auto& other : known)
        if (other.id.startsWith(id + u'-') && !other.internalTopics.isEmpty())
            plan.details.append(Text::tr("The topics of the application %1 are not touched.").arg(other.id));
    QStringList guessed = application.knownByName;
    guessed.removeIf([this](const QString& name) { return included.contains(name); });
    if (!doomed.isEmpty())
        describeDeletions(doomed, guessed, context, plan);
    describeSurroundings(application, seen, plan);

    plan.title = Text::tr("Reset application %1").arg(id);
    plan.action = Text::tr("Reset application");
    plan.doneText = Text::tr("Reset the application %1").arg(id);
    plan.headline = doomed.isEmpty() ? Text::tr("%1 will read its input from the beginning.").arg(id)
                                     : Text::tr("%1 will lose its state, and start over.").arg(id);
    plan.result = {.page = u"applications"_s, .name = id, .text = Text::tr("Open application")};
    plan.target = plan.subject = id;
    plan.hasSteps = doomed.size() + (rewindPlan ? 1 : 0) > 1;
    plan.command.clear(); // Kafka's own tool would also delete the topics of other applications.
    plan.expectation = operations::fingerprint(QStringList{u"application"_s, id, plan.expectation} + decided.deleted);
    plan.change = std::move(decided);
    return plan;
}

Result<QString> ResetApplication::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    // The offsets go first, because Kafka refuses them if an instance has started meanwhile.
    if (rewind)
        TRY(rewind->apply(approved, context));
    for (qsizetype i = 0; i < deleted.size(); ++i) {
        const auto done = admin->deleteTopic(approved, deleted[i]);
        if (!done && done.error().code != ErrorCode::NotFound && i == 0 && !rewind)
            TRY(asStep(true, done));
        if (!done && done.error().code != ErrorCode::NotFound)
            return fail(done.error().code, id,
                        Text::tr("%1 of %2 topics were deleted, and then %3 failed: %4. Reset the application again "
                                 "before you start it")
                            .arg(QString::number(i), QString::number(deleted.size()), deleted[i], done.error().why),
                        done.error().kafkaCode);
    }
    return QString();
}

Result<operations::Verified> ResetApplication::verify(const Plan& plan, operations::Context& context) const {
    if (rewind)
        if (auto offsets = TRY(rewind->verify(plan, context)); !offsets.seen || deleted.isEmpty())
            return offsets;
    const auto metadata = TRY(changes::metadataOf(context));
    for (const auto& name : deleted)
        if (const auto* topic = changes::topicIn(metadata, name); topic != nullptr && !topic->partitions.isEmpty())
            return operations::Verified{Text::tr("%1 is still listed").arg(name), false};
    return operations::Verified{Text::tr("%n internal topic(s) deleted", nullptr, static_cast<int>(deleted.size())),
                                true};
}

void declareResetApplication(operations::Registry& registry) {
    using Names = operations::Parameter::Names;
    registry.addChange<ResetApplication>();
    registry.add(
        {.id = u"application reset"_s,
         .title = Text::tr("Make a Kafka Streams application start over"),
         .description = Text::tr("Rewinds its inputs and deletes its internal topics. A topic that could belong to "
                                 "another application is left alone. All instances must be stopped, and their local "
                                 "state stays."),
         .parameters = {{.name = u"application"_s,
                         .help = Text::tr("The application.id."),
                         .positional = true,
                         .required = true,
                         .completion = Names::Groups},
                        {.name = u"include"_s,
                         .help = Text::tr("Also delete this topic, which the plan would leave alone."),
                         .repeated = true,
                         .completion = Names::Topics}},
         .examples = {{u"shop"_s}, {u"shop"_s, u"--include"_s, u"shop-by-region-changelog"_s}},
         .change = [](const operations::Arguments& arguments, operations::Context&) -> Result<operations::Change> {
             return ResetApplication{arguments.text(u"application"_s), arguments.texts(u"include"_s)};
         }});
}

} // namespace models::applications
