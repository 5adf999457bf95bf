#include "models/base/typed_words.h"

#include "models/base/format.h"
#include "models/base/language.h"
#include "models/base/moment.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QRegularExpression>
#include <algorithm>

namespace models {
namespace {

using namespace Qt::StringLiterals;

struct Rewrite {
    QRegularExpression pattern;
    QString replacement;
};

/// The rewrites apply in this order. A German word matches only as a whole, though it may follow a digit.
QList<Rewrite> makeRewrites() {
    QList<Rewrite> rewrites;
    const auto add = [&rewrites](const QString& pattern, const QString& replacement) {
        rewrites.append({QRegularExpression(pattern, QRegularExpression::CaseInsensitiveOption), replacement});
    };
    const auto word = [&add](const QString& german, const QString& english) {
        add(u"(?<![a-zä])(?:%1)(?![a-zä])"_s.arg(german), english);
    };
    add(u"^vor\\s+(.+)$"_s, u"\\1 ago"_s);
    word(u"eine[mr]?"_s, u"1"_s);
    word(u"millisekunden?"_s, u"ms"_s);
    word(u"sekunden?|sek\\.?"_s, u"s"_s);
    word(u"minuten|min\\."_s, u"min"_s);
    word(u"stunden?|std\\.?"_s, u"h"_s);
    word(u"tag|tagen?"_s, u"d"_s);
    word(u"wochen?"_s, u"w"_s);
    word(u"jetzt"_s, u"now"_s);
    word(u"heute"_s, u"today"_s);
    word(u"gestern"_s, u"yesterday"_s);
    word(u"um"_s, u"at"_s);
    add(u"(?<![:\\d.])(\\d{1,2})(?:[:.](\\d{2}))\\s*uhr\\b"_s, u"\\1:\\2"_s);
    add(u"(?<![:\\d.])(\\d{1,2})\\s*uhr\\b"_s, u"\\1:00"_s);
    word(u"uhr"_s, {});
    // The other months begin with the same three letters as in English.
    word(u"jänner|jän"_s, u"jan"_s);
    word(u"märz|mär|mrz"_s, u"mar"_s);
    word(u"mai"_s, u"may"_s);
    word(u"oktober|okt"_s, u"oct"_s);
    word(u"dezember|dez"_s, u"dec"_s);
    const QStringList days = u"mon tue wed thu fri sat sun"_s.split(u' ');
    const QStringList german = u"montag dienstag mittwoch donnerstag freitag samstag|sonnabend sonntag"_s.split(u' ');
    const QStringList chinese = u"一 二 三 四 五 六 [日天]"_s.split(u' ');
    for (qsizetype i = 0; i < days.size(); ++i) {
        word(german[i], days[i]);
        add(u"(?:星期|周)"_s + chinese[i], days[i] + u' ');
    }

    add(u"现在"_s, u"now"_s);
    add(u"今天"_s, u"today "_s);
    add(u"昨天"_s, u"yesterday "_s);
    add(u"(\\d{4})\\s*年\\s*(\\d{1,2})\\s*月\\s*(\\d{1,2})\\s*[日号]"_s, u"\\1-\\2-\\3 "_s);
    const QStringList months = u"jan feb mar apr may jun jul aug sep oct nov dec"_s.split(u' ');
    for (qsizetype i = 0; i < months.size(); ++i)
        add(u"(?<!\\d)0?%1\\s*月\\s*(\\d{1,2})\\s*[日号]"_s.arg(i + 1), u"\\1 "_s + months[i] + u' ');
    add(u"(\\d{1,2})\\s*点\\s*(\\d{2})\\s*分?"_s, u"\\1:\\2"_s);
    add(u"(\\d{1,2})\\s*点"_s, u"\\1:00"_s);
    add(u"上午\\s*([\\d:]+)"_s, u" \\1 am"_s);
    add(u"下午\\s*([\\d:]+)"_s, u" \\1 pm"_s);
    add(u"毫秒"_s, u" ms "_s);
    add(u"秒钟?"_s, u" s "_s);
    add(u"分钟?"_s, u" min "_s);
    add(u"个?小时"_s, u" h "_s);
    add(u"天"_s, u" d "_s);
    add(u"周|个?星期"_s, u" w "_s);
    add(u"[之以]?前$"_s, u" ago"_s);
    return rewrites;
}

struct PortableTimeText {
    Q_DECLARE_TR_FUNCTIONS(PortableTime)
};

/// Whether the moment moves with the clock, as "2 h ago" does.
bool movesWithClock(const QString& text, qint64 moment, qint64 nowMs) {
    return parseMoment(text, nowMs + 1).value_or(-1) == moment + 1;
}

/// In the largest unit that needs no fraction.
QString exactAge(qint64 ms) {
    if (ms % 86'400'000 == 0)
        return format::age(ms);
    if (ms % 3'600'000 == 0)
        return PortableTimeText::tr("%1 h ago").arg(ms / 3'600'000);
    if (ms % 60'000 == 0)
        return PortableTimeText::tr("%1 min ago").arg(ms / 60'000);
    return ms % 1000 == 0 ? PortableTimeText::tr("%1 s ago").arg(ms / 1000) : u"%1 ms ago"_s.arg(ms);
}

/// The local word for a text that begins with "today", "yesterday" or a day of the week.
QString localDayWord(const QString& text) {
    if (text.startsWith(u"today"))
        return PortableTimeText::tr("today");
    if (text.startsWith(u"yesterday"))
        return PortableTimeText::tr("yesterday");
    const auto day = u"mon tue wed thu fri sat sun"_s.split(u' ').indexOf(text.left(3));
    return day < 0 ? QString() : QLocale().dayName(static_cast<int>(day) + 1);
}

} // namespace

QString withEnglishTimeWords(const QString& typed) {
    // Imports read a timestamp for each message, and those have no words but the name of a zone in brackets.
    const auto isOfTimestamp = [](QChar c) { return c < u'A' || c == u'T' || c == u'Z'; };
    constexpr qsizetype kLengthMax = 200;
    if (typed.size() > kLengthMax || std::ranges::all_of(typed.left(typed.indexOf(u'[')), isOfTimestamp))
        return typed;
    static const QList<Rewrite> rewrites = makeRewrites();
    QString text = typed.normalized(QString::NormalizationForm_KC).simplified();
    for (const auto& [pattern, replacement] : rewrites)
        text.replace(pattern, replacement);
    return text.simplified();
}

Result<qint64> parsePortableMoment(const QString& text) {
    const auto local = parseMoment(text);
    if (!local) // Its reason is translated.
        return std::unexpected(local.error());
    const language::InEnglish english;
    return parseMoment(text);
}

QString portableTime(const QString& typed) {
    static const QRegularExpression thousands(u"[.,]\\d{3}"_s);
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    const auto moment = parseMoment(typed, now);
    if (!moment)
        return typed;
    const bool moves = movesWithClock(typed, *moment, now);
    const language::InEnglish english;
    QString text = withEnglishTimeWords(typed);
    if (moves && text.contains(thousands))
        text = exactAge(now - *moment).remove(u',');
    return parseMoment(text, now).value_or(-1) == *moment ? text : typed;
}

QString localTime(const QString& portable) {
    static const QRegularExpression month(u"jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec"_s);
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    const auto moment = parseMoment(portable, now);
    if (!moment || !language::isTranslated())
        return portable;
    QString text = portable;
    if (movesWithClock(portable, *moment, now)) {
        text = exactAge(now - *moment);
    } else if (const QString word = localDayWord(portable.toLower()); !word.isEmpty()) {
        const QString clock = format::clock(*moment).left(*moment % 60'000 == 0 ? 5 : *moment % 1000 == 0 ? 8 : 12);
        text = clock == u"00:00" ? word : word + u' ' + clock;
    } else if (portable.toLower().contains(month)) {
        text = format::dateTime(*moment);
    }
    return parseMoment(text, now).value_or(-1) == *moment ? text : portable;
}

QString localDuration(const QString& portable) {
    const qint64 ms = parseDuration(portable).value_or(0);
    if (ms == 0 || !language::isTranslated())
        return portable;
    const QString text = format::duration(ms);
    return parseDuration(text).value_or(0) == ms ? text : portable;
}

} // namespace models
