// The query `mirror generate`.
#include "models/changes/cluster_reads.h"
#include "models/mirrors/mirror_config.h"
#include "models/mirrors/other_clusters.h"
#include "models/mirrors/text.h"
#include "models/operations/operation.h"

namespace models::mirrors {

using namespace Qt::StringLiterals;

namespace {

MirrorEnd describeEnd(operations::Context& cluster, const QString& alias, bool answers) {
    MirrorEnd end{alias, cluster.cluster().config};
    end.config.secrets.clear();
    const auto brokers =
        answers ? changes::metadataOf(cluster).value_or(client::ClusterMetadata()).brokers : QList<client::Node>();
    if (brokers.isEmpty())
        return end;
    end.brokers = static_cast<int>(brokers.size());
    const auto settings = changes::settingsOf(cluster, {client::ResourceKind::Broker, QString::number(brokers[0].id)});
    for (const auto& entry : settings.value_or(QList<client::ConfigEntry>()))
        if (entry.name == u"min.insync.replicas" && entry.value)
            end.minInSync = entry.value->toInt();
    return end;
}

Result<operations::Answer> generateMirror(const operations::Arguments& arguments, operations::Context& context) {
    const QString name = arguments.text(u"source"_s);
    auto source = connectOther(context, name);
    const bool answers = source.has_value();
    if (!answers && (source.error().code == ErrorCode::Unreachable || source.error().code == ErrorCode::TimedOut))
        source = TRY(context.backend<OtherClusters>())->open(name); // Its settings are enough.
    if (!source)
        return std::unexpected(source.error());
    const QString separator = arguments.text(u"separator"_s);
    const auto aliasOf = [&](const QString& option, const operations::Context& cluster, const QString& otherwise) {
        const QString derived = aliasFor(cluster.cluster().name, separator);
        return arguments.has(option) ? arguments.text(option) : derived.isEmpty() ? otherwise : derived;
    };
    const auto config = TRY(
        writeMirrorConfig({.source = describeEnd(*source, aliasOf(u"source-alias"_s, *source, u"primary"_s), answers),
                           .target = describeEnd(context, aliasOf(u"target-alias"_s, context, u"backup"_s), true),
                           .form = arguments.text(u"format"_s) == u"connectors" ? MirrorSpec::Form::Connectors
                                                                                : MirrorSpec::Form::Properties,
                           .topics = arguments.texts(u"topic"_s),
                           .groups = arguments.texts(u"group"_s),
                           .keepsNames = arguments.flag(u"keep-names"_s),
                           .separator = separator,
                           .intervalSeconds = arguments.integer(u"interval"_s)}));
    const PlainTable table{{{u"text"_s, Text::tr("Configuration")}}, {{{}, {PlainCell{config.text}}}}};
    return operations::Answer{
        {{.id = u"configuration"_s, .title = Text::tr("Configuration"), .table = table, .isRecord = true}},
        config.notes};
}

} // namespace

void declareGenerateMirror(operations::Registry& registry) {
    using Type = operations::Parameter::Type;
    using Names = operations::Parameter::Names;
    registry.add({
        .id = u"mirror generate"_s,
        .title = Text::tr("Generate a MirrorMaker configuration"),
        .description = Text::tr("Writes the settings that copy another cluster to this one. Passwords are replaced by "
                                "environment variables. It changes nothing."),
        .parameters =
            {{.name = u"source"_s,
              .help = Text::tr("The saved connection or local cluster to copy from."),
              .positional = true,
              .required = true,
              .completion = Names::Connections},
             {.name = u"format"_s,
              .help = Text::tr("A file for connect-mirror-maker.sh, or three connectors for Kafka Connect."),
              .choices = {u"properties"_s, u"connectors"_s},
              .defaultValue = u"properties"_s},
             {.name = u"topic"_s, .help = Text::tr("Copy only this topic. A * stands for any text."), .repeated = true},
             {.name = u"group"_s,
              .help = Text::tr("Write checkpoints only for this group. A * stands for any text."),
              .repeated = true},
             {.name = u"keep-names"_s,
              .type = Type::Flag,
              .help = Text::tr("Give copies the names of their originals, without the source's alias.")},
             {.name = u"separator"_s,
              .help = Text::tr("What comes between the alias and the topic."),
              .defaultValue = u"."_s},
             {.name = u"source-alias"_s, .help = Text::tr("MirrorMaker's name for the source, if not Samsa's.")},
             {.name = u"target-alias"_s, .help = Text::tr("MirrorMaker's name for this cluster, if not Samsa's.")},
             {.name = u"interval"_s,
              .type = Type::Integer,
              .help =
                  Text::tr("Seconds between checkpoints. New topics and groups are found within six times as long."),
              .defaultValue = u"10"_s}},
        .examples = {{u"east"_s}, {u"east"_s, u"--format"_s, u"connectors"_s, u"--topic"_s, u"orders*"_s}},
        .query = generateMirror,
    });
}

} // namespace models::mirrors
