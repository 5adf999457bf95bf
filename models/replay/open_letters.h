#pragma once
// The rule for every count and choice of open dead letters. A dead letter is open unless it was sent back, or another
// one with the same original was (models/deadletters/original_id.h).

#include "models/deadletters/original_id.h"
#include "models/replay/replay_history.h"

#include <QSet>

namespace models::replay {

/// A `Letter` has `partition`, `offset`, `timestampMs` and `original`, as deadletters::Letter does.
class OpenLetters {
public:
    /// `letters` are those that were read of the dead-letter topic, in any order.
    template <class Letters>
    OpenLetters(const Letters& letters, const QList<SentBack>& sent) {
        for (const auto& each : sent)
            m_sentByReplay[{each.latestTimestampMs(), each.id}].append(each.range);
        for (auto& ranges : m_sentByReplay)
            ranges = joined(ranges);
        for (const auto& letter : letters)
            if (letter.original && wasSent(letter))
                m_sentOriginals.insert(*letter.original);
    }

    /// Whether this very letter was sent back, and not an earlier one at its offset.
    template <class Letter>
    [[nodiscard]] bool wasSent(const Letter& letter) const {
        for (auto it = m_sentByReplay.lowerBound({letter.timestampMs, {}}); it != m_sentByReplay.cend(); ++it)
            if (covers(*it, letter.partition, letter.offset))
                return true;
        return false;
    }

    template <class Letter>
    [[nodiscard]] bool isOpen(const Letter& letter) const {
        return letter.original ? !m_sentOriginals.contains(*letter.original) : !wasSent(letter);
    }

private:
    QMap<std::pair<qint64, QString>, QList<Range>> m_sentByReplay; ///< By the replay's latest timestamp and ID.
    QSet<std::size_t> m_sentOriginals;
};

} // namespace models::replay
