#pragma once
// The one way in which the window gets permission to show what is masked.

#include <QString>
#include <functional>

class QWidget;

namespace models::masking {
class ClusterMasks;
}

namespace ui::masking {

/// Asks whether to show originals, and records a yes in the audit log. `show` runs only after the entry is on disk, and
/// only while `near` lives; it must check that the page still shows the same topic or message. `what` is "partition 1,
/// offset 20" or "all messages". `declined` runs instead if the user cancels, also after a failure to write the entry.
void askToShowOriginals(models::masking::ClusterMasks* masks, const QString& topic, const QString& what, QWidget* near,
                        const std::function<void()>& show, const std::function<void()>& declined = {});

} // namespace ui::masking
