#include "models/search/match_sink.h"

namespace models::search {

void MatchSink::maskWith(const masking::Masks& masks, const QString& topic, const Decoders& decoders) {
    m_masks = masks;
    m_maskedTopic = topic;
    m_maskDecoders = decoders;
    m_isMasking = masks.mayApplyTo(topic);
    m_hasOwnRules = masks.appliesTo(topic);
    m_maskers = {};
}

masking::Masker& MatchSink::maskerOf(int worker) {
    auto& masker = m_maskers.at(static_cast<std::size_t>(worker));
    if (!masker)
        masker = std::make_unique<masking::Masker>(m_masks, m_maskedTopic, m_maskDecoders.key, m_maskDecoders.value);
    return *masker;
}

client::Record MatchSink::masked(int worker, client::Record record) {
    if (!m_isMasking)
        return record;
    record = maskerOf(worker).maskOrWithhold(record);
    if (record.mask && !record.mask->withheld.isEmpty()) {
        const std::lock_guard lock(m_coverageMutex);
        m_coverage.withheld.add(record.mask->withheld);
    } else if (record.mask && !m_hasOwnRules) {
        const std::lock_guard lock(m_coverageMutex);
        m_coverage.addInheritedMasks(record.mask->fields);
    }
    return record;
}

void MatchSink::countUndecoded(const QString& why, bool isOpaque) {
    const std::lock_guard lock(m_coverageMutex);
    if (isOpaque)
        ++m_coverage.opaque;
    else
        m_coverage.undecoded.add(why);
}

Coverage MatchSink::coverage() const {
    const std::lock_guard lock(m_coverageMutex);
    return m_coverage;
}

} // namespace models::search
