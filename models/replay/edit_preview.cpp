#include "models/replay/edit_preview.h"

#include "models/base/format.h"
#include "models/client/record_reader.h"
#include "models/deadletters/dead_letter.h"
#include "models/messages/comparison.h"
#include "models/replay/computed_value.h"
#include "models/replay/replay_control.h"
#include "models/replay/rewriter.h"
#include "models/replay/text.h"
#include "models/serdes/decode.h"

#include <QRegularExpression>
#include <QSet>
#include <algorithm>

namespace models::replay {
namespace {

using namespace std::chrono_literals;
using Clock = std::chrono::steady_clock;

constexpr auto kTimeMax = 20s;
constexpr qint64 kGapOffsets = 5'000; ///< a gap between ranges that is not read through

QList<EditPreview::Change> changesOf(client::Record was, const client::Record& now, const Editor& editor) {
    if (editor.edits().toOriginal)
        client::removeFailureHeaders(was.headers);
    QList<EditPreview::Change> changes;
    const auto comparison = messages::compare(was, now, editor.decoders(), editor.decoders());
    for (const auto& line : comparison.lines)
        if (!line.group && line.state != messages::ComparedLine::State::Same)
            changes.append({line.path, line.left, line.right});
    const auto& edits = editor.edits().list;
    if (std::ranges::count(edits, QStringLiteral("timestamp"), &Edit::place) > 0 && was.timestampMs != now.timestampMs)
        changes.append(
            {QStringLiteral("timestamp"), format::dateTime(was.timestampMs), format::dateTime(now.timestampMs)});
    return changes;
}

/// A masker is null if it has no rules.
struct PreviewMaskers {
    std::unique_ptr<masking::Masker> sent;  ///< For what the replay sends.
    std::shared_ptr<masking::Masker> shown; ///< For the source's rules, where the replay sends the originals.
    std::unique_ptr<Editor> editor; ///< It edits what `shown` has masked, so that the other editor's counts stay right.
};

Result<PreviewMaskers> previewMaskers(const Order& order) {
    PreviewMaskers maskers;
    if (const auto make = TRY(maskersFor(order, appliedMasks(order))))
        maskers.sent = make();
    maskers.shown = TRY(maskerOfOriginals(order));
    if (maskers.shown)
        maskers.editor = TRY(Editor::open(*order.edits, order.source, order.sourceTopic));
    return maskers;
}

/// It shows the edit of the masked message. Masking the edited one would miss the repeats of a value that is gone.
QList<EditPreview::Change> shownChanges(const client::Record& was, const client::Record& now, const Editor& editor,
                                        const PreviewMaskers& maskers) {
    auto changes = changesOf(was, now, editor);
    if (!maskers.shown || !maskers.shown->appliesTo(was))
        return changes;
    const auto maskedWas = maskers.shown->maskOrWithhold(was);
    const auto maskedNow = maskers.editor->edit(maskedWas);
    auto masked = maskedNow ? changesOf(maskedWas, maskedNow->record, editor) : QList<EditPreview::Change>();
    if (masked.size() < changes.size())
        masked.append({ReplayEditsText::tr("masked fields"), {}, ReplayEditsText::tr("changed")});
    return masked;
}

/// The editor's sentence may quote a value, so a masked topic gets the one about the masked message.
QString shownProblem(const QString& problem, const client::Record& record, const PreviewMaskers& maskers) {
    if (!maskers.shown || !maskers.shown->appliesTo(record) || problem == usesMaskedFieldText())
        return problem;
    if (const auto masked = maskers.shown->mask(record))
        if (const auto made = maskers.editor->edit(*masked); !made)
            return made.error();
    return ReplayEditsText::tr(
        "It cannot be changed like this. The reason is hidden, because it may show a masked field.");
}

void noteFields(EditPreview& editPreview, const client::Record& record, const Editor& editor) {
    constexpr qsizetype fieldsMax = 500;
    const auto comparison = messages::compare(record, record, editor.decoders(), editor.decoders());
    for (const auto& line : comparison.lines)
        if (const QString path = generalPath(line.path); editPreview.fields.size() < fieldsMax &&
                                                         !editPreview.fields.contains(path) &&
                                                         check({Edit::Kind::Remove, path, {}, {}}))
            editPreview.fields << path;
}

QString shownKey(const client::Record& record, const PreviewMaskers& maskers) {
    constexpr int kKeyLengthMax = 80;
    const auto key =
        maskers.shown && maskers.shown->appliesTo(record) ? maskers.shown->maskOrWithhold(record).key : record.key;
    return key ? serdes::preview(*key, serdes::Format::Automatic, kKeyLengthMax) : QString();
}

QString problemSentence(const EditPreview::Example& example) {
    const QString partition = QString::number(example.partition), offset = format::count(example.offset);
    if (example.key.isEmpty())
        return ReplayEditsText::tr("Partition %1, offset %2: %3").arg(partition, offset, example.problem);
    return ReplayEditsText::tr("Key %1 (partition %2, offset %3): %4")
        .arg(example.key, partition, offset, example.problem);
}

void look(EditPreview& editPreview, const client::Record& stored, Editor& editor, const PreviewMaskers& maskers) {
    ++editPreview.looked;
    const auto record = maskers.sent ? maskers.sent->mask(stored) : stored;
    const auto made = record ? editor.edit(*record) : std::unexpected(record.error());
    const bool shown = editPreview.examples.size() < EditPreview::kExamplesMax;
    EditPreview::Example example{stored.partition, stored.offset, {}, -1, {}, {}};
    if (shown && record)
        noteFields(editPreview, maskers.shown ? maskers.shown->maskOrWithhold(*record) : *record, editor);
    if (record && editor.edits().toOriginal && (shown || !made))
        example.key = shownKey(*record, maskers);
    if (!made) {
        example.problem = record ? shownProblem(made.error(), *record, maskers) : made.error();
        if (editPreview.problemCount++ < EditPreview::kProblemsMax)
            editPreview.problems << problemSentence(example);
    } else {
        example.topic = made->topic;
        example.toPartition = made->partition;
        if (shown)
            example.changes = shownChanges(*record, made->record, editor, maskers);
    }
    if (shown)
        editPreview.examples.append(example);
    if (!made)
        return;
    if (const qint64 at = made->record.timestampMs; at >= 0) {
        editPreview.oldestMs = editPreview.oldestMs < 0 ? at : std::min(editPreview.oldestMs, at);
        editPreview.newestMs = std::max(editPreview.newestMs, at);
    }
    editPreview.largestBytes = std::max(editPreview.largestBytes, made->record.sizeBytes());
    editPreview.keyless += made->record.key ? 0 : 1;
    if (made->topic.isEmpty())
        return;
    ++editPreview.topics[made->topic];
    auto& highest = editPreview.partitions[made->topic];
    highest = std::max(highest, made->partition);
    const auto letter = deadletters::deadLetterOf(stored.headers);
    if (letter && letter->source == deadletters::DeadLetter::Source::ShareGroup)
        return; // the plan can look up the members of consumer groups only
    if (letter && !letter->group.isEmpty() && !editPreview.groups.contains(letter->group))
        editPreview.groups << letter->group;
}

} // namespace

QString EditPreview::Example::title() const {
    return key.isEmpty() ? Text::tr("partition %1, offset %2").arg(partition).arg(format::count(offset)) : key;
}

QString generalPath(QString path) {
    static const QRegularExpression index(QStringLiteral("\\[\\d+\\]"));
    static const QRegularExpression quoted(QStringLiteral("\\[[\"']([\\w-]+)[\"']\\]"));
    return path.replace(index, QStringLiteral("[*]")).replace(quoted, QStringLiteral(".\\1"));
}

Result<EditPreview> previewEdits(client::RecordReader& reader, const QList<Range>& ranges, const Order& order,
                                 qint64 messagesMax, const ReplayControl* control) {
    const auto maskers = TRY(previewMaskers(order));
    const auto opened = TRY(Editor::open(*order.edits, order.source, order.sourceTopic, maskers.shown));
    Editor& editor = *opened;
    EditPreview editPreview;
    QMap<int, QList<Range>> left;
    for (const auto& range : joined(ranges))
        left[range.partition].append(range);
    QList<client::RecordReader::Start> starts;
    for (const auto& of : left)
        starts.append({of.first().partition, of.first().first});
    if (!starts.isEmpty())
        TRY(reader.assign(starts));
    const auto deadline = Clock::now() + kTimeMax;
    while (!left.isEmpty() && editPreview.looked < messagesMax && Clock::now() < deadline &&
           (control == nullptr || !control->stopping())) {
        const auto batch = TRY(reader.poll(static_cast<int>(std::min<qint64>(1000, messagesMax)), 4 << 20, 100ms));
        QSet<int> jumped; // the rest of the batch stands before where they read now
        for (const auto& record : batch.records) {
            const auto of = left.find(record.partition);
            if (of == left.end() || jumped.contains(record.partition) || editPreview.looked >= messagesMax)
                continue;
            while (!of->isEmpty() && record.offset >= of->first().until)
                of->removeFirst();
            if (!of->isEmpty() && record.offset >= of->first().first)
                look(editPreview, record, editor, maskers);
            if (!of->isEmpty() && record.offset + 1 >= of->first().until)
                of->removeFirst();
            if (of->isEmpty()) {
                left.erase(of);
            } else if (of->first().first > record.offset + kGapOffsets) {
                TRY(reader.restart({record.partition, of->first().first}));
                jumped.insert(record.partition);
            }
        }
        for (const int partition : batch.endReached)
            if (!jumped.contains(partition))
                left.remove(partition);
        for (auto it = batch.failed.cbegin(); it != batch.failed.cend(); ++it)
            if (it->code != ErrorCode::Unreachable && it->code != ErrorCode::TimedOut && it->code != ErrorCode::Busy)
                return std::unexpected(*it);
    }
    editPreview.all = left.isEmpty();
    editPreview.unchecked = editor.unchecked();
    const auto& uses = editor.uses();
    for (qsizetype i = 0; i < uses.size(); ++i) {
        const QString& place = editor.edits().list[i].place;
        const bool isComputed = editor.edits().list[i].kind == Edit::Kind::Compute;
        if (uses[i].nulls > 0)
            editPreview.unchecked.append(
                Text::tr("The expression for %1 gives NULL in %2 of the messages, which changes "
                         "nothing there. Check the names of its fields.")
                    .arg(place, format::count(uses[i].nulls)));
        if (uses[i].retyped > 0 && isComputed)
            editPreview.unchecked.append(
                Text::tr("%1 changes its type in %2 of the messages.").arg(place, format::count(uses[i].retyped)));
        else if (uses[i].retyped > 0)
            editPreview.unchecked.append(Text::tr("%1 changes its type in %2 of the messages. A value that is not "
                                                  "JSON, such as 12,5, is written as text.")
                                             .arg(place, format::count(uses[i].retyped)));
        if (uses[i].added > 0)
            editPreview.added[place] = uses[i].added;
        else if (uses[i].hits == 0 && uses[i].nulls == 0 && editPreview.looked > editPreview.problemCount)
            editPreview.missed << place;
    }
    return editPreview;
}

} // namespace models::replay
