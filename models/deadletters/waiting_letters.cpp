#include "models/deadletters/waiting_letters.h"

#include "models/base/failure_names.h"
#include "models/deadletters/outcomes.h"
#include "models/deadletters/resend_storage.h"
#include "models/deadletters/text.h"

namespace models::deadletters {

namespace {

constexpr int kLetterTopicsReadMax = 5;

/// Samsa reads these topics without being asked, so they must be small.
bool isSmallLetterTopic(const session::Topic& topic) {
    return topic.bytes < 0 ? topic.messages <= 100 : topic.messages <= 1000 && topic.bytes <= 2'000'000;
}

/// Offsets also count transaction markers and repeated letters, so only reading shows that all were sent again.
bool isReadAfterResends(const session::Topic& topic) {
    return topic.messages <= Letters::kListedMax && topic.bytes <= 64'000'000;
}

QString topicListing(const QString& name, const QStringList& letterTopics, const session::TopicsSnapshot& topics) {
    for (const auto& origin : topicsFailingInto(name)) {
        const auto belongs = [&origin](const QString& each) { return isDeadLetterTopicOf(each, origin); };
        if (topics.find(origin) != nullptr && belongs(name) && std::ranges::count_if(letterTopics, belongs) == 1)
            return origin;
    }
    return name;
}

qint64 offsetsNotSent(const session::Topic& topic, QList<sending::Range> sent) {
    std::ranges::sort(sent, {}, &sending::Range::first);
    qint64 count = topic.messages;
    for (const auto& partition : topic.partitions) {
        qint64 next = partition.begin;
        for (const auto& range : std::as_const(sent)) {
            // A range beyond the end belongs to an earlier topic of this name.
            if (range.partition != partition.id || range.until > partition.end || range.until <= next)
                continue;
            count -= range.until - std::max(next, range.first);
            next = range.until;
        }
    }
    return count;
}

void takeLetters(WaitingLetters& waiting, const Letters& read, const ResendRecord& record) {
    waiting.count = {0, {}};
    for (const auto& message : joinLetters(read, record)) {
        if (!message.needsSending())
            continue;
        const auto& group = read.groups[read.letters[message.letter].group];
        const bool isFirst = waiting.count.value++ == 0;
        waiting.origin = isFirst || waiting.origin == group.topic ? group.topic : QString();
        waiting.consumer = isFirst || waiting.consumer == group.consumer ? group.consumer : QString();
        waiting.sinceMs =
            std::max<qint64>(0, isFirst ? message.firstFailedMs : std::min(message.firstFailedMs, waiting.sinceMs));
    }
    if (!record.doubt.isEmpty() && waiting.count.value > 0)
        waiting.count.certainty = Certainty::atMost(Text::tr("others may have sent some of them again"));
}

QString offsetsBasisOf(const session::Topic* topic) {
    if (topic == nullptr)
        return {};
    QString basis = topic->id;
    for (const auto& partition : topic->partitions)
        basis += QStringLiteral(" %1-%2").arg(partition.begin).arg(partition.end);
    return basis;
}

/// `shared` is read for the first topic that needs it.
WaitingLetters countLettersIn(const session::Topic& topic, bool mayRead, const LetterCountSource& source,
                              const WaitingLetters& before, std::optional<Result<SharedEntries>>& shared) {
    WaitingLetters waiting{.topic = topic.name, .isDenied = before.isDenied};
    if (topic.messages < 0 || !topic.messageCertainty.isUpperBound())
        return waiting;
    const LetterTopic letterTopic{source.config, source.clusterId, topic.name, topic.id, source.database.get()};
    const QString basis =
        QStringList{source.clusterId, QString::number(mayRead), offsetsBasisOf(&topic),
                    offsetsBasisOf(source.topics->find(kResendRecordTopic.toString())), localRevision(letterTopic)}
            .join(u';');
    if (basis == before.basis)
        return before;

    if (!shared)
        shared = readSharedEntries(source.config);
    const auto record = *shared ? resendRecordOf(letterTopic, **shared) : std::unexpected(shared->error());
    if (!record)
        return waiting;
    waiting.basis = (*shared)->isBehind ? QString() : basis;
    waiting.count = {offsetsNotSent(topic, record->sentRanges()),
                     Certainty::atMost(Text::tr("the messages were not read"))};
    const bool hasResends = !record->sentRanges().isEmpty();
    if (waiting.isDenied || (!mayRead && (!hasResends || !isReadAfterResends(topic))))
        return waiting;
    JobControl control;
    const auto read = readLetters(source.config, {topic.name, source.masks}, Depth::Whole, control);
    // A message without failure headers may be a dead letter too, so the upper bound stays.
    if (read && read->withheld == 0 && read->others == 0 && read->unread.isEmpty())
        takeLetters(waiting, *read, *record);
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
    std::optional<Result<SharedEntries>> shared;
    int small = 0;
    for (const auto& name : std::as_const(names)) {
        const auto& topic = *source.topics->find(name);
        if (topic.messages == 0 && topic.messageCertainty.isUpperBound())
            continue;
        const bool mayRead = isSmallLetterTopic(topic) && ++small <= kLetterTopicsReadMax;
        all.append(countLettersIn(topic, mayRead, source, known.value(name), shared));
        all.last().listedAt = topicListing(name, names, *source.topics);
    }
    return all;
}

} // namespace models::deadletters
