#include "models/replay/piped_input.h"

#include "embedded-broker/platform/files.h"
#include "models/base/file_writer.h"
#include "models/base/format.h"
#include "models/replay/replay_history.h"
#include "models/replay/resume.h"
#include "models/replay/run/replay_position.h"
#include "models/replay/text.h"
#include "models/wire/admin_client.h"

#include <QDateTime>
#include <QDir>
#include <cerrno>
#include <cstring>

namespace models::replay {
namespace {

constexpr qint64 kHourMs = 3'600'000;
constexpr qint64 kInputKeptMs = kHourMs * 24 * kInputKeptDays;
constexpr qsizetype kCopiedAtOnce = 1 << 20;

/// The reverse of ReplayStore::inputPath().
QString idOfInput(const QFileInfo& file) {
    return file.completeBaseName().section(u'-', 1);
}

} // namespace

bool isPipedInput(const QString& file) {
    return platform::isScratchPath(file.toStdString());
}

bool hasInputExpired(const StoredReplay& stored) {
    return stored.updatedMs + kInputKeptMs < QDateTime::currentMSecsSinceEpoch();
}

Result<void> keepInput(const Prepared& prepared, ReplayStore& store) {
    const Order& order = prepared.order;
    if (!order.storesContent)
        return {};
    const QFileInfo kept(store.inputPath(order.id));
    if (prepared.earlier && prepared.earlier->request == order.request && kept.size() == prepared.source.file.sizeBytes)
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
    if (kept.exists() && !kept.remove())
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
        if (isUnfinished ? hasInputExpired(**found) : !isNew)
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
        return Text::tr("Its input is not kept, so it continues only with input that begins with the same lines.");
    return Text::tr("To continue it, run samsa import with the file %1 instead of the pipe.").arg(kept);
}

QString adviceForUnfinished(const StoredReplay& stored, const ArrivedLines& arrived, formats::Framing framing,
                            const ReplayStore& store) {
    const QStringList sentences{
        Text::tr("The import %1 from %2 into %3 has been unfinished since %4.")
            .arg(stored.id, stored.sourceTopic, stored.targetTopic, format::dateTime(stored.updatedMs)),
        describe(arrived, framing),
        isPipedInput(stored.sourceServers)
            ? howToContinuePiped(stored, store)
            : Text::tr("It continues with the same options, and any file that begins with what has arrived.")};
    return sentences.join(u' ');
}

} // namespace models::replay
