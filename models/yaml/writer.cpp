#include "models/yaml/writer.h"

#include <QStringList>
#include <algorithm>

namespace models::yaml {
namespace {

using namespace Qt::StringLiterals;

/// YAML requires a "? " before a key of more than 1,024 characters. yaml-cpp counts bytes.
constexpr qsizetype kSimpleKeyBytesMax = 1000;

/// False for whatever is invisible, breaks a line or changes the direction of text.
bool isVisible(char32_t c) {
    if (c < 0x7f)
        return c >= U' ';
    return QChar::isPrint(c) && !QChar::isSpace(c) && QChar::category(c) != QChar::Mark_NonSpacing;
}

/// Only texts that start with a letter, a slash or an underscore qualify, which rules out numbers, times and dates.
bool canBePlain(const QString& text, bool isInFlow) {
    static const QStringList keywords = u"y n yes no on off true false null"_s.split(u' ');
    if (text.isEmpty() || text.endsWith(u' ') || text.endsWith(u':') || text.contains(u": ") ||
        keywords.contains(text, Qt::CaseInsensitive))
        return false;
    const bool isName = text[0] == u'_' && std::ranges::any_of(text, [](QChar c) { return c.isLetter(); });
    if (!text[0].isLetter() && text[0] != u'/' && !isName)
        return false;
    const QStringView punctuation = isInFlow ? QStringView(u" _-./") : QStringView(u" _-./:,=@+*()$;");
    return std::ranges::all_of(text,
                               [punctuation](QChar c) { return c.isLetterOrNumber() || punctuation.contains(c); });
}

QString doubleQuoted(const QString& text) {
    QString out(u'"');
    for (const char32_t c : text.toUcs4()) {
        if (c == U'"' || c == U'\\')
            out.append(u'\\').append(QChar(c));
        else if (c == U'\n')
            out += u"\\n";
        else if (c == U'\t')
            out += u"\\t";
        else if (isVisible(c))
            out += QString::fromUcs4(&c, 1);
        else if (c <= 0xffff)
            out += u"\\u%1"_s.arg(static_cast<uint>(c), 4, 16, QChar(u'0'));
        else
            out += u"\\U%1"_s.arg(static_cast<uint>(c), 8, 16, QChar(u'0'));
    }
    return out + u'"';
}

QString oneLine(const QString& text, bool isInFlow = false) {
    return canBePlain(text, isInFlow) ? text : doubleQuoted(text);
}

/// A block must not depend on white space that editors remove, or that parsers take for indentation.
bool canBeBlock(const QString& text) {
    if (!text.contains(u'\n') || text[0].isSpace() || text.endsWith(u"\n\n") || text.endsWith(u' ') ||
        text.endsWith(u'\t') || text.contains(u" \n") || text.contains(u"\t\n"))
        return false;
    return std::ranges::all_of(text.toUcs4(), [](char32_t c) { return c == U'\n' || c == U'\t' || isVisible(c); });
}

class Writer {
public:
    QString document(const Node& root) {
        comment(root.comment, 0);
        if (isNested(root)) {
            collection(root, 0, false);
        } else {
            m_out += flow(root, false) + u'\n';
        }
        return m_out;
    }

private:
    static bool isNested(const Node& node) {
        const auto isFlat = [](const Node& item) { return item.items.empty() && item.entries.empty(); };
        return !node.entries.empty() ||
               (!node.items.empty() && !(node.isInline && std::ranges::all_of(node.items, isFlat)));
    }

    static QString flow(const Node& node, bool isInFlow) {
        switch (node.type) {
        case Node::Type::Null:
            return u"null"_s;
        case Node::Type::Scalar:
            return node.isPlain ? node.scalar : oneLine(node.scalar, isInFlow);
        case Node::Type::Map:
            return u"{}"_s;
        case Node::Type::List:
            break;
        }
        QStringList items;
        for (const auto& item : node.items)
            items.append(flow(item, true));
        return u'[' + items.join(u", ") + u']';
    }

    void comment(const QString& text, int indent) {
        if (text.isEmpty())
            return;
        for (const auto& line : text.split(u'\n')) {
            m_out += QString(indent, u' ') + (line.isEmpty() ? u"#"_s : u"# "_s);
            for (const char32_t c : line.toUcs4())
                m_out += isVisible(c) ? QString::fromUcs4(&c, 1) : u" "_s;
            m_out += u'\n';
        }
    }

    /// Continues a line that ends with a key's colon or with a dash.
    void value(const Node& node, int indent, bool isItem) {
        if (isNested(node)) {
            const QString& first = node.entries.empty() ? node.items[0].comment : node.entries[0].value.comment;
            const bool sharesLine = isItem && first.isEmpty();
            m_out += sharesLine ? u' ' : u'\n';
            collection(node, indent, sharesLine);
        } else if (node.type == Node::Type::Scalar && !node.isPlain && canBeBlock(node.scalar)) {
            const bool endsLine = node.scalar.endsWith(u'\n');
            m_out += endsLine ? u" |\n"_s : u" |-\n"_s;
            for (const auto& line : node.scalar.chopped(endsLine ? 1 : 0).split(u'\n'))
                m_out += QString(line.isEmpty() ? 0 : indent, u' ') + line + u'\n';
        } else {
            m_out += u' ' + flow(node, false) + u'\n';
        }
    }

    void collection(const Node& node, int indent, bool isIndented) {
        const QString margin(indent, u' ');
        const auto startLine = [&](const Node& child) {
            comment(child.comment, indent);
            if (!std::exchange(isIndented, false))
                m_out += margin;
        };
        for (const auto& item : node.items) {
            startLine(item);
            m_out += u'-';
            value(item, indent + 2, true);
        }
        for (const auto& entry : node.entries) {
            startLine(entry.value);
            const QString key = oneLine(entry.key);
            m_out += key.toUtf8().size() > kSimpleKeyBytesMax ? u"? %1\n%2:"_s.arg(key, margin) : QString(key + u':');
            value(entry.value, indent + 2, false);
        }
    }

    QString m_out;
};

} // namespace

QString write(const Node& document) {
    return Writer().document(document);
}

QString writeAll(const QList<Node>& documents) {
    QStringList texts;
    for (const auto& document : documents)
        texts.append(write(document));
    return texts.join(u"---\n");
}

} // namespace models::yaml
