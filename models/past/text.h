#pragma once
// tr() for this folder's free functions.

#include <QCoreApplication>

namespace models::past {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Past)
};

} // namespace models::past
