#include "models/manual/page_text.h"

#include <QRegularExpression>
#include <numeric>

namespace models::manual {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kListIndent = 3;
constexpr qsizetype kCodeIndent = 4;
constexpr qsizetype kColumnGap = 2;
/// It holds the words of a link's command together until the lines have been broken.
constexpr QChar kGlue = QChar::Nbsp;

QStringList brokenLines(const QString& text, qsizetype width) {
    QStringList lines;
    for (const QString& word : text.split(u' ', Qt::SkipEmptyParts)) {
        if (lines.isEmpty() || lines.last().size() + 1 + word.size() > width)
            lines.append(word);
        else
            lines.last() += u' ' + word;
    }
    return lines;
}

qsizetype longestOf(const QStringList& texts) {
    qsizetype longest = 0;
    for (const QString& text : texts)
        longest = std::max(longest, text.size());
    return longest;
}

/// Narrows the widest columns until the table fits, or until each is as narrow as its longest word.
QList<qsizetype> columnWidths(const QList<QStringList>& rows, qsizetype room) {
    const qsizetype count = rows.first().size();
    QList<qsizetype> widths(count, 0);
    QList<qsizetype> least(count, 0);
    for (const QStringList& row : rows) {
        for (qsizetype column = 0; column < count; ++column) {
            widths[column] = std::max(widths[column], row[column].size());
            least[column] = std::max(least[column], longestOf(row[column].split(u' ')));
        }
    }
    const qsizetype gaps = kColumnGap * (count - 1);
    for (qsizetype excess = std::accumulate(widths.cbegin(), widths.cend(), gaps) - room; excess > 0; --excess) {
        qsizetype widest = -1;
        for (qsizetype column = 0; column < count; ++column)
            if (widths[column] > least[column] && (widest < 0 || widths[column] > widths[widest]))
                widest = column;
        if (widest < 0)
            break;
        --widths[widest];
    }
    return widths;
}

QStringList rowLines(const QStringList& cells, const QList<qsizetype>& widths) {
    QStringList lines;
    qsizetype start = 0;
    for (qsizetype column = 0; column < cells.size(); ++column) {
        const QStringList cell = brokenLines(cells[column], widths[column]);
        lines.resize(std::max(lines.size(), cell.size()));
        for (qsizetype line = 0; line < cell.size(); ++line)
            lines[line] = lines[line].leftJustified(start) + cell[line];
        start += widths[column] + kColumnGap;
    }
    return lines;
}

class TextWriter {
public:
    TextWriter(const Page& page, const TextLayout& layout)
        : m_page(page)
        , m_layout(layout) {}

    [[nodiscard]] QStringList linesOf(const Block& block) const {
        const qsizetype indent = kListIndent * block.level;
        const qsizetype room = m_layout.width - indent;
        switch (block.kind) {
        case Block::Kind::Heading:
            return headingLines(block);
        case Block::Kind::Paragraph:
        case Block::Kind::Note:
            return indented(brokenLines(textOf(block.text), room), indent);
        case Block::Kind::Item: {
            QStringList lines = indented(brokenLines(textOf(block.text), room), indent);
            if (!lines.isEmpty())
                lines.first().replace(indent - kListIndent, kListIndent - 1, block.marker.rightJustified(2));
            return lines;
        }
        case Block::Kind::Code:
            return indented(fitCommandHelp(plainText(block.text), room - kCodeIndent).split(u'\n'),
                            indent + kCodeIndent);
        case Block::Kind::Table:
            return indented(tableLines(block, room), indent);
        case Block::Kind::Picture:
            break;
        }
        return {};
    }

private:
    static QStringList indented(QStringList lines, qsizetype indent) {
        for (QString& line : lines)
            if (!line.isEmpty())
                line.prepend(QString(indent, u' '));
        return lines;
    }

    static QStringList headingLines(const Block& block) {
        const QString text = plainText(block.text);
        const QChar rule = u"=-."_s[std::min(block.level, 3) - 1];
        return {text, QString(text.size(), rule)};
    }

    [[nodiscard]] QStringList tableLines(const Block& table, qsizetype room) const {
        QList<QStringList> rows;
        for (const auto& row : table.rows) {
            rows.emplace_back();
            for (const RichText& cell : row)
                rows.last().append(textOf(cell));
        }
        const QList<qsizetype> widths = columnWidths(rows, room);
        QStringList rules;
        for (const qsizetype width : widths)
            rules.append(QString(width, u'-'));
        rows.insert(1, rules);
        QStringList lines;
        for (const QStringList& row : std::as_const(rows))
            lines += rowLines(row, widths);
        return lines;
    }

    [[nodiscard]] QString textOf(const RichText& spans) const {
        QString text;
        for (qsizetype at = 0; at < spans.size(); ++at) {
            const Span& span = spans[at];
            text += span.isCode ? u"`%1`"_s.arg(span.text) : span.text;
            const bool endsLink = !span.link.isEmpty() && (at + 1 == spans.size() || spans[at + 1].link != span.link);
            if (endsLink)
                text += directionsTo(span);
        }
        return text;
    }

    [[nodiscard]] QString directionsTo(const Span& span) const {
        if (isWebLink(span.link))
            return u" (%1)"_s.arg(span.link);
        const auto target = targetOf(span.link, m_page.name);
        return target ? u" (%1)"_s.arg(m_layout.commandFor(*target).replace(u' ', kGlue)) : QString();
    }

    const Page& m_page;
    const TextLayout& m_layout;
};

} // namespace

QString fitCommandHelp(const QString& example, qsizetype width) {
    // An option's text begins in column 30 and can continue in that column on the next lines.
    constexpr qsizetype kTextColumn = 30;
    constexpr qsizetype kTextWidthMin = 24;
    static const QRegularExpression option(uR"((?m)^(  .{26}  )(\S.*(?:\n {30}\S.*)*))"_s);
    const qsizetype usage = example.indexOf(u"Usage: samsa ");
    if (usage < 0 || longestOf(example.split(u'\n')) <= width || width < kTextColumn + kTextWidthMin)
        return example;
    QString text;
    for (const QString& line : brokenLines(example.first(usage).simplified(), width))
        text += line + u'\n';
    qsizetype copied = usage;
    for (const auto& match : option.globalMatch(example, usage)) {
        text += example.sliced(copied, match.capturedEnd(1) - copied);
        text +=
            brokenLines(match.captured(2).simplified(), width - kTextColumn).join(u'\n' + QString(kTextColumn, u' '));
        copied = match.capturedEnd();
    }
    return text + example.sliced(copied);
}

QString pageText(const Page& page, const QList<Block>& blocks, const TextLayout& layout) {
    const TextWriter writer(page, layout);
    QStringList lines;
    Block::Kind before = Block::Kind::Heading;
    for (const Block& block : blocks) {
        const QStringList more = writer.linesOf(block);
        const bool continuesList = block.kind == Block::Kind::Item && before == Block::Kind::Item;
        const bool continuesEntry = block.kind == Block::Kind::Note || before == Block::Kind::Note;
        if (!lines.isEmpty() && !more.isEmpty() && !continuesList && !continuesEntry)
            lines.append(QString());
        lines += more;
        before = block.kind;
    }
    return lines.join(u'\n').replace(kGlue, u' ') + u'\n';
}

} // namespace models::manual
