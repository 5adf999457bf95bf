#pragma once
// tr() for this folder's free functions.

#include <QCoreApplication>

namespace models::compose {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Compose)
};

} // namespace models::compose
