#pragma once
// Inside models/diagnosis: a lag that rises and falls with the traffic. The last two minutes show only one side of a
// wave, so these functions compare whole waves. Pure.

#include "models/diagnosis/troughs.h"

#include <optional>

namespace models::diagnosis {

/// Whether the reader has worked off waves that were about as high and as long as the present `episode`, which is the
/// end of `all`.
bool hasWorkedOffAsMuch(const Reader& reader, Troughs all, Troughs episode);

struct WaveTrend {
    Trend trend = Trend::Unclear;
    Troughs measured = {}; ///< Whole waves, between whose ends the rates are fair.
};
/// The trend of the lowest lag between the waves of the episode. It has no value if there are no waves, or if the
/// present rise or fall has lasted far longer than theirs.
std::optional<WaveTrend> trendOfWaves(const Reader& reader, Troughs episode);

/// Whether the episode may be the first wave that Samsa sees: the reader had kept up for long, more is written since,
/// and it is neither long nor high yet.
bool mayBeFirstWave(const Reader& reader, Troughs all, Troughs episode);

} // namespace models::diagnosis
