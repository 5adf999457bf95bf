#include "models/state/saved_plan.h"

#include "models/changes/cluster_reads.h"
#include "models/changes/state_check.h"
#include "models/connect/connect_client.h"
#include "models/connect/secret_masking.h"
#include "models/state/text.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

namespace models::state {

using namespace Qt::StringLiterals;

namespace {

constexpr int kSavedPlanVersion = 1;

Result<ApplyState> withoutSecrets(operations::Context& context, ApplyState change) {
    if (!change.state.connectors)
        return change;
    for (auto [cluster, connectors] : change.state.connectors->asKeyValueRange()) {
        const auto client = connect::clientOf(context, cluster);
        if (!client) // The plan has left this cluster out.
            connectors.clear();
        for (auto& connector : connectors)
            connector.config = connect::maskedConfig(connector.config, TRY((*client)->passwordsOf(connector.config)));
    }
    return change;
}

/// "Topic orders, retention.ms: 1 day -> 7 days"
QStringList stepsOf(const QJsonValue& plan) {
    QStringList steps;
    for (const QJsonValue line : plan[u"lines"].toArray())
        steps.append(u"%1: %2 -> %3"_s.arg(line[u"what"].toString(), line[u"before"].toString(u"-"_s),
                                           line[u"after"].toString(u"-"_s)));
    return steps;
}

} // namespace

Result<QString> savedPlanText(operations::Context& context, const ApplyState& change) {
    const auto planned = change.plan(context);
    if (!planned && planned.error().code != ErrorCode::NothingToDo)
        return std::unexpected(planned.error());
    const auto plan = planned.value_or(operations::Plan());
    const QJsonObject stored = TRY(withoutSecrets(context, change)).toJson();
    const QJsonObject saved{{u"samsaPlan"_s, kSavedPlanVersion},
                            {u"cluster"_s, context.cluster().name},
                            {u"clusterId"_s, TRY(changes::metadataOf(context)).clusterId},
                            {u"plan"_s, toJson(plan)},
                            {u"reliesOn"_s, QJsonDocument::fromJson(changes::foundBy(plan).toUtf8()).object()},
                            {u"source"_s, stored}};
    // A mask keeps the secret that a connector has, so the steps differ only if the plan sets one.
    if (change.state.connectors && !checkSavedPlan(context, saved, TRY(ApplyState::fromJson(stored)).plan(context)))
        return fail(ErrorCode::Refused, u"--output"_s,
                    Text::tr("the plan sets a connector's secret, and a saved plan holds none. Use a reference such as "
                             "${file:PATH:KEY}, or apply the connectors separately"));
    return QString::fromUtf8(QJsonDocument(saved).toJson());
}

Result<ApplyState> readSavedPlan(const QString& text) {
    const QJsonObject saved = QJsonDocument::fromJson(text.toUtf8()).object();
    if (saved[u"samsaPlan"].toInt() > kSavedPlanVersion)
        return fail(ErrorCode::Invalid, u"--saved"_s, Text::tr("a newer version of Samsa saved this plan"));
    if (saved[u"samsaPlan"] != kSavedPlanVersion || !saved[u"plan"].isObject() || !saved[u"reliesOn"].isObject())
        return fail(ErrorCode::Invalid, u"--saved"_s,
                    Text::tr("this is not a file that state plan --output has written"));
    auto change = TRY(ApplyState::fromJson(saved[u"source"].toObject()));
    change.saved = saved;
    return change;
}

Result<void> checkSavedPlan(operations::Context& context, const QJsonObject& saved,
                            const Result<operations::Plan>& now) {
    const auto moved = [](const QString& how) {
        return fail(ErrorCode::ChangedMeanwhile, {},
                    Text::tr("the saved plan no longer fits: %1. Nothing was changed; make a new plan").arg(how));
    };
    if (TRY(changes::metadataOf(context)).clusterId != saved[u"clusterId"].toString())
        return moved(Text::tr("it was made for another cluster, %1").arg(saved[u"cluster"].toString()));
    if (!now && now.error().code != ErrorCode::NothingToDo)
        return std::unexpected(now.error());
    const auto plan = now.value_or(operations::Plan());
    const QStringList reviewed = stepsOf(saved[u"plan"]);
    const QStringList steps = stepsOf(toJson(plan));
    if (const auto [was, is] = std::ranges::mismatch(reviewed, steps); is != steps.end() && !reviewed.contains(*is))
        return moved(Text::tr("it lacks the step “%1”").arg(*is));
    else if (was != reviewed.end() || is != steps.end())
        return moved(Text::tr("the step “%1” no longer applies").arg(was != reviewed.end() ? *was : *is));
    // A warning may name a new reader of what is deleted. Its figures, such as a lag, may differ.
    static const QRegularExpression figures(u"[0-9][0-9,.]*"_s);
    const QStringList warned = saved[u"plan"][u"warnings"].toVariant().toStringList().replaceInStrings(figures, {});
    for (const auto& warning : plan.warnings)
        if (!warned.contains(QString(warning).remove(figures)))
            return moved(Text::tr("it lacks the warning “%1”").arg(warning));
    auto before = changes::stateIn(saved[u"reliesOn"].toObject());
    before.target = Text::tr("something that it would change");
    before.safety = saved[u"plan"][u"safety"] == u"destructive"_s ? operations::Safety::Destructive
                                                                  : operations::Safety::Disruptive;
    if (const QString difference = changes::changedSincePlan(before, plan); !difference.isEmpty())
        return moved(difference);
    return {};
}

} // namespace models::state
