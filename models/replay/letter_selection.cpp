#include "models/replay/letter_selection.h"

#include "models/base/format.h"
#include "models/deadletters/dead_letter.h"
#include "models/replay/open_letters.h"
#include "models/replay/replay_history.h"
#include "models/replay/replay_ranges.h"
#include "models/replay/text.h"
#include "models/wire/fetch_reader.h"

#include <algorithm>
#include <set>
#include <span>

namespace models::replay {
namespace {

constexpr std::chrono::seconds kLetterExtentTimeout{15};
/// Unless only open dead letters are wanted, those that were sent back are read only this near to the chosen ones.
constexpr qint64 kNearbyOffsets = 5'000;
constexpr qint64 kUnscannedOffsetsMax = 1'000;

/// A message of the dead-letter topic, without its content.
struct ReadLetter {
    int partition = 0;
    qint64 offset = 0;
    qint64 timestampMs = 0;
    std::optional<QString> exception = {}; ///< It is empty if the message is no dead letter.
    QString fromTopic = {};
    int fromPartition = -1;
    qint64 fromOffset = -1;
    deadletters::OriginalId original = {};
    bool isChosen = false;
    bool wasSent = false;
    bool hasSentOriginal = false;            ///< It, or another dead letter of its original, was sent back.
    const ReadLetter* sentThrough = nullptr; ///< Another dead letter of its original that is chosen.

    [[nodiscard]] auto place() const { return std::tie(partition, offset); }
    [[nodiscard]] bool knowsOrigin() const { return original.has_value(); }
    [[nodiscard]] bool repeatsChosen() const { return sentThrough != nullptr && sentThrough->isChosen; }
    [[nodiscard]] auto origin() const { return std::tie(fromOffset, fromPartition, fromTopic); }
};

class LetterChoice {
public:
    void note(const client::Record& record, bool isChosen) {
        auto& letter = m_letters.emplace_back(ReadLetter{record.partition, record.offset, record.timestampMs});
        letter.isChosen = isChosen;
        const auto failure = deadletters::deadLetterOf(record.headers);
        if (!failure)
            return;
        letter.exception = *m_names.insert(failure->exception);
        letter.fromTopic = *m_names.insert(failure->topic);
        letter.fromPartition = failure->partition;
        letter.fromOffset = failure->offset;
        letter.original = deadletters::originalIdOf(*failure, record);
    }

    /// Call it once, after the last note().
    void markSent(const QList<SentBack>& sent) {
        std::ranges::sort(m_letters, {}, &ReadLetter::place);
        const OpenLetters open(m_letters, sent);
        for (auto& letter : m_letters) {
            letter.wasSent = open.wasSent(letter);
            letter.hasSentOriginal = !open.isOpen(letter);
        }
    }

    /// Returns how many chosen messages it has left out.
    qint64 leaveOut(const std::function<bool(const ReadLetter&)>& isUnwanted) {
        qint64 count = 0;
        for (auto& letter : m_letters)
            if (letter.isChosen && isUnwanted(letter)) {
                letter.isChosen = false;
                ++count;
            }
        return count;
    }

    [[nodiscard]] qint64 countChosen(const std::function<bool(const ReadLetter&)>& counts) const {
        return std::ranges::count_if(m_letters, [&](const ReadLetter& each) { return each.isChosen && counts(each); });
    }

    /// The newest timestamp of the chosen dead letters, and of those that repeat their originals.
    [[nodiscard]] qint64 newestTimestampMs() const {
        qint64 newestMs = 0;
        for (const auto& letter : m_letters)
            if (letter.isChosen || letter.repeatsChosen())
                newestMs = std::max(newestMs, letter.timestampMs);
        return newestMs;
    }

    [[nodiscard]] QStringList chosenExceptions() const {
        std::set<QString> all;
        for (const auto& letter : m_letters)
            if (letter.isChosen && letter.exception)
                all.insert(*letter.exception);
        return {all.begin(), all.end()};
    }

    /// Links the dead letters of each original to the oldest chosen one.
    void linkOriginals() {
        std::vector<ReadLetter*> sorted;
        for (auto& letter : m_letters)
            if (letter.knowsOrigin())
                sorted.push_back(&letter);
        std::ranges::sort(sorted, {}, [](const ReadLetter* each) {
            return std::tuple_cat(std::tie(each->original, each->timestampMs), each->place());
        });
        for (auto first = sorted.begin(); first != sorted.end();) {
            const auto end = std::find_if(
                first, sorted.end(), [first](const ReadLetter* each) { return each->original != (*first)->original; });
            link({first, end});
            first = end;
        }
    }

    /// Counts the chosen dead letters that name the same position as another chosen one.
    [[nodiscard]] qint64 countSharedOrigins() const {
        std::map<std::tuple<qint64, int, QString>, qint64> counts;
        for (const auto& letter : m_letters)
            if (letter.isChosen && letter.knowsOrigin())
                ++counts[letter.origin()];
        return countChosen(
            [&counts](const ReadLetter& each) { return each.knowsOrigin() && counts[each.origin()] > 1; });
    }

    /// A range spans the offsets between its messages that hold none, such as transaction markers.
    [[nodiscard]] QList<Range> rangesOf(const std::function<bool(const ReadLetter&)>& isInside) const {
        QList<Range> ranges;
        bool isOpen = false;
        for (const auto& letter : m_letters) {
            const bool extends = isOpen && ranges.last().partition == letter.partition;
            isOpen = isInside(letter);
            if (isOpen && extends)
                ranges.last().until = letter.offset + 1;
            else if (isOpen)
                ranges.append({letter.partition, letter.offset, letter.offset + 1});
        }
        return ranges;
    }

private:
    static void link(std::span<ReadLetter*> ofOneOriginal) {
        const auto oldest = std::ranges::find_if(ofOneOriginal, &ReadLetter::isChosen);
        for (auto* letter : ofOneOriginal)
            if (oldest != ofOneOriginal.end() && letter != *oldest)
                letter->sentThrough = *oldest;
    }

    std::vector<ReadLetter> m_letters;
    QSet<QString> m_names; ///< Many dead letters share a topic and an exception.
};

QString causeTitle(const QString& exception) {
    return exception.isEmpty() ? QStringLiteral("unknown error") : deadletters::shortName(exception);
}

/// A cause that is named in full does not bring others along whose names contain it.
QStringList causesMatching(const QString& text, const QStringList& exceptions) {
    QStringList named, containing;
    for (const auto& exception : exceptions) {
        const QString title = causeTitle(exception);
        if (text.compare(title, Qt::CaseInsensitive) == 0 || text.compare(exception, Qt::CaseInsensitive) == 0)
            named << exception;
        if (title.contains(text, Qt::CaseInsensitive) || exception.contains(text, Qt::CaseInsensitive))
            containing << exception;
    }
    return named.isEmpty() ? containing : named;
}

Finding visibleNote(const QString& text) {
    return {Finding::Level::Note, text};
}

Result<void> keepCause(LetterChoice& letters, Prepared& prepared) {
    const Order& order = prepared.order;
    const QStringList causes = causesMatching(order.options.cause, letters.chosenExceptions());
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

Result<void> keepOpen(LetterChoice& letters, Prepared& prepared, ReplayStore& store) {
    auto& findings = prepared.findings;
    if (const qint64 sent = letters.leaveOut(&ReadLetter::hasSentOriginal); sent > 0)
        findings.append(visibleNote(Text::tr("Dead letters whose original was already sent again are left out (%1).")
                                        .arg(format::count(sent))));
    findings.append(visibleNote(Text::tr("Samsa knows only what it has sent again from this computer. Dead letters "
                                         "that a colleague or another tool has sent still count as open.")));
    const auto replays = TRY(store.sentBack(prepared.order.sourceCluster, prepared.order.sourceTopic));
    for (const auto& replay : replays) {
        if (replay.state == ReplayState::Done)
            continue;
        const QString text = Text::tr("Replay %1 of these dead letters is unfinished. Its last batch and the rest "
                                      "count as open and could arrive twice, so continue or forget it first.")
                                 .arg(replay.id);
        const bool mayHaveUnrecordedBatch = replay.state == ReplayState::Running; // It is at work, or has crashed.
        findings.append(mayHaveUnrecordedBatch ? Finding::harm(HarmKind::Duplicates, text)
                                               : Finding{Finding::Level::Warning, text});
    }
    return {};
}

void reportDoubts(const LetterChoice& letters, qint64 chosen, QList<Finding>& findings) {
    const qint64 repeated =
        letters.countChosen([](const ReadLetter& each) { return each.hasSentOriginal && !each.wasSent; });
    if (repeated > 0)
        findings.append(Finding::harm(HarmKind::Duplicates,
                                      Text::tr("The originals of some dead letters (%1) were already sent again "
                                               "through other dead letters: they will be duplicated.")
                                          .arg(format::count(repeated))));
    if (const qint64 shared = letters.countSharedOrigins(); shared > 0)
        findings.append(
            {Finding::Level::Warning,
             Text::tr("%1 dead letters name the same partition and offset as another, but differ in content "
                      "or time, as they do if their topic was created again. They are all sent.")
                 .arg(format::count(shared))});
    const qint64 unknown =
        letters.countChosen([](const ReadLetter& each) { return each.exception && !each.knowsOrigin(); });
    if (unknown > 0 && chosen > 1)
        findings.append(visibleNote(Text::tr("Some dead letters (%1) do not name their original's partition and "
                                             "offset, so Samsa cannot tell whether they repeat one. They are all sent.")
                                        .arg(format::count(unknown))));
}

/// The dead letters that were sent back and are still in the topic, as far as they are to be compared.
Result<QList<Range>> sentRangesToRead(const Order& order, const QList<SentBack>& sent, client::RecordReader& reader,
                                      const client::TopicState& topic) {
    QList<Range> ranges, nearby;
    for (const auto& each : sent)
        ranges.append(each.range);
    ranges = joined(ranges);
    const auto within = [](const QList<Range>& all, const QList<Range>& bounds) {
        return without(all, without(all, joined(bounds)));
    };
    if (!order.options.onlyOpen) {
        for (const auto& range : order.ranges)
            nearby.append({range.partition, range.first - kNearbyOffsets, range.until + kNearbyOffsets});
        ranges = within(ranges, nearby);
    }
    ranges = without(ranges, order.ranges);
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
    return within(ranges, stored);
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
Result<void> keepOnePerOriginal(LetterChoice& letters, Prepared& prepared, ReplayStore& store) {
    Order& order = prepared.order;
    auto& findings = prepared.findings;
    if (order.options.onlyOpen || !order.options.cause.isEmpty())
        if (const qint64 others = letters.leaveOut([](const ReadLetter& each) { return !each.exception; }); others > 0)
            findings.append(
                {Finding::Level::Warning,
                 Text::tr("Messages without failure headers are left out (%1).").arg(format::count(others))});
    if (!order.options.cause.isEmpty())
        TRY(keepCause(letters, prepared));
    letters.linkOriginals();
    if (order.options.onlyOpen)
        TRY(keepOpen(letters, prepared, store));
    if (const qint64 repeats = letters.leaveOut([](const ReadLetter& each) { return each.sentThrough != nullptr; });
        repeats > 0)
        findings.append(visibleNote(
            Text::tr("Each original is sent once. Dead letters that repeat the original of another are left out (%1).")
                .arg(format::count(repeats))));
    order.ranges = letters.rangesOf(&ReadLetter::isChosen);
    return {};
}

} // namespace

Result<std::optional<MessageSelection>> chooseLetters(Prepared& prepared, wire::AdminClient& cluster,
                                                      client::RecordReader& reader, const client::TopicState& topic,
                                                      ReplayStore& store, ReplayControl& control) {
    Order& order = prepared.order;
    const auto heldBack =
        TRY(awaitTransactions(reader, order.sourceTopic, TRY(fillRanges(order, cluster, reader, topic)), control));
    if (!heldBack.isEmpty())
        return cannotSelectYet(order.sourceTopic, heldBack);
    order.needsSelection = false;
    MessageSelection selection;
    TRY(applyFilter(order, selection, control));
    const auto sent = TRY(sentBackFrom(store, order.sourceCluster, order.sourceTopic, topic.topicId));
    Order reading = order;
    if (!order.ranges.isEmpty())
        reading.ranges = joined(order.ranges + TRY(sentRangesToRead(order, sent, reader, topic)));

    LetterChoice letters;
    TRY(readRanges(reading, control, Text::tr("Comparing dead letters: %1 of at most %2"),
                   reading.offsetCount() > kUnscannedOffsetsMax, [&](const client::Record& record) -> Result<bool> {
                       letters.note(record, covers(order.ranges, record.partition, record.offset));
                       return true;
                   }));
    const bool hasNothingToCompare = order.chosen && reading.offsetCount() == 1 && order.alreadySent.isEmpty();
    if (hasNothingToCompare && !order.options.onlyOpen && order.options.cause.isEmpty()) {
        order.decided.newestLetterMs = letters.newestTimestampMs();
        return std::nullopt;
    }
    letters.markSent(sent);
    TRY(keepOnePerOriginal(letters, prepared, store));
    TRY(applyLimit(order, selection, control));
    letters.leaveOut([&order](const ReadLetter& each) { return !covers(order.ranges, each.partition, each.offset); });
    order.decided.repeatedLetters = offsetsText(letters.rangesOf(&ReadLetter::repeatsChosen));
    order.decided.newestLetterMs = letters.newestTimestampMs();

    selection.ranges = order.ranges;
    selection.messages = letters.countChosen([](const ReadLetter&) { return true; });
    reportDoubts(letters, selection.messages, prepared.findings);
    prepared.messagesLeft = selection.messages;
    prepared.duplicates = selection.duplicates;
    return selection;
}

} // namespace models::replay
