#include "models/series/reconstruction.h"

#include <algorithm>

namespace models::series {
namespace {

std::pair<qint64, qint64> timesOf(const Piece& piece) {
    return {piece.startMs, piece.endMs};
}

std::pair<qint64, qint64> timesOf(const Doubt& doubt) {
    return {doubt.fromMs, doubt.toMs};
}

Doubt partOf(const Doubt& doubt, qint64 fromMs, qint64 toMs) {
    return {std::max(doubt.fromMs, fromMs), std::min(doubt.toMs, toMs), doubt.isUnknown, doubt.reason};
}

template <typename Item>
QList<Item> uncoveredParts(const QList<Item>& items, const Pieces& cover) {
    QList<Item> parts;
    for (const Item& item : items) {
        auto [fromMs, toMs] = timesOf(item);
        for (const Piece& covered : overlapping(cover, fromMs, toMs)) {
            if (fromMs < covered.startMs)
                parts.append(partOf(item, fromMs, covered.startMs));
            fromMs = covered.endMs;
        }
        if (fromMs < toMs)
            parts.append(partOf(item, fromMs, toMs));
    }
    return parts;
}

template <typename Item>
QList<Item> inOrderOfTime(QList<Item> items) {
    std::ranges::sort(items, {}, [](const Item& item) { return timesOf(item); });
    return items;
}

template <typename Item>
QList<Item> replacedItems(const QList<Item>& older, qint64 fromMs, qint64 toMs, const QList<Item>& newer) {
    const Pieces around{{std::numeric_limits<qint64>::min(), fromMs}, {toMs, std::numeric_limits<qint64>::max()}};
    return inOrderOfTime(uncoveredParts(older, {{fromMs, toMs}}) + uncoveredParts(newer, around));
}

double secondsOf(const Pieces& pieces) {
    double seconds = 0;
    for (const Piece& piece : pieces)
        seconds += piece.seconds();
    return seconds;
}

/// The times of a piece that better ones do not cover, with the amount that is left for them.
Pieces restOf(const Piece& piece, const Pieces& better) {
    Pieces rest = partsOutside(Pieces{piece}, better);
    if (rest == Pieces{piece})
        return rest;
    const double left = piece.amount - totalOf(better, piece.startMs, piece.endMs).amount;
    const double seconds = secondsOf(rest);
    for (Piece& part : rest)
        part.amount = std::max(0.0, left) * part.seconds() / seconds;
    return rest;
}

} // namespace

Pieces partsOutside(const Pieces& pieces, const Pieces& cover) {
    return uncoveredParts(pieces, cover);
}

QList<Doubt> partsOutside(const QList<Doubt>& doubts, const Pieces& cover) {
    return uncoveredParts(doubts, cover);
}

Reconstruction replaced(const Reconstruction& older, qint64 fromMs, qint64 toMs, const Reconstruction& newer) {
    Reconstruction all{replacedItems(older.pieces, fromMs, toMs, newer.pieces)};
    for (const Doubt& doubt : replacedItems(older.doubts, fromMs, toMs, newer.doubts)) {
        Doubt* last = all.doubts.isEmpty() ? nullptr : &all.doubts.last();
        if (last != nullptr && last->toMs == doubt.fromMs && last->isUnknown == doubt.isUnknown &&
            last->reason == doubt.reason)
            last->toMs = doubt.toMs;
        else
            all.doubts.append(doubt);
    }
    return all;
}

Pieces watchedOrReconstructed(const Pieces& own, const Pieces& reconstructed) {
    Pieces all = own;
    all.removeIf([](const Piece& piece) { return piece.source == Source::Unwatched; });
    const qsizetype watched = all.size();
    all += partsOutside(reconstructed, all);
    std::ranges::inplace_merge(all, all.begin() + watched, {}, &Piece::startMs);
    return all;
}

Pieces lessWhatWasWatched(Pieces reconstructed, const Pieces& own) {
    const Pieces watched = watchedOrReconstructed(own, {});
    for (Piece& piece : reconstructed) {
        // The two sources may disagree by a few messages, which says nothing about a rest of a few seconds.
        if (const Pieces rest = restOf(piece, watched); secondsOf(rest) >= 60)
            piece.amount = std::min(piece.amount, rest.first().value() * piece.seconds());
    }
    return reconstructed;
}

Total totalWith(const Pieces& own, const Pieces& reconstructed, qint64 fromMs, qint64 toMs) {
    if (reconstructed.isEmpty())
        return totalOf(own, fromMs, toMs);
    Pieces counted;
    double guessed = 0;
    for (const Piece& piece : overlapping(own, fromMs, toMs)) {
        if (piece.source != Source::Unwatched || (fromMs <= piece.startMs && piece.endMs <= toMs))
            counted.append(piece);
        else
            guessed += totalOf(restOf(piece, reconstructed), fromMs, toMs).amount;
    }
    bool isCertain = true;
    Pieces all = counted;
    for (const Piece& piece : overlapping(reconstructed, fromMs, toMs)) {
        for (const Piece& part : restOf(partOf(piece, fromMs, toMs), counted)) {
            isCertain = isCertain && piece.source == Source::Reconstructed && (part == piece || piece.amount == 0);
            all.append(part);
        }
    }
    const Total total = totalOf(inOrderOfTime(all), fromMs, toMs);
    return {total.amount + guessed, total.isExact && isCertain};
}

} // namespace models::series
