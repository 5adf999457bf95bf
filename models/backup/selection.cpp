#include "models/backup/selection.h"

#include "models/backup/survey.h"
#include "models/backup/text.h"
#include "models/base/format.h"
#include "models/base/moment.h"
#include "models/base/names.h"
#include "models/changes/cluster_reads.h"
#include "models/store/backup_notes.h"

#include <QJsonArray>

namespace models::backup {

using namespace Qt::StringLiterals;

namespace {

Result<Point> readChosen(const Archive& archive, const Manifest& manifest) {
    auto point = archive.read(manifest);
    if (!point && isDamage(point.error()))
        point.error().why = Text::tr("%1; choose another point (--point)").arg(point.error().why);
    return point;
}

ChosenTopic chosenFrom(const Point& point, const QString& id, const SavedTopic& topic) {
    return {topic, {id}, point.clusterId, point.maskRules, !point.maskedWith.isEmpty(), point.clusterKey, topic.readMs};
}

/// Adds the messages that `later` has after those of `chosen`. Returns false if it is another topic.
bool extend(ChosenTopic& chosen, const SavedTopic& later, const QString& id, QStringList& warnings) {
    SavedTopic& topic = chosen.topic;
    bool continues = later.id == topic.id && later.partitions.size() >= topic.partitions.size();
    for (int i = 0; continues && i < topic.partitions.size(); ++i)
        continues = later.partitions[i].end >= topic.partitions[i].end;
    if (!continues)
        return false;
    chosen.points.append(id);
    bool hasGap = false, mayRepeat = false;
    for (int i = 0; i < later.partitions.size(); ++i) {
        const SavedPartition& more = later.partitions[i];
        if (i == topic.partitions.size())
            topic.partitions.append({more.start, more.start});
        SavedPartition& partition = topic.partitions[i];
        hasGap = hasGap || more.missed > 0 || more.start > partition.end;
        qint64 deletedUntilMs = -1;
        for (const auto& chunk : std::as_const(partition.chunks))
            if (more.start > std::max(chunk.first, partition.start))
                deletedUntilMs = std::max(deletedUntilMs, chunk.newestMs);
        for (const auto& chunk : more.chunks)
            if (chunk.next > partition.end) {
                partition.chunks.append(chunk);
                mayRepeat = mayRepeat || (chunk.oldestMs >= 0 && chunk.oldestMs <= deletedUntilMs);
            }
        partition.end = more.end;
    }
    topic.withheld = std::max(topic.withheld, later.withheld);
    topic.schemaIds = later.schemaIds + topic.schemaIds;
    topic.schemaIds.removeDuplicates();
    for (const auto& schema : later.schemas)
        if (!topic.schemas.contains(schema))
            topic.schemas.append(schema);
    if (hasGap)
        warnings.append(Text::tr("%1 deleted messages that had arrived after %2, and they are in no backup.")
                            .arg(topic.name, format::dateTime(chosen.reachesMs)));
    if (mayRepeat)
        warnings.append(Text::tr("%1 got old messages after %2, as from an undo or a restore, so some may come twice. "
                                 "To avoid that, choose one point (--point).")
                            .arg(topic.name, format::dateTime(chosen.reachesMs)));
    chosen.reachesMs = later.readMs;
    return true;
}

Result<QList<Manifest>> visiblePoints(const Archive& archive, const Choice& choice) {
    auto points = TRY(archive.manifests());
    if (points.isEmpty())
        return fail(ErrorCode::NotFound, archive.name(), Text::tr("no backup has been completed here yet"));
    points.removeIf([&choice](const Manifest& each) {
        return !each.id.startsWith(choice.point) || (!choice.newestPoint.isEmpty() && each.id > choice.newestPoint);
    });
    if (points.isEmpty() || (!choice.point.isEmpty() && points.size() > 1))
        return fail(ErrorCode::NotFound, u"--point"_s,
                    Text::tr("%1 does not name exactly one point; 'samsa backup list' shows them")
                        .arg(choice.point.isEmpty() ? choice.newestPoint : choice.point));
    return points;
}

} // namespace

QStringList Choice::words() const {
    QStringList all;
    for (const auto& topic : topics)
        all << u"--topic"_s << topic;
    if (!point.isEmpty())
        all << u"--point"_s << point;
    if (untilMs)
        all << u"--until"_s << momentText(*untilMs);
    return all;
}

void Choice::addTo(QJsonObject& json) const {
    json.insert(u"topics"_s, QJsonArray::fromStringList(topics));
    json.insert(u"point"_s, point);
    json.insert(u"newestPoint"_s, newestPoint);
    if (untilMs)
        json.insert(u"untilMs"_s, *untilMs);
}

Choice Choice::fromJson(const QJsonObject& json) {
    return {json[u"topics"].toVariant().toStringList(), json[u"point"].toString(),
            json.contains(u"untilMs") ? std::optional(json[u"untilMs"].toInteger()) : std::nullopt,
            json[u"newestPoint"].toString()};
}

QList<operations::Parameter> choiceParameters() {
    return {{.name = u"topic"_s,
             .help = Text::tr("Take only these topics, such as orders, pay*."),
             .repeated = true,
             .completion = operations::Parameter::Names::Topics,
             .label = Text::tr("Topics")},
            {.name = u"point"_s,
             .help = Text::tr("The ID of a point. The default is the newest one."),
             .label = Text::tr("Backup point")},
            {.name = u"until"_s,
             .help = Text::tr("Leave out messages whose timestamp is after this time."),
             .label = Text::tr("Messages up to"),
             .chooser = operations::Parameter::Chooser::Time}};
}

Result<Choice> choiceIn(const operations::Arguments& arguments) {
    Choice choice{patternsIn(arguments), arguments.text(u"point"_s)};
    if (arguments.has(u"until"_s))
        choice.untilMs = TRY(parseMoment(arguments.text(u"until"_s)));
    return choice;
}

Result<Selection> select(const Archive& archive, const Choice& choice) {
    const auto points = TRY(visiblePoints(archive, choice));
    Selection selection{.newestPoint = points.last().id};
    const qsizetype before = std::ranges::count_if(
        points, [&](const Manifest& each) { return !choice.untilMs || timeOfPoint(each.id) <= *choice.untilMs; });
    QStringList unmatched = choice.topics;
    const auto matches = [](const QStringList& patterns, const QString& name) {
        return std::ranges::any_of(patterns, [&name](const QString& each) { return matchesGlob(each, name); });
    };
    const auto take = [&](const Point& point, const QString& id, const QStringList& patterns) {
        for (const auto& topic : point.topics)
            if ((choice.topics.isEmpty() || matches(patterns, topic.name)) && !selection.topics.contains(topic.name)) {
                selection.topics.insert(topic.name, chosenFrom(point, id, topic));
                unmatched.removeIf([&topic](const QString& each) { return matchesGlob(each, topic.name); });
            }
    };
    QStringList gone;
    for (qsizetype i = before - 1; i >= 0 && (i == before - 1 || !unmatched.isEmpty()); --i) {
        const Point point = TRY(readChosen(archive, points[i]));
        take(point, points[i].id, QStringList(unmatched));
        gone = i == before - 1 ? point.gone.keys() : gone;
    }
    // A point is named after the end of its run, so the one after the time may have been read before it.
    QStringList open = selection.topics.keys();
    for (qsizetype i = before; i < points.size() && (i == before || !open.isEmpty()); ++i) {
        const Point later = TRY(readChosen(archive, points[i]));
        open.removeIf([&](const QString& name) {
            const auto more = later.topics.constFind(name);
            if (more == later.topics.cend() || extend(selection.topics[name], *more, points[i].id, selection.warnings))
                return false;
            selection.warnings.append(
                Text::tr("%1 was created again or lost messages later on, and this takes the earlier "
                         "topic. For the later one, choose the point %2 (--point).")
                    .arg(name, points[i].id));
            return true;
        });
        if (i == before) {
            const QStringList earlier = selection.topics.keys();
            take(later, points[i].id, choice.topics);
            std::ranges::set_difference(selection.topics.keys(), earlier, std::back_inserter(open));
        }
        open.removeIf([&](const QString& name) { return selection.topics[name].reachesMs >= choice.untilMs; });
    }
    gone.removeIf([&](const QString& name) {
        return selection.topics.contains(name) || (!choice.topics.isEmpty() && !matches(choice.topics, name));
    });
    if (!gone.isEmpty())
        selection.warnings.append(
            Text::tr("These topics were deleted before this point, and are taken only if you name them: %1.")
                .arg(changes::someOf(gone)));
    selection.hasEarlierPoints = before > 1;
    if (!unmatched.isEmpty())
        return fail(ErrorCode::NotFound, archive.name(),
                    Text::tr("no saved topic matches %1").arg(unmatched.join(u", ")));
    const QStringList damaged = store::readBackupNote({}, archive.name()).damagedFiles;
    for (const auto& chosen : std::as_const(selection.topics)) {
        const SavedTopic& topic = chosen.topic;
        if (topic.needsAnyOf(damaged))
            selection.warnings.append(Text::tr("The last verification found damage in %1 at this point, so this will "
                                               "probably fail. The list of points shows which others are damaged.")
                                          .arg(topic.name));
        const auto isNewer = [&choice](const SavedPartition& each) {
            return std::ranges::all_of(each.chunks,
                                       [&choice](const Chunk& chunk) { return chunk.oldestMs > choice.untilMs; });
        };
        if (choice.untilMs && topic.sum(&Chunk::messages) > 0 && std::ranges::all_of(topic.partitions, isNewer))
            selection.warnings.append(
                Text::tr("Few or none of the saved messages of %1 are from before the time that you chose.")
                    .arg(topic.name));
        if (choice.untilMs && chosen.reachesMs < *choice.untilMs)
            selection.warnings.append(Text::tr("The backup of %1 ends at %2, before the time that you chose.")
                                          .arg(topic.name, format::dateTime(chosen.reachesMs)));
        if (chosen.isMasked)
            selection.warnings.append(Text::tr("The backup is masked, so it cannot bring back the original values."));
        selection.warnings += gapsOf(topic);
    }
    selection.warnings.removeDuplicates();
    return selection;
}

qint64 Bounds::count(const Chunk& chunk, bool& isExact) const {
    qint64 first = std::max(chunk.first, wanted.first);
    const qint64 next = std::min(chunk.next, wanted.next);
    const qint64 newestMs = std::min(chunk.newestMs, wanted.untilMs.value_or(chunk.newestMs));
    auto sorted = held;
    std::ranges::sort(sorted, {}, &Stretch::first);
    qint64 offsets = 0;
    for (const auto& each : std::as_const(sorted)) {
        if (each.next <= first || each.first >= next)
            continue;
        if (each.untilMs.value_or(newestMs) < newestMs) {
            isExact = false;
            continue;
        }
        offsets += std::max<qint64>(0, each.first - first);
        first = each.next;
    }
    offsets += std::max<qint64>(0, next - first);
    const qint64 all = chunk.next - chunk.first;
    isExact = isExact && (offsets == 0 || ((offsets == all || chunk.messages == all) && newestMs == chunk.newestMs));
    return std::min(offsets, chunk.messages);
}

qint64 Bounds::count(const SavedPartition& partition, bool& isExact) const {
    qint64 total = 0;
    Bounds rest = *this;
    for (const auto& chunk : partition.chunks) {
        total += rest.count(chunk, isExact);
        rest.wanted.first = std::max(rest.wanted.first, chunk.next); // The chunks of two points may overlap.
    }
    return total;
}

} // namespace models::backup
