#pragma once

#include <QCoreApplication>

namespace models::sql {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Sql)
};

} // namespace models::sql
