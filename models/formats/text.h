#pragma once
// tr() for this folder's free functions. Imports share their texts' context with replays.

#include <QCoreApplication>

namespace models::formats {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Replay)
};

} // namespace models::formats
