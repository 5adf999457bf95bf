#pragma once
// tr() for this folder's free functions.

#include <QCoreApplication>

namespace models::workbench {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Workbench)
};

} // namespace models::workbench
