#pragma once
// German and Chinese words for times, so that one English reader serves all languages. Times in links, saved
// searches and commands are English, and fields show them in the window's language. Any thread.

#include "models/base/error.h"

#include <QString>

namespace models {

/// "vor 2 Std." and "2小时前" become "2 h ago", "7 Tage" becomes "7 d", and full-width digits become plain ones. Other
/// text is returned as it is. The result does not depend on the window's language.
QString withEnglishTimeWords(const QString& typed);

/// As parseMoment(), for text that a command may read too: "1.500 h ago" is 90 minutes ago in every locale.
Result<qint64> parsePortableMoment(const QString& text);

/// "vor 1.500 Std." becomes "1500 h ago", and "gestern 14:00" becomes "yesterday 14:00". A relative time stays
/// relative, and a text that is not a time is returned as it is.
QString portableTime(const QString& typed);

/// The reverse of portableTime(), in the language of tr(). The result means the same moment.
QString localTime(const QString& portable);

/// "5 min" in the language of tr(). Other text, and a length that would be rounded, is returned as it is.
QString localDuration(const QString& portable);

} // namespace models
