#include "models/search/id_list.h"

#include "models/base/file_text.h"
#include "models/base/format.h"
#include "models/search/expression.h"

#include <QCoreApplication>
#include <QFile>
#include <QRegularExpression>
#include <QSet>

namespace models::search {
namespace {

using namespace Qt::StringLiterals;

struct IdListText {
    Q_DECLARE_TR_FUNCTIONS(IdList)
};

constexpr qsizetype kListBytesMax = 64 << 20;

bool isLineBreak(QChar c) {
    return c == u'\n' || c == u'\r' || c == QChar::LineSeparator || c == QChar::ParagraphSeparator;
}

/// Web pages and chats add invisible marks, and lists in code end each line with a comma.
QStringView withoutPadding(QStringView cell) {
    const auto isBlank = [](QChar c) { return c.isSpace() || c.category() == QChar::Other_Format; };
    while (!cell.isEmpty() && isBlank(cell.front()))
        cell = cell.sliced(1);
    while (!cell.isEmpty() && (isBlank(cell.back()) || cell.back() == u',' || cell.back() == u';'))
        cell.chop(1);
    return cell;
}

/// Takes the first cell off the text, and leaves the separator or line break after it.
QString takeCell(QStringView& text, QStringView separators) {
    const auto endFrom = [&](qsizetype at) {
        while (at < text.size() && !isLineBreak(text[at]) && !separators.contains(text[at]))
            ++at;
        return at;
    };
    qsizetype end = endFrom(0);
    QString cell = withoutPadding(text.first(end)).toString();
    if (cell.startsWith(u'"')) {
        const qsizetype begin = text.indexOf(u'"') + 1;
        qsizetype closing = text.indexOf(u'"', begin);
        while (closing >= 0 && text.sliced(closing + 1).startsWith(u'"'))
            closing = text.indexOf(u'"', closing + 2);
        if (closing >= 0 && withoutPadding(text.first(endFrom(closing + 1)).sliced(closing + 1)).isEmpty()) {
            cell = text.first(closing).sliced(begin).toString().replace(u"\"\""_s, u"\""_s);
            end = endFrom(closing + 1);
        }
    }
    text = text.sliced(end);
    return cell.replace(QChar::Nbsp, u' ');
}

/// Spreadsheets and databases write these for a missing value. As IDs, they would match most messages.
bool isPlaceholder(const QString& cell) {
    static const QRegularExpression nothing(uR"(\A([[:punct:]–—]+|#?n/a|null|none)\z)"_s,
                                            QRegularExpression::CaseInsensitiveOption);
    constexpr qsizetype kLengthMax = 5;
    return cell.size() <= kLengthMax && cell.contains(nothing);
}

/// A heading such as "orderId" is the name of a field too, so as an ID it would match every message.
bool isHeading(const QString& cell) {
    static const QString word = uR"((?<!\p{L})(?i:id|no|nr|key|ref|code|uuid|e?mail|(order|customer|user)(id|no)?))"_s;
    static const QString inCamelCase = uR"((?<=\p{Ll})(I[dD]|No|Nr|Key|Ref|Code|Email))"_s;
    static const QRegularExpression words(
        uR"(\A[^\d@]*(%1|%2|(?i:number|nummer|reference))[sS]?[ .#]*\z)"_s.arg(word, inCamelCase));
    return cell.contains(words);
}

/// A word such as "sku" above IDs that all have digits may be a field's name as well as an ID.
bool mayBeginWithHeading(const QStringList& ids) {
    static const QRegularExpression name(uR"(\A[A-Za-z_.]{2,}\z)"_s), id(uR"([\d@])"_s),
        code(uR"(\A\d*[A-Za-z]\w*\z)"_s);
    if (!ids.first().contains(name))
        return false;
    const QStringList others = ids.sliced(1);
    // A random code can lack digits by chance, but then it is as long as the others.
    const auto isSimilarCode = [&](const QString& cell) { return cell.size() == ids[0].size() && cell.contains(code); };
    return std::ranges::all_of(others, [](const QString& cell) { return cell.contains(id); }) &&
           !std::ranges::all_of(others, isSimilarCode);
}

/// Whether every line has the same number of commas or semicolons, and no space after them as a name would have.
bool areRowsOfCsv(const QStringList& lines) {
    return lines.size() > 1 && std::ranges::any_of(std::array{u',', u';'}, [&lines](QChar separator) {
               const qsizetype count = lines.first().count(separator);
               return count > 0 && std::ranges::all_of(lines, [&](const QString& line) {
                          return line.count(separator) == count && !line.contains(QString(separator) + u' ');
                      });
           });
}

/// "A-1, A-2" is a list, but neither a name such as "Doe, Jo" nor an amount such as "12,50" is.
QStringList idsInTypedLine(const QString& line) {
    static const QRegularExpression separator(uR"([,;]\s+|;|,(?=\p{L}))"_s), id(uR"(\A\S*[\d@]\S*\z)"_s);
    QStringList parts = line.split(separator, Qt::SkipEmptyParts);
    parts.removeDuplicates();
    return std::ranges::all_of(parts, [](const QString& part) { return part.contains(id); }) ? parts
                                                                                             : QStringList{line};
}

std::unexpected<Error> listHasColumns(const QString& name) {
    return fail(ErrorCode::Invalid, name,
                IdListText::tr("the list has several columns; use only the column with the IDs"));
}

Result<QStringList> idsInTable(QStringView text, QStringView separators, const QString& name) {
    QStringList ids;
    QSet<QString> seen;
    qsizetype filledRows = 0, filledCells = 0;
    bool hasColumns = false;
    const bool hasQuotes = text.contains(u'"');
    while (!text.isEmpty()) {
        const QString cell = takeCell(text, separators);
        if (!withoutPadding(cell).isEmpty()) {
            filledRows += filledCells++ == 0 ? 1 : 0;
            hasColumns = hasColumns || filledCells > 1;
        }
        if (hasColumns && filledRows > 1)
            return listHasColumns(name);
        for (const QStringView line : QStringView(cell).tokenize(u'\n')) { // A quoted cell can have several.
            const QString id = withoutPadding(line).toString();
            if (id.size() > Expression::kCharactersMax)
                return fail(ErrorCode::Invalid, name,
                            IdListText::tr("an ID can have at most %1 characters; put one ID on each line")
                                .arg(format::count(Expression::kCharactersMax)));
            if (!id.isEmpty() && !seen.contains(id))
                ids.append(*seen.insert(id));
        }
        if (ids.size() > kIdsMax)
            return fail(ErrorCode::Invalid, name,
                        IdListText::tr("a list can have at most %1 IDs").arg(format::count(kIdsMax)));
        if (!text.isEmpty()) {
            filledCells = isLineBreak(text.front()) ? 0 : filledCells;
            text = text.sliced(1);
        }
    }
    if (!hasQuotes && areRowsOfCsv(ids))
        return listHasColumns(name);
    if (ids.size() > 1) {
        const bool hasHeading = isHeading(ids.first());
        if (hasHeading)
            ids.removeFirst();
        ids.removeIf(isPlaceholder);
        if (ids.isEmpty()) // An empty filter would select every message.
            return fail(ErrorCode::Invalid, name, IdListText::tr("it has no IDs"));
        if (!hasHeading && mayBeginWithHeading(ids))
            return fail(ErrorCode::Invalid, name,
                        IdListText::tr("%1 looks like a heading; remove it, or move it to the end if it is an ID")
                            .arg(ids.first()));
    } else if (ids.size() == 1 && !hasQuotes) {
        return idsInTypedLine(ids.first());
    }
    return ids;
}

std::unexpected<Error> listIsTooLarge(const QString& name) {
    return fail(ErrorCode::Invalid, name,
                IdListText::tr("a list can have at most %1").arg(format::bytes(kListBytesMax)));
}

} // namespace

Result<QStringList> idsIn(const QString& text) {
    if (text.size() > kListBytesMax)
        return listIsTooLarge({});
    return idsInTable(text, u"\t", {});
}

Result<QStringList> idsInContent(const QByteArray& content, const QString& name) {
    if (content.size() > kListBytesMax)
        return listIsTooLarge(name);
    const QString text = TRY(decodeFile(content, name));
    auto ids = TRY(idsInTable(text, name.endsWith(u".csv", Qt::CaseInsensitive) ? u"\t,;"_s : u"\t"_s, name));
    if (ids.isEmpty())
        return fail(ErrorCode::Invalid, name, IdListText::tr("it has no IDs"));
    return ids;
}

Result<QStringList> idsInFile(const QString& path) {
    if (path.isEmpty())
        return fail(ErrorCode::Invalid, {}, IdListText::tr("the name of the file of IDs is empty"));
    const bool isInput = path == u"-";
    const QString name = isInput ? IdListText::tr("standard input") : path;
    QFile file(isInput ? QString() : path);
    if (!(isInput ? file.open(stdin, QIODevice::ReadOnly) : file.open(QIODevice::ReadOnly)))
        return fail(ErrorCode::Invalid, name, file.errorString());
    constexpr qint64 kPieceBytes = 1 << 20;
    QByteArray content;
    // A pipe gives only what has arrived so far, and nothing only at its end.
    for (QByteArray piece; content.size() <= kListBytesMax && !(piece = file.read(kPieceBytes)).isEmpty();)
        content += piece;
    if (file.error() != QFile::NoError)
        return fail(ErrorCode::Invalid, name, file.errorString());
    return idsInContent(content, name);
}

Result<QStringList> idsInArgument(const QString& value) {
    return value.contains(u'\n') ? idsInContent(value.toUtf8(), u"--ids"_s) : idsInFile(value);
}

} // namespace models::search
