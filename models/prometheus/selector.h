#pragma once
// Reads and writes PromQL's label matchers. Pure.

#include "models/base/error.h"

#include <QStringList>

namespace models::prometheus {

struct Selector {
    QStringList matchers = {}; ///< Each as PromQL writes it: job="kafka".
    QStringList labels = {};   ///< The names in them.
};

Result<Selector> selectorOf(const QString& text);
/// A string literal of PromQL.
QString literal(const QString& text);
/// label=~"a|b", which matches exactly these values.
QString anyOf(const QString& label, const QStringList& values);

} // namespace models::prometheus
