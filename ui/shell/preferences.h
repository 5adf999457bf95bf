#pragma once
// The user's preferences, which window.json keeps, and the dialog that changes them.

#include "ui/shell/window_state.h"
#include "ui/widgets/dialog.h"

namespace ui::shell {

struct Preferences {
    QString timeZone = {}; ///< As in models/base/time_zone.h.
    int textPercent = 100;
    QString theme = QStringLiteral("system"); ///< "system", "light" or "dark"
    QString language = {};                    ///< A code such as "en". If it is empty, the system's language is used.

    /// Values that are not valid are replaced by the defaults.
    static Preferences load(const WindowState& state);
    void save(WindowState& state) const;
    bool operator==(const Preferences&) const = default;
};

/// The codes of the languages that Samsa has translations for.
QStringList installedLanguages();

/// Each change takes effect at once, so the dialog has nothing to confirm.
class PreferencesDialog : public widgets::Dialog {
    Q_OBJECT
public:
    PreferencesDialog(const Preferences& preferences, QWidget* near);

signals:
    void changed(const ui::shell::Preferences& preferences);

private:
    QWidget* makeZoneField(widgets::PlainLabel* example);
    Preferences m_preferences;
};

} // namespace ui::shell
