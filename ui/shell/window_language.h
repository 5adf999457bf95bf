#pragma once
// Chooses the window's language, with the locale and the font that go with it.

#include <QStringList>

namespace ui::shell {

/// False for Chinese on a machine without a font for it.
bool canShowLanguage(const QString& code);

/// The sentence that says why the window is English although Chinese was chosen. It is never translated.
QString missingFontText();

struct WindowLanguage {
    QString code;           ///< For models::language::Translation.
    bool lacksFont = false; ///< The wanted language cannot be shown, so `code` is "en".
};

/// `preferred` is a code, or empty for the system's language. This also sets the default locale and the fallback font,
/// so call it before the first widget is made.
WindowLanguage prepareLanguage(const QString& preferred);

/// The code that prepareLanguage() chose last. Before that, it is "en".
QString windowLanguageCode();

} // namespace ui::shell
