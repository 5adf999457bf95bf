#pragma once
// The user's choice whether Samsa keeps watching its clusters after the window has closed.

#include "ui/shell/page.h"

#include <optional>

namespace ui::shell {

/// Returns nothing until the user has chosen. Closing the window then asks.
inline std::optional<bool> keepsWatching(const PageContext& context) {
    const QVariant choice = context.state({{}, QStringLiteral("watching"), {}, {}}, QStringLiteral("afterClosing"));
    return choice.isValid() ? std::optional(choice.toBool()) : std::nullopt;
}

inline void setKeepsWatching(PageContext& context, bool keeps) {
    context.setState({{}, QStringLiteral("watching"), {}, {}}, QStringLiteral("afterClosing"), keeps);
}

} // namespace ui::shell
