#include "models/groups/protocol_tables.h"

#include "models/client/admin_types.h"
#include "models/groups/text.h"
#include "models/wire/admin_client.h"
#include "models/wire/share_deliveries.h"

namespace models::groups {

using namespace Qt::StringLiterals;

PlainTable topologyTable(const session::Group& group) {
    using operations::listCell;
    PlainTable table{{{u"id"_s, Text::tr("Subtopology")},
                      {u"reads"_s, Text::tr("Reads")},
                      {u"writes"_s, Text::tr("Repartitions to")},
                      {u"changelogs"_s, Text::tr("Changelogs")}}};
    for (const auto& each : group.topology)
        table.rows.append(
            {each.id, {{each.id}, listCell(each.reads), listCell(each.repartitionsTo), listCell(each.changelogs)}});
    return table;
}

QList<Column> deliveryColumns() {
    return {{u"partition"_s, Text::tr("Partition")},
            {u"first"_s, Text::tr("From offset"), true},
            {u"messages"_s, Text::tr("Messages"), true},
            {u"count"_s, Text::tr("Deliveries"), true},
            {u"state"_s, Text::tr("State")}};
}

Result<operations::Answer> shareDeliveries(const operations::Arguments& arguments, operations::Context& context) {
    using State = wire::Deliveries::State;
    const QString group = arguments.text(u"group"_s);
    auto* admin = TRY(context.backend<wire::AdminClient>());
    const auto described = TRY(admin->group(group));
    if (described.state == u"Dead")
        return fail(ErrorCode::NotFound, Text::tr("deliveries of %1").arg(group), Text::tr("there is no such group"));
    operations::Section section{u"deliveries"_s, Text::tr("Deliveries"), {deliveryColumns()}};
    if (described.type != u"share")
        return operations::Answer{
            {section}, {Text::tr("%1 is not a share group, so Kafka does not count its deliveries.").arg(group)}};
    section.emptyText = Text::tr("No message is waiting to be delivered again.");
    const auto all = TRY(wire::shareDeliveries(*admin, context.cluster().config, group));
    for (const auto& [partition, ranges] : all.asKeyValueRange())
        for (const auto& each : ranges) {
            const QString name = client::partitionName(partition);
            PlainCell state{
                .text = Text::tr("not acknowledged"), .state = CellState::Warning, .json = u"unacknowledged"_s};
            if (each.state == State::Acknowledged)
                state = {.text = Text::tr("acknowledged"), .state = CellState::Quiet, .json = u"acknowledged"_s};
            else if (each.state > State::Acknowledged)
                state = {.text = Text::tr("archived"), .state = CellState::Quiet, .json = u"archived"_s};
            section.table.rows.append(
                {name + u'@' + QString::number(each.first),
                 {{name}, countCell(each.first), countCell(each.last - each.first + 1), countCell(each.count), state}});
        }
    return operations::Answer{{section}};
}

void declareProtocolTables(operations::Registry& registry) {
    registry.add({
        .id = u"group deliveries"_s,
        .title = Text::tr("Show a share group's messages in flight"),
        .description =
            Text::tr("Kafka records a delivery only when it ends. The login needs Read on __share_group_state."),
        .parameters = {{.name = u"group"_s,
                        .help = Text::tr("The share group."),
                        .positional = true,
                        .required = true,
                        .completion = operations::Parameter::Names::Groups}},
        .examples = {{u"billing"_s}},
        .query = shareDeliveries,
    });
}

} // namespace models::groups
