#pragma once

class QWidget;

namespace ui::shell {

void showAbout(QWidget* window);

} // namespace ui::shell
