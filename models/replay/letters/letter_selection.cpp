#include "models/replay/letters/letter_selection.h"

#include "models/base/failure_names.h"
#include "models/base/format.h"
#include "models/deadletters/letter_choice.h"
#include "models/deadletters/letter_reader.h"
#include "models/deadletters/resend_storage.h"
#include "models/replay/letters/letter_source.h"
#include "models/replay/replay_ranges.h"
#include "models/replay/rewriter.h"
#include "models/replay/text.h"
#include "models/wire/admin_client.h"
#include "models/wire/fetch_reader.h"
#include "models/wire/shared_connections.h"

#include <algorithm>

namespace models::replay {
namespace {

constexpr std::chrono::seconds kLetterExtentTimeout{15};
constexpr qint64 kUnscannedOffsetsMax = 1'000;

using deadletters::LetterChoice;
using deadletters::ReadLetter;
using LeftOutFor = deadletters::LeftOutLetters::Reason;

Finding visibleNote(const QString& text) {
    return {Finding::Level::Note, text};
}

Result<void> keepCause(LetterChoice& letters, Prepared& prepared) {
    const Order& order = prepared.order;
    const QStringList causes = letters.causesMatching(order.options.cause);
    if (causes.isEmpty() && letters.countChosen(&ReadLetter::mentionsCause) > 0) {
        letters.leaveOut(std::not_fn(&ReadLetter::mentionsCause));
        return {};
    }
    if (causes.isEmpty())
        return fail(ErrorCode::NotFound, Text::tr("replay %1").arg(order.sourceTopic),
                    Text::tr("no dead letter in that range has the cause “%1”. To list the causes, run: samsa topic "
                             "dead-letters %2")
                        .arg(order.options.cause, order.sourceTopic));
    if (causes.size() > 1)
        prepared.findings.append(
            {Finding::Level::Warning, Text::tr("“%1” matches %2 causes, and the dead letters of all of them are sent.")
                                          .arg(order.options.cause, format::count(causes.size()))});
    letters.leaveOut(
        [&causes](const ReadLetter& each) { return !each.exception || !causes.contains(*each.exception); });
    return {};
}

void reportDoubts(const LetterChoice& letters, qint64 chosen, QList<Finding>& findings) {
    if (const qint64 repeated = letters.countChosen(&ReadLetter::wasSent); repeated > 0)
        findings.append(visibleNote(Text::tr("Dead letters that were already sent again are sent once more (%1).")
                                        .arg(format::count(repeated))));
    if (const qint64 shared = letters.countSharedOrigins(); shared > 0)
        findings.append(
            {Finding::Level::Warning,
             Text::tr("%1 dead letters name the same partition and offset as another, but nothing proves that "
                      "they are about the same message. They are all sent, so a message may arrive twice.")
                 .arg(format::count(shared))});
    const qint64 unknown =
        letters.countChosen([](const ReadLetter& each) { return each.exception && !each.knowsOrigin(); });
    if (unknown > 0 && chosen > 1)
        findings.append(visibleNote(Text::tr("Some dead letters (%1) do not name their original's partition and "
                                             "offset, so Samsa cannot tell whether they repeat one. They are all sent.")
                                        .arg(format::count(unknown))));
}

/// The dead letters beyond the order's ranges that an earlier version has sent and that are still in the topic.
Result<QList<Range>> sentRangesToRead(const Order& order, const deadletters::ResendRecord& record,
                                      client::RecordReader& reader, const client::TopicState& topic) {
    QList<Range> ranges = without(joined(record.earlierRanges()), order.ranges);
    if (ranges.isEmpty())
        return ranges;
    QList<int> partitions;
    for (const auto& partition : topic.partitions)
        if (std::ranges::binary_search(ranges, partition.partition, {}, &Range::partition))
            partitions.append(partition.partition);
    const auto extents = TRY(wire::committedExtents(reader, order.sourceTopic, partitions, kLetterExtentTimeout));
    QList<Range> stored;
    for (const auto& [partition, extent] : extents.asKeyValueRange())
        stored.append({partition, extent.first, extent.second});
    return without(ranges, without(ranges, joined(stored)));
}

/// Narrows the ranges by the times and the filter.
Result<void> applyFilter(Order& order, MessageSelection& selection, ReplayControl& control) {
    Order filtering = order;
    filtering.options.distinct.clear();
    filtering.options.limit = 0;
    if (!selectsByContent(filtering))
        return {};
    const auto matching = TRY(selectMessages(filtering, control));
    order.ranges = matching.ranges;
    selection.warnings += matching.warnings;
    order.decided.undecoded = matching.undecoded;
    return {};
}

/// Leaves out what a trial has sent, and narrows the ranges by `distinct` and the limit.
Result<void> applyLimit(Order& order, MessageSelection& selection, ReplayControl& control) {
    if (order.options.distinct.isEmpty()) // Otherwise the comparison has to see what the trial has sent.
        order.ranges = without(order.ranges, order.alreadySent);
    Order limiting = order;
    limiting.from = limiting.until = {};
    limiting.options.filter = {};
    if (!selectsByContent(limiting))
        return {};
    const auto first = TRY(selectMessages(limiting, control));
    order.ranges = first.ranges;
    selection.duplicates = first.duplicates;
    selection.warnings += first.warnings;
    return {};
}

/// Narrows the order's ranges to one dead letter for each wanted original.
Result<void> keepOnePerOriginal(LetterChoice& letters, Prepared& prepared) {
    Order& order = prepared.order;
    auto& findings = prepared.findings;
    if (const qint64 others = letters.leaveOut([](const ReadLetter& each) { return !each.exception; }); others > 0)
        findings.append({Finding::Level::Warning,
                         Text::tr("Messages without failure headers are left out (%1).").arg(format::count(others))});
    if (!order.options.cause.isEmpty())
        TRY(keepCause(letters, prepared));
    letters.linkOriginals();
    // The letters of a trial stay for now, because `distinct` has to see them.
    const auto isDone = [&order](const ReadLetter& each) {
        return each.wasSent && !covers(order.alreadySent, each.partition, each.offset);
    };
    if (!order.options.includesSent)
        letters.leaveOut(isDone, LeftOutFor::AlreadySent);
    letters.leaveOut([](const ReadLetter& each) { return each.sentThrough != nullptr; }, LeftOutFor::SameOriginal);
    order.ranges = letters.rangesOf(&ReadLetter::isChosen);
    return {};
}

/// Shows keys as the lists of the dead-letter topic do.
Result<std::unique_ptr<deadletters::LetterReader>> openKeyReader(const Order& order) {
    auto masks = order.sourceMasks;
    masks.rules = order.options.masks + masks.rules;
    const auto decoders = TRY(sourceDecoders(order));
    return std::make_unique<deadletters::LetterReader>(
        deadletters::LetterSource{order.sourceTopic, masks, decoders.key, decoders.value});
}

/// It looks only at what the masks let the user see.
bool showsCause(deadletters::LetterReader& reader, const client::Record& record, const QString& cause) {
    const auto shown = cause.isEmpty() ? std::nullopt : reader.read(record);
    return shown && deadletters::mentions(shown->failure, cause);
}

Finding withoutOriginalFinding(qint64 count, bool mayLackFields) {
    if (mayLackFields)
        return {Finding::Level::Warning,
                (count == 1 ? Text::tr("%1 dead letter is sent in place of its original, which is gone or cannot be "
                                       "read, and may lack some of its fields.")
                            : Text::tr("%1 dead letters are sent in place of their originals, which are gone or cannot "
                                       "be read, and may lack some of their fields."))
                    .arg(format::count(count))};
    return visibleNote(
        (count == 1
             ? Text::tr("%1 dead letter is sent in place of its original, which is gone or cannot be read.")
             : Text::tr("%1 dead letters are sent in place of their originals, which are gone or cannot be read."))
            .arg(format::count(count)));
}

/// It fails if messages are chosen, and none of them is a dead letter.
Result<void> checkHasLetters(const LetterChoice& letters, const QString& topic, wire::AdminClient& cluster) {
    if (letters.countChosen([](const ReadLetter& each) { return each.exception.has_value(); }) > 0 ||
        letters.countChosen([](const ReadLetter&) { return true; }) == 0)
        return {};
    const auto metadata = TRY(cluster.metadata());
    QStringList related;
    for (const auto& other : metadata.topics)
        if (isDeadLetterTopicOf(other.name, topic))
            related << other.name;
    related.sort();
    return fail(ErrorCode::Refused, Text::tr("replay %1").arg(topic),
                related.isEmpty()
                    ? Text::tr("none of these messages has failure headers that Samsa knows")
                    : Text::tr("none of these messages is a dead letter. The dead letters of %1 seem to be in %2")
                          .arg(topic, related.join(u", ")));
}

/// Narrows the order's ranges to the dead letters that have something to send, and would replace no newer value.
Result<void> keepSendable(LetterChoice& letters, Prepared& prepared, deadletters::LetterReader& keys,
                          ReplayControl& control) {
    Order& order = prepared.order;
    QSet<deadletters::LetterPlace> empty;
    auto request = TRY(reviewRequestOf(order, without(order.ranges, order.alreadySent), control));
    request.visit = [&](const deadletters::RestoredLetter& restored) {
        auto* letter = letters.find(restored.record.partition, restored.record.offset);
        if (letter == nullptr)
            return;
        letter->isOriginalGone = restored.original != deadletters::RestoredLetter::Original::Found;
        letter->mayLackFields = restored.mayLackFields;
        if (!letter->isOriginalGone)
            letter->key = keys.keyOf(restored.record);
        if (restored.hasNothingToSend())
            empty.insert({letter->partition, letter->offset});
    };
    const auto review = TRY(deadletters::reviewLetters(request));
    prepared.findings += review.doubts;
    const auto isAmong = [](const QSet<deadletters::LetterPlace>& places) {
        return [&places](const ReadLetter& each) { return places.contains({each.partition, each.offset}); };
    };
    letters.leaveOut(isAmong(empty), LeftOutFor::NothingToSend);
    letters.leaveOut(isAmong(review.outdated), LeftOutFor::NewerValue);
    order.ranges = letters.rangesOf(&ReadLetter::isChosen);
    return {};
}

} // namespace

Result<std::optional<MessageSelection>> chooseLetters(Prepared& prepared, wire::AdminClient& cluster,
                                                      client::RecordReader& reader, const client::TopicState& topic,
                                                      ReplayStore& store, ReplayControl& control) {
    Order& order = prepared.order;
    const deadletters::LetterTopic letterTopic{order.source, order.sourceCluster, topic.name, topic.topicId,
                                               &store.database()};
    auto readingRecord = wire::sideBySide([&letterTopic] { return deadletters::readResendRecord(letterTopic); });
    const auto heldBack =
        TRY(awaitTransactions(reader, order.sourceTopic, TRY(fillRanges(order, cluster, reader, topic)), control));
    if (!heldBack.isEmpty())
        return cannotSelectYet(order.sourceTopic, heldBack);
    order.needsSelection = false;
    MessageSelection selection;
    TRY(applyFilter(order, selection, control));
    auto resent = TRY(readingRecord.get());
    Order reading = order;
    if (!order.ranges.isEmpty())
        reading.ranges = joined(order.ranges + TRY(sentRangesToRead(order, resent, reader, topic)));

    LetterChoice letters;
    const auto keys = TRY(openKeyReader(order));
    TRY(readRanges(reading, control, Text::tr("Comparing dead letters: %1 of at most %2"),
                   reading.offsetCount() > kUnscannedOffsetsMax, [&](const client::Record& record) -> Result<bool> {
                       const bool isChosen = covers(order.ranges, record.partition, record.offset);
                       auto& letter = letters.note(record, isChosen, isChosen ? keys->keyOf(record) : QString());
                       letter.mentionsCause = isChosen && showsCause(*keys, record, order.options.cause);
                       return true;
                   }));
    letters.sort();
    letters.markSent(resent);
    TRY(checkHasLetters(letters, order.sourceTopic, cluster));
    TRY(keepOnePerOriginal(letters, prepared));
    TRY(keepSendable(letters, prepared, *keys, control));
    TRY(applyLimit(order, selection, control));
    letters.leaveOut([&order](const ReadLetter& each) { return !covers(order.ranges, each.partition, each.offset); });

    selection.ranges = order.ranges;
    selection.messages = letters.countChosen([](const ReadLetter&) { return true; });
    reportDoubts(letters, selection.messages, prepared.findings);
    prepared.letters = letters.plan();
    if (const qint64 count = prepared.letters.withoutOriginal; count > 0)
        prepared.findings.append(withoutOriginalFinding(count, letters.countChosen(&ReadLetter::mayLackFields) > 0));
    prepared.messagesLeft = selection.messages;
    prepared.duplicates = selection.duplicates;
    return selection;
}

} // namespace models::replay
