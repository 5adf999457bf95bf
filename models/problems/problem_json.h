#pragma once
// A problem as webhooks and `samsa watch` report it. docs/syntax.md describes the fields.

#include "models/problems/problem.h"

#include <QJsonObject>

namespace models::timeline {
struct Timeline;
}

namespace models::problems {

QJsonObject problemJson(const Problem& problem, const timeline::Timeline& timeline);

} // namespace models::problems
