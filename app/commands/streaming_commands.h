#pragma once
// The commands that stream their results instead of being operations.

#include "app/commands/syntax.h"

namespace app::commands {

Syntax searchSyntax();
Syntax sqlSyntax();
Syntax traceSyntax();
Syntax replaySyntax();
Syntax importSyntax();
Syntax watchSyntax();

models::Result<int> runSearch(const Parsed& parsed);
models::Result<int> runSql(const Parsed& parsed);
models::Result<int> runTrace(const Parsed& parsed);
models::Result<int> runReplay(const Parsed& parsed);
models::Result<int> runImport(const Parsed& parsed);
models::Result<int> runWatch(const Parsed& parsed);

} // namespace app::commands
