#pragma once
// tr() for this folder's free functions.

#include <QCoreApplication>

namespace models::state {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(State)
};

} // namespace models::state
