#pragma once
// tr() for this folder's free functions.

#include <QCoreApplication>

namespace models::discovery {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Discovery)
};

} // namespace models::discovery
