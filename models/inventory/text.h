#pragma once
// tr() for this folder's free functions.

#include <QCoreApplication>

namespace models::inventory {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Inventory)
};

} // namespace models::inventory
