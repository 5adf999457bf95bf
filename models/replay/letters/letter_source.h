#pragma once
// Dead letters that go back are read with their originals in place of their own content (deadletters/originals.h). So
// the plan's sample, the edits, the masks and the run all see the same messages. The calls block.

#include "models/deadletters/letter_review.h"
#include "models/replay/rewriter.h"
#include "models/replay/source.h"
#include "models/wire/packing.h"

#include <QDeadlineTimer>

namespace models::replay {

struct Prepared;
class ReplayControl;

/// Whether dead letters that go back are compared with newer values. Otherwise the user wants to replace those.
bool leavesOutNewerValues(const Order& order);
Result<deadletters::ReviewRequest> reviewRequestOf(const Order& order, const QList<Range>& ranges,
                                                   const ReplayControl& control);

/// Reads the source topic for a plan. Only the messages in `ranges` are as the order will send them.
Result<std::unique_ptr<client::RecordReader>> openSampleReader(const Order& order, const QList<Range>& ranges);
/// How the messages that such a reader has returned were compressed. The codec of originals wins over their letters'.
wire::Packing packingOfSample(const client::RecordReader& reader);

/// The dead letters of one run. It leaves out those that have become unsendable since their plan.
class RunLetters {
public:
    using Listener = std::function<void(const client::Record&)>;

    /// `listener` gets each letter that the run wants as the dead-letter topic has it, before the run does.
    void setListener(Listener listener) { m_listener = std::move(listener); }
    /// It must not outlive this object. The arguments are those of TopicSource::open().
    Result<std::unique_ptr<Source>> openSource(const Order& order, const MakeMasker& makeMasker, bool scans);
    /// Call it each time the producer has ended any earlier transaction, whose messages would count as newer.
    Result<void> findNewerValues(const Prepared& prepared, const QList<Range>& left, const ReplayControl& control);
    /// Whether the run passes over this letter. If so, notes() counts it.
    bool passesOver(const client::Record& letter);
    /// The same for the moment before the letter is sent. It first reads the newest messages of compacted topics,
    /// unless it has just done so.
    Result<bool> passesOverNow(const client::Record& letter);

    [[nodiscard]] QStringList notes() const;
    /// As Report::leftOut.
    [[nodiscard]] QStringList leftOut() const;

private:
    QSet<deadletters::LetterPlace> m_outdated, m_passedOver, m_empty;
    std::optional<QList<sending::Finding>> m_doubts; ///< Those of the run's first review.
    std::shared_ptr<deadletters::NewerValueWatch> m_watch;
    QDeadlineTimer m_nextLook;
    Listener m_listener;
};

} // namespace models::replay
