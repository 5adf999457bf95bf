#include "models/backup/probes.h"

#include "models/backup/text.h"

#include <QScopeGuard>

namespace models::backup {

namespace {

constexpr qsizetype kProbesAtOnce = 8;

class ProbeSink final : public wire::ScanSink {
public:
    explicit ProbeSink(const Probe& probe)
        : m_probe(probe) {}

    Result<void> take(int, const wire::ScanBatch& batch) override {
        const std::scoped_lock lock(m_mutex);
        return m_probe.take(batch);
    }
    void marker(int, int partition, qint64 first, qint64 last) override {
        const std::scoped_lock lock(m_mutex);
        if (m_probe.skip)
            m_probe.skip(partition, first, last + 1);
    }
    void problem(const wire::ScanProblem& problem) override {
        const std::scoped_lock lock(m_mutex);
        if (m_outcome && (problem.error.code != ErrorCode::NotFound || problem.to < 0))
            m_outcome = std::unexpected(problem.error);
    }
    [[nodiscard]] const Result<void>& outcome() const { return m_outcome; }

private:
    const Probe& m_probe;
    std::mutex m_mutex;
    Result<void> m_outcome;
};

} // namespace

void Holes::take(const wire::ScanBatch& batch) {
    const qint64 next = std::min(batch.lastOffset + 1, batch.next);
    pass(batch.baseOffset, next);
    if (batch.recordCount <= batch.lastOffset - batch.baseOffset)
        m_end = next;
}

void Holes::pass(qint64 first, qint64 next) {
    if (first > m_next)
        m_end = first;
    m_next = std::max(m_next, next);
}

Result<void> Probe::run(wire::TopicScan& scan, const QString& topic) const {
    if (ranges.isEmpty())
        return {};
    ProbeSink sink(*this);
    const wire::ScanOptions options{.readCommitted = readCommitted,
                                    .keepsConnections = true,
                                    .leavesCompressed = true,
                                    .takesMarkers = takesMarkers};
    if (TRY(scan.run(topic, ranges, options, sink)) != wire::ScanEnd::Finished)
        return fail(ErrorCode::Cancelled, topic, Text::tr("it was not read to its end"));
    return sink.outcome();
}

Result<void> Probes::forEach(qsizetype count, const std::function<void(qsizetype, wire::TopicScan&)>& step) {
    while (std::ssize(m_scans) < std::min(count, kProbesAtOnce))
        m_scans.push_back(TRY(wire::TopicScan::open(m_config)));
    m_stopper.onStop([this] {
        for (const auto& scan : m_scans)
            scan->cancel();
    });
    const auto detach = qScopeGuard([this] { m_stopper.onStop({}); });
    TRY(m_stopper.check());
    return inParallel(count, kProbesAtOnce, [&](qsizetype i, int thread) {
        step(i, *m_scans.at(static_cast<std::size_t>(thread)));
        return m_stopper.check();
    });
}

} // namespace models::backup
