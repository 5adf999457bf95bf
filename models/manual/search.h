#pragma once
// Finds the sections of the manual that contain some words. Pure; any thread.

#include "models/manual/manual.h"

namespace models::manual {

struct Hit {
    Target target;
    QString heading;
    QString pageTitle;
    QString excerpt; ///< The text around the words, or the beginning of the section.
};

enum class Scope { Headings, AllText };

/// A section must contain every word, whatever its case. Headings come before text, and guides before references.
QList<Hit> search(const Manual& manual, const QString& words, Scope scope);

} // namespace models::manual
