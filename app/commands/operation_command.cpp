#include "app/commands/operation_command.h"

#include "app/commands/change_command.h"
#include "app/commands/help.h"
#include "app/commands/inputs.h"
#include "app/commands/printing.h"
#include "app/commands/table_text.h"
#include "app/common/exit_code.h"
#include "app/common/open_cluster.h"

namespace app::commands {
namespace {

models::Result<int> runParsed(const models::operations::Operation& operation, const Syntax& syntax,
                              const Parsed& parsed) {
    const Arguments arguments = TRY(check(operation, TRY(withInputs(syntax, parsed))));
    models::workbench::Workbench workbench(common::commandLineOptions());
    auto address = parsed.address();
    address.onlyIdentity = !operation.needs.cluster() || operation.needs.onlySavedSettings();
    const auto cluster = TRY(common::openCluster(workbench, address, !operation.needs.cluster()));
    if (operation.change) {
        const auto pipeline = TRY(cluster->pipeline());
        auto context = cluster->context();
        const auto change = TRY(operation.change(arguments, context));
        return confirmAndApply(*cluster, pipeline, TRY(pipeline.plan(change)), parsed);
    }
    // The profile knows a cluster by its saved connection, which only lock() finds for an address.
    if (address.onlyIdentity && address.name.isEmpty() && !address.isEmpty())
        (void)cluster->lock();
    auto context = cluster->context();
    const auto answer = TRY(operation.query(arguments, context));
    return printOutput(parsed.json() ? jsonText(toJson(answer)) : answerText(answer), answer.ok ? kOk : kNotOk);
}

} // namespace

int runOperation(const models::operations::Operation& operation, const QByteArrayList& words) {
    const Syntax syntax = syntaxOf(operation);
    const Parsed parsed = parse(syntax, words);
    if (const auto code = answerEarly(syntax, parsed))
        return *code;
    const auto code = runParsed(operation, syntax, parsed);
    if (code)
        return *code;
    return printError(code.error(), parsed.json(), operation.change ? unappliedJson() : QJsonObject());
}

} // namespace app::commands
