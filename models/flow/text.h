#pragma once
// tr() for this folder's free functions.

#include <QCoreApplication>

namespace models::flow {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Flow)
};

} // namespace models::flow
