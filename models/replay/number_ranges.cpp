#include "models/replay/number_ranges.h"

#include "models/replay/text.h"

#include <QRegularExpression>
#include <algorithm>

using namespace Qt::StringLiterals;

namespace models::replay {

NumberRanges NumberRanges::from(qint64 first) {
    NumberRanges all;
    all.add(first, kEndless);
    return all;
}

Result<NumberRanges> NumberRanges::parse(const QString& text) {
    static const QRegularExpression comment(u"#.*"_s), separator(uR"([,\s]+)"_s);
    static const QRegularExpression range(uR"(^([1-9]\d{0,17})(-(\d{0,18}))?$)"_s);
    NumberRanges parsed;
    for (const auto& item : QString(text).remove(comment).split(separator, Qt::SkipEmptyParts)) {
        const auto match = range.match(item);
        const qint64 first = match.captured(1).toLongLong();
        qint64 last = first;
        if (match.capturedLength(2) > 0)
            last = match.capturedLength(3) > 0 ? match.captured(3).toLongLong() : kEndless;
        if (!match.hasMatch() || last < first)
            return fail(ErrorCode::Invalid, {},
                        Text::tr("'%1' is not a line number or a range, as in 5-9,12,40-").arg(item.left(40)));
        parsed.add(first, last);
    }
    if (parsed.isEmpty())
        return fail(ErrorCode::Invalid, {}, Text::tr("the list of lines is empty"));
    return parsed;
}

void NumberRanges::add(qint64 first, qint64 last) {
    qsizetype at = std::ranges::lower_bound(std::as_const(m_ranges), first - 1, {}, &Range::last) - m_ranges.cbegin();
    while (at < m_ranges.size() && m_ranges[at].first - 1 <= last) {
        const Range touched = m_ranges.takeAt(at);
        first = std::min(first, touched.first);
        last = std::max(last, touched.last);
    }
    m_ranges.insert(at, Range{first, last});
}

void NumberRanges::add(const NumberRanges& other) {
    for (const auto& range : other.m_ranges)
        add(range.first, range.last);
}

NumberRanges NumberRanges::startingAt(qint64 first) const {
    NumberRanges rest;
    for (const auto& range : m_ranges)
        if (range.last >= first)
            rest.m_ranges.append({std::max(range.first, first), range.last});
    return rest;
}

bool NumberRanges::contains(qint64 number) const {
    const auto range = std::ranges::lower_bound(m_ranges, number, {}, &Range::last);
    return range != m_ranges.end() && range->first <= number;
}

QString NumberRanges::text(qsizetype rangesMax) const {
    QStringList items;
    for (const auto& [first, last] : m_ranges.mid(0, rangesMax)) {
        if (first == last)
            items << QString::number(first);
        else
            items << u"%1-%2"_s.arg(QString::number(first), last == kEndless ? QString() : QString::number(last));
    }
    if (m_ranges.size() > rangesMax)
        items << u"\u2026"_s;
    return items.join(u',');
}

NumberRanges Remainder::all() const {
    NumberRanges both = notSent;
    both.add(unknown);
    return both;
}

} // namespace models::replay
