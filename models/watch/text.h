#pragma once

#include <QCoreApplication>

namespace models::watch {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Watch)
};

} // namespace models::watch
