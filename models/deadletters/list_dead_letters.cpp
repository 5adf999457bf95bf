// `topic dead-letters`: dead letters by cause, and what became of them.
#include "models/base/failure_names.h"
#include "models/changes/cluster_reads.h"
#include "models/deadletters/outcomes.h"
#include "models/deadletters/own_headers.h"
#include "models/deadletters/text.h"
#include "models/deadletters/waiting_letters.h"
#include "models/masking/saved_masks.h"
#include "models/operations/count_argument.h"
#include "models/operations/operation.h"
#include "models/operations/shell_text.h"
#include "models/registry/registry.h"
#include "models/topics/topic_contents.h"

namespace models::deadletters {
namespace {

using namespace Qt::StringLiterals;
using operations::Answer;
using operations::figureCell;
using operations::nullCell;

constexpr int kListingSecondsMax = 3600;

/// The context owns the database.
Result<std::shared_ptr<store::Database>> databaseOf(const operations::Context& context) {
    return std::shared_ptr<store::Database>(std::shared_ptr<void>(), TRY(context.backend<store::Database>()));
}

QString commandOn(const operations::Context& context, const QStringList& words) {
    return operations::shellLine(QStringList{u"samsa"_s} + words + context.cluster().commandOptions);
}

PlainCell textOrNull(const QString& text) {
    return text.isEmpty() ? nullCell() : PlainCell{text};
}

/// The topics that are named as dead-letter topics, with their offsets.
session::TopicsSnapshot letterTopicsIn(const client::ClusterMetadata& metadata, operations::Context& context) {
    topics::TopicList named;
    for (const auto& topic : metadata.topics)
        if (isNamedForDeadLetters(topic.name))
            named.append(&topic);
    std::ranges::sort(named, {}, &client::TopicState::name);
    auto contents = topics::contentsOf(context, named);
    session::TopicsSnapshot snapshot;
    for (const auto* state : std::as_const(named)) {
        auto& held = contents[state->name];
        topics::addSizes(context, *state, held);
        snapshot.rowOfName.insert(state->name, static_cast<int>(snapshot.topics.size()));
        auto& topic = snapshot.topics.emplace_back();
        topic.name = state->name;
        topic.id = state->topicId;
        topic.messages = held.messages().value;
        topic.messageCertainty = held.messages().certainty;
        if (topic.messages > 0 && topic.messageCertainty.isExact())
            topic.messageCertainty = Certainty::atMost(Text::tr("offsets also count the markers of transactions"));
        topic.bytes = held.bytes().value;
        for (const auto& [id, offsets] : held.partitions.asKeyValueRange()) {
            auto& partition = topic.partitions.emplace_back();
            partition.id = id;
            partition.begin = offsets.first;
            partition.end = offsets.end;
        }
    }
    return snapshot;
}

Result<Answer> listLetterTopics(operations::Context& context) {
    const auto metadata = TRY(changes::metadataOf(context));
    const auto named = std::make_shared<const session::TopicsSnapshot>(letterTopicsIn(metadata, context));
    const LetterCountSource source{context.cluster().config, metadata.clusterId, named, TRY(databaseOf(context)),
                                   TRY(masking::masksForReading(context, {}, false))};
    const auto counts = countWaitingLetters(source, {});
    operations::Section section{u"topics"_s, Text::tr("Dead-letter topics"),
                                PlainTable{{{u"topic"_s, Text::tr("Topic")},
                                            {u"messages"_s, Text::tr("Messages"), true},
                                            {u"open"_s, Text::tr("To send"), true}}},
                                changes::topicVisibility(context)};
    section.emptyText = Text::tr("No topic has a name like orders.DLT or orders-dlq.");
    for (const auto& topic : named->topics) {
        const Figure messages{topic.messages, topic.messageCertainty};
        const auto counted = std::ranges::find(counts, topic.name, &WaitingLetters::topic);
        const Figure open = counted != counts.end() ? counted->count : messages; // Empty topics are not counted.
        section.table.rows.append({topic.name, {{topic.name}, figureCell(messages), figureCell(open)}});
    }
    return Answer{{section},
                  {Text::tr("Only topics with names such as orders.DLT or orders-dlq are listed. To see the causes in "
                            "any topic: %1")
                       .arg(commandOn(context, {u"topic"_s, u"dead-letters"_s, u"TOPIC"_s}))}};
}

/// For each cause, its newest message that has to be sent, or else its newest one.
QList<const Failure*> examplesOf(const Failures& failures) {
    const auto rankOf = [&failures](const Failure& message) {
        return std::pair(message.needsSending(), failures.read.letters[message.letter].timestampMs);
    };
    QList<const Failure*> examples(failures.read.groups.size());
    for (const auto& message : failures.messages) {
        auto& example = examples[failures.read.letters[message.letter].group];
        if (example == nullptr || rankOf(message) >= rankOf(*example))
            example = &message;
    }
    return examples;
}

/// Collects the causes of one or more dead-letter topics.
class CauseList {
public:
    explicit CauseList(const operations::Context& context)
        : m_context(context) {}

    Result<void> read(const QString& topic, const QDeadlineTimer& deadline) {
        const auto& config = m_context.cluster().config;
        const auto decoder = std::make_shared<serdes::Decoder>(serdes::Choice(), registry::Registry::of(config), topic);
        const auto masks = TRY(masking::masksForReading(m_context, topic, false));
        const auto depth = isNamedForDeadLetters(topic) ? Depth::Whole : Depth::NewestFirst;
        JobControl control;
        auto* database = TRY(m_context.backend<store::Database>());
        const auto failures =
            TRY(readFailures(config, database, {topic, masks, decoder, decoder, deadline}, depth, control));
        addCauses(topic, failures);
        addWhatIsMissing(topic, failures.read);
        addDoubts(failures);
        addLost(topic, failures);
        return {};
    }

    [[nodiscard]] Answer answer() const {
        operations::Section causes{u"causes"_s, Text::tr("Dead letters by cause"),
                                   PlainTable{{{u"cause"_s, Text::tr("Cause")},
                                               {u"count"_s, Text::tr("Count"), true},
                                               {u"open"_s, titleOf(Outcome::Open), true},
                                               {u"waiting"_s, titleOf(Outcome::Waiting), true},
                                               {u"read"_s, titleOf(Outcome::Read), true},
                                               {u"failedAgain"_s, titleOf(Outcome::FailedAgain), true},
                                               {u"unknown"_s, titleOf(Outcome::Unknown), true},
                                               {u"first"_s, Text::tr("First")},
                                               {u"last"_s, Text::tr("Last")},
                                               {u"origin"_s, Text::tr("Origin")},
                                               {u"group"_s, Text::tr("Group")}}}};
        causes.emptyText = m_emptyText;
        if (!m_gaps.isEmpty())
            causes.certainty = Certainty::atLeast(m_gaps.join(u"; "));
        operations::Section examples{u"examples"_s, Text::tr("An example of each cause"),
                                     PlainTable{{{u"cause"_s, Text::tr("Cause")},
                                                 {u"topic"_s, Text::tr("Topic")},
                                                 {u"partition"_s, Text::tr("Partition"), true},
                                                 {u"offset"_s, Text::tr("Offset"), true},
                                                 {u"error"_s, Text::tr("Error")}}}};
        auto sorted = m_causes;
        std::ranges::stable_sort(sorted, std::greater(), &Cause::count);
        for (const auto& cause : std::as_const(sorted)) {
            const QString key = QString::number(causes.table.rows.size());
            causes.table.rows.append({key, cause.cells});
            if (!cause.example.isEmpty())
                examples.table.rows.append({key, cause.example});
        }
        if (examples.table.rows.isEmpty())
            examples.title.clear(); // Only programs get the empty table.
        return {{causes, examples}, m_notes + m_commands, m_gaps.isEmpty()};
    }

private:
    struct Cause {
        qint64 count = 0;
        QList<PlainCell> cells, example;
    };

    void addCauses(const QString& topic, const Failures& failures) {
        const Letters& read = failures.read;
        const auto examples = examplesOf(failures);
        const auto cellOf = [isCounted = read.count == read.letters.size()](qint64 count) {
            return countCell(isCounted ? count : -1);
        };
        for (qsizetype i = 0; i < read.groups.size(); ++i) {
            const auto& group = read.groups[i];
            const auto& counts = failures.byGroup[i];
            const qint64 count = read.count == read.letters.size() ? counts.total() : group.count;
            if (count == 0) // Its messages have failed again, for another cause.
                continue;
            const PlainCell title{.text = group.exception.isEmpty() ? Text::tr("unknown error")
                                                                    : shortName(group.exception),
                                  .json = group.exception};
            Cause cause{count,
                        {title, countCell(count), cellOf(counts.open), cellOf(counts.waiting), cellOf(counts.read),
                         cellOf(counts.failedAgain), cellOf(counts.unknown), operations::timeCell(group.firstMs),
                         operations::timeCell(group.lastMs), PlainCell{group.topic}, textOrNull(group.consumer)},
                        {}};
            if (const auto* example = examples[i]) {
                const Letter& letter = read.letters[example->letter];
                cause.example = {title, PlainCell{topic}, idCell(letter.partition), idCell(letter.offset),
                                 textOrNull(letter.message)};
            }
            m_causes.append(cause);
        }
        if (failures.counts.needSending() > 0)
            m_commands.append(
                Text::tr("To send those that are open or failed again (--cause TEXT chooses one cause): %1")
                    .arg(commandOn(m_context, {u"replay"_s, topic, u"--to-original"_s})));
    }

    void addDoubts(const Failures& failures) {
        if (!failures.doubt.isEmpty() && failures.counts.needSending() > 0)
            m_notes.append(failures.doubt);
        QMap<QString, qint64> counts;
        for (const auto& message : failures.messages)
            if (message.outcome == Outcome::Unknown)
                ++counts[message.doubt];
        for (const auto& [doubt, count] : counts.asKeyValueRange())
            m_notes.append(describe({.counts = {.unknown = count}, .groups = {}, .doubt = doubt}));
        m_notes.removeDuplicates();
    }

    void addLost(const QString& topic, const Failures& failures) {
        constexpr qsizetype kOffsetsMax = 100;
        QStringList offsets;
        for (const auto& message : failures.messages)
            if (const Letter& letter = failures.read.letters[message.letter];
                message.isLost && offsets.size() < kOffsetsMax)
                offsets << u"%1:%2"_s.arg(letter.partition).arg(letter.offset);
        if (!offsets.isEmpty())
            m_commands.append(
                Text::tr("To send %1 of those that were deleted unread: %2")
                    .arg(format::count(offsets.size()),
                         commandOn(m_context, {u"replay"_s, topic, u"--to-original"_s, u"--include-sent"_s,
                                               u"--offsets"_s, offsets.join(u',')})));
    }

    void addWhatIsMissing(const QString& topic, const Letters& letters) {
        for (const auto& [partition, why] : letters.unread.asKeyValueRange())
            m_gaps.append(Text::tr("partition %1 of %2 was not read to its end (%3)")
                              .arg(QString::number(partition), topic, why));
        if (letters.withheld > 0)
            m_gaps.append(
                Text::tr("masking withholds %Ln dead letter(s) of %1", nullptr, static_cast<int>(letters.withheld))
                    .arg(topic));
        if (letters.count > letters.letters.size())
            m_gaps.append(Text::tr("only the first %1 dead letters of %2 were compared with those that were sent again")
                              .arg(format::count(letters.letters.size()), topic));
        if (letters.sampled)
            m_gaps.append(
                Text::tr("%1 is not named as a dead-letter topic, so only its newest messages were read").arg(topic));
        else if (letters.others > 0 && letters.count == 0 && isNamedForDeadLetters(topic))
            m_emptyText = Text::tr("The messages of %1 have no failure headers that Samsa knows.").arg(topic) + u' ' +
                          adviceWithoutHeaders();
        if (!letters.sampled && letters.others > 0)
            m_notes.append(
                Text::tr("Messages in %1 that have no failure headers: %2.").arg(topic, format::count(letters.others)));
        if (std::ranges::any_of(letters.letters, [](const auto& each) { return !each.maskedFields.isEmpty(); }))
            m_notes.append(Text::tr("The dead letters of %1 are masked, including their error texts.").arg(topic));
    }

    const operations::Context& m_context;
    QList<Cause> m_causes;
    QStringList m_gaps, m_notes, m_commands;
    QString m_emptyText = Text::tr("No dead letters were found.");
};

Result<Answer> listDeadLetters(const operations::Arguments& arguments, operations::Context& context) {
    const int seconds = TRY(operations::countUpTo(arguments, u"seconds"_s, kListingSecondsMax));
    if (!arguments.has(u"topic"_s))
        return listLetterTopics(context);
    const QString topic = arguments.text(u"topic"_s);
    const auto metadata = TRY(changes::metadataOf(context));
    if (changes::topicIn(metadata, topic) == nullptr)
        return fail(ErrorCode::NotFound, topic, Text::tr("there is no such topic"));
    QStringList letterTopics;
    for (const auto& each : metadata.topics)
        if (!isNamedForDeadLetters(topic) && isDeadLetterTopicOf(each.name, topic))
            letterTopics.append(each.name);
    letterTopics.sort();

    const QDeadlineTimer deadline{std::chrono::seconds(seconds)};
    CauseList list(context);
    for (const auto& each : letterTopics.isEmpty() ? QStringList{topic} : letterTopics)
        TRY(list.read(each, deadline));
    Answer answer = list.answer();
    if (!letterTopics.isEmpty())
        answer.notes.prepend(
            Text::tr("The dead letters of %1 were read from %2.").arg(topic, letterTopics.join(u", ")));
    else if (!isNamedForDeadLetters(topic) && answer.sections.first().table.rows.isEmpty())
        answer.notes.prepend(Text::tr("No topic has a name like %1.DLT or %1-dlq. If the dead letters go to another "
                                      "topic, name that one instead.")
                                 .arg(topic));
    return answer;
}

} // namespace

void declareListDeadLetters(operations::Registry& registry) {
    using operations::Parameter;
    registry.add({.id = u"topic dead-letters"_s,
                  .title = Text::tr("List dead letters by cause"),
                  .description = Text::tr(
                      "For each cause, it shows how many messages are open, and how many that were sent again "
                      "are waiting, were read or failed again. Without a topic, it lists the dead-letter topics."),
                  .parameters = {{.name = u"topic"_s,
                                  .help = Text::tr("A dead-letter topic, or the topic whose dead letters you want."),
                                  .positional = true,
                                  .completion = Parameter::Names::Topics},
                                 {.name = u"seconds"_s,
                                  .type = Parameter::Type::Integer,
                                  .help = Text::tr("Stop reading after this many seconds."),
                                  .defaultValue = u"60"_s}},
                  .examples = {{}, {u"orders"_s}},
                  .query = listDeadLetters});
}

} // namespace models::deadletters
