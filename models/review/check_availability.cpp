#include "models/review/checks.h"

namespace models::review {

QList<Check> availabilityChecks() {
    return {};
}

} // namespace models::review
