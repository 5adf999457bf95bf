#include "ui/deadletters/dead_letter_tables.h"

#include "models/base/format.h"
#include "models/masking/mask_column.h"
#include "models/serdes/decode.h"
#include "ui/messages/cell_text.h"

#include <algorithm>

namespace ui::deadletters {

using models::deadletters::Letter;
namespace format = models::format;

namespace {

constexpr qsizetype kSortedCharactersMax = 200;

QVariant dateCell(qint64 ms, int role) {
    return role == models::SortRole ? QVariant(ms) : ms < 0 ? QVariant() : QVariant(format::dateTime(ms));
}

QVariant timeCell(qint64 ms, int role) {
    return role == Qt::DisplayRole && ms >= 0 ? QVariant(messages::timeText(ms)) : dateCell(ms, role);
}

QVariant groupCell(const GroupRow& row, int column, int role) {
    const auto& group = row.group;
    if (role == models::StateRole)
        return row.sent >= group.count ? QStringLiteral("sent") : QString();
    if (role == Qt::ToolTipRole && column == GroupTable::ExceptionColumn)
        return models::serdes::safeText(group.exception);
    if (role != Qt::DisplayRole && role != models::SortRole)
        return {};
    const auto number = [role](qint64 value) {
        return role == models::SortRole ? QVariant(value) : QVariant(format::count(value));
    };
    switch (column) {
    case GroupTable::ExceptionColumn:
        return group.exception.isEmpty() ? GroupTable::tr("unknown error")
                                         : models::serdes::safeText(models::deadletters::shortName(group.exception));
    case GroupTable::TopicColumn:
        return models::serdes::safeText(group.topic);
    case GroupTable::ConsumerColumn:
        return models::serdes::safeText(group.consumer);
    case GroupTable::CountColumn:
        return number(group.count);
    case GroupTable::SentColumn:
        return row.sent == 0 && role == Qt::DisplayRole ? QVariant() : number(row.sent);
    case GroupTable::FirstColumn:
        return dateCell(group.firstMs, role);
    default:
        return dateCell(group.lastMs, role);
    }
}

QVariant letterCell(const LetterRow& row, int column, int role) {
    const auto& letter = row.letter;
    if (role == models::StateRole)
        return row.sentMs >= 0 ? QStringLiteral("sent") : QString();
    if (role == Qt::ToolTipRole && (column == LetterTable::TimeColumn || column == LetterTable::SentColumn))
        return timeCell(column == LetterTable::TimeColumn ? letter.timestampMs : row.sentMs, role);
    if (role == Qt::ToolTipRole && (column == LetterTable::KeyColumn || column == LetterTable::MessageColumn))
        return column == LetterTable::KeyColumn ? letter.key : letter.message;
    if (role != Qt::DisplayRole && role != models::SortRole)
        return {};
    const auto number = [role](qint64 value) {
        return role == models::SortRole ? QVariant(value) : value < 0 ? QVariant() : QVariant(QString::number(value));
    };
    switch (column) {
    case LetterTable::PartitionColumn:
        return role == models::SortRole ? qint64{letter.partition} << 44 | letter.offset : number(letter.partition);
    case LetterTable::OffsetColumn:
        return number(letter.offset);
    case LetterTable::TimeColumn:
        return timeCell(letter.timestampMs, role);
    case LetterTable::FromPartitionColumn:
        return number(letter.fromPartition);
    case LetterTable::FromOffsetColumn:
        return number(letter.fromOffset);
    case LetterTable::KeyColumn:
        return letter.key;
    case LetterTable::ValueColumn:
        return role == models::SortRole ? letter.value.left(kSortedCharactersMax) : letter.value;
    case LetterTable::MaskColumn:
        return letter.maskedFields;
    case LetterTable::MessageColumn:
        return letter.message;
    default:
        return timeCell(row.sentMs, role);
    }
}

} // namespace

SentMarks::SentMarks(const QList<models::replay::SentBack>& sent) {
    // There may be as many as messages. An older one fills what newer ones leave free.
    for (const auto& one : sent) {
        auto& marks = m_sent[one.range.partition];
        const qint64 until = one.range.until;
        for (qint64 first = one.range.first; first < until;) {
            const auto next = marks.upperBound(first);
            const bool last = next == marks.end();
            const qint64 gap = last ? until : std::min(until, next->first);
            const qint64 behind = last ? until : next.key();
            if (first < gap)
                marks.insert(gap, {first, one.whenMs, one.latestTimestampMs()});
            first = behind;
        }
    }
}

qint64 SentMarks::whenMs(const Letter& letter) const {
    const auto marks = m_sent.constFind(letter.partition);
    if (marks == m_sent.cend())
        return -1;
    const auto mark = marks->upperBound(letter.offset);
    if (mark == marks->cend() || letter.offset < mark->first || letter.timestampMs > mark->latestTimestampMs)
        return -1;
    return mark->whenMs;
}

GroupTable::GroupTable(QObject* parent)
    : SnapshotTableModel({{QStringLiteral("exception"), tr("What went wrong")},
                          {QStringLiteral("topic"), tr("Original topic")},
                          {QStringLiteral("consumer"), tr("Failed in"), false,
                           tr("The consumer group or connector that could not process the messages")},
                          {QStringLiteral("count"), tr("Messages"), true},
                          {QStringLiteral("sent"), tr("Sent again"), true},
                          {QStringLiteral("first"), tr("First")},
                          {QStringLiteral("last"), tr("Last")}},
                         parent) {
    setCellFunction(groupCell);
}

LetterTable::LetterTable(QObject* parent)
    : SnapshotTableModel({{QStringLiteral("partition"), tr("Partition"), true},
                          {QStringLiteral("offset"), tr("Offset"), true},
                          {QStringLiteral("time"), tr("Time")},
                          {QStringLiteral("fromPartition"), tr("Original partition"), true, {}, false},
                          {QStringLiteral("fromOffset"), tr("Original offset"), true, {}, false},
                          {QStringLiteral("key"), tr("Key")},
                          {QStringLiteral("value"), tr("Value")},
                          {QStringLiteral("said"), tr("Error message")},
                          {QStringLiteral("sent"), tr("Sent again")},
                          {models::masking::kMaskColumn, models::masking::kMaskColumn, false, {}, false}},
                         parent) {
    setCellFunction(letterCell);
}

QString LetterTable::keyOf(const Letter& letter) {
    return QStringLiteral("%1:%2").arg(letter.partition).arg(letter.offset);
}

} // namespace ui::deadletters
