// `alert list` and `alert history`. They show what is saved; only a window or `samsa watch` checks the rules.

#include "models/alerts/alert_operations.h"
#include "models/alerts/text.h"

namespace models::alerts {

using namespace Qt::StringLiterals;

namespace {

PlainCell groupCell(const Rule& rule) {
    return watchesGroups(rule.kind) ? PlainCell{rule.isPattern() ? rule.pattern : rule.group} : operations::nullCell();
}

PlainCell topicCell(const Rule& rule) {
    return watchesTopics(rule.kind) ? PlainCell{rule.isPattern() ? rule.pattern : rule.topic} : operations::nullCell();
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
                      {u"silencedUntil"_s, Text::tr("Silenced until")},
                      {u"topic"_s, Text::tr("Topic")}}};
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    for (const auto& watched : stored.rules) {
        const auto& rule = watched.alert.rule();
        rules.rows.append(
            {rule.id(),
             {{nameOf(rule.kind)},
              groupCell(rule),
              hasLimit(rule.kind) ? countCell(rule.threshold) : operations::nullCell(),
              hasLimit(rule.kind) ? PlainCell{unitOf(rule)} : operations::nullCell(),
              {typedDuration(rule.forMs), static_cast<double>(rule.forMs)},
              watched.silencedUntilMs > nowMs ? operations::timeCell(watched.silencedUntilMs) : operations::nullCell(),
              topicCell(rule)}});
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
          .emptyText = Text::tr("There is no webhook.")}},
        {Text::tr("These rules are checked only while the window is open. To check the cluster now, run samsa watch "
                  "--once.")}};
}

Result<operations::Answer> listEvents(const operations::Arguments&, const operations::Context& context) {
    const auto stored = TRY(storedAlerts(context));
    const QStringList deliveries{u"no-webhook"_s, u"silenced"_s, u"queued"_s, u"retrying"_s, u"sent"_s, u"failed"_s};
    PlainTable events{{{u"time"_s, Text::tr("Time")},
                       {u"alert"_s, Text::tr("Alert")},
                       {u"group"_s, Text::tr("Group")},
                       {u"status"_s, Text::tr("Status")},
                       {u"detail"_s, Text::tr("Detail")},
                       {u"delivery"_s, Text::tr("Delivery")},
                       {u"topic"_s, Text::tr("Topic")}}};
    for (const auto& event : stored.events)
        events.rows.append({event.id,
                            {operations::timeCell(event.timeMs),
                             {nameOf(event.rule.kind)},
                             groupCell(event.rule),
                             {nameOf(event.status)},
                             {event.text},
                             {deliveries.value(static_cast<int>(event.delivery))},
                             topicCell(event.rule)}});
    return operations::Answer{{{.id = u"events"_s,
                                .title = Text::tr("Events"),
                                .table = events,
                                .emptyText = Text::tr("No events were recorded.")}},
                              {Text::tr("Events are recorded only while the window is open.")}};
}

} // namespace

void declareListAlerts(operations::Registry& registry) {
    registry.add({.id = u"alert list"_s,
                  .title = Text::tr("List a cluster's alert rules and its webhook"),
                  .needs = kAlertNeeds,
                  .examples = {{}},
                  .query = listRules});
    registry.add({.id = u"alert history"_s,
                  .title = Text::tr("List the alerts that the window has reported"),
                  .needs = kAlertNeeds,
                  .examples = {{}},
                  .query = listEvents});
}

} // namespace models::alerts
