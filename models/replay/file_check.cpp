#include "models/replay/file_check.h"

#include "models/base/language.h"
#include "models/client/bulk_producer.h"
#include "models/formats/unit_reader.h"
#include "models/masking/connect_secrets.h"
#include "models/replay/text.h"
#include "models/sending/dead_letter_check.h"

#include <QDateTime>
#include <algorithm>
#include <thread>

namespace models::replay {
namespace {

constexpr std::size_t kPieceBytes = 1 << 20, kPieceUnitsMax = 20'000;
constexpr std::size_t kMaskedFieldsMax = 100;

void widenFileTimes(FileFacts& facts, qint64 timestampMs) {
    if (timestampMs < 0)
        return;
    facts.oldestMs = facts.oldestMs < 0 ? timestampMs : std::min(facts.oldestMs, timestampMs);
    facts.newestMs = std::max(facts.newestMs, timestampMs);
}

void countFileMessage(client::Record record, qint64 nowMs, FileFacts& facts) {
    facts.placed += record.partition >= 0 ? 1 : 0;
    facts.highestPartition = std::max(facts.highestPartition, record.partition);
    widenFileTimes(facts, record.timestampMs);
    facts.lacksConnectSecrets = facts.lacksConnectSecrets || masking::lacksConnectSecrets(record);
    if (facts.deadLetterWarning.isEmpty())
        facts.deadLetterWarning = sending::deadLetterWarning(record.headers, facts.target.topic);
    if (record.timestampMs < 0)
        record.timestampMs = nowMs;
    facts.summary.add(record);
}

void addLaterSchemaUse(sending::SchemaUse& use, const sending::SchemaUse& later) {
    use.withId += later.withId;
    use.withoutId += later.withoutId;
    use.hasMoreIds = use.hasMoreIds || later.hasMoreIds;
    for (const auto& [id, example] : later.examples) {
        if (const auto known = use.examples.find(id); known != use.examples.end())
            known->second.mayBeNumber = known->second.mayBeNumber && example.mayBeNumber;
        else if (use.examples.size() < sending::SchemaUse::kIdsMax)
            use.examples.emplace(id, example);
        else
            use.hasMoreIds = true;
    }
}

void addLaterSummary(sending::MessageSummary& summary, const sending::MessageSummary& later) {
    using Summary = sending::MessageSummary;
    for (const auto sum : {&Summary::count, &Summary::keyed, &Summary::keyless, &Summary::tombstones, &Summary::bytes})
        summary.*sum += later.*sum;
    summary.widen(later);
    addLaterSchemaUse(summary.keys, later.keys);
    addLaterSchemaUse(summary.values, later.values);
}

void addLaterFacts(FileFacts& facts, const FileFacts& later) {
    addLaterSummary(facts.summary, later.summary);
    facts.placed += later.placed;
    facts.problemCount += later.problemCount;
    facts.alreadyEncoded += later.alreadyEncoded;
    facts.lacksConnectSecrets = facts.lacksConnectSecrets || later.lacksConnectSecrets;
    if (facts.deadLetterWarning.isEmpty())
        facts.deadLetterWarning = later.deadLetterWarning;
    facts.highestPartition = std::max(facts.highestPartition, later.highestPartition);
    widenFileTimes(facts, later.oldestMs);
    widenFileTimes(facts, later.newestMs);
    facts.isMasked = facts.isMasked || later.isMasked;
    facts.exported.add(later.exported);
    facts.digests.add(later.digests);
    facts.first += later.first.mid(0, FileFacts::kFirstMax - facts.first.size());
    facts.problems += later.problems.mid(0, FileFacts::kProblemsMax - facts.problems.size());
    facts.caveats += later.caveats;
    facts.caveats.removeDuplicates();
}

/// A message that was made a tombstone has lost the substitutes of its value.
bool holdsSubstitutes(const client::Record& record) {
    const auto isStillThere = [&record](const QString& field) { return record.value || !field.startsWith(u"value"); };
    return record.mask && std::ranges::any_of(record.mask->fields, isStillThere);
}

/// It succeeds if the unit is a message that can be sent, or nothing at all.
std::expected<void, QString> checkFileUnit(const formats::ImportUnit& unit, qint64 nowMs, formats::UnitReader& reader,
                                           FileFacts& facts, std::set<QString>& maskedFields) {
    auto message = reader.read(unit);
    if (!message)
        return std::unexpected(message.error());
    if (!*message)
        return {};
    client::Record& record = **message;
    if (const auto refused = client::BulkProducer::cannotSend(record))
        return std::unexpected(refused->why);
    if (record.mask && maskedFields.size() < kMaskedFieldsMax)
        maskedFields.insert(record.mask->fields.begin(), record.mask->fields.end());
    facts.isMasked = facts.isMasked || holdsSubstitutes(record);
    const auto readable = facts.first.size() < FileFacts::kFirstMax ? *message : std::nullopt;
    const bool hadSchema = TRY(reader.encode(record));
    facts.alreadyEncoded += hadSchema ? 1 : 0;
    countFileMessage(std::move(record), nowMs, facts);
    if (readable)
        facts.first.append(*readable);
    return {};
}

} // namespace

FileCheck::FileCheck(FileFacts& facts)
    : m_facts(facts)
    , m_reading(facts) {}

void FileCheck::add(const formats::ImportUnit& unit) {
    m_piece.text += unit.text;
    m_piece.units.emplace_back(unit, unit.text.size());
    if (m_piece.text.size() < kPieceBytes && m_piece.units.size() < kPieceUnitsMax)
        return;
    // Messages may be huge, so the number of pieces in memory is small even on a large machine.
    static const std::size_t threads = std::clamp(std::thread::hardware_concurrency(), 1U, 4U);
    startPiece(std::launch::async);
    if (m_running.size() > threads)
        collectOldestPiece();
}

void FileCheck::finish() {
    startPiece(std::launch::deferred);
    while (!m_running.empty())
        collectOldestPiece();
    m_facts.messages = m_facts.summary.count;
    m_facts.bytes = m_facts.summary.bytes;
    m_facts.largestBytes = m_facts.summary.largestBytes;
    m_facts.keyless = m_facts.summary.keyless;
    m_facts.tombstones = m_facts.summary.tombstones;
    const QString fieldList = QStringList(m_maskedFields.begin(), m_maskedFields.end()).join(u", ");
    if (m_facts.isMasked)
        m_facts.caveats.append(
            Text::tr("The file was exported with masks, so these fields have substitutes in place of "
                     "their real values: %1.")
                .arg(fieldList));
    else if (!m_maskedFields.empty())
        m_facts.caveats.append(
            Text::tr("The file was exported with masks in %1. Its tombstones have no values, so that "
                     "matters only if their keys were taken from there.")
                .arg(fieldList));
}

FileCheck::CheckedPiece FileCheck::check(Piece piece, const FileFacts& reading, bool isInEnglish) {
    std::optional<language::InEnglish> english;
    if (isInEnglish)
        english.emplace();
    CheckedPiece checked;
    FileFacts& facts = checked.facts;
    formats::UnitReader reader(reading.format, reading.options, reading.target, reading.encoder);
    facts.target.topic = reading.target.topic;
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    std::string_view rest = piece.text;
    for (auto& [unit, size] : piece.units) {
        unit.text = rest.substr(0, size);
        rest.remove_prefix(size);
        facts.digests.add(unit.text);
        const auto isMessage = checkFileUnit(unit, nowMs, reader, facts, checked.maskedFields);
        if (!isMessage && facts.problemCount++ < FileFacts::kProblemsMax)
            facts.problems.append({unit.line, isMessage.error()});
    }
    facts.exported = reader.counts;
    facts.caveats = reader.caveats;
    checked.piece = std::move(piece);
    return checked;
}

void FileCheck::startPiece(std::launch launch) {
    m_running.push_back(
        std::async(launch, check, std::exchange(m_piece, {}), std::cref(m_reading), language::InEnglish::isActive()));
}

void FileCheck::collectOldestPiece() {
    auto checked = m_running.front().get();
    m_running.pop_front();
    addLaterFacts(m_facts, checked.facts);
    if (m_maskedFields.size() < kMaskedFieldsMax)
        m_maskedFields.merge(checked.maskedFields);
    m_piece = std::move(checked.piece);
    m_piece.text.clear();
    m_piece.units.clear();
}

} // namespace models::replay
