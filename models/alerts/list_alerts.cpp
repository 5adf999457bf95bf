// `alert list` and `alert history`. They show what is saved; only a window or `samsa watch` checks the rules.

#include "models/alerts/alert_operations.h"
#include "models/alerts/text.h"

namespace models::alerts {

using namespace Qt::StringLiterals;

namespace {

/// `name` in the column of the rule's kind of subject, and null in the other one.
PlainCell subjectCell(const Rule& rule, QStringView column, const QString& name) {
    return subjectWordOf(rule.kind) == column ? PlainCell{name} : operations::nullCell();
}

PlainCell formatCell(PayloadFormat format) {
    const QStringList names{u"json"_s, u"slack"_s, u"teams"_s};
    return {.text = titleOf(format), .json = names.value(static_cast<int>(format))};
}

Result<operations::Answer> listRules(const operations::Arguments&, const operations::Context& context) {
    const auto stored = TRY(storedAlerts(context));
    PlainTable rules{{{u"alert"_s, Text::tr("Alert")},
                      {u"group"_s, Text::tr("Group")},
                      {u"threshold"_s, Text::tr("Limit"), true},
                      {u"unit"_s, Text::tr("Unit")},
                      {u"for"_s, Text::tr("For"), true},
                      {u"mutedUntil"_s, Text::tr("Muted until")},
                      {u"topic"_s, Text::tr("Topic")}}};
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    for (const Rule& rule : stored.rulesFor(context.cluster().config)) {
        const bool hasLimit = rule.spec().hasLimit();
        rules.rows.append(
            {rule.id(),
             {{nameOf(rule.kind)},
              subjectCell(rule, u"group", rule.pattern),
              hasLimit ? countCell(rule.limit) : operations::nullCell(),
              hasLimit ? PlainCell{nameOf(rule.unit)} : operations::nullCell(),
              {typedDuration(rule.forMs), static_cast<double>(rule.forMs)},
              rule.mutedUntilMs > nowMs ? operations::timeCell(rule.mutedUntilMs) : operations::nullCell(),
              subjectCell(rule, u"topic", rule.pattern)}});
    }
    PlainTable webhooks{{{u"format"_s, Text::tr("Format")}, {u"heartbeat"_s, Text::tr("Heartbeat"), true}}};
    if (const auto& webhook = stored.webhook)
        webhooks.rows.append(
            {u"webhook"_s,
             {formatCell(webhook->format),
              webhook->heartbeatMs > 0 ? durationCell(webhook->heartbeatMs) : operations::nullCell()}});
    return operations::Answer{
        {{.id = u"rules"_s, .title = Text::tr("Rules"), .table = rules, .emptyText = Text::tr("There are no rules.")},
         {.id = u"webhooks"_s,
          .title = Text::tr("Webhook"),
          .table = webhooks,
          .emptyText = Text::tr("There is no webhook.")}}};
}

Result<operations::Answer> listEvents(const operations::Arguments&, const operations::Context& context) {
    const auto stored = TRY(storedAlerts(context));
    const QStringList deliveries{u"no-webhook"_s, u"muted"_s, u"queued"_s, u"retrying"_s, u"sent"_s, u"failed"_s};
    PlainTable events{{{u"time"_s, Text::tr("Time")},
                       {u"alert"_s, Text::tr("Alert")},
                       {u"group"_s, Text::tr("Group")},
                       {u"status"_s, Text::tr("Status")},
                       {u"detail"_s, Text::tr("Detail")},
                       {u"delivery"_s, Text::tr("Delivery")},
                       {u"topic"_s, Text::tr("Topic")}}};
    for (const auto& event : stored.events) {
        const QString& name = event.subject.isEmpty() ? event.rule.pattern : event.subject;
        events.rows.append({event.id,
                            {operations::timeCell(event.timeMs),
                             {nameOf(event.rule.kind)},
                             subjectCell(event.rule, u"group", name),
                             {nameOf(event.status)},
                             {event.text},
                             {deliveries.value(static_cast<int>(event.delivery))},
                             subjectCell(event.rule, u"topic", name)}});
    }
    return operations::Answer{{{.id = u"events"_s,
                                .title = Text::tr("Events"),
                                .table = events,
                                .emptyText = Text::tr("No events were recorded.")}}};
}

} // namespace

void declareListAlerts(operations::Registry& registry) {
    registry.add({.id = u"alert list"_s,
                  .title = Text::tr("List a cluster's alert rules and its webhook"),
                  .needs = kAlertNeeds,
                  .examples = {{}},
                  .query = listRules});
    registry.add({.id = u"alert history"_s,
                  .title = Text::tr("List the alerts that were reported"),
                  .needs = kAlertNeeds,
                  .examples = {{}},
                  .query = listEvents});
}

} // namespace models::alerts
