// `broker settings` and `group settings`. A topic's settings are part of `topic describe`.

#include "models/changes/cluster_reads.h"
#include "models/client/config_scope.h"
#include "models/topics/setting_arguments.h"
#include "models/topics/text.h"

using namespace Qt::StringLiterals;

namespace models::topics {
namespace {

Result<operations::Answer> listSharedSettings(bool all, operations::Context& context) {
    const auto metadata = TRY(changes::metadataOf(context));
    QList<QList<client::ConfigEntry>> ofBrokers;
    QStringList notes;
    Error last{ErrorCode::Unreachable, Text::tr("settings of all brokers"), Text::tr("no broker is up")};
    for (const auto& broker : metadata.brokers) {
        const auto entries = changes::settingsOf(context, {client::ResourceKind::Broker, QString::number(broker.id)});
        if (entries) {
            ofBrokers.append(*entries);
        } else {
            last = entries.error();
            notes.append(
                Text::tr("Broker %1 could not be asked, so its settings may differ: %2").arg(broker.id).arg(last.why));
        }
    }
    if (ofBrokers.isEmpty())
        return std::unexpected(last);
    int differing = 0;
    const auto common = client::commonToBrokers(ofBrokers, &differing);
    if (differing > 0)
        notes.append(Text::tr("Settings that differ between the brokers have no value here, or are left out. Name a "
                              "broker to see them."));
    return operations::Answer{{settingsSection(client::allBrokers(), common, all)}, notes};
}

Result<operations::Answer> listSettings(const client::ConfigResource& resource, bool all,
                                        operations::Context& context) {
    if (client::isAllBrokers(resource))
        return listSharedSettings(all, context);
    const auto entries = TRY(changes::settingsOf(context, resource));
    return operations::Answer{{settingsSection(resource, entries, all)}};
}

} // namespace

void declareListSettings(operations::Registry& registry) {
    using operations::Parameter;
    registry.add(
        {.id = u"broker settings"_s,
         .title = Text::tr("List the settings of a broker, or those that all brokers share"),
         .description = Text::tr("Settings that were changed while the brokers ran come first. Secrets are masked."),
         .parameters = {{.name = u"broker"_s,
                         .help = Text::tr("A broker's ID, or \"all\"."),
                         .positional = true,
                         .completion = Parameter::Names::Brokers,
                         .defaultValue = u"all"_s},
                        {.name = u"all"_s,
                         .type = Parameter::Type::Flag,
                         .help = Text::tr("Include the settings that have Kafka's default value.")}},
         .examples = {{u"1"_s}, {u"--all"_s}},
         .query = [](const operations::Arguments& arguments,
                     operations::Context& context) -> Result<operations::Answer> {
             const auto broker = TRY(parseBroker(arguments.text(u"broker"_s)));
             return listSettings(broker, arguments.flag(u"all"_s), context);
         }});
    registry.add({.id = u"group settings"_s,
                  .title = Text::tr("List the settings of a group"),
                  .description = Text::tr("Groups have settings since Kafka 4.0."),
                  .parameters = {{.name = u"group"_s,
                                  .help = Text::tr("The group."),
                                  .positional = true,
                                  .required = true,
                                  .completion = Parameter::Names::Groups}},
                  .examples = {{u"billing"_s}},
                  .query = [](const operations::Arguments& arguments, operations::Context& context) {
                      return listSettings({client::ResourceKind::Group, arguments.text(u"group"_s)}, true, context);
                  }});
}

} // namespace models::topics
