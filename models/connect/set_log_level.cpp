#include "models/connect/connector_plans.h"
#include "models/connect/responses.h"
#include "models/connect/text.h"

#include <QRegularExpression>

namespace models::connect {

using namespace Qt::StringLiterals;
using operations::Plan;
using operations::Verified;

namespace {

bool isBelow(const QString& logger, const QString& ancestor) {
    return logger != ancestor && (ancestor == u"root" || logger.startsWith(ancestor + u'.'));
}

/// The logger's own level, or else that of its nearest ancestor.
QString effectiveLevel(const QList<Logger>& loggers, const QString& name) {
    QString level;
    qsizetype nearest = -1;
    for (const auto& each : loggers) {
        const qsizetype depth = each.name == u"root" ? 0 : each.name.size();
        if ((each.name == name || isBelow(name, each.name)) && depth > nearest) {
            level = each.level;
            nearest = depth;
        }
    }
    return level;
}

} // namespace

operations::ChangeType SetLogLevel::type() {
    return {{{u"SetConnectLogLevel"_s, Text::tr("Set log level")}}, kNeedsConnect};
}

QJsonObject SetLogLevel::toJson() const {
    auto json = changeJson(u"SetConnectLogLevel"_s, cluster, logger);
    json.insert(u"level", level);
    return json;
}

Result<SetLogLevel> SetLogLevel::fromJson(const QJsonObject& json) {
    return SetLogLevel{json[u"connect"].toString(), json[u"name"].toString(), json[u"level"].toString()};
}

QList<QStringList> SetLogLevel::commands() const {
    return {commandWords(u"set-log-level"_s, cluster, logger, {level})};
}

Result<Plan> SetLogLevel::plan(operations::Context& context) const {
    static const QRegularExpression loggerName(u"\\A\\w[\\w.$-]*\\z"_s);
    if (!logger.contains(loggerName))
        return fail(ErrorCode::Invalid, {}, Text::tr("Name a Java package or class, such as io.debezium, or root."));
    if (!logLevels().contains(level))
        return fail(ErrorCode::Invalid, {}, Text::tr("The level must be one of %1.").arg(logLevels().join(u", ")));
    auto* client = TRY(clientOf(context, cluster));
    const auto loggers = TRY(client->loggers());
    Plan plan = TRY(startPlan(context, *client, logger));
    const QString before = effectiveLevel(loggers, logger);
    const auto countBelow = [&](const QString& other) {
        return static_cast<int>(std::ranges::count_if(
            loggers, [&](const Logger& each) { return isBelow(each.name, logger) && each.level != other; }));
    };
    if (before == level && countBelow(level) == 0)
        return fail(ErrorCode::NothingToDo, {}, Text::tr("%1 already logs at %2").arg(logger, level));
    plan.change = SetLogLevel{client->cluster().name, logger, level};
    plan.title = Text::tr("Set the log level of %1").arg(logger);
    plan.action = Text::tr("Set log level");
    plan.doneText = Text::tr("Set the log level of %1 to %2").arg(logger, level);
    plan.headline = Text::tr("%1 will log at the level %2.").arg(logger, level);
    plan.result = {};
    plan.lines.append({logger, before, level});
    plan.linesOmitTarget = false;
    const auto worker = TRY(workerOf(context, *client));
    plan.consequences.append(
        isAtLeast(worker.version, 3, 7)
            ? Text::tr("Each worker uses this level, also for the loggers below this one, until it restarts.")
            : Text::tr("Only the worker that answers uses this level, until it restarts."));
    if (level == u"TRACE" || level == u"DEBUG")
        plan.warnings.append(Text::tr("At this level, the log grows quickly and may contain messages and secrets."));
    if (logLevels().contains(before) && before != level)
        plan.undo = SetLogLevel{client->cluster().name, logger, before};
    plan.undoText = !plan.undo ? Text::tr("This cannot be undone in one step.")
                    : countBelow(before) > 0
                        ? Text::tr("Undo sets %1 again, also for the %n logger(s) below it that had another level.",
                                   nullptr, countBelow(before))
                              .arg(before)
                        : Text::tr("Undo sets %1 again.").arg(before);
    plan.expectation = operations::fingerprint({u"connect-logger"_s, logger, before});
    plan.command =
        curlLine(*client, "PUT", {}, u"/admin/loggers/%1?scope=cluster"_s.arg(logger), jsonLine({{u"level"_s, level}}));
    return plan;
}

Result<QString> SetLogLevel::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    auto* client = TRY(clientOf(context, cluster));
    const bool isEverywhere = TRY(client->setLogLevel(approved, logger, level));
    return isEverywhere ? QString() : Text::tr("only one worker was changed");
}

Result<Verified> SetLogLevel::verify(const Plan&, operations::Context& context) const {
    auto* client = TRY(clientOf(context, cluster));
    const auto loggers = TRY(client->loggers());
    const QString now = effectiveLevel(loggers, logger);
    return Verified{Text::tr("the worker logs at %1").arg(now), now == level};
}

void declareSetLogLevel(operations::Registry& registry) {
    registry.addChange<SetLogLevel>();
    registry.add(
        {.id = u"connector set-log-level"_s,
         .title = Text::tr("Set a log level on the workers of Kafka Connect"),
         .parameters = {{.name = u"logger"_s,
                         .help = Text::tr("A Java package or class, or root."),
                         .positional = true,
                         .required = true},
                        {.name = u"level"_s,
                         .help = Text::tr("The new level."),
                         .positional = true,
                         .required = true,
                         .choices = logLevels()},
                        connectParameter()},
         .needs = kNeedsConnect,
         .examples = {{u"io.debezium"_s, u"DEBUG"_s}},
         .change = [](const operations::Arguments& arguments, operations::Context&) -> Result<operations::Change> {
             return SetLogLevel{arguments.text(u"connect"_s), arguments.text(u"logger"_s), arguments.text(u"level"_s)};
         }});
}

} // namespace models::connect
