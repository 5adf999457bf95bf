#include "models/review/checks.h"

namespace models::review {

QList<Check> diskChecks() {
    return {};
}

} // namespace models::review
