#include "app/commands/syntax.h"

#include "app/commands/option_groups.h"
#include "app/common/text.h"
#include "models/operations/harm.h"

namespace app::commands {
namespace {

using namespace Qt::StringLiterals;

/// The spellings that people know from Samsa's other commands, and from rpk, kcat and Kafka's scripts.
void addHabits(Option& option, const models::operations::Operation& operation) {
    static const QHash<QString, const char*> byName{
        {u"topic"_s, "-t,--topics"},
        {u"group"_s, "-g"},
        {u"partition"_s, "-p,--partitions"},
        {u"partitions"_s, "-p"},
        {u"total"_s, "-p,--partitions"},
        {u"replicas"_s, "-r,--replication-factor"},
        {u"setting"_s, "--set"},
        {u"key"_s, "-k"},
        {u"header"_s, "-H"},
        {u"compression"_s, "-z"},
        {u"file"_s, "-f"},
        {u"limit"_s, "-n"},
        {u"until"_s, "--before"},
        {u"before"_s, "--until"},
        {u"since"_s, "--from"},
        {u"to-time"_s, "--to-datetime,--to-timestamp"},
        {u"principal"_s, "--allow-principal"},
        {u"host"_s, "--allow-host"},
    };
    const QString name = option.parameter.name;
    const bool isTopic = name == u"topic" || (operation.noun() == u"topic" && (name == u"name" || name == u"pattern"));
    if (option.parameter.positional)
        option.aliases << u"--"_s + name;
    if (option.parameter.type == Parameter::Type::Secret || operation.noun() == kClusterNoun)
        return;
    if (name == u"setting" && operation.verb() == u"unset")
        option.alias("--delete-config,--delete");
    else if (byName.contains(name))
        option.alias(byName.value(name));
    if ((name == u"setting" && operation.verb() == u"set") || (name == u"set" && operation.verb() == u"create"))
        option.alias("--add-config,--topic-config");
    if (name == u"from" && QStringList{u"topic"_s, u"group"_s, u"backup"_s}.contains(operation.noun()))
        option.alias("--since");
    if (name == u"since" && operation.query && operation.noun() != u"mirror")
        std::swap(option.spellings, option.aliases);
    if (isTopic && option.spellings.isEmpty())
        option.alias("-t,--topic");
    else if (isTopic)
        option.spellings.prepend(u"-t"_s);
    option.isList = option.parameter.repeated && name == u"partition";
}

/// Removes the option that is spelled `from`. Its spellings then mean the option that is spelled `to`.
void giveSpellings(Syntax& syntax, const QString& from, const QString& to) {
    const Option removed = syntax.options.takeAt(syntax.named(from) - syntax.options.constData());
    for (auto& option : syntax.options)
        if (option.spellings.contains(to)) {
            option.spellings.prepend(from);
            option.aliases += removed.spellings.sliced(1) + removed.aliases;
        }
}

} // namespace

Option& Option::alias(const char* hiddenSpellings) {
    aliases += QString::fromLatin1(hiddenSpellings).split(u',');
    return *this;
}

Option& Option::excludes(const char* names) {
    excluded += QString::fromLatin1(names).split(u',');
    return *this;
}

QString Option::displayName() const {
    if (spellings.isEmpty())
        return parameter.name.toUpper();
    return spellings.first().startsWith(u"--") ? spellings.first() : spellings.value(1, spellings.first());
}

void Syntax::addParameter(const Parameter& parameter) {
    Option option{parameter};
    if (parameter.type == Parameter::Type::Secret)
        option.spellings = QStringList{u"--%1-file"_s.arg(parameter.name)};
    else if (!parameter.positional)
        option.spellings = QStringList{u"--"_s + parameter.name};
    option.takesMany = parameter.positional && parameter.repeated;
    options.append(option);
}

Option& Syntax::add(const QString& declaration, const QString& help) {
    using Names = Parameter::Names;
    static const QHash<QString, Names> completions{{u"TOPIC"_s, Names::Topics},
                                                   {u"GROUP"_s, Names::Groups},
                                                   {u"SUBJECT"_s, Names::Subjects},
                                                   {u"CLUSTER"_s, Names::Connections}};
    const bool isPositional = !declaration.startsWith(u'-');
    const QString value = isPositional ? declaration : declaration.section(u' ', 1);
    Option option{
        .parameter = {.name = {}, .help = help, .positional = isPositional, .repeated = value.endsWith(u"...")},
        .spellings = isPositional ? QStringList() : declaration.section(u' ', 0, 0).split(u','),
        .isList = value.endsWith(u",...")};
    option.valueName = value.chopped(option.isList ? 4 : option.parameter.repeated ? 3 : 0);
    auto& parameter = option.parameter;
    parameter.name = isPositional ? option.valueName.toLower() : option.displayName().sliced(2);
    parameter.type = value.isEmpty() ? Parameter::Type::Flag : Parameter::Type::Text;
    parameter.completion = completions.value(option.valueName.section(u'=', 0, 0), Names::None);
    if (!value.isEmpty() && value[0].isLower())
        parameter.choices = option.valueName.split(u'|');
    return options.emplace_back(option);
}

void Syntax::addClusterOptions() {
    const auto addBuiltIn = [this](const char* declaration, const QString& name, const QString& help) -> Option& {
        auto& option = add(QString::fromLatin1(declaration), help);
        option.parameter.name = name;
        option.isBuiltIn = true;
        return option;
    };
    addBuiltIn("-c,--cluster CLUSTER", u"cluster"_s, Text::tr("A saved connection or a local cluster."));
    addBuiltIn("-b,--bootstrap-server HOST:PORT", u"servers"_s, Text::tr("The brokers to connect to: HOST:PORT,..."))
        .alias("--bootstrap-servers,--brokers,--broker-list");
    // The commands that stream have always called a missing file wrong usage.
    addBuiltIn(printsLines || sendsMany ? "-F,--config PATH" : "-F,--config FILE", u"settings"_s,
               Text::tr("A client.properties file, for Java or librdkafka."))
        .alias("--command-config,--consumer.config,--producer.config");
    addBuiltIn("--registry URL", u"registry"_s,
               Text::tr("The URL of the schema registry, instead of the cluster's own."))
        .alias("--schema-registry");
}

void Syntax::addClusterName(bool required) {
    startsWithCluster = true;
    options.prepend(
        {{.name = u"name"_s,
          .help = required ? Text::tr("The local cluster.") : Text::tr("The local cluster (default: local)."),
          .positional = true,
          .required = required,
          .completion = Parameter::Names::Connections},
         {},
         true});
    options.first().alias("-c,--cluster");
}

QStringList Syntax::withCluster(QStringList example, const QString& cluster) const {
    if (startsWithCluster && example.value(0) == u"--tag")
        return QStringList{cluster + u'@' + example.value(1)} + example.mid(2);
    if (startsWithCluster)
        return QStringList{cluster} + example;
    if (needsCluster) {
        const qsizetype optionsEnd = example.contains(u"--"_s) ? example.indexOf(u"--"_s) : example.size();
        example.insert(optionsEnd, cluster);
        example.insert(optionsEnd, u"-c"_s);
    }
    return example;
}

void Syntax::addOutputOptions(bool isChange) {
    constexpr auto flag = Parameter::Type::Flag;
    options.append({{u"json"_s, flag, Text::tr("Print JSON, also for errors.")}, {u"--json"_s}, true});
    options.last().alias("-J");
    options.append({{u"plan"_s, flag, Text::tr("Print the plan and change nothing.")}, {u"--plan"_s}, true, !isChange});
    options.last().alias("--dry-run");
    options.append(
        {{u"yes"_s, flag, Text::tr("Apply the plan without asking.")}, {u"-y"_s, u"--yes"_s}, true, !isChange});
    options.last().alias("--execute,--no-confirm");
    options.append({{u"details"_s, flag, Text::tr("Print the whole plan, with all rows and assumptions.")},
                    {u"--details"_s},
                    true,
                    !isChange});
    Parameter allow{.name = u"allow"_s,
                    .help = Text::tr("Apply the plan although it does this harm. A refusal says which name it needs."),
                    .repeated = true};
    for (const auto kind : models::operations::allHarmKinds())
        allow.choices.append(nameOf(kind));
    options.append({.parameter = allow,
                    .spellings = {u"--allow"_s},
                    .isBuiltIn = true,
                    .isHidden = !isChange,
                    .valueName = u"HARM"_s});
    options.append({{.name = u"unlock"_s,
                     .help = Text::tr("The connection's name, if the cluster is marked production or read-only."),
                     .repeated = true},
                    {u"--unlock"_s},
                    true,
                    !isChange});
}

const Option* Syntax::named(const QString& spelling) const {
    for (const auto& option : options)
        if (option.spellings.contains(spelling))
            return &option;
    for (const auto& option : options)
        if (option.aliases.contains(spelling))
            return &option;
    return nullptr;
}

const Option* Syntax::positional(qsizetype index) const {
    for (const auto& option : options)
        if (option.spellings.isEmpty() && (index-- == 0 || option.takesMany))
            return &option;
    return nullptr;
}

Syntax syntaxOf(const models::operations::Operation& operation) {
    Syntax syntax{.command = operation.id,
                  .summary = u"%1. %2"_s.arg(operation.title, operation.description).trimmed(),
                  .examples = operation.examples,
                  .needsCluster = operation.needs.cluster()};
    for (const auto& parameter : operation.parameters) {
        syntax.addParameter(parameter);
        addHabits(syntax.options.last(), operation);
    }
    if (operation.id == u"topic create")
        syntax.add("--if-not-exists", "Succeed without a change if the topic exists.").isBuiltIn = true;
    if (operation.id == kProfileOperation) {
        addDecoding(syntax);
        for (qsizetype i = operation.parameters.size(); i < syntax.options.size(); ++i)
            syntax.options[i].isBuiltIn = true;
    }
    if (operation.id == kExportOperation || operation.id == u"group export" || operation.id == u"acl export")
        syntax.add("-o,--output FILE", "Write to this file instead of standard output.").isBuiltIn = true;
    if (operation.id == u"state plan") {
        auto& output = syntax.add("-o,--output FILE", "Save the plan in this file, for state apply --saved.");
        output.isBuiltIn = true;
        output.parameter.name = u"out"_s;
    }
    if (operation.id == u"group diagnose" || operation.id == u"finding list") {
        auto& report = syntax.add("--report FILE", "Also save a report, as one self-contained HTML file.");
        report.isBuiltIn = true;
        report.parameter.name = u"out"_s;
    }
    for (auto& example : syntax.examples) // The help shows no alias.
        for (auto& word : example)
            if (const auto* option = syntax.named(word); option != nullptr && !option->spellings.contains(word))
                word = option->displayName();
    if (operation.noun() == kClusterNoun)
        syntax.addClusterName(operation.change || std::ranges::any_of(operation.parameters, &Parameter::positional));
    else
        syntax.addClusterOptions();
    if (operation.id == u"connection add") {
        giveSpellings(syntax, u"-b"_s, u"--servers"_s);
        giveSpellings(syntax, u"-F"_s, u"--file"_s);
    }
    syntax.addOutputOptions(operation.change != nullptr);
    return syntax;
}

QList<models::operations::HarmKind> Parsed::allowed() const {
    QList<models::operations::HarmKind> kinds;
    for (const auto& name : builtIn.texts(u"allow"_s))
        if (const auto kind = models::operations::harmNamed(name))
            kinds.append(*kind);
    return kinds;
}

models::workbench::ClusterAddress Parsed::address() const {
    return {.name = builtIn.text(builtIn.has(u"name"_s) ? u"name"_s : u"cluster"_s),
            .servers = builtIn.text(u"servers"_s),
            .settingsFile = builtIn.text(u"settings"_s),
            .registryUrl = builtIn.text(u"registry"_s)};
}

} // namespace app::commands
