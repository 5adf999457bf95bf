#include "models/replay/resume.h"

#include "models/base/format.h"
#include "models/replay/earlier_imports.h"
#include "models/replay/edits.h"
#include "models/replay/message_selection.h"
#include "models/replay/piped_input.h"
#include "models/replay/replay_history.h"
#include "models/replay/request_text.h"
#include "models/replay/run/target_watch.h"
#include "models/replay/text.h"

#include <QCryptographicHash>

namespace models::replay {
namespace {

QString requestOf(const Order& order, const QString& sourceCluster, const QString& targetCluster) {
    // The same command has to find its interrupted replay later on.
    const auto asked = [](const Bound& bound) {
        return bound.agoMs < 0 ? toText(bound) : QStringLiteral("%1 ms ago").arg(bound.agoMs);
    };
    QStringList parts{sourceCluster,
                      order.sourceTopic,
                      targetCluster,
                      order.targetTopic,
                      order.placement == Placement::Keep ? QStringLiteral("keep") : QStringLiteral("key"),
                      asked(order.from),
                      asked(order.until)};
    for (const auto& range : order.ranges)
        parts.append(QStringLiteral("%1:%2-%3").arg(range.partition).arg(range.first).arg(range.until));
    if (order.edits)
        parts.append(QString::fromUtf8(order.edits->toJson()));
    if (order.reading.valuesOnly || order.reading.lines || !order.reading.keyField.isEmpty())
        parts.append(QStringLiteral("%1 %2").arg(order.reading.valuesOnly).arg(order.reading.keyField));
    if (order.reading.lines)
        parts.append(QStringLiteral("lines"));
    if (order.reading.hasHeader)
        parts.append(QStringLiteral("header"));
    if (!order.reading.textEncoding.isEmpty())
        parts.append(QStringLiteral("charset=") + order.reading.textEncoding);
    if (const QString word = formats::encodingWord(order.reading); !word.isEmpty())
        parts.append(word);
    if (const QString options = identityOf(order); !options.isEmpty())
        parts.append(options);
    const QString digest =
        QString::fromLatin1(QCryptographicHash::hash(parts.join(u'\n').toUtf8(), QCryptographicHash::Sha256).toHex());
    if (!order.file.isEmpty())
        return importRequest(digest, sourceCluster.toLatin1(), order.reading);
    // The suffix tells these replays from stored ones whose times were only turned into a first and a last offset.
    return timeRangeOf(order).isLimited() ? digest + QStringLiteral(" by-timestamp") : digest;
}

/// It leaves out how messages are decoded, which can name files and addresses of one computer.
qint64 jobOf(Order order, const QString& sourceCluster, const QString& targetCluster) {
    constexpr int kHexDigits = 12; // A request begins with its digest.
    order.options.key = order.options.value = {};
    order.options.registry.clear();
    if (order.edits)
        order.edits = std::make_shared<const Edits>(Edits{order.edits->list, order.edits->toOriginal, {}, {}, {}});
    return requestOf(order, sourceCluster, targetCluster).left(kHexDigits).toLongLong(nullptr, 16) + 1;
}

const QString& targetIdentityOf(const Prepared& prepared) {
    return prepared.target.clusterId.isEmpty() ? prepared.order.target.bootstrapServers : prepared.target.clusterId;
}

/// If a stored import was asked for as this one is, apart from its input, this returns the job of that request.
std::optional<qint64> jobOfSameImport(const Prepared& prepared, const StoredReplay& earlier) {
    const auto then = readImportRequest(earlier.request);
    if (!then || prepared.order.file.isEmpty())
        return std::nullopt;
    Order order = prepared.order;
    order.sourceTopic = earlier.sourceTopic;
    order.ranges.clear();
    const QString input = QString::fromLatin1(then->fingerprint);
    if (requestOf(order, input, targetIdentityOf(prepared)) != earlier.request)
        return std::nullopt;
    return jobOf(order, input, targetIdentityOf(prepared));
}

bool continuesWithOtherInput(const Prepared& prepared, const StoredReplay& earlier, const ReplayStore& store) {
    return earlier.state != ReplayState::Done && jobOfSameImport(prepared, earlier) &&
           beginsWithSentLines(prepared, earlier, store);
}

/// The stored replay that has the order's ID, or else the unfinished one that the order would continue.
Result<std::optional<StoredReplay>> findEarlier(const Prepared& prepared, ReplayStore& store) {
    const Order& order = prepared.order;
    if (!order.id.isEmpty())
        return store.find(order.id);
    auto earlier = TRY(store.unfinished(order.request));
    if (!earlier && digestOf(order.request) != order.request) // Older requests are the digest alone.
        earlier = TRY(store.unfinished(digestOf(order.request)));
    // "1 h ago", asked more than an hour after the interrupted one began, means none of its messages.
    if (earlier && order.from.agoMs >= 0 && order.from.value > earlier->createdMs)
        return std::nullopt;
    if (earlier || order.file.isEmpty())
        return earlier;
    const auto imports = TRY(unfinishedImports(order, store));
    for (const auto& each : imports)
        if (continuesWithOtherInput(prepared, each, store))
            return each;
    return std::nullopt;
}

/// A replay, and its name, last only as long as its messages are in the target, and until it is forgotten. Returns
/// whether the order starts over, and notes in it what it replaces.
bool startsOver(Prepared& prepared, StoredReplay& earlier) {
    Order& order = prepared.order;
    const bool hasSameTarget =
        earlier.targetTopic == order.targetTopic && (digestOf(earlier.request) == digestOf(order.request) ||
                                                     earlier.targetServers == order.target.bootstrapServers);
    // For dead letters, the stored target is their own topic. If that is another one now, the offsets mean nothing.
    const bool isOpenResend = prepared.goesBack() && earlier.state != ReplayState::Done;
    const auto messages =
        hasSameTarget && !isOpenResend ? findEarlierMessages(earlier, prepared) : EarlierMessages::Kept;
    if (messages == EarlierMessages::Kept && !(order.named && isForgotten(earlier)))
        return false;
    order.replaces = earlier.id;
    if (messages != EarlierMessages::Kept)
        order.restart = messages == EarlierMessages::Gone ? Order::Restart::Clean : Order::Restart::MayRepeat;
    return true;
}

/// Says why an import cannot be resumed whose request differs from the stored one.
QString whyOther(const Prepared& prepared, const StoredReplay& earlier) {
    if (!readImportRequest(earlier.request))
        return Text::tr("Samsa cannot tell whether the file is still the same: import it again");
    if (jobOfSameImport(prepared, earlier))
        return Text::tr("the file has changed in the part that was already sent: start a new import");
    return Text::tr("it was started for another cluster or with other settings: start a new one");
}

/// Says why an order cannot have the name of a stored replay whose request differs.
QString whyNameIsTaken(const Prepared& prepared, const StoredReplay& earlier, const ReplayStore& store) {
    const Order& order = prepared.order;
    if (earlier.edits && earlier.edits->toOriginal)
        return Text::tr("this name belongs to another replay, which sends the dead letters in %1 back to their "
                        "original topics: choose a new name")
            .arg(earlier.sourceTopic);
    if (!readImportRequest(earlier.request) || order.file.isEmpty() || earlier.targetTopic != order.targetTopic)
        return Text::tr("this name belongs to another replay, from %1 to %2: choose a new name")
            .arg(earlier.sourceTopic, earlier.targetTopic);
    if (earlier.targetServers != order.target.bootstrapServers && !jobOfSameImport(prepared, earlier))
        return Text::tr("this name belongs to an import into another cluster (%1): choose a new name")
            .arg(earlier.targetServers);
    QStringList sentences{Text::tr("this name belongs to an import with other input or options.")};
    if (earlier.state != ReplayState::Done)
        sentences << adviceForUnfinished(earlier, arrivedLines(earlier, order.target),
                                         prepared.source.file.format.framing, store);
    sentences << Text::tr("If you choose a new name, all of this input is sent, including what has arrived before.");
    return sentences.join(u' ');
}

void noteRestart(Prepared& prepared) {
    const Order& order = prepared.order;
    if (order.restart == Order::Restart::None)
        return;
    const QString text =
        Text::tr("%1 has lost messages that %2 had sent, because it was deleted, purged, rewound or truncated. "
                 "Sending starts over.")
            .arg(order.targetTopic, order.replaces);
    if (order.restart == Order::Restart::MayRepeat && !prepared.target.isEmpty)
        prepared.findings.prepend(Finding::harm(
            HarmKind::Duplicates, text + u' ' + Text::tr("Those that are still there will be duplicated.")));
    else
        prepared.findings.prepend({Finding::Level::Note, text});
}

std::unexpected<Error> editsAreMissing(const Order& order) {
    return fail(
        ErrorCode::Invalid, Text::tr("replay %1").arg(order.id),
        Text::tr("its changes to the messages were not stored. Repeat it with the same changes to continue it"));
}

} // namespace

Result<void> restoreOptions(Order& order) {
    if (order.storedOptions.isEmpty())
        return {};
    return readStored(std::exchange(order.storedOptions, {}), order);
}

Result<bool> resumeEarlier(Prepared& prepared, ReplayStore& store, const QString& sourceIdentity) {
    Order& order = prepared.order;
    if (order.edits && !order.edits->withheld.isEmpty())
        return editsAreMissing(order);
    if (order.request.isEmpty()) {
        order.request = requestOf(order, sourceIdentity, targetIdentityOf(prepared));
        order.job = jobOf(order, sourceIdentity, targetIdentityOf(prepared));
    }
    prepared.earlier = TRY(findEarlier(prepared, store));
    if (!prepared.earlier || startsOver(prepared, *prepared.earlier)) {
        prepared.earlier.reset();
        order.decided.targetMarks.clear();
        order.decided.firstJob = 0;
        return false;
    }
    const bool same =
        prepared.earlier->request == order.request || prepared.earlier->request == digestOf(order.request);
    const auto& storedEdits = prepared.earlier->edits;
    const bool hasItsEdits =
        !order.edits == !storedEdits && (!order.edits || order.edits->digest() == storedEdits->digest());
    // The command that the window shows for an interrupted replay has its offsets in place of the original request.
    const bool hasItsOffsets = order.file.isEmpty() && order.chosen && order.ranges == prepared.earlier->ranges &&
                               order.sourceTopic == prepared.earlier->sourceTopic &&
                               order.targetTopic == prepared.earlier->targetTopic &&
                               order.source.bootstrapServers == prepared.earlier->sourceServers &&
                               order.target.bootstrapServers == prepared.earlier->targetServers && hasItsEdits;
    const bool hasOtherInput = !same && continuesWithOtherInput(prepared, *prepared.earlier, store);
    if (order.named && !same && !hasItsOffsets && !hasOtherInput)
        return fail(ErrorCode::Invalid, Text::tr("replay %1").arg(order.id),
                    whyNameIsTaken(prepared, *prepared.earlier, store));
    if (!order.file.isEmpty() && !same && !hasOtherInput)
        return fail(ErrorCode::ChangedMeanwhile, Text::tr("replay %1").arg(order.id),
                    whyOther(prepared, *prepared.earlier));
    const qint64 job = same ? order.job : jobOfSameImport(prepared, *prepared.earlier).value_or(0);
    if (!storedEdits || storedEdits->withheld.isEmpty())
        order.edits = storedEdits;
    else if (!hasItsEdits)
        return editsAreMissing(order);
    order.id = prepared.earlier->id;
    if (!hasOtherInput)
        order.request = prepared.earlier->request;
    order.storedOptions = prepared.earlier->options;
    TRY(restoreOptions(order));
    if (hasOtherInput && order.decided.firstJob == 0)
        order.decided.firstJob = job;
    order.job = order.decided.firstJob != 0 ? order.decided.firstJob : job;
    order.needsSelection = false;
    order.ranges = hasOtherInput ? QList<Range>{{0, 1, prepared.source.file.lines + 1}} : prepared.earlier->ranges;
    order.placement = prepared.earlier->keepPartition ? Placement::Keep : Placement::ByKey;
    prepared.positions = prepared.earlier->positions;
    // How it was begun decides: a replay that began in transactions has its position in the target.
    prepared.transactional =
        prepared.earlier->transactional && !(order.withoutTransactions && prepared.earlier->tally.sent == 0);
    return true;
}

void warnOfEarlierRuns(Prepared& prepared, ReplayStore& store) {
    if (prepared.earlier && (prepared.order.from.agoMs >= 0 || prepared.order.until.agoMs >= 0))
        prepared.findings.prepend(
            {Finding::Level::Warning, Text::tr("The time range counts back from %1, when sending began, not from now.")
                                          .arg(format::dateTime(prepared.earlier->createdMs))});
    if (prepared.earlier && timeRangeOf(prepared.order).isLimited() &&
        prepared.earlier->request == digestOf(prepared.earlier->request))
        prepared.findings.prepend(
            {Finding::Level::Warning,
             Text::tr("An earlier version of Samsa began sending and chose the offsets, which are kept. Where "
                      "timestamps are out of order, they may miss messages of the time range or include others.")});
    if (prepared.earlier && !prepared.done() && prepared.order.messagesPerSecond == 0) {
        if (const qint64 rate = prepared.earlier->messagesPerSecond; rate > 0)
            prepared.findings.append(
                {Finding::Level::Warning, Text::tr("It was limited to %1, and now continues without a rate limit.")
                                              .arg(format::rate(static_cast<double>(rate)))});
        else if (rate < 0)
            prepared.findings.append({Finding::Level::Detail,
                                      Text::tr("It continues without a rate limit. The earlier version of Samsa that "
                                               "began it did not record whether it had one.")});
    }
    if (prepared.earlier || prepared.newTopic || prepared.goesBack()) // Dead letters have their own record.
        return;
    noteRestart(prepared);
    const auto ofUnfinished = checkUnfinishedImports(prepared, store);
    prepared.findings += ofUnfinished;
    const auto before = sentBefore(store, prepared.order).value_or(std::nullopt);
    if (!before && ofUnfinished.isEmpty())
        prepared.findings += checkFinishedImports(prepared, store);
    if (!before || prepared.target.isEmpty)
        return;
    const QString count = format::count(before->offsets), when = format::dateTime(before->whenMs);
    const QString text =
        Text::tr("Up to %1 of these messages had already been sent to %2 by %3 (replay %4): they will be duplicated.")
            .arg(count, prepared.order.targetTopic, when, before->id);
    prepared.findings.prepend(Finding::harm(HarmKind::Duplicates, text));
}

Order orderToResume(const StoredReplay& replay) {
    const bool ofFile = replay.isOfFile();
    Order order;
    order.id = replay.id;
    order.file = ofFile ? replay.sourceServers : QString();
    order.reading = readingOf(replay).value_or(formats::ImportOptions());
    order.sourceTopic = replay.sourceTopic;
    order.targetTopic = replay.targetTopic;
    order.placement = replay.keepPartition ? Placement::Keep : Placement::ByKey;
    order.withoutTransactions = !replay.transactional;
    order.messagesPerSecond = std::max<qint64>(0, replay.messagesPerSecond);
    order.ranges = ofFile ? QList<Range>() : replay.ranges;
    order.edits = replay.edits;
    order.storedOptions = replay.options;
    order.planned = !ofFile;
    order.chosen = true;
    return order;
}

} // namespace models::replay
