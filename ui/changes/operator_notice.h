#pragma once
// The part of a plan that says what an operator would revert, with the kubectl command to run instead.

#include "models/operations/change.h"

#include <QCoreApplication>
#include <QWidget>

namespace ui::changes {

class OperatorNotice : public QWidget {
    Q_DECLARE_TR_FUNCTIONS(OperatorNotice)
public:
    OperatorNotice(const models::operations::Plan& plan, QWidget* parent);
};

} // namespace ui::changes
