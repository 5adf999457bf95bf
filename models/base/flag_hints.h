#pragma once
// The window and the command line share their sentences. A sentence names a command's options only in parentheses, and
// is complete without them: "Restore it under another name (--rename)." The window leaves those parentheses out.

#include <QRegularExpression>
#include <QString>

namespace models {

/// Returns the text as the window shows it. Translations may use full-width parentheses.
inline QString withoutFlagHints(QString text) {
    static const QRegularExpression hint(QStringLiteral(
        R"(\s*[(\x{ff08}][^()\x{ff08}\x{ff09}]*(?<![A-Za-z0-9._-])--[a-z][^()\x{ff08}\x{ff09}]*[)\x{ff09}])"));
    return text.remove(hint);
}

} // namespace models
