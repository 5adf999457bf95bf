// samsa-commands: every command that needs Qt Core but no window.
#include "app/commands/dispatch.h"
#include "app/common/interrupts.h"
#include "app/common/terminal.h"
#include "embedded-broker/platform/program_end.h"
#include "embedded-broker/platform/signals.h"
#include "embedded-broker/platform/system.h"
#include "models/base/language.h"
#include "models/base/task.h"
#include "models/store/recovery_report.h"

#include <QCoreApplication>

int main(int argc, char** argv) {
    platform::allowNoDump();
    platform::raiseDescriptorLimit();
    platform::ignoreBrokenPipes(); // OpenSSL writes to sockets that a broker may have closed.
    app::common::exitOnInterrupt();
    int qtArguments = 1; // Qt would remove the arguments that it recognizes.
    const QCoreApplication application(qtArguments, argv);
    Q_INIT_RESOURCE(samsa_translations);
    models::language::ignoreSystemLocale();
    const models::language::Translation plurals(QStringLiteral("en"));
    // Nobody reads what an assistant's server, or a call such as "__complete", prints on standard error.
    if (const std::string_view first = argc > 1 ? argv[1] : ""; first != "mcp" && !first.starts_with("__"))
        models::store::tellRecoveries(models::store::Audience::Commands, app::common::printToStderr);
    const int code = app::commands::dispatch(argc, argv);
    models::task::waitForIdle(models::task::Lane::Pool);
    platform::ProgramEnd::exit(code);
}
