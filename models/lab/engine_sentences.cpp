#include "models/lab/engine_sentences.h"

#include "models/base/language.h"
#include "models/base/sentence_pattern.h"
#include "models/lab/engine_templates.h"
#include "models/localcluster/engine_messages.h"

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

struct TemplatePattern {
    const EngineTemplate* origin = nullptr;
    SentencePattern pattern;
    bool isPlural = false;
};

const std::vector<TemplatePattern>& templatePatternsOf(Phrase kind) {
    static const auto all = [] {
        const QRegularExpression ending(uR"(\((e?s)\))"_s);
        std::map<Phrase, std::vector<TemplatePattern>> byKind;
        for (const auto& templates : allEngineTemplates()) {
            for (const auto& each : templates) {
                QString source = QString::fromUtf8(each.text.source);
                const bool isPlural = source.contains(u"%Ln");
                if (isPlural) {
                    byKind[each.kind].push_back({&each, SentencePattern(QString(source).remove(ending)), true});
                    source.replace(ending, uR"(\1)"_s);
                }
                byKind[each.kind].push_back({&each, SentencePattern(source), isPlural});
            }
        }
        return byKind;
    }();
    return all.at(kind);
}

std::optional<QString> localNumberOf(QStringView text) {
    const bool isNegative = text.startsWith(u'-');
    const QStringView digits = text.sliced(isNegative ? 1 : 0);
    if (digits.isEmpty() || !digits.front().isDigit() || !digits.back().isDigit())
        return {};
    const QLocale locale;
    QString number = isNegative ? u"-"_s : QString();
    for (const QChar each : digits) {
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

/// Chinese templates have spaces around their arguments, which only Latin words and numbers need.
QString withoutSpacesInChinese(QString text, const QStringList& arguments) {
    const auto isHan = [](const QString& words, qsizetype at) {
        return at >= 0 && at < words.size() && words[at].script() == QChar::Script_Han;
    };
    for (qsizetype i = 0; i < arguments.size(); ++i) {
        const QString& argument = arguments[i];
        const bool startsHan = isHan(argument, 0), endsHan = isHan(argument, argument.size() - 1);
        const qsizetype at = startsHan || endsHan ? text.indexOf(u"%"_s + QString::number(i + 1)) : -1;
        if (at < 0)
            continue;
        if (endsHan && isHan(text, at + 3) && text[at + 2] == u' ')
            text.remove(at + 2, 1);
        if (startsHan && isHan(text, at - 2) && text[at - 1] == u' ')
            text.remove(at - 1, 1);
    }
    return text;
}

class SentenceMatcher {
public:
    std::optional<QString> reword(Phrase kind, QStringView text) {
        if (text.isEmpty() && kind != Phrase::Typed)
            return {};
        const auto keptIf = [text](bool fits) { return fits ? std::optional(text.toString()) : std::nullopt; };
        switch (kind) {
        case Phrase::Name:
        case Phrase::Typed:
            return text.toString();
        case Phrase::Word:
            return keptIf(!text.contains(u' '));
        case Phrase::Code:
            return keptIf(!text.toString().remove(u" = "_s).remove(u": "_s).contains(u' '));
        case Phrase::Number:
            return localNumberOf(text);
        case Phrase::Ordinal:
            return text.size() > 2 ? localNumberOf(text.chopped(2)) : std::nullopt;
        case Phrase::Reason:
            for (const Phrase known : {Phrase::Refusal, Phrase::Damage})
                if (auto result = reword(known, text))
                    return result;
            return localcluster::translatedMessage(text.toString());
        default:
            break;
        }
        for (const auto& pattern : templatePatternsOf(kind))
            if (auto result = apply(pattern, text))
                return result;
        return {};
    }

private:
    std::optional<QString> apply(const TemplatePattern& candidate, QStringView text) {
        const EngineTemplate& origin = *candidate.origin;
        const auto arguments =
            candidate.pattern.argumentsOf(text, m_attemptsLeft, [this, &candidate](qsizetype index, QStringView part) {
                return reword(candidate.isPlural ? Phrase::Word
                                                 : candidate.origin->arguments.at(static_cast<std::size_t>(index)),
                              part);
            });
        if (!arguments)
            return {};
        const auto translation = [&origin](int count) {
            return QCoreApplication::translate("Engine", origin.text.source, origin.text.note, count);
        };
        if (candidate.isPlural) {
            bool isNumber = false;
            const int count = QString(arguments->first()).remove(u',').toInt(&isNumber);
            return isNumber && count >= 0 ? std::optional(translation(count)) : std::nullopt;
        }
        // "%1 %2" has nothing to translate, and would get the word order of the same text in another context.
        if (const std::string_view source = origin.text.source; source == "%1" || source == "%1 %2")
            return arguments->join(u' ');
        return filledTemplate(withoutSpacesInChinese(translation(-1), *arguments), *arguments);
    }

    int m_attemptsLeft = kSentenceAttemptsMax;
};

} // namespace

std::optional<QString> reworded(Phrase kind, const QString& english) {
    if (english.isEmpty() || english.size() > kSentenceLengthMax)
        return {};
    // Any condition may come first, and then has a capital.
    const bool isConditions = kind == Phrase::Conditions;
    auto text = SentenceMatcher().reword(kind, isConditions ? QString(english.first(1).toLower() + english.sliced(1))
                                                            : english);
    if (!text || text->isEmpty())
        return text;
    // A translation may begin with an argument such as "all clients". Names occur in both texts, and stay as they are.
    const auto beginsWithName = [&] { return english.contains(text->section(QRegularExpression(u"[ ,:;-]"_s), 0, 0)); };
    if (isConditions || (english.front().isUpper() && text->front().isLower() && !beginsWithName()))
        text->front() = text->front().toUpper();
    return text;
}

QString translated(Phrase kind, const QString& english) {
    return language::isTranslated() ? reworded(kind, english).value_or(english) : english;
}

Error translatedError(Error error) {
    error.why = translated(Phrase::Reason, error.why);
    return error;
}

} // namespace models::lab
