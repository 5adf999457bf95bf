#pragma once
// The options of the commands that stream their results instead of being operations. Each function takes the command's
// name in argv[0], and returns its exit code.

namespace app::commands {

int runSearch(int argc, char** argv);
int runSql(int argc, char** argv);
int runTrace(int argc, char** argv);
int runReplay(int argc, char** argv);
int runImport(int argc, char** argv);
int runWatch(int argc, char** argv);

} // namespace app::commands
