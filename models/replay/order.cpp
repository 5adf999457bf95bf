#include "models/replay/order.h"

#include "models/base/moment.h"
#include "models/base/reason.h"
#include "models/replay/text.h"

#include <QDateTime>
#include <QRegularExpression>
#include <QTimeZone>
#include <algorithm>

namespace models::replay {

Result<Bound> parseBound(const QString& text) {
    const QString clean = text.trimmed();
    if (clean.isEmpty())
        return Bound{};
    bool number = false;
    if (const qint64 offset = clean.toLongLong(&number); number) {
        if (offset < 0)
            return fail(ErrorCode::Invalid, text, Text::tr("An offset cannot be negative."));
        return Bound{Bound::Kind::Offset, offset};
    }
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    const auto moment = parseMoment(clean, now);
    if (!moment)
        return fail(ErrorCode::Invalid, text,
                    Text::tr("This is neither an offset nor a time. %1").arg(moment.error().why));
    const bool slides = parseMoment(clean, now + 1).value_or(0) == *moment + 1;
    return Bound{Bound::Kind::Time, *moment, slides ? now - *moment : -1};
}

QString toText(const Bound& bound) {
    switch (bound.kind) {
    case Bound::Kind::Offset: return QString::number(bound.value);
    case Bound::Kind::Time: return QDateTime::fromMSecsSinceEpoch(bound.value, QTimeZone::utc()).toString(Qt::ISODateWithMs);
    case Bound::Kind::Edge: break;
    }
    return {};
}

qint64 Order::offsetCount() const {
    return offsetCountOf(ranges);
}

qint64 offsetCountOf(const QList<Range>& ranges) {
    qint64 total = 0;
    for (const auto& range : ranges)
        total += range.until - range.first;
    return total;
}

Result<void> checkReplayName(const QString& name) {
    static const QRegularExpression allowed(QStringLiteral("^[A-Za-z0-9._-]{1,100}$"));
    if (allowed.match(name).hasMatch())
        return {};
    return fail(ErrorCode::Invalid, Attempt::tr("the name '%1'").arg(name.left(100)),
                Reason::tr("letters, digits, '.', '_' and '-' only, at most 100 of them"));
}

QList<Range> joined(QList<Range> ranges) {
    std::sort(ranges.begin(), ranges.end());
    QList<Range> all;
    for (const auto& range : ranges) {
        if (range.until <= range.first)
            continue;
        if (!all.isEmpty() && all.last().partition == range.partition && range.first <= all.last().until)
            all.last().until = std::max(all.last().until, range.until);
        else
            all.append(range);
    }
    return all;
}

bool covers(const QList<Range>& ranges, int partition, qint64 offset) {
    const auto at = std::ranges::partition_point(ranges, [&](const Range& range) {
        return range.partition != partition ? range.partition < partition : range.until <= offset;
    });
    return at != ranges.end() && at->partition == partition && at->first <= offset;
}

QList<Range> firstOffsets(const QList<Range>& ranges, qint64 count) {
    QList<Range> first;
    for (const auto& range : ranges) {
        if (count <= 0)
            break;
        const qint64 size = std::min(count, range.until - range.first);
        first.append({range.partition, range.first, range.first + size});
        count -= size;
    }
    return first;
}

QList<Range> without(const QList<Range>& ranges, const QList<Range>& removed) {
    QList<Range> left;
    auto next = removed.cbegin();
    for (auto range : ranges) {
        while (next != removed.cend() &&
               std::pair(next->partition, next->until) <= std::pair(range.partition, range.first))
            ++next;
        for (auto cut = next; cut != removed.cend() && cut->partition == range.partition && cut->first < range.until;
             ++cut) {
            left.append({range.partition, range.first, cut->first});
            range.first = cut->until;
        }
        left.append(range);
    }
    return joined(left);
}

Result<QList<Range>> parseOffsets(const QString& text) {
    static const QRegularExpression separator(QStringLiteral("[,\\s]+"));
    static const QRegularExpression item(QStringLiteral("^(\\d{1,9}):(\\d{1,18})(?:-(\\d{1,18}))?$"));
    QList<Range> ranges;
    for (const auto& word : text.split(separator, Qt::SkipEmptyParts)) {
        const auto match = item.match(word);
        const qint64 first = match.capturedView(2).toLongLong();
        const qint64 last = match.capturedView(3).isEmpty() ? first : match.capturedView(3).toLongLong();
        if (!match.hasMatch() || last < first)
            return fail(ErrorCode::Invalid, word.left(100),
                        Text::tr("write PARTITION:OFFSET or PARTITION:FIRST-LAST, for example 0:5-9,2:17"));
        ranges.append({match.capturedView(1).toInt(), first, last + 1});
    }
    if (ranges.isEmpty())
        return fail(ErrorCode::Invalid, Text::tr("offsets"), Text::tr("name at least one, for example 0:5-9,2:17"));
    return joined(ranges);
}

QString offsetsText(const QList<Range>& ranges, QChar separator) {
    QStringList items;
    for (const auto& range : ranges)
        items << (range.until == range.first + 1
                      ? QStringLiteral("%1:%2").arg(range.partition).arg(range.first)
                      : QStringLiteral("%1:%2-%3").arg(range.partition).arg(range.first).arg(range.until - 1));
    return items.join(separator);
}

} // namespace models::replay
