#include "models/base/sentence_pattern.h"

#include <algorithm>

namespace models {
namespace {

constexpr int kTableAttemptsMax = 200;

/// Returns the digit of a placeholder such as %2 at `at`, or 0.
int placeholderAt(const QString& text, qsizetype at) {
    const bool isPlaceholder = text[at] == u'%' && at + 1 < text.size() && text[at + 1] >= u'1' && text[at + 1] <= u'9';
    return isPlaceholder ? text[at + 1].digitValue() : 0;
}

/// A template that begins with an argument would also take the beginning of an outer sentence, so it ranks last.
std::pair<bool, qsizetype> specificityOf(const SentencePattern& pattern) {
    qsizetype length = 0;
    for (const QString& literal : pattern.literals())
        length += literal.size();
    return {!pattern.literals().first().isEmpty(), length};
}

} // namespace

SentencePattern::SentencePattern(const QString& text)
    : m_literals{QString()} {
    const QString numbered = QString(text).replace(QStringLiteral("%Ln"), QStringLiteral("%1"));
    for (qsizetype i = 0; i < numbered.size(); ++i) {
        if (const qsizetype number = placeholderAt(numbered, i); number > 0) {
            m_indexes.append(number - 1);
            m_argumentCount = std::max(m_argumentCount, number);
            m_literals.append(QString());
            ++i;
        } else {
            m_literals.last() += numbered[i];
        }
    }
}

std::optional<QStringList> SentencePattern::argumentsOf(QStringView text, int& attemptsLeft,
                                                        const ReadArgument& read) const {
    const QString &head = m_literals.first(), &tail = m_literals.last();
    if (m_indexes.isEmpty())
        return text == head ? std::optional(QStringList()) : std::nullopt;
    if (!text.startsWith(head) || !text.endsWith(tail) || !occursIn(text))
        return {};
    QStringList arguments(m_argumentCount);
    if (!readArguments(0, text.sliced(head.size()).chopped(tail.size()), attemptsLeft, read, arguments))
        return {};
    return arguments;
}

bool SentencePattern::occursIn(QStringView text) const {
    for (const QString& literal : m_literals) {
        const qsizetype at = literal.isEmpty() ? 0 : text.indexOf(literal);
        if (at < 0)
            return false;
        text = text.sliced(at + literal.size());
    }
    return true;
}

/// `text` begins with the argument at `position` in the template, and ends with the last one.
bool SentencePattern::readArguments(qsizetype position, QStringView text, int& attemptsLeft, const ReadArgument& read,
                                    QStringList& arguments) const {
    const auto accepts = [&](QStringView part) {
        const qsizetype index = m_indexes[position];
        const auto argument = --attemptsLeft >= 0 ? read(index, part) : std::nullopt;
        arguments[index] = argument.value_or(QString());
        return argument.has_value();
    };
    if (position + 1 == m_indexes.size())
        return accepts(text);
    const QString& next = m_literals[position + 1];
    for (auto at = text.indexOf(next); at >= 0 && attemptsLeft > 0; at = text.indexOf(next, at + 1))
        if (accepts(text.first(at)) &&
            readArguments(position + 1, text.sliced(at + next.size()), attemptsLeft, read, arguments))
            return true;
    return false;
}

QString filledTemplate(const QString& text, const QStringList& arguments) {
    QString filled;
    for (qsizetype i = 0; i < text.size(); ++i) {
        if (const int number = placeholderAt(text, i); number >= 1 && number <= arguments.size()) {
            filled += arguments[number - 1];
            ++i;
        } else {
            filled += text[i];
        }
    }
    return filled;
}

void SentenceTable::add(const QString& pattern, const char* source, std::string_view nested) {
    Entry entry{SentencePattern(pattern), source, nested};
    const auto rank = specificityOf(entry.pattern);
    const auto after = std::find_if(m_entries.begin(), m_entries.end(),
                                    [&rank](const Entry& each) { return specificityOf(each.pattern) < rank; });
    m_entries.insert(after, std::move(entry));
}

QString SentenceTable::reworded(QStringView text, Wording wording) const {
    int attemptsLeft = kTableAttemptsMax;
    return reworded(text, wording, attemptsLeft);
}

QString SentenceTable::reworded(QStringView text, Wording wording, int& attemptsLeft) const {
    for (const Entry& entry : m_entries) {
        auto arguments =
            entry.pattern.argumentsOf(text, attemptsLeft, [](qsizetype, QStringView part) { return part.toString(); });
        if (!arguments)
            continue;
        for (qsizetype i = 0; i < arguments->size(); ++i)
            if (entry.nested.contains(static_cast<char>('1' + i)))
                (*arguments)[i] = reworded(arguments->at(i), wording, attemptsLeft);
        return filledTemplate(wording(entry.source), *arguments);
    }
    return text.toString();
}

} // namespace models
