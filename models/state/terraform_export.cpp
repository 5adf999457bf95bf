#include "models/state/terraform_export.h"

#include "models/providers/account.h"
#include "models/providers/provider_admin.h"
#include "models/state/terraform_writer.h"

namespace models::state {
namespace {

using namespace Qt::StringLiterals;

constexpr QLatin1String kTerraformProviderOption("provider");
constexpr QLatin1String kTerraformProjectOption("project");
constexpr QLatin1String kTerraformServiceOption("service");

QStringList terraformProviders() {
    return {u"kafka"_s, u"confluent"_s, u"aiven"_s, u"ovh"_s};
}

} // namespace

QList<operations::Parameter> terraformParameters() {
    return {
        {.name = kTerraformProviderOption,
         .help = ExportNotes::tr("For Terraform: the provider. The default is that of the connection's service, "
                                 "or else kafka."),
         .choices = terraformProviders()},
        {.name = kTerraformProjectOption,
         .help = ExportNotes::tr("For Terraform: the project at Aiven or OVHcloud, or Confluent's environment ID.")},
        {.name = kTerraformServiceOption,
         .help =
             ExportNotes::tr("For Terraform: Aiven's service name, or the cluster's ID at OVHcloud or Confluent.")}};
}

QString defaultTerraformProvider(const client::ClientConfig& config) {
    const QString own = providers::valueOf(config, providers::setting::kName);
    return terraformProviders().contains(own) ? own : u"kafka"_s;
}

Exported writeTerraform(const ClusterState& state, const TerraformTarget& target) {
    return withEnglishText([&] {
        terraform::Writer writer(state, target);
        if (target.provider == u"confluent")
            terraform::writeForConfluent(writer);
        else if (target.provider == u"aiven")
            terraform::writeForAiven(writer);
        else if (target.provider == u"ovh")
            terraform::writeForOvh(writer);
        else
            terraform::writeForKafka(writer);
        return writer.finish();
    });
}

Result<Exported> toTerraform(const ClusterState& state, const FormatOptions& options, operations::Context& context) {
    const auto& config = context.cluster().config;
    TerraformTarget target{options.value(kTerraformProviderOption, defaultTerraformProvider(config))};
    if (!terraformProviders().contains(target.provider))
        return fail(ErrorCode::Invalid, {},
                    ExportNotes::tr("The provider must be one of these: %1.").arg(terraformProviders().join(u", ")));
    const bool isOwn = target.provider == providers::valueOf(config, providers::setting::kName);
    const QString project = isOwn ? providers::valueOf(config, providers::setting::kProject) : QString();
    const QString service = isOwn ? providers::valueOf(config, providers::setting::kCluster) : QString();
    target.project = options.value(kTerraformProjectOption, project);
    target.service = options.value(kTerraformServiceOption, service);
    target.isSource = isOwn && target.project == project && target.service == service;
    target.servers = config.servers();
    target.securityProtocol = config.properties.value(u"security.protocol"_s);
    target.saslMechanism = config.properties.value(u"sasl.mechanism"_s, config.properties.value(u"sasl.mechanisms"_s));

    const auto hasSimpleAcls = [](const QString& provider) { return provider == u"aiven" || provider == u"ovh"; };
    if (hasSimpleAcls(target.provider) && hasSimpleAcls(defaultTerraformProvider(config)) &&
        providers::hasProviderAdmin(config))
        target.ids = TRY(providers::providerOf(context).resourceIds());
    else
        target.scramUsers = scramUsersFor(state, context);
    return writeTerraform(state, target);
}

} // namespace models::state
