#include "models/inventory/change_words.h"

#include "models/access/names.h"
#include "models/base/format.h"
#include "models/base/time_zone.h"
#include "models/changes/cluster_reads.h"
#include "models/inventory/inventory.h"
#include "models/inventory/text.h"
#include "models/maintenance/quotas.h"
#include "models/problems/time_bounds.h"
#include "models/topics/setting_arguments.h"
#include "models/topics/setting_guide.h"

#include <algorithm>

namespace models::inventory {

using namespace Qt::StringLiterals;

namespace {

using Kind = ClusterChange::Kind;
using Item = ClusterChange::Item;

int countOf(const ClusterChange& change) {
    return static_cast<int>(change.items.size());
}

bool isOfAcls(Kind kind) {
    return kind == Kind::AclAdded || kind == Kind::AclRemoved;
}

QString ownerOf(Kind kind, const Item& item) {
    if (isOfAcls(kind))
        return access::shown(aclIn(item.subject).principal);
    if (kind == Kind::Quota)
        return maintenance::entityText(entityIn(item.subject));
    return kind == Kind::BrokerSetting ? topics::resourceText({client::ResourceKind::Broker, item.subject})
                                       : item.subject;
}

QStringList ownersOf(const ClusterChange& change) {
    QStringList owners;
    for (const auto& item : change.items)
        owners.append(ownerOf(change.kind, item));
    owners.removeDuplicates();
    return owners;
}

bool itemsShare(const ClusterChange& change, const auto& member) {
    return std::ranges::count(change.items, std::invoke(member, change.items.first()), member) == change.items.size();
}

QString topicSentence(const ClusterChange& change) {
    const int count = countOf(change);
    const QString names = changes::someOf(ownersOf(change));
    const Item& first = change.items.first();
    switch (change.kind) {
    case Kind::TopicCreated:
        return (count == 1 ? Text::tr("The topic %1 was created.")
                           : Text::tr("%Ln topic(s) were created: %1.", nullptr, count))
            .arg(names);
    case Kind::TopicDeleted:
        return (count == 1 ? Text::tr("The topic %1 was deleted.")
                           : Text::tr("%Ln topic(s) were deleted: %1.", nullptr, count))
            .arg(names);
    case Kind::TopicRecreated:
        return (count == 1 ? Text::tr("The topic %1 was deleted and created again.")
                           : Text::tr("%Ln topic(s) were deleted and created again: %1.", nullptr, count))
            .arg(names);
    default:
        if (count > 1)
            return Text::tr("%Ln topic(s) got more partitions: %1.", nullptr, count).arg(names);
        return Text::tr("%1 went from %2 to %3 partitions.")
            .arg(names, format::count(shapeIn(first.before.value_or(QString())).partitions),
                 format::count(shapeIn(first.after.value_or(QString())).partitions));
    }
}

QString aclSentence(const ClusterChange& change) {
    const int count = countOf(change);
    const bool isAdded = change.kind == Kind::AclAdded;
    if (count == 1)
        return (isAdded ? Text::tr("An ACL was added: %1.") : Text::tr("An ACL was removed: %1."))
            .arg(whatOf(change.kind, change.items.first()));
    return (isAdded ? Text::tr("%Ln ACL(s) were added for %1.", nullptr, count)
                    : Text::tr("%Ln ACL(s) were removed from %1.", nullptr, count))
        .arg(changes::someOf(ownersOf(change)));
}

QString settingSentence(const ClusterChange& change) {
    constexpr qsizetype kTopicsNamedMax = 3;
    const QStringList all = ownersOf(change);
    const QString owners = change.kind == Kind::TopicSetting && all.size() > kTopicsNamedMax
                               ? Text::tr("%Ln topic(s)", nullptr, static_cast<int>(all.size()))
                               : changes::someOf(all);
    const Item& first = change.items.first();
    if (!itemsShare(change, &Item::name))
        return Text::tr("%Ln setting(s) of %1 were changed.", nullptr, countOf(change)).arg(owners);
    if (!itemsShare(change, &Item::after) || first.after == kHiddenValue || first.before == kHiddenValue)
        return Text::tr("%1 of %2 was changed.").arg(first.name, owners);
    const QString before = valueText(change.kind, first, first.before);
    const QString after = valueText(change.kind, first, first.after);
    if (itemsShare(change, &Item::before) && before != after)
        return Text::tr("%1 of %2 went from %3 to %4.").arg(first.name, owners, before, after);
    return first.after ? Text::tr("%1 of %2 was set to %3.").arg(first.name, owners, after)
                       : Text::tr("%1 of %2 is no longer set.").arg(first.name, owners);
}

} // namespace

QString nameOf(Kind kind) {
    static const QStringList names{u"topic-created"_s,    u"topic-deleted"_s, u"topic-recreated"_s,
                                   u"partitions-added"_s, u"topic-setting"_s, u"broker-setting"_s,
                                   u"acl-added"_s,        u"acl-removed"_s,   u"quota"_s};
    return names.at(static_cast<int>(kind));
}

QString labelOf(const ClusterChange& change) {
    if (change.kind == Kind::TopicCreated)
        return Text::tr("Created");
    return change.kind == Kind::TopicDeleted ? Text::tr("Deleted") : Text::tr("Changed");
}

QString captionOf(const ClusterChange& change) {
    switch (change.kind) {
    case Kind::TopicCreated:
        return Text::tr("Topic created");
    case Kind::TopicDeleted:
        return Text::tr("Topic deleted");
    case Kind::TopicRecreated:
        return Text::tr("Topic recreated");
    case Kind::PartitionsAdded:
        return Text::tr("Partitions added");
    case Kind::AclAdded:
        return Text::tr("ACL added");
    case Kind::AclRemoved:
        return Text::tr("ACL removed");
    case Kind::Quota:
        return Text::tr("Quota changed");
    default:
        return Text::tr("Setting changed");
    }
}

QString sentenceOf(const ClusterChange& change) {
    if (isOfAcls(change.kind))
        return aclSentence(change);
    return change.items.first().name.isEmpty() ? topicSentence(change) : settingSentence(change);
}

QString clauseOf(const ClusterChange& change) {
    const Item& first = change.items.first();
    switch (change.kind) {
    case Kind::TopicCreated:
        return Text::tr("%1 was created").arg(first.subject);
    case Kind::TopicDeleted:
        return Text::tr("%1 was deleted").arg(first.subject);
    case Kind::TopicRecreated:
        return Text::tr("%1 was deleted and created again").arg(first.subject);
    case Kind::PartitionsAdded:
        return Text::tr("partitions were added to %1").arg(first.subject);
    case Kind::AclAdded:
        return Text::tr("an ACL was added");
    case Kind::AclRemoved:
        return Text::tr("an ACL was removed");
    case Kind::Quota:
        return Text::tr("a quota was changed");
    default:
        return Text::tr("%1 was changed").arg(whatOf(change.kind, first));
    }
}

QStringList namesOf(const ClusterChange& change) {
    constexpr qsizetype kNamesMax = 5;
    if (change.kind == Kind::BrokerSetting || change.kind == Kind::Quota)
        return {};
    return ownersOf(change).mid(0, kNamesMax);
}

QString authorOf(const ClusterChange& change) {
    return change.isOwn() ? Text::tr("by Samsa") : Text::tr("by another client");
}

QString whenOf(const ClusterChange& change, qint64 nowMs) {
    constexpr qint64 kOneMomentMs = 2000;
    const auto isToday = [nowMs](qint64 timeMs) { return zone::at(timeMs).date() == zone::at(nowMs).date(); };
    const auto timeText = [&isToday](qint64 timeMs) {
        return isToday(timeMs) ? format::clock(timeMs, false) : format::dayAndClock(timeMs, false);
    };
    if (change.toMs - change.fromMs <= kOneMomentMs)
        return Text::tr("at %1").arg(timeText(change.fromMs));
    const qint64 latestMs =
        isToday(change.toMs) ? problems::roundedUpToSecond(change.toMs) : problems::roundedUpToMinute(change.toMs);
    return Text::tr("between %1 and %2").arg(timeText(change.fromMs), timeText(latestMs));
}

QString originOf(const ClusterChange& change, qint64 nowMs) {
    return Text::tr("The change was made %1 %2.", "by whom, and when").arg(authorOf(change), whenOf(change, nowMs));
}

QStringList undoCommandOf(const ClusterChange& change) {
    if (!change.canUndo)
        return {};
    return change.isOwn() ? QStringList{u"undo"_s, QString::number(change.auditId)}
                          : QStringList{u"state"_s, u"undo"_s, QString::number(change.id)};
}

QString whatOf(Kind kind, const Item& item) {
    if (isOfAcls(kind))
        return access::sentenceOf(aclIn(item.subject));
    return item.name.isEmpty() ? item.subject : Text::tr("%1 of %2").arg(item.name, ownerOf(kind, item));
}

QString valueText(Kind kind, const Item& item, const std::optional<QString>& value) {
    if (isOfAcls(kind))
        return value ? Text::tr("present") : QString();
    if (item.name.isEmpty())
        return value ? changes::partitionCount(shapeIn(*value).partitions) : QString();
    if (kind == Kind::Quota)
        return value ? maintenance::limitText(item.name, value->toDouble()) : Text::tr("no limit");
    if (value == kHiddenValue)
        return topics::maskedValue();
    if (!value && item.defaultValue.isEmpty())
        return Text::tr("the default");
    return access::shown(topics::settingShown(item.name, value.value_or(item.defaultValue)));
}

} // namespace models::inventory
