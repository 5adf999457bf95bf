#include "models/kubernetes/cluster_arguments.h"

#include "models/kubernetes/text.h"

namespace models::kubernetes {

using namespace Qt::StringLiterals;

operations::Parameter contextParameter() {
    return {.name = u"context"_s, .help = Text::tr("The context of kubectl. The default is the current one.")};
}

operations::Parameter namespaceParameter() {
    return {.name = u"namespace"_s,
            .help = Text::tr("Search only this namespace. The default is all that your role may list.")};
}

operations::Parameter clusterNameParameter() {
    return {.name = u"kafka"_s,
            .help = Text::tr("The cluster's name, as samsa kubernetes list shows it."),
            .positional = true,
            .required = true};
}

Result<Discovery> discoverFor(const operations::Arguments& arguments) {
    return findClusters(arguments.text(u"context"_s), arguments.text(u"namespace"_s));
}

Result<FoundCluster> namedCluster(const Discovery& discovery, const operations::Arguments& arguments) {
    const QString name = arguments.text(u"kafka"_s);
    QList<FoundCluster> matches;
    QStringList names, namespaces;
    for (const auto& cluster : discovery.clusters) {
        names.append(cluster.name);
        if (cluster.name != name)
            continue;
        matches.append(cluster);
        namespaces.append(cluster.nameSpace);
    }
    if (matches.size() == 1)
        return matches.first();
    if (matches.size() > 1)
        return fail(ErrorCode::Invalid, name,
                    Text::tr("Several namespaces have a cluster with this name. Choose one with --namespace: %1.")
                        .arg(namespaces.join(u", "_s)));
    names.removeDuplicates();
    const QString why =
        names.isEmpty()
            ? Text::tr("No Kafka cluster was found. Check --context and --namespace.")
            : Text::tr("No cluster with this name was found, only these: %1.").arg(names.mid(0, 20).join(u", "_s));
    return fail(ErrorCode::NotFound, name, (QStringList{why} + discovery.notes).join(u' '));
}

} // namespace models::kubernetes
