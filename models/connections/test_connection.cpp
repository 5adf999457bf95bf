// `connection test`: the steps of the form's test, as a table.

#include "models/client/tls_warning.h"
#include "models/connections/connection_form.h"
#include "models/connections/connection_operations.h"
#include "models/connections/connection_settings.h"
#include "models/connections/service_check.h"
#include "models/connections/step_description.h"
#include "models/connections/stored_connections.h"
#include "models/connections/text.h"
#include "models/secrets/secret_client.h"

namespace models::connections {

using namespace Qt::StringLiterals;

namespace {

/// In the order of wire::TestStep.
constexpr const char* kStepIds[] = {"route", "names", "ports", "tls", "versions", "login", "addresses"};
static_assert(std::size(kStepIds) == wire::kTestSteps);

PlainCell resultCell(wire::StepState state) {
    const auto cell = [](const char* name, CellState look) {
        return PlainCell{.text = Text::tr(name), .state = look, .json = QLatin1String(name)};
    };
    switch (state) {
    case wire::StepState::Good:
        return cell(QT_TRANSLATE_NOOP("Connections", "passed"), CellState::Normal);
    case wire::StepState::Warned:
        return cell(QT_TRANSLATE_NOOP("Connections", "warning"), CellState::Warning);
    case wire::StepState::Failed:
        return cell(QT_TRANSLATE_NOOP("Connections", "failed"), CellState::Error);
    case wire::StepState::NotNeeded:
        return cell(QT_TRANSLATE_NOOP("Connections", "not needed"), CellState::Quiet);
    case wire::StepState::Waiting:
    case wire::StepState::Running:
    case wire::StepState::Stopped:
        break;
    }
    return cell(QT_TRANSLATE_NOOP("Connections", "not tried"), CellState::Quiet);
}

Result<operations::Answer> testConnection(const operations::Arguments& arguments, const operations::Context& context) {
    const bool isSaved = arguments.has(u"name"_s);
    ConnectionProfile profile;
    profile.name = context.cluster().name;
    if (isSaved)
        profile = TRY(findConnection(TRY(savedConnections(context)), arguments.text(u"name"_s)));
    else if (context.cluster().key.isEmpty())
        return fail(ErrorCode::Invalid, {}, Text::tr("name a saved connection (or give -c, -b or -F)"));
    const auto fetch = [&]() -> Result<NamedSecrets> {
        auto* secrets = TRY(context.backend<secrets::SecretClient>());
        return secrets->fetch(profile.place, profile.id);
    };
    const auto config = TRY(isSaved ? resolveConfig(profile, fetch) : context.cluster().config);
    const auto outcome = wire::ConnectionTest(config).run();

    operations::Answer answer;
    answer.ok = outcome.good;
    const auto form = formOf(config);
    PlainTable steps{
        {{u"step"_s, Text::tr("Step")}, {u"result"_s, Text::tr("Result")}, {u"detail"_s, Text::tr("Detail")}}};
    for (const auto& report : outcome.steps) {
        if (report.step == wire::TestStep::Route && form.way == RouteKind::Direct)
            continue;
        const auto words = describeStepOf(config, report, usesSasl(form.protocol) ? nameOf(form.mechanism) : QString());
        const QString id = QLatin1String(kStepIds[static_cast<int>(report.step)]);
        steps.rows.append({id,
                           {{.text = words.title, .json = id},
                            resultCell(report.state),
                            {QString(words.seen).replace(u'\n', u"; "_s)}}});
        if (!words.next.isEmpty())
            answer.notes.append(words.next);
    }
    for (const auto& service : testedServicesOf(config)) {
        const auto report = comparedWithKafka(testService(config, service), outcome.clusterId);
        steps.rows.append(
            {service.id, {{.text = service.title, .json = service.id}, resultCell(report.state), {report.seen}}});
        answer.ok = answer.ok && report.state != wire::StepState::Failed;
        if (!report.next.isEmpty())
            answer.notes.append(report.next);
    }
    answer.sections.append({.id = u"steps"_s, .title = Text::tr("Steps"), .table = steps});
    if (const auto warning = client::tlsWarning(config, profile.name))
        answer.notes.append(*warning);

    if (isSaved && !outcome.clusterId.isEmpty() && outcome.clusterId != profile.clusterId) {
        auto* database = TRY(context.backend<store::Database>());
        if (const auto stored = storeClusterId(*database, profile.id, outcome.clusterId).result(); !stored)
            answer.notes.append(Text::tr("The cluster's ID could not be saved: %1").arg(stored.error().why));
    }
    return answer;
}

} // namespace

void declareTestConnection(operations::Registry& registry) {
    auto name = connectionParameter();
    name.required = false;
    registry.add({.id = u"connection test"_s,
                  .title = Text::tr("Test a saved connection"),
                  .description = Text::tr("Tries the route, names, ports, TLS, the login, every broker, Connect, "
                                          "ksqlDB and Prometheus, and names the step that fails."),
                  .parameters = {name},
                  .needs = {},
                  .examples = {{u"staging"_s}},
                  .query = testConnection,
                  .forAssistants = false});
}

} // namespace models::connections
