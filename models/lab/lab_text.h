#pragma once
// tr() for the lab's operations.

#include <QCoreApplication>

namespace models::lab {

struct LabText {
    Q_DECLARE_TR_FUNCTIONS(Lab)
};

} // namespace models::lab
