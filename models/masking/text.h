#pragma once
// tr() for this folder's free functions.

#include <QCoreApplication>

namespace models::masking {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Masking)
};

} // namespace models::masking
