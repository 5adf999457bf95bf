#include "models/replay/earlier_imports.h"

#include "models/base/format.h"
#include "models/replay/edits.h"
#include "models/replay/piped_input.h"
#include "models/replay/replay_history.h"
#include "models/replay/request_text.h"
#include "models/replay/run/target_watch.h"
#include "models/replay/text.h"

#include <QFile>
#include <QFileInfo>

namespace models::replay {
namespace {

constexpr int kUnfinishedExaminedMax = 200;
constexpr int kFinishedExaminedMax = 5'000;

bool isSameFile(const Order& order, const StoredReplay& earlier) {
    return !isPipedInput(order.file) && QFileInfo(order.file) == QFileInfo(earlier.sourceServers);
}

bool hasSameFirstLines(const Prepared& prepared, const QString& id, qint64 count, const ReplayStore& store) {
    if (count == 0)
        return true;
    const auto sent = InputDigests::load(store.digestsPath(id));
    return sent && !sent->firstDifference(prepared.source.file.digests, count);
}

/// Counts the messages of the new input that are among the lines that an earlier import has sent.
qint64 countRepeated(const Prepared& prepared, const QList<InputDigests::Digest>& sortedSent) {
    const formats::ImportFormat& format = prepared.source.file.format;
    const auto isSentMessage = [&](const formats::ImportUnit& each) {
        QStringList caveats;
        formats::ExportNotes notes;
        return std::ranges::binary_search(sortedSent, InputDigests::of(each.text)) &&
               messageOf(each, format, caveats, notes).value_or(std::nullopt) &&
               notes.transaction == formats::TransactionState::Committed;
    };
    qint64 repeated = 0;
    formats::ImportUnit unit;
    formats::ImportUnits now(prepared.order.file, format.textEncoding, format.framing, format.separator);
    if (!sortedSent.isEmpty() && now.open())
        while (now.next(unit))
            repeated += isSentMessage(unit) ? 1 : 0;
    return repeated;
}

std::optional<Finding> compareWithUnfinished(const Prepared& prepared, const StoredReplay& earlier,
                                             const ArrivedLines& arrived, const ReplayStore& store) {
    const auto sent = InputDigests::load(store.digestsPath(earlier.id));
    const auto changed = sent ? sent->firstDifference(prepared.source.file.digests, arrived.count) : std::nullopt;
    const qint64 repeated = sent ? countRepeated(prepared, sent->sorted(arrived.count)) : 0;
    const bool isOfSameFile = isSameFile(prepared.order, earlier);
    QStringList sentences{
        repeated > 0
            ? Text::tr("This input repeats messages that have already arrived (%1).").arg(format::count(repeated))
            : Text::tr("This input starts a new import, which may repeat messages of an earlier one."),
        adviceForUnfinished(earlier, arrived, prepared.source.file.format.framing, store)};
    if (changed && isOfSameFile && prepared.source.file.format.framing == formats::Framing::Lines)
        sentences << Text::tr("Line %1 has changed since it was sent.").arg(format::count(*changed));
    if (repeated > 0 || isOfSameFile)
        return Finding::harm(HarmKind::Duplicates, sentences.join(u' '));
    if (isPipedInput(prepared.order.file) && isPipedInput(earlier.sourceServers) && !hasInputExpired(earlier))
        return Finding{Finding::Level::Warning, sentences.join(u' ')};
    return std::nullopt;
}

/// If the plan's input begins with all lines of this finished import, and goes to its topic, it returns their number.
qint64 linesOfFinished(const Prepared& prepared, const StoredReplay& earlier) {
    const Order& order = prepared.order;
    const bool isRestarted = earlier.id == order.replaces && order.restart != Order::Restart::None;
    if (earlier.state != ReplayState::Done || earlier.tally.sent == 0 || earlier.targetTopic != order.targetTopic ||
        isRestarted)
        return 0;
    const CopyDecisions then = fromStored(earlier.options).value_or(StoredOptions()).decided;
    const bool isSameTopic = then.targetTopicId.isEmpty() || prepared.target.topicId.isEmpty()
                                 ? earlier.targetServers == order.target.bootstrapServers
                                 : then.targetTopicId == prepared.target.topicId;
    const qint64 lines = then.inputDigest.section(u' ', 0, 0).toLongLong();
    return isSameTopic && then.inputDigest == inputDigestOf(prepared.source.file, lines) ? lines : 0;
}

/// The same lines give other messages if they are read or edited in another way.
bool makesSameMessages(const Order& order, const StoredReplay& earlier) {
    const auto digestOfEdits = [](const std::shared_ptr<const Edits>& edits) {
        return edits && !edits->isEmpty() ? std::optional(edits->digest()) : std::nullopt;
    };
    return earlier.request.section(u' ', 2) == order.request.section(u' ', 2) &&
           digestOfEdits(earlier.edits) == digestOfEdits(order.edits);
}

Finding repeatedImport(const Prepared& prepared, const StoredReplay& earlier, qint64 lines) {
    const FileFacts& file = prepared.source.file;
    QString text = Text::tr("This input repeats the messages that were imported from %1 into %2 by %3 (%4): they will "
                            "be duplicated.")
                       .arg(earlier.sourceTopic, earlier.targetTopic, format::dateTime(earlier.updatedMs),
                            format::count(earlier.tally.sent));
    if (file.lines > lines && file.format.framing == formats::Framing::Lines && !isForgotten(earlier))
        text += u' ' + Text::tr("To send only the new ones, import what 'tail -n +%1' prints of it.").arg(lines + 1);
    return Finding::harm(HarmKind::Duplicates, text);
}

} // namespace

QString inputDigestOf(const FileFacts& file, qint64 lines) {
    return QStringLiteral("%1 %2").arg(lines).arg(file.digests.ofFirst(lines), 0, 16);
}

QList<Finding> checkFinishedImports(const Prepared& prepared, ReplayStore& store) {
    if (prepared.order.file.isEmpty() || !prepared.target.exists || prepared.target.isEmpty)
        return {};
    const auto newest = store.newest(kFinishedExaminedMax);
    if (!newest)
        return {{Finding::Level::Warning,
                 Text::tr("Samsa could not look for earlier imports: %1").arg(newest.error().why)}};
    for (const auto& listed : *newest) {
        const qint64 lines = linesOfFinished(prepared, listed);
        if (lines == 0)
            continue;
        auto earlier = store.find(listed.id).value_or(std::nullopt).value_or(listed);
        if (makesSameMessages(prepared.order, earlier) &&
            findEarlierMessages(earlier, prepared) != EarlierMessages::Gone)
            return {repeatedImport(prepared, earlier, lines)};
    }
    return {};
}

Result<QList<StoredReplay>> unfinishedImports(const Order& order, ReplayStore& store) {
    const auto newest = TRY(store.newest(kUnfinishedExaminedMax, true));
    QList<StoredReplay> found;
    for (const auto& listed : newest) {
        const bool isImport = listed.isOfFile() || isPipedInput(listed.sourceServers);
        if (!isImport || listed.targetTopic != order.targetTopic || isWorkedAt(store, listed.id))
            continue;
        if (const auto whole = TRY(store.find(listed.id)))
            found.append(*whole);
    }
    return found;
}

bool beginsWithSentLines(const Prepared& prepared, const StoredReplay& earlier, const ReplayStore& store) {
    const qint64 count = arrivedLines(earlier, prepared.order.target).count;
    // An import that has committed nothing may have left a transaction open, which only its continuation ends. Under
    // another path, it is recognized by the first lines that it was going to send.
    if (count == 0 && prepared.order.id != earlier.id && !isSameFile(prepared.order, earlier))
        return hasSameFirstLines(prepared, earlier.id, std::clamp<qint64>(prepared.source.file.lines, 1, 100), store);
    return hasSameFirstLines(prepared, earlier.id, count, store);
}

QList<Finding> checkUnfinishedImports(Prepared& prepared, ReplayStore& store) {
    Order& order = prepared.order;
    if (order.file.isEmpty() || !prepared.target.exists)
        return {};
    auto unfinished = unfinishedImports(order, store);
    if (!unfinished)
        return {{Finding::Level::Warning,
                 Text::tr("Samsa could not look for unfinished imports: %1").arg(unfinished.error().why)}};
    QList<Finding> all;
    for (auto& earlier : *unfinished) {
        if (earlier.id == order.replaces && order.restart != Order::Restart::None)
            continue;
        const ArrivedLines arrived = arrivedLines(earlier, order.target);
        if (!arrived.isFromTarget && earlier.targetServers != order.target.bootstrapServers)
            continue;
        if (order.replaces.isEmpty() && isSameFile(order, earlier))
            order.replaces = earlier.id;
        if (arrived.isNothing() || findEarlierMessages(earlier, prepared) == EarlierMessages::Gone)
            continue;
        if (const auto finding = compareWithUnfinished(prepared, earlier, arrived, store))
            all.append(*finding);
    }
    return all;
}

Result<void> adoptInput(const Prepared& prepared, qint64 linesSent, ReplayStore& store) {
    const Order& order = prepared.order;
    if (const auto& earlier = prepared.earlier) {
        if (digestOf(earlier->request) != digestOf(order.request) &&
            !hasSameFirstLines(prepared, order.id, linesSent, store))
            return fail(ErrorCode::ChangedMeanwhile, Text::tr("continue import %1").arg(order.id),
                        Text::tr("the input has changed in the part that was already sent"));
        if (QFileInfo(order.file) != QFileInfo(store.inputPath(order.id)) ||
            digestOf(earlier->request) != digestOf(order.request))
            TRY(store.setInput(order));
    }
    // Without digests, only exactly the same input continues the import. That is no reason to refuse it.
    if (!prepared.source.file.digests.save(store.digestsPath(order.id)))
        QFile::remove(store.digestsPath(order.id));
    return {};
}

} // namespace models::replay
