#pragma once
// Whether the user works by keyboard. Focus rings appear with the first key and go with the next click.

class QWidget;

namespace ui::theme {

/// Starts to watch the application's input. install() calls it.
void watchKeyboardUse();
[[nodiscard]] bool isKeyboardInUse();
/// Whether `widget` has the focus and should paint that. drawFocusRing() checks the keyboard by itself.
[[nodiscard]] bool showsFocus(const QWidget* widget);

} // namespace ui::theme
