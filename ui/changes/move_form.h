#pragma once
// The form for moving partitions, shared by the Brokers and Topics pages.

#include "models/maintenance/move_partitions.h"
#include "ui/changes/change_form.h"

namespace ui::changes {

/// Bytes per second and broker, unless the user enters another rate.
inline constexpr qint64 kUsualThrottle = 50'000'000;

class MoveForm : public ChangeForm {
    Q_OBJECT
public:
    /// Opens itself. `wish` gives the topics, and what the fields show at first. `done` runs once the move has started.
    MoveForm(const models::maintenance::MovePartitions& wish, const QList<int>& brokers, ChangeFlow* flow,
             QWidget* near, const std::function<void()>& done);
};

} // namespace ui::changes
