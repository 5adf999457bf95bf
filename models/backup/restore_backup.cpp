// The change `backup restore`: its plan, and its command.
#include "models/access/access_reads.h"
#include "models/access/names.h"
#include "models/backup/originals.h"
#include "models/backup/restore.h"
#include "models/backup/text.h"
#include "models/base/format.h"
#include "models/changes/affected.h"
#include "models/changes/cluster_reads.h"
#include "models/changes/masked_messages.h"
#include "models/client/registry_settings.h"
#include "models/masking/inherited_rules.h"
#include "models/masking/managed_rules.h"
#include "models/operations/harm.h"
#include "models/registry/subject_client.h"
#include "models/topics/alter_config.h"
#include "models/topics/setting_arguments.h"

#include <QJsonArray>

namespace models::backup {

using namespace Qt::StringLiterals;
using operations::Context;
using operations::HarmKind;
using operations::Parameter;
using operations::Plan;
using operations::Safety;

namespace {

using Differences = QList<Difference>;

QStringList pairsOf(const QMap<QString, QString>& values) {
    QStringList pairs;
    for (const auto& [name, value] : values.asKeyValueRange())
        pairs.append(name + u'=' + value);
    return pairs;
}

QMap<QString, QString> valuesOf(const QStringList& pairs) {
    QMap<QString, QString> values;
    for (const auto& pair : pairs)
        values.insert(pair.section(u'=', 0, 0), pair.section(u'=', 1));
    return values;
}

QMap<QString, QString> ownSettings(Context& context, const TopicRestore& topic) {
    return settingValues(changes::settingsOf(context, {client::ResourceKind::Topic, topic.target})
                             .value_or(QList<client::ConfigEntry>()));
}

bool hasSettings(Context& context, const TopicRestore& topic, const QMap<QString, QString>& wanted) {
    const auto own = wanted.isEmpty() ? wanted : ownSettings(context, topic);
    return std::ranges::all_of(wanted.keys(), [&](const QString& name) { return own.value(name) == wanted[name]; });
}

/// The settings under which the restored messages will be kept.
QMap<QString, QString> targetSettings(Context& context, const RestoreBackup& request, const TopicRestore& topic) {
    if ((topic.takesSettings && topic.journal.partitions.isEmpty()) || request.shortened.contains(topic.target))
        return topic.settingsWith(request);
    auto settings = ownSettings(context, topic);
    settings.insert(request.settings);
    return settings;
}

void describeLimits(const TopicRestore& topic, const QMap<QString, QString>& settings, Differences& differences) {
    const Demands demands = notedDemands(topic, settings);
    if (!topic.journal.putBack.isEmpty())
        differences.append({u"lifted"_s, Text::tr("The interrupted restore has left settings of %1 changed, and this "
                                                  "puts them back: %2.")
                                             .arg(topic.target, topic.journal.putBack.keys().join(u", "))});
    else if (const auto lifted = settingsToLift(settings, demands); !lifted.isEmpty())
        differences.append({u"lifted"_s, Text::tr("Until the restore ends, %1 has other settings, so that it accepts "
                                                  "its old messages: %2. They apply to all producers.")
                                             .arg(topic.target, pairsOf(lifted).join(u", "))});
    if (!demands.areComplete && !topic.journal.createsTopic)
        differences.append({.kind = u"lifted"_s,
                            .sentence = Text::tr("If %1 would refuse a saved message for its size or a missing key, "
                                                 "that limit is lifted until the restore ends.")
                                            .arg(topic.target),
                            .isDetail = true});
}

void describeReplicas(const TopicRestore& topic, const QMap<QString, QString>& settings, int brokers,
                      Differences& differences) {
    const int saved = topic.chosen.topic.replicas;
    if (!topic.existing && brokers < saved) {
        QString sentence =
            Text::tr("%1 gets %n replica(s) instead of %2, because no more brokers are up.", nullptr, brokers)
                .arg(topic.target)
                .arg(saved);
        if (settings.value(u"min.insync.replicas"_s).toInt() >= brokers)
            sentence += u' ' + Text::tr("Its min.insync.replicas is %1, so writes need all of them.").arg(brokers);
        differences.append({u"replicas"_s, sentence});
    } else if (topic.existing && topic.takesSettings && topic.existing->partitions.first().replicas.size() < saved) {
        const auto replicas = static_cast<int>(topic.existing->partitions.first().replicas.size());
        differences.append(
            {u"replicas"_s, Text::tr("%1 keeps its %n replica(s). The saved topic had %2.", nullptr, replicas)
                                .arg(topic.target)
                                .arg(saved)});
    }
}

bool mayHaveKeys(const SavedTopic& topic) {
    return std::ranges::any_of(topic.partitions, [](const SavedPartition& partition) {
        return std::ranges::any_of(partition.chunks, [](const Chunk& chunk) { return chunk.keyless < chunk.messages; });
    });
}

/// Whether a partition of the target gets messages, and holds others that may be newer. Those that an earlier restore
/// has brought from the same log are not, unless this one starts before them.
bool mayHoldNewerMessages(const TopicRestore& topic, int partition) {
    const auto [first, end] = topic.extents.value(partition);
    const Bounds& bounds = topic.bounds[partition];
    bool isExact = true;
    if (first == end || bounds.count(topic.chosen.topic.partitions[partition], isExact) == 0)
        return false;
    qint64 delivered = 0;
    bool startsEarlier = true;
    for (const auto& each : topic.journal.deliveries.values(partition))
        if (each.lineage == topic.journal.lineageOf(partition) && each.targetStart >= 0) {
            delivered += each.targetNext - std::max(each.targetStart, first);
            startsEarlier = startsEarlier && bounds.wanted.first < each.stretch.first;
        }
    return topic.isSameTopic || startsEarlier || delivered < end - first;
}

void describeMixing(const TopicRestore& topic, const QMap<QString, QString>& settings, Plan& plan,
                    Differences& differences) {
    if (topic.existing && topic.existing->partitions.size() > topic.bounds.size()) {
        Difference wider{u"partitions"_s,
                         Text::tr("%1 has more partitions than the backup. Each message keeps its partition, so new "
                                  "messages with the same key may go to another one.")
                             .arg(topic.target)};
        // In the saved topic itself, the keys have moved already.
        wider.isDetail = topic.isSameTopic || !mayHaveKeys(topic.chosen.topic);
        if (!wider.isDetail)
            wider.harm = HarmKind::WrongPartition;
        differences.append(wider);
    }
    if (topic.heldOffsets == 0 || topic.isResumed)
        return;
    plan.safety = std::max(plan.safety, Safety::Disruptive);
    differences.append(
        {u"mixed"_s, Text::tr("%1 has up to %2. The restored messages come after them, even if they are older.")
                         .arg(topic.target, messageCount(topic.heldOffsets))});
    if (!settings.value(u"cleanup.policy"_s).contains("compact"_L1))
        return;
    Difference replaces{u"replaces"_s, Text::tr("%1 is compacted, so a restored message replaces the value that its "
                                                "key has there, even if that is newer.")
                                           .arg(topic.target)};
    for (int i = 0; i < topic.bounds.size(); ++i)
        if (mayHoldNewerMessages(topic, i)) {
            replaces.harm = HarmKind::Overwriting;
            plan.safety = Safety::Destructive;
        }
    replaces.isDetail = !replaces.harm;
    differences.append(replaces);
}

/// The harm if the saved settings remove messages from a topic that was created again. `losses` are those of the plan
/// that gives it these settings.
QList<operations::Harm> harmsToNewMessages(Context& context, const RestoreBackup& request, const TopicRestore& topic,
                                           const QStringList& losses) {
    const auto own = ownSettings(context, topic);
    auto after = own;
    after.insert(topic.settingsWith(request));
    QMap<QString, QString> replaced;
    for (const auto& name : {u"cleanup.policy"_s, u"retention.ms"_s, u"retention.bytes"_s})
        if (own.value(name) != after.value(name) && !request.settings.contains(name) &&
            !topic.removedLimits.contains(name))
            replaced.insert(name, own.value(name));
    const bool beginsToExpire = !expiresMessages(own) && expiresMessages(after);
    if (topic.heldOffsets == 0 || replaced.isEmpty() || (losses.isEmpty() && !beginsToExpire))
        return {};
    return {{HarmKind::DataLoss,
             Text::tr("The saved settings would delete messages that %1 has now. To prevent that, keep its present "
                      "settings (--set %2).")
                 .arg(topic.target, pairsOf(replaced).join(u" --set "))}};
}

/// A topic that exists may have other settings than the one that was saved.
Result<void> describeSettings(Context& context, const RestoreBackup& request, const TopicRestore& topic, Plan& plan,
                              Differences& differences) {
    if (topic.journal.createsTopic || topic.isSameTopic || topic.isResumed)
        return {};
    topics::AlterConfig change{{client::ResourceKind::Topic, topic.target}, {}};
    QStringList others;
    const auto saved = topic.settingsWith(request);
    for (const auto& entry : changes::settingsOf(context, change.resource).value_or(QList<client::ConfigEntry>()))
        if (saved.contains(entry.name) && entry.value != saved.value(entry.name)) {
            change.changes.append({client::ConfigChange::Op::Set, entry.name, saved.value(entry.name)});
            others.append(entry.name + u'=' + saved.value(entry.name));
        }
    if (others.isEmpty())
        return {};
    if (!topic.takesSettings) {
        differences.append(
            {u"settings"_s,
             Text::tr("%1 keeps its own settings. The saved topic had %2.").arg(topic.target, others.join(u", "))});
        return {};
    }
    const Plan settings = TRY(change.plan(context));
    for (auto line : settings.lines) {
        line.what.prepend(topic.target + u": "_s);
        plan.lines.append(line);
    }
    plan.losses += settings.losses;
    plan.harms += settings.harms + harmsToNewMessages(context, request, topic, settings.losses);
    plan.safety = std::max(plan.safety, settings.safety);
    return {};
}

Result<void> describeSchemas(Context& context, const TopicRestore& topic, Plan& plan, Differences& differences) {
    if (!TRY(context.backend<registry::SubjectClient>())->isNamed())
        return fail(ErrorCode::Refused, topic.target,
                    Text::tr("its backup has schemas, but this cluster has no schema registry; add one, or leave out "
                             "the schemas to keep the messages' schema IDs (--skip schemas)"));
    const auto schemas = TRY(SchemaTranslation::open(context, topic, nullptr));
    QMap<QString, int> added;
    for (const auto& step : schemas->plan().steps)
        if (step.isNew)
            ++added[step.targetSubject];
    for (const auto& [subject, count] : added.asKeyValueRange())
        plan.lines.append({Text::tr("subject %1").arg(subject), {}, Text::tr("%n more version(s)", nullptr, count)});
    plan.warnings += schemas->plan().warnings;
    if (schemas->changesIds())
        plan.consequences.append(Text::tr("The messages get the IDs that their schemas have in this registry."));
    if (schemas->changesKeys() && topic.bounds.size() > 1)
        differences.append(
            {.kind = u"key-schema"_s,
             .sentence =
                 Text::tr(
                     "The keys of %1 may get another schema ID, but each message keeps its partition. A new message "
                     "with the same key may then go to another partition, where it does not replace or delete the "
                     "old one. To avoid that, import the schemas with their IDs, and leave them out here (--skip "
                     "schemas).")
                     .arg(topic.target),
             .harm = HarmKind::WrongPartition});
    plan.servers = {client::Server::named(context.cluster().config, client::kSchemaRegistry.prefix)};
    return {};
}

Result<void> describeAcls(Context& context, const QList<client::AclRule>& rules, Plan& plan, Differences& differences) {
    if (rules.isEmpty())
        return {};
    const auto present = access::readAcls(context);
    if (!present && present.error().code == ErrorCode::Unsupported) {
        plan.warnings.append(Text::tr("This cluster has no ACLs, so the saved ones do not protect the messages here."));
        return {};
    }
    if (!present)
        return fail(
            ErrorCode::Refused, {},
            Text::tr("the saved ACLs cannot be restored: %1; use another login, or leave them out (--skip acls)")
                .arg(present.error().why));
    const auto missing = TRY(missingAcls(context, rules, *present));
    differences += missing.leftOut;
    for (const auto& rule : missing.usable)
        if (const operations::PlanLine line{u"ACL"_s, {}, access::sentenceOf(rule)}; !plan.lines.contains(line)) {
            plan.lines.append(line);
            plan.safety = std::max(plan.safety, Safety::Disruptive);
        }
    return {};
}

/// Names those of the restored groups that no difference names.
void describeGroups(QStringList unchanged, const QJsonArray& differences, Plan& plan) {
    unchanged.removeDuplicates();
    for (const QJsonValue each : differences)
        unchanged.removeAll(each[u"group"].toString());
    if (!unchanged.isEmpty())
        plan.consequences.append(Text::tr("These groups continue at the same message as when they were saved: %1.")
                                     .arg(changes::someOf(unchanged)));
}

/// Returns whether anything is left to do for the topic.
Result<bool> describeTopic(Context& context, const RestoreBackup& request, const TopicRestore& topic, int brokers,
                           Plan& plan, Differences& differences) {
    const SavedTopic& saved = topic.chosen.topic;
    if (topic.journal.isFinished || topic.lacksNothing())
        return topic.journal.isFinished && !topic.groupsLeft(request).isEmpty();
    if (topic.movesGroups)
        return true;
    bool isExact = !topic.isResumed;
    const qint64 count = topic.count(isExact);
    const QString messages = isExact ? messageCount(count) : Text::tr("up to %1").arg(messageCount(count));
    plan.lines.append({topic.target,
                       topic.isResumed         ? Text::tr("partly restored")
                       : topic.heldOffsets > 0 ? Text::tr("up to %1").arg(messageCount(topic.heldOffsets))
                       : topic.existing        ? Text::tr("empty")
                                               : QString(),
                       topic.existing ? Text::tr("%1 more").arg(messages)
                                      : u"%1, %2"_s.arg(messages, changes::partitionCount(saved.partitions.size())),
                       Text::tr("%1 as saved at %2").arg(saved.name, format::dateTime(saved.readMs))});
    const auto settings = targetSettings(context, request, topic);
    differences += retentionDifferences(topic, request, settings);
    if (request.isUndo && !request.settings.isEmpty())
        plan.consequences.append(
            Text::tr("%1 gets these settings: %2.").arg(topic.target, pairsOf(request.settings).join(u", ")));
    describeMixing(topic, settings, plan, differences);
    describeReplicas(topic, settings, brokers, differences);
    auto meanwhile = topic.existing ? ownSettings(context, topic) : settings;
    if (topic.takesSettings)
        meanwhile.insert(settings);
    describeLimits(topic, meanwhile, differences);
    if (!request.skipped.contains(u"schemas") && !saved.schemas.isEmpty())
        TRY(describeSchemas(context, topic, plan, differences));
    TRY(describeAcls(context, topic.acls(request), plan, differences));
    if (topic.chosen.isMasked)
        plan.safety = std::max(plan.safety, Safety::Disruptive);
    TRY(describeSettings(context, request, topic, plan, differences));
    const QString clusterId = TRY(changes::metadataOf(context)).clusterId;
    TRY(changes::admitMessages(context, plan,
                               {.topics = {topic.target},
                                .areMasked = topic.chosen.isMasked,
                                .sourceTopicId = saved.id,
                                .isWithinCluster = clusterId == topic.chosen.clusterId}));
    const bool isAtHome = clusterId == topic.chosen.clusterId;
    const auto inherited = TRY(rulesToInherit(context, topic.chosen, topic.target, isAtHome));
    if (!inherited.isEmpty())
        plan.consequences.append(
            Text::tr("%1 inherits the masking rules %2.").arg(topic.target, masking::rulesText(inherited)));
    if (inherited.isEmpty() || isAtHome)
        return true;
    if (!request.mayReveal)
        return fail(ErrorCode::Refused, {},
                    Text::tr("%1 has masking rules that do not cover %2 here; add such rules, or restore the originals "
                             "(--show-originals)")
                        .arg(saved.name, topic.target));
    plan.warnings.append(
        Text::tr("%1 gets the originals of masked fields, which the history records.").arg(topic.target));
    return true;
}

/// The kinds of gaps that take nothing away from what this restore is meant to bring.
QStringList ignoredGaps(const RestoreBackup& request, const TopicRestore& topic) {
    QStringList kinds = request.skipped;
    if (!topic.journal.createsTopic)
        kinds.append(u"acls"_s);
    if (!topic.takesSettings)
        kinds.append(u"settings"_s);
    if (request.isUndo) // Those messages were gone before the change.
        kinds.append(u"missed"_s);
    if (request.survivors.contains(topic.target)) // The groups still have their offsets.
        kinds.append(u"groups"_s);
    return kinds;
}

Result<operations::Change> makeRestore(const operations::Arguments& arguments, Context&) {
    RestoreBackup change{TRY(addressIn(arguments)), TRY(choiceIn(arguments))};
    for (const auto& rename : arguments.texts(u"rename"_s))
        if (rename.count(u'=') != 1)
            return fail(ErrorCode::Invalid, u"--rename"_s, Text::tr("write FROM=TO, such as orders=orders-restored"));
    change.renames = valuesOf(arguments.texts(u"rename"_s));
    for (const auto& setting : TRY(topics::parseSettings(arguments.texts(u"set"_s))))
        change.settings.insert(setting.name, setting.value);
    change.skipped = arguments.texts(u"skip"_s);
    change.appends = arguments.flag(u"append"_s);
    change.mayReveal = arguments.flag(masking::kShowOriginals);
    return change;
}

} // namespace

operations::ChangeType RestoreBackup::type() {
    return {{{u"RestoreBackup"_s, Text::tr("Restore a backup")}}, {.kafka = true}};
}

QJsonObject RestoreBackup::toJson() const {
    QJsonObject json{{u"kind"_s, u"RestoreBackup"_s},
                     {u"place"_s, address.place},
                     {u"renames"_s, QJsonArray::fromStringList(pairsOf(renames))},
                     {u"settings"_s, QJsonArray::fromStringList(pairsOf(settings))},
                     {u"skipped"_s, QJsonArray::fromStringList(skipped)},
                     {u"survivors"_s, QJsonArray::fromStringList(survivors)},
                     {u"append"_s, appends},
                     {u"originals"_s, mayReveal},
                     {u"undo"_s, isUndo},
                     {u"differences"_s, differences}};
    choice.addTo(json);
    return json;
}

Result<RestoreBackup> RestoreBackup::fromJson(const QJsonObject& json) {
    const auto list = [&json](QStringView key) { return json[key].toVariant().toStringList(); };
    RestoreBackup change{{json[u"place"].toString()}, Choice::fromJson(json), valuesOf(list(u"renames")),
                         valuesOf(list(u"settings")), list(u"skipped"),       json[u"append"].toBool(),
                         json[u"originals"].toBool(), json[u"undo"].toBool(), list(u"survivors")};
    change.differences = json[u"differences"].toArray();
    return change;
}

QList<QStringList> RestoreBackup::commands() const {
    QStringList words = QStringList{u"backup"_s, u"restore"_s} + address.words() + choice.words();
    for (const auto& [option, values] : {std::pair(u"--rename"_s, pairsOf(renames)),
                                         std::pair(u"--set"_s, pairsOf(settings)), std::pair(u"--skip"_s, skipped)})
        for (const auto& value : values)
            words << option << value;
    if (appends)
        words << u"--append"_s;
    if (mayReveal)
        words << u"--"_s + masking::kShowOriginals;
    return {words};
}

Result<Plan> RestoreBackup::plan(Context& context) const {
    const Archive archive = TRY(Archive::open(address));
    const Restore restore = TRY(prepareRestore(context, archive, *this));
    Plan plan;
    plan.warnings = restore.selection.warnings;
    RestoreBackup decided = *this;
    decided.choice.newestPoint = restore.selection.newestPoint;
    decided.differences = {};
    QStringList targets, groups, facts{u"restore"_s};
    for (const auto& topic : restore.topics) {
        facts << topic.target << topic.journal.source;
        Differences found = topic.chosen.differences;
        const bool hasWork = TRY(describeTopic(context, *this, topic, restore.brokers, plan, found));
        if (hasWork)
            found += TRY(groupDifferences(context, archive, *this, topic));
        const bool bringsMessages = hasWork && !topic.journal.isFinished && !topic.movesGroups;
        for (auto& each : found) {
            if (each.kind == u"doubled") // The selection cannot know that it is for a restore.
                each.harm = HarmKind::Duplicates;
            if (!bringsMessages)
                each.harm.reset();
        }
        addDifferences(topic.target, found, plan, decided.differences);
        if (!hasWork)
            continue;
        targets.append(topic.target);
        for (const auto& group : topic.groupsLeft(*this))
            if (topic.chosen.topic.groups.contains(group))
                groups.append(group);
            else
                plan.consequences.append(
                    Text::tr("%1 has outdated offsets in %2, which are moved back so that it skips nothing.")
                        .arg(group, topic.target));
        if (topic.existing && !topic.journal.createsTopic && !isUndo && !hasSettings(context, topic, settings))
            return fail(ErrorCode::Invalid, u"--set"_s,
                        Text::tr("it applies only to new topics, and %1 exists").arg(topic.target));
    }
    if (targets.isEmpty()) {
        QStringList why =
            QStringList{Text::tr("the topics have the messages of this point, or got them from an "
                                 "earlier restore. To restore them again, choose another name (--rename).")} +
            plan.warnings;
        if (restore.selection.hasEarlierPoints && !isUndo)
            why.append(Text::tr("Earlier points may have others; choose a point (--point) or a time (--until)."));
        return fail(ErrorCode::NothingToDo, {}, why.join(u' ').chopped(1));
    }
    describeGroups(groups, decided.differences, plan);
    plan.consequences.removeDuplicates();
    plan.change = decided;
    plan.title = targets.size() == 1 ? Text::tr("Restore %1").arg(targets.first())
                                     : Text::tr("Restore %n topic(s)", nullptr, static_cast<int>(targets.size()));
    plan.action = Text::tr("Restore");
    plan.target = changes::someOf(targets);
    plan.doneText = Text::tr("Restored %1").arg(plan.target);
    plan.headline = (isUndo ? Text::tr("The messages of %1 will be restored from your copy.")
                            : Text::tr("The messages of %1 will be restored from the backup."))
                        .arg(plan.target);
    plan.result = targets.size() == 1 ? changes::topicLink(targets.first())
                                      : operations::ResultLink{.page = u"topics"_s, .text = Text::tr("Open topics")};
    plan.subject = targets.size() == 1 ? targets.first() : QString();
    plan.hasSteps = true;
    plan.undoText = Text::tr("Cannot be undone. If it is interrupted, the same command continues it.");
    plan.expectation = operations::fingerprint(facts);
    return plan;
}

Result<QString> RestoreBackup::apply(const client::ApprovedPlan& approved, Context& context) const {
    const QString clusterId = TRY(changes::metadataOf(context)).clusterId;
    const auto lock = TRY(lockFor(context.cluster().name, u"restore:"_s + clusterId));
    const Archive archive = TRY(Archive::open(address, false, stopper.get()));
    const Restore restore = TRY(prepareRestore(context, archive, *this));
    for (const auto& topic : restore.topics) {
        const bool isAtHome = clusterId == topic.chosen.clusterId;
        const auto inherited = TRY(rulesToInherit(context, topic.chosen, topic.target, isAtHome));
        if (!inherited.isEmpty() && !isAtHome)
            TRY(recordReveal(context, topic.chosen.topic.name, u"a restore to "_s + topic.target));
        TRY(masking::saveInheritedRules(context, inherited));
    }
    Activity activity(context.cluster().key, address.place, store::BackupNote::Activity::Restoring);
    for (const auto& topic : restore.topics)
        for (const auto& bounds : topic.bounds)
            activity.expect(std::max<qint64>(0, bounds.wanted.next - bounds.wanted.first));
    qint64 messages = 0;
    Result<QStringList> notes;
    QStringList lacks = sentencesOf(restore.selection.gaps);
    int begun = 0;
    for (const auto& topic : restore.topics) {
        if (topic.lacksNothing())
            continue;
        ++begun;
        const auto more = restoreTopic(approved, context, archive, *this, topic, restore.brokers, activity, messages);
        lacks += lacksOf(topic.chosen, ignoredGaps(*this, topic));
        if (!more && isDamage(more.error()) && !more.error().changedNothing) { // The other topics may be whole.
            lacks.append(Text::tr("%1 is not fully restored (%2). To continue it, run: %3")
                             .arg(topic.target, more.error().toString(), topic.journal.options));
            continue;
        }
        notes = more ? *notes + *more : more;
        if (!notes)
            break;
    }
    for (const auto& sentence : std::as_const(lacks))
        context.noteLeftOut(sentence);
    activity.finish([](store::BackupNote&) {});
    if (!notes)
        return std::unexpected(Error{notes.error().code,
                                     {},
                                     notes.error().toString(),
                                     notes.error().kafkaCode,
                                     begun == 1 && notes.error().changedNothing});
    if (messages == 0 && isUndo && notes->isEmpty())
        return QString();
    return notes->isEmpty() ? messageCount(messages) : QString(messageCount(messages) + u". "_s + notes->join(u' '));
}

// Every batch was acknowledged by all in-sync replicas.
Result<operations::Verified> RestoreBackup::verify(const Plan&, Context&) const {
    return operations::Verified{{}, true};
}

void declareRestoreBackup(operations::Registry& registry) {
    registry.addChange<RestoreBackup>();
    registry.add(
        {.id = u"backup restore"_s,
         .title = Text::tr("Restore topics from a backup"),
         .description =
             Text::tr("Messages keep their partitions, order and timestamps, and groups continue at the same "
                      "message. If it is interrupted, run it again: no message is stored twice."),
         .parameters = addressParameters(
             choiceParameters() +
             QList<Parameter>{
                 {.name = u"rename"_s,
                  .help = Text::tr("Restore a topic under another name, as in orders=orders-restored."),
                  .repeated = true,
                  .label = Text::tr("New names")},
                 {.name = u"set"_s,
                  .help = Text::tr("Give new topics a setting instead of the saved one, as in retention.ms=-1."),
                  .repeated = true,
                  .label = Text::tr("Settings")},
                 {.name = u"skip"_s,
                  .help =
                      Text::tr("Leave out groups, ACLs or schemas. Without schemas, messages keep their schema IDs."),
                  .repeated = true,
                  .choices = {u"groups"_s, u"acls"_s, u"schemas"_s},
                  .label = Text::tr("Leave out"),
                  .choiceLabels = {Text::tr("Groups"), Text::tr("ACLs"), Text::tr("Schemas")}},
                 {.name = masking::kShowOriginals,
                  .type = Parameter::Type::Flag,
                  .help = Text::tr("Restore the originals of masked fields into another cluster. "
                                   "The audit log records that."),
                  .label = Text::tr("Restore the originals")},
                 {.name = u"append"_s,
                  .type = Parameter::Type::Flag,
                  .help = Text::tr("Add to the end of a topic that already has messages."),
                  .label = Text::tr("Add to existing messages")}}),
         .examples = {{u"nightly"_s, u"--rename"_s, u"orders=orders-restored"_s},
                      {u"s3://backups/shop"_s, u"-t"_s, u"orders"_s, u"--until"_s, u"yesterday 14:00"_s}},
         .change = makeRestore,
         .forAssistants = false});
}

} // namespace models::backup
