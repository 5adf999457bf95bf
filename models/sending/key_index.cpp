#include "models/sending/key_index.h"

#include "models/masking/masker.h"
#include "models/masking/saved_masks.h"
#include "models/registry/registry.h"
#include "models/sending/key_identity.h"
#include "models/sending/text.h"
#include "models/sending/tombstones.h"
#include "models/wire/record_copy.h"
#include "models/wire/topic_scan.h"

#include <QDeadlineTimer>
#include <algorithm>
#include <mutex>

namespace models::sending {
namespace {

constexpr qint64 kIndexFreshMs = 60'000;
constexpr qint64 kIndexEntryBytes = 200; ///< What an entry takes beside the bytes of its key.
constexpr std::chrono::seconds kIndexPatience{10};

std::string_view asView(const QByteArray& bytes) {
    return {bytes.constData(), static_cast<std::size_t>(bytes.size())};
}

QByteArray deepCopyOf(const QByteArray& bytes) {
    return {bytes.constData(), bytes.size()};
}

/// A partition's messages arrive in their true order, whatever their timestamps say.
void insertByAge(QList<client::Record>& messages, const client::Record& record) {
    qsizetype at = messages.size();
    while (at > 0 && messages[at - 1].partition != record.partition &&
           messages[at - 1].timestampMs > record.timestampMs)
        --at;
    messages.insert(at, record);
}

} // namespace

/// One call of read().
class KeyIndex::Reader final : private wire::ScanSink {
public:
    Reader(KeyIndex& index, const LookupBounds& bounds, const Visitor& visit)
        : m_index(index)
        , m_bounds(bounds)
        , m_visit(visit)
        , m_deadline(bounds.time) {}

    Result<void> run() {
        m_scan = TRY(wire::TopicScan::open(m_index.m_config));
        const auto all = TRY(m_scan->spans(m_index.m_topic, {.fromMs = {}, .partitions = {}, .findsLocalBegin = true}));
        const auto stable =
            TRY(m_scan->spans(m_index.m_topic, {.fromMs = {}, .partitions = {}, .readCommitted = true}));
        QList<wire::ScanRange> committed, unsettled;
        for (const auto& [partition, span] : all.asKeyValueRange()) {
            const auto settled = stable.value(partition, span);
            if (const auto& error = span.error ? span.error : settled.error) {
                noteGap(error->why);
                continue;
            }
            qint64& position = m_index.m_positions[partition];
            if (span.localBegin > std::max(span.begin, position))
                noteGap(Text::tr("its older messages are only in remote storage"));
            const qint64 from = std::max({span.begin, span.localBegin, position});
            position = std::max(from, settled.end);
            if (from < position)
                committed.append({partition, from, position});
            if (position < span.end)
                unsettled.append({partition, position, span.end});
        }
        TRY(scan(committed));
        // An open transaction hides all that follows it from a reader of committed messages.
        m_isCommitted = false;
        return m_index.m_gap.isEmpty() ? scan(unsettled) : Result<void>();
    }

    void noteGap(const QString& why) {
        if (m_index.m_gap.isEmpty())
            m_index.m_gap = why;
    }

private:
    Result<void> scan(const QList<wire::ScanRange>& ranges) {
        if (ranges.isEmpty())
            return {};
        const wire::ScanOptions options{.readCommitted = m_isCommitted,
                                        .checkCrc = true,
                                        .bytesMax = m_bounds.readBytes,
                                        .patience = kIndexPatience};
        if (TRY(m_scan->run(m_index.m_topic, ranges, options, *this)) != wire::ScanEnd::Finished)
            noteGap(Text::tr("it is too large to be read in full"));
        return {};
    }

    [[nodiscard]] QString whyStop() const {
        if (m_bounds.isCancelled && m_bounds.isCancelled())
            return Text::tr("reading it was cancelled");
        if (m_deadline.hasExpired())
            return Text::tr("reading it takes too long");
        return m_index.m_memoryBytes > m_bounds.memoryBytes ? Text::tr("it has too many keys") : QString();
    }

    Result<void> take(int, const wire::ScanBatch& batch) override {
        std::unique_lock lock(m_mutex);
        if (const QString why = whyStop(); !why.isEmpty()) {
            noteGap(why);
            lock.unlock();
            m_scan->cancel();
            return {};
        }
        wire::RecordCursor cursor(batch);
        for (wire::RawRecord raw; cursor.next(raw);) {
            if (!raw.hasKey() || (!m_isCommitted && !raw.hasValue() && !m_bounds.countsUnsettledTombstones))
                continue;
            const bool isWanted = m_index.note(
                raw.key, {{}, batch.partition, raw.offset, raw.timestampMs, raw.hasValue(), m_isCommitted});
            if (isWanted && m_visit && m_isCommitted)
                m_visit(wire::recordOf(batch, raw));
        }
        if (cursor.broken())
            noteGap(Text::tr("some of its messages are damaged"));
        return {};
    }

    void problem(const wire::ScanProblem& problem) override {
        const std::scoped_lock lock(m_mutex);
        noteGap(problem.error.why);
    }

    KeyIndex& m_index;
    const LookupBounds m_bounds;
    const Visitor& m_visit;
    const QDeadlineTimer m_deadline;
    std::unique_ptr<wire::TopicScan> m_scan;
    std::mutex m_mutex; ///< Guards the index during a scan.
    bool m_isCommitted = true;
};

KeyIndex::KeyIndex(client::ClientConfig config, QString topic, const QByteArrayList& keys, Scope scope)
    : m_config(std::move(config))
    , m_topic(std::move(topic))
    , m_scope(scope)
    , m_identity(std::make_unique<KeyIdentity>(registry::Registry::of(m_config), m_topic, keys.first())) {
    for (const auto& key : keys)
        m_keys.insert(deepCopyOf(m_identity->of(asView(key))), {});
}

KeyIndex::~KeyIndex() = default;

void KeyIndex::read(const LookupBounds& bounds, const Visitor& visit) {
    Reader reader(*this, bounds, visit);
    if (const auto done = reader.run(); !done)
        reader.noteGap(done.error().why);
    reader.noteGap(m_identity->problem());
    m_age.start();
}

bool KeyIndex::note(std::string_view key, StoredKey message) {
    const QByteArray identity = m_identity->of(key);
    auto entry = m_keys.find(identity);
    if (entry == m_keys.end() && m_scope == Scope::TheseKeys)
        return false;
    if (entry == m_keys.end())
        entry = m_keys.insert(deepCopyOf(identity), {});
    for (auto& known : *entry) {
        if (known.partition == message.partition && asView(known.bytes) == key) {
            message.bytes = known.bytes;
            known = std::move(message);
            return true;
        }
    }
    message.bytes = QByteArrayView(key).toByteArray();
    m_memoryBytes += kIndexEntryBytes + identity.size() + message.bytes.size();
    entry->append(std::move(message));
    return true;
}

bool KeyIndex::covers(const QByteArray& key) const {
    return m_scope == Scope::AllKeys || m_keys.contains(m_identity->of(asView(key)));
}

QList<StoredKey> KeyIndex::find(const QByteArray& key) const {
    auto found = m_keys.value(m_identity->of(asView(key)));
    if (found.size() > 1)
        std::ranges::stable_sort(found, {}, &StoredKey::partition);
    return found;
}

bool KeyIndex::isStale() const {
    return m_gap.isEmpty() && m_age.isValid() && m_age.hasExpired(kIndexFreshMs);
}

QString KeyIndex::shown(const QByteArray& key) const {
    return m_identity->shown(key);
}

Result<KeyHistory> historyOfKey(const operations::Context& context, const QString& topic, const QByteArray& key,
                                const HistoryOptions& options) {
    const auto& config = context.cluster().config;
    const auto masks = TRY(masking::masksForReading(context, topic, false));
    KeyHistory history;
    const auto index = std::make_shared<KeyIndex>(config, topic, QByteArrayList{key}, KeyIndex::Scope::TheseKeys);
    index->read(options.bounds, [&](const client::Record& record) {
        ++history.messageCount;
        insertByAge(history.messages, record);
        if (history.messages.size() > options.messagesMax)
            history.messages.removeFirst();
        if (record.value)
            ++history.valueCounts[record.partition];
        if (record.value && options.foundValue)
            options.foundValue();
    });
    history.gap = index->gap();

    const auto decoder = std::make_shared<serdes::Decoder>(serdes::Choice(), registry::Registry::of(config), topic);
    masking::Masker masker(masks, topic, decoder, decoder);
    for (auto& message : history.messages) {
        const auto stored = std::exchange(message, masker.maskOrWithhold(message));
        const bool isWithheld = message.mask && !message.mask->withheld.isEmpty();
        history.isKeyMasked = history.isKeyMasked || (!isWithheld && message.key != stored.key);
    }
    for (auto place : index->find(key)) {
        place.bytes.clear();
        if (place.hasValue)
            history.places.append(place);
    }
    const Transfer transfer{.config = config, .target = {.topic = topic}, .encodesKeys = options.encodesKey};
    for (const auto& place : Tombstones(transfer, index).place(key, -1))
        history.tombstonePartitions.append(place.partition);
    return history;
}

} // namespace models::sending
