#include "models/formats/unit_reader.h"

#include "models/formats/import_encoder.h"
#include "models/formats/text.h"
#include "models/registry/registry.h"

namespace models::formats {

UnitReader::UnitReader(ImportFormat format, ImportOptions options, const ImportTarget& target,
                       std::shared_ptr<const ImportEncoder> encoder)
    : m_format(std::move(format))
    , m_options(std::move(options))
    , m_encoder(std::move(encoder)) {
    if (!target.topic.isEmpty())
        m_decoded.emplace(registry::Registry::of(target.config), target.topic, m_options.usesDecoded);
}

MessageRead UnitReader::read(const ImportUnit& unit) {
    m_isKnownValid = unit.isKnownValid;
    ExportNotes notes;
    auto message = messageOf(unit, m_format, caveats, notes);
    if (!message || !*message)
        return message;
    if (notes.transaction != TransactionState::Committed) {
        (notes.transaction == TransactionState::Aborted ? counts.aborted : counts.open).add(unit.line);
        return std::nullopt;
    }
    if (m_decoded)
        TRY(m_decoded->apply(**message, notes, unit.line, counts, caveats));
    takeKeyFromValue(**message);
    return message;
}

std::expected<bool, QString> UnitReader::encode(client::Record& record) {
    if (!m_encoder)
        return false;
    return m_encoder->encode(record, caveats, m_isKeyFromValue ? m_options.keyField : QString(), m_isKnownValid);
}

void UnitReader::takeKeyFromValue(client::Record& record) {
    m_isKeyFromValue = false;
    if (m_options.keyField.isEmpty() || record.key || !record.value)
        return;
    record.key = fieldOfJson(viewOfBytes(*record.value), m_options.keyField);
    m_isKeyFromValue = record.key.has_value();
    if (!record.key && !std::exchange(m_hasMissedKeyField, true))
        caveats.append(Text::tr("Messages without the field “%1” are sent without a key. Check its spelling.")
                           .arg(m_options.keyField));
}

} // namespace models::formats
