#include "models/backup/backup_queries.h"

#include "models/backup/batches.h"
#include "models/backup/keep_copy.h"
#include "models/backup/restore.h"
#include "models/backup/text.h"
#include "models/backup/work.h"
#include "models/changes/cluster_reads.h"

#include <QDateTime>

#include <QThread>

namespace models::backup {

using namespace Qt::StringLiterals;
using operations::Answer;
using operations::Arguments;
using operations::Context;
using store::BackupNote;

namespace {

/// Work notes its progress every second while data flows, and waits for a broker or a bucket far less than this.
constexpr qint64 kSilentActivityMsMax = 360'000;

PlainTable emptyPlaceTable() {
    return {{{u"place"_s, Text::tr("Place")},
             {u"topics"_s, Text::tr("Topics")},
             {u"state"_s, Text::tr("Last run")},
             {u"saved"_s, Text::tr("Last backup")},
             {u"verified"_s, Text::tr("Last verified")},
             {u"verdict"_s, Text::tr("Verification")},
             {u"note"_s, Text::tr("Note")}}};
}

PlainTable emptyCopyTable() {
    return {{{u"topics"_s, Text::tr("Topics")},
             {u"cluster"_s, Text::tr("Cluster")},
             {u"messages"_s, Text::tr("Messages"), true},
             {u"bytes"_s, Text::tr("Size"), true},
             {u"kept"_s, Text::tr("Kept")},
             {u"expires"_s, Text::tr("Expires")},
             {u"place"_s, Text::tr("Place")}}};
}

PlainTable emptyPointTable() {
    return {{{u"point"_s, Text::tr("Point")},
             {u"time"_s, Text::tr("Time")},
             {u"topics"_s, Text::tr("Topics")},
             {u"messages"_s, Text::tr("Messages"), true},
             {u"bytes"_s, Text::tr("Size"), true},
             {u"gaps"_s, Text::tr("Gaps"), true},
             {u"note"_s, Text::tr("Note")}}};
}

PlainTable emptyDamageTable() {
    return {{{u"file"_s, Text::tr("File")},
             {u"problem"_s, Text::tr("Problem")},
             {u"content"_s, Text::tr("Content")},
             {u"points"_s, Text::tr("Points")}}};
}

PlainCell codedCell(const QString& text, const char* code, CellState state, std::optional<double> share = {}) {
    return {text, {}, state, share, QLatin1String(code)};
}

PlainCell stateOf(const BackupNote& note, qint64 nowMs) {
    const bool isSaving = note.activity == BackupNote::Activity::Saving;
    if (note.activity != BackupNote::Activity::None) {
        if (nowMs - note.activeMs > kSilentActivityMsMax)
            return codedCell(Text::tr("interrupted"), "interrupted", CellState::Warning);
        return codedCell(
            (isSaving ? Text::tr("saving, %1") : Text::tr("restoring, %1")).arg(format::percent(note.share)),
            isSaving ? "saving" : "restoring", CellState::Busy);
    }
    if (note.isMissing)
        return codedCell(Text::tr("missing"), "missing", CellState::Error);
    if (note.hasFailed)
        return codedCell(Text::tr("failed"), "failed", CellState::Error);
    return note.problem.isEmpty() ? codedCell(Text::tr("succeeded"), "complete", CellState::Normal)
                                  : codedCell(Text::tr("has gaps"), "gaps", CellState::Warning);
}

PlainCell ageCell(qint64 ms, qint64 nowMs, const QString& never) {
    PlainCell cell = ms > 0 ? operations::timeCell(ms) : operations::nullCell();
    cell.text = ms > 0 ? format::age(std::max<qint64>(0, nowMs - ms)) : never;
    return cell;
}

PlainCell verdictOf(const BackupNote& note) {
    if (note.verifiedMs == 0 || note.isMissing)
        return codedCell(Text::tr("unknown"), "unknown", CellState::Quiet);
    if (!note.damagedFiles.isEmpty())
        return codedCell(Text::tr("%n damaged file(s)", nullptr, static_cast<int>(note.damagedFiles.size())), "damaged",
                         CellState::Error);
    return note.verifiedMs < note.savedMs
               ? codedCell(Text::tr("intact; the newest point is not verified"), "older", CellState::Quiet)
               : codedCell(Text::tr("intact"), "whole", CellState::Normal);
}

QString missingSentence(const QString& id) {
    return Text::tr("The point %1 is missing. It is the last one that this computer has saved here.").arg(id);
}

QString remarksOn(const BackupNote& note) {
    QStringList remarks{note.isEncrypted ? Text::tr("It is encrypted.") : QString(),
                        note.isMasked ? Text::tr("It is masked.") : QString(),
                        note.isMissing ? missingSentence(pointIdAt(note.savedMs)) : QString(), note.problem};
    remarks.removeAll(QString());
    return remarks.join(u' ');
}

PlainCell topicsCell(const Point& point) {
    PlainCell cell = operations::listCell(point.topics.keys());
    cell.text = changes::someOf(point.topics.keys());
    return cell;
}

/// The messages, and the bytes of their files.
std::pair<qint64, qint64> contentOf(const Point& point) {
    std::pair<qint64, qint64> sums;
    for (const auto& topic : point.topics) {
        sums.first += topic.sum(&Chunk::messages);
        sums.second += topic.sum(&Chunk::bytes);
    }
    return sums;
}

Result<Point> newestPointIn(const QString& place) {
    const Archive archive = TRY(Archive::open({place}));
    const auto points = TRY(archive.manifests());
    return points.isEmpty() ? fail(ErrorCode::NotFound, {}, {}) : archive.read(points.last());
}

PlainTable copyTable(const QString& clusterName) {
    PlainTable table = emptyCopyTable();
    for (const auto& copy : keptCopies()) {
        const auto point = newestPointIn(copy.place);
        if (!clusterName.isEmpty() && (!point || point->clusterName != clusterName))
            continue;
        const auto [messages, bytes] = point ? contentOf(*point) : std::pair<qint64, qint64>(-1, -1);
        table.rows.append(
            {copy.place,
             {point ? topicsCell(*point) : codedCell(Text::tr("unfinished"), "unfinished", CellState::Warning),
              {point ? point->clusterName : QString()},
              countCell(messages),
              bytesCell(bytes),
              operations::timeCell(copy.keptMs),
              operations::timeCell(copy.expiresMs),
              {copy.place}}});
    }
    return table;
}

operations::Section copySection(const QString& clusterName) {
    return {.id = u"copies"_s,
            .title = Text::tr("Kept copies"),
            .table = copyTable(clusterName),
            .emptyText = Text::tr("No copy of deleted messages is kept.")};
}

Result<void> checkChunk(const Archive& archive, const Chunk& chunk) {
    return archive.forEachBatch(chunk, [](const broker::protocol::RecordBatchView& batch) {
        return forEachMessage(batch, [](const broker::protocol::RecordView&) { return Result<void>(); });
    });
}

/// The sentences are in the note, so people get only the number.
PlainCell gapsCell(const QList<Gap>& gaps) {
    PlainCell cell = countCell(sentencesOf(gaps).size());
    cell.state = gaps.isEmpty() ? CellState::Normal : CellState::Warning;
    cell.json = toJson(gaps);
    return cell;
}

Result<Answer> listPoints(const Arguments& arguments, Context&) {
    const Archive archive = TRY(Archive::open(TRY(addressIn(arguments))));
    PlainTable table = emptyPointTable();
    Answer answer;
    QHash<QString, QString> topicIds;
    const QStringList damagedFiles = store::readBackupNote({}, archive.name()).damagedFiles;
    for (const auto& manifest : TRY(archive.manifests())) {
        const auto point = archive.read(manifest);
        if (!point && !isDamage(point.error()) && !isArchived(point.error()))
            return std::unexpected(point.error());
        answer.ok = answer.ok && (point || isArchived(point.error()));
        QStringList notes =
            point && !point->maskedWith.isEmpty() ? QStringList{Text::tr("It is masked.")} : QStringList();
        QStringList damaged;
        for (const auto& topic : point ? point->topics : QMap<QString, SavedTopic>()) {
            if (topic.needsAnyOf(damagedFiles))
                damaged.append(topic.name);
            if (topicIds.value(topic.name, topic.id) != topic.id)
                notes.append(Text::tr("%1 was deleted and created again.").arg(topic.name));
            topicIds.insert(topic.name, topic.id);
        }
        const auto gaps = point ? point->gaps() : QList<Gap>();
        notes += sentencesOf(gaps);
        if (!damaged.isEmpty())
            notes.prepend(Text::tr("A file of %1 is damaged.").arg(changes::someOf(damaged)));
        if (!point)
            notes.prepend(isArchived(point.error()) ? Text::tr("The bucket has archived its manifest.")
                                                    : Text::tr("Its manifest is damaged."));
        const auto [messages, bytes] = point ? contentOf(*point) : std::pair<qint64, qint64>(-1, -1);
        table.rows.append({manifest.id,
                           {{manifest.id},
                            operations::timeCell(timeOfPoint(manifest.id)),
                            point ? topicsCell(*point) : operations::nullCell(),
                            countCell(messages),
                            bytesCell(bytes),
                            point ? gapsCell(gaps) : operations::nullCell(),
                            point && damaged.isEmpty() ? PlainCell{notes.join(u' ')}
                                                       : stateCell(notes.join(u' '), CellState::Error)}});
    }
    if (const QString missing =
            missingPointAfter(table.rows.isEmpty() ? QString() : table.rows.last().key, archive.name());
        !missing.isEmpty()) {
        answer.notes.append(missingSentence(missing));
        answer.ok = false;
    }
    if (!TRY(archive.manifests(Archive::Folder::Unfinished)).isEmpty())
        answer.notes.append(Text::tr("A later backup is running or was interrupted. Running it again continues it."));
    answer.sections = {{.id = u"points"_s,
                        .title = Text::tr("Points"),
                        .table = table,
                        .emptyText = Text::tr("No backup has been completed here yet.")}};
    return answer;
}

/// A data file, with all points that need it.
struct NeededFile {
    Chunk chunk;
    QString partition;
    QStringList points = {};
};

} // namespace

QString contentOfCopy(const QString& place) {
    const auto point = newestPointIn(place);
    return point ? u"%1: %2"_s.arg(changes::someOf(point->topics.keys()), messageCount(contentOf(*point).first))
                 : Text::tr("unfinished");
}

Result<Answer> backupStatus(const Arguments&, Context& context) {
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    const auto notes = store::readBackupNotes(context.cluster().key);
    PlainTable table = emptyPlaceTable();
    for (const auto& note : notes)
        table.rows.append({note.place,
                           {{note.place},
                            operations::listCell(note.topics),
                            stateOf(note, nowMs),
                            ageCell(note.savedMs, nowMs, Text::tr("never")),
                            ageCell(note.verifiedMs, nowMs, Text::tr("never")),
                            verdictOf(note),
                            {remarksOn(note)}}});
    return Answer{.sections = {{.id = u"places"_s,
                                .title = Text::tr("Backups"),
                                .table = table,
                                .emptyText = Text::tr("No backup of this cluster was made on this computer.")},
                               copySection(context.cluster().name)},
                  .notes = liftedSettings(context.cluster().key),
                  .detail = notes};
}

Result<Answer> verifyBackup(const Arguments& arguments, Context&) {
    const Address address = TRY(addressIn(arguments));
    const auto opened = Archive::open(address);
    if (!opened && isDamage(opened.error()))
        store::noteBackupVerified(address.place, {opened.error().what});
    const Archive archive = TRY(opened);
    PlainTable damage = emptyDamageTable();
    const auto report = [&damage](const QString& file, const Error& error, const QString& content,
                                  const QStringList& points) {
        PlainCell affected = operations::listCell(points);
        affected.text = changes::someOf(points);
        const bool isMissing = error.code == ErrorCode::NotFound;
        damage.rows.append({file,
                            {{file},
                             codedCell(isMissing ? Text::tr("missing") : Text::tr("damaged"),
                                       isMissing ? "missing" : "damaged", CellState::Error),
                             {content},
                             affected}});
    };
    const auto manifests = TRY(archive.manifests());
    if (const QString missing =
            missingPointAfter(manifests.isEmpty() ? QString() : manifests.last().id, archive.name());
        !missing.isEmpty())
        report(u"points/%1-*.json"_s.arg(missing), {ErrorCode::NotFound, {}, {}}, Text::tr("the newest manifest"),
               {missing});
    PlainTable gaps{{{u"point"_s, Text::tr("Point")},
                     {u"topic"_s, Text::tr("Topic")},
                     {u"kind"_s, Text::tr("Kind")},
                     {u"text"_s, Text::tr("Gap")}}};
    QMap<QString, NeededFile> needed;
    for (const auto& manifest : manifests) {
        const auto point = archive.read(manifest);
        if (!point && isDamage(point.error())) {
            report(manifest.file, point.error(), Text::tr("a manifest"), {manifest.id});
            continue;
        }
        for (const auto& gap : TRY(point).gaps())
            gaps.rows.append({QStringList{manifest.id, gap.topic, gap.kind}.join(u' '),
                              {{manifest.id}, {gap.topic}, {gap.kind}, stateCell(gap.sentence, CellState::Warning)}});
        for (const auto& topic : point->topics)
            for (int i = 0; i < topic.partitions.size(); ++i)
                for (const auto& chunk : topic.partitions[i].chunks) {
                    if (!needed.contains(chunk.file))
                        needed.insert(chunk.file, {chunk, client::partitionName({topic.name, i})});
                    needed[chunk.file].points.append(manifest.id);
                }
    }
    const auto files = needed.values();
    std::mutex mutex;
    qint64 messages = 0, bytes = 0;
    TRY(inParallel(files.size(), QThread::idealThreadCount() + 2, [&](qsizetype i, int) -> Result<void> {
        const auto& [chunk, partition, points] = files[i];
        const auto checked = checkChunk(archive, chunk);
        if (!checked && !isDamage(checked.error()))
            return checked;
        const std::scoped_lock lock(mutex);
        messages += checked ? chunk.messages : 0;
        bytes += checked ? chunk.bytes : 0;
        if (!checked)
            report(chunk.file, checked.error(),
                   Text::tr("%1, offsets %2 to %3").arg(partition).arg(chunk.first).arg(chunk.next - 1), points);
        return {};
    }));
    if (manifests.isEmpty() && damage.rows.isEmpty())
        return fail(ErrorCode::NotFound, archive.name(), Text::tr("no backup has been completed here yet"));
    std::ranges::sort(damage.rows, {}, &PlainRow::key);
    QStringList damaged;
    for (const auto& row : std::as_const(damage.rows))
        damaged.append(row.key);
    store::noteBackupVerified(address.place, damaged);
    const PlainTable read{
        {{u"points"_s, Text::tr("Points"), true},
         {u"files"_s, Text::tr("Data files"), true},
         {u"messages"_s, Text::tr("Whole messages"), true},
         {u"bytes"_s, Text::tr("Size"), true}},
        {{{}, {countCell(manifests.size()), countCell(files.size()), countCell(messages), bytesCell(bytes)}}}};
    Answer answer{
        {{.id = u"read"_s, .title = Text::tr("Read"), .table = read, .isRecord = true},
         {.id = u"damage"_s,
          .title = Text::tr("Damage"),
          .table = damage,
          .emptyText = Text::tr("Nothing is damaged.")},
         {.id = u"gaps"_s, .title = Text::tr("Gaps"), .table = gaps, .emptyText = Text::tr("No point has a gap.")}}};
    // A later run completes what an earlier point has left out, so only the gaps of the newest one count.
    const bool isIncomplete = !gaps.rows.isEmpty() && gaps.rows.last().cells.first().text == manifests.last().id;
    answer.ok = damage.rows.isEmpty() && !isIncomplete;
    if (isIncomplete)
        answer.notes.append(Text::tr("The newest point is incomplete."));
    if (!damage.rows.isEmpty())
        answer.notes.append(Text::tr("The next backup on this computer saves the topics with damaged files again. On "
                                     "another computer, that needs a full backup (--full)."));
    return answer;
}

bool hasFoundDamage(const Answer& verified) {
    const auto damage = std::ranges::find(verified.sections, u"damage"_s, &operations::Section::id);
    return !damage->table.rows.isEmpty();
}

void declareBackupQueries(operations::Registry& registry) {
    registry.add({.id = u"backup list"_s,
                  .title = Text::tr("List the points in time of a backup"),
                  .parameters = addressParameters(),
                  .needs = {},
                  .examples = {{u"nightly"_s}},
                  .query = listPoints,
                  .forAssistants = false});
    registry.add(
        {.id = u"backup verify"_s,
         .title = Text::tr("Verify a backup"),
         .description = Text::tr(
             "Reads every file, names those that are damaged or missing, and lists the gaps of each point. It exits "
             "with 3 if a file is damaged or the newest point has a gap."),
         .parameters = addressParameters(),
         .needs = {},
         .examples = {{u"nightly"_s}},
         .query = verifyBackup,
         .forAssistants = false});
    registry.add({.id = u"backup status"_s,
                  .title = Text::tr("Show the progress and the age of a cluster's backups"),
                  .description = Text::tr("It knows the backups that were made on this computer."),
                  .needs = {.savedSettings = true},
                  .examples = {{}},
                  .query = backupStatus});
    registry.add({.id = u"backup copies"_s,
                  .title = Text::tr("List the kept copies of deleted messages"),
                  .needs = {},
                  .examples = {{}},
                  .query = [](const Arguments&, Context&) -> Result<Answer> { return Answer{{copySection({})}}; }});
}

} // namespace models::backup
