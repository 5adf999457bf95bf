#pragma once
// Paints a MapScene in its own coordinates. Interface thread.

#include "ui/flow/map_scene.h"
#include "ui/theme/theme.h"

#include <QImage>

namespace ui::flow {

inline constexpr double kMapMargin = 14;
inline constexpr double kHeadingHeight = 30; ///< At the default text size.

struct MapHighlight {
    int selected = -1;
    int hovered = -1;
};

/// Skips what is outside `visible`.
void paintMap(QPainter& painter, const MapScene& scene, const theme::Theme& theme, const QRectF& visible,
              const MapHighlight& highlight = {});
/// The headings of the columns, from y = 0 down.
void paintHeadings(QPainter& painter, const MapScene& scene, const theme::Theme& theme);
/// The whole map, with `caption` below it, at twice its size unless that would be huge. It is null if memory is short.
QImage pictureOf(const MapScene& scene, const theme::Theme& theme, const QString& caption);

} // namespace ui::flow
