#pragma once
// The topics that the user has pinned or opened lately. The window's state has them for each cluster.

#include "ui/shell/window_state.h"

#include <QStringList>

namespace ui::shell {

class TopicMemory {
public:
    explicit TopicMemory(WindowState& state)
        : m_state(state) {}

    [[nodiscard]] QStringList pinned(const QString& cluster) const;
    void togglePin(const QString& cluster, const QString& topic);
    /// The newest comes first.
    [[nodiscard]] QStringList recent(const QString& cluster) const;
    void noteVisit(const QString& cluster, const QString& topic);

private:
    WindowState& m_state;
};

} // namespace ui::shell
