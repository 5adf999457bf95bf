// The other process of process_test.cpp. Its first argument says what it does.
#include "embedded-broker/platform/own_program.h"
#include "embedded-broker/platform/process.h"

#include <cstdlib>
#include <thread>

using namespace platform;

namespace {

void say(const std::string& line) {
    writeAll(kStandardOutput, line + '\n');
}

Launch sleeper() {
    const std::string program = besideThisProgram("platform-child").data();
    return {.program = program, .arguments = {program, "sleep"}, .descriptors = {-1, -1, -1}};
}

} // namespace

int main(int argc, char** argv) { // NOLINT(bugprone-exception-escape): the test then fails
    const std::string job = argv[1];
    if (job == "echo") {
        for (int i = 2; i < argc; ++i)
            say(argv[i]);
        std::string input;
        readAll(kStandardInput, input, SIZE_MAX);
        const char* variable = std::getenv("SAMSA_TEST_VALUE");
        writeAll(kStandardError, input + (variable != nullptr ? variable : ""));
        return 7;
    }
    if (job == "watch") {
        const SignalWatch watch({Signal::Terminate});
        writeAll(inherited(3), "watching\n");
        return watch.await().signal == Signal::TerminateAll ? 2 : 1;
    }
    if (job == "threads") {
        say("started");
        for (;;)
            std::thread([] {}).join();
    }
    if (job == "leash" || job == "parent") {
        Launch launch = sleeper();
        launch.withParent = job == "leash" ? std::optional(Signal::Kill) : std::nullopt;
        say(std::to_string(spawn(launch)));
    }
    std::this_thread::sleep_for(std::chrono::seconds(100));
}
