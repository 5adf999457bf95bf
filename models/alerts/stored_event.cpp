#include "models/alerts/stored_event.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace models::alerts {

using namespace Qt::StringLiterals;
using problems::Problem;

namespace {

QJsonArray storedFigure(const Figure& figure) {
    const Certainty& certainty = figure.certainty;
    return {figure.value, static_cast<int>(certainty.kind), certainty.reason, certainty.sinceMs};
}

Figure restoredFigure(const QJsonValue& json) {
    return {json[0].toInteger(-1),
            {static_cast<Certainty::Kind>(json[1].toInt()), json[2].toString(), json[3].toInteger()}};
}

/// It leaves out what only the judges need.
QJsonObject storedRecord(const Problem& problem) {
    QJsonObject details;
    for (const auto& [name, text] : problem.details.asKeyValueRange())
        details.insert(name, text);
    return {{u"id"_s, problem.id},
            {u"kind"_s, nameOf(problem.kind)},
            {u"cause"_s, problem.cause},
            {u"severe"_s, problem.isSevere},
            {u"startMs"_s, problem.startMs},
            {u"beganEarlier"_s, problem.beganEarlier},
            {u"seenMs"_s, problem.seenMs},
            {u"recoveringSinceMs"_s, problem.recoveringSinceMs},
            {u"endMs"_s, problem.endMs},
            {u"endedEarlier"_s, problem.endedEarlier},
            {u"kindChangedMs"_s, problem.kindChangedMs},
            {u"kindChangedEarlier"_s, problem.kindChangedEarlier},
            {u"amount"_s, problem.amount},
            {u"value"_s, storedFigure(problem.value)},
            {u"seconds"_s, storedFigure(problem.seconds)},
            {u"details"_s, details}};
}

std::optional<Problem> restoredRecord(const QJsonObject& json, const QString& subject) {
    const auto kind = problems::problemKindOf(json[u"kind"].toString());
    if (!kind)
        return std::nullopt;
    Problem problem{.id = json[u"id"].toInteger(),
                    .kind = *kind,
                    .subject = subject,
                    .cause = json[u"cause"].toString(),
                    .isSevere = json[u"severe"].toBool(),
                    .startMs = json[u"startMs"].toInteger(),
                    .beganEarlier = json[u"beganEarlier"].toBool(),
                    .seenMs = json[u"seenMs"].toInteger(),
                    .recoveringSinceMs = json[u"recoveringSinceMs"].toInteger(),
                    .endMs = json[u"endMs"].toInteger(),
                    .endedEarlier = json[u"endedEarlier"].toBool(),
                    .kindChangedMs = json[u"kindChangedMs"].toInteger(),
                    .kindChangedEarlier = json[u"kindChangedEarlier"].toBool(),
                    .amount = json[u"amount"].toDouble(),
                    .value = restoredFigure(json[u"value"]),
                    .seconds = restoredFigure(json[u"seconds"])};
    const QJsonObject details = json[u"details"].toObject();
    for (auto each = details.begin(); each != details.end(); ++each)
        problem.details.insert(each.key(), each.value().toString());
    return problem;
}

} // namespace

QString storedDataOf(const Event& event) {
    QJsonObject data{{u"rule"_s, ruleToJson(event.rule)},
                     {u"value"_s, storedFigure(event.value)},
                     {u"problem"_s, event.problemJson},
                     {u"diagnosis"_s, event.diagnosis}};
    if (event.problem) {
        data.insert(u"record"_s, storedRecord(*event.problem));
        data.insert(u"saysRecord"_s, event.text == sentenceOf(*event.problem));
    }
    return QString::fromUtf8(QJsonDocument(data).toJson(QJsonDocument::Compact));
}

Event withStoredData(Event event, const QString& data) {
    const QJsonObject json = QJsonDocument::fromJson(data.toUtf8()).object();
    const auto rule = ruleFromJson(json[u"rule"].toObject());
    if (!rule)
        return event;
    event.rule = *rule;
    event.value = restoredFigure(json[u"value"]);
    event.problem = restoredRecord(json[u"record"].toObject(), event.subject);
    event.problemJson = json[u"problem"].toObject();
    event.diagnosis = json[u"diagnosis"].toObject();
    if (event.problem && json[u"saysRecord"].toBool())
        event.text = sentenceOf(*event.problem);
    return event;
}

} // namespace models::alerts
