#include "models/serdes/field_name.h"

#include "models/serdes/json_path.h"

#include <QCoreApplication>
#include <algorithm>
#include <array>

namespace models::serdes {
namespace {

struct FieldNameText {
    Q_DECLARE_TR_FUNCTIONS(FieldName)
};

/// In the order of FieldName::Part.
constexpr std::array<QStringView, 3> kPartNames{u"key", u"value", u"headers"};

bool isNameCharacter(QChar c) {
    return c.isLetterOrNumber() || c == u'_' || c == u'-' || c == u'@' || c == u'$';
}

/// Whether one letter was added, dropped or changed, or two were swapped.
bool differsByOneSlip(QStringView a, QStringView b) {
    const auto dropFirst = [](QStringView& text) { text = text.sliced(1); };
    for (; !a.isEmpty() && !b.isEmpty() && a.front() == b.front(); dropFirst(a))
        dropFirst(b);
    for (; !a.isEmpty() && !b.isEmpty() && a.back() == b.back(); a.chop(1))
        b.chop(1);
    return (a.size() <= 1 && b.size() <= 1) || (a.size() == 2 && b.size() == 2 && a[0] == b[1] && a[1] == b[0]);
}

class FieldNameReader {
public:
    FieldNameReader(QStringView text, qsizetype& at, bool isLoose = false)
        : m_text(text)
        , m_at(at)
        , m_isLoose(isLoose) {}

    std::expected<FieldName, FieldNameProblem> read() {
        const QStringView first = m_isLoose ? looseWord() : word();
        if (first.isEmpty())
            return problem(Problem::ExpectedName);
        const auto part = std::ranges::find(kPartNames, first);
        m_name.isBare = part == kPartNames.end();
        if (m_name.isBare)
            m_name.steps.push_back({.name = first.toString().toStdString()});
        else
            m_name.part = static_cast<FieldName::Part>(part - kPartNames.begin());
        const bool isHeader = m_name.part == FieldName::Part::Headers;
        while (!isHeader || m_name.steps.empty()) {
            const bool isBracket = take(u'[');
            if (!isBracket && !take(u'.'))
                break;
            if (m_name.steps.size() == kPathStepsMax)
                return problem(Problem::TooDeep);
            auto step = TRY(readStep(isBracket));
            if (isBracket && !take(u']'))
                return problem(Problem::ExpectedClosing);
            while (isHeader && !isBracket && step.kind == PathStep::Kind::Field && take(u'.')) {
                skipSpace();
                step.name += '.' + word().toString().toStdString();
            }
            m_name.steps.push_back(std::move(step));
        }
        return m_name;
    }

private:
    using Problem = FieldNameProblem::Kind;

    std::expected<PathStep, FieldNameProblem> readStep(bool isBracket) {
        if (m_isLoose && !isBracket)
            return readLooseMember();
        if (take(u'*'))
            return PathStep{.kind = PathStep::Kind::Any};
        skipSpace();
        const qsizetype begin = m_at;
        if (m_at < m_text.size() && (m_text[m_at] == u'"' || m_text[m_at] == u'\'')) {
            const QuotedText name = readQuoted(m_text, m_at);
            if (!name.isClosed)
                return std::unexpected(FieldNameProblem{Problem::UnclosedText, begin});
            return PathStep{.name = name.text.toStdString()};
        }
        m_at += m_isLoose && m_text.sliced(m_at).startsWith(u"#-") ? 1 : 0;
        PathStep step{.name = word().toString().toStdString()};
        const std::string digits = step.name.substr(m_isLoose && countsFromEnd(step) ? 1 : 0);
        if (digits.empty() || (isBracket && digits.find_first_not_of("0123456789") != std::string::npos))
            return std::unexpected(FieldNameProblem{Problem::ExpectedName, begin});
        if (isBracket) {
            bool fits = false;
            const qint64 index = QByteArrayView(digits).toLongLong(&fits);
            if (m_isLoose && !fits)
                return std::unexpected(FieldNameProblem{Problem::ExpectedName, begin});
            step.kind = PathStep::Kind::Index;
            step.index = static_cast<std::size_t>(fits && index < INT_MAX ? index : INT_MAX);
        }
        return step;
    }
    /// In SQLite's paths, a name in quotes has no escapes.
    std::expected<PathStep, FieldNameProblem> readLooseMember() {
        if (!m_text.sliced(m_at).startsWith(u'"'))
            return PathStep{.name = looseWord().toString().toStdString()};
        const qsizetype end = m_text.indexOf(u'"', m_at + 1);
        if (end < 0)
            return problem(Problem::UnclosedText);
        const qsizetype begin = std::exchange(m_at, end + 1) + 1;
        return PathStep{.name = m_text.sliced(begin, end - begin).toString().toStdString()};
    }
    QStringView looseWord() {
        const qsizetype begin = m_at;
        const QStringView ends = m_name.part == FieldName::Part::Headers ? QStringView() : QStringView(u".[");
        while (m_at < m_text.size() && !ends.contains(m_text[m_at]))
            ++m_at;
        return m_text.sliced(begin, m_at - begin);
    }
    /// Headers have no fields, so a dot belongs to the name.
    QStringView word() {
        const qsizetype begin = m_at;
        while (m_at < m_text.size() && (isNameCharacter(m_text[m_at]) || m_text[m_at].isSurrogate() ||
                                        (m_name.part == FieldName::Part::Headers && m_text[m_at] == u'.')))
            ++m_at;
        return m_text.sliced(begin, m_at - begin);
    }
    void skipSpace() {
        while (m_at < m_text.size() && m_text[m_at].isSpace())
            ++m_at;
    }
    bool take(QChar mark) {
        const qsizetype before = m_at;
        skipSpace();
        const bool isThere = m_at < m_text.size() && m_text[m_at] == mark;
        m_at = isThere ? m_at + 1 : before;
        return isThere;
    }
    [[nodiscard]] std::unexpected<FieldNameProblem> problem(Problem kind) const {
        return std::unexpected(FieldNameProblem{kind, m_at});
    }

    QStringView m_text;
    qsizetype& m_at;
    const bool m_isLoose; ///< See json_path.h.
    FieldName m_name;
};

} // namespace

std::expected<FieldName, FieldNameProblem> readFieldName(QStringView text, qsizetype& at) {
    return FieldNameReader(text, at).read();
}

std::optional<FieldName> parseLooseFieldName(QStringView text) {
    qsizetype at = 0;
    const auto name = FieldNameReader(text, at, true).read();
    if (!name || at != text.size() || std::ranges::count(name->steps, PathStep::Kind::Any, &PathStep::kind) > 0)
        return std::nullopt;
    return *name;
}

std::optional<std::vector<PathStep>> parseJsonPath(QStringView path) {
    const auto name =
        path.startsWith(u'$') ? parseLooseFieldName(toText(FieldName()).append(path.sliced(1))) : std::nullopt;
    return name && !name->isBare ? std::optional(name->steps) : std::nullopt;
}

Result<FieldName> parseFieldName(const QString& text) {
    const QString trimmed = text.trimmed();
    qsizetype at = 0;
    const auto name = readFieldName(trimmed, at);
    if (!name || at != trimmed.size())
        return fail(ErrorCode::Invalid, text,
                    FieldNameText::tr("write a field like customer.email, value.items[*].note, value[\"first name\"], "
                                      "key or headers.trace-id"));
    if (const QString part = misspeltPart(*name); !part.isEmpty())
        return fail(ErrorCode::Invalid, text,
                    FieldNameText::tr("did you mean %1? For a field of the value, write %2").arg(part, toText(*name)));
    constexpr std::array<std::string_view, 5> kProperties{"timestamp", "partition", "offset", "size", "keyHex"};
    if (name->isBare && std::ranges::count(kProperties, name->steps.front().name) > 0)
        return fail(ErrorCode::Invalid, text,
                    FieldNameText::tr("this is a property of the message. For a field of the value, write %1")
                        .arg(toText(*name)));
    return *name;
}

QString misspeltPart(const FieldName& name) {
    const QString first = name.isBare ? QString::fromStdString(name.steps.front().name).toLower() : QString();
    for (const QStringView part : kPartNames)
        if (differsByOneSlip(first, part))
            return part.toString();
    return {};
}

/// Masking rules are stored and compared in this spelling, so it must not change.
QString toText(const FieldName& name) {
    const auto isPlain = [&name](QChar c) {
        return isNameCharacter(c) || (name.part == FieldName::Part::Headers && c == u'.');
    };
    QString text = kPartNames.at(static_cast<std::size_t>(name.part)).toString();
    for (const auto& step : name.steps) {
        QString written = QString::fromStdString(step.name);
        if (step.kind == PathStep::Kind::Any)
            text += u"[*]";
        else if (step.kind == PathStep::Kind::Index)
            text += u'[' + written + u']';
        else if (!written.isEmpty() && std::ranges::all_of(written, isPlain))
            text += u'.' + written;
        else
            text += QStringLiteral("[\"%1\"]")
                        .arg(written.replace(u'\\', QStringLiteral("\\\\")).replace(u'"', QStringLiteral("\\\"")));
    }
    return text;
}

QString memberStep(const QString& name) {
    const bool isPlain =
        !name.isEmpty() && !name[0].isNumber() && name[0] != u'-' && std::ranges::all_of(name, isNameCharacter);
    return isPlain ? QString(u'.' + name) : QString(u'[' + inQuotes(name) + u']');
}

QuotedText readQuoted(QStringView text, qsizetype& at) {
    constexpr QStringView kEscapes = u"nrtbf\"'\\/";
    constexpr QStringView kMeanings = u"\n\r\t\b\f\"'\\/";
    QuotedText read;
    const QChar quote = text[at++];
    while (at < text.size() && text[at] != quote) {
        const QChar c = text[at++];
        if (c != u'\\' || at == text.size()) {
            read.text += c;
            continue;
        }
        const QChar escape = text[at++];
        bool isCode = false;
        const ushort code = escape == u'u' && at + 4 <= text.size() ? text.sliced(at, 4).toUShort(&isCode, 16) : 0;
        const qsizetype known = kEscapes.indexOf(escape);
        if (escape == u'b')
            read.backspaces.prepend(read.text.size());
        read.text += isCode ? QChar(code) : known >= 0 ? kMeanings[known] : escape;
        read.hasBadEscape = read.hasBadEscape || (!isCode && known < 0);
        at += isCode ? 4 : 0;
    }
    read.isClosed = at < text.size();
    at += read.isClosed ? 1 : 0;
    return read;
}

QString inQuotes(const QString& text) {
    QString literal(u'"');
    for (const QChar c : text) {
        if (c == u'"' || c == u'\\')
            literal += u'\\';
        literal += c.isPrint() || c.isSurrogate()
                       ? QString(c)
                       : QStringLiteral("\\u%1").arg(static_cast<int>(c.unicode()), 4, 16, QChar(u'0'));
    }
    return literal + u'"';
}

} // namespace models::serdes
