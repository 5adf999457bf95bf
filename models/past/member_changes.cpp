#include "models/past/member_changes.h"

namespace models::past {
namespace {

using RecordKind = wire::GroupRecord::Kind;

bool givesAllMembers(const wire::GroupRecord& record) {
    return record.kind == RecordKind::ClassicMembers || record.kind == RecordKind::ClassicEnded ||
           record.kind == RecordKind::GroupEnded;
}

/// Returns whether anything differs.
bool appendDifferences(QList<MemberChange>& changes, qint64 timeMs, const MembersById& before,
                       const MembersById& after) {
    const qsizetype count = changes.size();
    for (auto member : before) {
        if (after.contains(member.memberId))
            continue;
        member.assignment.clear();
        changes.append({timeMs, member, true});
    }
    for (const auto& member : after)
        if (before.value(member.memberId) != member)
            changes.append({timeMs, member, false});
    return changes.size() > count;
}

struct FirstMembers {
    MembersById members = {};
    qint64 knownFromMs = GroupSpan::kNever;
};

/// Works out the members before the first record. The newer protocols write only what changes, so a member whose first
/// record is not its joining was there before, with partitions that are not known.
FirstMembers inferFirstMembers(const QList<wire::GroupRecord>& records, const std::optional<MembersById>& after) {
    FirstMembers first;
    first.knownFromMs = 0;
    std::optional<MembersById> unchanged = after;
    QSet<QString> changed;
    QHash<QString, qint64> describedMs;
    for (const auto& record : records) {
        if (record.kind == RecordKind::GroupEnded) {
            unchanged.emplace();
            break;
        }
        if (givesAllMembers(record)) {
            const bool isFirstGeneration = record.kind == RecordKind::ClassicMembers && record.epoch <= 1;
            return {{}, isFirstGeneration ? first.knownFromMs : record.timeMs};
        }
        const QString& id = record.members.first().memberId;
        if (record.kind == RecordKind::Member) {
            describedMs.insert(id, record.timeMs);
        } else if (!changed.contains(id)) {
            changed.insert(id);
            const bool joins = record.kind != RecordKind::MemberLeft && record.epoch <= 0 &&
                               describedMs.value(id, -1) == record.timeMs;
            if (joins)
                continue;
            auto member = after.value_or(MembersById()).value(id);
            member.memberId = id;
            member.assignment.clear();
            first.members.insert(id, member);
            first.knownFromMs = record.timeMs;
        }
    }
    if (!unchanged)
        return {first.members, GroupSpan::kNever};
    for (const auto& member : std::as_const(*unchanged))
        if (!changed.contains(member.memberId))
            first.members.insert(member.memberId, member);
    return first;
}

void applyRecord(MembersById& members, const wire::GroupRecord& record) {
    if (givesAllMembers(record)) {
        members.clear();
        for (const auto& member : record.members)
            members.insert(member.memberId, member);
        return;
    }
    const auto& given = record.members.first();
    if (record.kind == RecordKind::MemberLeft) {
        members.remove(given.memberId);
        return;
    }
    auto& member = members[given.memberId];
    if (record.kind == RecordKind::Member) {
        member = {given.memberId, given.instanceId, given.clientId, given.host, member.assignment};
    } else {
        member.memberId = given.memberId;
        member.assignment = given.assignment;
    }
}

} // namespace

void addMembers(GroupSpan& span, const SpanEvidence& evidence) {
    const bool continues = evidence.before && evidence.before->members;
    QList<wire::GroupRecord> records;
    for (const auto& record : evidence.records)
        if (record.kind != RecordKind::Commit && (!continues || record.offset >= span.fromOffset))
            records.append(record);
    FirstMembers first{{}, 0};
    if (continues)
        first.members = *evidence.before->members;
    else if (!evidence.beginsWithLog)
        first = inferFirstMembers(records, evidence.after.members);
    span.membersKnownFromMs = first.knownFromMs > span.toMs ? GroupSpan::kNever : first.knownFromMs;

    MembersById shown = first.members;
    MembersById members = shown;
    appendDifferences(span.members, records.isEmpty() ? span.fromMs : std::min(span.fromMs, records.first().timeMs), {},
                      shown);
    std::optional<qint64> generation;
    // Records of the same time are one change. A group that changes its protocol thus keeps its members.
    for (qsizetype index = 0; index < records.size() && records[index].timeMs <= span.toMs; ++index) {
        const auto& record = records.at(index);
        applyRecord(members, record);
        // A rebalance always starts a new generation.
        const bool endsRebalance =
            record.kind == RecordKind::ClassicMembers && std::exchange(generation, record.epoch) != record.epoch;
        if (index + 1 < records.size() && records[index + 1].timeMs == record.timeMs)
            continue;
        const bool hasChanged = appendDifferences(span.members, record.timeMs, shown, members);
        if (!hasChanged && endsRebalance && !members.isEmpty())
            span.rebalancesMs.append(record.timeMs);
        shown = members;
    }
}

MembersById membersAt(const QList<MemberChange>& changes, qint64 timeMs) {
    MembersById members;
    for (const auto& change : changes) {
        if (change.timeMs > timeMs)
            break;
        if (change.hasLeft)
            members.remove(change.member.memberId);
        else
            members.insert(change.member.memberId, change.member);
    }
    return members;
}

void appendMembers(GroupSpan& older, const GroupSpan& newer) {
    MembersById shown = membersAt(older.members, older.toMs);
    MembersById members = shown;
    const bool wasKnown = older.membersKnownFromMs != GroupSpan::kNever;
    // Where the newer span begins to know the members, it has the last word on who they are.
    const qint64 knownMs = std::max(newer.membersKnownFromMs, newer.fromMs);
    QMap<qint64, QList<MemberChange>> changesByTime;
    if (knownMs != GroupSpan::kNever)
        changesByTime.insert(knownMs, {});
    for (const auto& change : newer.members)
        if (change.timeMs > newer.fromMs || !wasKnown)
            changesByTime[std::max(change.timeMs, newer.fromMs)].append(change);
    for (const auto& [timeMs, changes] : changesByTime.asKeyValueRange()) {
        for (const auto& change : changes) {
            const auto& given = change.member;
            if (change.hasLeft)
                members.remove(given.memberId);
            else if (given.host.isEmpty() && members.contains(given.memberId))
                members[given.memberId].assignment = given.assignment; // Only the older span saw it join.
            else
                members.insert(given.memberId, given);
        }
        if (timeMs == knownMs) {
            const auto known = membersAt(newer.members, knownMs);
            members.removeIf([&known](MembersById::iterator each) { return !known.contains(each.key()); });
        }
        const bool hasChanged = appendDifferences(older.members, timeMs, shown, members);
        if (!hasChanged && timeMs == knownMs && timeMs > newer.fromMs && !members.isEmpty())
            older.rebalancesMs.append(timeMs);
        shown = members;
    }
    older.rebalancesMs += newer.rebalancesMs;
    if (!wasKnown)
        older.membersKnownFromMs = knownMs;
}

} // namespace models::past
