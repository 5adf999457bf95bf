#include "models/connect/diagnosis.h"

#include "models/changes/cluster_reads.h"
#include "models/connect/connect_queries.h"
#include "models/connect/failure_trace.h"
#include "models/connect/sink_reader.h"
#include "models/connect/text.h"
#include "models/wire/admin_client.h"

#include <QRegularExpression>

namespace models::connect {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds kDiagnosisTimeout{15};
/// A sink that commits seldom may have read this far beyond its committed offset.
constexpr qint64 kExaminedMax = 200'000;
/// How many messages after a bad one are tested, to tell one bad message from a wrong converter.
constexpr qint64 kFollowersExamined = 100;
constexpr qint64 kAllBadMin = 3;
constexpr qsizetype kSuspectsMax = 50;

/// What the test of one partition's keys, or of its values, has found.
struct FaultyPart {
    qint64 offset = -1; ///< Of the first message with the fault.
    qint64 earlier = 0;
    qint64 count = 0;
    bool isQuoted = false; ///< The first such message contains what the trace quotes.
};

struct ExaminedPartition {
    QString topic;
    Backlog backlog = {};
    qint64 examined = 0;
    qint64 firstOffset = -1;
    qint64 beforeNamed = -1; ///< The messages before the one that the trace names, once that was met.
    FaultyPart key = {};
    FaultyPart value = {};
};

class SinkExaminer {
public:
    SinkExaminer(Diagnosis& diagnosis, const FailureTrace& trace)
        : m_diagnosis(diagnosis)
        , m_trace(trace)
        , m_testsKeys(canReport(trace.fault, diagnosis.connector.config.value(u"key.converter"_s)))
        , m_testsValues(canReport(trace.fault, diagnosis.connector.config.value(u"value.converter"_s))) {}

    void read(const client::ClientConfig& connection, const QString& topic, const SinkOffsets& committed,
              const QDeadlineTimer& deadline) {
        QMap<int, ExaminedPartition> partitions;
        const auto backlogs = readBacklog(
            connection, m_diagnosis.connector, topic, -1, committed, deadline,
            [&](const client::Record& record) { return examine(topic, record, partitions[record.partition]); });
        if (!backlogs) {
            m_isComplete = false;
            m_diagnosis.notes.append(Text::tr("Samsa could not read %1. %2").arg(topic, backlogs.error().why));
            return;
        }
        bool isComplete = true;
        for (const auto& backlog : *backlogs) {
            auto partition = partitions.value(backlog.partition);
            partition.topic = topic;
            partition.backlog = backlog;
            isComplete = isComplete && backlog.isComplete && partition.examined < kExaminedMax;
            if (partition.examined > 0)
                m_partitions.append(partition);
        }
        if (!isComplete)
            m_diagnosis.notes.append(
                Text::tr("Samsa has examined only a part of the uncommitted messages of %1.").arg(topic));
        m_isComplete = m_isComplete && isComplete;
    }

    /// Returns a sentence if all examined messages have the fault, so that skipping would not help.
    QString addSuspects() {
        for (const auto& partition : std::as_const(m_partitions))
            if (partition.beforeNamed >= 0) {
                add(partition, m_trace.offset, partition.beforeNamed, Confidence::Certain,
                    Text::tr("The trace names it."));
                return {};
            }
        // Unless the connector names its converters, only the trace can say whether a key or a value is meant.
        const auto has = [this](FaultyPart ExaminedPartition::* part, bool isQuoted) {
            return std::ranges::any_of(m_partitions, [&](const ExaminedPartition& each) {
                return isQuoted ? (each.*part).isQuoted : (each.*part).count > 0;
            });
        };
        const bool isKey = !has(&ExaminedPartition::value, true) &&
                           (has(&ExaminedPartition::key, true) || !has(&ExaminedPartition::value, false));
        const auto part = isKey ? &ExaminedPartition::key : &ExaminedPartition::value;
        if (!m_trace.quoted.isEmpty() ? !has(part, true) : !has(part, false)) {
            addNextMessages();
            return {};
        }
        const auto quotedCount = std::ranges::count_if(
            m_partitions, [part](const ExaminedPartition& each) { return (each.*part).isQuoted; });
        qint64 faulty = 0;
        for (const auto& partition : std::as_const(m_partitions)) {
            const FaultyPart& found = partition.*part;
            faulty += found.count;
            if (found.count == 0)
                continue;
            const bool isQuoted = m_isComplete && found.isQuoted && quotedCount == 1;
            add(partition, found.offset, found.earlier,
                isQuoted || isOnlyMessage() ? Confidence::Certain : Confidence::Likely,
                faultText(m_trace.fault, isKey) +
                    (found.isQuoted ? u' ' + Text::tr("The trace quotes it.") : QString()));
        }
        if (faulty < kAllBadMin || faulty < examined())
            return {};
        return Text::tr(
                   "All %Ln examined message(s) have this fault, so skipping will not help. Check %1 and its settings.",
                   nullptr, static_cast<int>(faulty))
            .arg(isKey ? u"key.converter"_s : u"value.converter"_s);
    }

private:
    bool examine(const QString& topic, const client::Record& record, ExaminedPartition& partition) const {
        if (partition.examined == 0)
            partition.firstOffset = record.offset;
        const bool isNamedPartition = topic == m_trace.topic && record.partition == m_trace.partition;
        if (isNamedPartition && record.offset == m_trace.offset)
            partition.beforeNamed = partition.examined;
        const auto test = [&](const std::optional<QByteArray>& bytes, FaultyPart& part) {
            if (hasFault(m_trace.fault, bytes) && part.count++ == 0)
                part = {record.offset, partition.examined, 1,
                        !m_trace.quoted.isEmpty() && bytes->contains(m_trace.quoted)};
        };
        if (m_testsKeys)
            test(record.key, partition.key);
        if (m_testsValues)
            test(record.value, partition.value);
        if (++partition.examined >= kExaminedMax)
            return false;
        if (isNamedPartition && record.offset < m_trace.offset)
            return true;
        if (m_trace.fault == MessageFault::None)
            return partition.examined < 2;
        const FaultyPart& found = m_testsValues && !partition.key.isQuoted ? partition.value : partition.key;
        return found.count == 0 || partition.examined - found.earlier < kFollowersExamined;
    }

    [[nodiscard]] qint64 examined() const {
        qint64 count = 0;
        for (const auto& partition : m_partitions)
            count += partition.examined;
        return count;
    }
    [[nodiscard]] bool isOnlyMessage() const { return m_isComplete && examined() == 1; }

    /// A converter also fails on good messages, for example while its schema registry is down.
    void addNextMessages() {
        for (const auto& partition : std::as_const(m_partitions))
            add(partition, partition.firstOffset, 0,
                isOnlyMessage() && m_trace.isAboutMessage ? Confidence::Likely : Confidence::Possible,
                isOnlyMessage() ? Text::tr("It is the only message that the sink has not committed.")
                                : Text::tr("It is the next message of its partition. A later one may be the cause."));
    }

    void add(const ExaminedPartition& partition, qint64 offset, qint64 earlier, Confidence confidence,
             const QString& reason) {
        m_diagnosis.suspects.append({partition.topic, partition.backlog.partition, offset, confidence, reason,
                                     partition.backlog.start, earlier});
    }

    Diagnosis& m_diagnosis;
    const FailureTrace m_trace;
    const bool m_testsKeys;
    const bool m_testsValues;
    QList<ExaminedPartition> m_partitions;
    bool m_isComplete = true;
};

Result<QStringList> topicsOfSink(operations::Context& context, const Connector& sink) {
    if (sink.topicsRegex().isEmpty()) {
        const QStringList configured = sink.configuredTopics(); // Active topics may include former ones.
        return configured.isEmpty() ? readTopics(context, sink).topics : configured;
    }
    const QRegularExpression pattern(QRegularExpression::anchoredPattern(sink.topicsRegex()));
    if (!pattern.isValid())
        return readTopics(context, sink).topics;
    const auto metadata = TRY(changes::metadataOf(context));
    QStringList topics;
    for (const auto& topic : metadata.topics)
        if (!topic.internal && pattern.match(topic.name).hasMatch())
            topics.append(topic.name);
    return topics;
}

/// Returns advice if the converter, rather than a message, is wrong.
Result<QString> findSuspects(operations::Context& context, ConnectClient& client, Diagnosis& diagnosis,
                             const FailureTrace& trace) {
    TRY(requireSinkCluster(context, client));
    const auto committed = TRY(committedBy(context, client, diagnosis.connector));
    const auto topics = TRY(topicsOfSink(context, diagnosis.connector));
    SinkExaminer examiner(diagnosis, trace);
    const QDeadlineTimer deadline(kDiagnosisTimeout);
    for (const auto& topic : topics) {
        const bool isLast = deadline.hasExpired(); // Its note tells the user that the search is incomplete.
        examiner.read(context.cluster().config, topic, committed, deadline);
        if (isLast)
            break;
    }
    return examiner.addSuspects();
}

void countDeadLetters(operations::Context& context, ConnectClient& client, Diagnosis& diagnosis) {
    if (diagnosis.deadLetterTopic.isEmpty() || !requireSinkCluster(context, client))
        return;
    const auto partitions =
        readBacklog(context.cluster().config, {}, diagnosis.deadLetterTopic, -1, {}, QDeadlineTimer(), {});
    if (!partitions)
        return;
    diagnosis.deadLetterCount = 0;
    for (const auto& partition : *partitions)
        diagnosis.deadLetterCount += partition.end - partition.start;
}

QString summaryOfSuspects(const Diagnosis& diagnosis, const FailureTrace& trace) {
    if (diagnosis.suspects.isEmpty() || diagnosis.suspects.first().confidence == Confidence::Possible)
        return trace.isAboutMessage
                   ? Text::tr("A converter or a transform failed, but Samsa cannot tell on which message.")
                   : Text::tr("The trace does not point to a message, so the cause may lie in the system that the sink "
                              "writes to.");
    const Suspect& first = diagnosis.suspects.first();
    const QString sentence = first.confidence == Confidence::Certain
                                 ? Text::tr("The sink failed on offset %1 of %2-%3.")
                                 : Text::tr("The sink probably failed on offset %1 of %2-%3.");
    return sentence.arg(QString::number(first.offset), first.topic, QString::number(first.partition)) + u' ' +
           first.reason;
}

void addAdvice(Diagnosis& diagnosis, const FailureTrace& trace) {
    const bool hasSuspect =
        !diagnosis.suspects.isEmpty() && diagnosis.suspects.first().confidence != Confidence::Possible;
    const bool isSingle = diagnosis.connector.config.value(u"consumer.override.max.poll.records"_s) == u"1";
    if (hasSuspect && diagnosis.suspects.first().earlierCount == 0)
        diagnosis.advice.append(Text::tr("Skipping the message affects no other message."));
    else if (hasSuspect)
        diagnosis.advice.append(
            Text::tr("The sink has not committed the %Ln message(s) before it, so a skip would drop them too.", nullptr,
                     static_cast<int>(diagnosis.suspects.first().earlierCount)));
    else if (!trace.isAboutMessage)
        diagnosis.advice.append(Text::tr("Remove the cause, and then restart the failed tasks."));
    if (!isSingle && (hasSuspect ? diagnosis.suspects.first().earlierCount > 0 : trace.isAboutMessage))
        diagnosis.advice.append(
            Text::tr("With consumer.override.max.poll.records=1, the sink delivers the good messages and "
                     "fails exactly on the bad one. Remove that setting afterwards, because it slows the sink."));
    if (trace.isAboutMessage && diagnosis.connector.config.value(u"errors.tolerance"_s) != u"all")
        diagnosis.advice.append(
            diagnosis.deadLetterTopic.isEmpty()
                ? Text::tr("To set such messages aside in future, set errors.tolerance=all and "
                           "errors.deadletterqueue.topic.name.")
                : Text::tr("With errors.tolerance=all, the sink would leave such messages in %1 and continue.")
                      .arg(diagnosis.deadLetterTopic));
}

} // namespace

QString idOf(Confidence confidence) {
    return confidence == Confidence::Certain  ? u"certain"_s
           : confidence == Confidence::Likely ? u"likely"_s
                                              : u"possible"_s;
}

QString titleOf(Confidence confidence) {
    return confidence == Confidence::Certain  ? Text::tr("Certain")
           : confidence == Confidence::Likely ? Text::tr("Likely")
                                              : Text::tr("Possible");
}

Result<Diagnosis> diagnose(operations::Context& context, const QString& cluster, const QString& name) {
    auto* client = TRY(clientOf(context, cluster));
    Diagnosis diagnosis{TRY(client->describe(name))};
    const auto& connector = diagnosis.connector;
    diagnosis.deadLetterTopic = connector.deadLetterTopic();
    countDeadLetters(context, *client, diagnosis);
    diagnosis.hasFailed = connector.state <= State::Degraded;
    if (!diagnosis.hasFailed) {
        diagnosis.summary =
            connector.state == State::NoTasks
                ? Text::tr("The connector has no tasks. It may still be starting, or it may have found nothing to do.")
            : connector.state == State::Unassigned
                ? Text::tr("No worker runs the connector or one of its tasks. The workers may be rebalancing.")
                : Text::tr("No task of %1 has failed.").arg(name);
        return diagnosis;
    }
    const auto failed = std::ranges::find(connector.tasks, State::Failed, &Task::state);
    diagnosis.task =
        failed == connector.tasks.end() || (connector.ownState == State::Failed && !client->cluster().isCloud)
            ? -1
            : failed->id;
    diagnosis.cause = causeOf(connector.firstTrace());
    const auto trace = readFailureTrace(connector.firstTrace());
    if (connector.type != ConnectorType::Sink || (diagnosis.task < 0 && !trace.isAboutMessage)) {
        diagnosis.summary =
            diagnosis.task < 0
                ? Text::tr("The connector itself has failed, so no message is to blame.")
                : Text::tr("Task %1 has failed. A source has no message in Kafka to examine.").arg(diagnosis.task);
        diagnosis.advice.append(Text::tr("Remove the cause, and then restart the failed tasks."));
        return diagnosis;
    }
    const auto wrongConverter = findSuspects(context, *client, diagnosis, trace);
    if (!wrongConverter) {
        diagnosis.notes.append(Text::tr("Samsa could not look at the messages. %1").arg(wrongConverter.error().why));
        if (trace.offset >= 0) {
            const qint64 start = committedBy(context, *client, connector)
                                     .value_or(SinkOffsets())
                                     .value({trace.topic, trace.partition}, 0);
            diagnosis.suspects.append({trace.topic, trace.partition, trace.offset, Confidence::Certain,
                                       Text::tr("The trace names it."), start,
                                       std::max<qint64>(trace.offset - start, 0)});
        }
    }
    std::ranges::stable_sort(diagnosis.suspects, {}, &Suspect::confidence);
    if (const auto more = static_cast<int>(diagnosis.suspects.size() - kSuspectsMax); more > 0) {
        diagnosis.suspects.resize(kSuspectsMax);
        diagnosis.notes.append(Text::tr("%n more partition(s) have such a message.", nullptr, more));
    }
    diagnosis.summary = summaryOfSuspects(diagnosis, trace);
    if (wrongConverter && !wrongConverter->isEmpty())
        diagnosis.advice.append(*wrongConverter);
    else
        addAdvice(diagnosis, trace);
    return diagnosis;
}

SkipMessage skipOf(const Connector& connector, const Suspect& suspect, bool withEarlier) {
    SkipMessage skip{connector.cluster, connector.name, suspect.topic, suspect.partition, suspect.offset, withEarlier};
    if (suspect.confidence == Confidence::Likely)
        skip.doubt =
            Text::tr("This message is probably the cause, but the trace does not name it. %1").arg(suspect.reason);
    else if (suspect.confidence == Confidence::Possible)
        skip.doubt = Text::tr("This may be a good message. %1").arg(suspect.reason);
    return skip;
}

EditConnector oneAtATime(const Connector& connector) {
    return {connector.cluster, connector.name, {{u"consumer.override.max.poll.records"_s, u"1"_s}}};
}

} // namespace models::connect
