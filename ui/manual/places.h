#pragma once
// The ways into the manual: from each page of the window, from dialogs, and from Find anything.

#include "models/manual/manual.h"
#include "ui/shell/palette.h"

namespace ui::manual {

/// The keys of a Location's view. Its name is the page, and without one it shows the contents.
inline const QString kSectionKey = QStringLiteral("section");
inline const QString kSearchKey = QStringLiteral("text");
inline const QString kPositionKey = QStringLiteral("at"); ///< The first character in view, once the user has scrolled.

shell::Location placeOf(const models::manual::Target& target);

/// Where the manual explains each subject. A subject is the kind of a page, or is named in ui/shell/manual_link.h.
const QMap<QString, models::manual::Target>& subjects();
/// Replaces the subject that a place asks for with its page and section.
shell::Location redirectFromSubject(const shell::Location& place);

/// The pages and headings that match, after everything else. The source reads the manual when it is first asked, and
/// must not outlive `owner`.
shell::PaletteSource paletteSource(QObject* owner);

} // namespace ui::manual
