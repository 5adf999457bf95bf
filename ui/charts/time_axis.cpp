#include "ui/charts/time_axis.h"

#include <QDateTime>
#include <algorithm>
#include <cmath>
#include <utility>

namespace ui::charts {
namespace {

/// The span grows in a few steps, because each new span redraws every point.
qint64 spanAtAge(qint64 ageMs, qint64 defaultSpanMs) {
    constexpr qint64 kStepsMax = 24;
    qint64 stepMs = 60'000;
    while (ageMs > kStepsMax * stepMs)
        stepMs *= 2;
    return std::min(defaultSpanMs, std::max<qint64>(1, (ageMs + stepMs - 1) / stepMs) * stepMs);
}

} // namespace

TimeAxis::TimeAxis(QObject* parent) : QObject(parent), m_nowMs(QDateTime::currentMSecsSinceEpoch()), m_endMs(m_nowMs) {}

void TimeAxis::tick(qint64 nowMs) {
    m_nowMs = nowMs;
    if (m_live) {
        m_endMs = nowMs;
        if (!m_spanChosen)
            m_spanMs = m_startMs > 0 ? spanAtAge(nowMs - m_startMs, m_defaultSpanMs) : m_defaultSpanMs;
    }
    emit moved();
}

void TimeAxis::setLive(bool live) {
    if (live == m_live)
        return;
    m_live = live;
    if (live)
        m_endMs = m_nowMs;
    emit liveChanged(live);
    emit moved();
}

void TimeAxis::reset() {
    m_spanChosen = false;
    if (!std::exchange(m_live, true))
        emit liveChanged(true);
    tick(m_nowMs);
}

void TimeAxis::setDefaultSpan(qint64 spanMs) {
    m_defaultSpanMs = spanMs;
    reset();
}

void TimeAxis::setRange(qint64 fromMs, qint64 toMs) {
    m_spanChosen = true;
    m_spanMs = std::clamp(toMs - fromMs, kSpanMinMs, kSpanMaxMs);
    m_endMs = toMs;
    if (std::exchange(m_live, false))
        emit liveChanged(false);
    emit moved();
}

void TimeAxis::zoom(double factor, qint64 aroundMs) {
    const qint64 before = m_spanMs;
    m_spanChosen = true;
    m_spanMs =
        std::clamp(static_cast<qint64>(std::llround(static_cast<double>(m_spanMs) * factor)), kSpanMinMs, kSpanMaxMs);
    if (!m_live && before > 0) {
        const double share = static_cast<double>(m_endMs - aroundMs) / static_cast<double>(before);
        m_endMs = std::min(m_nowMs, aroundMs + static_cast<qint64>(share * static_cast<double>(m_spanMs)));
    }
    emit moved();
}

void TimeAxis::pan(qint64 byMs) {
    const qint64 end = m_endMs + byMs;
    if (end >= m_nowMs) {
        setLive(true);
        return;
    }
    m_endMs = std::max(end, m_nowMs - kSpanMaxMs);
    if (m_live) {
        m_live = false;
        emit liveChanged(false);
    }
    emit moved();
}

void TimeAxis::setCursor(qint64 timeMs) {
    if (timeMs == m_cursorMs)
        return;
    m_cursorMs = timeMs;
    emit cursorMoved();
}

} // namespace ui::charts
