#include "models/compose/key_past.h"

#include "models/base/format.h"
#include "models/compose/text.h"
#include "models/messages/record_cells.h"
#include "models/registry/registry.h"

#include <numeric>

namespace models::compose {
namespace {

PastMessage pastMessageOf(const client::Record& record, const messages::ExportedTopic& topic) {
    PastMessage message{record.partition, record.offset, record.timestampMs};
    message.isMasked = record.mask != nullptr;
    messages::RecordCells cells(record, topic);
    if (record.mask && !record.mask->withheld.isEmpty())
        message.value.text = Text::tr("withheld");
    else if (!record.value)
        message.isTombstone = true;
    else if (const auto& decoded = cells.decoded(false))
        message.value = shownValue(*decoded);
    else
        message.value.text = serdes::preview(*record.value);
    return message;
}

/// The best come first.
enum class FieldInterest { WrongInDraft, ChangedBefore, ChangedByDraft, Constant, RepeatsKey };

FieldInterest interestOf(const QString& name, const KeyPast& past, const NextMessage& next) {
    QSet<QString> texts;
    for (const auto& message : past.messages)
        if (const auto* cell = message.value.find(name))
            texts.insert(cell->text);
    const auto* drafted = next.value.find(name);
    if (drafted != nullptr && drafted->isWrong)
        return FieldInterest::WrongInDraft;
    if (texts.size() > 1)
        return FieldInterest::ChangedBefore;
    if (name == next.idField || texts.contains(next.keyText))
        return FieldInterest::RepeatsKey;
    return drafted != nullptr && !texts.contains(drafted->text) ? FieldInterest::ChangedByDraft
                                                                : FieldInterest::Constant;
}

} // namespace

QString valuesText(qint64 count) {
    return count == 1 ? Text::tr("1 value") : Text::tr("%1 values").arg(format::count(count));
}

std::optional<sending::StoredKey> KeyPast::latest() const {
    if (!isComplete() || history.places.isEmpty())
        return std::nullopt;
    return *std::ranges::max_element(history.places, {}, &sending::StoredKey::timestampMs);
}

QString KeyPast::countText() const {
    if (state == State::Reading)
        return valueCount == 0 ? Text::tr("Looking for the key\u2026")
                               : Text::tr("At least %1, still counting").arg(valuesText(valueCount));
    if (isComplete())
        return valueCount == 0 ? Text::tr("No values") : valuesText(valueCount);
    return valueCount == 0 ? QString() : Text::tr("At least %1").arg(valuesText(valueCount));
}

KeyPast readKeyPast(const operations::Context& context, const QString& topic, const QByteArray& key,
                    const sending::HistoryOptions& options) {
    const auto history = sending::historyOfKey(context, topic, key, options);
    if (!history)
        return {.state = KeyPast::State::Read, .history = {.gap = history.error().why}};
    const auto& counts = history->valueCounts;
    KeyPast past{KeyPast::State::Read, std::accumulate(counts.begin(), counts.end(), qint64{0}), *history};
    if (history->isKeyMasked) // Beside the typed key, the values would show whom a pseudonym belongs to.
        return past;
    const auto decoder =
        std::make_shared<serdes::Decoder>(serdes::Choice(), registry::Registry::of(context.cluster().config), topic);
    const messages::ExportedTopic decoding{topic, {decoder, decoder}};
    for (const auto& record : history->messages)
        past.messages.prepend(pastMessageOf(record, decoding));
    return past;
}

QStringList tellingFields(const KeyPast& past, const NextMessage& next, qsizetype fieldsMax) {
    const auto withFields =
        std::ranges::find_if(past.messages, [](const PastMessage& each) { return !each.value.fields.isEmpty(); });
    if (withFields == past.messages.end())
        return {};
    const auto& fields = withFields->value.fields;
    QList<std::pair<FieldInterest, qsizetype>> ranked;
    for (qsizetype i = 0; i < fields.size(); ++i)
        ranked.append({interestOf(fields[i].name, past, next), i});
    std::ranges::sort(ranked);
    ranked = ranked.mid(0, fieldsMax);
    std::ranges::sort(ranked, {}, [](const auto& each) { return each.second; });
    QStringList names;
    for (const auto& each : std::as_const(ranked))
        names.append(fields[each.second].name);
    return names;
}

} // namespace models::compose
