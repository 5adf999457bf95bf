#pragma once
// tr() for this folder's free functions.

#include <QCoreApplication>

namespace models::connect {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Connect)
};

} // namespace models::connect
