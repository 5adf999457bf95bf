#pragma once
// The bytes in which history.db keeps pieces, as docs/developers/formats.md describes them. Nothing is rounded.
// Inside models/series.

#include "models/series/pieces.h"

#include <QByteArray>
#include <functional>
#include <map>

namespace models::series {

/// By the ID of the series.
using PiecesById = std::map<qint64, Pieces>;

QByteArray encodePieces(const Pieces& pieces);
/// Appends to `pieces`. It stops at the first damaged piece, so the rest becomes a hole.
void decodePieces(QByteArrayView bytes, Pieces& pieces);

QByteArray encodePortion(const PiecesById& portion);
/// Appends the pieces of the wanted series to `portion`.
void decodePortion(QByteArrayView bytes, const std::function<bool(qint64)>& isWanted, PiecesById& portion);

} // namespace models::series
