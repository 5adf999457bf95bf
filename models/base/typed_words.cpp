#include "models/base/typed_words.h"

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

} // namespace

QString withEnglishTimeWords(const QString& typed) {
    // Imports read a timestamp for each message, and those have no words.
    const auto isOfTimestamp = [](QChar c) { return c < u'A' || c == u'T' || c == u'Z'; };
    constexpr qsizetype kLengthMax = 200;
    if (typed.size() > kLengthMax || std::ranges::all_of(typed, isOfTimestamp))
        return typed;
    static const QList<Rewrite> rewrites = makeRewrites();
    QString text = typed.normalized(QString::NormalizationForm_KC).simplified();
    for (const auto& [pattern, replacement] : rewrites)
        text.replace(pattern, replacement);
    return text.simplified();
}

} // namespace models
