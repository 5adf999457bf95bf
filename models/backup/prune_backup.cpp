// The changes `backup prune`, `backup forget` and `backup delete-copy`.
#include "embedded-broker/platform/files.h"
#include "models/backup/archive.h"
#include "models/backup/backup_queries.h"
#include "models/backup/keep_copy.h"
#include "models/backup/text.h"
#include "models/backup/work.h"
#include "models/base/format.h"
#include "models/base/moment.h"
#include "models/changes/cluster_reads.h"

#include <QDateTime>
#include <QJsonArray>

namespace models::backup {

using namespace Qt::StringLiterals;
using operations::Context;
using operations::Parameter;
using operations::Plan;

namespace {

/// A file that no manifest names may belong to a backup that runs on another computer.
constexpr qint64 kOrphanAgeMs = 86'400'000;

struct PruneBackup {
    Address address;
    int keep = 1;
    std::optional<qint64> beforeMs = {};
    QStringList points = {}; ///< The plan decides them.
    SAMSA_CHANGE(PruneBackup);
};

struct Pruning {
    QList<Manifest> points;
    QList<StoredFile> files;
    QStringList lostTopics;
    QStringList trimmedTopics; ///< Their older messages are only in the removed points.
    qsizetype pointsLeft = 0;
    QSet<QString> knownManifests; ///< The files of all that were considered.
};

Result<Pruning> findPruning(const Archive& archive, const PruneBackup& request) {
    const auto all = TRY(archive.manifests());
    if (all.isEmpty())
        return fail(ErrorCode::NotFound, archive.name(), Text::tr("no backup has been completed here yet"));
    Pruning pruning;
    const auto storedFiles = TRY(archive.place().list(u"data/"_s));
    QSet<QString> wholeFiles, keptFiles, droppedFiles, keptTopics, wholeKept, wholeDropped;
    for (const auto& file : storedFiles)
        wholeFiles.insert(file.name);
    for (const auto& file : store::readBackupNote({}, archive.name()).damagedFiles)
        wholeFiles.remove(file);
    QHash<QString, QString> topicOfFile;
    // Returns the topics that have all their files.
    const auto note = [&](const Point& point, QSet<QString>& files) {
        QSet<QString> whole(point.topics.keyBegin(), point.topics.keyEnd());
        for (const auto& topic : point.topics)
            for (const auto& partition : topic.partitions)
                for (const auto& chunk : partition.chunks) {
                    files.insert(chunk.file);
                    topicOfFile.insert(chunk.file, topic.name);
                    if (!wholeFiles.contains(chunk.file))
                        whole.remove(topic.name);
                }
        return whole;
    };
    for (qsizetype i = all.size() - 1; i >= 0; --i) {
        const bool isOld =
            i < all.size() - request.keep && (!request.beforeMs || timeOfPoint(all[i].id) < *request.beforeMs);
        const bool goes = isOld && (request.points.isEmpty() || request.points.contains(all[i].id));
        const auto point = archive.read(all[i]);
        pruning.knownManifests.insert(all[i].file);
        if (!point && (!goes || !(isDamage(point.error()) || isArchived(point.error()))))
            return fail(point.error().code, point.error().what,
                        Text::tr("%1, so it is unknown which files are still needed").arg(point.error().why));
        (goes ? wholeDropped : wholeKept) += note(point.value_or(Point()), goes ? droppedFiles : keptFiles);
        for (const auto& topic : point.value_or(Point()).topics.keys()) {
            if (!goes)
                keptTopics.insert(topic);
            else if (!keptTopics.contains(topic))
                pruning.lostTopics.append(topic);
        }
        if (goes)
            pruning.points.prepend(all[i]);
    }
    if (const QStringList hurt = ((wholeDropped & keptTopics) - wholeKept).values(); !hurt.isEmpty())
        return fail(ErrorCode::Refused, {},
                    Text::tr("each point that would stay has a damaged or missing file of %1; make a new backup first")
                        .arg(changes::someOf(hurt)));
    // A file is an orphan only if every manifest is known.
    bool knowsAll = TRY(archive.place().list(u"points/"_s)).size() == all.size();
    for (const auto& manifest : TRY(archive.manifests(Archive::Folder::Unfinished))) {
        const auto point = archive.read(manifest);
        pruning.knownManifests.insert(manifest.file);
        knowsAll = knowsAll && point;
        note(point.value_or(Point()), keptFiles);
    }
    for (const auto& file : storedFiles) {
        const bool isOrphan = knowsAll && !pruning.points.isEmpty() && file.name.contains(u".zst") &&
                              file.modifiedMs < QDateTime::currentMSecsSinceEpoch() - kOrphanAgeMs;
        if (keptFiles.contains(file.name) || (!droppedFiles.contains(file.name) && !isOrphan))
            continue;
        pruning.files.append(file);
        if (keptTopics.contains(topicOfFile.value(file.name)))
            pruning.trimmedTopics.append(topicOfFile.value(file.name));
    }
    pruning.lostTopics.removeDuplicates();
    pruning.trimmedTopics.removeDuplicates();
    pruning.pointsLeft = all.size() - pruning.points.size();
    return pruning;
}

/// The files that the manifests of concurrent backups need, each with the ID of such a manifest.
Result<QHash<QString, QString>> filesNeededSince(const Archive& archive, const Pruning& pruning,
                                                 Archive::Folder folder) {
    QHash<QString, QString> needed;
    for (const auto& manifest : TRY(archive.manifests(folder))) {
        if (pruning.knownManifests.contains(manifest.file))
            continue;
        const auto point = archive.read(manifest);
        if (!point && !isDamage(point.error()))
            return std::unexpected(point.error());
        for (const auto& topic : point.value_or(Point()).topics)
            for (const auto& partition : topic.partitions)
                for (const auto& chunk : partition.chunks)
                    needed.insert(chunk.file, manifest.id);
    }
    return needed;
}

QString versioningSentence() {
    return Text::tr("The bucket has versioning, so it may keep the removed files and their messages until a lifecycle "
                    "rule deletes old versions.");
}

qint64 sizeOf(const QList<StoredFile>& files) {
    return std::accumulate(files.begin(), files.end(), qint64{0},
                           [](qint64 sum, const auto& each) { return sum + each.bytes; });
}

operations::ChangeType PruneBackup::type() {
    return {{{u"PruneBackup"_s, Text::tr("Prune a backup")}}, {}};
}

QJsonObject PruneBackup::toJson() const {
    QJsonObject json{{u"kind"_s, u"PruneBackup"_s},
                     {u"place"_s, address.place},
                     {u"keep"_s, keep},
                     {u"points"_s, QJsonArray::fromStringList(points)}};
    if (beforeMs)
        json.insert(u"beforeMs"_s, *beforeMs);
    return json;
}

Result<PruneBackup> PruneBackup::fromJson(const QJsonObject& json) {
    return PruneBackup{{json[u"place"].toString()},
                       std::max(1, json[u"keep"].toInt()),
                       json.contains(u"beforeMs") ? std::optional(json[u"beforeMs"].toInteger()) : std::nullopt,
                       json[u"points"].toVariant().toStringList()};
}

QList<QStringList> PruneBackup::commands() const {
    QStringList words = QStringList{u"backup"_s, u"prune"_s} + address.words();
    words << u"--keep"_s << QString::number(keep);
    if (beforeMs)
        words << u"--before"_s << momentText(*beforeMs);
    return {words};
}

Result<Plan> PruneBackup::plan(Context&) const {
    const Archive archive = TRY(Archive::open(address));
    const Pruning pruning = TRY(findPruning(archive, *this));
    if (pruning.points.isEmpty())
        return fail(ErrorCode::NothingToDo, {}, Text::tr("no point is old enough to be removed"));
    Plan plan;
    PruneBackup decided = *this;
    decided.points.clear();
    for (const auto& point : pruning.points) {
        decided.points.append(point.id);
        plan.lines.append({Text::tr("point %1").arg(point.id), format::dateTime(timeOfPoint(point.id)), {}});
    }
    if (!pruning.lostTopics.isEmpty())
        plan.losses.append(
            Text::tr("No point will hold these topics any more: %1.").arg(changes::someOf(pruning.lostTopics)));
    if (!pruning.trimmedTopics.isEmpty())
        plan.losses.append(
            Text::tr("Older messages of %1 may be only in these points.").arg(changes::someOf(pruning.trimmedTopics)));
    const bool keepsVersions = archive.place().rules().keepsVersions;
    const int left = static_cast<int>(pruning.pointsLeft);
    plan.consequences.append((keepsVersions ? Text::tr("Removes %1, and keeps %n point(s).", nullptr, left)
                                            : Text::tr("Frees %1, and keeps %n point(s).", nullptr, left))
                                 .arg(format::bytes(sizeOf(pruning.files))));
    if (keepsVersions)
        plan.warnings.append(versioningSentence());
    plan.change = decided;
    plan.title = Text::tr("Remove %n point(s)", nullptr, static_cast<int>(pruning.points.size()));
    plan.consequences.prepend(Text::tr("The place is %1.").arg(address.place));
    plan.action = Text::tr("Remove points");
    plan.doneText = Text::tr("Pruned %1").arg(address.place);
    plan.headline = Text::tr("%n point(s) will be permanently removed from the backup.", nullptr,
                             static_cast<int>(pruning.points.size()));
    plan.target = address.place;
    plan.subject = address.place.section(u'?', 0, 0).section(u'/', -1);
    plan.safety = operations::Safety::Destructive;
    plan.hasSteps = true;
    plan.undoText = Text::tr("Cannot be undone.");
    plan.expectation = operations::fingerprint(decided.points);
    return plan;
}

Result<QString> PruneBackup::apply(const client::ApprovedPlan&, Context&) const {
    const auto lock = TRY(lockFor(address.place, address.place));
    const Archive archive = TRY(Archive::open(address));
    Pruning pruning = TRY(findPruning(archive, *this));
    for (const auto& point : pruning.points) // The manifests go first, so that no point is left without its files.
        TRY(archive.place().remove(point.file));
    // A backup on another computer may have built on these points. It writes its manifest and then looks for its files,
    // while this removes files and then looks for manifests, so at least one of the two notices a conflict.
    for (const auto folder : {Archive::Folder::Unfinished, Archive::Folder::Points}) {
        const auto needed = TRY(filesNeededSince(archive, pruning, folder));
        pruning.files.removeIf([&needed](const StoredFile& file) { return needed.contains(file.name); });
    }
    const auto removed = inParallel(pruning.files.size(), 8,
                                    [&](qsizetype i, int) { return archive.place().remove(pruning.files[i].name); });
    const auto needed = TRY(filesNeededSince(archive, pruning, Archive::Folder::Points));
    for (const auto& file : std::as_const(pruning.files))
        if (needed.contains(file.name))
            return fail(ErrorCode::Storage, {},
                        Text::tr("another backup has just added the point %1, which needs files that were being "
                                 "removed; make a new backup")
                            .arg(needed.value(file.name)));
    TRY(removed);
    const QString size = format::bytes(sizeOf(pruning.files));
    if (archive.place().rules().keepsVersions)
        return QString(Text::tr("%1 removed").arg(size) + u". "_s + versioningSentence());
    return Text::tr("%1 freed").arg(size);
}

Result<operations::Verified> PruneBackup::verify(const Plan&, Context&) const {
    const auto left = TRY(TRY(Archive::open(address)).manifests());
    return operations::Verified{
        {}, std::ranges::none_of(left, [this](const Manifest& each) { return points.contains(each.id); })};
}

Result<operations::Change> makePrune(const operations::Arguments& arguments, Context&) {
    PruneBackup change{TRY(addressIn(arguments)), arguments.integer(u"keep"_s, 1)};
    if (change.keep < 1 || (!arguments.has(u"keep"_s) && !arguments.has(u"before"_s)))
        return fail(ErrorCode::Invalid, u"--keep"_s,
                    Text::tr("give the number of points to keep, at least 1, or a time (--before)"));
    if (arguments.has(u"before"_s))
        change.beforeMs = TRY(parseMoment(arguments.text(u"before"_s)));
    return change;
}

struct DeleteCopy {
    QString place;
    SAMSA_CHANGE(DeleteCopy);
};

operations::ChangeType DeleteCopy::type() {
    return {{{u"DeleteCopy"_s, Text::tr("Delete a kept copy")}}, {}};
}

QJsonObject DeleteCopy::toJson() const {
    return {{u"kind"_s, u"DeleteCopy"_s}, {u"place"_s, place}};
}

Result<DeleteCopy> DeleteCopy::fromJson(const QJsonObject& json) {
    return DeleteCopy{json[u"place"].toString()};
}

QList<QStringList> DeleteCopy::commands() const {
    return {{u"backup"_s, u"delete-copy"_s, place}};
}

Result<Plan> DeleteCopy::plan(Context&) const {
    auto copies = keptCopies();
    if (place != u"newest")
        copies.removeIf(
            [this](const KeptCopy& each) { return each.place != place && !each.place.endsWith(u'/' + place); });
    if (copies.isEmpty())
        return fail(ErrorCode::NotFound, place, Text::tr("there is no such copy; 'samsa backup copies' lists them"));
    const KeptCopy& copy = copies.last();
    Plan plan;
    plan.change = DeleteCopy{copy.place};
    plan.lines.append({Text::tr("copy from %1").arg(format::dateTime(copy.keptMs)), contentOfCopy(copy.place), {}});
    plan.losses.append(Text::tr("Undo can no longer bring these messages back."));
    plan.title = plan.action = Text::tr("Delete a kept copy");
    plan.doneText = Text::tr("Deleted the copy");
    plan.headline = Text::tr("The copy will be permanently deleted.");
    plan.target = copy.place;
    plan.subject = copy.place.section(u'-', -1);
    plan.safety = operations::Safety::Destructive;
    plan.undoText = Text::tr("Cannot be undone.");
    plan.expectation = operations::fingerprint({copy.place});
    return plan;
}

Result<QString> DeleteCopy::apply(const client::ApprovedPlan&, Context&) const {
    if (!platform::removeTree(place.toStdString()))
        return fail(ErrorCode::Storage, {}, Text::tr("%1 cannot be written").arg(place));
    return QString();
}

Result<operations::Verified> DeleteCopy::verify(const Plan&, Context&) const {
    return operations::Verified{{}, !platform::exists(place.toStdString())};
}

struct ForgetBackup {
    QString place;
    SAMSA_CHANGE(ForgetBackup);
};

operations::ChangeType ForgetBackup::type() {
    return {{{u"ForgetBackup"_s, Text::tr("Forget a backup")}}, {.savedSettings = true}};
}

QJsonObject ForgetBackup::toJson() const {
    return {{u"kind"_s, u"ForgetBackup"_s}, {u"place"_s, place}};
}

Result<ForgetBackup> ForgetBackup::fromJson(const QJsonObject& json) {
    return ForgetBackup{json[u"place"].toString()};
}

QList<QStringList> ForgetBackup::commands() const {
    return {{u"backup"_s, u"forget"_s, place}};
}

Result<Plan> ForgetBackup::plan(Context& context) const {
    if (std::ranges::count(store::readBackupNotes(context.cluster().key), place, &store::BackupNote::place) == 0)
        return fail(ErrorCode::NotFound, place, Text::tr("'samsa backup status' does not list this place"));
    Plan plan;
    plan.title = plan.action = Text::tr("Forget a backup");
    plan.doneText = Text::tr("Forgot %1").arg(place);
    plan.headline = Text::tr("Samsa will stop watching this backup, and keep its files.");
    plan.target = place;
    plan.consequences.append(Text::tr("The list and the alert leave out %1. Its files stay.").arg(place));
    plan.undoText = Text::tr("The next backup to this place lists it again.");
    plan.expectation = operations::fingerprint({place});
    return plan;
}

Result<QString> ForgetBackup::apply(const client::ApprovedPlan&, Context& context) const {
    store::writeBackupNote({context.cluster().key, place});
    return QString();
}

Result<operations::Verified> ForgetBackup::verify(const Plan&, Context& context) const {
    return operations::Verified{{}, store::readBackupNote(context.cluster().key, place).topics.isEmpty()};
}

} // namespace

operations::Change forgettingOf(const QString& place) {
    return ForgetBackup{place};
}

operations::Change deletionOfCopy(const QString& place) {
    return DeleteCopy{place};
}

void declarePruneBackup(operations::Registry& registry) {
    registry.addChange<PruneBackup>();
    registry.addChange<DeleteCopy>();
    registry.addChange<ForgetBackup>();
    registry.add({.id = u"backup forget"_s,
                  .title = Text::tr("Stop watching a place to which you no longer back up"),
                  .parameters = addressParameters().first(1),
                  .needs = {.savedSettings = true},
                  .examples = {{u"nightly"_s}},
                  .change = [](const operations::Arguments& arguments, Context&) -> Result<operations::Change> {
                      return ForgetBackup{TRY(addressIn(arguments)).place};
                  },
                  .forAssistants = false});
    registry.add(
        {.id = u"backup prune"_s,
         .title = Text::tr("Remove old points from a backup"),
         .description = Text::tr("It also removes the files that no other point needs. The newest point always stays."),
         .parameters =
             addressParameters({{.name = u"keep"_s,
                                 .type = Parameter::Type::Integer,
                                 .help = Text::tr("Keep at least so many of the newest points."),
                                 .label = Text::tr("Points to keep")},
                                {.name = u"before"_s,
                                 .help = Text::tr("Remove only points from before this time, such as '30 d ago'."),
                                 .label = Text::tr("Older than"),
                                 .chooser = operations::Parameter::Chooser::Time}}),
         .needs = {},
         .examples = {{u"nightly"_s, u"--keep"_s, u"1"_s},
                      {u"nightly"_s, u"--keep"_s, u"7"_s, u"--before"_s, u"30 d ago"_s}},
         .change = makePrune,
         .forAssistants = false});
    registry.add({.id = u"backup delete-copy"_s,
                  .title = Text::tr("Delete a kept copy before it expires"),
                  .parameters = {{.name = u"place"_s,
                                  .help = Text::tr("The copy's place, or \"newest\"."),
                                  .positional = true,
                                  .required = true}},
                  .needs = {},
                  .examples = {{u"newest"_s}},
                  .change = [](const operations::Arguments& arguments, Context&) -> Result<operations::Change> {
                      return DeleteCopy{arguments.text(u"place"_s)};
                  },
                  .forAssistants = false});
}

} // namespace models::backup
