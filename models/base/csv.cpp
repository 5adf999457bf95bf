#include "models/base/csv.h"

#include <QRegularExpression>
#include <algorithm>
#include <utility>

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

bool isBlankCell(QStringView cell) {
    return cell.trimmed().isEmpty();
}

/// The characters from `at` on that mean nothing special, either between quotes or outside them.
std::string_view ordinaryRun(std::string_view text, std::size_t at, bool isQuoted, char separator) {
    text.remove_prefix(at);
    if (isQuoted)
        return text.substr(0, text.find('"'));
    const auto end =
        std::ranges::find_if(text, [separator](char c) { return c == separator || c == '\r' || c == '\n'; });
    return {text.begin(), end};
}

} // namespace

qsizetype TableRow::filled() const {
    return std::ranges::count_if(cells, [](const QString& cell) { return !isBlankCell(cell); });
}

bool TableRow::spaced() const {
    for (qsizetype i = 1; i < cells.size(); ++i)
        if (!cells[i].startsWith(u' ') && !indented.contains(i) && (i == 1 || !cells[i].isEmpty()))
            return false;
    return cells.size() > 1;
}

TableRow takeRow(std::string_view& text, char separator) {
    TableRow row;
    constexpr qsizetype kUsualCellsMax = 16;
    row.cells.reserve(kUsualCellsMax);
    std::string cell;
    enum { Start, Plain, Quoted, Closed } state = Start;
    std::size_t i = 0;
    for (; i < text.size() && (state == Quoted || text[i] != '\n'); ++i) {
        const char c = text[i];
        const char next = i + 1 < text.size() ? text[i + 1] : '\n';
        if (state == Quoted) {
            if (c == '"' && next != '"')
                state = Closed;
            else
                cell += c == '"' ? text[++i] : c;
        } else if (c == separator) {
            row.cells.append(QString::fromStdString(cell));
            cell.clear();
            state = Start;
        } else if (state == Closed) {
            row.badQuotes = row.badQuotes || (c != ' ' && c != '\r');
        } else if (state == Start && c == '"') {
            if (!std::exchange(cell, {}).empty())
                row.indented.insert(row.cells.size());
            state = Quoted;
        } else if (c != '\r' || next != '\n') {
            cell += c;
            state = state == Start && c == ' ' ? Start : Plain;
        }
        if (state == Plain || state == Quoted) {
            const auto run = ordinaryRun(text, i + 1, state == Quoted, separator);
            cell += run;
            i += run.size();
        }
    }
    row.cells.append(QString::fromStdString(cell));
    row.badQuotes = row.badQuotes || state == Quoted;
    const auto line = text.substr(0, i);
    const bool rule = separator == '|' && line.find("--") != std::string_view::npos &&
                      line.find_first_not_of("-|+: \t\r") == std::string_view::npos;
    const bool isFence = line.substr(std::min(line.find_first_not_of(" \t\r"), line.size())).starts_with("```");
    row.filler = std::ranges::all_of(row.cells, isBlankCell) || rule || isFence;
    text.remove_prefix(std::min(i + 1, text.size()));
    return row;
}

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
