#pragma once
// Helps to fill in a field of a generated form: with the cluster's topics or groups, a file, a folder or a time.

#include "models/operations/operation.h"

class QLineEdit;
class QWidget;

namespace models::changes {
class ChangeService;
}

namespace ui::changes {

/// Returns the button that goes beside `field`, or null if there is nothing to choose from. `failed` is called if the
/// names cannot be read from the cluster.
QWidget* makeChooser(const models::operations::Parameter& parameter, QLineEdit* field,
                     models::changes::ChangeService* service, const std::function<void(const models::Error&)>& failed);

} // namespace ui::changes
