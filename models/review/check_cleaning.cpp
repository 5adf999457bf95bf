#include "models/review/checks.h"

namespace models::review {

QList<Check> cleaningChecks() {
    return {};
}

} // namespace models::review
