#include "models/compose/line_source.h"

#include "models/compose/composed_source.h"
#include "models/compose/text.h"

#include <QDateTime>

using namespace Qt::StringLiterals;

namespace models::compose {
namespace {

class LineSource final : public ComposedSource {
public:
    LineSource(std::shared_ptr<LineFeed> lines, const Draft& draft, const DestinationPointer& destination,
               const QStringList& warnings)
        : ComposedSource(draft, destination, warnings)
        , m_lines(std::move(lines)) {}

    [[nodiscard]] Numbers numbers() const override { return {}; }
    [[nodiscard]] QStringList command() const override {
        return QStringList{u"produce"_s, draft().topic} + m_lines->options().words;
    }

    void describe(const sending::Admission&, const operations::ClusterInfo&, operations::Plan& plan) const override {
        plan.lines.append({Text::tr("messages"), {}, Text::tr("one for each line of the input")});
        if (draft().partition >= 0)
            plan.lines.append({Text::tr("partition"), {}, QString::number(draft().partition)});
        describeSchemas(plan);
        plan.hasSteps = true;
    }

    void open(replay::ReplayControl& control) override { m_control = &control; }
    Result<void> assign(const QList<Start>& starts) override {
        m_lines->goBackTo(starts.first().offset);
        return {};
    }

    /// It waits only for the first line, so that a slow input is sent as it comes.
    Result<Batch> poll(int recordsMax, qint64 bytesMax, std::chrono::milliseconds timeout) override {
        m_lines->beginBatch();
        qint64 nowMs = 0;
        auto batch = TRY(makeBatch(recordsMax, bytesMax, [&](client::Record& record, bool isFirst) {
            const qsizetype notes = m_lines->notes.size();
            auto made = m_lines->next(record, isFirst ? timeout : std::chrono::milliseconds(0), *m_control);
            if (!made && !isFirst)
                m_lines->notes.resize(notes); // The next batch fails with the same notes.
            if (isFirst)
                nowMs = QDateTime::currentMSecsSinceEpoch();
            record.timestampMs = nowMs;
            return made;
        }));
        if (m_lines->hasEnded())
            batch.endOffset.insert(0, replay::NumberRanges::kEndless);
        return batch;
    }

    [[nodiscard]] sending::Listener listener() const override { return m_lines->options().listener; }
    [[nodiscard]] bool isMasked(const client::Record& record) const override {
        return m_lines->isMasked(record.offset);
    }
    [[nodiscard]] Error refusalOf(qint64 number, Error error) const override {
        return LineFeed::refusalOf(number, error);
    }
    void confirm(qint64 next) override { m_lines->confirm(next); }

    QStringList finish(const Outcome& outcome, const sending::Sender& sender, operations::Context&) override {
        m_lines->goBackTo(outcome.next);
        m_lines->finish(outcome.missing, outcome.uncertain, outcome.wasStopped);
        const QStringList keyNotes = sender.keyNotes();
        if (!keyNotes.isEmpty() && outcome.failure)
            m_lines->notes << Text::tr("The following applies only to the tombstones that arrived.");
        m_lines->notes += sender.notes() + keyNotes;
        return {};
    }

private:
    /// No line has been read yet, so the plan knows only how the lines are written.
    Result<QList<sending::Finding>> inspectMessages(sending::Transfer& transfer) override {
        const auto& options = m_lines->options();
        transfer.origin = sending::Transfer::Origin::Lines;
        transfer.isStream = true;
        transfer.wantsTextValues = options.takesAnyText;
        auto& messages = transfer.messages; // One message stands for all of them.
        messages.count = 1;
        ++(draft().key.format == PartFormat::Null ? messages.keyless : messages.keyed);
        messages.tombstones = transfer.target.isCompacted() && !options.nullMarkers.isEmpty() ? 1 : 0;
        auto findings = checkHeaders(options.headers);
        for (const bool ofKey : {false, true}) {
            const PartFormat format = draft().part(ofKey).format;
            const QString& subject = transfer.target.part(ofKey).subject;
            if (format == PartFormat::Text)
                (ofKey ? messages.keys : messages.values).withoutId = 1;
            else if (format == PartFormat::Base64 && !subject.isEmpty())
                findings.append({sending::Finding::Level::Warning,
                                 Text::tr("The bytes are sent without a check against the subject %1, so the topic's "
                                          "consumers may fail on them.")
                                     .arg(subject)});
        }
        return findings;
    }

    const std::shared_ptr<LineFeed> m_lines;
    replay::ReplayControl* m_control = nullptr;
};

} // namespace

replay::SendMessages sendLines(std::shared_ptr<LineFeed> lines, const Draft& draft,
                               const DestinationPointer& destination, const replay::Order& order,
                               const QStringList& warnings) {
    return ComposedSource::changeOf(std::make_shared<LineSource>(std::move(lines), draft, destination, warnings),
                                    order);
}

} // namespace models::compose
