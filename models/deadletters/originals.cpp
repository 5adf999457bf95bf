#include "models/deadletters/originals.h"

#include "models/deadletters/value_likeness.h"
#include "models/wire/fetch_reader.h"

#include <algorithm>

namespace models::deadletters {
namespace {

using Original = RestoredLetter::Original;

/// These frameworks copy the bytes that they have read. The others serialize the consumer's objects again.
bool copiesBytes(DeadLetter::Source source) {
    return source == DeadLetter::Source::Connect || source == DeadLetter::Source::Streams ||
           source == DeadLetter::Source::ShareGroup;
}

/// What is left of a key whichever serializer has written it: no schema ID, no quotes and no layout.
QByteArray essenceOf(QByteArray key) {
    constexpr qsizetype kSchemaFrameBytes = 5;
    constexpr qsizetype kLongBytes = 8;
    if (key.size() > kSchemaFrameBytes && key.size() != kLongBytes && key.front() == '\0')
        return key.sliced(kSchemaFrameBytes);
    if (key.startsWith('"') || key.startsWith('{'))
        key.removeIf([](char c) { return c == '"' || c == ' ' || c == '\n'; });
    return key;
}

bool isSameKey(const QByteArray& original, const QByteArray& ofLetter) {
    return essenceOf(original) == essenceOf(ofLetter) || original.toBase64() == essenceOf(ofLetter);
}

const client::Header* headerNamed(const client::Record& letter, const QByteArray& name) {
    const auto found = std::ranges::find(letter.headers, name, &client::Header::name);
    return found == letter.headers.end() ? nullptr : &*found;
}

/// Before 2.5, Karafka uses the partition's number as the key. The user may have named its headers as their own.
bool hasPartitionAsKey(const client::Record& letter, const DeadLetter& failure) {
    const bool isOfKarafka =
        failure.source == DeadLetter::Source::Karafka ||
        (failure.source == DeadLetter::Source::Own && headerNamed(letter, "original_consumer_group") != nullptr);
    return isOfKarafka && letter.key == QByteArray::number(failure.partition);
}

/// Some versions of Karafka keep the original's key in a header, which is empty if there was none.
const client::Header* karafkasKeyHeader(const client::Record& letter) {
    const auto* header = headerNamed(letter, "source_key");
    return header != nullptr ? header : headerNamed(letter, "original_key");
}

bool hasLostKey(const client::Record& letter, const DeadLetter& failure) {
    return hasPartitionAsKey(letter, failure) && karafkasKeyHeader(letter) == nullptr &&
           headerNamed(letter, "source_attempts") == nullptr;
}

RestoredLetter withOriginalKey(const client::Record& letter) {
    RestoredLetter restored{letter, deadLetterOf(letter.headers)};
    if (restored.failure && hasPartitionAsKey(letter, *restored.failure))
        if (const auto* header = karafkasKeyHeader(letter))
            restored.record.key = header->value.value_or(QByteArray()).isEmpty() ? std::nullopt : header->value;
    return restored;
}

bool hasKeyOf(const client::Record& candidate, const client::Record& letter, const DeadLetter& failure) {
    if (copiesBytes(failure.source))
        return candidate.key == letter.key;
    if (!letter.key)
        return failure.timestampMs >= 0 || !candidate.key;
    return candidate.key && isSameKey(*candidate.key, *letter.key);
}

void takeOriginal(RestoredLetter& letter, const client::Record& original) {
    auto headers = original.headers;
    client::removeFailureHeaders(headers);
    letter.record.headers = headers + client::failureHeadersOf(letter.record.headers);
    letter.record.key = original.key;
    letter.record.value = original.value;
    letter.record.timestampMs = original.timestampMs;
    letter.original = Original::Found;
}

/// Spring's JSON serializer writes bytes as a base64 string, and names their type in `typeHeader`. It returns whether
/// `part` was such a string.
bool unwrapBytes(std::optional<QByteArray>& part, QList<client::Header>& headers, const QByteArray& typeHeader) {
    const auto namesBytes = [&](const client::Header& each) { return each.name == typeHeader && each.value == "[B"; };
    if (!part || part->size() < 2 || !part->startsWith('"') || !part->endsWith('"') ||
        std::ranges::none_of(headers, namesBytes))
        return false;
    const auto bytes =
        QByteArray::fromBase64Encoding(part->sliced(1).chopped(1), QByteArray::AbortOnBase64DecodingErrors);
    if (!bytes)
        return false;
    part = *bytes;
    headers.removeIf(namesBytes);
    return true;
}

void takeLetterItself(RestoredLetter& letter) {
    client::Record& record = letter.record;
    const auto source = letter.failure->source;
    if (copiesBytes(source) || source == DeadLetter::Source::Samsa || source == DeadLetter::Source::Karafka)
        return;
    unwrapBytes(record.key, record.headers, "__Key_TypeId__");
    letter.mayLackFields = !unwrapBytes(record.value, record.headers, "__TypeId__");
}

} // namespace

bool RestoredLetter::hasNothingToSend() const {
    // A letter without a value may stand for any message, and as a tombstone it would delete its key.
    return failure && original != Original::Found && (!record.value || hasLostKey(record, *failure));
}

bool isOriginalOf(const client::Record& candidate, const client::Record& letter, const DeadLetter& failure) {
    const bool namesTime = failure.timestampMs >= 0;
    if (namesTime ? candidate.timestampMs != failure.timestampMs : candidate.timestampMs > letter.timestampMs)
        return false;
    if (!letter.key && !letter.value)
        return true;
    const bool knowsKey = !hasLostKey(letter, failure);
    if (knowsKey && !hasKeyOf(candidate, letter, failure))
        return false;
    if (!letter.value)
        return knowsKey || !candidate.value;
    // A serializer may write a tombstone as the text "null".
    const Likeness likeness = likenessOf(candidate.value.value_or("null"), *letter.value);
    if (likeness == Likeness::Identical)
        return true;
    if (!candidate.value && !letter.value->isEmpty())
        return false;
    const bool isKeyed = knowsKey && letter.key, agrees = likeness == Likeness::Agreeing;
    // A listener may have changed a field of its object before it failed.
    if (likeness == Likeness::Different)
        return namesTime && isKeyed && mostFieldsAgree(candidate.value.value_or(QByteArray()), *letter.value);
    if (namesTime || candidate.timestampMs == letter.timestampMs)
        return true;
    // Without the time, the key or the fields must speak for it. Where the bytes should be equal, both must.
    return copiesBytes(failure.source) ? isKeyed && agrees : isKeyed || agrees;
}

Originals::Originals(client::ClientConfig config, IsCancelled isCancelled)
    : m_config(std::move(config))
    , m_isCancelled(std::move(isCancelled)) {}

Result<QList<RestoredLetter>> Originals::restore(const QList<client::Record>& letters) {
    QList<RestoredLetter> restored;
    for (const auto& letter : letters)
        restored.append(withOriginalKey(letter));
    QMap<QString, QList<RestoredLetter*>> byTopic;
    for (auto& letter : restored)
        if (letter.failure && letter.failure->partition >= 0 && letter.failure->offset >= 0 &&
            letter.failure->offset < INT64_MAX)
            byTopic[letter.failure->topic].append(&letter);
    for (const auto& [topic, ofTopic] : byTopic.asKeyValueRange()) {
        const auto fetched = fetch(topic, ofTopic);
        if (fetched)
            continue;
        const bool isDenied = fetched.error().code == ErrorCode::NotAuthorized;
        if (!isDenied && fetched.error().code != ErrorCode::NotFound)
            return std::unexpected(fetched.error());
        for (auto* letter : ofTopic)
            if (letter->original != Original::Found)
                letter->original = isDenied ? Original::Unreadable : Original::Gone;
    }
    for (auto& letter : restored)
        if (letter.failure && letter.original != Original::Found)
            takeLetterItself(letter);
    return restored;
}

wire::Packing Originals::packing() const {
    for (const auto& [topic, ofTopic] : m_readers)
        if (auto packing = wire::packingSeenBy(ofTopic.reader()); !packing.codec.isEmpty())
            return packing;
    return {};
}

Result<void> Originals::fetch(const QString& topic, const QList<RestoredLetter*>& letters) {
    if (!m_readers.contains(topic)) {
        // The consumer may have failed on a message whose transaction was aborted afterwards, or is still open.
        auto opened = TRY(RangeReader::open(m_config, topic, RangeReader::Isolation::Uncommitted, m_isCancelled));
        m_readers.emplace(topic, std::move(opened));
    }
    RangeReader& reader = m_readers.at(topic);
    QList<sending::Range> ranges;
    QHash<std::pair<int, qint64>, QList<RestoredLetter*>> waiting;
    for (auto* letter : letters) {
        const DeadLetter& failure = *letter->failure;
        ranges.append({failure.partition, failure.offset, failure.offset + 1});
        waiting[{failure.partition, failure.offset}].append(letter);
    }
    TRY(reader.read(ranges, [&waiting](const client::Record& candidate) {
        for (auto* letter : waiting.take({candidate.partition, candidate.offset})) {
            letter->original = Original::Gone;
            if (isOriginalOf(candidate, letter->record, *letter->failure))
                takeOriginal(*letter, candidate);
        }
        return Result<void>();
    }));
    for (const auto& [place, missing] : waiting.asKeyValueRange())
        for (auto* letter : missing)
            letter->original = reader.isWithinLog(place.first, place.second) ? Original::Removed : Original::Gone;
    return {};
}

} // namespace models::deadletters
