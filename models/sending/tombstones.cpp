#include "models/sending/tombstones.h"

#include "models/base/format.h"
#include "models/sending/text.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace models::sending {
namespace {

constexpr std::size_t kSentKeyBits = 1 << 25;
constexpr qsizetype kNotedTombstonesMax = 200'000;
constexpr std::size_t kMissingKeysMax = 200'000;
constexpr qsizetype kKeysListed = 5;

std::size_t bitOfKey(const QByteArray& key) {
    return std::hash<std::string_view>()({key.constData(), static_cast<std::size_t>(key.size())}) % kSentKeyBits;
}

/// "partition 3, offset 17, written 2026-11-26 14:00:00"
QString whereStored(const StoredKey& value) {
    const QString place = Text::tr("partition %1, offset %2").arg(value.partition).arg(value.offset);
    return value.timestampMs < 0 ? place : Text::tr("%1, written %2").arg(place, format::dateTime(value.timestampMs));
}

/// "0, 2, 5". The values are sorted by partition.
QString partitionsOf(const QList<StoredKey>& values) {
    QStringList partitions;
    for (const auto& value : values)
        if (const QString number = QString::number(value.partition);
            partitions.isEmpty() || partitions.last() != number)
            partitions.append(number);
    return partitions.join(u", ");
}

} // namespace

QString notCompactedText(const QString& topic) {
    return Text::tr("%1 is not compacted, so a tombstone deletes nothing. Consumers receive it as a null value.")
        .arg(topic);
}

Finding misplacedTombstones(const QString& topic) {
    return Finding::harm(HarmKind::WrongPartition,
                         Text::tr("Samsa can neither find the key of a tombstone in %1 nor tell which partitioner "
                                  "placed it, and in the wrong partition a tombstone deletes nothing. Choose the "
                                  "partitioner (--partitioner) or the partition.")
                             .arg(topic));
}

Tombstones::Tombstones(const Transfer& transfer, std::shared_ptr<KeyIndex> index)
    : m_transfer(transfer)
    , m_index(std::move(index)) {}

bool Tombstones::appliesTo(const Transfer& transfer) {
    return !transfer.checksOnlyLimits && transfer.target.mayBeCompacted();
}

bool Tombstones::guessesPartitions(const Transfer& transfer) {
    return transfer.target.partitionCount > 1 && !transfer.partitioner.isKnown();
}

void Tombstones::noteValue(const QByteArray& key) {
    if (m_sentKeys.empty())
        m_sentKeys.resize(kSentKeyBits);
    m_sentKeys[bitOfKey(key)] = true;
}

bool Tombstones::hasSent(const QByteArray& key) const {
    return !m_sentKeys.empty() && m_sentKeys[bitOfKey(key)];
}

void Tombstones::lookUp(const QByteArrayList& keys, KeyIndex::Scope scope) {
    m_index = std::make_shared<KeyIndex>(m_transfer.config, m_transfer.target.topic, keys, scope);
    if (!m_transfer.target.isNew)
        m_index->read();
}

void Tombstones::note(const client::Record& record, int partition) {
    if (record.key && record.value)
        noteValue(*record.key);
    else if (record.key && m_noted.size() <= kNotedTombstonesMax)
        m_noted.append({*record.key, partition, hasSent(*record.key)});
}

bool Tombstones::lookUpNoted() {
    if (m_noted.isEmpty() || m_noted.size() > kNotedTombstonesMax)
        return m_noted.isEmpty();
    QByteArrayList keys;
    for (const auto& tombstone : std::as_const(m_noted))
        keys.append(tombstone.key);
    lookUp(keys, KeyIndex::Scope::TheseKeys);
    for (const auto& tombstone : std::as_const(m_noted))
        route(tombstone);
    return true;
}

QList<TombstonePlace> Tombstones::place(const QByteArray& key, int partition) {
    // A plan may have waited for its approval, and a stream may run for days.
    const bool mayBeOutdated = m_transfer.isStream || !m_hasPlaced;
    if (!m_index || !m_index->covers(key))
        lookUp({key}, KeyIndex::Scope::AllKeys);
    else if (mayBeOutdated && m_index->isStale())
        m_index->read();
    m_hasPlaced = true;
    return route({key, partition, hasSent(key)});
}

/// Whether the topic that the tombstone is copied from may still have a value for its key, under another schema ID.
bool Tombstones::mayLiveInSource(const QByteArray& key) {
    const auto& source = m_transfer.source;
    if (source.topic.isEmpty())
        return false;
    if (m_transfer.schemaIds == SchemaIds::Copy) // The key has the target's ID by now, so it cannot be looked up.
        return true;
    if (!m_sourceIndex) {
        m_sourceIndex =
            std::make_unique<KeyIndex>(source.config, source.topic, QByteArrayList{key}, KeyIndex::Scope::AllKeys);
        m_sourceIndex->read();
    }
    return !m_sourceIndex->gap().isEmpty() || std::ranges::any_of(m_sourceIndex->find(key), &StoredKey::hasValue);
}

bool Tombstones::reaches(const Tombstone& tombstone, const StoredKey& value, bool isExactKeyKnown) {
    if (tombstone.partition >= 0 && tombstone.partition != value.partition)
        return false;
    if (value.bytes == tombstone.key || m_transfer.encodesKeys)
        return true;
    // An application that moves to a new schema writes the new key and deletes the old one. A copy of that tombstone
    // must not delete the new key. So given bytes are replaced only if nothing suggests such a history.
    return !isExactKeyKnown && !m_transfer.isResumed && !hasSent(value.bytes) && !mayLiveInSource(tombstone.key);
}

QList<TombstonePlace> Tombstones::route(const Tombstone& tombstone) {
    const auto stored = m_index->find(tombstone.key);
    const bool isComplete = m_index->gap().isEmpty();
    const bool isExactKeyKnown =
        tombstone.followsValue || std::ranges::count(stored, tombstone.key, &StoredKey::bytes) > 0;
    QList<TombstonePlace> places;
    for (const auto& value : stored) {
        const std::pair position(value.partition, value.offset);
        if (value.hasValue && reaches(tombstone, value, isExactKeyKnown)) {
            places.append({value.bytes, value.partition});
            m_deleted.insert(position, value);
            m_kept.remove(position);
        } else if (value.hasValue && !m_deleted.contains(position)) {
            m_kept.insert(position, value);
        }
    }
    // Compaction reaches an earlier tombstone only after another message in its partition, so a repetition goes there.
    const bool isTyped = m_transfer.origin == Transfer::Origin::Form && m_transfer.messages.count <= 1;
    if (places.isEmpty() && tombstone.partition < 0 && isTyped)
        for (const auto& earlier : stored)
            if (!earlier.hasValue) {
                places.append({earlier.bytes, earlier.partition});
                m_isDeletedAlready = m_transfer.key.has_value();
            }
    const bool isMissing = isComplete && !tombstone.followsValue && !m_isDeletedAlready &&
                           std::ranges::none_of(stored, &StoredKey::hasValue);
    if (isMissing && m_missing.size() < kMissingKeysMax)
        m_missing.insert(tombstone.key);

    // It also goes where a value with its key would go, unless every value is accounted for.
    const int usual = tombstone.partition >= 0
                          ? tombstone.partition
                          : m_transfer.partitioner.partitionOf(tombstone.key, m_transfer.target.partitionCount);
    const bool hasUsualPlace = std::ranges::any_of(
        places, [&](const TombstonePlace& place) { return place.partition == usual && place.key == tombstone.key; });
    if (!hasUsualPlace && (places.isEmpty() || tombstone.followsValue || !isComplete))
        places.append({tombstone.key, tombstone.partition});
    if (tombstone.partition < 0 && !isComplete && stored.isEmpty() && guessesPartitions(m_transfer))
        m_hasGuessed = true;
    m_hasRepeated = m_hasRepeated || places.size() > 1;
    return places;
}

QString Tombstones::deletedText() const {
    const QString& topic = m_transfer.target.topic;
    QStringList sentences;
    if (!m_transfer.target.isCompacted())
        sentences << Text::tr("Samsa cannot tell whether %1 is compacted. If it is not, a tombstone deletes nothing.")
                         .arg(topic);
    else if (m_deleted.size() == 1)
        sentences
            << Text::tr("A tombstone deletes its key's value in %1 (%2).").arg(topic, whereStored(m_deleted.first()));
    else if (!m_deleted.isEmpty() && m_transfer.key) // A count of partitions would be taken for one of its values.
        sentences
            << Text::tr("The key is deleted from %1 (partitions: %2).").arg(topic, partitionsOf(m_deleted.values()));
    else if (!m_deleted.isEmpty())
        sentences << Text::tr("Tombstones delete %1 values in %2 (partitions: %3).")
                         .arg(format::count(m_deleted.size()), topic, partitionsOf(m_deleted.values()));
    if (m_hasRepeated && !sentences.isEmpty())
        sentences << Text::tr("A tombstone is sent once for each place in which its key may have a value, so "
                              "consumers receive some of them more than once.");
    return sentences.join(u' ');
}

QString Tombstones::keptText() const {
    if (m_kept.isEmpty())
        return {};
    const QString& topic = m_transfer.target.topic;
    const QString fact = m_kept.size() == 1
                             ? Text::tr("The key of a tombstone has a value in another partition or under another "
                                        "schema ID, which stays in %1 (%2).")
                                   .arg(topic, whereStored(m_kept.first()))
                             : Text::tr("The keys of tombstones have %1 values in other partitions or under other "
                                        "schema IDs, which stay in %2 (partitions: %3).")
                                   .arg(format::count(m_kept.size()), topic, partitionsOf(m_kept.values()));
    return fact + u' ' + Text::tr("To delete a key wherever it is, use samsa send --tombstone without a partition.");
}

QString Tombstones::missingText() const {
    const QString& topic = m_transfer.target.topic;
    if (m_isDeletedAlready)
        return Text::tr("The key is deleted already, so this tombstone deletes nothing more.");
    if (m_missing.empty() || m_transfer.target.isNew)
        return {};
    if (m_missing.size() == 1)
        return Text::tr("One tombstone deletes nothing, because Samsa found no such key with a value in %1.")
            .arg(topic);
    const QString count = format::count(std::ssize(m_missing));
    return Text::tr("%1 tombstones delete nothing, because Samsa found no such keys with a value in %2.")
        .arg(m_missing.size() < kMissingKeysMax ? count : Text::tr("At least %1").arg(count), topic);
}

QString Tombstones::uncheckedText() const {
    if (!m_index || m_index->gap().isEmpty())
        return {};
    return Text::tr("Samsa could not look for the keys of tombstones in all of %1 (%2). A value in another partition "
                    "or under another schema ID may stay.")
        .arg(m_transfer.target.topic, m_index->gap());
}

QList<Finding> Tombstones::findings() const {
    QList<Finding> findings;
    if (m_index)
        for (const QString& text : {deletedText(), keptText(), missingText(), uncheckedText()})
            if (!text.isEmpty())
                findings.append({Finding::Level::Warning, text});
    if (m_hasGuessed)
        findings.append(misplacedTombstones(m_transfer.target.topic));
    return findings;
}

QList<operations::PlanLine> Tombstones::lines() const {
    // The keys of a topic may be masked, while those of a form or a file are the user's own.
    if (!m_transfer.source.topic.isEmpty())
        return {};
    QList<operations::PlanLine> lines;
    const auto shown = [this](const QByteArray& key) {
        return key.isEmpty() ? Text::tr("the empty key") : m_index->shown(key);
    };
    const auto countRest = [&lines](const QString& what, qsizetype count) {
        if (count > kKeysListed)
            lines.append({what, {}, Text::tr("and %1 more").arg(format::count(count - kKeysListed))});
    };
    // Even a short plan names the first key of each kind.
    const auto add = [&lines](const QString& what, const QString& key, bool isFirst) {
        const operations::PlanLine line{what, {}, key, {}, true};
        lines.append(isFirst ? operations::essential(line) : line);
    };
    const auto list = [&](const QString& what, const Values& values) {
        auto value = values.cbegin();
        for (qsizetype i = 0; i < kKeysListed && value != values.cend(); ++i, ++value)
            add(what, u"%1 (%2)"_s.arg(shown(value->bytes), whereStored(*value)), i == 0);
        countRest(what, values.size());
    };
    list(m_transfer.target.isCompacted() ? Text::tr("deletes") : Text::tr("found"), m_deleted);
    list(Text::tr("stays"), m_kept);
    if (m_transfer.target.isNew)
        return lines;
    auto key = m_missing.cbegin();
    for (qsizetype i = 0; i < kKeysListed && key != m_missing.cend(); ++i, ++key)
        add(Text::tr("not found"), shown(*key), i == 0);
    countRest(Text::tr("not found"), std::ssize(m_missing));
    return lines;
}

} // namespace models::sending
