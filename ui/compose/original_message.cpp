#include "ui/compose/original_message.h"

#include "models/deadletters/originals.h"
#include "models/deadletters/resend_storage.h"
#include "models/masking/masker.h"
#include "models/messages/comparison.h"
#include "models/replay/message_fetch.h"
#include "ui/shell/error_text.h"

#include <QCoreApplication>

namespace ui::compose {

namespace {

constexpr qsizetype kChangeTextMax = 200;

qint64 sentBackTime(const OriginalRequest& request, const models::client::Record& letter) {
    const auto resends =
        models::deadletters::readResendsOf(request.config, request.database.get(), request.origin.topic, letter);
    return resends && !resends->isEmpty() ? resends->last().sentMs : -1;
}

/// Replaces a dead letter with the message that goes back for it. An error is a sentence.
std::expected<void, QString> restoreLetter(models::replay::EditedOriginal& stored,
                                           const models::client::ClientConfig& config) {
    const auto restored = models::deadletters::Originals(config).restore({stored.record});
    if (!restored)
        return std::unexpected(shell::whatFailed(restored.error()));
    const auto& letter = restored->first();
    if (!letter.failure)
        return {};
    if (letter.hasNothingToSend())
        return std::unexpected(QCoreApplication::translate(
            "Compose", "This dead letter is empty, and its original is gone or cannot be read."));
    stored.failedIn = letter.failure->topic;
    stored.isOriginalGone = letter.original != models::deadletters::RestoredLetter::Original::Found;
    stored.record = letter.record;
    models::client::removeFailureHeaders(stored.record.headers);
    stored.record.partition = letter.failure->partition;
    if (letter.failure->timestampMs > 0)
        stored.record.timestampMs = letter.failure->timestampMs;
    return {};
}

} // namespace

OriginalMessage readOriginal(const OriginalRequest& request) {
    const auto& origin = request.origin;
    OriginalMessage original;
    if (!request.readsContent && !origin.isDeadLetter)
        return original;
    auto record = models::replay::fetchMessage(request.config, origin.topic, origin.partition, origin.offset).result();
    if (record && origin.isDeadLetter)
        original.sentBackMs = sentBackTime(request, *record);
    if (!request.readsContent)
        return original;
    if (!record) {
        original.problem = shell::whatFailed(record.error());
        return original;
    }
    models::masking::Masker masker(request.masks, origin.topic, request.decoders.key, request.decoders.value);
    original.isMaskedLetter = masker.appliesTo(*record);
    if (original.isMaskedLetter)
        return original;
    models::replay::EditedOriginal stored{origin.topic, origin.partition, *record, request.decoders};
    if (origin.isDeadLetter)
        if (const auto restored = restoreLetter(stored, request.config); !restored) {
            original.problem = restored.error();
            return original;
        }
    original.draft =
        models::compose::draftOf(request.targetTopic, stored.record, origin, request.decoders, &original.whyOnlyBytes);
    original.stored = std::make_shared<const models::replay::EditedOriginal>(std::move(stored));
    return original;
}

QStringList describeChanges(const models::replay::EditedOriginal& original, const models::client::Record& edited) {
    auto now = original.record;
    now.key = edited.key;
    now.value = edited.value;
    now.headers = edited.headers;
    const auto comparison = models::messages::compare(original.record, now, original.decoders, original.decoders);
    QStringList lines;
    for (const auto& line : comparison.lines) {
        if (line.group || line.state == models::messages::ComparedLine::State::Same)
            continue;
        const QString before = line.left.left(kChangeTextMax), after = line.right.left(kChangeTextMax);
        if (before.isEmpty())
            lines << QCoreApplication::translate("Compose", "%1  new: %2").arg(line.path, after);
        else if (after.isEmpty())
            lines << QCoreApplication::translate("Compose", "%1  removed").arg(line.path);
        else
            lines << QStringLiteral("%1  %2 \u2192 %3").arg(line.path, before, after);
    }
    if (lines.isEmpty() && !comparison.identical)
        lines << QCoreApplication::translate("Compose", "The bytes differ from those of the original.");
    return lines;
}

} // namespace ui::compose
