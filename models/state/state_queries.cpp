// `samsa state export`, `plan` and `check`.
#include "models/state/read_state.h"
#include "models/state/state_arguments.h"
#include "models/state/state_file.h"
#include "models/state/strimzi_export.h"
#include "models/state/terraform_export.h"
#include "models/state/text.h"

namespace models::state {
namespace {

using namespace Qt::StringLiterals;

/// Refuses the options of formats that were not chosen.
Result<FormatOptions> formatOptionsIn(const operations::Arguments& arguments, const QString& format) {
    FormatOptions options;
    for (const auto& [owner, parameters] :
         {std::pair(u"strimzi"_s, strimziParameters()), std::pair(u"terraform"_s, terraformParameters())})
        for (const auto& parameter : parameters) {
            if (!arguments.has(parameter.name))
                continue;
            if (owner == format)
                options.insert(parameter.name, arguments.text(parameter.name));
            else if (arguments.text(parameter.name) != parameter.defaultValue)
                return fail(ErrorCode::Invalid, parameter.spelling(), Text::tr("it needs --format %1").arg(owner));
        }
    return options;
}

Result<operations::Answer> exportQuery(const operations::Arguments& arguments, operations::Context& context) {
    const QString format = arguments.text(u"format"_s);
    const FormatOptions options = TRY(formatOptionsIn(arguments, format));
    const ClusterState state = TRY(readState(context, TRY(scopeIn(arguments))));
    const Exported exported = TRY(format == u"strimzi"     ? toStrimzi(state, options, context)
                                  : format == u"terraform" ? toTerraform(state, options, context)
                                                           : Result<Exported>(Exported{toYaml(state)}));
    operations::Section section{
        u"state"_s, Text::tr("State"), {{{u"text"_s, Text::tr("Text")}}, {{u"state"_s, {{exported.text}}}}}};
    section.isRecord = true;
    QStringList notes;
    for (const auto& gap : state.gaps)
        notes.append(gap.text);
    if (!state.gaps.isEmpty())
        section.certainty = Certainty::atLeast(Text::tr("the export is incomplete"));
    notes += state.notes + exported.notes;
    notes.removeDuplicates();
    return operations::Answer{{section}, notes, state.gaps.isEmpty(), state};
}

Result<operations::Answer> planQuery(const operations::Arguments& arguments, operations::Context& context) {
    const ClusterState declared = TRY(fromYaml(arguments.fileText(u"file"_s)));
    Drift drift = TRY(findDrift(context, declared, TRY(applyOptionsIn(arguments))));
    if (arguments.flag(u"ignore-unlisted"_s))
        drift.differences.removeIf([](const Difference& each) { return each.action == Difference::Action::Unlisted; });
    auto answer = driftAnswer(drift);
    if (arguments.flag(u"ignore-unlisted"_s)) {
        answer.sections.first().emptyText = Text::tr("The cluster has everything that the file lists.");
        // Whatever the file lists and could not be read is a difference, so a gap can hide only what is unlisted.
        answer.ok = drift.differences.isEmpty();
    }
    return answer;
}

Result<operations::Answer> checkQuery(const operations::Arguments& arguments, operations::Context&) {
    const ClusterState state = TRY(fromYaml(arguments.fileText(u"file"_s)));
    operations::Section section{u"declared"_s, Text::tr("Declared"), {{}, {{u"declared"_s, {}}}}};
    section.isRecord = true;
    const auto addCount = [&section](const QString& id, const QString& title, bool isManaged, qsizetype count) {
        section.table.columns.append({id, title, true});
        section.table.rows.first().cells.append(
            isManaged ? countCell(count) : PlainCell{.text = Text::tr("not managed"), .json = QJsonValue::Null});
    };
    const auto brokers = state.settings.value_or(BrokerSettings());
    qsizetype settings = brokers.cluster ? brokers.cluster->size() : 0;
    for (const auto& own : brokers.brokers)
        settings += own.size();
    qsizetype connectors = 0;
    for (const auto& cluster : state.connectors.value_or(QMap<QString, Connectors>()))
        connectors += cluster.size();
    const auto subjects = state.schemas.value_or(Schemas()).subjects;
    addCount(u"settings"_s, titleOf(Kind::Settings), state.has(Kind::Settings), settings);
    addCount(u"topics"_s, titleOf(Kind::Topics), state.has(Kind::Topics), state.topics ? state.topics->size() : 0);
    addCount(u"acls"_s, titleOf(Kind::Acls), state.has(Kind::Acls), state.acls ? state.acls->size() : 0);
    addCount(u"quotas"_s, titleOf(Kind::Quotas), state.has(Kind::Quotas), state.quotas ? state.quotas->size() : 0);
    addCount(u"subjects"_s, Text::tr("Subjects"), subjects.has_value(), subjects ? subjects->size() : 0);
    addCount(u"connectors"_s, titleOf(Kind::Connectors), state.has(Kind::Connectors), connectors);
    QStringList notes;
    for (const auto& gap : state.gaps)
        notes.append(gap.text);
    return operations::Answer{{section}, notes, true, state};
}

} // namespace

void declareStateQueries(operations::Registry& registry) {
    using operations::Parameter;
    const Parameter format{.name = u"format"_s,
                           .help = Text::tr("Samsa's YAML, Strimzi's resources or Terraform's."),
                           .choices = {u"yaml"_s, u"strimzi"_s, u"terraform"_s},
                           .defaultValue = u"yaml"_s};
    registry.add(
        {.id = u"state export"_s,
         .title = Text::tr("Write a cluster's state as code"),
         .description = Text::tr("The state consists of broker settings, topics, ACLs, quotas, schemas and "
                                 "connectors, without secrets. If something could not be read, the export says "
                                 "so and the exit code is 3."),
         .parameters = (scopeParameters() << format) + strimziParameters() + terraformParameters(),
         .examples = {{}, {u"--kind"_s, u"topics"_s, u"--prefix"_s, u"shop."_s}, {u"--format"_s, u"strimzi"_s}},
         .query = exportQuery});
    const Parameter ignoreUnlisted{.name = u"ignore-unlisted"_s,
                                   .type = Parameter::Type::Flag,
                                   .help = Text::tr("Do not count what only the cluster has as drift.")};
    registry.add({.id = u"state plan"_s,
                  .title = Text::tr("Show how a cluster differs from a state file"),
                  .description = Text::tr("It changes nothing. The exit code is 3 if there is any drift, or if what "
                                          "could not be read may hide some."),
                  .parameters = applyParameters() << ignoreUnlisted,
                  .examples = {{u"state.yaml"_s}, {u"state.yaml"_s, u"--prefix"_s, u"shop."_s, u"--prune"_s}},
                  .query = planQuery});
    registry.add({.id = u"state check"_s,
                  .title = Text::tr("Check a state file without a cluster"),
                  .description = Text::tr("It reports each mistake with its line, or counts what the file declares."),
                  .parameters = {stateFileParameter()},
                  .needs = {},
                  .examples = {{u"state.yaml"_s}},
                  .query = checkQuery});
}

} // namespace models::state
