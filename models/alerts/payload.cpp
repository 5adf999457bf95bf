#include "models/alerts/payload.h"

#include "models/alerts/text.h"
#include "models/problems/time_bounds.h"

#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QUrl>

namespace models::alerts {

using namespace Qt::StringLiterals;

namespace {

QDateTime utcTimeOf(const Event& event) {
    return QDateTime::fromMSecsSinceEpoch(event.timeMs).toUTC();
}

QString utcText(qint64 timeMs) {
    return QDateTime::fromMSecsSinceEpoch(timeMs).toUTC().toString(u"yyyy-MM-dd HH:mm:ss 'UTC'");
}

QString latestText(qint64 timeMs) {
    return utcText(problems::roundedUpToSecond(timeMs));
}

/// It has the time, because a retry may deliver the message much later.
QString footerOf(const Event& event) {
    QStringList parts{utcText(event.timeMs)};
    if (event.hasRule())
        parts.append(Text::tr("Rule: %1").arg(conditionOf(event.rule)));
    if (const auto& problem = event.problem) {
        parts.append(problem->beganEarlier ? Text::tr("The problem began before %1").arg(latestText(problem->startMs))
                                           : Text::tr("The problem began at %1").arg(utcText(problem->startMs)));
        if (problem->hasChangedKind())
            parts.append(
                problem->kindChangedEarlier
                    ? Text::tr("%1 since at least %2").arg(labelOf(*problem), latestText(problem->kindChangedMs))
                    : Text::tr("%1 since %2").arg(labelOf(*problem), utcText(problem->kindChangedMs)));
        if (!problem->isOpen())
            parts.append(problem->endedEarlier ? Text::tr("It ended before %1").arg(latestText(problem->endMs))
                                               : Text::tr("It ended at %1").arg(utcText(problem->endMs)));
    }
    return parts.join(u" · "_s);
}

/// A rule without a limit counts its subjects.
QString unitOf(const Rule& rule) {
    if (rule.spec().hasLimit())
        return nameOf(rule.unit);
    return rule.spec().takesPattern() ? subjectWordOf(rule.kind) + u's' : u"clusters"_s;
}

QJsonObject slackPayload(const Event& event) {
    // An event's texts are short enough to stay under Slack's 3,000 characters even if every one is escaped.
    const auto escaped = [](QString text) {
        return text.replace(u'&', u"&amp;"_s).replace(u'<', u"&lt;"_s).replace(u'>', u"&gt;"_s);
    };
    const auto plain = [&](const QString& text) {
        return QJsonObject{{u"type"_s, u"plain_text"_s}, {u"text"_s, escaped(text)}, {u"emoji"_s, false}};
    };
    const auto section = [&](const QString& text) {
        return QJsonObject{{u"type"_s, u"section"_s}, {u"text"_s, plain(text)}};
    };
    const QJsonObject footer{{u"type"_s, u"context"_s}, {u"elements"_s, QJsonArray{plain(footerOf(event))}}};
    QJsonArray blocks{section(event.title()), section(event.text), footer};
    if (!event.diagnosis.isEmpty())
        blocks.insert(2, section(event.explanation()));
    return {{u"text"_s, escaped(event.title())},
            {u"mrkdwn"_s, false},
            {u"unfurl_links"_s, false},
            {u"unfurl_media"_s, false},
            {u"blocks"_s, blocks}};
}

QJsonObject teamsPayload(const Event& event) {
    // A TextBlock would be read as Markdown. A TextRun is not, but it still expands {{DATE(...)}}.
    const auto paragraph = [](QString text, QJsonObject run) {
        while (text.contains(u"{{"))
            text.replace(u"{{"_s, u"{ {"_s);
        run[u"type"] = u"TextRun"_s;
        run[u"text"] = text;
        return QJsonObject{{u"type"_s, u"RichTextBlock"_s}, {u"inlines"_s, QJsonArray{run}}};
    };
    const QString colour = event.status == Status::Firing      ? u"attention"_s
                           : event.status == Status::Unknown   ? u"warning"_s
                           : event.status == Status::Heartbeat ? u"default"_s
                                                               : u"good"_s;
    QJsonArray body{paragraph(event.title(), {{u"weight"_s, u"bolder"_s}, {u"color"_s, colour}}),
                    paragraph(event.text, {}), paragraph(footerOf(event), {{u"isSubtle"_s, true}})};
    if (!event.diagnosis.isEmpty())
        body.insert(2, paragraph(event.explanation(), {}));
    const QJsonObject card{{u"$schema"_s, u"http://adaptivecards.io/schemas/adaptive-card.json"_s},
                           {u"type"_s, u"AdaptiveCard"_s},
                           {u"version"_s, u"1.2"_s},
                           {u"body"_s, body}};
    const QJsonObject attachment{{u"contentType"_s, u"application/vnd.microsoft.card.adaptive"_s},
                                 {u"contentUrl"_s, QJsonValue()},
                                 {u"content"_s, card}};
    return {{u"type"_s, u"message"_s}, {u"attachments"_s, QJsonArray{attachment}}};
}

} // namespace

QJsonObject toJson(const Event& event) {
    QJsonObject json{{u"id"_s, event.id},           {u"time"_s, utcTimeOf(event).toString(Qt::ISODateWithMs)},
                     {u"cluster"_s, event.cluster}, {u"status"_s, nameOf(event.status)},
                     {u"title"_s, event.title()},   {u"detail"_s, event.text}};
    if (!event.hasRule())
        return json;
    json[u"alert"] = nameOf(event.rule.kind);
    const Certainty& known = event.value.certainty;
    const bool hasValue = event.value.value >= 0 && known.kind < Certainty::Kind::Stale;
    json[u"value"] = hasValue ? QJsonValue(event.value.value) : QJsonValue();
    json[u"threshold"] = event.rule.limit;
    json[u"unit"] = unitOf(event.rule);
    json[u"silenced"] = event.status == Status::Muted;
    if (event.rule.spec().takesPattern() && !event.subject.isEmpty())
        json[subjectWordOf(event.rule.kind)] = event.subject;
    if (event.rule.hasWildcard())
        json[u"pattern"] = event.rule.pattern;
    if (!event.diagnosis.isEmpty())
        json[u"diagnosis"] = event.diagnosis;
    if (!event.problemJson.isEmpty())
        json[u"problem"] = event.problemJson;
    const auto certainty =
        models::toJson(hasValue || known.kind == Certainty::Kind::Stale ? known : Certainty::unknown(known.reason));
    for (auto field = certainty.begin(); field != certainty.end(); ++field)
        json.insert(field.key(), field.value());
    return json;
}

QByteArray payloadOf(const Event& event, PayloadFormat format) {
    const auto json = format == PayloadFormat::Slack   ? slackPayload(event)
                      : format == PayloadFormat::Teams ? teamsPayload(event)
                                                       : toJson(event);
    return QJsonDocument(json).toJson(QJsonDocument::Compact);
}

PayloadFormat formatForUrl(const QString& url) {
    const QString host = QUrl(url).host();
    if (host == u"hooks.slack.com")
        return PayloadFormat::Slack;
    if (host.endsWith(u".webhook.office.com") || host.endsWith(u".logic.azure.com") ||
        host.endsWith(u".powerplatform.com"))
        return PayloadFormat::Teams;
    return PayloadFormat::Json;
}

QString titleOf(PayloadFormat format) {
    return format == PayloadFormat::Slack   ? u"Slack"_s
           : format == PayloadFormat::Teams ? u"Microsoft Teams"_s
                                            : u"JSON"_s;
}

} // namespace models::alerts
