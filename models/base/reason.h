#pragma once
// Words the two parts of an Error in the user's language, for code that is too low to know who will read them.

#include <QCoreApplication>
#include <QString>

namespace models {

/// Words Error::what: "create topic %1". Nothing may compare it.
struct Attempt {
    Q_DECLARE_TR_FUNCTIONS(models::Attempt)
};

/// Words Error::why. Other sentences quote a reason long before it is shown, so it is translated at once. Code that
/// recognizes or stores one goes back to its English wording with the functions below. They work on any thread.
struct Reason {
    /// The translation of `source`, which must be a literal.
    static QString tr(const char* source);

    /// Whether `text` contains `words`, or contains a reason whose English wording does. Case is ignored.
    static bool mentions(const QString& text, QLatin1String words);
    /// Returns a reason as a command would word it, also after "something: ". Any other text stays as it is.
    static QString inEnglish(const QString& text);
};

} // namespace models
