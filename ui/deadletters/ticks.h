#pragma once
// Which dead letters are ticked. Messages that are open or have failed again are ticked until the user says otherwise.
// While a plan is open, the ticks are fixed: neither a new dead letter nor a filter changes what it sends.

#include "models/deadletters/letter_plan.h"
#include "models/replay/order.h"
#include "ui/deadletters/dead_letter_tables.h"

namespace ui::deadletters {

using Ranges = QList<models::replay::Range>; ///< Offsets of the dead-letter topic, always joined.

class Ticks {
public:
    [[nodiscard]] bool has(const LetterRow& row) const;
    void set(const Ranges& letters, bool ticked);

    void fix(const Ranges& letters) { m_fixed = letters; }
    void release() { m_fixed.reset(); }
    [[nodiscard]] const std::optional<Ranges>& fixed() const { return m_fixed; }

private:
    Ranges m_ticked, m_unticked;
    std::optional<Ranges> m_fixed;
};

/// Appends a letter to ranges that are joined afterwards. Consecutive letters share a range.
void addLetter(Ranges& ranges, int partition, qint64 offset);
/// The offsets of the letters that a plan lists.
Ranges rangesOf(const models::deadletters::LetterList& letters);

} // namespace ui::deadletters
