// `kubernetes contexts`, `kubernetes list` and `kubernetes describe`. None of them reads a secret.

#include "models/kubernetes/cluster_arguments.h"
#include "models/kubernetes/text.h"

namespace models::kubernetes {

using namespace Qt::StringLiterals;

namespace {

PlainCell optionalTextCell(const QString& text) {
    return text.isEmpty() ? operations::nullCell() : PlainCell{text};
}

PlainCell platformCell(Platform platform) {
    constexpr const char* kIds[] = {"strimzi", "bitnami", "confluent", "other"};
    return {.text = platformText(platform), .json = QLatin1String(kIds[static_cast<int>(platform)])};
}

PlainCell authenticationCell(Authentication authentication) {
    constexpr const char* kIds[] = {"none",  "tls",   "scram-sha-512", "scram-sha-256",
                                    "plain", "oauth", "custom",        "unknown"};
    return {QLatin1String(kIds[static_cast<int>(authentication)])};
}

PlainTable foundClusterTable(const QList<FoundCluster>& clusters) {
    PlainTable table{{{u"namespace"_s, Text::tr("Namespace")},
                      {u"name"_s, Text::tr("Name")},
                      {u"platform"_s, Text::tr("Platform")},
                      {u"version"_s, Text::tr("Version")},
                      {u"ready"_s, Text::tr("Ready")},
                      {u"listeners"_s, Text::tr("Listeners")},
                      {u"context"_s, Text::tr("Context")}}};
    for (const auto& cluster : clusters) {
        QStringList listeners;
        for (const auto& listener : cluster.listeners)
            listeners.append(listener.name);
        table.rows.append({cluster.nameSpace + u'/' + cluster.name,
                           {{cluster.nameSpace},
                            {cluster.name},
                            platformCell(cluster.platform),
                            optionalTextCell(cluster.kafkaVersion),
                            cluster.isReady ? operations::flagCell(*cluster.isReady) : operations::nullCell(),
                            operations::listCell(listeners),
                            {cluster.context}}});
    }
    return table;
}

Certainty discoveryCertainty(bool isPartial) {
    return isPartial ? Certainty::atLeast(Text::tr("not everything could be listed")) : Certainty();
}

Result<operations::Answer> queryContexts(const operations::Arguments&, const operations::Context&) {
    PlainTable table{{{u"name"_s, Text::tr("Name")},
                      {u"current"_s, Text::tr("Current")},
                      {u"namespace"_s, Text::tr("Namespace")},
                      {u"server"_s, Text::tr("Server")}}};
    const auto contexts = TRY(listContexts());
    for (const auto& context : contexts)
        table.rows.append({context.name,
                           {{context.name},
                            operations::flagCell(context.isCurrent),
                            optionalTextCell(context.nameSpace),
                            optionalTextCell(context.server)}});
    return operations::Answer{{{.id = u"contexts"_s,
                                .title = Text::tr("Contexts"),
                                .table = table,
                                .emptyText = Text::tr("Your kubeconfig has no contexts.")}}};
}

Result<operations::Answer> queryClusters(const operations::Arguments& arguments, const operations::Context&) {
    const auto discovery = TRY(discoverFor(arguments));
    return operations::Answer{{{.id = u"clusters"_s,
                                .title = Text::tr("Kafka clusters"),
                                .table = foundClusterTable(discovery.clusters),
                                .certainty = discoveryCertainty(discovery.isPartial),
                                .emptyText = Text::tr("No Kafka cluster was found.")}},
                              discovery.notes};
}

Result<operations::Answer> queryCluster(const operations::Arguments& arguments, const operations::Context&) {
    const auto discovery = TRY(discoverFor(arguments));
    const auto cluster = TRY(namedCluster(discovery, arguments));
    PlainTable listeners{{{u"name"_s, Text::tr("Name")},
                          {u"type"_s, Text::tr("Type")},
                          {u"tls"_s, Text::tr("TLS")},
                          {u"authentication"_s, Text::tr("Authentication")},
                          {u"servers"_s, Text::tr("Servers")}}};
    for (const auto& each : cluster.listeners)
        listeners.rows.append(
            {each.name,
             {{each.name},
              {each.type},
              each.authentication == Authentication::Unknown ? operations::nullCell() : operations::flagCell(each.tls),
              authenticationCell(each.authentication),
              optionalTextCell(each.bootstrapServers)}});
    PlainTable users{{{u"name"_s, Text::tr("Name")},
                      {u"authentication"_s, Text::tr("Authentication")},
                      {u"secret"_s, Text::tr("Secret")}}};
    for (const auto& each : cluster.users)
        users.rows.append(
            {each.name, {{each.name}, authenticationCell(each.authentication), optionalTextCell(each.secret)}});
    constexpr const char* kKindIds[] = {"registry", "connect", "ksql", "prometheus"};
    PlainTable services{{{u"kind"_s, Text::tr("Kind")},
                         {u"name"_s, Text::tr("Name")},
                         {u"url"_s, Text::tr("URL")},
                         {u"suggested"_s, Text::tr("Used by default")}}};
    for (const auto& each : cluster.services)
        services.rows.append(
            {each.url,
             {{.text = serviceKindText(each.kind), .json = QLatin1String(kKindIds[static_cast<int>(each.kind)])},
              {each.name},
              {each.url},
              operations::flagCell(each.isSuggested)}});

    auto record = foundClusterTable({cluster});
    record.columns << Column{u"clusterId"_s, Text::tr("Cluster ID")};
    record.rows.first().cells << optionalTextCell(cluster.clusterId);
    operations::Answer answer{{{.id = u"cluster"_s, .title = Text::tr("Cluster"), .table = record, .isRecord = true},
                               {.id = u"listeners"_s, .title = Text::tr("Listeners"), .table = listeners},
                               {.id = u"users"_s,
                                .title = Text::tr("Users"),
                                .table = users,
                                .certainty = discoveryCertainty(!cluster.usersKnown),
                                .emptyText = Text::tr("No user was found.")},
                               {.id = u"services"_s,
                                .title = Text::tr("Services"),
                                .table = services,
                                .certainty = discoveryCertainty(discovery.isPartial),
                                .emptyText = Text::tr("No service was found.")}},
                              discovery.notes};
    if (cluster.isReady == false)
        answer.notes.prepend(Text::tr("Its operator reports that the cluster is not ready: %1").arg(cluster.problem));
    return answer;
}

} // namespace

void declareListKubernetes(operations::Registry& registry) {
    // Assistants get none of these, because they would use a login that was never given to Samsa.
    registry.add({.id = u"kubernetes contexts"_s,
                  .title = Text::tr("List the contexts of your kubectl"),
                  .description = Text::tr("It reads your kubeconfig, and contacts no server."),
                  .needs = {},
                  .examples = {QStringList()},
                  .query = queryContexts,
                  .forAssistants = false});
    registry.add({.id = u"kubernetes list"_s,
                  .title = Text::tr("Find Kafka clusters in Kubernetes"),
                  .description = Text::tr("It finds those of Strimzi, Bitnami and Confluent for Kubernetes, and "
                                          "headless services with a Kafka port."),
                  .parameters = {contextParameter(), namespaceParameter()},
                  .needs = {},
                  .examples = {QStringList(), {u"--context"_s, u"staging"_s, u"--namespace"_s, u"kafka"_s}},
                  .query = queryClusters,
                  .forAssistants = false});
    registry.add({.id = u"kubernetes describe"_s,
                  .title = Text::tr("Show the listeners, users and services of a cluster in Kubernetes"),
                  .parameters = {clusterNameParameter(), contextParameter(), namespaceParameter()},
                  .needs = {},
                  .examples = {{u"my-cluster"_s}},
                  .query = queryCluster,
                  .forAssistants = false});
}

} // namespace models::kubernetes
