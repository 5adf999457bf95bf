#pragma once
// tr() for this folder's free functions.

#include <QCoreApplication>

namespace models::applications {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Applications)
};

} // namespace models::applications
