#include "models/ksql/statement.h"

#include "models/base/names.h"
#include "models/connect/secret_masking.h"
#include "models/ksql/text.h"

#include <QRegularExpression>

namespace models::ksql {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kScriptCharactersMax = 4 << 20;

bool isQuote(QChar character) {
    return character == u'\'' || character == u'"' || character == u'`';
}

bool isWordCharacter(QChar character) {
    return character.isLetterOrNumber() || character == u'_' || character == u'@';
}

/// A quote inside is written twice. Returns -1 if the text ends first.
qsizetype quotedEnd(const QString& text, qsizetype open) {
    for (qsizetype at = text.indexOf(text[open], open + 1); at >= 0; at = text.indexOf(text[open], at + 2))
        if (at + 1 == text.size() || text[at + 1] != text[open])
            return at + 1;
    return -1;
}

/// Returns where the token, comment or space at `at` ends, or -1 if it is not closed.
qsizetype tokenEnd(const QString& text, qsizetype at) {
    const QStringView rest = QStringView(text).sliced(at);
    if (isQuote(text[at]))
        return quotedEnd(text, at);
    if (rest.startsWith(u"/*")) {
        const qsizetype close = text.indexOf(u"*/", at + 2);
        return close < 0 ? -1 : close + 2;
    }
    qsizetype end = at + 1;
    if (rest.startsWith(u"--")) {
        while (end < text.size() && text[end] != u'\n' && text[end] != u'\r')
            ++end;
    } else if (isWordCharacter(text[at])) {
        while (end < text.size() && isWordCharacter(text[end]))
            ++end;
    }
    return end;
}

bool isSpaceOrComment(const QString& token) {
    return token.front().isSpace() || token.front() == QChar::ByteOrderMark || token.startsWith(u"--") ||
           token.startsWith(u"/*");
}

bool isSecretValue(const QString& name, const QString& token) {
    static const QRegularExpression loginInUrl(u"://[^/@\\s:]*:[^/@\\s]+@|password=|pwd="_s,
                                               QRegularExpression::CaseInsensitiveOption);
    if (!token.startsWith(u'\'') || token.size() <= 2)
        return false;
    // CREATE CONNECTOR carries a connector's settings, so what is a secret there is one here.
    const QString value = unquoted(token);
    return namesSecret(unquoted(name)) || token.contains(loginInUrl) ||
           connect::maskedValue(unquoted(name), value) != value;
}

std::unexpected<Error> invalidAt(const QString& text, qsizetype at, const QString& why) {
    return fail(ErrorCode::Invalid, Text::tr("line %1").arg(QStringView(text).first(at).count(u'\n') + 1), why);
}

/// Replaces each ${name} outside of quoted names. A string keeps references that are not defined, because connectors
/// have placeholders of the same form, and $${name} in a string stands for ${name}. It stops beyond `sizeMax`.
QString withValues(const QString& text, const Session& session, qsizetype sizeMax) {
    static const QRegularExpression reference(u"(\\$?)\\$\\{([A-Za-z_][\\w@]*)\\}"_s);
    QString result;
    qsizetype copied = 0;
    qsizetype token = 0;
    qsizetype end = 0;
    for (auto matches = reference.globalMatch(text); matches.hasNext() && result.size() <= sizeMax;) {
        const auto match = matches.next();
        while (end <= match.capturedStart())
            end = tokenEnd(text, token = end);
        const bool inString = text[token] == u'\'';
        const bool escaped = match.capturedLength(1) > 0;
        const auto value = session.variables.constFind(match.captured(2).toUpper());
        if (isQuote(text[token]) != inString || (escaped ? !inString : value == session.variables.cend()))
            continue;
        result += QStringView(text).sliced(copied, match.capturedStart() - copied);
        result += escaped ? match.captured().sliced(1) : inString ? QString(*value).replace(u'\'', u"''"_s) : *value;
        copied = match.capturedEnd();
    }
    return result + text.sliced(copied);
}

/// The tokens of one statement. Empty if the value of a variable has made it anything else.
QStringList tokensOf(const QString& text) {
    QStringList tokens;
    for (qsizetype at = 0, end = 0; at < text.size(); at = end) {
        end = tokenEnd(text, at);
        if (end < 0)
            return {};
        const QString token = text.sliced(at, end - at);
        if (token.front().isSpace())
            continue;
        if (token == u";" || isSpaceOrComment(token))
            return {};
        tokens.append(isQuote(token.front()) ? token : token.toUpper());
    }
    return tokens;
}

/// Returns false if the statement is not about the session, or not in a form that can be taken for certain.
bool takeIntoSession(const Statement& statement, Session& session) {
    const QStringList& tokens = statement.tokens;
    const bool assigns = tokens.size() == 4 && tokens[2] == u"=" && tokens[3].startsWith(u'\'');
    // The server takes both names, and which one would win is not defined.
    const QString property = unquoted(tokens.value(1)).replace(u"ksql.streams.auto.offset"_s, u"auto.offset"_s);
    if (statement.has("SET") && assigns)
        session.properties.insert(property, unquoted(tokens[3]));
    else if (statement.has("UNSET") && tokens.size() == 2)
        session.properties.remove(property);
    else if (statement.has("DEFINE") && assigns)
        session.variables.insert(tokens[1], unquoted(tokens[3]));
    else if (statement.has("UNDEFINE") && tokens.size() == 2)
        session.variables.remove(tokens[1]);
    else
        return false;
    return true;
}

Statement::Kind kindOf(const Statement& statement) {
    if (statement.has("SELECT"))
        return Statement::Kind::Select;
    for (const char* word : {"SHOW", "LIST", "DESCRIBE", "EXPLAIN", "ASSERT"})
        if (statement.has(word))
            return Statement::Kind::Read;
    return Statement::Kind::Change;
}

/// Why the statement cannot follow `script`. Empty if it can.
QString problemOf(const Statement& statement, const Script& script) {
    if (statement.tokens.isEmpty())
        return Text::tr("outside of quotes, the value of a variable must be a name or a literal");
    if (const qsizetype at = statement.tokens.indexOf(u"$"); at >= 0 && statement.has("{", at + 1))
        return Text::tr("the variable %1 is not defined. Add a DEFINE before it").arg(statement.tokens.value(at + 2));
    if (statement.has("PRINT"))
        return Text::tr("PRINT is not supported. Open the topic in Messages, or use samsa search");
    if (statement.has("RUN SCRIPT"))
        return Text::tr("RUN SCRIPT works only in ksqlDB's own shell. Paste the script (or use --file)");
    if (statement.tokens.contains(kHidden) ||
        (statement.session.properties.values() + statement.session.variables.values()).contains(unquoted(kHidden)))
        return Text::tr("%1 stands for a value that Samsa does not store. Write the value again").arg(kHidden);
    if (!script.isEmpty() && script.last().kind == Statement::Kind::Select)
        return Text::tr("a SELECT must be the last statement, because it may never end");
    return {};
}

} // namespace

bool Statement::has(const char* words, qsizetype at) const {
    const QStringList wanted = QString::fromLatin1(words).split(u' ');
    return at >= 0 && tokens.mid(at, wanted.size()) == wanted;
}

QStringList Statement::secrets() const {
    QStringList found;
    for (qsizetype at = 2; at < tokens.size(); ++at)
        if (tokens[at - 1] == u"=" && isSecretValue(tokens[at - 2], tokens[at]))
            found.append(tokens[at]);
    return found;
}

QString Statement::loggedText() const {
    if (const qsizetype values = tokens.indexOf(u"VALUES"); has("INSERT") && values > 0)
        return u"INSERT INTO %1 VALUES (%2);"_s.arg(tokens.value(2), kHidden);
    return withoutSecrets(written);
}

QString withoutSecrets(const QString& text) {
    QString result;
    QString name;
    QString previous;
    for (qsizetype at = 0, end = 0; at < text.size(); at = end) {
        end = tokenEnd(text, at);
        end = end < 0 ? text.size() : end;
        const QString token = text.sliced(at, end - at);
        result += previous == u"=" && isSecretValue(name, token) ? QString(kHidden) : token;
        if (!isSpaceOrComment(token))
            name = std::exchange(previous, token);
    }
    return result;
}

QString withoutLiterals(const QString& text) {
    QString result;
    bool hides = false;
    for (qsizetype at = 0, end = 0; at < text.size(); at = end) {
        end = tokenEnd(text, at);
        end = end < 0 ? text.size() : end;
        const QString token = text.sliced(at, end - at);
        result += hides && (token.front() == u'\'' || token.front().isDigit()) ? QString(kHidden) : token;
        hides = (hides && token != u";") || token.toUpper() == u"SELECT" || token.toUpper() == u"VALUES";
    }
    return result;
}

Result<Script> parseScript(const QString& text, Session session) {
    if (text.size() > kScriptCharactersMax)
        return fail(ErrorCode::Invalid, Text::tr("the script"), Text::tr("it is longer than 4 million characters"));
    Script script;
    QString written;
    qsizetype begin = 0;
    qsizetype sizeLeft = kScriptCharactersMax;
    for (qsizetype at = 0, end = 0; at <= text.size(); at = end) {
        end = at == text.size() ? at + 1 : tokenEnd(text, at);
        if (end < 0)
            return invalidAt(text, at,
                             isQuote(text[at]) ? Text::tr("the quote %1 is not closed").arg(text[at])
                                               : Text::tr("the comment is not closed"));
        const QString token = at == text.size() ? u";"_s : text.sliced(at, end - at);
        if (written.isEmpty() && (isSpaceOrComment(token) || token == u";"))
            continue;
        if (token != u";") {
            begin = written.isEmpty() ? at : begin;
            // The server gets no comment, because it could end one elsewhere: its "--" takes the next line break along.
            written += isSpaceOrComment(token) && !token.front().isSpace() ? u" "_s : token;
            continue;
        }
        written = written.trimmed();
        const QString sent = withValues(written, session, sizeLeft);
        sizeLeft -= sent.size();
        if (sizeLeft < 0)
            return invalidAt(text, begin, Text::tr("it is longer than 4 million characters"));
        Statement statement{
            .text = sent + u';', .written = std::exchange(written, {}) + u';', .tokens = tokensOf(sent)};
        if (takeIntoSession(statement, session))
            continue;
        statement.session = session;
        if (const QString problem = problemOf(statement, script); !problem.isEmpty())
            return invalidAt(text, begin, problem);
        statement.kind = kindOf(statement);
        script.append(statement);
    }
    if (script.isEmpty())
        return fail(ErrorCode::Invalid, Text::tr("the script"),
                    Text::tr("it has no statement to run. SET and DEFINE apply only to statements that follow them"));
    return script;
}

QString unquoted(const QString& token) {
    if (token.size() < 2 || !isQuote(token.front()))
        return token;
    return token.sliced(1, token.size() - 2).replace(QString(2, token.front()), QString(token.front()));
}

QString quotedName(const QString& name) {
    return u'`' + QString(name).replace(u'`', u"``"_s) + u'`';
}

} // namespace models::ksql
