#include "models/replay/waiting_letters.h"

#include "models/base/failure_names.h"
#include "models/deadletters/dead_letter_analysis.h"
#include "models/replay/open_letters.h"
#include "models/replay/replay_history.h"
#include "models/replay/text.h"

namespace models::replay {

namespace {

constexpr int kLetterTopicsReadMax = 5;

/// Samsa reads these topics without being asked, so they must be small.
bool isSmallLetterTopic(const session::Topic& topic) {
    return topic.bytes < 0 ? topic.messages <= 100 : topic.messages <= 1000 && topic.bytes <= 2'000'000;
}

QString topicListing(const QString& name, const QStringList& letterTopics, const session::TopicsSnapshot& topics) {
    for (const auto& origin : topicsFailingInto(name)) {
        const auto belongs = [&origin](const QString& each) { return isDeadLetterTopicOf(each, origin); };
        if (topics.find(origin) != nullptr && belongs(name) && std::ranges::count_if(letterTopics, belongs) == 1)
            return origin;
    }
    return name;
}

qint64 offsetsNotSent(const session::Topic& topic, QList<SentBack> sent) {
    std::ranges::sort(sent, {}, [](const SentBack& each) { return each.range.first; });
    qint64 count = topic.messages;
    for (const auto& partition : topic.partitions) {
        qint64 next = partition.begin;
        for (const auto& each : std::as_const(sent)) {
            // A range beyond the end belongs to an earlier topic of this name.
            if (each.range.partition != partition.id || each.range.until > partition.end || each.range.until <= next)
                continue;
            count -= each.range.until - std::max(next, each.range.first);
            next = each.range.until;
        }
    }
    return count;
}

void takeLetters(WaitingLetters& waiting, const deadletters::Letters& read, const QList<SentBack>& sent) {
    waiting.count = {0, {}};
    const OpenLetters open(read.letters, sent);
    for (const auto& letter : read.letters) {
        if (!open.isOpen(letter))
            continue;
        const auto& group = read.groups[letter.group];
        const bool isFirst = waiting.count.value++ == 0;
        waiting.origin = isFirst || waiting.origin == group.topic ? group.topic : QString();
        waiting.consumer = isFirst || waiting.consumer == group.consumer ? group.consumer : QString();
        waiting.sinceMs =
            std::max<qint64>(0, std::min(letter.timestampMs, isFirst ? letter.timestampMs : waiting.sinceMs));
    }
}

WaitingLetters countLettersIn(const session::Topic& topic, bool mayRead, const LetterCountSource& source,
                              const WaitingLetters& before) {
    WaitingLetters waiting{.topic = topic.name, .isDenied = before.isDenied};
    if (topic.messages < 0 || !topic.messageCertainty.isUpperBound())
        return waiting;
    ReplayStore store(source.database);
    const auto replays = source.database ? store.sentBack(source.clusterId, topic.name) : QList<StoredReplay>();
    waiting.basis = source.clusterId + topic.id + QString::number(mayRead);
    for (const auto& partition : topic.partitions)
        waiting.basis += QStringLiteral(" %1-%2").arg(partition.begin).arg(partition.end);
    for (const auto& replay : replays.value_or(QList<StoredReplay>()))
        waiting.basis += QStringLiteral(" %1 %2").arg(replay.updatedMs).arg(toString(replay.state));
    if (waiting.basis == before.basis)
        return before;

    const auto sent =
        replays && replays->isEmpty() ? QList<SentBack>() : sentBackFrom(store, source.config, topic.name);
    if (!sent) {
        waiting.basis.clear();
        return waiting;
    }
    waiting.count = {offsetsNotSent(topic, *sent), Certainty::atMost(Text::tr("the messages were not read"))};
    if (!mayRead || waiting.isDenied)
        return waiting;
    JobControl control;
    const auto read =
        deadletters::readLetters(source.config, {topic.name, source.masks}, deadletters::Depth::Whole, control);
    // A message without failure headers may be a dead letter too, so the upper bound stays.
    if (read && read->withheld == 0 && read->others == 0 && read->unread.isEmpty())
        takeLetters(waiting, *read, *sent);
    waiting.isDenied = !read && read.error().code == ErrorCode::NotAuthorized;
    if (read ? !read->unread.isEmpty() : !waiting.isDenied)
        waiting.basis.clear();
    return waiting;
}

} // namespace

QList<WaitingLetters> countWaitingLetters(const LetterCountSource& source, const QList<WaitingLetters>& before) {
    QStringList names = source.topics->names(false);
    names.removeIf(std::not_fn(isNamedForDeadLetters));
    QHash<QString, WaitingLetters> known;
    for (const auto& each : before)
        known.insert(each.topic, each);
    QList<WaitingLetters> all;
    int small = 0;
    for (const auto& name : std::as_const(names)) {
        const auto& topic = *source.topics->find(name);
        if (topic.messages == 0 && topic.messageCertainty.isUpperBound())
            continue;
        const bool mayRead = isSmallLetterTopic(topic) && ++small <= kLetterTopicsReadMax;
        all.append(countLettersIn(topic, mayRead, source, known.value(name)));
        all.last().listedAt = topicListing(name, names, *source.topics);
    }
    return all;
}

} // namespace models::replay
