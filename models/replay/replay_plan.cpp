// The plan of a SendMessages, whatever its source is.

#include "embedded-broker/platform/files.h"
#include "models/base/format.h"
#include "models/changes/cluster_reads.h"
#include "models/client/service_settings.h"
#include "models/masking/saved_masks.h"
#include "models/masking/stored_content.h"
#include "models/replay/copy_checks.h"
#include "models/replay/copy_text.h"
#include "models/replay/edit_preview.h"
#include "models/replay/message_selection.h"
#include "models/replay/one_time_source.h"
#include "models/replay/plan_memory.h"
#include "models/replay/plan_readers.h"
#include "models/replay/replay_admission.h"
#include "models/replay/replay_command.h"
#include "models/replay/send_messages.h"
#include "models/replay/text.h"
#include "models/topics/create_topic.h"
#include "models/topics/topic_plans.h"

#include <QScopeGuard>

namespace models::replay {
namespace {

/// "at most 300 (about 12 kB uncompressed)"
QString withSizeGuess(const QString& count, const Prepared& prepared) {
    const qint64 guess = prepared.bytesGuess();
    return guess < 0 ? Text::tr("%1 (size unknown)").arg(count)
                     : Text::tr("%1 (about %2 uncompressed)").arg(count, format::bytes(guess));
}

/// The facts that must not change between the plan and the start. The sample may differ.
QStringList expectedFacts(const Prepared& prepared) {
    QStringList facts{prepared.target.clusterId,
                      prepared.source.clusterId,
                      prepared.order.decided.sourceTopicId,
                      QString::number(prepared.target.partitions),
                      prepared.order.id,
                      QString::fromLatin1(prepared.source.file.fingerprint),
                      prepared.transactional ? QStringLiteral("transactions") : QString()};
    if (!prepared.newTopic)
        for (auto it = prepared.target.configs.cbegin(); it != prepared.target.configs.cend(); ++it)
            facts.append(it.key() + u'=' + it.value());
    for (const auto& range : prepared.order.ranges)
        facts.append(QStringLiteral("%1:%2-%3").arg(range.partition).arg(range.first).arg(range.until));
    if (prepared.order.edits)
        facts.append(QString::fromUtf8(prepared.order.edits->toJson()));
    facts << (prepared.newTopic ? QStringLiteral("new") : QString()) << prepared.source.file.valueEncoding
          << prepared.source.file.keyEncoding;
    for (const auto& rule : prepared.order.decided.rules)
        facts.append(masking::toText(rule));
    return facts;
}

/// "orders (12 messages), payments (1 message)"
QString originalTopics(const EditPreview& editPreview) {
    QStringList all;
    for (auto it = editPreview.topics.cbegin(); it != editPreview.topics.cend(); ++it)
        all << (it.value() == 1 ? Text::tr("%1 (%2 message)") : Text::tr("%1 (%2 messages)"))
                   .arg(it.key(), format::count(it.value()));
    return all.join(QStringLiteral(", "));
}

QString timesText(const TimeRange& times) {
    if (times.fromMs && times.untilMs)
        return Text::tr("from %1, before %2").arg(format::dateTime(*times.fromMs), format::dateTime(*times.untilMs));
    return times.fromMs ? Text::tr("from %1").arg(format::dateTime(*times.fromMs))
                        : Text::tr("before %1").arg(format::dateTime(times.untilMs.value_or(0)));
}

/// The first ranges as --offsets takes them, with both ends included.
QString someOffsets(const QList<Range>& ranges) {
    constexpr qsizetype kRangesShown = 6;
    const QString offsets = offsetsText(ranges.mid(0, kRangesShown));
    return ranges.size() > kRangesShown ? QString(offsets + QStringLiteral(",…")) : offsets;
}

/// Dead letters are listed by their keys, which only the user gets. The audit log gets their offsets.
void describeLetters(const Prepared& prepared, operations::Plan& plan) {
    constexpr qsizetype kKeysShown = 12;
    const auto& letters = prepared.letters;
    if (letters.sent.count > 0)
        plan.lines.append({Text::tr("keys"), {}, letters.sent.titles(kKeysShown), {}, true});
    for (const auto& group : letters.leftOut) {
        plan.lines.append(operations::essential({Text::tr("left out"), {}, group.sentence()}));
        auto unsent = group.letters; // Another letter of the same key may be sent.
        unsent.count -= unsent.listed.removeIf([&letters](const deadletters::PlannedLetter& each) {
            return !each.key.isEmpty() &&
                   std::ranges::count(letters.sent.listed, each.key, &deadletters::PlannedLetter::key) > 0;
        });
        if (!unsent.listed.isEmpty())
            plan.lines.append(
                operations::essential({Text::tr("keys left out"), {}, unsent.titles(kKeysShown), {}, true}));
    }
    plan.details.append(
        Text::tr("The dead letters are at these partitions and offsets: %1").arg(someOffsets(prepared.order.ranges)));
}

constexpr qsizetype kChangesShown = 4; ///< of one message

QString shortenedExample(const QString& text) {
    constexpr qsizetype kCharactersShown = 200;
    if (text.size() <= kCharactersShown)
        return text;
    return text.left(kCharactersShown - (text[kCharactersShown].isLowSurrogate() ? 1 : 0)) + u'…';
}

/// What the edits are, and what they make of the first messages.
void describeEdits(const Prepared& prepared, operations::Plan& plan) {
    const Edits& edits = *prepared.order.edits;
    if (edits.list.isEmpty())
        return;
    QStringList places; // The audit log gets these, but not the values.
    for (const auto& edit : edits.list) {
        places << edit.place;
        plan.lines.append(operations::essential({Text::tr("change"), {}, toText(edit), {}, true}));
    }
    places.removeDuplicates();
    plan.lines.append(operations::routine({Text::tr("changed fields"), {}, places.join(u", ")}));
    for (const auto& example : prepared.editPreview->examples) {
        const QString where = example.title();
        for (const auto& change : example.changes.mid(0, kChangesShown))
            plan.lines.append({QStringLiteral("%1: %2").arg(where, change.path),
                               shortenedExample(change.before),
                               shortenedExample(change.after),
                               {},
                               true});
        if (const qsizetype more = example.changes.size() - kChangesShown; more > 0)
            plan.lines.append({where,
                               {},
                               (more == 1 ? Text::tr("and %1 more change") : Text::tr("and %1 more changes"))
                                   .arg(format::count(more)),
                               {},
                               true});
        if (example.changes.isEmpty())
            plan.lines.append({where, {}, Text::tr("unchanged"), {}, true});
    }
}

void describeImportedFile(const Prepared& prepared, operations::Plan& plan) {
    const auto& order = prepared.order;
    const auto& file = prepared.source.file;
    plan.lines.append({Text::tr("messages"),
                       {},
                       Text::tr("%1 (%2), every line checked").arg(describe(file), format::bytes(file.bytes))});
    plan.lines.append({Text::tr("first message"), {}, describe(file.first.first()), {}, true});
    if (!order.reading.keyField.isEmpty())
        plan.lines.append({Text::tr("keys"),
                           {},
                           file.keyless == 0
                               ? Text::tr("from the field %1").arg(order.reading.keyField)
                               : (file.keyless == 1 ? Text::tr("from the field %1; %2 message has none")
                                                    : Text::tr("from the field %1; %2 messages have none"))
                                     .arg(order.reading.keyField, format::count(file.keyless))});
    if (!file.valueEncoding.isEmpty())
        plan.lines.append({Text::tr("value schema"), {}, file.valueEncoding});
    if (!file.keyEncoding.isEmpty())
        plan.lines.append({Text::tr("key schema"), {}, file.keyEncoding});
    if (file.alreadyEncoded > 0)
        plan.lines.append({Text::tr("already encoded"), {}, format::count(file.alreadyEncoded)});
    if (file.tombstones > 0)
        plan.lines.append({Text::tr("tombstones"), {}, format::count(file.tombstones)});
    if (prepared.earlier)
        plan.lines.append({Text::tr("lines left"), {}, format::count(prepared.offsetsLeft())});
    const QString name = platform::isScratchPath(order.file.toStdString()) ? order.sourceTopic : order.file;
    plan.lines.append(operations::routine({Text::tr("from"), {}, name}));
}

/// "orders on prod (kafka-1:9092)"
QString topicOnCluster(const QString& topic, const QString& cluster, const QString& servers) {
    return cluster.isEmpty() || cluster == servers ? Text::tr("%1 at %2").arg(topic, servers)
                                                   : Text::tr("%1 on %2 (%3)").arg(topic, cluster, servers);
}

QString filterText(const MessageFilter& filter) {
    const qsizetype lines = filter.text.count(u'\n') + 1;
    const QString sought = filter.kind == MessageFilter::Kind::List && lines > 1
                               ? Text::tr("any of %1 IDs").arg(format::count(lines))
                               : filter.text;
    const bool ignoresCase =
        filter.letterCase == search::LetterCase::Ignored && filter.kind != MessageFilter::Kind::Condition;
    return ignoresCase ? Text::tr("%1, in any case").arg(sought) : sought;
}

void describeSourceTopic(const Prepared& prepared, const QString& cluster, operations::Plan& plan) {
    const auto& order = prepared.order;
    const bool wasAskedToCount = order.chosen || prepared.goesBack() || !order.options.filter.text.isEmpty() ||
                                 !order.options.distinct.isEmpty() || order.options.limit > 0;
    const QString count = wasAskedToCount && prepared.messagesLeft
                              ? format::count(*prepared.messagesLeft)
                              : Text::tr("at most %1").arg(format::count(prepared.offsetsLeft()));
    plan.lines.append({Text::tr("messages"), {}, withSizeGuess(count, prepared)});
    if (const auto times = timeRangeOf(order); times.isLimited() && !prepared.earlier)
        plan.lines.append({Text::tr("timestamps"), {}, timesText(times)});
    if (!order.options.filter.text.isEmpty())
        plan.lines.append({Text::tr("matching"), {}, filterText(order.options.filter), {}, !order.storesContent});
    if (const QString field = order.options.distinct; !field.isEmpty())
        plan.lines.append({Text::tr("duplicates"),
                           {},
                           prepared.duplicates
                               ? Text::tr("%1 left out, by %2").arg(format::count(*prepared.duplicates), field)
                               : Text::tr("left out, by %1").arg(field)});
    const QString topic = topicOnCluster(order.sourceTopic, cluster, order.source.bootstrapServers);
    const auto ranges = joined(order.ranges);
    const bool namesOffsets = !prepared.goesBack() && order.options.allTopics.isEmpty() && !ranges.isEmpty();
    plan.lines.append(
        {Text::tr("from"), {}, namesOffsets ? Text::tr("%1, offsets %2").arg(topic, someOffsets(ranges)) : topic});
}

void nameNewMessages(const Order& order, operations::Plan& plan) {
    const auto count = order.oneTimeSource->numbers().count;
    const QString& topic = order.targetTopic;
    plan.doneText = (count == 1 ? Text::tr("Sent a message to %1") : Text::tr("Sent to %1")).arg(topic);
    if (!count) {
        plan.title = Text::tr("Send lines to %1").arg(topic);
        plan.action = Text::tr("Send lines");
    } else if (count == 1) {
        plan.title = Text::tr("Send message to %1").arg(topic);
        plan.action = Text::tr("Send message");
    } else {
        plan.title = Text::tr("Send %1 to %2").arg(topics::messagesText(*count), topic);
        plan.action = Text::tr("Send %1").arg(topics::messagesText(*count));
    }
}

/// Sets the title and the target. A replay between two clusters names both.
void nameReplay(const QList<Prepared>& parts, const operations::ClusterInfo& source,
                const operations::ClusterInfo& target, operations::Plan& plan) {
    const Prepared& prepared = parts.first();
    const auto& order = prepared.order;
    QStringList targets;
    for (const auto& part : parts)
        targets << part.order.targetTopic;
    if (order.oneTimeSource) {
        nameNewMessages(order, plan);
    } else if (order.edits && order.edits->toOriginal) {
        targets = prepared.editPreview->topics.keys();
        plan.action = Text::tr("Send again");
        plan.title = Text::tr("Send messages from %1 again").arg(order.sourceTopic);
        plan.doneText = Text::tr("Sent messages from %1 again").arg(order.sourceTopic);
    } else if (!order.file.isEmpty()) {
        plan.action = Text::tr("Import");
        plan.title = Text::tr("Import %1 into %2").arg(order.sourceTopic, order.targetTopic);
        plan.doneText = Text::tr("Imported %1 into %2").arg(order.sourceTopic, order.targetTopic);
    } else {
        const bool across = source.key != target.key;
        const bool several = parts.size() > 1;
        const QString topics = several ? changes::someOf(targets) : order.sourceTopic;
        const QString from = across ? Text::tr("%1 on %2").arg(topics, source.name) : topics;
        const QString to = several  ? target.name
                           : across ? Text::tr("%1 on %2").arg(order.targetTopic, target.name)
                                    : order.targetTopic;
        const bool isCopy = across && (several || prepared.newTopic || !order.decided.rules.isEmpty() ||
                                       order.options.schemaIds == SchemaIds::Copy);
        plan.action = isCopy ? Text::tr("Copy") : Text::tr("Send again");
        plan.title =
            (isCopy ? Text::tr("Copy %1 to %2") : Text::tr("Send messages from %1 again, to %2")).arg(from, to);
        plan.doneText =
            (isCopy ? Text::tr("Copied %1 to %2") : Text::tr("Sent messages from %1 again, to %2")).arg(from, to);
    }
    plan.target = targets.join(u", ");
    if (targets.size() == 1)
        plan.subject = targets.first();
}

/// Whether dead letters return to their own partitions, or keys decide as with Java's producer.
bool hasUsualPlacement(const Prepared& prepared) {
    const Order& order = prepared.order;
    return prepared.goesBack() ||
           (order.placement == Placement::ByKey && !order.decided.keepsPartitions && !masksKeys(order) &&
            client::partitionerOf(producerConfig(order)) == client::Partitioner::Murmur2);
}

/// Says where the messages of a topic or a file come from and go to.
void describeCopy(const Prepared& prepared, const QString& source, const QString& target, operations::Plan& plan) {
    const auto& order = prepared.order;
    const bool back = order.edits && order.edits->toOriginal;
    if (order.file.isEmpty())
        describeSourceTopic(prepared, source, plan);
    else
        describeImportedFile(prepared, plan);
    const QString to = back ? originalTopics(*prepared.editPreview)
                            : topicOnCluster(order.targetTopic, target, order.target.bootstrapServers);
    plan.lines.append(operations::routine({Text::tr("to"), {}, to}, !back));
    if (prepared.newTopic)
        plan.lines.append({Text::tr("new topic"), {}, describeNewTopic(prepared)});
    if (hasUsualPlacement(prepared))
        plan.details.append(Text::tr("The partitions are %1.").arg(describePlacement(order)));
    else
        plan.lines.append({Text::tr("partitions"), {}, describePlacement(order)});
    for (const auto& rule : order.decided.rules)
        plan.lines.append({Text::tr("mask %1").arg(rule.field), {}, masking::toTitle(rule.method)});
    if (order.edits)
        describeEdits(prepared, plan);
    if (back) {
        describeLetters(prepared, plan);
        plan.details.append(Text::tr("The headers that describe the failure are left out. The dead letters stay in %1.")
                                .arg(order.sourceTopic));
    }
}

void describePart(const Prepared& prepared, const QString& source, const operations::ClusterInfo& target,
                  operations::Plan& plan) {
    const auto& order = prepared.order;
    if (order.oneTimeSource)
        order.oneTimeSource->describe(*prepared.admissions.first(), target, plan);
    else
        describeCopy(prepared, source, target.name, plan);
    for (const auto& admission : prepared.admissions)
        plan.lines += admission->lines();
    if (!prepared.goesBack() && !prepared.target.topicId.isEmpty())
        plan.assumptions.append(changes::assumeSameTopic({order.targetTopic, prepared.target.topicId, false, {}, {}}));
}

QString speedText(const QList<Prepared>& parts) {
    const qint64 rate = parts.first().order.messagesPerSecond;
    const QString most = Text::tr("at most %1").arg(format::rate(static_cast<double>(rate)));
    const PlannedCount count = countOf(parts);
    return count.isExact ? Text::tr("%1, which takes %2").arg(most, format::duration(count.messages * 1000 / rate))
                         : most;
}

/// What is the same for all topics.
void describeWhole(const QList<Prepared>& parts, operations::Plan& plan) {
    const auto& order = parts.first().order;
    const auto steps = schemaStepsOf(parts);
    for (const auto& subject : describeNewSchemas(steps))
        plan.lines.append({Text::tr("register"), {}, subject});
    if (!steps.isEmpty())
        plan.lines.append({Text::tr("schema IDs"), {}, Text::tr("replaced by the target's")});
    if (!order.options.keepTimestamps)
        plan.lines.append({Text::tr("new timestamps"), {}, Text::tr("the time of sending")});
    if (!order.options.keepHeaders)
        plan.lines.append({Text::tr("headers"), {}, Text::tr("dropped, except those that name a schema")});
    if (order.messagesPerSecond > 0)
        plan.lines.append({Text::tr("speed"), {}, speedText(parts)});
    if (!rulesOf(parts).isEmpty())
        plan.details.append(Text::tr("If a message cannot be masked, the copy stops before sending it."));
    if (std::ranges::any_of(parts, [](const Prepared& part) { return !part.order.decided.openEnds.isEmpty(); }))
        plan.consequences.append(Text::tr("So that no transaction is cut, the replay also sends what is committed "
                                          "after these offsets, up to the time when it is no longer held back."));
    if (parts.first().earlier) {
        qint64 sent = 0;
        for (const auto& part : parts)
            sent += part.earlier ? part.earlier->tally.sent : 0;
        const QString text = order.file.isEmpty() ? Text::tr("Continues replay %1, which was interrupted after %2.")
                                                  : Text::tr("Continues import %1, which was interrupted after %2.");
        plan.consequences.prepend(text.arg(order.id, topics::messagesText(sent)));
    }
}

Result<masking::Masks> sourceMasksOf(const SendMessages& change, const operations::ClusterInfo& source) {
    if (!change.order.file.isEmpty())
        return masking::Masks();
    if (!change.sourceBackends)
        return masking::loadMasks(change.progress->store.database(), source.key);
    auto masks = *TRY(change.sourceBackends->get<masking::Masks>());
    // That back end has the secret, but its rules are as old as the connection.
    if (const auto current = change.sourceBackends->get<masking::MaskSource>()) {
        const auto now = (*current)->load(true);
        masks.rules = now.rules;
        masks.problem = now.problem;
    }
    return masks;
}

/// Says what becomes of a field that looks personal and has no rule. It is empty if the field is not copied.
QString unmaskedWarning(const Order& order, const QString& field) {
    const bool isHeader = field.startsWith(u"headers");
    if (isHeader && !order.options.keepHeaders)
        return {};
    const QString text =
        !order.decided.rules.isEmpty()
            ? Text::tr("%1 may hold personal data. Only the masked values that it repeats are removed from it.")
            : Text::tr("%1 may hold personal data and will be copied as it is.");
    return text.arg(field);
}

Result<QList<Prepared>> prepareParts(const SendMessages& change, const operations::ClusterInfo& source,
                                     const operations::Context& target) {
    auto& progress = *change.progress;
    const auto masks = TRY(sourceMasksOf(change, source));
    const bool storesContent = change.order.options.masks.isEmpty() &&
                               masking::mayStoreContent(source.production, masks) && masking::mayStoreContent(target);
    auto& memory = *progress.memory;
    if (!change.order.planned || !memory.groups.valid()) {
        const wire::SharedConnections::Use use(&memory.connections);
        const bool isBack = change.order.edits && change.order.edits->toOriginal;
        memory.groups = wire::sideBySide(
            [config = isBack ? change.order.source : change.order.target] { return wire::allGroups(config); });
    }
    // Otherwise the interface thread might have to wait for them when it drops a refused plan.
    const auto awaitGroups = qScopeGuard([&memory] { memory.groups.wait(); });
    QList<Prepared> parts;
    for (auto order : QList<Order>{change.order} + change.further) {
        order.sourceMasks = masks;
        order.storesContent = storesContent;
        parts.append(TRY(prepareReplay(order, progress.store, progress.control, &memory)));
    }
    const auto resumed = std::ranges::find_if(parts, [](const Prepared& part) { return part.earlier.has_value(); });
    const QString group = resumed != parts.end() ? resumed->order.decided.group
                          : parts.size() > 1     ? parts.first().order.id
                                                 : QString();
    for (auto& part : parts) {
        part.order.decided.group = group;
        if (source.production || !part.order.decided.rules.isEmpty())
            for (const auto& suggestion : std::as_const(part.masking.suggestions))
                if (const QString text = unmaskedWarning(part.order, suggestion.rule.field); !text.isEmpty())
                    part.findings.append({Finding::Level::Warning, text});
    }
    return parts;
}

/// A one-time source has no past to continue and no range to find, so only the target is asked.
Result<QList<Prepared>> prepareOneTimePart(const Order& order, operations::Context& context) {
    const QString& topic = order.targetTopic;
    const auto state = TRY(topics::findTopic(context, topic, Text::tr("send to %1").arg(topic)));
    const auto [first, count] = order.oneTimeSource->numbers();
    Prepared part;
    part.order = order;
    part.order.source = part.order.target = context.cluster().config;
    part.order.ranges = {{0, first, count ? first + *count : NumberRanges::kEndless}};
    part.order.planned = true;
    part.messagesLeft = count;
    part.target.exists = true;
    part.target.partitions = static_cast<int>(state.partitions.size());
    part.target.topicId = state.topicId;
    part.target.configs = sending::settingsOf(changes::settingsOf(context, {client::ResourceKind::Topic, topic}));
    return QList<Prepared>{part};
}

/// New messages surprise no consumer, so the groups are listed only for those that existed before.
void describeReaders(const QList<Prepared>& parts, const QString& cluster, const PlanMemory& memory,
                     operations::Plan& plan) {
    if (parts.first().order.oneTimeSource) {
        plan.consequences.prepend(parts.first().messagesLeft == 1
                                      ? Text::tr("All consumers of the topic will receive it.")
                                      : Text::tr("All consumers of the topic will receive them."));
        return;
    }
    const auto& groups = memory.groups.get();
    plan.headline = headlineOf(parts, cluster, groups);
    plan.affected = readersOf(parts, groups);
    if (plan.affected.isEmpty() && !parts.first().newTopic)
        plan.details.append(Text::tr("No group reads %1.").arg(plan.target));
}

/// The pipeline cannot word this command, because it names the source's cluster and may hold a filter's literals.
void addReplayCommand(const QList<Prepared>& parts, const operations::ClusterInfo& source,
                      const operations::ClusterInfo& target, operations::Plan& plan) {
    Order shown = parts.first().order;
    // Without its ID, the command would start over.
    shown.named = shown.named || (parts.first().earlier && parts.size() == 1);
    const auto harms = operations::kindsOf(plan.harms);
    plan.samsaCommand = replayCommand(shown, source, target, Literals::Shown, harms);
    plan.loggedCommand = replayCommand(shown, source, target, Literals::Hidden, harms);
}

} // namespace

Result<operations::Plan> SendMessages::plan(operations::Context& context) const {
    if (!progress)
        return fail(ErrorCode::Invalid, Text::tr("send messages"),
                    Text::tr("the audit log does not keep them, so give the command or fill in the form again"));
    if (!order.planned) {
        progress->memory->samples.clear();
        progress->memory->admissions.clear();
    }
    const auto from = sourceCluster(context.cluster());
    progress->parts =
        TRY(order.oneTimeSource ? prepareOneTimePart(order, context) : prepareParts(*this, from, context));
    const auto& parts = std::as_const(progress->parts);
    operations::Plan plan;
    nameReplay(parts, from, context.cluster(), plan);
    plan.safety = operations::Safety::Disruptive;
    for (auto& part : progress->parts)
        TRY(admitPart(part, context, progress->control, *progress->memory, plan));
    if (order.oneTimeSource)
        TRY(planEditedLetter(progress->parts.first(), progress->store, context));
    TRY(sending::addFindings(findingsOf(parts), plan.title, plan));
    if (!order.file.isEmpty() && parts.first().source.file.messages == 0)
        return fail(ErrorCode::NotFound, plan.title, Text::tr("the file contains no messages"));
    if (const auto& letters = parts.first().letters; letters.sent.count == 0 && !letters.leftOut.isEmpty()) {
        QStringList reasons;
        for (const auto& group : letters.leftOut)
            reasons << group.sentence();
        return fail(ErrorCode::NotFound, plan.title, reasons.join(u' '));
    }
    if (std::ranges::all_of(parts, [](const Prepared& part) { return part.offsetsLeft() == 0 && !part.earlier; }))
        return fail(ErrorCode::NotFound, plan.title,
                    order.options.filter.text.isEmpty() ? Text::tr("there are no messages in that range")
                                                        : Text::tr("no message in that range matches"));

    SendMessages decided{parts.first().order, progress, source, sourceBackends};
    QStringList facts;
    for (const auto& part : parts) {
        if (part.newTopic) {
            TRY(topics::CreateTopic{*part.newTopic}.plan(context)); // It checks the name and the provider's limits.
            if (const QString& provider = part.target.rules.provider; !provider.isEmpty())
                plan.consequences.append(Text::tr("%1 is created through %2's API, with the settings that %2 allows.")
                                             .arg(part.newTopic->name, provider));
        }
        describePart(part, from.name, context.cluster(), plan);
        facts += expectedFacts(part);
        if (&part != &parts.first())
            decided.further.append(part.order);
    }
    describeWhole(parts, plan);
    describeReaders(parts, context.cluster().name, *progress->memory, plan);
    if (!plan.subject.isEmpty())
        plan.result = {QStringLiteral("messages"), plan.subject, {}, Text::tr("Open %1").arg(plan.subject)};
    plan.undoText = Text::tr("Cannot be undone.");
    plan.expectation = operations::fingerprint(facts);
    if (order.canBeReadAgain())
        addReplayCommand(parts, from, context.cluster(), plan);
    if (order.options.schemaIds == SchemaIds::Copy)
        plan.servers = {client::Server::named(order.target, client::kSchemaRegistry.prefix)};
    plan.change = decided;
    return plan;
}

} // namespace models::replay
