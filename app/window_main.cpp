// samsa-window: the program with pixels, started by samsa.
#include "embedded-broker/platform/program_end.h"

int runDesktop(int argc, char** argv);

int main(int argc, char** argv) {
    platform::ProgramEnd::exit(runDesktop(argc, argv));
}
