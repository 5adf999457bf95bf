#pragma once
// Measures the turns of the interface thread in its own processor time, which other work on the machine leaves alone.

#include <QAbstractEventDispatcher>
#include <QApplication>
#include <QElapsedTimer>
#include <QEventLoop>
#include <QTimer>
#include <cstdio>
#include <ctime>

namespace tests::bench {

constexpr int kWaitTimeoutMs = 60'000;
constexpr double kSmallMs = 4;

inline double ownMs() {
    timespec now{};
    ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
    return static_cast<double>(now.tv_sec) * 1e3 + static_cast<double>(now.tv_nsec) / 1e6;
}

/// A turn is what happens between two waits of the event loop.
class Watched final : public QApplication {
public:
    Watched(int& argc, char** argv)
        : QApplication(argc, argv) {
        connect(QAbstractEventDispatcher::instance(), &QAbstractEventDispatcher::aboutToBlock, this,
                [this] { endTurn(); });
        sinceBusy.start();
    }
    bool notify(QObject* receiver, QEvent* event) override {
        if (m_depth > 0)
            return QApplication::notify(receiver, event);
        ++m_depth;
        const QByteArray who =
            receiver->metaObject()->className() + QByteArray(" ") + QByteArray::number(event->type());
        const double before = ownMs();
        const bool done = QApplication::notify(receiver, event);
        if (const double spent = ownMs() - before; spent > m_widest) {
            m_widest = spent;
            m_who = who;
        }
        --m_depth;
        return done;
    }
    /// The longest turn since the last call.
    double take() { return std::exchange(longest, 0); }
    double longest = 0, longestEver = 0;
    QByteArray longestWho;
    QElapsedTimer sinceBusy;

private:
    void endTurn() {
        const double spent = ownMs() - m_from;
        if (spent > kSmallMs)
            sinceBusy.restart();
        if (spent > longestEver) {
            longestEver = spent;
            longestWho = m_who;
        }
        longest = std::max(longest, spent);
        m_widest = 0;
        m_from = ownMs();
    }
    int m_depth = 0;
    double m_from = ownMs(), m_widest = 0;
    QByteArray m_who;
};

[[noreturn]] inline void die(const char* why) {
    std::fprintf(stderr, "%s: %s\n", qPrintable(QCoreApplication::applicationName()), why);
    std::exit(1);
}

/// The event loop runs until then, as under a person's hands.
template <class Condition>
void waitFor(Condition&& condition, const char* why) {
    QElapsedTimer timer;
    timer.start();
    QEventLoop loop;
    QTimer look;
    QObject::connect(&look, &QTimer::timeout, &loop, [&] {
        if (condition())
            loop.quit();
        else if (timer.elapsed() > kWaitTimeoutMs)
            die(why);
    });
    look.start(20);
    loop.exec();
}

} // namespace tests::bench
