#include "models/replay/letters/letter_source.h"

#include "models/replay/edit_preview.h"
#include "models/replay/facts.h"
#include "models/replay/replay_control.h"
#include "models/replay/text.h"
#include "models/replay/topic_source.h"
#include "models/sending/sampling.h"
#include "models/wire/fetch_reader.h"

#include <QElapsedTimer>
#include <algorithm>
#include <thread>

namespace models::replay {
namespace {

using LetterPlaces = QSet<deadletters::LetterPlace>;

/// Between two looks for newer values, a run sends for four times as long as a look takes, within these bounds.
constexpr qint64 kLookPauseMinMs = 100, kLookPauseMaxMs = 500, kSendingPerLook = 4;

/// Puts the originals into the letters that `ranges` cover, and removes those that have nothing to send, whose places
/// it returns. After a failure, `records` is unchanged.
Result<LetterPlaces> restoreLetters(deadletters::Originals& originals, const QList<Range>& ranges,
                                    QList<client::Record>& records) {
    const auto isUnwanted = [&ranges](const client::Record& each) {
        return !covers(ranges, each.partition, each.offset);
    };
    auto wanted = records;
    wanted.removeIf(isUnwanted);
    const auto restored = TRY(originals.restore(wanted));
    auto next = restored.cbegin();
    LetterPlaces empty;
    for (auto& record : records) {
        if (isUnwanted(record))
            continue;
        if (next->hasNothingToSend())
            empty.insert({record.partition, record.offset});
        record = next->record;
        ++next;
    }
    records.removeIf([&empty](const client::Record& each) { return empty.contains({each.partition, each.offset}); });
    return empty;
}

class RestoringReader final : public client::RecordReader {
public:
    RestoringReader(std::unique_ptr<client::RecordReader> letters, const Order& order, const QList<Range>& ranges)
        : m_letters(std::move(letters))
        , m_originals(order.source)
        , m_ranges(joined(ranges)) {}

    Result<Batch> poll(int recordsMax, qint64 bytesMax, std::chrono::milliseconds timeout) override {
        auto batch = TRY(m_letters->poll(recordsMax, bytesMax, timeout));
        TRY(restoreLetters(m_originals, m_ranges, batch.records));
        return batch;
    }

    Result<client::TopicState> topicState(std::chrono::milliseconds timeout) override {
        return m_letters->topicState(timeout);
    }
    Result<QList<client::OffsetResult>> offsets(const QList<client::OffsetQuery>& queries, bool committed) override {
        return m_letters->offsets(queries, committed);
    }
    Result<std::pair<qint64, qint64>> extent(int partition, std::chrono::milliseconds timeout) override {
        return m_letters->extent(partition, timeout);
    }
    Result<void> assign(const QList<Start>& starts) override { return m_letters->assign(starts); }
    Result<void> restart(const Start& start) override { return m_letters->restart(start); }
    void drop(int partition) override { m_letters->drop(partition); }
    void wake() override { m_letters->wake(); }

    [[nodiscard]] wire::Packing packing() const {
        const auto ofOriginals = m_originals.packing();
        return ofOriginals.codec.isEmpty() ? wire::packingSeenBy(*m_letters) : ofOriginals;
    }

private:
    const std::unique_ptr<client::RecordReader> m_letters;
    deadletters::Originals m_originals;
    const QList<Range> m_ranges;
};

class RestoringSource final : public Source {
public:
    RestoringSource(std::unique_ptr<Source> letters, const Order& order, std::unique_ptr<masking::Masker> masker,
                    LetterPlaces& empty, RunLetters::Listener listener)
        : m_letters(std::move(letters))
        , m_originals(order.source)
        , m_ranges(order.ranges)
        , m_masker(std::move(masker))
        , m_empty(empty)
        , m_listener(std::move(listener)) {}

    Result<void> assign(const QList<Start>& starts) override {
        m_held.reset();
        return m_letters->assign(starts);
    }

    Result<Batch> poll(int recordsMax, qint64 bytesMax, std::chrono::milliseconds timeout) override {
        if (!m_held) {
            m_held = TRY(m_letters->poll(recordsMax, bytesMax, timeout));
            for (const auto& letter : std::as_const(m_held->records))
                if (m_listener && covers(m_ranges, letter.partition, letter.offset))
                    m_listener(letter);
        }
        const auto empty = restoreLetters(m_originals, m_ranges, m_held->records);
        if (!empty && !sending::isTemporary(empty.error()))
            return std::unexpected(empty.error());
        if (!empty) { // The letters wait for their originals, for as long as the run waits for any broker.
            std::this_thread::sleep_for(timeout);
            Batch outage;
            outage.failed.insert(-1, empty.error());
            return outage;
        }
        m_empty += *empty;
        Batch batch = *std::exchange(m_held, {});
        if (m_masker)
            for (auto& record : batch.records)
                record = m_masker->maskOrWithhold(record);
        return batch;
    }

private:
    const std::unique_ptr<Source> m_letters;
    deadletters::Originals m_originals;
    const QList<Range> m_ranges;
    const std::unique_ptr<masking::Masker> m_masker;
    LetterPlaces& m_empty;
    const RunLetters::Listener m_listener;
    std::optional<Batch> m_held;
};

QStringList leftOutSentences(deadletters::LeftOutLetters::Reason reason, const LetterPlaces& places) {
    if (places.isEmpty())
        return {};
    return {deadletters::LeftOutLetters{.reason = reason, .letters = {.count = places.size()}}.sentence()};
}

} // namespace

bool leavesOutNewerValues(const Order& order) {
    return order.edits && order.edits->toOriginal && !order.options.overwritesNewer;
}

Result<deadletters::ReviewRequest> reviewRequestOf(const Order& order, const QList<Range>& ranges,
                                                   const ReplayControl& control) {
    deadletters::ReviewRequest request{.config = order.source,
                                       .topic = order.sourceTopic,
                                       .ranges = ranges,
                                       .findsNewerValues = leavesOutNewerValues(order),
                                       .isCancelled = [&control] { return control.stopping(); }};
    const auto changesKey = [](const Edit& edit) { return edit.place.startsWith(u"key"); };
    if (!request.findsNewerValues || std::ranges::none_of(order.edits->list, changesKey))
        return request;
    const std::shared_ptr<Rewriter> rewriter = TRY(Rewriter::open(order));
    request.sentKeyOf = [rewriter](const client::Record& letter) {
        const auto made = rewriter->rewrite(letter);
        return made ? made->record.key : letter.key; // A letter that cannot be changed is refused later.
    };
    return request;
}

Result<std::unique_ptr<client::RecordReader>> openSampleReader(const Order& order, const QList<Range>& ranges) {
    auto reader = TRY(wire::openReader(order.source, order.sourceTopic, true, true));
    if (!order.edits || !order.edits->toOriginal)
        return reader;
    return std::make_unique<RestoringReader>(std::move(reader), order, ranges);
}

wire::Packing packingOfSample(const client::RecordReader& reader) {
    const auto* restoring = dynamic_cast<const RestoringReader*>(&reader);
    return restoring != nullptr ? restoring->packing() : wire::packingSeenBy(reader);
}

Result<std::unique_ptr<Source>> RunLetters::openSource(const Order& order, const MakeMasker& makeMasker, bool scans) {
    auto letters = TRY(TopicSource::open(order, {}, scans));
    return std::make_unique<RestoringSource>(std::move(letters), order, makeMasker ? makeMasker() : nullptr, m_empty,
                                             m_listener);
}

Result<void> RunLetters::findNewerValues(const Prepared& prepared, const QList<Range>& left,
                                         const ReplayControl& control) {
    if (!leavesOutNewerValues(prepared.order))
        return {};
    const auto isCompacted = [](const TargetFacts& topic) {
        return topic.configs.value(QStringLiteral("cleanup.policy")).contains(u"compact");
    };
    // A plan knows all topics only if it has previewed all letters.
    if (prepared.editPreview->all && std::ranges::none_of(prepared.originals, isCompacted))
        return {};
    const auto request = TRY(reviewRequestOf(prepared.order, left, control));
    const auto review = deadletters::reviewLetters(request);
    if (control.stopping())
        return {};
    if (!review)
        return std::unexpected(review.error());
    const auto isHarm = [](const sending::Finding& doubt) { return doubt.kind.has_value(); };
    if (!m_doubts)
        m_doubts = review->doubts;
    if (const auto harm = std::ranges::find_if(review->doubts, isHarm);
        harm != review->doubts.end() && std::ranges::none_of(*m_doubts, isHarm))
        return fail(ErrorCode::Busy, Text::tr("replay %1").arg(prepared.order.sourceTopic), harm->text);
    m_outdated = review->outdated;
    m_watch = review->watch;
    m_nextLook.setRemainingTime(kLookPauseMinMs);
    return {};
}

bool RunLetters::passesOver(const client::Record& letter) {
    if (m_outdated.isEmpty() || !m_outdated.contains({letter.partition, letter.offset}))
        return false;
    m_passedOver.insert({letter.partition, letter.offset});
    return true;
}

Result<bool> RunLetters::passesOverNow(const client::Record& letter) {
    if (!m_watch)
        return false;
    if (m_nextLook.hasExpired()) {
        QElapsedTimer look;
        look.start();
        TRY(m_watch->catchUp());
        m_nextLook.setRemainingTime(std::clamp(kSendingPerLook * look.elapsed(), kLookPauseMinMs, kLookPauseMaxMs));
    }
    if (m_watch->hasNewerValue({letter.partition, letter.offset}))
        m_outdated.insert({letter.partition, letter.offset});
    return passesOver(letter);
}

QStringList RunLetters::notes() const {
    QStringList notes = leftOutSentences(deadletters::LeftOutLetters::Reason::NewerValue, m_passedOver);
    for (const auto& doubt : m_doubts.value_or(QList<sending::Finding>()))
        notes << doubt.text;
    return notes;
}

QStringList RunLetters::leftOut() const {
    return leftOutSentences(deadletters::LeftOutLetters::Reason::NothingToSend, m_empty);
}

} // namespace models::replay
