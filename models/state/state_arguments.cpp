#include "models/state/state_arguments.h"

#include "models/state/state_file.h"
#include "models/state/text.h"

#include <QFileInfo>

namespace models::state {

using namespace Qt::StringLiterals;

operations::Parameter stateFileParameter() {
    return {.name = u"file"_s,
            .type = operations::Parameter::Type::File,
            .help = Text::tr("The YAML file, as `samsa state export` writes it."),
            .positional = true,
            .required = true};
}

QList<operations::Parameter> scopeParameters() {
    QStringList kinds;
    for (const Kind kind : allKinds() + localKinds())
        kinds.append(idOf(kind));
    return {
        {.name = u"kind"_s, .help = Text::tr("Only this kind."), .repeated = true, .choices = kinds},
        {.name = u"prefix"_s,
         .help = Text::tr("Only names that start like this: those of topics, subjects and connectors, the resources "
                          "of ACLs, and the users and client IDs of quotas."),
         .repeated = true}};
}

QList<operations::Parameter> applyParameters() {
    using operations::Parameter;
    return QList<Parameter>{stateFileParameter()} + scopeParameters()
           << Parameter{.name = u"prune"_s,
                        .type = Parameter::Type::Flag,
                        .help =
                            Text::tr("Delete what the file's sections do not list. Internal topics are always kept.")}
           << Parameter{.name = u"fit"_s,
                        .type = Parameter::Type::Flag,
                        .help = Text::tr("Adapt the file to a development cluster: lower replicas to the number of "
                                         "brokers, and skip connectors and whatever the cluster does not have.")};
}

Result<ClusterState> stateIn(const operations::Arguments& arguments) {
    const QString path = arguments.text(u"@file"_s);
    return fromYaml(TRY(arguments.fileText(u"file"_s)), path.isEmpty() ? QString() : QFileInfo(path).absolutePath());
}

Result<Scope> scopeIn(const operations::Arguments& arguments) {
    Scope scope{{}, arguments.texts(u"prefix"_s)};
    // An empty value is usually a shell variable that was not set, and must not come to mean everything.
    if (scope.prefixes.contains(QString()))
        return fail(ErrorCode::Invalid, u"--prefix"_s, Text::tr("it needs a value"));
    for (const auto& id : arguments.texts(u"kind"_s)) {
        const auto kind = kindWithId(id);
        if (!kind)
            return fail(ErrorCode::Invalid, u"--kind"_s, Text::tr("there is no such kind"));
        scope.kinds.append(*kind);
    }
    return scope;
}

Result<ApplyOptions> applyOptionsIn(const operations::Arguments& arguments) {
    return ApplyOptions{TRY(scopeIn(arguments)), arguments.flag(u"prune"_s), arguments.flag(u"fit"_s)};
}

QStringList optionWords(const ApplyOptions& options) {
    QStringList words;
    for (const Kind kind : options.scope.kinds)
        words << u"--kind"_s << idOf(kind);
    for (const auto& prefix : options.scope.prefixes)
        words << u"--prefix"_s << prefix;
    if (options.prune)
        words << u"--prune"_s;
    if (options.fit)
        words << u"--fit"_s;
    return words;
}

} // namespace models::state
