#include "models/review/checks.h"

namespace models::review {

QList<Check> consumerChecks() {
    return {};
}

} // namespace models::review
