#pragma once
// Asks which other topics a search should cover.

#include <QStringList>
#include <functional>

class QWidget;

namespace ui::query {

inline constexpr int kSearchedTopicsMax = 200;

/// `own` is always searched. `picked` is not called when the dialog is cancelled.
void pickTopics(const QString& own, const QStringList& all, const QStringList& chosen, QWidget* near,
                const std::function<void(const QStringList&)>& picked);

} // namespace ui::query
