// The details that the Brokers page shows below its list, each as a command.
#include "models/base/reason.h"
#include "models/maintenance/broker_tables.h"
#include "models/maintenance/cells.h"
#include "models/maintenance/queries.h"
#include "models/maintenance/text.h"
#include "models/wire/wire_client.h"

namespace models::maintenance {

using namespace Qt::StringLiterals;
using namespace operations;

namespace {

/// Leaves only this broker in the report. NotFound if there is no such broker.
Result<BrokerReport> onlyBroker(BrokerReport report, int id) {
    if (!report.brokers.contains(id))
        return fail(ErrorCode::NotFound, Text::tr("broker %1").arg(id), Text::tr("there is no such broker"));
    report.brokers = {{id, report.brokers.value(id)}};
    report.directories.removeIf([id](client::LogDirectories::iterator each) { return each.key() != id; });
    return report;
}

Section directorySection(const BrokerReport& report) {
    Section section{u"directories"_s, Text::tr("Log directories"), directoryTable(report)};
    // The page says in a row why a broker is missing. For programs, that is the section's certainty.
    section.table.rows.removeIf([](const PlainRow& row) { return row.key.section(u':', 1).isEmpty(); });
    section.table.columns.append({u"online"_s, Text::tr("Online")});
    for (auto& row : section.table.rows)
        row.cells.append(flagCell(row.cells.constLast().state != CellState::Error));
    for (const auto& broker : report.brokers) {
        const int id = broker.node.id;
        if (const auto answer = report.directories.value(id); !broker.up || !answer)
            section.certainty = Certainty::atLeast(
                answer ? Text::tr("broker %1 is down").arg(id)
                       : Text::tr("broker %1 did not report its directories (%2)").arg(id).arg(answer.error().why));
    }
    return section;
}

Result<Answer> describeBroker(const Arguments& arguments, Context& context) {
    const auto report = TRY(onlyBroker(TRY(inspectBrokers(context)).report, arguments.integer(u"broker"_s)));
    const auto& broker = report.brokers.first();
    Section record{u"broker"_s, Text::tr("Broker"), brokerTable(report, nullptr), {}, true};
    record.table.columns += {{u"host"_s, Text::tr("Host")},
                             {u"port"_s, Text::tr("Port"), true},
                             {u"outOfSync"_s, Text::tr("Replicas out of sync"), true}};
    record.table.rows.first().cells += {broker.node.host.isEmpty() ? nullCell() : PlainCell{broker.node.host},
                                        broker.node.port > 0 ? idCell(broker.node.port) : nullCell(),
                                        countCell(report.metadataCertainty.isExact() ? broker.outOfSync : -1)};
    return Answer{{record, directorySection(report)}};
}

Result<Answer> listDisks(const Arguments& arguments, Context& context) {
    auto report = TRY(inspectBrokers(context, nullptr, false)).report;
    if (arguments.has(u"broker"_s))
        report = TRY(onlyBroker(report, arguments.integer(u"broker"_s)));
    const auto& answers = report.directories;
    if (!answers.isEmpty() && std::ranges::none_of(answers.values(), [](const auto& each) { return each.has_value(); }))
        return std::unexpected(answers.first().error());
    Answer answer{{directorySection(report)}};
    if (!arguments.flag(u"replicas"_s))
        return answer;
    Section replicas{u"replicas"_s, Text::tr("Replicas"), replicaTable({}), answer.sections.first().certainty};
    replicas.table.columns += {{u"broker"_s, Text::tr("Broker")}, {u"path"_s, Text::tr("Directory")}};
    for (const int id : answers.keys())
        for (const auto& directory : directoriesOf(report, id))
            for (const auto& row : replicaTable(directory).rows)
                replicas.table.rows.append(
                    {u"%1 %2"_s.arg(id).arg(row.key), row.cells + QList<PlainCell>{idCell(id), {directory.path}}});
    answer.sections.append(replicas);
    return answer;
}

Result<Answer> describeQuorum(const Arguments& /*arguments*/, Context& context) {
    const auto report = TRY(inspectBrokers(context)).report;
    if (!report.quorum)
        return std::unexpected(report.quorum.error());
    return Answer{{{u"quorum"_s, Text::tr("Controllers"), quorumTable(report)}}};
}

Result<Answer> listFeatures(const Arguments& /*arguments*/, Context& context) {
    if (!wire::WireClient::supportsConfig(context.cluster().config))
        return fail(ErrorCode::Unsupported, Text::tr("Features"),
                    Reason::tr("not available with this kind of login, which only librdkafka supports"));
    const auto report = TRY(inspectBrokers(context, nullptr, false)).report;
    Section section{.id = u"features"_s,
                    .title = Text::tr("Features"),
                    .table = featureTable(report),
                    .emptyText = Text::tr("The brokers report no feature levels.")};
    Answer answer{{section}};
    for (const auto& broker : report.brokers)
        if (!broker.up || broker.silent)
            answer.notes.append(
                Text::tr("Broker %1 did not answer, so the levels that it supports are unknown.").arg(broker.node.id));
    return answer;
}

} // namespace

void declareDescribeBrokers(Registry& registry) {
    const auto broker = [](bool required) {
        return Parameter{.name = u"broker"_s,
                         .type = Parameter::Type::Integer,
                         .help = Text::tr("The broker's ID."),
                         .positional = true,
                         .required = required,
                         .completion = Parameter::Names::Brokers};
    };
    registry.add({.id = u"broker describe"_s,
                  .title = Text::tr("Show one broker and its log directories"),
                  .parameters = {broker(true)},
                  .examples = {{u"1"_s}},
                  .query = describeBroker});
    registry.add({.id = u"broker disks"_s,
                  .title = Text::tr("List the log directories and their free space"),
                  .parameters = {broker(false),
                                 {.name = u"replicas"_s,
                                  .type = Parameter::Type::Flag,
                                  .help = Text::tr("Also list the replicas in each directory, largest first.")}},
                  .examples = {QStringList(), {u"1"_s, u"--replicas"_s}},
                  .query = listDisks});
    registry.add({.id = u"broker quorum"_s,
                  .title = Text::tr("Show the controller quorum"),
                  .examples = {QStringList()},
                  .query = describeQuorum});
    registry.add({.id = u"broker features"_s,
                  .title = Text::tr("List the cluster's feature levels"),
                  .examples = {QStringList()},
                  .query = listFeatures});
}

} // namespace models::maintenance
