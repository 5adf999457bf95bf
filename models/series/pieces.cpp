#include "models/series/pieces.h"

#include <algorithm>
#include <cmath>
#include <optional>

namespace models::series {
namespace {

bool continues(const Piece& earlier, const Piece& later) {
    return earlier.endMs == later.startMs && earlier.source == later.source;
}

bool haveSameValue(const Piece& one, const Piece& other) {
    constexpr double kRoundingError = 1e-12;
    return std::abs(one.value() - other.value()) <= kRoundingError * std::abs(one.value());
}

void lengthen(Piece& piece, const Piece& next) {
    piece.endMs = next.endMs;
    piece.amount += next.amount;
}

} // namespace

size_t qHash(const SeriesKey& key, size_t seed) {
    return qHashMulti(seed, static_cast<int>(key.quantity), static_cast<int>(key.scope), key.entity);
}

bool isLevel(Quantity quantity) {
    return quantity == Quantity::Lag || quantity == Quantity::BytesOnDisk || quantity == Quantity::TimeBehind;
}

qint64 roundedDown(qint64 timeMs, qint64 stepMs) {
    const qint64 rest = timeMs % stepMs;
    return timeMs - (rest < 0 ? rest + stepMs : rest);
}

std::span<const Piece> overlapping(const Pieces& pieces, qint64 fromMs, qint64 toMs) {
    if (toMs <= fromMs)
        return {};
    const std::span all(pieces.constData(), static_cast<std::size_t>(pieces.size()));
    const auto first = std::ranges::upper_bound(all, fromMs, {}, &Piece::endMs);
    return {first, std::ranges::lower_bound(first, all.end(), toMs, {}, &Piece::startMs)};
}

Piece partOf(const Piece& piece, qint64 fromMs, qint64 toMs) {
    if (fromMs <= piece.startMs && piece.endMs <= toMs)
        return piece;
    const qint64 startMs = std::max(piece.startMs, fromMs);
    const qint64 endMs = std::min(piece.endMs, toMs);
    const double amount =
        piece.amount * static_cast<double>(endMs - startMs) / static_cast<double>(piece.endMs - piece.startMs);
    return {startMs, endMs, amount, piece.source};
}

Total totalOf(const Pieces& pieces, qint64 fromMs, qint64 toMs) {
    double amount = 0;
    qint64 coveredMs = 0;
    bool cutsUnwatched = false;
    for (const auto& piece : overlapping(pieces, fromMs, toMs)) {
        const Piece part = partOf(piece, fromMs, toMs);
        amount += part.amount;
        coveredMs += part.endMs - part.startMs;
        if (piece.source == Source::Unwatched && part != piece)
            cutsUnwatched = true;
    }
    return {amount, coveredMs == toMs - fromMs && !cutsUnwatched};
}

double weightOf(const Pieces& pieces, Quantity quantity, qint64 fromMs, qint64 toMs) {
    if (!isLevel(quantity))
        return totalOf(pieces, fromMs, toMs).amount;
    double peak = 0;
    for (const auto& piece : overlapping(pieces, fromMs, toMs))
        if (piece.source != Source::Unwatched)
            peak = std::max(peak, piece.value());
    return peak;
}

void appendPiece(Pieces& pieces, const Piece& piece) {
    const bool isSameRun = !pieces.isEmpty() && piece.source != Source::Unwatched &&
                           continues(pieces.constLast(), piece) && haveSameValue(pieces.constLast(), piece);
    if (isSameRun)
        lengthen(pieces.last(), piece);
    else
        pieces.append(piece);
}

void thin(Pieces& pieces, qint64 stepMs, qint64 beforeMs) {
    const qint64 boundMs = roundedDown(beforeMs, stepMs);
    if (pieces.isEmpty() || pieces.constFirst().startMs >= boundMs)
        return;
    Pieces thinned;
    std::optional<Piece> open; // What has been gathered within one step.
    qint64 openUntilMs = 0;
    const auto gather = [&](const Piece& part) {
        if (open && continues(*open, part) && part.endMs <= openUntilMs) {
            lengthen(*open, part);
            return;
        }
        if (open)
            appendPiece(thinned, *open);
        open = part;
        openUntilMs = std::min(roundedDown(part.startMs, stepMs) + stepMs, boundMs);
    };
    for (const auto& piece : std::as_const(pieces)) {
        if (piece.startMs >= boundMs || piece.source == Source::Unwatched) {
            gather(piece);
            continue;
        }
        // Only the two ends of a long piece merge with its neighbours.
        const qint64 headEndMs = std::min(roundedDown(piece.startMs, stepMs) + stepMs, piece.endMs);
        const qint64 tailStartMs = std::max(roundedDown(piece.endMs, stepMs), headEndMs);
        gather(partOf(piece, piece.startMs, headEndMs));
        if (headEndMs < tailStartMs)
            gather(partOf(piece, headEndMs, tailStartMs));
        if (tailStartMs < piece.endMs)
            gather(partOf(piece, tailStartMs, piece.endMs));
    }
    appendPiece(thinned, *open);
    pieces = std::move(thinned);
}

void rewindPieces(Pieces& pieces, Quantity quantity, qint64 toMs) {
    if (pieces.isEmpty() || pieces.constLast().endMs <= toMs)
        return;
    const bool keepsTotal = !isLevel(quantity);
    Piece rest{keepsTotal ? toMs - 1 : toMs, toMs, 0, Source::Unwatched};
    while (!pieces.isEmpty() && pieces.constLast().endMs > rest.startMs) {
        const Piece last = pieces.takeLast();
        rest.amount += last.amount;
        if (last.startMs >= rest.startMs)
            continue;
        if (last.source == Source::Unwatched) { // Nobody knows how its amount divides.
            rest.startMs = last.startMs;
        } else {
            pieces.append(partOf(last, last.startMs, rest.startMs));
            rest.amount -= pieces.constLast().amount;
        }
    }
    if (keepsTotal)
        pieces.append(rest);
}

} // namespace models::series
