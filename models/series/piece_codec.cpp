#include "models/series/piece_codec.h"

#include <QtEndian>
#include <bit>
#include <cmath>
#include <optional>

namespace models::series {
namespace {

// The bits of the byte that begins each piece.
constexpr quint8 kSourceBits = 0x03;
constexpr quint8 kHasDistance = 0x04;
constexpr quint8 kHasDuration = 0x08;
constexpr quint8 kHasWholeAmount = 0x10;
constexpr quint8 kHasRealAmount = 0x20;

/// Doubles hold every whole number below it. It also keeps the sums of damaged times from overflowing.
constexpr qint64 kNumberLimit = qint64(1) << 53;

void putNumber(QByteArray& bytes, qint64 number) {
    auto rest = static_cast<quint64>(number);
    for (; rest >= 0x80; rest >>= 7)
        bytes.append(static_cast<char>(rest | 0x80));
    bytes.append(static_cast<char>(rest));
}

std::optional<qint64> takeNumber(QByteArrayView& bytes) {
    constexpr qsizetype kNumberBytesMax = 10;
    quint64 number = 0;
    for (qsizetype i = 0; i < std::min(bytes.size(), kNumberBytesMax); ++i) {
        const auto byte = static_cast<quint8>(bytes[i]);
        number |= static_cast<quint64>(byte & 0x7f) << (7 * i);
        if (byte < 0x80) {
            bytes = bytes.sliced(i + 1);
            const auto value = static_cast<qint64>(number);
            return value > -kNumberLimit && value < kNumberLimit ? std::optional(value) : std::nullopt;
        }
    }
    return std::nullopt;
}

std::optional<double> takeAmount(QByteArrayView& bytes, quint8 head) {
    if ((head & kHasWholeAmount) != 0)
        return takeNumber(bytes);
    if ((head & kHasRealAmount) == 0)
        return 0;
    if (bytes.size() < qsizetype(sizeof(double)))
        return std::nullopt;
    const auto amount = std::bit_cast<double>(qFromLittleEndian<quint64>(bytes.data()));
    bytes = bytes.sliced(sizeof(double));
    return std::isfinite(amount) ? std::optional(amount) : std::nullopt;
}

} // namespace

QByteArray encodePieces(const Pieces& pieces) {
    QByteArray bytes;
    Piece before;
    for (const auto& piece : pieces) {
        const qint64 durationMs = piece.endMs - piece.startMs;
        const bool isWhole = piece.amount > 0 && piece.amount < static_cast<double>(kNumberLimit) &&
                             piece.amount == std::floor(piece.amount);
        auto head = static_cast<quint8>(piece.source);
        if (piece.startMs != before.endMs)
            head |= kHasDistance;
        if (durationMs != before.endMs - before.startMs)
            head |= kHasDuration;
        if (piece.amount != 0)
            head |= isWhole ? kHasWholeAmount : kHasRealAmount;
        bytes.append(static_cast<char>(head));
        if ((head & kHasDistance) != 0)
            putNumber(bytes, piece.startMs - before.endMs);
        if ((head & kHasDuration) != 0)
            putNumber(bytes, durationMs);
        if ((head & kHasWholeAmount) != 0)
            putNumber(bytes, static_cast<qint64>(piece.amount));
        if ((head & kHasRealAmount) != 0) {
            const quint64 bits = qToLittleEndian(std::bit_cast<quint64>(piece.amount));
            bytes.append(reinterpret_cast<const char*>(&bits), sizeof bits);
        }
        before = piece;
    }
    return bytes;
}

void decodePieces(QByteArrayView bytes, Pieces& pieces) {
    Piece before;
    while (!bytes.isEmpty() && std::abs(before.endMs) < kNumberLimit) {
        const auto head = static_cast<quint8>(bytes.front());
        bytes = bytes.sliced(1);
        const auto distanceMs = (head & kHasDistance) != 0 ? takeNumber(bytes) : 0;
        const auto durationMs = (head & kHasDuration) != 0 ? takeNumber(bytes) : before.endMs - before.startMs;
        const auto amount = takeAmount(bytes, head);
        if (!distanceMs || !durationMs || !amount || *durationMs <= 0)
            return;
        const qint64 startMs = before.endMs + *distanceMs;
        before = {startMs, startMs + *durationMs, *amount, static_cast<Source>(head & kSourceBits)};
        pieces.append(before);
    }
}

QByteArray encodePortion(const PiecesById& portion) {
    QByteArray bytes;
    for (const auto& [id, pieces] : portion) {
        const QByteArray encoded = encodePieces(pieces);
        putNumber(bytes, id);
        putNumber(bytes, encoded.size());
        bytes.append(encoded);
    }
    return bytes;
}

void decodePortion(QByteArrayView bytes, const std::function<bool(qint64)>& isWanted, PiecesById& portion) {
    while (!bytes.isEmpty()) {
        const auto id = takeNumber(bytes);
        const auto size = takeNumber(bytes);
        if (!id || !size || *size < 0 || *size > bytes.size())
            return;
        if (isWanted(*id))
            decodePieces(bytes.first(*size), portion[*id]);
        bytes = bytes.sliced(*size);
    }
}

} // namespace models::series
