#include "models/search/trace.h"

#include "models/base/format.h"
#include "models/base/names.h"
#include "models/changes/cluster_reads.h"
#include "models/masking/saved_masks.h"
#include "models/registry/registry.h"
#include "models/search/id_places.h"
#include "models/search/search_run.h"

#include <QCoreApplication>
#include <deque>
#include <map>
#include <ranges>
#include <thread>

namespace models::search {
namespace {

using namespace Qt::StringLiterals;

struct TraceText {
    Q_DECLARE_TR_FUNCTIONS(Trace)
};

constexpr qsizetype kTopicsAtOnce = 4;
constexpr qsizetype kHitsOfOneId = 10'000, kHitsOfFurtherId = 50;
constexpr qint64 kBytesOfOneId = 256 << 20, kBytesOfFurtherId = 64 << 10, kHitBytesMax = qint64{2} << 30;

Result<Pattern> patternOf(const TraceOrder& order, PatternKind kind) {
    if (order.ids.isEmpty() || std::ranges::any_of(order.ids, [](const QString& id) { return id.trimmed().isEmpty(); }))
        return fail(ErrorCode::Invalid, u"ID"_s, TraceText::tr("it is empty"));
    if (std::ranges::any_of(order.ids, [](const QString& id) { return id.contains(u'\n'); }))
        return fail(ErrorCode::Invalid, u"ID"_s, TraceText::tr("it has a line break"));
    auto pattern = Pattern::make(kind, order.ids.join(u'\n').trimmed(), order.letterCase);
    if (!pattern)
        return fail(ErrorCode::Invalid, u"ID"_s, toText(pattern.error()));
    return *pattern;
}

/// It sorts pointers, because a hit is large.
QList<TraceHit> inTimeOrder(std::deque<TraceHit> hits) {
    std::vector<std::pair<qint64, TraceHit*>> order;
    order.reserve(hits.size());
    for (auto& hit : hits)
        order.emplace_back(hit.record.timestampMs, &hit);
    std::ranges::sort(order, {}, [](const auto& each) {
        return std::tie(each.first, each.second->topic, each.second->record.partition, each.second->record.offset);
    });
    QList<TraceHit> sorted;
    sorted.reserve(std::ssize(order));
    for (const auto& [timestampMs, hit] : order)
        sorted.append(std::move(*hit));
    return sorted;
}

/// Turns the options into those for the messages among `late` whose timestamps are before the options' times.
SearchOptions optionsForLate(SearchOptions options, const QList<LateOffsets>& late) {
    options.times = {.untilMs = options.times.fromMs};
    std::map<std::pair<int, qint64>, qint64> firstByLast;
    for (const auto& each : late) {
        options.partitions.insert(each.partition);
        options.from.insert(each.partition, std::min(each.first, options.from.value(each.partition, each.first)));
        firstByLast.emplace(std::pair(each.partition, each.last), each.first);
    }
    qint64 first = 0;
    int partition = -1;
    for (auto& [last, own] : firstByLast | std::views::reverse) // Sendings that ran together overlap.
        first = own = std::exchange(partition, last.first) == last.first ? std::min(first, own) : own;
    options.accepts = [firstByLast](int in, qint64 offset) {
        const auto range = firstByLast.lower_bound({in, offset});
        return range != firstByLast.end() && range->first.first == in && range->second <= offset;
    };
    return options;
}

} // namespace

Result<QStringList> topicsMatching(const QStringList& patterns, operations::Context& context, QStringList& gaps) {
    const auto metadata = TRY(changes::metadataOf(context));
    QStringList topics;
    const QStringList wanted = patterns.isEmpty() ? QStringList{u"*"_s} : patterns;
    for (const auto& pattern : wanted) {
        const qsizetype before = topics.size();
        for (const auto& topic : metadata.topics)
            if (topic.name == pattern || (matchesGlob(pattern, topic.name) && !isInternalTopic(topic.name)))
                topics.append(topic.name);
        if (topics.isEmpty() && patterns.isEmpty())
            return fail(ErrorCode::NotFound, {}, TraceText::tr("This login sees no topics to search."));
        if (topics.size() == before)
            return fail(ErrorCode::NotFound, pattern,
                        TraceText::tr("no topic that this login can see has such a name"));
    }
    if (std::ranges::any_of(wanted, hasWildcards))
        if (const auto visibility = changes::topicVisibility(context); !visibility.isExact())
            gaps.append(visibility.reason);
    topics.removeDuplicates();
    return topics;
}

struct Trace::Private {
    struct Topic {
        QString name;
        masking::Masks masks;
        QList<LateOffsets> late;
    };

    /// Takes the matches of one topic.
    struct Sink final : MatchSink {
        Sink(Private& of, const Topic& from, Decoders with)
            : trace(of)
            , topic(from)
            , decoders(std::move(with)) {
            maskWith(topic.masks, topic.name, decoders);
        }

        void match(int worker, const wire::ScanBatch& batch, const wire::RawRecord& raw) override {
            auto [ids, places] = placesOfIds(raw, *trace.list->idFinder(), decoders);
            TraceHit hit{topic.name, {}, std::move(places), decoders, std::move(ids)};
            if (!hit.ids.isEmpty())
                hit.record = masked(worker, wire::recordOf(batch, raw));
            // The names on the way to the ID may be data, such as the keys of a map.
            if (hit.record.mask)
                for (auto& place : hit.places)
                    place = place.left(place.indexOf(u'.', place.indexOf(u'.') + 1)).section(u'[', 0, 0);
            if (hit.record.mask && !hit.record.mask->withheld.isEmpty())
                hit.places.clear();
            if (hit.places.size() > 1)
                hit.places.removeDuplicates();
            trace.add(std::move(hit), std::ssize(raw.body));
        }

        Private& trace;
        const Topic& topic;
        const Decoders decoders;
    };

    explicit Private(TraceOrder given)
        : order(std::move(given))
        , hitsMax(order.hitsMax > 0 ? order.hitsMax : kHitsOfOneId + (order.ids.size() - 1) * kHitsOfFurtherId)
        , hitBytesMax(std::min(kHitBytesMax, kBytesOfOneId + (order.ids.size() - 1) * kBytesOfFurtherId)) {}

    void add(TraceHit hit, qint64 bytes) {
        std::unique_lock lock(mutex);
        if (hit.ids.isEmpty()) {
            result.insideWords += order.ids.size() == 1 ? 1 : 0;
        } else if (hitCount < hitsMax && hitBytes < hitBytesMax) {
            hits.push_back(std::move(hit));
            ++hitCount;
            hitBytes += bytes;
        } else {
            const QString gap =
                (order.ids.size() == 1 ? TraceText::tr("the trace stopped after %1 messages with the ID")
                                       : TraceText::tr("the trace stopped after %1 messages with the IDs"))
                    .arg(format::count(hitCount));
            lostHitsIn.insert(hit.topic);
            lock.unlock();
            stop(gap);
        }
    }

    void stop(const QString& why) {
        const std::lock_guard lock(mutex);
        if (!std::exchange(isStopped, true))
            result.gaps.append(why);
        for (const auto& scan : scans)
            scan->cancel();
    }

    Result<SearchEnd> search(const std::shared_ptr<wire::TopicScan>& scan, const Topic& topic, const Decoders& decoders,
                             const SearchOptions& options, Coverage& coverage) {
        Sink sink(*this, topic, decoders);
        Pattern own = *pattern;
        own.setDecoders(decoders);
        SearchRun run(scan, own, sink);
        auto end = run.run(topic.name, options);
        coverage.add(run.coverage());
        if (!end && end.error().code != ErrorCode::Cancelled)
            coverage.addProblem({.error = end.error()});
        if (!options.accepts)
            messages += run.progress().scanned;
        return end;
    }

    /// One scan reads topic after topic, so that it connects only once.
    void work(const std::shared_ptr<wire::TopicScan>& scan, const client::ClientConfig& config, qint64 share) {
        const auto schemas = registry::Registry::of(config);
        for (qsizetype index = next++; index < topics.size(); index = next++) {
            const Topic& topic = topics.at(index);
            const auto [key, value] = order.choices.value(topic.name);
            const Decoders decoders{std::make_shared<serdes::Decoder>(key, schemas, topic.name),
                                    std::make_shared<serdes::Decoder>(value, schemas, topic.name),
                                    std::make_shared<serdes::Unread>()};
            SearchOptions options;
            options.times = order.times;
            options.remote = order.readsRemote ? RemoteData::Unchecked : RemoteData::Skip;
            options.scan.readCommitted = options.scan.keepsConnections = true;
            options.scan.bytesPerSecond = (static_cast<qint64>(order.bytesPerSecond) + share - 1) / share;
            options.scan.bytesMax = static_cast<qint64>(order.bytesMax); // A scan counts the bytes of all its runs.
            Coverage& coverage = coverages[static_cast<std::size_t>(index)];
            auto end = search(scan, topic, decoders, options, coverage);
            if (end == SearchEnd::Finished && !topic.late.isEmpty())
                end = search(scan, topic, decoders, optionsForLate(options, topic.late), coverage);
            if (end ? *end == SearchEnd::Stopped : end.error().code == ErrorCode::Cancelled)
                return;
            if (end == SearchEnd::Budget)
                return stop(TraceText::tr("reading stopped at the limit of %1")
                                .arg(format::bytes(static_cast<qint64>(order.bytesMax))));
            ++done;
            const std::lock_guard lock(mutex);
            finished.insert(topic.name);
        }
    }

    const TraceOrder order;
    const qsizetype hitsMax;
    const qint64 hitBytesMax;
    std::optional<Pattern> list;
    std::optional<Pattern> pattern; ///< It is a text for a single ID, and so also meets that inside longer words.
    QList<Topic> topics;
    std::vector<Coverage> coverages; ///< By topic. Only the worker that searches a topic writes its own.
    std::atomic<qsizetype> next{0}, done{0}, topicCount{0};
    std::atomic<qint64> messages{0};
    std::mutex mutex; ///< Guards the members below.
    TraceResult result;
    std::deque<TraceHit> hits; ///< They move into the result at the end.
    qsizetype hitCount = 0;
    qint64 hitBytes = 0;
    bool isStopped = false;
    QSet<QString> finished, lostHitsIn; ///< The names of topics.
    std::vector<std::shared_ptr<wire::TopicScan>> scans;
};

Trace::Trace(TraceOrder order)
    : m_private(std::make_unique<Private>(std::move(order))) {}

Trace::~Trace() = default;

Result<TraceResult> Trace::run(operations::Context& context, const Result<QList<LateOffsets>>& late) {
    auto& d = *m_private;
    d.list = TRY(patternOf(d.order, PatternKind::List));
    d.pattern = d.order.ids.size() > 1 ? *d.list : TRY(patternOf(d.order, PatternKind::Text));
    QStringList gaps;
    if (!late)
        gaps.append(TraceText::tr("it is unknown which messages Samsa has sent again (%1)").arg(late.error().why));
    QHash<QString, QList<LateOffsets>> lateIn;
    for (const auto& each : late.value_or(QList<LateOffsets>()))
        lateIn[each.topic].append(each);
    const auto masks = TRY(masking::masksForReading(context, {}, false)); // They hold the rules of all topics.
    for (const auto& topic : TRY(topicsMatching(d.order.topics, context, gaps)))
        d.topics.append({topic, d.order.showsOriginals ? TRY(masking::masksForReading(context, topic, true)) : masks,
                         lateIn.value(topic)});
    for (const auto& topic : std::as_const(d.topics))
        d.coverages.push_back({topic.name});
    d.topicCount = d.topics.size();
    // A single scan can keep to a limit on bytes exactly, however they are spread over the topics.
    const qsizetype share = d.order.bytesMax > 0 ? 1 : std::min(kTopicsAtOnce, d.topics.size());
    {
        std::vector<std::jthread> workers;
        for (qsizetype i = 0; i < share; ++i) {
            const std::shared_ptr scan = TRY(wire::TopicScan::open(context.cluster().config));
            const std::lock_guard lock(d.mutex);
            d.scans.push_back(scan);
            if (!d.isStopped)
                workers.emplace_back([&d, scan, &context, share] { d.work(scan, context.cluster().config, share); });
        }
    }
    const std::lock_guard lock(d.mutex);
    d.scans.clear();
    d.result.hits = inTimeOrder(std::exchange(d.hits, {}));
    d.result.coverages = {d.coverages.begin(), d.coverages.end()};
    for (const auto& topic : std::as_const(d.topics))
        if (!d.finished.contains(topic.name) || d.lostHitsIn.contains(topic.name))
            d.result.unfinished.append(topic.name);
    const Caveats caveats = caveatsOf(d.result.coverages, d.result.hits.size());
    d.result.gaps += caveats.gaps + gaps;
    d.result.notes = caveats.notes;
    return d.result;
}

void Trace::stop() {
    m_private->stop(TraceText::tr("the trace was stopped"));
}

TraceProgress Trace::progress() const {
    const std::lock_guard lock(m_private->mutex);
    return {m_private->done, m_private->topicCount, m_private->hitCount, m_private->messages};
}

} // namespace models::search
