#include "models/replay/target_marks.h"

#include <QStringList>
#include <algorithm>
#include <numeric>

namespace models::replay {
namespace {

QString endOffsetsText(const EndOffsets& ends) {
    QStringList numbers;
    for (const qint64 end : ends)
        numbers << QString::number(end);
    return numbers.join(u',');
}

EndOffsets parseEndOffsets(const QString& text) {
    EndOffsets ends;
    for (const auto& number : text.split(u',', Qt::SkipEmptyParts))
        ends << number.toLongLong();
    return ends;
}

qint64 sumOfEnds(const EndOffsets& ends) {
    return std::accumulate(ends.begin(), ends.end(), qint64{0});
}

} // namespace

bool areKnown(const EndOffsets& ends) {
    return !ends.isEmpty() && std::ranges::min(ends) >= 0;
}

void TargetMarks::raise(const EndOffsets& ends) {
    for (qsizetype partition = 0; partition < ends.size(); ++partition) {
        if (partition < latest.size())
            latest[partition] = std::max(latest[partition], ends[partition]);
        else
            latest.append(ends[partition]);
    }
}

bool TargetMarks::showLoss(const EndOffsets& ends, qint64 sent) const {
    for (qsizetype partition = 0; partition < std::min(ends.size(), latest.size()); ++partition)
        if (ends[partition] >= 0 && ends[partition] < latest[partition])
            return true;
    return areKnown(start) && areKnown(ends) && sumOfEnds(ends) - sumOfEnds(start) < sent - sentAtStart;
}

bool TargetMarks::showTotalLoss(const EndOffsets& ends) const {
    if (sentAtStart > 0 || !areKnown(start) || !areKnown(ends))
        return false;
    for (qsizetype partition = 0; partition < ends.size(); ++partition)
        if (ends[partition] > start.value(partition, 0))
            return false;
    return true;
}

bool TargetMarks::showDeletion(const EndOffsets& firsts) const {
    for (qsizetype partition = 0; partition < std::min(firsts.size(), start.size()); ++partition)
        if (start[partition] >= 0 && std::min(firsts[partition], latest.value(partition)) > start[partition])
            return true;
    return false;
}

bool TargetMarks::showTotalDeletion(const EndOffsets& firsts) const {
    if (!areKnown(latest) || !areKnown(firsts))
        return false;
    for (qsizetype partition = 0; partition < latest.size(); ++partition)
        if (firsts.value(partition) < latest[partition])
            return false;
    return true;
}

QString TargetMarks::toText() const {
    return QStringList{endOffsetsText(start), endOffsetsText(latest), QString::number(sentAtStart)}.join(u' ');
}

TargetMarks TargetMarks::fromText(const QString& text) {
    const QStringList parts = text.split(u' ');
    if (parts.size() != 3)
        return {};
    return {parseEndOffsets(parts[0]), parseEndOffsets(parts[1]), parts[2].toLongLong()};
}

} // namespace models::replay
