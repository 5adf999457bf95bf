#include "models/base/csv.h"

#include <QRegularExpression>
#include <algorithm>

namespace models {
namespace {

using namespace Qt::StringLiterals;

bool beginsLikeFormula(QStringView text) {
    const QStringView visible = text.trimmed();
    return text.startsWith(u'\t') || text.startsWith(u'\r') ||
           (!visible.isEmpty() && QStringView(u"=+-@＝＋－＠").contains(visible.front()));
}

bool isChangedAsText(QStringView text) {
    while (text.startsWith(u'\'')) // A text that looks marked gets another mark, so that removing one restores it.
        text = text.sliced(1);
    if (beginsLikeFormula(text))
        return true;
    constexpr qsizetype kMonthAndYearMax = 14; // "September 2026"
    text = text.trimmed();
    if (text.isEmpty() || text.front() == u'{' || (text.front().isLetter() && text.size() > kMonthAndYearMax))
        return false;
    static const QRegularExpression converted(
        uR"(\A(?!\d{4}-\d\d-\d\d(?: \d\d:\d\d(?::\d\d)?)?\z)(?:)"
        uR"([\s$€£(.,]*+\d[\d\s.,:/%)$€£-]*+(?:e[+-]?\d+|[ap]m)?|)"
        uR"((?=\D*\d)(?:\d\d?[-/ .]?)?(?:jan(?:uary)?|feb(?:ruary)?|mar(?:ch)?|apr(?:il)?|may|june?|july?|aug(?:ust)?|)"
        uR"(sep(?:t|tember)?|oct(?:ober)?|nov(?:ember)?|dec(?:ember)?)(?:[-/ .]?\d{1,4})?)\z)"_s,
        QRegularExpression::CaseInsensitiveOption);
    return converted.match(text.toString()).hasMatch();
}

/// A spreadsheet shows such a text as it is, so scripts that read keys like 1234 need not meet an apostrophe.
bool isShortWholeNumber(QStringView text) {
    constexpr qsizetype kDigitsMax = 11;
    return text.size() <= kDigitsMax && (text.size() == 1 || !text.startsWith(u'0')) &&
           std::ranges::all_of(text, [](QChar c) { return c >= u'0' && c <= u'9'; });
}

bool isChangedAsNumber(QStringView text) {
    const auto isDigit = [](QChar c) { return c >= u'0' && c <= u'9'; };
    if (!std::ranges::all_of(text, [&](QChar c) { return isDigit(c) || QStringView(u"+-.,eE").contains(c); }))
        return beginsLikeFormula(text);
    QStringView digits = text.left(text.indexOf(u'e', 0, Qt::CaseInsensitive));
    const qsizetype point = digits.indexOf(u'.');
    const auto wholeDigits = std::ranges::count_if(digits.left(point), isDigit);
    while (point >= 0 && digits.endsWith(u'0'))
        digits.chop(1);
    const auto first = std::ranges::find_if(digits, [&](QChar c) { return isDigit(c) && c != u'0'; });
    // A spreadsheet keeps 15 digits. The 16th and 17th of an average are noise, but those of a large amount are cents.
    constexpr int kKeptDigits = 15, kDoubleDigits = 17, kLargeAmountDigits = 12;
    return std::count_if(first, digits.end(), isDigit) >
           (wholeDigits < kLargeAmountDigits ? kDoubleDigits : kKeptDigits);
}

} // namespace

QString spreadsheetLine(const QList<SpreadsheetCell>& cells, QChar separator) {
    using Kind = SpreadsheetCell::Kind;
    // In many countries a spreadsheet splits CSV at semicolons, which could uncover a formula.
    const QStringView special = separator == u',' ? QStringView(u",;\"\t\r\n") : QStringView(u"\t\r\n");
    QString line;
    for (const auto& cell : cells) {
        QString text = cell.text;
        if (cell.kind == Kind::Text ? !isShortWholeNumber(text) && isChangedAsText(text)
                                    : cell.kind == Kind::Number && isChangedAsNumber(text))
            text.prepend(u'\'');
        if (text.startsWith(u'"') || std::ranges::any_of(special, [&text](QChar c) { return text.contains(c); }))
            text = u'"' + text.replace(u'"', u"\"\""_s) + u'"';
        line.append(text).append(separator);
    }
    line.chop(1);
    return line;
}

QString spreadsheetTitles(const QStringList& titles, QChar separator) {
    QList<SpreadsheetCell> cells;
    for (const auto& title : titles)
        cells.append({title});
    return spreadsheetLine(cells, separator);
}

bool hasSpreadsheetMark(const QString& cell) {
    return cell.startsWith(u'\'') && isChangedAsText(cell);
}

} // namespace models
