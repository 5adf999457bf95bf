#pragma once
// tr() for this folder's free functions.

#include <QCoreApplication>

namespace models::ksql {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Ksql)
};

} // namespace models::ksql
