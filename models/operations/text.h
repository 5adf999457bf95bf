#pragma once
// tr() for this folder's free functions.

#include <QCoreApplication>

namespace models::operations {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Operations)
};

} // namespace models::operations
