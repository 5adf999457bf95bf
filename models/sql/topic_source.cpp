#include "models/sql/topic_source.h"

#include "models/base/format.h"
#include "models/masking/saved_masks.h"
#include "models/registry/registry.h"
#include "models/search/settled_spans.h"
#include "models/sql/connection.h"
#include "models/sql/text.h"

namespace models::sql {
namespace {

using namespace Qt::StringLiterals;

constexpr qint64 kSampledOffsets = 200; ///< At each end of a partition.
constexpr qsizetype kSampledPartitionsMax = 16;

/// Sorts the keys on disk, because a topic may have more of them than memory holds.
Result<OffsetLists> latestOf(RowStream& stream, const Connection& keys, search::Coverage& coverage) {
    TRY(keys.execute(u"CREATE TABLE keys(partition, offset, timestamp, key, deleted)"_s));
    const auto insert = TRY(keys.prepare(u"INSERT INTO keys VALUES(?, ?, ?, ?, ?)"_s));
    while (TRY(stream.next())) {
        if (stream.at(kKey).kind == Value::Kind::Null) {
            ++coverage.withoutKey;
            continue;
        }
        for (std::size_t column = kPartition; column <= kValue; ++column)
            bindValue(insert, static_cast<int>(column) + 1, stream.at(column));
        TRY(keys.step(insert));
    }
    // Beside max(), SQLite takes the other columns from the row that has the maximum.
    const auto select = TRY(keys.prepare(u"SELECT partition, max(offset), timestamp, key, deleted FROM keys "
                                         "GROUP BY key, partition ORDER BY key, partition"_s));
    OffsetLists latest;
    std::optional<std::string> key;
    std::array<qint64, kValue + 1> newest{};
    bool hasValue = false; // Whether the key ends with a value in any partition.
    const auto finishKey = [&] {
        if (key && newest[kValue] == 0)
            latest[static_cast<int>(newest[kPartition])].push_back(newest[kOffset]);
        else if (hasValue)
            ++coverage.halfDeletedKeys;
        hasValue = false;
    };
    while (TRY(keys.step(select))) {
        const auto bytes = columnOf(select, kKey).bytes;
        const bool isNextKey = key != bytes;
        if (isNextKey) {
            finishKey();
            key = bytes;
        }
        hasValue = hasValue || columnOf(select, kValue).integer == 0;
        if (!isNextKey && columnOf(select, kTimestamp).integer < newest[kTimestamp])
            continue;
        for (std::size_t column = kPartition; column <= kValue; ++column)
            newest[column] = columnOf(select, column).integer;
    }
    finishKey();
    for (auto& [partition, offsets] : latest)
        std::ranges::sort(offsets);
    return latest;
}

} // namespace

bool Narrowing::covers(const Narrowing& other) const {
    return std::ranges::equal(bounds, other.bounds, &Bounds::covers) &&
           (!partitions || (other.partitions && partitions->contains(*other.partitions)));
}

Result<std::unique_ptr<TopicSource>> TopicSource::open(Reads& reads, const QString& topic) {
    const auto schemas = registry::Registry::of(reads.context.cluster().config);
    auto source = std::make_unique<TopicSource>(
        reads,
        TopicFormat{topic, std::make_shared<serdes::Decoder>(reads.options.keyChoices.value(topic), schemas, topic),
                    std::make_shared<serdes::Decoder>(reads.options.valueChoices.value(topic), schemas, topic),
                    TRY(masking::masksForReading(reads.context, topic, reads.options.showsOriginals))});
    const auto scan = TRY(reads.openScan());
    // In this order, a message that arrives between the two requests does not look like one that is held back.
    source->m_written = TRY(scan->spans(topic, {}));
    source->m_committed = TRY(search::settledSpans(
        *scan, topic,
        {.fromMs = {}, .partitions = {}, .readCommitted = true, .findsLocalBegin = !reads.options.readsRemote},
        source->m_written));
    reads.keep(scan);
    const auto& spans = source->m_committed;
    if (!spans.isEmpty() && std::ranges::all_of(spans, [](const auto& span) { return span.error.has_value(); }))
        return std::unexpected(*spans.first().error);
    return source;
}

QList<masking::Rule> TopicSource::maskRules() const {
    auto rules = m_format.masks.rulesFor(topic());
    for (const auto& field : std::as_const(m_reads.coverageOf(topic()).inheritedMasks))
        rules.append({topic(), field});
    return rules;
}

Result<const TopicSample*> TopicSource::sample() {
    if (m_sample)
        return &*m_sample;
    QList<wire::ScanRange> newest, oldest;
    for (const auto& [partition, span] : m_committed.asKeyValueRange()) {
        const qint64 begin = std::max(span.begin, span.localBegin);
        if (span.error || begin >= span.end || newest.size() == kSampledPartitionsMax)
            continue;
        newest.append({partition, std::max(begin, span.end - kSampledOffsets), span.end});
        if (begin < newest.last().from)
            oldest.append({partition, begin, std::min(begin + kSampledOffsets, newest.last().from)});
    }
    TopicSample sample;
    TRY(addToSample(newest, sample));
    TRY(addToSample(oldest, sample));
    return &*(m_sample = std::move(sample));
}

Result<void> TopicSource::addToSample(const QList<wire::ScanRange>& ranges, TopicSample& sample) {
    const RowShape shape{.hasKey = true, .hasValue = true, .hasHeaders = true, .showsTypes = true};
    RowStream stream(m_reads, m_format, TRY(m_reads.openScan()), {.shape = shape, .ranges = ranges, .isSample = true});
    JsonFields json;
    // The order of the columns must not depend on which broker answers first.
    std::map<qint64, TopicSample> byPartition;
    for (; TRY(stream.next()); ++sample.messages) {
        auto& found = byPartition[stream.at(kPartition).integer];
        const Value value = stream.at(kValue);
        json.describe(stream.at(kKey), found.key);
        json.describe(stream.at(kHeaders), found.headers);
        if (stream.rowProblem().isEmpty() || value.bytes.starts_with('{'))
            json.describe(value, found.value);
        const bool isOfKey = stream.at(kKey).kind == Value::Kind::Blob && value.kind == Value::Kind::Text;
        if (!stream.rowProblem().isEmpty() && !isOfKey && ++sample.unread == 1)
            sample.problem = stream.rowProblem();
    }
    for (const auto& [partition, found] : byPartition) {
        mergeFields(sample.key, found.key);
        mergeFields(sample.value, found.value);
        mergeFields(sample.headers, found.headers);
    }
    return {};
}

Result<std::unique_ptr<RowStream>> TopicSource::read(const RowShape& shape, const Narrowing& narrowing,
                                                     bool onlyLatest) {
    StreamOrder order{.shape = shape, .only = onlyLatest ? TRY(latest()) : nullptr};
    const auto& [partitions, offsets, times] = narrowing.bounds;
    if (times.least > 0)
        order.times.fromMs = times.least;
    if (times.most != Bounds().most)
        order.times.untilMs = times.most + 1;
    const auto scan = TRY(m_reads.openScan());
    const Spans byTime = order.times.fromMs ? TRY(scan->spans(topic(), {order.times.fromMs, {}, false})) : Spans();
    auto& coverage = order.coverage;
    coverage.hasTimeRange = order.times.isLimited();
    for (const auto& [partition, span] : m_committed.asKeyValueRange()) {
        if (!partitions.covers({partition, partition}) ||
            (narrowing.partitions && !narrowing.partitions->contains(partition)))
            continue;
        if (span.error) {
            coverage.addProblem({.partition = partition, .error = *span.error});
            continue;
        }
        const auto timed = byTime.value(partition);
        const qint64 wanted = std::max({span.begin, offsets.least, timed.error ? 0 : timed.begin});
        const qint64 from = std::max(wanted, span.localBegin);
        const qint64 to = std::min(span.end - 1, offsets.most) + 1;
        coverage.remoteOffsets += std::max<qint64>(0, std::min(from, std::max(to, wanted)) - wanted);
        if (offsets.most >= span.end && std::max(wanted, span.end) < m_written.value(partition).end)
            coverage.heldBack.insert(partition);
        if (from > 0 && from == span.logBegin)
            coverage.oldestMs.insert(partition, -1);
        if (from < to && (order.only == nullptr || order.only->contains(partition)))
            order.ranges.append({partition, from, to});
    }
    if (m_format.masks.appliesTo(topic()) &&
        (shape.hasKey || shape.hasValue || shape.hasHeaders || !shape.fields.empty())) {
        QStringList masked;
        for (const auto& rule : m_format.masks.rulesFor(topic()))
            masked.append(rule.field);
        masked.removeDuplicates();
        m_reads.account.notes.append(
            masked.isEmpty() ? Text::tr("%1 has masking rules, so the query sees its masked values.").arg(topic())
                             : Text::tr("%1 has masking rules, so the query sees substitutes for %2. Comparing those "
                                        "with an original finds nothing.")
                                   .arg(topic(), masked.join(u", ")));
    }
    return std::make_unique<RowStream>(m_reads, m_format, scan, std::move(order));
}

Result<const OffsetLists*> TopicSource::latest() {
    if (m_latest)
        return &*m_latest;
    search::Coverage coverage;
    const auto stream = TRY(read({.identifiesKeys = true}, {}, false));
    m_latest = TRY(latestOf(*stream, TRY(Connection::open(m_reads.isStopped)), coverage));
    m_reads.coverageOf(topic()).add(coverage);
    return &*m_latest;
}

} // namespace models::sql
