#pragma once
// The panel of a connector belongs to ui/connect, which other features do not include.

#include <QString>
#include <functional>

class QWidget;

namespace ui::flow {

struct ConnectorDetails {
    QWidget* widget = nullptr;
    std::function<void(const QString& connectCluster, const QString& connector)> show;
    /// Takes what to call after the panel has changed its connector.
    std::function<void(const std::function<void()>&)> onChanged;
};

} // namespace ui::flow
