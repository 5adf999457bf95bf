#include "models/review/checks.h"

namespace models::review {

QList<Check> accessChecks() {
    return {};
}

} // namespace models::review
