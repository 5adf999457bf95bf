#include "models/sql/sql_tokens.h"

#include <QStringTokenizer>
#include <utility>

namespace models::sql {
namespace {

bool isBlank(QChar c) {
    return c.isSpace() || c == QChar::ByteOrderMark || c == QChar(0x200B); // The last is the space of no width.
}

bool isDecimalDigit(QChar c) {
    return c >= u'0' && c <= u'9';
}

bool continuesWord(QChar c) {
    return c.unicode() < 0x80 ? c.isLetterOrNumber() || c == u'_' || c == u'$' : !isBlank(c);
}

qsizetype endOfWord(QStringView text, qsizetype from) {
    while (from < text.size() && continuesWord(text[from]))
        ++from;
    return from;
}

/// The position after the closing quote, or -1. A doubled quote does not close.
qsizetype endOfQuoted(QStringView text, qsizetype opening) {
    const QChar quote = text[opening] == u'[' ? QChar(u']') : text[opening];
    qsizetype at = text.indexOf(quote, opening + 1);
    while (at >= 0 && quote != u']' && text.sliced(at + 1).startsWith(quote))
        at = text.indexOf(quote, at + 2);
    return at < 0 ? -1 : at + 1;
}

qsizetype endOfNumber(QStringView text) {
    qsizetype end = endOfWord(text, 0);
    if (text.sliced(end).startsWith(u'.'))
        end = endOfWord(text, end + 1);
    const bool hasSignedExponent = !text.startsWith(u"0x", Qt::CaseInsensitive) && text[end - 1].toLower() == u'e' &&
                                   end + 1 < text.size() && (text[end] == u'+' || text[end] == u'-') &&
                                   isDecimalDigit(text[end + 1]);
    return hasSignedExponent ? endOfWord(text, end + 1) : end;
}

/// The kind and the length of the token with which `text` begins.
std::pair<Token::Kind, qsizetype> firstToken(QStringView text) {
    using Kind = Token::Kind;
    const QChar first = text[0], second = text.size() > 1 ? text[1] : QChar();
    if (const bool isBlob = first.toLower() == u'x' && second == u'\'';
        isBlob || QStringView(u"'\"`[").contains(first)) {
        const qsizetype end = endOfQuoted(text, isBlob ? 1 : 0);
        if (end < 0)
            return {Kind::Symbol, text.size()};
        return {isBlob ? Kind::Blob : first == u'\'' ? Kind::Text : Kind::QuotedName, end};
    }
    if (isDecimalDigit(first) || (first == u'.' && isDecimalDigit(second)))
        return {Kind::Number, endOfNumber(text)};
    if (first == u'?' || (QStringView(u":@$").contains(first) && continuesWord(second)))
        return {Kind::Parameter, endOfWord(text, 1)};
    if (continuesWord(first))
        return {Kind::Word, endOfWord(text, 1)};
    for (const QStringView symbol : {u"->>", u"#>>", u"!~*"})
        if (text.startsWith(symbol))
            return {Kind::Symbol, 3};
    for (const QStringView symbol :
         {u"->", u"#>", u"::", u"||", u"<=", u">=", u"<>", u"!=", u"==", u"<<", u">>", u"!~", u"~*", u"@>", u"//"})
        if (text.startsWith(symbol))
            return {Kind::Symbol, 2};
    return {Kind::Symbol, 1};
}

} // namespace

QString Token::content() const {
    if (kind != Kind::Text && kind != Kind::QuotedName)
        return text;
    QString inner = text.sliced(1, text.size() - 2);
    return text[0] == u'[' ? inner : inner.replace(QString(2, text[0]), text.first(1));
}

QList<Token> tokensOf(const QString& sql) {
    QList<Token> tokens;
    for (qsizetype at = 0; at < sql.size();) {
        const QStringView rest = QStringView(sql).sliced(at);
        if (isBlank(rest[0])) {
            ++at;
        } else if (rest.startsWith(u"--") || rest.startsWith(u"/*")) {
            const QStringView closing = rest[0] == u'-' ? QStringView(u"\n") : QStringView(u"*/");
            const qsizetype end = rest.indexOf(closing, 2);
            at += end < 0 ? rest.size() : end + closing.size();
        } else {
            const auto [kind, length] = firstToken(rest);
            tokens.append({kind, rest.first(length).toString(), at});
            at += length;
        }
    }
    return tokens;
}

bool isOneOf(QStringView word, QStringView words) {
    for (const QStringView each : words.tokenize(u' ', Qt::SkipEmptyParts))
        if (each.size() == word.size() && each.compare(word, Qt::CaseInsensitive) == 0)
            return true;
    return false;
}

QString quotedText(QString text) {
    return u'\'' + text.replace(u'\'', QLatin1String("''")) + u'\'';
}

} // namespace models::sql
