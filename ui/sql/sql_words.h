#pragma once
// The names in the text of a query, as far as the editor needs them. SQLite alone decides what a query means.

#include "ui/widgets/code_editor.h"

namespace ui::sql {

/// The name as a query writes it, in double quotes if it needs them.
QString nameInQuery(const QString& name);
/// The :parameters outside of texts and comments, in their order.
QStringList parametersIn(const QString& sql);
/// Those of `topics` that the query names.
QStringList topicsIn(const QString& sql, const QStringList& topics);
/// Common questions with their queries, as far as these topics allow. Those of the demo get more.
QList<std::pair<QString, QString>> exampleQueries(const QStringList& topics);
/// Offers tables after FROM and JOIN, and columns elsewhere.
QList<widgets::Completion> completions(const QString& sql, int position, const QStringList& topics,
                                       const QStringList& columns);

} // namespace ui::sql
