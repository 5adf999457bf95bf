#pragma once
// tr() for this folder's free functions.

#include <QCoreApplication>

namespace models::prometheus {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Prometheus)
};

} // namespace models::prometheus
