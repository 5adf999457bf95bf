#pragma once
// tr() for this folder's free functions.

#include <QCoreApplication>

namespace models::activity {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Activity)
};

} // namespace models::activity
