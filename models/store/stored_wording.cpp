#include "models/store/stored_wording.h"

#include "models/base/format.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QTranslator>
#include <algorithm>

namespace models {
namespace {

using namespace Qt::StringLiterals;

/// A name that repeats a template's words can be split in very many ways.
constexpr int kStoredAttemptsMax = 300;
constexpr qsizetype kStoredLengthMax = 1000;

const QRegularExpression& storedArgument() {
    static const QRegularExpression argument(u"%(?:([1-9])|L?n)"_s);
    return argument;
}

qint64 digitsIn(const QString& text) {
    return QString(text).removeIf([](QChar c) { return !c.isDigit(); }).toLongLong();
}

/// The functions of format.h write at most one decimal, so a separator is never ambiguous.
std::optional<QString> amountInLocale(QStringView text) {
    static const QRegularExpression form(
        u"^(\\d{1,3}(?:[.,'\u2019\u00a0\u202f]?\\d{3}){0,5})(?:[.,](\\d))?( [kMGTPE]?B)?$"_s);
    const auto match = form.match(text.toString());
    if (!match.hasMatch())
        return {};
    const QString decimal = match.captured(2).isEmpty() ? QString() : QLocale().decimalPoint() + match.captured(2);
    return format::count(digitsIn(match.captured(1))) + decimal + match.captured(3);
}

/// Fills all arguments in one pass, because a name may contain "%2".
QString withStoredArguments(const QString& text, const std::vector<QString>& arguments) {
    QString filled;
    qsizetype done = 0;
    for (auto all = storedArgument().globalMatch(text); all.hasNext();) {
        const auto match = all.next();
        filled += text.sliced(done, match.capturedStart() - done) + arguments.at(match.captured(1).toUInt());
        done = match.capturedEnd();
    }
    return filled + text.sliced(done);
}

} // namespace

void StoredWording::add(const char* context, std::initializer_list<StoredTemplate> templates) {
    for (const QString& file : {u"en"_s, u"de"_s, u"zh_CN"_s}) {
        QTranslator catalog;
        (void)catalog.load(u":/samsa/translations/samsa_%1.qm"_s.arg(file)); // Without it, the sources are used.
        for (const auto& each : templates) {
            QStringList forms;
            for (const int count : {1, 2}) {
                QString form = catalog.translate(context, each.source, each.note, count);
                if (form.isEmpty())
                    form = catalog.translate("*", each.source, each.note, count);
                forms.append(form.isEmpty() ? QString::fromUtf8(each.source) : form);
            }
            forms.removeDuplicates();
            for (const QString& form : std::as_const(forms)) {
                Pattern pattern{context, each, form.split(storedArgument())};
                for (auto all = storedArgument().globalMatch(form); all.hasNext();)
                    pattern.numbers.append(all.next().captured(1).toInt());
                const auto length = [](const Pattern& one) {
                    qsizetype sum = 0;
                    for (const QString& literal : one.literals)
                        sum += literal.size();
                    return sum;
                };
                const auto place = std::ranges::upper_bound(m_patterns, length(pattern), std::greater(), length);
                m_patterns.insert(place, std::move(pattern));
            }
        }
    }
}

QString StoredWording::reworded(const QString& stored) const {
    if (stored.size() > kStoredLengthMax)
        return stored;
    int attempts = 0;
    const auto sentence = reword('s', stored, attempts);
    return sentence ? *sentence : reword('l', stored, attempts).value_or(stored);
}

std::optional<QString> StoredWording::reword(char kind, QStringView text, int& attempts) const {
    if (text.isEmpty() || ++attempts > kStoredAttemptsMax)
        return {};
    switch (kind) {
    case 'n':
        return text.toString();
    case 'i':
        if (std::ranges::all_of(text, [](QChar c) { return c.isDigit() || c == u'-'; }))
            return text.toString();
        return {};
    case 'a':
        return amountInLocale(text);
    case 'l': {
        constexpr QStringView kSeparator = u"  \u00b7  ";
        const qsizetype at = text.lastIndexOf(kSeparator);
        const QStringView last = at < 0 ? text : text.sliced(at + kSeparator.size());
        return text.chopped(last.size()).toString() + match(kind, last, attempts).value_or(last.toString());
    }
    default:
        return match(kind, text, attempts);
    }
}

std::optional<QString> StoredWording::match(char kind, QStringView text, int& attempts) const {
    for (const auto& pattern : m_patterns) {
        if (pattern.origin.kind != kind || !text.startsWith(pattern.literals.first()) ||
            !text.endsWith(pattern.literals.last()))
            continue;
        Arguments arguments(10);
        if (!read(pattern, 0, text.sliced(pattern.literals.first().size()), arguments, attempts))
            continue;
        // A singular may spell its number out, and "%1 message(s)" is counted by its argument.
        const QByteArrayView source(pattern.origin.source);
        const bool hasCount = source.contains("%n") || source.contains("%Ln");
        const qint64 count = hasCount                 ? (arguments[0].isEmpty() ? 1 : digitsIn(arguments[0]))
                             : source.contains("(s)") ? digitsIn(arguments[1])
                                                      : -1;
        return withStoredArguments(
            QCoreApplication::translate(pattern.context, pattern.origin.source, pattern.origin.note,
                                        static_cast<int>(std::min<qint64>(count, 2'000'000'000))),
            arguments);
    }
    return {};
}

/// `text` begins with the argument `index`, and must end with the pattern.
bool StoredWording::read(const Pattern& pattern, qsizetype index, QStringView text, Arguments& arguments,
                         int& attempts) const {
    if (index == pattern.numbers.size())
        return text.isEmpty();
    const int number = pattern.numbers[index];
    const char kind = number == 0 ? 'a' : QByteArrayView(pattern.origin.arguments).at(number - 1);
    const QString& next = pattern.literals[index + 1];
    const bool isLast = index + 1 == pattern.numbers.size();
    for (auto at = isLast ? text.size() - next.size() : text.indexOf(next); at >= 0 && attempts <= kStoredAttemptsMax;
         at = isLast ? -1 : text.indexOf(next, at + 1)) {
        const auto argument = reword(kind, text.first(at), attempts);
        if (argument && read(pattern, index + 1, text.sliced(at + next.size()), arguments, attempts)) {
            arguments.at(static_cast<std::size_t>(number)) = *argument;
            return true;
        }
    }
    return false;
}

} // namespace models
