#include "models/manual/markdown.h"

#include <QRegularExpression>

namespace models::manual {

using namespace Qt::StringLiterals;

namespace {

qsizetype runLength(QStringView text, qsizetype at) {
    qsizetype end = at;
    while (end < text.size() && text[end] == text[at])
        ++end;
    return end - at;
}

/// Turns the text of one block into spans.
class SpanReader {
public:
    explicit SpanReader(const QString& text)
        : m_text(text) {}

    RichText read() {
        while (m_at < m_text.size())
            if (!readEscape() && !readCode() && !readLinkEdge() && !readEmphasisEdge())
                m_span.text += m_text[m_at++];
        endSpan();
        return m_spans;
    }

private:
    void endSpan() {
        if (!m_span.text.isEmpty())
            m_spans.append(m_span);
        m_span.text.clear();
    }

    bool readEscape() {
        const bool hasNext = m_at + 1 < m_text.size();
        if (m_text[m_at] != u'\\' || !hasNext || !(m_text[m_at + 1].isPunct() || m_text[m_at + 1].isSymbol()))
            return false;
        m_span.text += m_text[m_at + 1];
        m_at += 2;
        return true;
    }

    bool readCode() {
        if (m_text[m_at] != u'`')
            return false;
        const qsizetype ticks = runLength(m_text, m_at);
        const qsizetype end = m_text.indexOf(QString(ticks, u'`'), m_at + ticks);
        if (end < 0)
            return false;
        endSpan();
        Span code = m_span;
        code.text = m_text.sliced(m_at + ticks, end - m_at - ticks);
        if (ticks > 1)
            code.text = code.text.trimmed();
        code.isCode = true;
        m_spans.append(code);
        m_at = end + ticks;
        return true;
    }

    bool readLinkEdge() {
        static const QRegularExpression link(uR"(\[((?:`[^`]*`|[^\]\[`])+)\]\(([^) ]+)\))"_s);
        if (m_at == m_linkTextEnd) {
            endSpan();
            m_at += m_span.link.size() + "]()"_L1.size();
            m_span.link.clear();
            return true;
        }
        if (m_text[m_at] != u'[')
            return false;
        const auto match =
            link.match(m_text, m_at, QRegularExpression::NormalMatch, QRegularExpression::AnchorAtOffsetMatchOption);
        if (!match.hasMatch())
            return false;
        endSpan();
        m_span.link = match.captured(2);
        m_linkTextEnd = match.capturedEnd(1);
        ++m_at;
        return true;
    }

    bool readEmphasisEdge() {
        if (m_text[m_at] != u'*')
            return false;
        const qsizetype stars = std::min<qsizetype>(runLength(m_text, m_at), 2);
        bool& isOn = stars == 2 ? m_span.isStrong : m_span.isEmphasized;
        if (isOn ? m_text[m_at - 1].isSpace() : !opensEmphasis(stars))
            return false;
        endSpan();
        isOn = !isOn;
        m_at += stars;
        return true;
    }

    [[nodiscard]] bool opensEmphasis(qsizetype stars) const {
        const qsizetype first = m_at + stars;
        const bool followsWord = m_at > 0 && m_text[m_at - 1].isLetterOrNumber();
        return !followsWord && m_text.indexOf(QString(stars, u'*'), first + 1) > 0 && !m_text[first].isSpace();
    }

    QString m_text;
    qsizetype m_at = 0;
    qsizetype m_linkTextEnd = -1;
    Span m_span;
    RichText m_spans;
};

RichText spansOf(const QString& text) {
    return SpanReader(text).read();
}

QList<RichText> cellsOf(const QString& row) {
    static const QRegularExpression border(uR"((?<!\\)\|)"_s);
    QStringList texts = row.split(border).sliced(1);
    if (texts.last().isEmpty())
        texts.removeLast();
    QList<RichText> cells;
    for (QString& text : texts)
        cells.append(spansOf(text.replace(u"\\|"_s, u"|"_s).trimmed()));
    return cells;
}

/// Turns lines into blocks.
class BlockReader {
public:
    explicit BlockReader(const QString& markdown)
        : m_lines(QString(markdown).remove(u'\r').split(u'\n')) {}

    QList<Block> read() {
        while (m_next < m_lines.size())
            readLine(m_lines[m_next++]);
        endText();
        return m_blocks;
    }

private:
    using Kind = Block::Kind;

    void readLine(const QString& whole) {
        static const QRegularExpression heading(uR"(^(#{1,6}) +(.*))"_s);
        static const QRegularExpression item(uR"(^([-*]|\d+\.) +(.*))"_s);
        static const QRegularExpression picture(uR"(^!\[(.*)\]\(([^) ]+)\)$)"_s);
        const QString line = whole.trimmed();
        if (line.isEmpty())
            return endText();
        const qsizetype indent = whole.indexOf(line.front());
        if (line.startsWith(u"```")) {
            begin(Kind::Code, indent).text = {{readCode(indent)}};
        } else if (line.startsWith(u'|')) {
            begin(Kind::Table, indent).rows = readRows(line);
        } else if (const auto title = heading.match(line); title.hasMatch()) {
            Block& block = begin(Kind::Heading, indent);
            block.level = static_cast<int>(title.capturedLength(1));
            block.text = spansOf(title.captured(2));
        } else if (const auto shown = picture.match(line); shown.hasMatch()) {
            Block& block = begin(Kind::Picture, indent);
            block.text = spansOf(shown.captured(1));
            block.file = shown.captured(2);
        } else if (const auto entry = item.match(line); entry.hasMatch() && mayBeginItem(entry.captured(1))) {
            Block& block = begin(Kind::Item, indent);
            ++block.level;
            block.marker = line.front().isDigit() ? entry.captured(1) : u"-"_s;
            m_itemIndents.append(indent + entry.capturedStart(2));
            m_text.append(entry.captured(2));
        } else {
            if (m_text.isEmpty())
                begin(Kind::Paragraph, indent);
            m_text.append(line);
        }
    }

    /// A line of a paragraph can begin with a number that ends a sentence.
    [[nodiscard]] bool mayBeginItem(const QString& marker) const {
        return m_text.isEmpty() || !m_itemIndents.isEmpty() || !marker.front().isDigit() || marker == u"1.";
    }

    Block& begin(Kind kind, qsizetype indent) {
        endText();
        while (!m_itemIndents.isEmpty() && indent < m_itemIndents.last())
            m_itemIndents.removeLast();
        return m_blocks.emplace_back(Block{.kind = kind, .level = static_cast<int>(m_itemIndents.size())});
    }

    void endText() {
        if (!m_text.isEmpty())
            m_blocks.last().text = spansOf(m_text.join(u' '));
        m_text.clear();
    }

    QString readCode(qsizetype indent) {
        QStringList code;
        for (; m_next < m_lines.size() && m_lines[m_next].trimmed() != u"```"; ++m_next)
            code.append(m_lines[m_next].mid(indent));
        ++m_next;
        return code.join(u'\n');
    }

    QList<QList<RichText>> readRows(const QString& head) {
        QList<QList<RichText>> rows{cellsOf(head)};
        ++m_next; // The line beneath the head has only dashes.
        for (; m_next < m_lines.size() && m_lines[m_next].trimmed().startsWith(u'|'); ++m_next) {
            rows.append(cellsOf(m_lines[m_next].trimmed()));
            rows.last().resize(rows.first().size());
        }
        return rows;
    }

    QStringList m_lines;
    qsizetype m_next = 0;
    QList<Block> m_blocks;
    QStringList m_text;             ///< The lines of the last paragraph or item, until it ends.
    QList<qsizetype> m_itemIndents; ///< The column at which the text of each surrounding item begins.
};

} // namespace

QList<Block> parseMarkdown(const QString& markdown) {
    return BlockReader(markdown).read();
}

QString plainText(const RichText& text) {
    QString plain;
    for (const Span& span : text)
        plain += span.text;
    return plain;
}

QString plainText(const Block& block) {
    QString plain = plainText(block.text);
    for (const auto& row : block.rows)
        for (const RichText& cell : row)
            plain += plainText(cell) + u' ';
    return plain;
}

QString anchorOf(const QString& heading) {
    QString anchor;
    for (const QChar character : heading.toLower()) {
        if (character == u' ')
            anchor += u'-';
        else if (character.isLetterOrNumber() || character == u'-' || character == u'_')
            anchor += character;
    }
    return anchor;
}

} // namespace models::manual
