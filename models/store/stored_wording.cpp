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
/// The count of a plural is read as the last argument, %9.
constexpr qsizetype kCountIndex = 8;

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
            for (QString& form : forms) {
                form.replace(u"%Ln"_s, u"%9"_s).replace(u"%n"_s, u"%9"_s);
                Pattern pattern{context, each, SentencePattern(form)};
                const auto length = [](const Pattern& one) {
                    qsizetype sum = 0;
                    for (const QString& literal : one.sentence.literals())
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
    int attemptsLeft = kStoredAttemptsMax;
    const auto sentence = reword('s', stored, attemptsLeft);
    return sentence ? *sentence : reword('l', stored, attemptsLeft).value_or(stored);
}

std::optional<QString> StoredWording::reword(char kind, QStringView text, int& attemptsLeft) const {
    if (text.isEmpty())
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
        return text.chopped(last.size()).toString() + match(kind, last, attemptsLeft).value_or(last.toString());
    }
    default:
        return match(kind, text, attemptsLeft);
    }
}

std::optional<QString> StoredWording::match(char kind, QStringView text, int& attemptsLeft) const {
    for (const auto& pattern : m_patterns) {
        if (pattern.origin.kind != kind)
            continue;
        const auto arguments = pattern.sentence.argumentsOf(text, attemptsLeft, [&](qsizetype index, QStringView part) {
            return reword(index == kCountIndex ? 'a' : QByteArrayView(pattern.origin.arguments).at(index), part,
                          attemptsLeft);
        });
        if (!arguments)
            continue;
        const QString amount = arguments->value(kCountIndex);
        // A singular may spell its number out, and "%1 message(s)" is counted by its argument.
        const QByteArrayView source(pattern.origin.source);
        const bool hasCount = source.contains("%n") || source.contains("%Ln");
        const qint64 count = hasCount                 ? (amount.isEmpty() ? 1 : digitsIn(amount))
                             : source.contains("(s)") ? digitsIn(arguments->value(0))
                                                      : -1;
        return filledTemplate(QCoreApplication::translate(pattern.context, pattern.origin.source, pattern.origin.note,
                                                          static_cast<int>(std::min<qint64>(count, 2'000'000'000))),
                              *arguments);
    }
    return {};
}

} // namespace models
