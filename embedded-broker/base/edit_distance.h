#pragma once
// How far a mistyped word is from the one that was meant. Pure; any thread.

#include <algorithm>
#include <numeric>
#include <span>
#include <vector>

namespace broker {

/// Counts the insertions, deletions, replacements and swaps of neighbors that turn one word into the other. `Text` is a
/// string of any kind of character.
template <class Text>
int editDistance(const Text& fromText, const Text& toText) {
    const std::span from(fromText.data(), static_cast<std::size_t>(fromText.size()));
    const std::span to(toText.data(), static_cast<std::size_t>(toText.size()));
    std::vector<int> row(to.size() + 1), last(row), beforeLast(row);
    std::iota(row.begin(), row.end(), 0);
    for (std::size_t i = 1; i <= from.size(); ++i) {
        beforeLast.swap(last);
        last.swap(row);
        row[0] = last[0] + 1;
        for (std::size_t j = 1; j <= to.size(); ++j) {
            row[j] = std::min({last[j] + 1, row[j - 1] + 1, last[j - 1] + (from[i - 1] == to[j - 1] ? 0 : 1)});
            if (i > 1 && j > 1 && from[i - 1] == to[j - 2] && from[i - 2] == to[j - 1])
                row[j] = std::min(row[j], beforeLast[j - 2] + 1);
        }
    }
    return row.back();
}

} // namespace broker
