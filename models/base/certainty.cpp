#include "models/base/certainty.h"

#include "models/base/format.h"
#include "models/base/time_zone.h"

#include <QCoreApplication>
#include <QDateTime>

namespace models {
namespace {

struct CertaintyText {
    Q_DECLARE_TR_FUNCTIONS(models::Certainty)
};

QString lastAnswerTime(const Certainty& certainty) {
    const QDateTime time = zone::at(certainty.sinceMs);
    return time.date() == zone::today() ? format::clock(certainty.sinceMs, false)
                                        : format::clockOrDay(certainty.sinceMs, QDateTime::currentMSecsSinceEpoch());
}

QString certaintyName(Certainty::Kind kind) {
    switch (kind) {
    case Certainty::Kind::Exact:
        return QStringLiteral("exact");
    case Certainty::Kind::AtMost:
        return QStringLiteral("at-most");
    case Certainty::Kind::AtLeast:
        return QStringLiteral("at-least");
    case Certainty::Kind::Stale:
        return QStringLiteral("stale");
    case Certainty::Kind::Unknown:
        break;
    }
    return QStringLiteral("unknown");
}

} // namespace

Certainty weakest(const Certainty& first, const Certainty& second) {
    if (first.kind == Certainty::Kind::Stale && second.kind == Certainty::Kind::Stale)
        return second.sinceMs < first.sinceMs ? second : first;
    return second.kind > first.kind ? second : first;
}

void FigureSum::add(const Figure& part) {
    if (part.value < 0 || part.certainty.kind == Certainty::Kind::Unknown) {
        m_hasUnknownPart = true;
        m_certainty = weakest(m_certainty, Certainty::atLeast(part.certainty.reason));
        return;
    }
    m_hasKnownPart = true;
    m_value += part.value;
    m_certainty = weakest(m_certainty, part.certainty);
}

Figure FigureSum::total() const {
    if (m_hasUnknownPart && !m_hasKnownPart)
        return {-1, Certainty::unknown(m_certainty.reason)};
    return {m_value, m_certainty};
}

QString qualified(const QString& value, const Certainty& certainty) {
    switch (certainty.kind) {
    case Certainty::Kind::Exact:
        return value;
    case Certainty::Kind::AtMost:
        return CertaintyText::tr("at most %1").arg(value);
    case Certainty::Kind::AtLeast:
        return CertaintyText::tr("at least %1").arg(value);
    case Certainty::Kind::Stale:
        return CertaintyText::tr("%1 as of %2").arg(value, lastAnswerTime(certainty));
    case Certainty::Kind::Unknown:
        break;
    }
    return CertaintyText::tr("unknown");
}

QString qualifiedShort(const QString& value, const Certainty& certainty) {
    switch (certainty.kind) {
    case Certainty::Kind::Exact:
        return value;
    case Certainty::Kind::AtMost:
        return QStringLiteral("≤ ") + value;
    case Certainty::Kind::AtLeast:
        return QStringLiteral("≥ ") + value;
    case Certainty::Kind::Stale:
        return CertaintyText::tr("%1 (stale)").arg(value);
    case Certainty::Kind::Unknown:
        break;
    }
    return format::count(-1);
}

QString figureText(const Figure& figure, const QString& text) {
    const bool saysNothing = figure.value < 0 || figure.certainty.kind == Certainty::Kind::Unknown ||
                             (figure.value == 0 && !figure.certainty.isUpperBound());
    return saysNothing ? format::count(-1) : text;
}

QString explanation(const Certainty& certainty) {
    QString claim;
    switch (certainty.kind) {
    case Certainty::Kind::Exact:
        return {};
    case Certainty::Kind::AtMost:
        claim = CertaintyText::tr("The true figure may be lower");
        break;
    case Certainty::Kind::AtLeast:
        claim = CertaintyText::tr("The true figure may be higher");
        break;
    case Certainty::Kind::Stale:
        claim = CertaintyText::tr("This has not been confirmed since %1").arg(lastAnswerTime(certainty));
        break;
    case Certainty::Kind::Unknown:
        claim = CertaintyText::tr("This is unknown");
        break;
    }
    return certainty.reason.isEmpty() ? CertaintyText::tr("%1.").arg(claim)
                                      : CertaintyText::tr("%1 because %2.").arg(claim, certainty.reason);
}

QJsonObject toJson(const Certainty& certainty) {
    QJsonObject json{{QStringLiteral("certainty"), certaintyName(certainty.kind)}};
    if (!certainty.reason.isEmpty())
        json.insert(QStringLiteral("reason"), certainty.reason);
    if (certainty.kind == Certainty::Kind::Stale)
        json.insert(QStringLiteral("since"),
                    QDateTime::fromMSecsSinceEpoch(certainty.sinceMs).toUTC().toString(Qt::ISODateWithMs));
    return json;
}

QJsonObject toJson(const Figure& figure) {
    QJsonObject json = toJson(figure.certainty);
    const bool known = figure.value >= 0 && figure.certainty.kind != Certainty::Kind::Unknown;
    json.insert(QStringLiteral("value"), known ? QJsonValue(figure.value) : QJsonValue(QJsonValue::Null));
    return json;
}

} // namespace models
