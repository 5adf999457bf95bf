#include "models/lab/engine_sentences.h"

#include "models/base/language.h"
#include "models/lab/engine_templates.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <map>
#include <vector>

namespace models::lab {

using namespace Qt::StringLiterals;

namespace {

/// Clients choose their names, and a name that repeats a template's words can be split in very many ways.
constexpr int kSentenceAttemptsMax = 1000;
constexpr qsizetype kSentenceLengthMax = 2000;

struct SentencePattern {
    const EngineTemplate* origin = nullptr;
    QStringList literals = {}; ///< Before, between and after the arguments.
    bool isPlural = false;
};

const std::vector<SentencePattern>& sentencePatternsOf(Phrase kind) {
    static const auto all = [] {
        const QRegularExpression argument(uR"(%(?:\d|Ln))"_s), ending(uR"(\((e?s)\))"_s);
        std::map<Phrase, std::vector<SentencePattern>> byKind;
        for (const auto& templates : {faultTemplates(), eventTemplates(), checkupTemplates()}) {
            for (const auto& each : templates) {
                QString source = QString::fromUtf8(each.text.source);
                const bool isPlural = source.contains(u"%Ln");
                if (isPlural) {
                    byKind[each.kind].push_back({&each, QString(source).remove(ending).split(argument), true});
                    source.replace(ending, uR"(\1)"_s);
                }
                byKind[each.kind].push_back({&each, source.split(argument), isPlural});
            }
        }
        return byKind;
    }();
    return all.at(kind);
}

std::optional<QString> localNumberOf(QStringView text) {
    if (!text.front().isDigit() || !text.back().isDigit())
        return {};
    const QLocale locale;
    QString number;
    for (const QChar each : text) {
        if (each == u',')
            number += locale.groupSeparator();
        else if (each == u'.')
            number += locale.decimalPoint();
        else if (each.isDigit())
            number += each;
        else
            return {};
    }
    return number;
}

/// Fills all arguments in one pass, because a name may contain "%2".
QString filledTemplate(const QString& text, const QStringList& arguments) {
    QString filled;
    for (qsizetype i = 0; i < text.size(); ++i) {
        const int number = text[i] == u'%' && i + 1 < text.size() ? text[i + 1].digitValue() : 0;
        if (number >= 1 && number <= arguments.size()) {
            filled += arguments[number - 1];
            ++i;
        } else {
            filled += text[i];
        }
    }
    return filled;
}

class SentenceMatcher {
public:
    std::optional<QString> reword(Phrase kind, QStringView text) {
        if (text.isEmpty() || ++m_attempts > kSentenceAttemptsMax)
            return {};
        const auto keptIf = [text](bool fits) { return fits ? std::optional(text.toString()) : std::nullopt; };
        switch (kind) {
        case Phrase::Name:
            return text.toString();
        case Phrase::Word:
            return keptIf(!text.contains(u' '));
        case Phrase::Code:
            return keptIf(!text.toString().remove(u" = "_s).remove(u": "_s).contains(u' '));
        case Phrase::Number:
            return localNumberOf(text);
        case Phrase::Ordinal:
            return text.size() > 2 ? localNumberOf(text.chopped(2)) : std::nullopt;
        default:
            break;
        }
        for (const auto& pattern : sentencePatternsOf(kind))
            if (auto result = apply(pattern, text))
                return result;
        return {};
    }

private:
    std::optional<QString> apply(const SentencePattern& pattern, QStringView text) {
        const QString &head = pattern.literals.first(), &tail = pattern.literals.last();
        const auto translation = [&pattern](int count) {
            return QCoreApplication::translate("Engine", pattern.origin->text.source, pattern.origin->text.note, count);
        };
        if (pattern.literals.size() == 1)
            return text == head ? std::optional(translation(-1)) : std::nullopt;
        if (text.size() <= head.size() + tail.size() || !text.startsWith(head) || !text.endsWith(tail))
            return {};
        const QStringView middle = text.sliced(head.size()).chopped(tail.size());
        if (pattern.isPlural) {
            bool isNumber = false;
            const int count = middle.toString().remove(u',').toInt(&isNumber);
            return isNumber && count >= 0 ? std::optional(translation(count)) : std::nullopt;
        }
        QStringList arguments(pattern.literals.size() - 1);
        if (!readArguments(pattern, 0, middle, arguments))
            return {};
        // "%1 %2" has nothing to translate, and would get the word order of the same text in another context.
        const bool isBare = head.isEmpty() && tail.isEmpty() &&
                            (arguments.size() == 1 || (arguments.size() == 2 && pattern.literals[1] == u" "));
        return isBare ? arguments.join(u' ') : filledTemplate(translation(-1), arguments);
    }

    /// `text` begins with the argument `index`, and ends with the last one.
    bool readArguments(const SentencePattern& pattern, qsizetype index, QStringView text, QStringList& arguments) {
        const auto read = [&](QStringView part) {
            const auto argument = reword(pattern.origin->arguments.at(static_cast<std::size_t>(index)), part);
            arguments[index] = argument.value_or(QString());
            return argument.has_value();
        };
        if (index + 1 == arguments.size())
            return read(text);
        const QString& next = pattern.literals[index + 1];
        for (auto at = text.indexOf(next); at >= 0 && m_attempts <= kSentenceAttemptsMax;
             at = text.indexOf(next, at + 1))
            if (read(text.first(at)) && readArguments(pattern, index + 1, text.sliced(at + next.size()), arguments))
                return true;
        return false;
    }

    int m_attempts = 0;
};

} // namespace

std::optional<QString> reworded(Phrase kind, const QString& english) {
    if (english.isEmpty() || english.size() > kSentenceLengthMax)
        return {};
    if (kind != Phrase::Conditions)
        return SentenceMatcher().reword(kind, english);
    // Any condition may come first, and then has a capital.
    const QString lower = english.first(1).toLower() + english.sliced(1);
    auto text = SentenceMatcher().reword(kind, lower);
    if (text && !text->isEmpty())
        text->front() = text->front().toUpper();
    return text;
}

QString translated(Phrase kind, const QString& english) {
    return language::isTranslated() ? reworded(kind, english).value_or(english) : english;
}

} // namespace models::lab
