#pragma once
// Rewords a sentence that an earlier run stored, whichever of Samsa's languages it spoke. The result is only for
// showing. Any thread.

#include "models/base/sentence_pattern.h"

#include <QString>
#include <optional>
#include <vector>

namespace models {

/// A text that some code passes to tr(). Letters name the kinds of its arguments, in the order of their numbers:
///   - `n`: a name or a reason, which is never changed
///   - `i`: an ID or an ISO date
///   - `a`: an amount such as "1,500" or "4.1 GB", which gets the separators of the locale
///   - `l`: a list of names, whose end may match a template of this kind, such as "%1 more"
///   - any other letter: a text that must match a template of that kind
struct StoredTemplate {
    const char* source = "";
    const char* arguments = "";
    char kind = 's'; ///< A whole text is `s`.
    const char* note = nullptr;
};

class StoredWording {
public:
    /// `context` is that of the calls of tr().
    void add(const char* context, std::initializer_list<StoredTemplate> templates);
    /// Returns the text in the language of tr(). A text that matches no template is returned as it is.
    [[nodiscard]] QString reworded(const QString& stored) const;

private:
    /// A template as one language writes it.
    struct Pattern {
        const char* context = "";
        StoredTemplate origin = {};
        SentencePattern sentence;
    };

    std::optional<QString> reword(char kind, QStringView text, int& attemptsLeft) const;
    std::optional<QString> match(char kind, QStringView text, int& attemptsLeft) const;

    std::vector<Pattern> m_patterns; ///< Those with the most words come first.
};

} // namespace models
