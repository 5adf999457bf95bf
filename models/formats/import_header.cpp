#include "models/formats/import_header.h"

#include <QRegularExpression>
#include <algorithm>

namespace models::formats {
namespace {

/// From the most to the least likely as the name of a column.
enum class CellKind { Word, Code, Number };

CellKind kindOfCell(const QString& cell) {
    static const QRegularExpression code(QStringLiteral(R"(\d|\w@|://|^[{\[]\W|^(?:true|false|null|none|n/a)$)"),
                                         QRegularExpression::CaseInsensitiveOption);
    return !code.match(cell).hasMatch()                                            ? CellKind::Word
           : std::ranges::any_of(cell, [](QChar each) { return each.isLetter(); }) ? CellKind::Code
                                                                                   : CellKind::Number;
}

/// Such as "city", "Item name" or "customerId".
bool isUsualName(const QString& cell) {
    static const QRegularExpression name(QStringLiteral(
        R"((?:^|[^\p{L}]|(?<=\p{Ll})(?=\p{Lu}))(?i:id|uuid|key|value|(?:first|last|sur|user|vor|nach)?name|title|label)"
        "|code|sku|type|kind|category|status|state|description|text|note|comment|message|content|payload|tag|role|e?"
        "mail"
        "|phone|url|address|street|city|region|country|zip|company|department|language|currency|colou?r|price|amount"
        "|quantity|count|size|length|mass|weight|date|time|timestamp|column|col|ort|stadt|land|beschreibung|kategorie)"
        R"(s?[^\p{L}]*$)"));
    return name.match(cell).hasMatch();
}

bool isPeriod(const QString& cell) {
    static const QRegularExpression period(QStringLiteral(R"(^\s*(?:19|20)\d\d(?:[-/]\d\d){0,2}\s*$)"));
    return period.match(cell).hasMatch();
}

/// Positive if the cell seems to name the column, and negative if it is like the cells below it.
int weighCell(const QString& cell, const QStringList& column) {
    const auto holdsForMost = [&column](auto test) {
        return 3 * std::ranges::count_if(column, test) > 2 * column.size();
    };
    // These words take the place of a missing number, so they do not name a column of numbers.
    static const QRegularExpression placeholder(
        QStringLiteral(
            R"(^(?:unknown|unbekannt|undefined|unset|missing|empty|pending|tbd|n/?a|nan|inf|nil|null|none)$)"),
        QRegularExpression::CaseInsensitiveOption);
    if (column.contains(cell) || cell.contains(placeholder))
        return -1;
    const CellKind kind = kindOfCell(cell);
    int weight = !isUsualName(cell) ? 0 : holdsForMost(isUsualName) ? -1 : 1;
    if (holdsForMost([kind](const QString& each) { return kindOfCell(each) > kind; }))
        ++weight;
    else if (kind != CellKind::Word && !column.isEmpty())
        --weight;
    return weight;
}

} // namespace

bool countsColumns(const QStringList& cells) {
    for (qsizetype i = 1; i < cells.size(); ++i)
        if (cells[i].trimmed() != QString::number(i))
            return false;
    return cells.size() > 3 && !cells.first().isEmpty() && cells.first().front().isLetter();
}

bool mayBeHeader(const QStringList& cells, const QStringList* next) {
    static const QRegularExpression name(
        QStringLiteral(R"(^(?![{\[](?![\p{L}_][\p{L}\d_ ]*\]$))(?=.*\p{L}|[_$@#%]).{1,100}$)"),
        QRegularExpression::DotMatchesEverythingOption);
    static const QRegularExpression digits(QStringLiteral(R"(\d+)"));
    const qsizetype index = cells.first().trimmed().isEmpty() ? 1 : 0;
    bool numbered = true; // pandas calls columns 0, 1, 2 unless they have names
    bool names = true;
    for (qsizetype i = index; i < cells.size(); ++i) {
        const QString cell = cells[i].trimmed();
        numbered = numbered && cell == QString::number(i - index);
        names = names && (cell.isEmpty() || name.match(cell).hasMatch() || isPeriod(cell));
    }
    if ((numbered && index == 1) || (countsColumns(cells) && (next == nullptr || !countsColumns(*next))))
        return true;
    // "k1,v1" above "k2,v2" is data.
    const auto pattern = [](const QStringList& row) { return row.join(u'\n').replace(digits, QStringLiteral("0")); };
    if (!names || next == nullptr)
        return names;
    for (qsizetype i = 0; i < cells.size(); ++i)
        if (isPeriod(cells[i]) && isPeriod(next->value(i)))
            return false;
    return !pattern(cells).contains(u'0') || pattern(cells) != pattern(*next);
}

bool differsFromData(const QStringList& cells, const QList<QStringList>& below, bool named) {
    if (cells.size() > 1 && cells[0].isEmpty() && cells[1] == u"0") // pandas' index, and its numbers for columns
        return true;
    const bool hasPeriods = std::ranges::count_if(cells, isPeriod) > 1;
    const qsizetype weighed = countsColumns(cells) ? 1 : cells.size();
    int weight = 0, names = 0;
    for (qsizetype i = 0; i < weighed; ++i) {
        const QString cell = cells[i].trimmed();
        if (cell.isEmpty())
            continue;
        QStringList column;
        for (const auto& row : below)
            if (const QString each = row.value(i).trimmed(); !each.isEmpty())
                column.append(each);
        weight += isPeriod(cell) ? int{hasPeriods} : weighCell(cell, column);
        ++names;
    }
    return weight >= (names == 2 && !named ? 2 : 1);
}

} // namespace models::formats
