#pragma once
// tr() for this folder's free functions.

#include <QCoreApplication>

namespace models::mirrors {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Mirrors)
};

} // namespace models::mirrors
