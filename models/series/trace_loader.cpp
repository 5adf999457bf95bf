#include "models/series/trace_loader.h"

#include "models/base/task.h"

namespace models::series {
namespace {

constexpr int kPointsPerChart = 300;
/// A live chart asks again when its traces are this old, or a step if that is longer.
constexpr qint64 kRefreshMs = 15'000;
constexpr std::chrono::seconds kSlowAfter{3};
constexpr std::chrono::seconds kRetryAfter{15};

} // namespace

OutsideHistory* OutsideHistory::of(const MetricsStore* store) {
    return store->findChild<OutsideHistory*>(QString(), Qt::FindDirectChildrenOnly);
}

TraceLoader::TraceLoader(QObject* parent)
    : QObject(parent) {
    for (auto* timer : {&m_patience, &m_retry}) {
        timer->setSingleShot(true);
        connect(timer, &QTimer::timeout, this, &TraceLoader::changed);
    }
}

TraceLoader::~TraceLoader() {
    if (m_reader.cancel)
        m_reader.cancel();
}

void TraceLoader::setReader(TraceReader reader, bool sameSource) {
    if (m_reader.cancel)
        m_reader.cancel();
    m_reader = std::move(reader);
    ++m_request;
    m_loading = m_isCurrent = false;
    m_patience.stop();
    if (sameSource)
        return;
    m_traces = {};
    m_problem.reset();
    m_retry.stop();
}

void TraceLoader::copyResult(const TraceLoader& other) {
    m_traces = other.m_traces;
    m_problem = other.m_problem;
}

void TraceLoader::want(qint64 fromMs, qint64 toMs, qint64 limitMs) {
    const qint64 untilMs = std::min(toMs, limitMs);
    if (!hasReader() || m_loading || m_retry.isActive() || untilMs <= fromMs)
        return;
    const qint64 stepMs = roundStepMs(toMs - fromMs, kPointsPerChart);
    if (const auto& has = m_traces.grid; m_isCurrent && has.stepMs == stepMs &&
                                         has.fromMs <= std::max<qint64>(0, fromMs) &&
                                         untilMs - has.toMs < std::max(stepMs, kRefreshMs))
        return;
    const qint64 marginMs = (toMs - fromMs) / 8; // Dragging a little needs no request.
    const TimeGrid grid{std::max<qint64>(0, fromMs - marginMs) / stepMs * stepMs,
                        std::min(toMs + marginMs, limitMs) / stepMs * stepMs, stepMs};
    m_loading = true;
    m_patience.start(kSlowAfter);
    const auto take = [this, grid, request = ++m_request](const Result<Traces>& traces) {
        if (request != m_request)
            return;
        m_loading = false;
        m_patience.stop();
        m_isCurrent = traces.has_value();
        m_problem.reset();
        if (traces) {
            m_traces = *traces;
            m_traces.grid = grid;
        } else {
            m_problem = traces.error();
            m_retry.start(kRetryAfter);
        }
        emit changed();
    };
    task::run(this, [read = m_reader.read, grid] { return read(grid); }, take, task::Lane::Blocking);
}

QString TraceLoader::trouble() const {
    if (m_problem)
        return m_problem->toString();
    return isSlow() ? tr("%1 is slow to answer.").arg(m_reader.name) : QString();
}

} // namespace models::series
