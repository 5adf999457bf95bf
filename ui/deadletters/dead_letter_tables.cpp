#include "ui/deadletters/dead_letter_tables.h"

#include "models/base/doubt_role.h"
#include "models/base/format.h"
#include "models/masking/mask_column.h"
#include "models/serdes/decode.h"
#include "ui/messages/cell_text.h"

#include <QSet>

namespace ui::deadletters {

using namespace Qt::StringLiterals;
using models::deadletters::Letter;
using models::deadletters::Outcome;
using models::serdes::safeText;
namespace format = models::format;

namespace {

constexpr qsizetype kSortedCharactersMax = 200;

QVariant timeCell(qint64 ms, int role) {
    if (role == models::SortRole)
        return ms;
    return ms < 0 ? QString() : role == Qt::ToolTipRole ? format::dateTime(ms) : messages::timeText(ms, false);
}

QVariant numberCell(qint64 value, int role) {
    return role == models::SortRole ? QVariant(value) : value < 0 ? QVariant() : QVariant(QString::number(value));
}

QString causeText(const CauseRow& row) {
    if (row.error.isEmpty())
        return row.hasWithheld ? CauseTable::tr("Withheld, because it could not be masked")
                               : CauseTable::tr("No error message");
    return row.otherErrors == 0 ? row.error
                                : CauseTable::tr("%1 (and %2 more)").arg(row.error, format::count(row.otherErrors));
}

QVariant causeCell(const CauseRow& row, int column, int role) {
    const auto& group = row.group;
    if (role == Qt::ToolTipRole && column == CauseTable::ExceptionColumn)
        return safeText(group.exception);
    if (role != Qt::DisplayRole && role != models::SortRole)
        return {};
    if (const auto outcome = CauseTable::outcomeOf(column)) {
        const qint64 count = countOf(row.counts, *outcome);
        return role == models::SortRole ? QVariant(count) : QVariant(format::count(count));
    }
    switch (column) {
    case CauseTable::CauseColumn:
        return causeText(row);
    case CauseTable::ExceptionColumn:
        return safeText(models::deadletters::shortName(group.exception));
    case CauseTable::TopicColumn:
        return safeText(group.topic);
    case CauseTable::ConsumerColumn:
        return safeText(group.consumer);
    case CauseTable::BarColumn:
        return role == models::SortRole ? QVariant(row.counts.needSending()) : QVariant();
    default:
        return timeCell(group.lastMs, role);
    }
}

QString senderText(const LetterRow& row) {
    if (!row.resend)
        return {};
    if (row.resend->isOwn)
        return LetterTable::tr("you");
    return row.resend->sender.isEmpty() ? LetterTable::tr("another client") : safeText(row.resend->sender);
}

QString noteText(const LetterRow& row) {
    if (!row.resend)
        return {};
    return row.resend->isRepaired ? LetterTable::tr("Repaired") : LetterTable::tr("Sent unchanged");
}

QVariant letterCell(const ListedRow& listed, int column, int role) {
    const LetterRow& row = *listed.message;
    const Letter& letter = row.letter;
    if (role == models::kDoubtRole && column == LetterTable::OutcomeColumn)
        return row.doubt;
    const bool isTime = column == LetterTable::TimeColumn || column == LetterTable::SentColumn;
    if (role != Qt::DisplayRole && role != models::SortRole && (role != Qt::ToolTipRole || !isTime))
        return {};
    switch (column) {
    case LetterTable::KeyColumn:
        return letter.isWithheld ? LetterTable::tr("(withheld)") : letter.key;
    case LetterTable::TimeColumn:
        return timeCell(row.firstFailedMs, role);
    case LetterTable::OutcomeColumn:
        return models::deadletters::titleOf(row.outcome);
    case LetterTable::SenderColumn:
        return senderText(row);
    case LetterTable::SentColumn:
        return timeCell(row.resend ? row.resend->sentMs : -1, role);
    case LetterTable::NoteColumn:
        return listed.note.isEmpty() ? noteText(row) : listed.note;
    case LetterTable::ValueColumn:
        return role == models::SortRole ? letter.value.left(kSortedCharactersMax) : letter.value;
    case LetterTable::ErrorColumn:
        return letter.message;
    case LetterTable::PartitionColumn:
        return numberCell(role == models::SortRole ? qint64{letter.partition} << 44 | letter.offset : letter.partition,
                          role);
    case LetterTable::OffsetColumn:
        return numberCell(letter.offset, role);
    case LetterTable::FromPartitionColumn:
        return numberCell(letter.fromPartition, role);
    case LetterTable::FromOffsetColumn:
        return numberCell(letter.fromOffset, role);
    case LetterTable::MaskColumn:
        return letter.maskedFields;
    default:
        return {};
    }
}

QList<CauseRow> causesOf(const models::deadletters::Failures& failures) {
    QList<CauseRow> causes;
    for (const auto& group : failures.read.groups) {
        const int index = static_cast<int>(causes.size());
        causes.append({.index = index, .group = group, .counts = failures.byGroup.value(index)});
    }
    QList<QSet<QString>> errors(causes.size());
    for (const auto& letter : failures.read.letters) {
        auto& cause = causes[letter.group];
        if (cause.error.isEmpty())
            cause.error = letter.message;
        cause.hasWithheld = cause.hasWithheld || letter.isWithheld;
        errors[letter.group].insert(letter.message);
        cause.otherErrors = errors[letter.group].size() - 1;
    }
    // The messages of such a cause have failed again in another way, and are counted there.
    causes.removeIf([](const CauseRow& cause) { return cause.counts.total() == 0 && !cause.error.isEmpty(); });
    return causes;
}

/// While some messages of a cause still need sending, the cause is named after their errors alone.
void nameAfterOpenMessages(QList<CauseRow>& causes, const QList<LetterRow>& rows) {
    QHash<int, QString> firstErrors;
    QHash<int, QSet<QString>> errors;
    for (const auto& row : rows) {
        if (!row.needsSending() || row.letter.message.isEmpty())
            continue;
        firstErrors.insert(row.letter.group, firstErrors.value(row.letter.group, row.letter.message));
        errors[row.letter.group].insert(row.letter.message);
    }
    for (auto& cause : causes)
        if (firstErrors.contains(cause.index)) {
            cause.error = firstErrors.value(cause.index);
            cause.otherErrors = errors.value(cause.index).size() - 1;
        }
}

} // namespace

bool LetterRow::needsSending() const {
    return outcome == Outcome::Open || outcome == Outcome::FailedAgain;
}

Listing::Listing(models::deadletters::Failures found)
    : failures(std::move(found))
    , causes(causesOf(failures)) {
    const auto& letters = failures.read.letters;
    rows.reserve(failures.messages.size());
    for (const auto& message : std::as_const(failures.messages)) {
        for (const int letter : message.letters)
            m_messageOfPlace.insert(placeOf(letters[letter]), rows.size());
        rows.append({placeOf(letters[message.letters.first()]), letters[message.letter], message.outcome, message.doubt,
                     message.firstFailedMs,
                     message.resends.isEmpty() ? std::nullopt : std::optional(message.resends.last())});
        isMasked = isMasked || !rows.last().letter.maskedFields.isEmpty();
    }
    nameAfterOpenMessages(causes, rows);
}

QList<Letter> Listing::lettersOf(qsizetype message) const {
    QList<Letter> letters;
    for (const int index : failures.messages.value(message).letters)
        letters.append(failures.read.letters[index]);
    return letters;
}

QString placeOf(const Letter& letter) {
    return u"%1:%2"_s.arg(letter.partition).arg(letter.offset);
}

theme::Tone toneOf(Outcome outcome) {
    switch (outcome) {
    case Outcome::Open:
        break;
    case Outcome::Waiting:
        return theme::Tone::Info;
    case Outcome::Read:
        return theme::Tone::Good;
    case Outcome::FailedAgain:
        return theme::Tone::Bad;
    case Outcome::Unknown:
        return theme::Tone::Warn;
    }
    return theme::Tone::Neutral;
}

theme::Ink inkOf(Outcome outcome) {
    switch (outcome) {
    case Outcome::Open:
        break;
    case Outcome::Waiting:
        return theme::Ink::Info;
    case Outcome::Read:
        return theme::Ink::Good;
    case Outcome::FailedAgain:
        return theme::Ink::Bad;
    case Outcome::Unknown:
        return theme::Ink::Warn;
    }
    return theme::Ink::Secondary;
}

qint64 countOf(const models::deadletters::OutcomeCounts& counts, Outcome outcome) {
    switch (outcome) {
    case Outcome::Open:
        break;
    case Outcome::Waiting:
        return counts.waiting;
    case Outcome::Read:
        return counts.read;
    case Outcome::FailedAgain:
        return counts.failedAgain;
    case Outcome::Unknown:
        return counts.unknown;
    }
    return counts.open;
}

CauseTable::CauseTable(QObject* parent)
    : SnapshotTableModel({{u"cause"_s, tr("Cause")},
                          {u"exception"_s, tr("Exception")},
                          {u"topic"_s, tr("Original topic")},
                          {u"consumer"_s, tr("Failed in"), false,
                           tr("The consumer group or connector that could not process the messages")},
                          {.id = u"bar"_s, .title = tr("Messages"), .picture = true},
                          {u"open"_s, titleOf(Outcome::Open), true},
                          {u"waiting"_s, titleOf(Outcome::Waiting), true},
                          {u"read"_s, titleOf(Outcome::Read), true},
                          {u"failedAgain"_s, titleOf(Outcome::FailedAgain), true},
                          {u"unknown"_s, titleOf(Outcome::Unknown), true},
                          {u"last"_s, tr("Last failure")}},
                         parent) {
    setCellFunction(causeCell);
}

std::optional<Outcome> CauseTable::outcomeOf(int column) {
    static constexpr std::array kCounted{Outcome::Open, Outcome::Waiting, Outcome::Read, Outcome::FailedAgain,
                                         Outcome::Unknown};
    if (column < OpenColumn || column > UnknownColumn)
        return std::nullopt;
    return kCounted.at(static_cast<std::size_t>(column - OpenColumn));
}

QString CauseTable::keyOf(const CauseRow& row) const {
    // The index is no key, because the order of the groups depends on which partition answers first.
    return QStringList{row.group.exception, row.group.topic, row.group.consumer}.join(u'\n');
}

LetterTable::LetterTable(std::function<bool(const LetterRow&)> isTicked, QObject* parent)
    : SnapshotTableModel({{.id = u"tick"_s, .title = u"\u2713"_s, .picture = true},
                          {u"key"_s, tr("Key")},
                          {u"time"_s, tr("First failed")},
                          {u"outcome"_s, tr("Outcome")},
                          {u"sender"_s, tr("Sent by")},
                          {u"sent"_s, tr("When")},
                          {u"note"_s, tr("Note")},
                          {u"value"_s, tr("Value"), false, {}, false},
                          {u"error"_s, tr("Error message"), false, {}, false},
                          {u"partition"_s, tr("Partition"), true, {}, false},
                          {u"offset"_s, tr("Offset"), true, {}, false},
                          {u"fromPartition"_s, tr("Original partition"), true, {}, false},
                          {u"fromOffset"_s, tr("Original offset"), true, {}, false},
                          {models::masking::kMaskColumn, models::masking::kMaskColumn, false, {}, false}},
                         parent)
    , m_isTicked(std::move(isTicked)) {
    setCellFunction(letterCell);
}

QVariant LetterTable::data(const QModelIndex& index, int role) const {
    if (index.isValid() && index.column() == TickColumn && index.row() < rowCount()) {
        const LetterRow& row = *rowAt(index.row()).message;
        if (role == Qt::CheckStateRole)
            return m_isTicked(row) ? Qt::Checked : Qt::Unchecked;
        if (role == Qt::AccessibleTextRole)
            return QStringList{row.letter.key, titleOf(row.outcome), row.doubt}.join(u' ').trimmed();
    }
    return SnapshotTableModel::data(index, role);
}

} // namespace ui::deadletters
