#pragma once
// What a page leads with: a verdict, a few sentences that support it, and some figures. All texts are translated.

#include "models/base/plain_table.h"

namespace models {

struct SummaryFigure {
    QString title;       ///< "Fullest disk"
    QString value;       ///< "74%"
    QString detail = {}; ///< "on broker 2"
    CellState state = CellState::Normal;
    QString doubt = {}; ///< Sentences that say why the value is not sure. They are shown on demand.
    bool operator==(const SummaryFigure&) const = default;
};

struct Summary {
    QString headline;
    QStringList sentences = {};
    CellState state = CellState::Normal;
    QList<SummaryFigure> figures = {};
    QString doubt = {}; ///< Sentences that say why the headline is not sure. They are shown on demand.
    bool operator==(const Summary&) const = default;
};

} // namespace models
