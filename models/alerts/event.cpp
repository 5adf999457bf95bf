#include "models/alerts/event.h"

#include "models/alerts/text.h"
#include "models/base/format.h"

#include <QDateTime>
#include <QUuid>
#include <utility>

namespace models::alerts {

using namespace Qt::StringLiterals;

namespace {

/// Names come from brokers: they may be huge, hold control characters or reverse the text after them.
QString oneLine(const QString& text, qsizetype lengthMax) {
    QString line = format::inOrder(text.left(lengthMax + 1));
    std::ranges::replace_if(
        line, [](QChar c) { return c.isSpace() || c.category() == QChar::Other_Control; }, QChar(u' '));
    if (line.size() <= lengthMax)
        return line;
    return line.left(line.at(lengthMax - 1).isHighSurrogate() ? lengthMax - 1 : lengthMax) + u'…';
}

} // namespace

QString Event::alertTitle() const {
    // A problem that is in doubt has a label of its own, which claims less than the rule's title.
    if (problem && labelOf(*problem) != problems::specOf(problem->kind).label.text())
        return oneLine(Text::tr("%1 (%2)", "alert, group or topic").arg(labelOf(*problem), subject), 300);
    Rule named = rule;
    if (rule.spec().takesPattern() && !subject.isEmpty())
        named.pattern = subject;
    return oneLine(titleOf(named), 300);
}

QString Event::title() const {
    const QString where = oneLine(cluster, 100);
    if (status == Status::Test)
        return Text::tr("Test of the alerts for %1").arg(where);
    if (status == Status::Heartbeat)
        return Text::tr("Heartbeat: Samsa is watching %1").arg(where);
    return Text::tr("%1: %2 on %3", "status, alert, cluster").arg(titleOf(status), alertTitle(), where);
}

problems::Place Event::place() const {
    if (status == Status::Unknown)
        return {u"alerts"_s, rule.id()};
    return buttonOf(problem.value_or(problems::Problem{.kind = rule.kind, .subject = subject})).place;
}

QString Event::explanation() const {
    QStringList parts;
    for (const auto& key : {u"summary"_s, u"evidence"_s, u"nextStep"_s})
        if (const QString part = diagnosis[key].toString(); !part.isEmpty())
            parts.append(part);
    return oneLine(parts.join(u' '), 590);
}

Event makeEvent(const QString& cluster, const Rule& rule, Status status, const QString& text, qint64 nowMs) {
    return {.id = QUuid::createUuid().toString(QUuid::WithoutBraces),
            .timeMs = nowMs,
            .cluster = cluster,
            .rule = rule,
            .subject = rule.hasWildcard() ? QString() : rule.pattern,
            .status = status,
            .text = oneLine(text, 500)};
}

Event testEvent(const QString& cluster) {
    return makeEvent(cluster, {}, Status::Test, Text::tr("Samsa can deliver alerts to this webhook"),
                     QDateTime::currentMSecsSinceEpoch());
}

QString nameOf(Status status) {
    switch (status) {
    case Status::Firing:
        return u"firing"_s;
    case Status::Resolved:
        return u"resolved"_s;
    case Status::Ok:
        return u"ok"_s;
    case Status::Pending:
        return u"pending"_s;
    case Status::Muted:
        return u"muted"_s;
    case Status::Test:
        return u"test"_s;
    case Status::Heartbeat:
        return u"heartbeat"_s;
    case Status::Unknown:
        break;
    }
    return u"unknown"_s;
}

QString titleOf(Status status) {
    switch (status) {
    case Status::Firing:
        return Text::tr("Firing");
    case Status::Resolved:
        return Text::tr("Resolved");
    case Status::Ok:
        return Text::tr("OK");
    case Status::Pending:
        return Text::tr("Pending");
    case Status::Muted:
        return Text::tr("Muted");
    case Status::Test:
        return Text::tr("Test");
    case Status::Heartbeat:
        return Text::tr("Heartbeat");
    case Status::Unknown:
        break;
    }
    return Text::tr("Unknown");
}

} // namespace models::alerts
