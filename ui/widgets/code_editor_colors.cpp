// Finds the colors of one line of JSON, Protobuf or SQL. The line need not be valid.
#include "ui/widgets/code_editor_parts.h"

namespace ui::widgets {

namespace {

constexpr int kCommentLookBack = 200;
constexpr qsizetype kColoredLineMax = 4000; ///< Laying out a line takes quadratic time in the number of its colors.

struct Language {
    QStringList keywords;
    QStringList types;
    QStringView lineComment;
    Qt::CaseSensitivity sensitivity;
};

const Language& protobuf() {
    static const Language language{
        QStringLiteral("syntax edition package import public option message enum service rpc returns stream oneof "
                       "map repeated optional required reserved extend extensions to")
            .split(u' '),
        QStringLiteral("double float int32 int64 uint32 uint64 sint32 sint64 fixed32 fixed64 sfixed32 sfixed64 bool "
                       "string bytes")
            .split(u' '),
        u"//", Qt::CaseSensitive};
    return language;
}

const Language& sql() {
    static const Language language{
        QStringLiteral(
            "all alter and as asc between by case cast changes collate connector create cross define delete "
            "desc describe distinct drop else emit end escape except exists explain extended false filter "
            "final from full glob group having hopping if in inner insert intersect into is join key left "
            "like limit list not null nulls on or order outer over partition pause primary queries recursive "
            "regexp replace resume right select session set show stream streams table tables terminate then "
            "topic true tumbling union using values when where window with within")
            .split(u' '),
        QStringLiteral("array bigint boolean bytes date decimal double int integer map string struct time timestamp "
                       "varchar")
            .split(u' '),
        u"--", Qt::CaseInsensitive};
    return language;
}

class LineColors {
public:
    LineColors(const QString& line, bool marksPlaceholders, const theme::Theme& theme)
        : m_line(QStringView(line).left(kColoredLineMax))
        , m_marksPlaceholders(marksPlaceholders)
        , m_theme(theme) {}

    void readJson() {
        for (qsizetype at = 0; at < m_line.size();) {
            qsizetype end = placeholderEnd(at);
            if (end > at) {
                at = end;
                continue;
            }
            if (m_line[at] == u'"') {
                end = stringEnd(at);
                add(at, end, m_line.mid(end).trimmed().startsWith(u':') ? m_theme.info : m_theme.good);
            } else if (end = wordEnd(at); end > at) {
                const auto word = m_line.mid(at, end - at);
                if (word == u"null")
                    add(at, end, m_theme.ink3);
                else if (isNumber(word) || word == u"true" || word == u"false")
                    add(at, end, m_theme.warn);
            }
            at = std::max(end, at + 1);
        }
    }

    void readCode(const Language& language, bool inComment) {
        for (qsizetype at = 0; at < m_line.size();) {
            const auto rest = m_line.mid(at);
            qsizetype end = 0;
            if (inComment || rest.startsWith(u"/*")) {
                const qsizetype close = m_line.indexOf(u"*/", inComment ? at : at + 2);
                end = close < 0 ? m_line.size() : close + 2;
                inComment = false;
                add(at, end, m_theme.ink3);
            } else if (rest.startsWith(language.lineComment)) {
                end = m_line.size();
                add(at, end, m_theme.ink3);
            } else if (rest.front() == u'"' || rest.front() == u'\'') {
                end = stringEnd(at);
                add(at, end, m_theme.good);
            } else if (end = wordEnd(at); end > at) {
                const auto word = m_line.mid(at, end - at);
                if (language.keywords.contains(word, language.sensitivity))
                    add(at, end, m_theme.info);
                else if (language.types.contains(word, language.sensitivity))
                    add(at, end, m_theme.accent);
                else if (isNumber(word))
                    add(at, end, m_theme.warn);
            }
            at = std::max(end, at + 1);
        }
    }

    void markPlaceholders() {
        for (qsizetype at = 0; at < m_line.size();) {
            const qsizetype end = placeholderEnd(at);
            if (end > at) {
                add(at, end, m_theme.ink);
                m_ranges.last().format.setBackground(m_theme.placeholderBg);
            }
            at = std::max(end, at + (m_line.mid(at).startsWith(u"{{{{") ? 4 : 1)); // Four braces mean two.
        }
    }

    [[nodiscard]] const QList<QTextLayout::FormatRange>& ranges() const { return m_ranges; }

private:
    static bool isNumber(QStringView word) { return word.front().isDigit() || word.front() == u'-'; }

    /// Returns `at` if no placeholder begins there.
    [[nodiscard]] qsizetype placeholderEnd(qsizetype at) const {
        if (!m_marksPlaceholders || !m_line.mid(at).startsWith(u"{{") || m_line.mid(at).startsWith(u"{{{"))
            return at;
        int depth = 0; // A placeholder may contain pairs of braces.
        for (qsizetype end = at + 2; end < m_line.size(); ++end) {
            if (depth == 0 && m_line.mid(end).startsWith(u"}}"))
                return end + 2;
            if (m_line[end] == u'{')
                ++depth;
            else if (m_line[end] == u'}' && depth > 0)
                --depth;
        }
        return at;
    }

    [[nodiscard]] qsizetype stringEnd(qsizetype open) const {
        for (qsizetype at = open + 1; at < m_line.size();) {
            if (m_line[at] == m_line[open])
                return at + 1;
            at = std::max(placeholderEnd(at), at + (m_line[at] == u'\\' ? 2 : 1));
        }
        return m_line.size();
    }

    [[nodiscard]] qsizetype wordEnd(qsizetype at) const {
        while (at < m_line.size() && (m_line[at].isLetterOrNumber() || QStringView(u"_.+-").contains(m_line[at])))
            ++at;
        return at;
    }

    void add(qsizetype from, qsizetype end, const QColor& color) {
        QTextCharFormat format;
        format.setForeground(color);
        m_ranges.append({static_cast<int>(from), static_cast<int>(end - from), format});
    }

    QStringView m_line;
    bool m_marksPlaceholders;
    const theme::Theme& m_theme;
    QList<QTextLayout::FormatRange> m_ranges;
};

} // namespace

QList<QTextLayout::FormatRange> colorsOfLine(const QString& line, Syntax syntax, bool marksPlaceholders, bool inComment,
                                             const theme::Theme& theme) {
    LineColors colors(line, marksPlaceholders, theme);
    if (syntax == Syntax::Json)
        colors.readJson();
    else if (syntax != Syntax::Plain)
        colors.readCode(syntax == Syntax::Sql ? sql() : protobuf(), inComment);
    colors.markPlaceholders();
    return colors.ranges();
}

bool beginsInComment(const QTextBlock& line) {
    QTextBlock block = line.previous();
    for (int count = 0; count < kCommentLookBack && block.isValid(); ++count, block = block.previous()) {
        const QString text = block.text();
        const qsizetype open = text.lastIndexOf(u"/*"), close = text.lastIndexOf(u"*/");
        if (open > close && !QStringView(text).left(open).contains(u"//"))
            return true;
        if (close >= 0)
            return false;
    }
    return false;
}

} // namespace ui::widgets
