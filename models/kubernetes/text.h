#pragma once
// tr() for this folder's free functions.

#include <QCoreApplication>

namespace models::kubernetes {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Kubernetes)
};

} // namespace models::kubernetes
