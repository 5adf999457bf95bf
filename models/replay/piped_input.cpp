#include "models/replay/piped_input.h"

#include "embedded-broker/platform/files.h"
#include "models/base/file_writer.h"
#include "models/base/format.h"
#include "models/replay/replay_history.h"
#include "models/replay/replay_position.h"
#include "models/replay/resume.h"
#include "models/replay/text.h"
#include "models/wire/admin_client.h"

#include <QCryptographicHash>
#include <QDateTime>
#include <QDir>
#include <QtEndian>
#include <cerrno>
#include <cstring>
#include <unordered_set>

namespace models::replay {
namespace {

constexpr qint64 kHourMs = 3'600'000;
constexpr qint64 kInputKeptMs = kHourMs * 24 * kInputKeptDays;
constexpr int kUnfinishedExaminedMax = 200;
constexpr qsizetype kCopiedAtOnce = 1 << 20;

/// The reverse of ReplayStore::inputPath().
QString idOfInput(const QFileInfo& file) {
    return file.completeBaseName().section(u'-', 1);
}

bool hasExpired(const StoredReplay& stored) {
    return stored.updatedMs + kInputKeptMs < QDateTime::currentMSecsSinceEpoch();
}

/// It is empty if the input is gone.
std::optional<formats::ImportFormat> formatOfKept(const StoredReplay& stored, const ReplayStore& store) {
    const auto format =
        formats::recognise(store.inputPath(stored.id), readingOf(stored).value_or(formats::ImportOptions()));
    return format ? std::optional(*format) : std::nullopt;
}

/// A file of digests is a sequence of these, in the byte order of the computer that wrote it.
struct LineDigest {
    qint64 number = 0;
    quint64 digest = 0;
};

quint64 digestOfLine(std::string_view text) {
    const QByteArray hash = QCryptographicHash::hash(QByteArrayView(text), QCryptographicHash::Sha256);
    return qFromLittleEndian<quint64>(hash.constData());
}

Result<void> writeDigests(const QString& input, const formats::ImportFormat& format, const QString& path) {
    formats::ImportUnits units(input, format.framing, format.separator);
    if (!units.open())
        return fail(ErrorCode::Storage, input, units.error());
    QByteArray bytes;
    for (formats::ImportUnit unit; units.next(unit);) {
        const LineDigest line{unit.number, digestOfLine(unit.text)};
        bytes.append(reinterpret_cast<const char*>(&line), sizeof line);
    }
    TRY(makeFolder(QFileInfo(path).path()));
    return writeFile(path, bytes);
}

/// The digests of the first `count` lines of an import.
std::unordered_set<quint64> digestsOfFirstLines(const StoredReplay& stored, qint64 count, const ReplayStore& store) {
    std::unordered_set<quint64> digests;
    if (const auto format = formatOfKept(stored, store)) {
        formats::ImportUnits units(store.inputPath(stored.id), format->framing, format->separator);
        if (units.open())
            for (formats::ImportUnit unit; units.next(unit) && unit.number <= count;)
                digests.insert(digestOfLine(unit.text));
    } else if (QFile file(store.digestsPath(stored.id)); file.open(QIODevice::ReadOnly)) {
        LineDigest line;
        while (file.read(reinterpret_cast<char*>(&line), sizeof line) == sizeof line && line.number <= count)
            digests.insert(line.digest);
    }
    return digests;
}

/// Counts the messages of the new input that are among the lines that an earlier import has sent.
qint64 countRepeated(const Prepared& prepared, const StoredReplay& earlier, qint64 linesSent,
                     const ReplayStore& store) {
    const auto sent = digestsOfFirstLines(earlier, linesSent, store);
    const formats::ImportFormat& format = prepared.source.file.format;
    const auto isSentMessage = [&](const formats::ImportUnit& each) {
        QStringList caveats;
        formats::ExportNotes notes;
        return sent.contains(digestOfLine(each.text)) &&
               messageOf(each, format, caveats, notes).value_or(std::nullopt) &&
               notes.transaction == formats::TransactionState::Committed;
    };
    qint64 repeated = 0;
    formats::ImportUnit unit;
    formats::ImportUnits now(prepared.order.file, format.framing, format.separator);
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
    const Order& order = prepared.order;
    if (!order.storesContent)
        return writeDigests(order.file, prepared.source.file.format, store.digestsPath(order.id));
    const QFileInfo kept(store.inputPath(order.id));
    if (prepared.earlier && kept.size() == prepared.source.file.sizeBytes)
        return {};
    const auto unreadable = [&order] {
        return fail(ErrorCode::Storage, order.sourceTopic, QString::fromLocal8Bit(std::strerror(errno)));
    };
    const auto input = platform::openFile(order.file.toStdString(), platform::Open::Read);
    if (!input)
        return unreadable();
    TRY(makeFolder(kept.path()));
    FileWriter copy(kept.filePath());
    QByteArray piece(kCopiedAtOnce, Qt::Uninitialized);
    for (quint64 offset = 0;;) {
        const qint64 size = platform::readAt(input.get(), offset, piece.data(), kCopiedAtOnce);
        if (size < 0)
            return unreadable();
        if (size == 0)
            return copy.commit();
        TRY(copy.write(QByteArrayView(piece).first(size)));
        offset += static_cast<quint64>(size);
    }
}

Result<void> withholdInput(const StoredReplay& stored, const ReplayStore& store) {
    QFile kept(store.inputPath(stored.id));
    if (!kept.exists())
        return {};
    // Without its digests, another input gets only a warning. That is no reason to keep the content.
    if (const auto format = formatOfKept(stored, store))
        (void)writeDigests(kept.fileName(), *format, store.digestsPath(stored.id));
    if (!kept.remove())
        return fail(ErrorCode::Storage, kept.fileName(), kept.errorString());
    return {};
}

void removeOldInputs(ReplayStore& store) {
    const QDir folder = QFileInfo(store.inputPath({})).dir();
    for (const auto& file :
         folder.entryInfoList({QStringLiteral("*.input"), QStringLiteral("*.digests")}, QDir::Files)) {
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
    const bool changesReading = order.reading != formats::ImportOptions() && order.reading != begun.reading;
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

QString describe(const ArrivedLines& arrived, formats::Framing framing) {
    if (arrived.count == 0)
        return arrived.isExact ? Text::tr("Nothing arrived.") : Text::tr("The first messages may have arrived.");
    QString first = Text::tr("JSON values 1 to %1 arrived.");
    if (framing == formats::Framing::Lines)
        first = Text::tr("Lines 1 to %1 arrived.");
    else if (framing == formats::Framing::Rows)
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
                                describe(arrived, kept ? kept->framing : formats::Framing::Lines),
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
        const QStringList sentences{
            repeated > 0
                ? Text::tr("This input repeats messages that have already arrived (%1).").arg(format::count(repeated))
                : Text::tr("This input starts a new import, which may repeat messages of an earlier one."),
            adviceForPiped(earlier, arrived, store)};
        all.append(repeated > 0 ? Finding::harm(HarmKind::Duplicates, sentences.join(u' '))
                                : Finding{Level::Warning, sentences.join(u' ')});
    }
    return all;
}

} // namespace models::replay
