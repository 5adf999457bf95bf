#pragma once
// On Wayland, a window comes to the front only with a token from the program that the user clicked in (xdg-activation).

#include <QByteArray>

namespace ui::shell {

inline constexpr const char* kActivationTokenVariable = "XDG_ACTIVATION_TOKEN";

/// Qt takes the token out of the environment when the next window is activated.
inline void useActivationToken(const QByteArray& token) {
    if (!token.isEmpty())
        qputenv(kActivationTokenVariable, token);
}

} // namespace ui::shell
