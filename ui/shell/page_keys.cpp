#include "ui/shell/page_keys.h"

#include "ui/shell/action_registry.h"
#include "ui/shell/page_registry.h"

namespace ui::shell {

void assignPageKeys(const ActionRegistry& actions, const PageRegistry& pages, const QString& cluster) {
    int listed = 0;
    for (const PageSpec* spec : pages.sidebarEntries()) {
        const bool hasKey = listed < 9 && pages.listedPageOf(*spec, cluster) != nullptr;
        listed += hasKey ? 1 : 0;
        if (Action* action = actions.find(QStringLiteral("go.place.") + spec->kind))
            action->setShortcut(hasKey ? QKeySequence(Qt::ALT | static_cast<Qt::Key>(Qt::Key_0 + listed))
                                       : QKeySequence());
    }
}

} // namespace ui::shell
