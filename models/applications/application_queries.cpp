// `application list` and `application describe`
#include "models/applications/application_tables.h"
#include "models/applications/producer_evidence.h"
#include "models/applications/text.h"
#include "models/operations/operation.h"
#include "models/session/observer.h"
#include "models/wire/admin_client.h"

namespace models::applications {

using namespace Qt::StringLiterals;

namespace {

struct ApplicationSurvey {
    session::Observation seen;
    QList<Application> applications;
    Certainty completeness;
};

/// If `only` names an application, the lag of the others is not counted.
Result<ApplicationSurvey> surveyApplications(operations::Context& context, const QString& only) {
    auto* observer = TRY(context.backend<session::Observer>());
    auto* admin = TRY(context.backend<wire::AdminClient>());
    const auto seen = TRY(observer->observeGroups(only));
    const auto evidence = readProducerEvidence(*admin);
    Certainty completeness = weakest(seen.groups->completeness, evidence.certainty);
    if (completeness.isExact() && seen.brokers->visibility.isLimited())
        completeness = Certainty::atLeast(Text::tr("some topics or groups may not be visible to this login"));
    return ApplicationSurvey{seen, findApplications(*seen.topics, *seen.groups, evidence), completeness};
}

Result<operations::Answer> listApplications(const operations::Arguments&, operations::Context& context) {
    const auto survey = TRY(surveyApplications(context, {}));
    return operations::Answer{
        {{u"applications"_s, Text::tr("Applications"), applicationTable(survey.applications, *survey.seen.groups),
          survey.completeness, false, Text::tr("No application was found.")}},
        {limitsNote()}};
}

Result<operations::Answer> describeApplication(const operations::Arguments& arguments, operations::Context& context) {
    const QString id = arguments.text(u"application"_s);
    const auto survey = TRY(surveyApplications(context, id));
    const auto found = std::ranges::find(survey.applications, id, &Application::id);
    if (found == survey.applications.end())
        return fail(ErrorCode::NotFound, Text::tr("describe application %1").arg(id),
                    survey.completeness.isExact()
                        ? Text::tr("there is no such application")
                        : Text::tr("no such application was found, but %1").arg(survey.completeness.reason));
    PlainTable ids{{{u"id"_s, Text::tr("Transactional ID")}}};
    for (const auto& each : found->transactionalIds)
        ids.rows.append({each, {{each}}});
    return operations::Answer{
        {{u"application"_s, Text::tr("Application"), applicationTable({*found}, *survey.seen.groups), {}, true},
         {u"topics"_s, Text::tr("Topics"), topicTable(*found, *survey.seen.topics), survey.completeness},
         {u"transactionalIds"_s, Text::tr("Transactional IDs"), ids, survey.completeness}},
        {limitsNote()}};
}

} // namespace

void declareApplicationQueries(operations::Registry& registry) {
    registry.add({.id = u"application list"_s,
                  .title = Text::tr("List Kafka Streams and Flink applications"),
                  .description = Text::tr("They are recognized by their groups, topic names and transactional IDs."),
                  .examples = {QStringList()},
                  .query = listApplications});
    registry.add({.id = u"application describe"_s,
                  .title = Text::tr("Show an application's topics and transactional IDs"),
                  .parameters = {{.name = u"application"_s,
                                  .help = Text::tr("The application.id, or a Flink job's transactional ID prefix."),
                                  .positional = true,
                                  .required = true,
                                  .completion = operations::Parameter::Names::Groups}},
                  .examples = {{u"shop"_s}},
                  .query = describeApplication});
}

} // namespace models::applications
