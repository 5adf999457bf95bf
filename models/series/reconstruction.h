#pragma once
// Puts what was reconstructed of a series together with what was watched. These are pure functions.

#include "models/series/pieces.h"

namespace models::series {

/// What `pieces` have outside the times of `cover`, each part with its share of the amount.
Pieces partsOutside(const Pieces& pieces, const Pieces& cover);
QList<Doubt> partsOutside(const QList<Doubt>& doubts, const Pieces& cover);

/// `older`, with `newer` in place of what it had in [fromMs, toMs).
Reconstruction replaced(const Reconstruction& older, qint64 fromMs, qint64 toMs, const Reconstruction& newer);

/// The watched pieces of `own`, and the reconstructed ones between them.
Pieces watchedOrReconstructed(const Pieces& own, const Pieces& reconstructed);
/// The reconstructed pieces of a counter. One that was partly watched is lowered to what that part leaves of its
/// amount.
Pieces lessWhatWasWatched(Pieces reconstructed, const Pieces& own);
/// Like totalOf(), with reconstructed pieces where `own` cannot tell the amount. An Unwatched piece that lies wholly in
/// the period can, because offsets have given it.
Total totalWith(const Pieces& own, const Pieces& reconstructed, qint64 fromMs, qint64 toMs);

} // namespace models::series
