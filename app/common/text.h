#pragma once
// tr() for the command line's free functions.

#include <QCoreApplication>

namespace app {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(CommandLine)
};

} // namespace app
