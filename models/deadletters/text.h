#pragma once
// tr() for this folder's free functions.

#include <QCoreApplication>

namespace models::deadletters {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(DeadLetters)
};

} // namespace models::deadletters
