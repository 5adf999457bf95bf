#pragma once
// The state of a read that is repeated while a page shows its result. One attempt runs at a time, and the answer to a
// dropped attempt never arrives. The owner decides what to read, how often, and what a failure does to the last
// answer. Use it on the interface thread.
//
//     if (m_read.isDue())
//         task::run(this, work, m_read.begin([this](const Result<Rows>& rows) { m_read.pause(2000); show(rows); }));

#include <QDeadlineTimer>
#include <QElapsedTimer>
#include <QPointer>
#include <memory>

namespace models {

class RepeatedRead {
public:
    [[nodiscard]] bool isRunning() const { return m_attempt != nullptr; }
    /// Whether request() was called after the last attempt began.
    [[nodiscard]] bool isRequested() const { return m_isRequested; }
    [[nodiscard]] bool isDue() const { return !isRunning() && (m_isRequested || m_pause.hasExpired()); }
    /// The time since the last attempt began.
    [[nodiscard]] qint64 elapsedMs() const { return m_sinceBegin.elapsed(); }

    /// Makes the read due as soon as no attempt runs, because a running one may have missed a change.
    void request() { m_isRequested = true; }
    void pause(qint64 ms) { m_pause.setRemainingTime(ms); }
    /// Drops the running attempt, and makes the read due.
    void drop() {
        m_attempt.reset();
        m_pause = {};
    }

    /// Begins an attempt. The function that it returns ends the attempt and passes its answer to `done`, unless the
    /// attempt was dropped or this object destroyed. Do not move this object while an attempt runs.
    template <class Done>
    auto begin(Done done) {
        m_attempt = std::make_unique<QObject>();
        m_isRequested = false;
        m_sinceBegin.start();
        return [this, attempt = QPointer<QObject>(m_attempt.get()), done = std::move(done)](const auto& answer) {
            if (attempt) {
                m_attempt.reset();
                done(answer);
            }
        };
    }

private:
    std::unique_ptr<QObject> m_attempt;
    QDeadlineTimer m_pause;
    QElapsedTimer m_sinceBegin;
    bool m_isRequested = false;
};

} // namespace models
