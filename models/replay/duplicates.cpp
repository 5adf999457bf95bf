#include "models/replay/duplicates.h"

#include "models/base/format.h"
#include "models/replay/text.h"
#include "models/serdes/field_name.h"

#include <QCryptographicHash>
#include <algorithm>

namespace models::replay {
namespace {

constexpr std::size_t kComparedMessagesMax = 20'000'000;

} // namespace

Result<messages::FieldPath> parseDistinctField(const QString& text) {
    const auto field = TRY(serdes::parseFieldName(text));
    const bool isHeader = field.part == serdes::FieldName::Part::Headers;
    if ((isHeader && field.steps.empty()) ||
        std::ranges::count(field.steps, serdes::PathStep::Kind::Any, &serdes::PathStep::kind) > 0)
        return fail(ErrorCode::Invalid, text, Text::tr("name one field, such as value.orderId, key or headers.id"));
    messages::FieldPath path{serdes::toText(serdes::FieldName{field.part})};
    for (const auto& step : field.steps) {
        const QString name = QString::fromStdString(step.name);
        path << (isHeader ? serdes::safeText(name) : name);
    }
    return path;
}

Result<void> Duplicates::note(const client::Record& record, bool isSelected) {
    using Kind = messages::Cell::Kind;
    if (!isSelected && !m_entries.empty() && !m_entries.back().stays && m_entries.back().partition == record.partition)
        return {};
    if (m_entries.size() >= kComparedMessagesMax)
        return fail(ErrorCode::Refused, Text::tr("leave out duplicates"),
                    Text::tr("Samsa compares at most %1 messages. Choose a shorter range")
                        .arg(format::count(kComparedMessagesMax)));
    auto& entry = m_entries.emplace_back(Entry{.timestampMs = record.timestampMs,
                                               .offset = record.offset,
                                               .partition = record.partition,
                                               .stays = isSelected});
    if (!isSelected || !record.value) // Without its tombstone, a deleted key would live on in the target.
        return {};
    // A whole key or value is compared as Kafka does it, by its bytes.
    const auto& whole = m_column.path.first() == u"key" ? record.key : record.value;
    const bool isWhole = m_column.path.size() == 1;
    const auto cell =
        isWhole ? messages::Cell{whole ? Kind::Text : Kind::Null} : messages::RecordCells(record, m_topic).at(m_column);
    m_undecoded += cell.kind == Kind::Unknown ? 1 : 0;
    const bool isAbsent = cell.kind == Kind::Missing || cell.kind == Kind::Null ||
                          (cell.kind == Kind::Text && (isWhole ? whole->isEmpty() : cell.text.isEmpty()));
    m_withoutField += isAbsent ? 1 : 0;
    entry.hasField = cell.kind != Kind::Unknown && !isAbsent;
    if (entry.hasField) {
        const QByteArray bytes = isWhole ? *whole : QByteArray(static_cast<char>(cell.kind) + cell.text.toUtf8());
        std::copy_n(QCryptographicHash::hash(bytes, QCryptographicHash::Sha256).cbegin(), entry.digest.size(),
                    entry.digest.begin());
    }
    return {};
}

void Duplicates::visit(const std::function<void(const client::Record& place, bool stays)>& visitor) {
    std::vector<Entry*> compared;
    for (auto& entry : m_entries)
        if (entry.hasField)
            compared.push_back(&entry);
    std::ranges::sort(compared, {}, [](const Entry* entry) {
        return std::tie(entry->digest, entry->timestampMs, entry->partition, entry->offset);
    });
    for (std::size_t i = 1; i < compared.size(); ++i)
        if (compared[i]->digest == compared[i - 1]->digest) {
            compared[i]->stays = false;
            ++m_leftOut;
        }
    client::Record place;
    for (const auto& entry : m_entries) {
        place.partition = entry.partition;
        place.offset = entry.offset;
        place.timestampMs = entry.timestampMs;
        visitor(place, entry.stays);
    }
}

QStringList Duplicates::warnings() const {
    QStringList all;
    const QString field = m_column.path.join(u'.');
    if (m_withoutField > 0)
        all << Text::tr("%1 is missing, null or empty in %2 of the messages. They are all sent.")
                   .arg(field, format::count(m_withoutField));
    if (m_undecoded > 0)
        all << Text::tr("%1 of the messages could not be decoded to compare %2. They are all sent.")
                   .arg(format::count(m_undecoded), field);
    return all;
}

} // namespace models::replay
