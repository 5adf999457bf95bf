#include "models/replay/piped_input.h"

#include "embedded-broker/platform/files.h"
#include "models/base/format.h"
#include "models/replay/replay_history.h"
#include "models/replay/replay_position.h"
#include "models/replay/resume.h"
#include "models/replay/text.h"
#include "models/wire/admin_client.h"

#include <QDateTime>
#include <QDir>
#include <cerrno>
#include <cstring>
#include <unordered_set>

namespace models::replay {
namespace {

constexpr qint64 kHourMs = 3'600'000;
constexpr qint64 kInputKeptMs = kHourMs * 24 * kInputKeptDays;
constexpr int kUnfinishedExaminedMax = 200;

/// The reverse of ReplayStore::inputPath().
QString idOfInput(const QFileInfo& file) {
    return file.completeBaseName().section(u'-', 1);
}

bool hasExpired(const StoredReplay& stored) {
    return stored.updatedMs + kInputKeptMs < QDateTime::currentMSecsSinceEpoch();
}

/// It is empty if the input is gone.
std::optional<ImportFormat> formatOfKept(const StoredReplay& stored, const ReplayStore& store) {
    const auto format = recognise(store.inputPath(stored.id), readingOf(stored).value_or(ImportOptions()));
    return format ? std::optional(*format) : std::nullopt;
}

/// Counts the messages of the new input that are among the lines that an earlier import has sent.
qint64 countRepeated(const Prepared& prepared, const StoredReplay& earlier, qint64 linesSent,
                     const ReplayStore& store) {
    const auto earlierFormat = formatOfKept(earlier, store);
    if (!earlierFormat)
        return 0;
    const std::hash<std::string_view> hash;
    std::unordered_set<std::size_t> sent;
    ImportUnit unit;
    ImportUnits before(store.inputPath(earlier.id), earlierFormat->framing, earlierFormat->separator);
    if (before.open())
        while (before.next(unit) && unit.number <= linesSent)
            sent.insert(hash(unit.text));

    const ImportFormat& format = prepared.source.file.format;
    const auto isSentMessage = [&](const ImportUnit& each) {
        QStringList caveats;
        ExportNotes notes;
        return sent.contains(hash(each.text)) && messageOf(each, format, caveats, notes).value_or(std::nullopt) &&
               notes.transaction == TransactionState::Committed;
    };
    qint64 repeated = 0;
    ImportUnits now(prepared.order.file, format.framing, format.separator);
    if (now.open())
        while (now.next(unit))
            repeated += isSentMessage(unit) ? 1 : 0;
    return repeated;
}

} // namespace

bool isPipedInput(const QString& file) {
    return platform::isScratchPath(file.toStdString());
}

Result<void> keepInput(const Prepared& prepared, ReplayStore& store) {
    const QFileInfo kept(store.inputPath(prepared.order.id));
    if (prepared.earlier && kept.size() == prepared.source.file.sizeBytes)
        return {};
    const std::string folder = kept.path().toStdString(), path = kept.filePath().toStdString();
    const auto copy = [&] {
        const auto from = platform::openFile(prepared.order.file.toStdString(), platform::Open::Read);
        if (!from || !platform::makeDirectories(folder))
            return false;
        const auto to = platform::openFile(path, platform::Open::Truncate);
        return to && platform::copyFrom(from.get(), 0, to.get()) >= 0 && platform::syncFile(to.get()) &&
               platform::syncDirectory(folder);
    };
    if (copy())
        return {};
    const QString why = QString::fromLocal8Bit(std::strerror(errno));
    platform::removeFile(path);
    return fail(ErrorCode::Storage, Text::tr("keep the input in %1").arg(kept.path()), why);
}

void removeOldInputs(ReplayStore& store) {
    const QDir folder = QFileInfo(store.inputPath({})).dir();
    for (const auto& file : folder.entryInfoList({QStringLiteral("*.input")}, QDir::Files)) {
        const auto found = store.find(idOfInput(file));
        if (!found)
            continue;
        const bool isUnfinished = *found && (*found)->state != ReplayState::Done;
        // An import is stored only once its target has answered, so a new file may belong to one that is starting.
        const bool isNew = file.lastModified().msecsTo(QDateTime::currentDateTime()) < kHourMs;
        if (isUnfinished ? hasExpired(**found) : !isNew)
            QFile::remove(file.filePath());
    }
}

Result<void> continueKeptInput(Order& order, ReplayStore& store) {
    const QFileInfo file(order.file);
    const QString id = idOfInput(file);
    if (!file.exists() || file.canonicalFilePath() != QFileInfo(store.inputPath(id)).canonicalFilePath())
        return {};
    const auto stored = TRY(store.find(id));
    if (!stored || stored->targetTopic != order.targetTopic)
        return {};
    order.sourceTopic = stored->sourceTopic;
    if (order.named && order.id != id)
        return {};
    const Order begun = orderToResume(*stored);
    const bool changesReading = order.reading != ImportOptions() && order.reading != begun.reading;
    const bool changesPlacement = order.placement == Placement::Keep && begun.placement != Placement::Keep;
    if (changesReading || changesPlacement)
        return fail(
            ErrorCode::Invalid, Text::tr("continue import %1").arg(id),
            Text::tr("it was started with different options. Leave yours out to continue with the original ones"));
    order.id = id;
    order.named = order.named || !id.startsWith(u"r-");
    order.reading = begun.reading;
    order.placement = begun.placement;
    order.storedOptions = begun.storedOptions;
    return {};
}

ArrivedLines arrivedLines(const StoredReplay& stored) {
    return {stored.positions.value(0, 1) - 1, stored.state == ReplayState::Stopped};
}

ArrivedLines arrivedLines(const StoredReplay& stored, const client::ClientConfig& target) {
    ArrivedLines noted = arrivedLines(stored);
    if (!stored.transactional)
        return noted;
    // This fails while a transaction that holds a position may still be committed.
    const auto offsets = wire::AdminClient(target).stableCommitted(groupOf(stored.id), {{stored.targetTopic, 0}});
    if (!offsets)
        return noted;
    const auto position = fromCommitted(*offsets, stored.targetTopic);
    if (position && *position)
        return {(*position)->positions.value(0, 1) - 1, true, true};
    if (position && stored.tally.sent == 0)
        return {0, true};
    return noted;
}

QString describe(const ArrivedLines& arrived, Framing framing) {
    if (arrived.count == 0)
        return arrived.isExact ? Text::tr("Nothing arrived.") : Text::tr("The first messages may have arrived.");
    QString first = Text::tr("JSON values 1 to %1 arrived.");
    if (framing == Framing::Lines)
        first = Text::tr("Lines 1 to %1 arrived.");
    else if (framing == Framing::Rows)
        first = Text::tr("Rows 1 to %1 arrived.");
    return first.arg(format::count(arrived.count)) + u' ' +
           (arrived.isExact ? Text::tr("The others did not.") : Text::tr("Some later ones may also have arrived."));
}

QString howToContinuePiped(const StoredReplay& stored, const ReplayStore& store) {
    const QString kept = store.inputPath(stored.id);
    if (!QFile::exists(kept))
        return Text::tr("Its input is not kept, so it can be continued only with exactly the same input.");
    return Text::tr("To continue it, run samsa import with the file %1 instead of the pipe.").arg(kept);
}

QString adviceForPiped(const StoredReplay& stored, const ArrivedLines& arrived, const ReplayStore& store) {
    const auto kept = formatOfKept(stored, store);
    const QStringList sentences{Text::tr("The import %1 from standard input into %2 has been unfinished since %3.")
                                    .arg(stored.id, stored.targetTopic, format::dateTime(stored.updatedMs)),
                                describe(arrived, kept ? kept->framing : Framing::Lines),
                                howToContinuePiped(stored, store)};
    return sentences.join(u' ');
}

QList<Finding> checkUnfinishedPipes(const Prepared& prepared, ReplayStore& store) {
    using Level = Finding::Level;
    const Order& order = prepared.order;
    if (!isPipedInput(order.file) || prepared.earlier || prepared.newTopic || !prepared.target.exists)
        return {};
    const auto unfinished = store.newest(kUnfinishedExaminedMax, true);
    if (!unfinished)
        return {
            {Level::Warning, Text::tr("Samsa could not look for unfinished imports: %1").arg(unfinished.error().why)}};
    QList<Finding> all;
    for (const auto& listed : *unfinished) {
        if (!isPipedInput(listed.sourceServers) || listed.targetTopic != order.targetTopic || hasExpired(listed) ||
            isWorkedAt(store, listed.id))
            continue;
        const StoredReplay earlier = store.find(listed.id).value_or(std::nullopt).value_or(listed);
        const ArrivedLines arrived = arrivedLines(earlier, order.target);
        const bool isSameCluster = arrived.isFromTarget || earlier.targetServers == order.target.bootstrapServers;
        if (!isSameCluster || arrived.isNothing())
            continue;
        const qint64 repeated = countRepeated(prepared, earlier, arrived.count, store);
        const bool isRefused = repeated > 0 && !order.named;
        QStringList sentences{
            repeated > 0
                ? Text::tr("This input repeats messages that have already arrived (%1).").arg(format::count(repeated))
                : Text::tr("This input starts a new import, which may repeat messages of an earlier one."),
            adviceForPiped(earlier, arrived, store)};
        if (isRefused)
            sentences << Text::tr("To send all of this input anyway, give it a new name (--id).");
        all.append({isRefused ? Level::Blocker : Level::Warning, sentences.join(u' ')});
    }
    return all;
}

} // namespace models::replay
