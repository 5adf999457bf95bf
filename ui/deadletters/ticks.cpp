#include "ui/deadletters/ticks.h"

namespace ui::deadletters {

using models::replay::covers;
using models::replay::joined;
using models::replay::without;

bool Ticks::has(const LetterRow& row) const {
    const auto isIn = [&row](const Ranges& ranges) { return covers(ranges, row.letter.partition, row.letter.offset); };
    if (m_fixed)
        return isIn(*m_fixed);
    return row.needsSending() ? !isIn(m_unticked) : isIn(m_ticked);
}

void Ticks::set(const Ranges& letters, bool ticked) {
    const auto update = [&letters](Ranges& ranges, bool adds) {
        ranges = adds ? joined(ranges + letters) : without(ranges, letters);
    };
    update(m_ticked, ticked);
    update(m_unticked, !ticked);
    if (m_fixed)
        update(*m_fixed, ticked);
}

void addLetter(Ranges& ranges, int partition, qint64 offset) {
    if (!ranges.isEmpty() && ranges.last().partition == partition && ranges.last().until == offset)
        ++ranges.last().until;
    else
        ranges.append({partition, offset, offset + 1});
}

Ranges rangesOf(const models::deadletters::LetterList& letters) {
    Ranges ranges;
    for (const auto& letter : letters.listed)
        addLetter(ranges, letter.partition, letter.offset);
    return joined(ranges);
}

} // namespace ui::deadletters
