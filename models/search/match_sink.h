#pragma once
// What takes the matches of a search. It masks them, and counts what it could not show. The scan's threads call it, and
// the calls of one worker never overlap.

#include "models/masking/masker.h"
#include "models/search/coverage.h"
#include "models/search/decoded_fields.h"

#include <array>
#include <mutex>

namespace models::search {

class MatchSink {
public:
    virtual ~MatchSink() = default;
    /// Call it before a read, or between two.
    void maskWith(const masking::Masks& masks, const QString& topic, const Decoders& decoders);

    virtual void match(int worker, const wire::ScanBatch& batch, const wire::RawRecord& record) = 0;
    /// A batch with matches is done: what was kept back may be shown.
    virtual void flush(int /*worker*/) {}
    /// Whether a later read will make up for the problem. It is then no gap in the result.
    virtual bool waitsFor(const wire::ScanProblem& /*problem*/) { return false; }
    /// Called once before anything is read, if so many offsets of the search are only in remote storage.
    virtual void remoteData(qint64 /*offsets*/) {}
    /// What it has counted so far. Any thread.
    [[nodiscard]] Coverage coverage() const;

protected:
    /// False if masked() would not change a message with these headers, which then need not be copied.
    bool needsMask(int worker, std::span<const serdes::HeaderView> headers) {
        return m_isMasking && maskerOf(worker).appliesTo(headers);
    }
    /// The message as it may be shown. It may wait for a schema.
    client::Record masked(int worker, client::Record record);
    /// `isOpaque` means that the format is unknown, and that the reader has all of the bytes.
    void countUndecoded(const QString& why, bool isOpaque);

private:
    masking::Masker& maskerOf(int worker);

    masking::Masks m_masks;
    QString m_maskedTopic;
    Decoders m_maskDecoders;
    bool m_isMasking = false, m_hasOwnRules = false;
    std::array<std::unique_ptr<masking::Masker>, wire::TopicScan::kWorkersMax> m_maskers;
    mutable std::mutex m_coverageMutex; ///< Guards m_coverage.
    Coverage m_coverage;
};

} // namespace models::search
