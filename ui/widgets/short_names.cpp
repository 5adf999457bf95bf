#include "ui/widgets/short_names.h"

#include "ui/theme/text_line.h"

#include <QMap>
#include <algorithm>

namespace ui::widgets {
namespace {

constexpr QChar kCutMark = u'…';

/// Whether `name` could have been cut to `shown`.
bool couldBeCutTo(const QString& name, const QString& shown) {
    const QStringList parts = shown.split(kCutMark);
    if (!name.startsWith(parts.first()) || !name.endsWith(parts.last()))
        return false;
    qsizetype at = 0;
    for (const QString& part : parts) {
        at = name.indexOf(part, at);
        if (at < 0)
            return false;
        at += part.size();
    }
    return true;
}

/// The ways to cut a name whose first `shared` characters another name has too, the most readable first.
QStringList cutsOf(const QString& name, qsizetype shared, const QFont& font, int width) {
    constexpr qsizetype kKeptLetters = 3;
    const auto cutEnd = [&](const QString& text) { return theme::elided(font, text, Qt::ElideRight, width); };
    QStringList cuts;
    QString fromWord = name;
    for (qsizetype at = 0; at < shared && cutEnd(fromWord) != fromWord; ++at)
        if (!name[at].isLetterOrNumber() && at + 1 < name.size())
            fromWord = kCutMark + name.mid(at + 1);
    cuts << cutEnd(fromWord) << theme::elided(font, name, Qt::ElideMiddle, width) << cutEnd(name);
    const QString fromDifference = kCutMark + name.mid(std::max<qsizetype>(0, shared - kKeptLetters));
    return cuts << cutEnd(fromDifference) << cutEnd(name.left(kKeptLetters) + fromDifference);
}

} // namespace

ShortNames::ShortNames(const QStringList& all) {
    const bool hasLongName =
        std::ranges::any_of(all, [](const QString& name) { return name.size() > kShortLengthMax; });
    if (!hasLongName || all.count(all.first()) == all.size())
        return;
    const QString& first = all.first();
    qsizetype sharedAtStart = first.size();
    qsizetype sharedAtEnd = first.size();
    qsizetype shortest = first.size();
    for (const auto& name : all) {
        const auto start = std::ranges::mismatch(first, name).in1;
        const auto end = std::mismatch(first.rbegin(), first.rend(), name.rbegin(), name.rend()).first;
        sharedAtStart = std::min<qsizetype>(sharedAtStart, start - first.begin());
        sharedAtEnd = std::min<qsizetype>(sharedAtEnd, end - first.rbegin());
        shortest = std::min(shortest, name.size());
    }
    const qsizetype droppedMax = std::max<qsizetype>(0, shortest - 1); // The shortest name keeps a character.
    const QString start = first.left(std::min(sharedAtStart, droppedMax));
    m_prefix = start.left(start.lastIndexOf(u'.') + 1);
    const QString end = first.right(std::min(sharedAtEnd, droppedMax - m_prefix.size()));
    if (const qsizetype dot = end.indexOf(u'.'); dot >= 0)
        m_suffix = end.mid(dot);
}

ShortNames ShortNames::ofMost(const QStringList& all) {
    QMap<QString, QStringList> families;
    for (const auto& name : all)
        if (name.size() > kShortLengthMax)
            families[name.left(name.indexOf(u'.'))].append(name);
    const auto largest = std::ranges::max_element(families, {}, &QStringList::size);
    return largest == families.end() ? ShortNames() : ShortNames(*largest);
}

bool ShortNames::fits(const QString& name) const {
    return name.size() > m_prefix.size() + m_suffix.size() && name.startsWith(m_prefix) && name.endsWith(m_suffix);
}

QString ShortNames::of(const QString& name) const {
    return fits(name) ? name.mid(m_prefix.size()).chopped(m_suffix.size()) : name;
}

QString ShortNames::elided(const QString& name) const {
    if (!fits(name))
        return name;
    const auto ellipsisFor = [](const QString& dropped) { return dropped.isEmpty() ? QString() : QStringLiteral("…"); };
    return ellipsisFor(m_prefix) + of(name) + ellipsisFor(m_suffix);
}

QString ShortNames::pattern() const {
    return m_prefix.isEmpty() && m_suffix.isEmpty() ? QString() : QString(m_prefix + u'*' + m_suffix);
}

QString elidedApart(const QString& name, const QStringList& all, const QFont& font, int width) {
    QStringList others = all;
    others.removeAll(name);
    qsizetype shared = 0;
    for (const QString& other : std::as_const(others))
        shared = std::max<qsizetype>(shared, std::ranges::mismatch(name, other).in1 - name.begin());
    const QStringList cuts = cutsOf(name, shared, font, width);
    const auto apart = std::ranges::find_if(cuts, [&others](const QString& cut) {
        return std::ranges::none_of(others, [&cut](const QString& other) { return couldBeCutTo(other, cut); });
    });
    return apart != cuts.end() ? *apart : cuts.first();
}

} // namespace ui::widgets
