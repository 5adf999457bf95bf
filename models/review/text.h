#pragma once
// tr() for this folder's free functions.

#include <QCoreApplication>

namespace models::review {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Review)
};

} // namespace models::review
