#include "models/trace/story.h"

#include "models/base/failure_names.h"
#include "models/changes/cluster_reads.h"
#include "models/deadletters/resend_storage.h"
#include "models/session/observer.h"
#include "models/store/peek.h"
#include "models/store/state_paths.h"

#include <QCoreApplication>
#include <QSet>
#include <map>
#include <set>

namespace models::trace {
namespace {

using StepKind = Step::Kind;

/// After a rewind, other messages get the offsets that are in the log. Their timestamps are later than this allows.
constexpr qint64 kClockSlackMs = 5'000;

/// What the name of a topic says about its messages.
StepKind kindByName(const QString& topic) {
    return isNamedForDeadLetters(topic) ? StepKind::DeadLetter
           : isNamedForRetries(topic)   ? StepKind::Retry
                                        : StepKind::Message;
}

Step stepOf(const search::TraceHit& hit, StepKind byName) {
    Step step{.hit = hit, .timeMs = hit.record.timestampMs, .failure = deadletters::deadLetterOf(hit.record.headers)};
    if (hit.record.mask && !hit.record.mask->withheld.isEmpty())
        step.kind = StepKind::Withheld;
    else if (byName != StepKind::Message)
        step.kind = byName;
    else if (step.failure)
        step.kind = StepKind::DeadLetter;
    else if (!hit.record.value)
        step.kind = StepKind::Tombstone;
    return step;
}

/// It refers to its topic and its record.
struct Content {
    QStringView topic;
    QByteArrayView key, value;

    bool operator==(const Content& other) const {
        return value == other.value && key == other.key && topic == other.topic;
    }
    friend std::size_t qHash(const Content& content, std::size_t seed) {
        return qHashMulti(seed, content.topic, content.key, content.value);
    }
};

Content contentIn(const QString& topic, const client::Record& record) {
    const auto viewOf = [](const auto& bytes) { return bytes ? QByteArrayView(*bytes) : QByteArrayView(); };
    return {topic, viewOf(record.key), viewOf(record.value)};
}

/// Works out what each step is, and which steps must follow which.
class Sequencer {
public:
    explicit Sequencer(const QList<search::TraceHit>& hits) {
        QHash<QString, StepKind> byName;
        m_steps.reserve(hits.size()); // The entries refer to them.
        for (const auto& hit : hits) {
            auto named = byName.constFind(hit.topic);
            if (named == byName.cend())
                named = byName.insert(hit.topic, kindByName(hit.topic));
            Step& step = m_steps.emplace_back(stepOf(hit, *named));
            // Of several steps at the same time, a retry comes after the message, and a dead letter last.
            const int rank = step.kind == StepKind::DeadLetter ? 2 : step.kind == StepKind::Retry ? 1 : 0;
            m_byPlace.try_emplace({hit.topic, hit.record.partition, hit.record.offset},
                                  Entry{step, {step.timeMs, rank}});
        }
    }

    void markSent(const replay::LoggedArrival& arrival) {
        const auto& [topic, partition] = arrival.place;
        const bool isMixed = arrival.offsets.count != arrival.offsets.last - arrival.offsets.first + 1;
        const auto end = m_byPlace.upper_bound({topic, partition, arrival.offsets.last});
        for (auto at = m_byPlace.lower_bound({topic, partition, arrival.offsets.first}); at != end; ++at) {
            Entry& entry = at->second;
            const auto& record = entry.step.hit.record;
            // Among the messages of other producers, ours are those that repeat one of the source.
            const Entry* source = isMixed ? entriesWith(contentIn(arrival.sourceTopic, record)).value(0) : nullptr;
            if (record.timestampMs > arrival.arrivedMs + kClockSlackMs ||
                (isMixed && (source == nullptr || source == &entry)))
                continue;
            // A tombstone that is based on a message deletes it, and does not send it again.
            const StepKind kind = arrival.isSentBack                       ? StepKind::SentBack
                                  : entry.step.kind == StepKind::Tombstone ? StepKind::Tombstone
                                                                           : StepKind::SentAgain;
            setSent(entry, kind, arrival.sourceTopic, arrival.sentMs, isMixed);
            m_loggedSources.insert(arrival.sourceTopic);
        }
    }

    void markSent(const deadletters::ResendEntry& resent) {
        for (const auto& letter : resent.letters) {
            const auto found = m_byPlace.find({resent.target.topic, resent.target.partition, letter.arrivedAt});
            // In a topic that was created again, a later message may have that offset.
            if (found != m_byPlace.end() &&
                found->second.step.hit.record.timestampMs <= resent.sentMs + kClockSlackMs) {
                setSent(found->second, StepKind::SentBack, resent.topic, resent.sentMs, false);
                m_recordedFrom[found->first] = resent.topic;
            }
        }
        m_loggedSources.insert(resent.topic);
    }

    void linkFailures(const QMap<QString, deadletters::ResendRecord>& letters) {
        QList<Entry*> failures;
        for (auto& [place, entry] : m_byPlace)
            if (entry.step.failure && !entry.step.isSent())
                failures.append(&entry);
        // A message that was sent back may fail again, so its own time must be settled before that of its dead letter.
        std::ranges::stable_sort(
            failures, {}, [](const Entry* entry) { return std::pair(entry->step.failure->offset, entry->order); });
        for (Entry* letter : std::as_const(failures)) {
            Step& step = letter->step;
            const auto record = letters.value(step.hit.topic);
            const auto identity = deadletters::identityOf(*step.failure, step.hit.record);
            if (const auto resends = record.resendsOf(identity); !resends.isEmpty())
                step.sentBackMs = resends.last().sentMs;
            step.failedAgain = record.causeOf(identity).has_value();
            followCause(*letter);
            precedeCopies(*letter);
        }
    }

    [[nodiscard]] QList<Step> takeSteps() && {
        std::vector<std::pair<std::pair<qint64, int>, Step*>> sorted;
        sorted.reserve(m_byPlace.size());
        for (auto& [place, entry] : m_byPlace)
            sorted.emplace_back(entry.order, &entry.step);
        std::ranges::stable_sort(sorted, {}, [](const auto& each) { return each.first; });
        // Most steps keep the order of their hits, and a long list of them is large.
        if (std::ssize(sorted) < m_steps.size() ||
            !std::ranges::is_sorted(sorted, {}, [](const auto& each) { return each.second; })) {
            QList<Step> all;
            all.reserve(std::ssize(sorted));
            for (const auto& [order, step] : sorted)
                all.append(std::move(*step));
            m_steps = std::move(all);
        }
        markDuplicates(m_steps);
        return std::move(m_steps);
    }

private:
    using Place = std::tuple<QString, int, qint64>;
    struct Entry {
        Step& step;
        std::pair<qint64, int> order; ///< A time, and the rank among the steps of that time.
        void follow(const Entry& earlier) { order = std::max(order, {earlier.order.first, earlier.order.second + 1}); }
    };

    /// In the order of partitions and offsets. Most traces never ask, so the first question makes the index.
    QList<Entry*> entriesWith(const Content& content) {
        if (m_byContent.isEmpty())
            for (auto& [place, entry] : m_byPlace)
                m_byContent[contentIn(entry.step.hit.topic, entry.step.hit.record)].append(&entry);
        return m_byContent.value(content);
    }

    static void setSent(Entry& entry, StepKind kind, const QString& from, qint64 sentMs, bool isInferred) {
        entry.step.kind = kind;
        entry.step.sentFrom = from;
        entry.step.timeMs = kind == StepKind::Tombstone ? entry.step.hit.record.timestampMs : sentMs;
        entry.step.isTimed = true;
        entry.step.isInferred = isInferred;
        entry.order = {sentMs, 0};
    }

    void followCause(Entry& letter) {
        Step& step = letter.step;
        const auto& failure = *step.failure;
        step.isTimed = step.timeMs != failure.timestampMs && failure.source != deadletters::DeadLetter::Source::Connect;
        const auto cause = m_byPlace.find({failure.topic, failure.partition, failure.offset});
        if (cause == m_byPlace.end())
            return;
        const Step& failed = cause->second.step;
        // The record of this letter's topic knows neither plain replays nor what was sent from other topics.
        step.failedAgain = step.failedAgain || (failed.isSent() && m_recordedFrom[cause->first] != step.hit.topic);
        if (step.timeMs <= failed.timeMs) {
            step.timeMs = failed.timeMs;
            step.isTimed = false;
        }
        letter.order.first = step.timeMs;
        letter.follow(cause->second);
    }

    /// The copies are the later messages with the letter's content in the partition where it failed.
    void precedeCopies(const Entry& letter) {
        const QString& topic = letter.step.hit.topic;
        const auto& record = letter.step.hit.record;
        const auto& failure = *letter.step.failure;
        QList<Entry*> copies = entriesWith(contentIn(failure.topic, record));
        copies.removeIf([&](const Entry* entry) {
            const auto& other = entry->step.hit.record;
            return failure.offset < 0 || other.partition != failure.partition || other.offset <= failure.offset;
        });
        bool needsCopy = letter.step.sentBackMs >= 0 && !m_loggedSources.contains(topic);
        for (auto at = copies.crbegin(); at != copies.crend(); ++at) {
            Entry& copy = **at;
            const qint64 timestampMs = copy.step.hit.record.timestampMs;
            if (copy.step.kind == StepKind::Message && std::exchange(needsCopy, false)) {
                setSent(copy, StepKind::SentBack, topic, letter.step.sentBackMs, true);
                copy.follow(letter);
            } else if (copy.step.kind == StepKind::SentBack && letter.step.sentBackMs >= 0) {
                copy.follow(letter);
            } else if (copy.step.kind == StepKind::Message &&
                       (timestampMs == record.timestampMs || timestampMs == failure.timestampMs)) {
                // Somebody else may have sent it back with the old timestamp. In any case it did not cause the failure.
                copy.step.isTimed = false;
                copy.follow(letter);
            }
        }
    }

    QList<Step> m_steps;
    std::map<Place, Entry> m_byPlace;
    QHash<Content, QList<Entry*>> m_byContent;
    QSet<QString> m_loggedSources;
    std::map<Place, QString> m_recordedFrom; ///< The dead-letter topic whose record names the step.
};

Result<Sendings> sendingsFor(const QList<search::TraceHit>& hits, operations::Context& context) {
    QMap<QString, bool> hasLetters;
    for (const auto& hit : hits)
        hasLetters[hit.topic] = hasLetters.value(hit.topic) || deadletters::deadLetterOf(hit.record.headers);
    Sendings sendings;
    // Opening samsa.db, or creating it, would take a good part of a trace's time.
    const auto isEmpty = [path = store::databasePath()](const char* table) { return store::isKnownEmpty(path, table); };
    const bool hasLocal = !hits.isEmpty() && !(isEmpty("arrival") && isEmpty("resend") && isEmpty("earlier_resend"));
    const bool hasAnyLetter = !hasLetters.keys(true).isEmpty();
    if (!hasLocal && !hasAnyLetter)
        return sendings;
    auto* database = hasLocal ? TRY(context.backend<store::Database>()) : nullptr;
    const auto& config = context.cluster().config;
    const auto metadata = TRY(changes::metadataOf(context));
    const bool readsShared = hasAnyLetter && changes::topicIn(metadata, kResendRecordTopic.toString()) != nullptr;
    const auto shared = readsShared ? TRY(deadletters::readSharedEntries(config)) : deadletters::SharedEntries();
    for (const auto& topic : metadata.topics) {
        if (hasLocal && hasLetters.contains(topic.name))
            sendings.arrivals += TRY(replay::arrivalsIn(*database, metadata.clusterId, topic));
        if (hasLetters.value(topic.name))
            sendings.letters[topic.name] = TRY(
                deadletters::resendRecordOf({config, metadata.clusterId, topic.name, topic.topicId, database}, shared));
    }
    return sendings;
}

} // namespace

Result<QList<search::LateOffsets>> sentWithin(const TimeRange& times, operations::Context& context) {
    QList<search::LateOffsets> sent;
    if (!times.fromMs)
        return sent;
    auto* database = TRY(context.backend<store::Database>());
    const auto metadata = TRY(changes::metadataOf(context));
    for (const auto& topic : metadata.topics)
        for (const auto& arrival : TRY(replay::arrivalsIn(*database, metadata.clusterId, topic)))
            if (arrival.arrivedMs >= *times.fromMs && (!times.untilMs || arrival.sentMs < *times.untilMs))
                sent.append({topic.name, arrival.place.partition, arrival.offsets.first, arrival.offsets.last});
    return sent;
}

void markDuplicates(QList<Step>& steps) {
    QSet<Content> seen;
    seen.reserve(steps.size());
    for (Step& step : steps) {
        if (step.kind != StepKind::Message && step.kind != StepKind::Duplicate)
            continue;
        const qsizetype before = seen.size();
        seen.insert(contentIn(step.hit.topic, step.hit.record));
        step.kind = seen.size() == before ? StepKind::Duplicate : StepKind::Message;
    }
}

Story storyOf(const search::TraceResult& found, const Sendings& sendings) {
    Sequencer sequencer(found.hits);
    for (const auto& arrival : sendings.arrivals)
        sequencer.markSent(arrival);
    for (const auto& record : sendings.letters)
        for (const auto& entry : record.entries())
            sequencer.markSent(entry);
    sequencer.linkFailures(sendings.letters);
    return {std::move(sequencer).takeSteps(), found.gaps, found.insideWords, found.notes};
}

Story readStory(search::TraceResult found, operations::Context& context) {
    const auto sendings = sendingsFor(found.hits, context);
    if (!sendings)
        found.gaps.append(QCoreApplication::translate("Trace", "it is unknown which messages Samsa has sent again (%1)")
                              .arg(sendings.error().why));
    found.gaps.removeDuplicates();
    return storyOf(found, sendings.value_or(Sendings()));
}

void addReaders(Story& story, const session::GroupsSnapshot* groups) {
    story.knowsAllGroups = groups != nullptr && groups->completeness.isExact() && !groups->pending;
    if (groups == nullptr)
        return;
    QHash<QString, QList<qsizetype>> stepsIn;
    std::set<std::tuple<QString, QString, int, qint64>> skipped;
    for (qsizetype i = 0; i < story.steps.size(); ++i) {
        const Step& step = story.steps[i];
        stepsIn[step.hit.topic].append(i);
        if (const auto& failure = step.failure; failure && failure->source == deadletters::DeadLetter::Source::Samsa)
            skipped.insert({failure->group, failure->topic, failure->partition, failure->offset});
    }
    for (const auto& group : groups->groups) {
        story.knowsAllGroups = story.knowsAllGroups && !group.error;
        if (group.isReplay || group.error)
            continue;
        QMap<QString, QHash<int, session::GroupPartition>> topics;
        for (const auto& each : group.partitions)
            if (stepsIn.contains(each.partition.topic))
                topics[each.partition.topic].insert(each.partition.partition, each);
        std::optional<Waiting> first;
        for (const auto& [topic, partitions] : topics.asKeyValueRange())
            for (const qsizetype i : stepsIn.value(topic)) {
                Step& step = story.steps[i];
                const auto& record = step.hit.record;
                const auto own = partitions.value(record.partition);
                if (skipped.contains({group.id, topic, record.partition, record.offset}))
                    continue;
                (own.committed > record.offset ? step.readBy : step.unreadBy).append(group.id);
                if (own.committed <= record.offset && (!first || i < first->step))
                    first = {group.id, i, own.committed < 0 ? -1 : std::max<qint64>(0, record.offset - own.position()),
                             group.isIdle()};
            }
        if (first)
            story.waiting.append(*first);
    }
}

std::shared_ptr<const session::GroupsSnapshot> readGroups(const operations::Context& context) {
    const auto seen = session::Observer(context.cluster().config, std::chrono::seconds(3)).observeGroups();
    return seen ? seen->groups : nullptr;
}

} // namespace models::trace
