#include "models/groups/reset_offsets.h"

#include "models/base/format.h"
#include "models/base/refusal.h"
#include "models/base/time_as_offset.h"
#include "models/changes/affected.h"
#include "models/changes/cluster_reads.h"
#include "models/groups/group_table_model.h"
#include "models/groups/offset_plans.h"
#include "models/groups/recent_commits.h"
#include "models/groups/text.h"
#include "models/operations/harm.h"
#include "models/wire/admin_client.h"
#include "models/wire/maintenance_client.h"

#include <algorithm>

namespace models::groups {

using namespace Qt::StringLiterals;
using changes::someOf;
using client::partitionName;
using client::TopicPartition;
using operations::Plan;

namespace {

using To = ResetOffsets::To;

/// A larger shift could overflow, and no partition is that long.
constexpr qint64 kShiftMax = qint64{1} << 61;

/// What a reset does to one partition.
struct Move {
    qint64 begin = -1;
    qint64 end = -1;
    std::optional<client::CommittedOffset> from;
    client::CommittedOffset to;
    bool cut = false;        ///< The requested offset is out of range.
    bool overshoots = false; ///< The requested offset is beyond the end, and was not reached by a shift.
    bool out = false;        ///< The partition is left as it is.

    [[nodiscard]] qint64 fromOffset() const { return from ? from->offset : -1; }
    [[nodiscard]] qint64 within(qint64 offset) const { return std::clamp(offset, begin, std::max(begin, end)); }
    /// The messages after its start offset that a share group has finished. Other groups report no lag.
    [[nodiscard]] qint64 acknowledged() const {
        return from && from->lag >= 0 ? std::max<qint64>(0, end - within(from->offset) - from->lag) : 0;
    }
    /// Before Kafka 4.2, a share group does not report its lag either.
    [[nodiscard]] bool mayHaveAcknowledged() const {
        return from && (from->lag < 0 ? from->offset < end : acknowledged() > 0);
    }
    // These two are upper bounds, because not every offset is a message.
    [[nodiscard]] qint64 readAgain() const {
        if (!from || to.offset < 0)
            return 0;
        return std::max<qint64>(0, within(from->offset) - within(to.offset)) +
               std::min(acknowledged(), end - within(to.offset));
    }
    [[nodiscard]] qint64 skipped() const {
        if (!from || to.offset < 0)
            return 0;
        const qint64 passed = std::max<qint64>(0, within(to.offset) - within(from->offset));
        return from->lag >= 0 ? std::min(passed, from->lag) : passed;
    }
};
using Moves = QMap<TopicPartition, Move>;

QString membersText(const client::GroupDescription& group) {
    QStringList names;
    for (const auto& member : group.members.first(std::min<qsizetype>(3, group.members.size())))
        names.append(Text::tr("%1 on %2").arg(member.clientId, hostText(member.host)));
    const auto more = static_cast<int>(group.members.size() - names.size());
    return names.join(u", "_s) + (more > 0 ? Text::tr(" and %n more", nullptr, more) : QString());
}

/// Kafka accepts no offsets for a group with members, because they would overwrite them.
Result<void> checkEmpty(const client::GroupDescription& group, const QString& what) {
    if (!group.members.isEmpty())
        return fail(ErrorCode::Refused, what,
                    Text::tr("it has %n member(s) (%1): stop all consumers before resetting offsets", nullptr,
                             static_cast<int>(group.members.size()))
                        .arg(membersText(group)));
    if (!group.state.isEmpty() && group.state != u"Empty"_s && group.state != u"Dead"_s)
        return fail(ErrorCode::Refused, what,
                    Text::tr("the group is %1; offsets can only be reset while it has no members").arg(group.state));
    return {};
}

/// Kafka deletes offsets of a running group, but not in a topic to which a member subscribes.
Result<void> checkUnread(client::GroupDescription group, const ResetOffsets& change, const QString& what) {
    QSet<QString> topics;
    for (const auto& target : change.targets)
        topics.insert(target.partition.topic);
    const auto members = group.members;
    for (const auto& topic : topics) {
        group.members = members;
        group.members.removeIf([&topic](const client::GroupMember& member) {
            return std::ranges::count(member.assignment, topic, &TopicPartition::topic) == 0;
        });
        if (!group.members.isEmpty())
            return fail(
                ErrorCode::Refused, what,
                Text::tr("the group still reads %1 (%2): stop those consumers before deleting its offsets there")
                    .arg(topic, membersText(group)));
    }
    return {};
}

bool namesNoPartitions(const ResetOffsets& change) {
    return change.targets.isEmpty() && change.partitions.isEmpty() && change.topic.isEmpty();
}

/// Returns the other partitions of the topics that `moves` touch.
QList<TopicPartition> otherPartitions(const Moves& moves, const client::ClusterMetadata& metadata) {
    QSet<QString> topics;
    for (auto it = moves.cbegin(); it != moves.cend(); ++it)
        topics.insert(it.key().topic);
    QList<TopicPartition> others;
    for (const auto& topic : metadata.topics)
        if (topics.contains(topic.name))
            for (const auto& partition : topic.partitions)
                if (const TopicPartition each{topic.name, partition.partition}; !moves.contains(each))
                    others.append(each);
    return others;
}

/// An offset or a shift means nothing in a partition that the group has never read. A share group's first start offset
/// could not be undone.
bool coversWholeTopics(const ResetOffsets& change, bool share) {
    return namesNoPartitions(change) && !share && change.to != To::Offset && change.to != To::Shift;
}

/// Names what a reset leaves out although the user has not chosen that.
void warnOfLeftOut(const Moves& moves, const QList<client::CommittedOffset>& committed,
                   const client::ClusterMetadata& metadata, Plan& plan) {
    QSet<TopicPartition> withOffset;
    QStringList kept, unset;
    for (const auto& each : committed)
        if (each.offset >= 0 && !moves.contains(each.partition)) {
            withOffset.insert(each.partition);
            kept.append(partitionName(each.partition));
        }
    for (const auto& partition : otherPartitions(moves, metadata))
        if (!withOffset.contains(partition))
            unset.append(partitionName(partition));
    if (!kept.isEmpty())
        plan.warnings.append(Text::tr("The group keeps its own offsets in %1.").arg(someOf(kept)));
    if (!unset.isEmpty())
        plan.warnings.append(
            Text::tr("The group gets no offset in %1, so auto.offset.reset decides where consumers start there.")
                .arg(someOf(unset)));
}

/// Returns the partitions that the change covers, each with its current commit.
Result<Moves> chosen(const ResetOffsets& change, const QList<client::CommittedOffset>& committed,
                     const client::ClusterMetadata& metadata, const QString& what) {
    Moves moves;
    if (!change.targets.isEmpty()) {
        for (const auto& target : change.targets)
            moves[target.partition].to = target;
    } else if (!change.partitions.isEmpty()) {
        for (const auto& partition : change.partitions)
            moves[partition];
    } else if (!change.topic.isEmpty()) {
        for (const auto& topic : metadata.topics)
            if (topic.name == change.topic)
                for (const auto& partition : topic.partitions)
                    moves[{topic.name, partition.partition}];
        if (moves.isEmpty())
            return fail(ErrorCode::NotFound, what, Text::tr("there is no topic %1").arg(change.topic));
    } else {
        for (const auto& offset : committed)
            if (offset.offset >= 0 || offset.error)
                moves[offset.partition];
    }
    if (moves.isEmpty())
        return fail(ErrorCode::NotFound, what, Text::tr("the group has no offsets; choose a topic to give it some"));
    for (const auto& offset : committed) {
        const auto move = moves.find(offset.partition);
        if (move == moves.end())
            continue;
        if (offset.error) // Undo would mistake it for a partition without an offset.
            return fail(offset.error->code, what,
                        Text::tr("the offset of %1 could not be read: %2")
                            .arg(partitionName(offset.partition), offset.error->why));
        if (offset.offset >= 0)
            move->from = offset;
    }
    const auto existing = changes::partitionStates(metadata);
    for (auto it = moves.cbegin(); it != moves.cend(); ++it)
        if (!existing.contains(it.key()))
            return fail(ErrorCode::NotFound, what, Text::tr("there is no partition %1").arg(partitionName(it.key())));
    return moves;
}

Result<void> readBounds(Moves& moves, wire::AdminClient& admin, const QString& what) {
    QList<client::OffsetQuery> earliest, latest;
    for (auto it = moves.cbegin(); it != moves.cend(); ++it) {
        earliest.append({it.key(), client::OffsetAt::Earliest});
        latest.append({it.key(), client::OffsetAt::Latest});
    }
    for (const bool first : {true, false}) {
        auto answers = TRY(admin.offsets(first ? earliest : latest));
        for (const auto& answer : answers)
            (first ? moves[answer.partition].begin : moves[answer.partition].end) = answer.error ? -1 : answer.offset;
    }
    for (auto it = moves.cbegin(); it != moves.cend(); ++it)
        if (it->begin < 0 || it->end < 0)
            return fail(
                ErrorCode::Unreachable, what,
                Text::tr("the offsets of %1 are not available; it may have no leader").arg(partitionName(it.key())));
    return {};
}

/// A time would count as an offset beyond the end, and so the group would skip all its messages.
Result<void> checkOffsetsAreNoTimes(const ResetOffsets& change, const Moves& moves) {
    qint64 end = 0;
    for (const auto& move : moves)
        end = std::max(end, move.end);
    const QString timeOption = u"--to-time"_s;
    if (change.to == To::Offset)
        return checkIsNoTime(change.value, end, timeOption);
    for (const auto& target : change.targets)
        TRY(checkIsNoTime(target.offset, end, timeOption));
    return {};
}

Result<void> decide(const ResetOffsets& change, Moves& moves, wire::AdminClient& admin) {
    QHash<TopicPartition, qint64> byTime;
    if (change.to == To::Time) {
        QList<client::OffsetQuery> queries;
        for (auto it = moves.cbegin(); it != moves.cend(); ++it)
            queries.append({it.key(), client::OffsetAt::Timestamp, change.value});
        auto answers = TRY(admin.offsets(queries));
        for (const auto& answer : answers) {
            if (answer.error)
                return fail(answer.error->code, Text::tr("reset offsets of %1").arg(change.group),
                            Text::tr("%1: %2").arg(partitionName(answer.partition), answer.error->why));
            byTime.insert(answer.partition, answer.offset);
        }
    }
    for (auto it = moves.begin(); it != moves.end(); ++it) {
        qint64 wanted = -1;
        switch (change.to) {
        case To::Earliest:
            wanted = it->begin;
            break;
        case To::Latest:
            wanted = it->end;
            break;
        case To::Time:
            wanted = byTime.value(it.key(), -1) < 0 ? it->end : byTime.value(it.key());
            break;
        case To::Offset:
            wanted = change.value;
            break;
        case To::Shift:
            wanted = it->fromOffset() + std::clamp(change.value, -kShiftMax, kShiftMax);
            break;
        case To::Given:
            wanted = it->to.offset;
            break;
        }
        if (change.to == To::Shift && !it->from) {
            it->out = true; // There is no offset to shift.
            continue;
        }
        it->to = {it.key(), std::clamp(wanted, it->begin, std::max(it->begin, it->end)), -1, {}, std::nullopt};
        it->cut = it->to.offset != wanted;
        it->overshoots = wanted > it->to.offset && change.to != To::Shift;
    }
    return {};
}

QString noteOf(const Move& move) {
    if (move.to.offset < 0 || !move.from)
        return {};
    QStringList parts;
    if (move.readAgain() > 0)
        parts.append(Text::tr("%1 read again").arg(format::count(move.readAgain())));
    if (move.skipped() > 0)
        parts.append(Text::tr("%1 skipped").arg(format::count(move.skipped())));
    return parts.isEmpty() ? Text::tr("none skipped or read again") : parts.join(u", "_s);
}

/// Adds sentences about the effect of all moves together.
void weigh(const Moves& moves, Plan& plan) {
    qint64 again = 0, skipped = 0;
    QStringList cut, overshot, unshifted, outside;
    int forgotten = 0, fresh = 0;
    for (auto it = moves.cbegin(); it != moves.cend(); ++it) {
        if (it->out)
            unshifted.append(partitionName(it.key()));
        else if (it->overshoots && it->skipped() > 0)
            overshot.append(partitionName(it.key()));
        else if (it->cut)
            cut.append(partitionName(it.key()));
        else if (it->to.offset >= 0 && (it->to.offset < it->begin || it->to.offset > it->end))
            outside.append(partitionName(it.key()));
        again += it->readAgain();
        skipped += it->skipped();
        forgotten += !it->out && it->to.offset < 0;
        fresh += !it->out && it->to.offset >= 0 && !it->from;
    }
    if (again > 0)
        plan.consequences.append((again == 1 ? Text::tr("Up to %1 message will be read again.")
                                             : Text::tr("Up to %1 messages will be read again."))
                                     .arg(format::count(again)));
    if (skipped > 0)
        plan.consequences.append((skipped == 1
                                      ? Text::tr("Up to %1 message will be skipped: this group will never read it.")
                                      : Text::tr("Up to %1 messages will be skipped: this group will never read them."))
                                     .arg(format::count(skipped)));
    if (again > 0 || skipped > 0)
        plan.headline = plan.consequences.mid(plan.consequences.size() - (again > 0 && skipped > 0 ? 2 : 1)).join(u' ');
    if (fresh > 0)
        plan.consequences.append(Text::tr("Commits an offset for %n partition(s) that had none.", nullptr, fresh));
    if (forgotten > 0)
        plan.consequences.append(Text::tr(
            "%n partition(s) will have no committed offset, so auto.offset.reset decides where consumers start.",
            nullptr, forgotten));
    if (!overshot.isEmpty())
        plan.harms.append(
            {operations::HarmKind::Skipping,
             Text::tr("The offset is beyond the end of %1, so the group would skip all that it has not read there.")
                 .arg(someOf(overshot))});
    if (!cut.isEmpty())
        plan.warnings.append(
            Text::tr("These offsets are out of range, so the nearest valid ones are used: %1.").arg(someOf(cut)));
    if (!outside.isEmpty())
        plan.warnings.append(
            Text::tr("These offsets no longer exist, so auto.offset.reset decides where consumers start: %1.")
                .arg(someOf(outside)));
    if (!unshifted.isEmpty())
        plan.warnings.append(Text::tr("These partitions have no committed offset to shift, and stay unchanged: %1.")
                                 .arg(someOf(unshifted)));
}

/// Whether the plan has to set this partition's offset.
bool needsSetting(const Move& move, const ResetOffsets& change, bool share) {
    if (move.out)
        return false;
    if (move.fromOffset() != move.to.offset)
        return true;
    // Setting a share group's start offset also forgets the acknowledgements after it. Once a plan has decided to do
    // that, it stands.
    return share && change.to != To::Given && (!change.targets.isEmpty() || move.mayHaveAcknowledged());
}

/// Says why a plan sets no offset.
std::unexpected<Error> nothingToSet(const Moves& moves, const QString& what) {
    if (std::ranges::all_of(moves, &Move::out))
        return fail(ErrorCode::NotFound, what, Text::tr("the group has no offset to shift there"));
    if (std::ranges::any_of(moves, &Move::cut))
        return fail(ErrorCode::NothingToDo, what,
                    Text::tr("every partition is already as near to that offset as its range allows"));
    return fail(ErrorCode::NothingToDo, what, Text::tr("every partition is already at that offset"));
}

void planUndo(const ResetOffsets& done, const Moves& moves, Plan& plan) {
    ResetOffsets back{done.group, To::Given, 0, {}, {}, {}, done.share};
    qint64 acknowledged = 0;
    for (const auto& target : done.targets) {
        const Move move = moves.value(target.partition);
        acknowledged += move.acknowledged();
        if (move.fromOffset() != target.offset)
            back.targets.append(
                move.from.value_or(client::CommittedOffset{target.partition, client::kUnknown, -1, {}, std::nullopt}));
    }
    if (back.targets.isEmpty()) {
        plan.undoText = Text::tr("Cannot be undone: Kafka cannot restore acknowledgements.");
    } else if (done.share && std::ranges::any_of(back.targets, [](const auto& each) { return each.offset < 0; })) {
        plan.undoText = Text::tr("Cannot be undone: some partitions have no start offset to return to.");
    } else {
        plan.undo = std::move(back);
        plan.undoText = done.share ? shareUndoText(acknowledged)
                                   : Text::tr("Undo restores the current offsets if the group has not read since.");
    }
}

/// Returns the first error among the partitions.
Result<void> checkEach(const Result<QList<client::CommittedOffset>>& answers) {
    TRY(asStep(true, answers));
    // UNKNOWN_MEMBER_ID, REBALANCE_IN_PROGRESS, NON_EMPTY_GROUP and GROUP_SUBSCRIBED_TO_TOPIC
    static const QList<int> inUse{25, 27, 68, 86};
    const bool allRefused =
        std::ranges::all_of(*answers, [](const auto& each) { return each.error && wasTurnedDown(*each.error); });
    for (const auto& answer : *answers) {
        if (!answer.error)
            continue;
        Error error = *answer.error;
        error.what = partitionName(answer.partition);
        error.changedNothing = allRefused;
        const bool isInUse = inUse.contains(error.kafkaCode);
        error.code = isInUse ? ErrorCode::Refused : error.code;
        error.why = error.kafkaCode == inUse.last()
                        ? Text::tr("a member of the group still subscribes to %1").arg(answer.partition.topic)
                    : isInUse ? Text::tr("the group has active members (%1)").arg(error.why)
                              : error.what + u": "_s + error.why;
        return std::unexpected(error);
    }
    return {};
}

} // namespace

Result<Plan> ResetOffsets::plan(operations::Context& context) const {
    const QString what = Text::tr("reset offsets of %1").arg(group);
    if (group.isEmpty())
        return fail(ErrorCode::Invalid, Text::tr("reset offsets"), Text::tr("a group needs a name"));
    auto* admin = TRY(context.backend<wire::AdminClient>());
    const auto described = admin->group(group);
    if (!described && described.error().code != ErrorCode::NotFound)
        return std::unexpected(described.error());
    const bool onlyDeletes =
        to == To::Given && std::ranges::all_of(targets, [](const auto& each) { return each.offset < 0; });
    const bool staysRunning = onlyDeletes && described && described->type != u"share" && !described->members.isEmpty();
    if (described)
        TRY(staysRunning ? checkUnread(*described, *this, what) : checkEmpty(*described, what));
    const bool alive = described && described->state != u"Dead";
    ResetOffsets done = *this;
    done.targets.clear();
    done.isCopied = false;
    done.sourceGroup.clear();
    done.share = alive ? described->type == u"share" : share;
    const auto committed = TRY(changes::groupOffsets(context, group, done.share));
    const bool known = alive || std::ranges::any_of(committed, [](const auto& offset) { return offset.offset >= 0; });
    // As with kafka-consumer-groups.sh, setting offsets in a named topic creates the group.
    if (!known && namesNoPartitions(*this))
        return fail(ErrorCode::NotFound, what,
                    Text::tr("there is no such group; choose a topic to create the group with offsets for that topic"));

    const auto metadata = TRY(changes::metadataOf(context));
    auto moves = TRY(chosen(*this, committed, metadata, what));
    const auto added =
        coversWholeTopics(*this, done.share) ? otherPartitions(moves, metadata) : QList<TopicPartition>();
    for (const auto& partition : added)
        moves.insert(partition, {});
    TRY(readBounds(moves, *admin, what));
    TRY(checkOffsetsAreNoTimes(*this, moves));
    if (targets.isEmpty() || isCopied)
        TRY(decide(*this, moves, *admin));

    Plan plan;
    plan.title = Text::tr("Reset offsets of %1").arg(group);
    plan.action = Text::tr("Reset offsets");
    plan.doneText = Text::tr("Reset the offsets of %1", "done").arg(group);
    plan.result = changes::groupLink(group);
    plan.headline =
        staysRunning
            ? Text::tr("%1 keeps running, and its offsets in topics that it no longer reads are deleted.").arg(group)
            : Text::tr("%1 will continue from the new offsets.").arg(group);
    plan.target = plan.subject = group;
    // The fingerprint covers the commits. The ends may move on, because the targets are decided here.
    QStringList facts{u"reset"_s, group};
    for (const auto& [partition, move] : std::as_const(moves).asKeyValueRange()) {
        if (!needsSetting(move, *this, done.share))
            continue;
        plan.lines.append({partitionName(partition), move.from ? format::count(move.from->offset) : QString(),
                           move.to.offset < 0 ? QString() : format::count(move.to.offset), noteOf(move)});
        facts.append(u"%1@%2"_s.arg(partitionName(partition)).arg(move.fromOffset()));
        done.targets.append(move.to);
    }
    if (done.targets.isEmpty())
        return nothingToSet(moves, what);
    if (!known)
        plan.consequences.append(Text::tr("The group does not exist yet, and will be created."));
    if (alive && !done.share && !staysRunning)
        warnIfStillCommitting(context, group, plan);
    weigh(moves, plan);
    if (isCopied || namesNoPartitions(*this))
        warnOfLeftOut(moves, committed, metadata, plan);
    if (!sourceGroup.isEmpty())
        if (const Certainty visible = changes::topicVisibility(context); !visible.isExact())
            plan.warnings.append(Text::tr("%1 may have offsets in other topics, which are not copied, because %2.")
                                     .arg(sourceGroup, visible.reason));
    if (const auto same = static_cast<int>(moves.size() - done.targets.size()); same > 0)
        plan.details.append(Text::tr("No change for %n partition(s).", nullptr, same));
    if (done.share)
        plan.consequences.append(
            Text::tr("The group forgets its delivery counts, and which later messages were acknowledged."));
    if (done.share &&
        std::ranges::any_of(moves, [](const Move& move) { return move.mayHaveAcknowledged() && move.from->lag < 0; }))
        plan.details.append(Text::tr("The cluster does not report this group's lag, so the numbers ignore messages "
                                     "that were acknowledged after the start offset."));
    assumeSameTopics(metadata, done.targets, plan);
    if (to != To::Given && topic.isEmpty() && partitions.isEmpty())
        if (const Certainty visible = assumeVisibility(context, plan); !visible.isExact())
            plan.warnings.append(
                Text::tr("The group may have offsets in other topics, which are not reset, because %1.")
                    .arg(visible.reason));
    plan.safety = operations::Safety::Disruptive;
    const auto forgotten = std::ranges::count_if(done.targets, [](const auto& each) { return each.offset < 0; });
    // Kafka accepts or refuses each topic separately.
    plan.hasSteps = (forgotten > 0 && forgotten < done.targets.size()) ||
                    (!done.share && done.targets.first().partition.topic != done.targets.last().partition.topic);
    planUndo(done, moves, plan);
    if (staysRunning)
        plan.undoText = Text::tr("Undo restores the offsets, but only while the group's consumers are stopped.");
    plan.expectation = operations::fingerprint(facts);
    ResetOffsets forKafka = done;
    if (!added.isEmpty()) // The tool's --all-topics covers only the partitions that have an offset.
        forKafka.partitions = moves.keys();
    plan.command = kafkaResetCommand(forKafka, context);
    plan.change = std::move(done);
    return plan;
}

Result<QString> ResetOffsets::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    if (share) {
        TRY(admin->maintenance().setStartOffsets(approved, group, targets));
        return QString();
    }
    QList<client::CommittedOffset> set, forget;
    for (const auto& target : targets)
        (target.offset < 0 ? forget : set).append(target);
    if (!set.isEmpty())
        TRY(checkEach(admin->commitOffsets(approved, group, set)));
    if (!forget.isEmpty())
        TRY(asSteps(set.isEmpty(), checkEach(admin->deleteOffsets(approved, group, forget))));
    return QString();
}

Result<operations::Verified> ResetOffsets::verify(const Plan&, operations::Context& context) const {
    const auto committed = TRY(changes::groupOffsets(context, group, share));
    QHash<TopicPartition, qint64> now;
    for (const auto& offset : committed)
        now.insert(offset.partition, offset.offset);
    int right = 0;
    for (const auto& target : targets)
        right += now.value(target.partition, client::kUnknown) == target.offset;
    const auto all = static_cast<int>(targets.size());
    return operations::Verified{right == all ? Text::tr("%n partition(s) as planned", nullptr, all)
                                             : Text::tr("%1 of %2 partitions as planned").arg(right).arg(all),
                                right == all};
}

} // namespace models::groups
