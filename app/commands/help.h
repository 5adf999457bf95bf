#pragma once
// The help texts. They are laid out like CLI11's, because app/install/help_pages.py makes the man pages and the
// completion scripts from the help of all commands.

#include "app/commands/syntax.h"

namespace app::commands {

/// Returns "list" first, then the other queries, then the changes.
QStringList verbsOf(const models::operations::Registry& registry, const QString& noun);
/// The help shows one command for each job. If an operation such as "topic send" is another way to do one, this returns
/// the command that the help shows, and otherwise an empty text. The operation still runs, and has its own --help.
QString listedInstead(const QString& operation);
/// Every word that can follow "samsa".
QStringList commandNames(const models::operations::Registry& registry);

/// `samsa --help`, which fits on a screen of 24 lines and 80 columns.
QString overviewHelp(const models::operations::Registry& registry);
/// `samsa help commands`
QString commandsHelp(const models::operations::Registry& registry);
QString nounHelp(const models::operations::Registry& registry, const QString& noun);
QString commandHelp(const Syntax& syntax);

} // namespace app::commands
