#include "ui/widgets/short_names.h"

#include <QMap>
#include <algorithm>

namespace ui::widgets {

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

} // namespace ui::widgets
