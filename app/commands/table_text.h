#pragma once
// Answers as text for people. Everything in it is safe for a terminal, whatever a broker said.

#include "app/commands/chart_text.h"

namespace app::commands {

/// Tables with aligned columns, each followed by how certain it is, and then the notes. A screen gets charts instead
/// of the tables that have plots.
QString answerText(const models::operations::Answer& answer, const std::optional<Screen>& screen = {});

/// Aligns rows of cells that are safe for a terminal already. Columns with a true in `alignRight` hold numbers.
QString alignedRows(const QList<QStringList>& rows, const QList<bool>& alignRight, const QString& indent = {});
/// Whether the section is one text, such as a generated file, which is printed without a label.
bool isBareText(const models::operations::Section& section);

} // namespace app::commands
