#pragma once
// tr() for this folder's free functions. They share their translations with models/replay.

#include <QCoreApplication>

namespace models::sending {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Replay)
};

} // namespace models::sending
