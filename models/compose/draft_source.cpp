#include "models/compose/draft_source.h"

#include "models/base/format.h"
#include "models/compose/composed_source.h"
#include "models/compose/composer.h"
#include "models/compose/library.h"
#include "models/compose/next_message.h"
#include "models/compose/send_command.h"
#include "models/compose/text.h"
#include "models/erasure/tombstone_hooks.h"
#include "models/masking/stored_content.h"
#include "models/store/database.h"

#include <QDateTime>

using namespace Qt::StringLiterals;

namespace models::compose {
namespace {

/// "line 3 of the value: PAYED is not an OrderStatus. Use ..."
QString placedSentence(const Problem& problem, const Draft& draft) {
    if (problem.place == Problem::Place::Header)
        return Text::tr("header %1: %2").arg(draft.headers.value(problem.header).name, problem.sentence());
    if (problem.line == 0)
        return problem.sentence();
    return (problem.place == Problem::Place::Key ? Text::tr("line %1 of the key: %2")
                                                 : Text::tr("line %1 of the value: %2"))
        .arg(QString::number(problem.line), problem.sentence());
}

/// What the plan learns from making the first messages, or all if they are given one by one.
struct MessageSample {
    client::Record first;
    QString key, value; ///< Those of the first message, for people.
    sending::MessageSummary summary;
    QString unchecked;
};

class DraftSource final : public ComposedSource {
public:
    explicit DraftSource(DraftMessages messages)
        : ComposedSource(messages.draft, messages.destination, messages.warnings)
        , m_given(std::move(messages)) {}

    [[nodiscard]] Numbers numbers() const override { return {draft().skip + 1, draft().count}; }
    [[nodiscard]] QString auditKind() const override {
        return m_given.isVerbatim ? u"ProduceMessage"_s : ComposedSource::auditKind();
    }

    [[nodiscard]] QStringList command() const override {
        if (m_given.isVerbatim)
            return topicSendWords(draft(), loadedDestination(), m_given.order);
        QStringList words =
            QStringList{u"message"_s, u"send"_s} + sendOptions(draft(), loadedDestination(), m_given.order, false);
        if (m_given.values.isEmpty())
            return words;
        for (const auto& option : {u"--value-file"_s, u"--generate"_s})
            if (const qsizetype at = words.indexOf(option); at >= 0)
                words.remove(at, 2);
        words << u"--input"_s << u"<values.txt>"_s;
        if (draft().skip > 0 && !words.contains(u"--skip"_s))
            words << u"--skip"_s << QString::number(draft().skip);
        return words;
    }

    void describe(const sending::Admission& admission, const operations::ClusterInfo& cluster,
                  operations::Plan& plan) const override {
        const bool isSingle = draft().count == 1;
        if (admission.hasFoundKeys() && admission.transfer().target.isCompacted())
            plan.headline = (isSingle ? Text::tr("The key's value will be deleted from %1.")
                                      : Text::tr("The values of these keys will be deleted from %1."))
                                .arg(draft().topic);
        if (isSingle && draft().value.format == PartFormat::Null) {
            plan.title = Text::tr("Send tombstone to %1").arg(draft().topic);
            plan.action = Text::tr("Send tombstone");
            plan.doneText = Text::tr("Sent a tombstone to %1").arg(draft().topic);
            plan.consequences += erasure::readableUntilSentences(cluster, admission.transfer());
        }
        if (isSingle) {
            plan.titleOfMany = [](int count) { return Text::tr("Send %1 messages").arg(format::count(count)); };
            plan.headlineOfMany = [](int count) {
                return Text::tr("%1 messages will be sent, one after another.").arg(format::count(count));
            };
        }
        plan.linesOmitTarget = true;
        if (!isSingle)
            plan.lines.append(operations::routine({Text::tr("messages"), {}, format::count(draft().count)}));
        plan.lines.append(
            operations::routine({Text::tr("partition"), {}, partitionText(admission)}, draft().partition < 0));
        describeSchemas(plan);
        describeContent(plan);
        if (!m_given.basedOn.isEmpty())
            plan.lines.append({Text::tr("based on"), {}, m_given.basedOn});
        if (isEditOfOriginal())
            replay::describeOriginal(*m_given.original, m_sample.first, cluster, plan);
    }

    [[nodiscard]] std::optional<EditedLetter> editedLetter() const override {
        const auto& origin = draft().origin;
        if (!origin || !origin->isDeadLetter || draft().count != 1)
            return std::nullopt;
        const client::Record& made = m_sample.first;
        const auto* stored = m_given.original ? &m_given.original->record : nullptr;
        const bool isSame = stored != nullptr && stored->key == made.key && stored->value == made.value &&
                            stored->headers == made.headers;
        return EditedLetter{{origin->topic, origin->partition}, origin->offset, !isSame};
    }

    void open(replay::ReplayControl&) override {
        m_startedMs = QDateTime::currentMSecsSinceEpoch();
        m_composer.emplace(draft(), destination());
    }
    Result<void> assign(const QList<Start>& starts) override {
        m_next = starts.first().offset - numbers().first;
        return {};
    }
    Result<Batch> poll(int recordsMax, qint64 bytesMax, std::chrono::milliseconds) override {
        return makeBatch(recordsMax, bytesMax, [this](client::Record& record, bool) { return makeNext(record); });
    }

    [[nodiscard]] Error refusalOf(qint64 number, Error error) const override {
        if (draft().count > 1)
            error.why = Text::tr("message %1 was not sent: %2").arg(format::count(number), error.why);
        return error;
    }

    QStringList finish(const Outcome& outcome, const sending::Sender& sender, operations::Context& context) override {
        const bool isRemembered = m_given.historyName && masking::mayStoreContent(context);
        if (const auto database = isRemembered ? context.backend<store::Database>().value_or(nullptr) : nullptr)
            (void)addToHistory(*database, context.cluster().key, // The messages are sent, even if this fails.
                               {0, *m_given.historyName, draft().topic, draft(),
                                m_startedMs.value_or(QDateTime::currentMSecsSinceEpoch()), draft().count, outcome.sent,
                                outcome.failure ? outcome.failure->why : QString(), sentMessageOf(outcome.arrivals)});
        const bool deletesKey = draft().count == 1 && m_sample.first.key && !m_sample.first.value && outcome.sent > 0;
        if (deletesKey && !erasure::rememberErasure(context, draft().topic, *m_sample.first.key, outcome.arrivals))
            return sender.notes() << Text::tr("Samsa could not note the deletion, so it cannot confirm it later.");
        return sender.notes();
    }

private:
    /// Makes the message with this index, from 0 on. An error is a sentence, and may quote the message.
    std::expected<void, QString> compose(Composer& composer, qint64 index, client::Record& record) const {
        if (!m_given.values.isEmpty())
            TRY(composer.setLiteralValue(m_given.values[index]));
        if (const auto failed = composer.compose(index, record))
            return std::unexpected(failed->ofKey ? Text::tr("In the key: %1").arg(failed->fault.text)
                                                 : failed->fault.text);
        return {};
    }

    Result<bool> makeNext(client::Record& record) {
        if (m_next >= draft().count)
            return false;
        // The reason is left out, because it quotes the message and this error goes into the audit log.
        if (!compose(*m_composer, m_next, record))
            return fail(ErrorCode::Refused, {},
                        Text::tr("message %1 does not fit the schema (to see why, plan the same with --skip %2)")
                            .arg(format::count(m_next + 1), QString::number(draft().skip + m_next)));
        record.offset = draft().skip + ++m_next;
        return true;
    }

    Result<QList<sending::Finding>> checkTexts() const {
        QList<sending::Finding> findings;
        for (const auto& problem : checkDraft(draft(), destination())) {
            if (problem.place == Problem::Place::Value && problem.line > 0 && m_given.values.size() > 1)
                continue; // sampleMessages() names the message.
            if (!problem.isWarning)
                return cannotSend(ErrorCode::Invalid, placedSentence(problem, draft()));
            if (problem.line > 0) // It quotes no content. The admission finds the other warnings again.
                findings.append({sending::Finding::Level::Warning, placedSentence(problem, draft())});
        }
        return findings;
    }

    Result<MessageSample> sampleMessages() const {
        constexpr qint64 kMessagesMax = 500, kBytesMax = 32 << 20;
        MessageSample sample;
        Composer composer(draft(), destination());
        if (!composer.problems().isEmpty())
            return cannotSend(ErrorCode::Invalid, placedSentence(composer.problems().first(), draft()));
        const bool checksAll = !m_given.values.isEmpty();
        const qint64 firstNumber = checksAll ? draft().skip + 1 : 1; // Skipped messages of the input still count.
        client::Record record;
        for (qint64 index = 0; index < draft().count; ++index) {
            if (!checksAll && (index >= kMessagesMax || sample.summary.bytes > kBytesMax))
                break;
            if (const auto made = compose(composer, index, record); !made)
                return cannotSend(
                    ErrorCode::Invalid,
                    Text::tr("message %1: %2").arg(format::count(firstNumber + index), serdes::safeText(made.error())));
            if (index == 0) {
                sample.first = record;
                sample.key = composer.shown(true);
                sample.value = composer.shown(false);
            }
            sample.summary.add(record);
        }
        sample.unchecked = composer.unchecked();
        return sample;
    }

    Result<void> visitSample(const sending::MessageVisitor& visit) const {
        Composer composer(draft(), destination());
        client::Record record;
        for (qint64 index = 0; index < m_sample.summary.count; ++index)
            if (compose(composer, index, record))
                visit(record, draft().partition);
        return {};
    }

    Result<QList<sending::Finding>> inspectMessages(sending::Transfer& transfer) override {
        using Origin = sending::Transfer::Origin;
        auto findings = TRY(checkTexts());
        m_sample = TRY(sampleMessages());
        if (!m_newest) // Those of a form may be old.
            m_newest = sending::sampleTarget(transfer.config, draft().topic, transfer.target.partitionCount);
        transfer.target.newest = *m_newest;
        transfer.origin = m_given.isFromFile ? Origin::Lines : Origin::Form;
        transfer.areMasked = m_given.areValuesMasked;
        transfer.messages = m_sample.summary;
        transfer.isSample = m_sample.summary.count < draft().count;
        transfer.key = draft().count == 1 ? m_sample.first.key : std::nullopt;
        transfer.visit = [this](const sending::MessageVisitor& visit) { return visitSample(visit); };
        transfer.visitsAll = !transfer.isSample;
        if (!isEditOfOriginal())
            findings += checkHeaders(m_sample.first.headers);
        if (!m_sample.unchecked.isEmpty())
            findings.append({sending::Finding::Level::Warning, m_sample.unchecked});
        return findings;
    }

    /// A deletion does not count, because the plan would list each field as removed.
    [[nodiscard]] bool isEditOfOriginal() const {
        return m_given.original && (m_sample.first.value || !m_given.original->record.value);
    }

    [[nodiscard]] QString partitionText(const sending::Admission& admission) const {
        if (draft().partition >= 0)
            return QString::number(draft().partition);
        if (admission.hasFoundKeys())
            return Text::tr("where the key is stored");
        const auto partitioner = admission.transfer().partitioner.partitioner;
        return m_sample.summary.keyed > 0 && partitioner ? Text::tr("by key (%1)").arg(client::nameOf(*partitioner))
                                                         : Text::tr("any");
    }

    void describeContent(operations::Plan& plan) const {
        const auto add = [&plan](const QString& what, const QString& text, bool isContent = false) {
            plan.lines.append({what, {}, text.isEmpty() ? Text::tr("empty") : text, {}, isContent});
        };
        const qint64 count = draft().count;
        add(count == 1 ? Text::tr("key") : Text::tr("first key"), m_sample.key, true);
        if (!m_sample.first.key)
            plan.lines.last().weight = operations::PlanLine::Weight::Routine;
        add(count == 1 ? Text::tr("value") : Text::tr("first value"), m_sample.value, true);
        if (!m_sample.first.headers.isEmpty())
            add(Text::tr("headers"), format::count(m_sample.first.headers.size()));
        if (draft().timestampMs >= 0)
            add(Text::tr("timestamp"), format::dateTime(draft().timestampMs));
        const auto& summary = m_sample.summary;
        const QString size = summary.count == count
                                 ? format::bytes(summary.bytes)
                                 : Text::tr("about %1").arg(format::bytes(summary.bytes / summary.count * count));
        plan.lines.append(operations::routine({Text::tr("size"), {}, size}, summary.count == count));
        const QString seed = QString::number(draft().seed);
        if (usesPlaceholders(draft()))
            add(Text::tr("seed"),
                draft().skip == 0 ? seed : Text::tr("%1, from message %2").arg(seed, format::count(draft().skip + 1)));
    }

    [[nodiscard]] std::optional<SentMessage> sentMessageOf(const client::Arrivals& arrivals) const {
        if (arrivals.isEmpty())
            return std::nullopt;
        return SentMessage{arrivals.firstKey().partition, arrivals.first().first,
                           nextMessage(draft(), destination()).keyText,
                           usesPlaceholders(draft()) ? summaryOfNextValue(draft(), destination()) : QString()};
    }

    const DraftMessages m_given;
    MessageSample m_sample;
    std::optional<sending::TargetSample> m_newest;
    std::optional<Composer> m_composer;
    std::optional<qint64> m_startedMs;
    qint64 m_next = 0; ///< The index of the next message.
};

} // namespace

replay::SendMessages sendDraft(DraftMessages messages) {
    if (!messages.values.isEmpty())
        messages.draft.count = messages.values.size();
    const replay::Order order = messages.order;
    return ComposedSource::changeOf(std::make_shared<DraftSource>(std::move(messages)), order);
}

} // namespace models::compose
