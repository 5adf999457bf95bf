#include "app/commands/help.h"

#include "app/commands/command_table.h"
#include "app/commands/manual_command.h"
#include "app/common/text.h"
#include "models/operations/shell_text.h"

#include <QHash>

namespace app::commands {
namespace {

using namespace Qt::StringLiterals;

constexpr qsizetype kHelpIndent = 30;
constexpr qsizetype kHelpWidth = 100;

/// Returns the verbs that the help shows.
QStringList listedVerbsOf(const models::operations::Registry& registry, const QString& noun) {
    QStringList verbs = verbsOf(registry, noun);
    verbs.removeIf([&noun](const QString& verb) { return !listedInstead(noun + u' ' + verb).isEmpty(); });
    return verbs;
}

QStringList nounsOf(const models::operations::Registry& registry) {
    QStringList nouns;
    for (const auto& operation : registry.operations())
        nouns.append(operation.noun());
    nouns.removeDuplicates();
    nouns.removeOne(kClusterNoun.toString()); // It is among the fixed commands.
    nouns.sort();
    return nouns;
}

/// Breaks the text into lines. The first one continues a line that has `indent` characters already.
QString wrapped(const QString& text, qsizetype indent, qsizetype width = kHelpWidth) {
    QString lines;
    qsizetype column = indent;
    for (const auto& word : text.simplified().split(u' ')) {
        if (column > indent) {
            const bool fits = column + 1 + word.size() <= width;
            lines += fits ? u" "_s : u'\n' + QString(indent, u' ');
            column = fits ? column + 1 : indent;
        }
        lines += word;
        column += word.size();
    }
    return lines + u'\n';
}

QString helpEntry(const QString& name, const QString& text) {
    const QString head = u"  "_s + name;
    return (head.size() + 2 > kHelpIndent ? head + u'\n' + QString(kHelpIndent, u' ')
                                          : head.leftJustified(kHelpIndent)) +
           wrapped(text, kHelpIndent);
}

QString valueName(const Option& option) {
    const auto& parameter = option.parameter;
    if (option.valueName == u"PATH" || option.valueName == u"FILE")
        return u"FILE"_s;
    if (!option.valueName.isEmpty() && !parameter.positional && !option.valueName.contains(u'|'))
        return option.valueName;
    switch (parameter.type) {
    case Parameter::Type::Flag:
        return {};
    case Parameter::Type::File:
    case Parameter::Type::Secret:
        return u"FILE"_s;
    case Parameter::Type::Integer:
        return u"INT"_s;
    case Parameter::Type::Text:
        break;
    }
    if (!parameter.choices.isEmpty())
        return u"TEXT:{%1}"_s.arg(parameter.choices.join(u','));
    return parameter.completion == Parameter::Names::None ? u"TEXT"_s : u"NAME"_s;
}

QString optionEntry(const Option& option) {
    const auto& parameter = option.parameter;
    const bool isSecret = parameter.type == Parameter::Type::Secret;
    QStringList head{option.spellings.isEmpty() ? option.displayName() : option.spellings.join(u','),
                     valueName(option)};
    if (parameter.repeated)
        head << u"..."_s;
    if (parameter.required && !isSecret)
        head << u"REQUIRED"_s;
    QStringList text{parameter.help};
    if (!parameter.defaultValue.isEmpty())
        text << Text::tr("The default is %1.").arg(parameter.defaultValue);
    if (isSecret || (parameter.type == Parameter::Type::File && !option.isBuiltIn))
        text << Text::tr("Use - for standard input.");
    if (isSecret && parameter.required)
        text << Text::tr("Without this option, samsa asks on the terminal.");
    return helpEntry(head.join(u' ').trimmed(), text.join(u' '));
}

} // namespace

QStringList verbsOf(const models::operations::Registry& registry, const QString& noun) {
    QStringList queries;
    QStringList changes;
    for (const auto& operation : registry.operations())
        if (operation.noun() == noun)
            (operation.query ? queries : changes).append(operation.verb());
    if (queries.removeOne(u"list"_s))
        queries.prepend(u"list"_s);
    return queries + changes;
}

QString listedInstead(const QString& operation) {
    static const QHash<QString, QString> commands{{kSendOperation.toString(), u"send"_s},
                                                  {u"topic send"_s, u"send"_s},
                                                  {u"topic search"_s, u"search"_s},
                                                  {u"topic query"_s, u"sql"_s},
                                                  {u"finding list"_s, u"review"_s}};
    return commands.value(operation);
}

QStringList commandNames(const models::operations::Registry& registry) {
    QStringList names = nounsOf(registry);
    for (const auto& command : commandTable())
        names.append(command.name);
    names.sort();
    return names;
}

QString overviewHelp(const models::operations::Registry& registry) {
    QStringList names = commandNames(registry);
    for (const auto& noun : nounsOf(registry))
        if (listedVerbsOf(registry, noun).isEmpty())
            names.removeOne(noun);
    return Text::tr(R"(samsa: a workbench for Apache Kafka, with a real cluster inside

  samsa cluster up dev                  start a cluster on this machine
  samsa use dev                         choose the cluster for later commands
  samsa topic list                      list the topics
  samsa topic create orders             create a topic
  samsa topic describe orders           show its partitions and settings
  samsa produce orders < lines.txt      send each line as a message
  samsa consume orders --follow         print its messages, and wait for more
  samsa search orders --text A-1042     find a message
  samsa topic dead-letters orders       list its dead letters by cause
  samsa group describe billing          show a consumer group and its lag
  samsa                                 open the window (--demo: with a sample)

Name another cluster with -c NAME, -b HOST:PORT or -F client.properties.
'samsa help manual' lists the manual's pages, and 'samsa help PAGE' prints one.
'samsa help commands' lists all commands, and each of these has --help:

)") + u"  "_s +
           wrapped(names.join(u", "_s), 2, 79);
}

QString commandsHelp(const models::operations::Registry& registry) {
    QString text = Text::tr("samsa: a workbench for Apache Kafka, with a real cluster inside") + u"\n\n"_s;
    text += helpEntry(u"samsa"_s, Text::tr("open the window"));
    text += helpEntry(u"samsa --demo"_s, Text::tr("open the window on a local cluster with sample data")) + u'\n';
    for (const auto& noun : nounsOf(registry))
        if (const QStringList verbs = listedVerbsOf(registry, noun); !verbs.isEmpty())
            text += helpEntry(u"samsa %1 VERB"_s.arg(noun), verbs.join(u", "_s));
    text += u'\n';
    for (const auto& command : commandTable())
        text += helpEntry(u"samsa "_s + command.name, command.summary);
    return text + u"  samsa --version\n\n"_s +
           wrapped(Text::tr("Name the cluster with -c NAME (a saved connection or a local cluster), -b HOST:PORT or -F "
                            "client.properties, or choose one with samsa use. A change shows its plan and asks first. "
                            "Every command has --help."),
                   0) +
           manualPointer(u"commands"_s);
}

QString nounHelp(const models::operations::Registry& registry, const QString& noun) {
    QString text =
        Text::tr("The %1 commands.").arg(noun) + u"\nUsage: samsa %1 VERB [OPTIONS]\n\nSubcommands:\n"_s.arg(noun);
    const QStringList listed = listedVerbsOf(registry, noun);
    for (const auto& verb : listed.isEmpty() ? verbsOf(registry, noun) : listed)
        text += helpEntry(verb, registry.find(noun + u' ' + verb)->title);
    return text;
}

QString commandHelp(const Syntax& syntax) {
    QString usage = u"Usage: samsa %1 [OPTIONS]"_s.arg(syntax.command);
    QString positionals;
    QString options;
    for (const auto& option : syntax.options) {
        if (option.spellings.isEmpty()) {
            const QString name = option.displayName() + (option.parameter.repeated ? u"..."_s : QString());
            usage += (option.parameter.required ? u" %1"_s : u" [%1]"_s).arg(name);
            positionals += optionEntry(option);
        } else if (!option.isHidden) {
            options += optionEntry(option);
        }
    }
    QString text = wrapped(syntax.summary, 0) + usage + u'\n';
    if (!positionals.isEmpty())
        text += u"\nPositionals:\n"_s + positionals;
    text += u"\nOptions:\n"_s + options + helpEntry(u"-h,--help"_s, Text::tr("Print this help."));
    if (!syntax.examples.isEmpty())
        text += u"\nExamples:\n"_s;
    for (const auto& example : syntax.examples)
        text += u"  samsa %1\n"_s.arg(
            models::operations::shellLine(syntax.command.split(u' ') + syntax.withCluster(example, u"dev"_s)));
    return text + manualPointer(syntax.command);
}

} // namespace app::commands
