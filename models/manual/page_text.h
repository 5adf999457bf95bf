#pragma once
// A page of the manual as plain text for a terminal. Pure; any thread.

#include "models/manual/manual.h"

#include <functional>

namespace models::manual {

struct TextLayout {
    qsizetype width = 80; ///< Examples and single words can be longer, because they are never broken.
    std::function<QString(const Target& target)> commandFor; ///< Returns the command that prints what a link leads to.
};

/// If the example is a command's help, it breaks its lines again for so many columns. Other examples stay as they are.
QString fitCommandHelp(const QString& example, qsizetype width);

/// `blocks` are some or all of the page's. Pictures are left out.
QString pageText(const Page& page, const QList<Block>& blocks, const TextLayout& layout);

} // namespace models::manual
