#pragma once
// tr() for this folder's free functions.

#include <QCoreApplication>

namespace models::topics {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Topics)
};

} // namespace models::topics
