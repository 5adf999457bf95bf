#include "models/review/checks.h"

namespace models::review {

QList<Check> wasteChecks() {
    return {};
}

} // namespace models::review
