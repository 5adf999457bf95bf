#include "app/commands/dispatch.h"

#include "app/commands/command_table.h"
#include "app/commands/completion.h"
#include "app/commands/help.h"
#include "app/commands/operation_command.h"
#include "app/commands/printing.h"
#include "app/common/exit_code.h"
#include "app/common/open_cluster.h"
#include "app/common/text.h"
#include "models/workbench/all_operations.h"

namespace app::commands {
namespace {

using namespace Qt::StringLiterals;

bool isHelpOption(const QByteArray& word) {
    return word == "--help" || word == "-h";
}

int usageError(const QByteArrayList& words, const QString& problem) {
    return printError({models::ErrorCode::Invalid, {}, problem}, words.contains("--json"));
}

QString withSuggestion(const QString& problem, const QString& suggestion, const QString& otherwise) {
    return suggestion.isEmpty() ? u"%1; %2"_s.arg(problem, otherwise)
                                : Text::tr("%1; did you mean '%2'? %3").arg(problem, suggestion, otherwise);
}

/// `samsa __lock CLUSTER UNLOCK` fails if the cluster is locked. It serves samsa-cli, which cannot read locks itself.
int runLockCheck(const QByteArrayList& words) {
    models::workbench::Workbench workbench(common::commandLineOptions());
    const auto cluster = common::openCluster(workbench, {.name = QString::fromUtf8(words.value(0))});
    if (!cluster)
        return printError(cluster.error(), false);
    const auto passed = common::passLock(**cluster, QString::fromUtf8(words.value(1)));
    return passed ? kOk : printError(passed.error(), false);
}

/// `words` begin with the noun.
int runNoun(const models::operations::Registry& registry, const QByteArrayList& words) {
    const QString noun = QString::fromUtf8(words.first());
    const QStringList verbs = verbsOf(registry, noun);
    if (verbs.isEmpty()) {
        if (noun.startsWith(u'-'))
            return usageError(words, Text::tr("options follow the command, as in 'samsa topic list -c dev'"));
        const QString similar = closest(noun, commandNames(registry));
        return usageError(words, withSuggestion(Text::tr("unknown command '%1'").arg(noun),
                                                similar.isEmpty() ? similar : u"samsa "_s + similar,
                                                Text::tr("'samsa --help' lists the commands")));
    }
    if (words.size() > 1 && isHelpOption(words[1]))
        return printOutput(nounHelp(registry, noun));
    const QString verb = QString::fromUtf8(words.value(1));
    if (const auto* operation = registry.find(noun + u' ' + verb))
        return runOperation(*operation, words.mid(2));
    const QString choices = Text::tr("'samsa %1' is followed by one of: %2").arg(noun, verbs.join(u", "_s));
    if (verb.isEmpty() || verb.startsWith(u'-'))
        return usageError(words, choices);
    const QString similar = closest(verb, verbs);
    return usageError(words,
                      withSuggestion(Text::tr("unknown command '%1 %2'").arg(noun, verb),
                                     similar.isEmpty() ? similar : u"samsa %1 %2"_s.arg(noun, similar), choices));
}

} // namespace

int dispatch(int argc, char** argv) {
    QByteArrayList words(argv + 1, argv + argc);
    const QByteArray command = words.value(0);
    if (const auto* found = findCommand(QString::fromUtf8(command)))
        return runCommand(*found, words.mid(1));
    if (command == "__lock")
        return runLockCheck(words.mid(1));
    if (command == "__complete")
        return runCompletion(words.mid(1));

    const auto& registry = models::workbench::allOperations();
    if (command == "help" && !verbsOf(registry, QString::fromUtf8(words.value(1))).isEmpty())
        return runNoun(registry, words.mid(1, 2) << "--help");
    if (words.isEmpty() || command == "help" || isHelpOption(command))
        return printOutput(overviewHelp(registry));
    return runNoun(registry, words);
}

} // namespace app::commands
