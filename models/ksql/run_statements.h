#pragma once
// `ksql run`: statements that change something.

#include "models/ksql/statement.h"
#include "models/operations/change.h"

namespace models::ksql {

struct RunStatements {
    Script script; ///< Every statement is of the kind Change.
    SAMSA_CHANGE(RunStatements);
};

} // namespace models::ksql
