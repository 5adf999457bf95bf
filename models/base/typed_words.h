#pragma once
// German and Chinese words for times, so that one English reader serves all languages. Pure.

#include <QString>

namespace models {

/// "vor 2 Std." and "2小时前" become "2 h ago", "7 Tage" becomes "7 d", and full-width digits become plain ones. Other
/// text is returned as it is. The result does not depend on the window's language, because links and saved searches
/// keep what was typed.
QString withEnglishTimeWords(const QString& typed);

} // namespace models
