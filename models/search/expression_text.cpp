#include "models/search/expression.h"

#include "models/base/format.h"

#include <QCoreApplication>

namespace models::search {
namespace {
class ExpressionText {
    Q_DECLARE_TR_FUNCTIONS(ExpressionText)
public:
    static QString of(const ExpressionProblem& problem) {
        using Kind = ExpressionProblem::Kind;
        const QString word = problem.detail.left(problem.kind == Kind::BadTime ? 200 : 80);
        switch (problem.kind) {
        case Kind::Empty: return tr("a condition is missing, for example value.amount > 990");
        case Kind::TooLong:
            return tr("a condition can have at most %1 characters").arg(Expression::kCharactersMax);
        case Kind::TooDeep:
            return tr("brackets or fields are nested more than %1 levels deep").arg(Expression::kDepthMax);
        case Kind::TooManyTerms: return tr("more than %1 terms").arg(Expression::kTermsMax);
        case Kind::UnknownCharacter:
            return tr("unexpected '%1'").arg(word);
        case Kind::UnclosedText:
            return tr("the string has no closing quote");
        case Kind::BadEscape:
            return tr("unknown escape sequence; write a backslash as \\\\");
        case Kind::BadNumber: return tr("'%1' is not a number").arg(word);
        case Kind::ExpectedOperand:
            return word.isEmpty() ? tr("expected a field or a value at the end")
                                  : tr("expected a field or a value before '%1'").arg(word);
        case Kind::ExpectedOperator: return tr("an operator is missing before '%1', for example && or ==").arg(word);
        case Kind::ExpectedName: return tr("a name is missing after the dot or bracket");
        case Kind::ExpectedClosing: return tr("'%1' is missing").arg(word);
        case Kind::ExpectedText:
            return tr("expected a string in quotes");
        case Kind::ExpectedLiteral:
            return tr("expected a list of values, for example [1, 2]");
        case Kind::UnknownName:
            return tr("did you mean %1? If you mean a field of the value, start its name with \"value.\"").arg(word);
        case Kind::UnquotedText:
            return tr("write \"%1\" for a string, or value.%1 for a field").arg(word);
        case Kind::NoSuchField: return tr("%1 has no fields").arg(word);
        case Kind::HeadersNeedName: return tr("headers needs a name, for example headers.source");
        case Kind::BadRegex:
            return tr("invalid regular expression: %1").arg(word);
        case Kind::BadTime:
            return tr("this is not a time. %1").arg(word);
        case Kind::NeverTrue:
            return tr("this can never be true: the two sides have different types");
        }
        return {};
    }
    static QString mistakeIn(const Evaluator::SkipCounts& aside) {
        for (const auto& [name, isSeen] : aside.bareNames)
            if (!isSeen)
                return tr("None of the messages that were read has the field %1. Check its spelling. If it may be "
                          "missing from all of them, write value.%1.")
                    .arg(QString::fromStdString(name).left(80));
        if (aside.notATime.empty())
            return {};
        return tr("\"%1\" is compared with a time, but is not one. Write a time like \"2026-11-26 14:00\".")
            .arg(QString::fromStdString(aside.notATime).left(80));
    }
    static QString of(const Evaluator::SkipCounts& aside, std::int64_t matched) {
        QStringList sentences;
        if (const QString mistake = mistakeIn(aside); !mistake.isEmpty())
            sentences << mistake;
        if (matched > 0 && !aside.unordered.empty())
            sentences << tr("In some messages, %1 is a string that could not be compared with a number.")
                             .arg(QString::fromStdString(aside.unordered).left(80));
        if (matched == 0 && !aside.otherKind.empty()) {
            const QString place = QString::fromStdString(aside.otherKind).left(80);
            sentences << (aside.isNumber ? tr("%1 is a number: compare it with a number, without quotes.")
                                         : tr("%1 is a string: compare it with a string in quotes."))
                             .arg(place);
        }
        if (aside.unknown > 0) {
            const QString field = QString::fromStdString(aside.missing).left(80);
            sentences << (aside.unknown == 1
                              ? tr("1 message was left out only because %1 is missing or null.").arg(field)
                              : tr("%1 messages were left out only because a field such as %2 is missing or null.")
                                    .arg(format::count(aside.unknown), field))
                      << tr("To include such messages, add \"|| %1 == null\" to the comparison.").arg(field);
        }
        if (aside.withoutFields > 0)
            sentences << (aside.withoutFields == 1
                              ? tr("1 value could not be read: it is not JSON, so it has no fields to compare.")
                              : tr("%1 values could not be read: they are not JSON, so they have no fields to compare.")
                                    .arg(format::count(aside.withoutFields)));
        if (aside.hasCutLists)
            sentences << tr("Only the first 10,000 elements of a list were compared with the other field, so "
                            "the result may be wrong for that message.");
        return sentences.join(u' ');
    }
};
} // namespace

QString Evaluator::SkipCounts::mistake() const {
    return ExpressionText::mistakeIn(*this);
}
QString toText(const Evaluator::SkipCounts& aside, std::int64_t matched) {
    return ExpressionText::of(aside, matched);
}
QString toText(const ExpressionProblem& problem) { return ExpressionText::of(problem); }

} // namespace models::search
