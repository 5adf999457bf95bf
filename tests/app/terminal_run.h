#pragma once
// Runs the program on a terminal of its own, as a person would.

#include <QProcess>
#include <QTest>
#include <fcntl.h>
#include <pty.h>
#include <unistd.h>
#include <utmp.h>

namespace tests {

class TerminalRun {
public:
    explicit TerminalRun(const QStringList& arguments, const QString& program = QStringLiteral(SAMSA_TEST_PROGRAM)) {
        ::openpty(&m_keyboard, &m_terminal, nullptr, nullptr, nullptr);
        ::fcntl(m_keyboard, F_SETFL, O_NONBLOCK);
        ::fcntl(m_keyboard, F_SETFD, FD_CLOEXEC);
        m_process.setChildProcessModifier([terminal = m_terminal] { ::login_tty(terminal); });
        m_process.start(program, arguments);
    }
    ~TerminalRun() {
        ::close(m_keyboard);
        ::close(m_terminal);
    }

    /// Waits for the question, and then types the keys.
    [[nodiscard]] bool answer(const QByteArray& question, const QByteArray& keys) {
        return QTest::qWaitFor([&] { return screen().contains(question); }, kWaitMs) &&
               ::write(m_keyboard, keys.constData(), static_cast<std::size_t>(keys.size())) == keys.size();
    }
    /// Returns -1 if the program does not end, or is killed.
    int exitCode() {
        const bool ended = QTest::qWaitFor(
            [this] {
                screen();
                return m_process.state() == QProcess::NotRunning;
            },
            kWaitMs);
        return ended && m_process.exitStatus() == QProcess::NormalExit ? m_process.exitCode() : -1;
    }
    /// Everything that was shown so far.
    const QByteArray& screen() {
        std::array<char, 4096> piece{};
        for (ssize_t count = 0; (count = ::read(m_keyboard, piece.data(), piece.size())) > 0;)
            m_screen.append(piece.data(), count);
        return m_screen;
    }
    [[nodiscard]] bool echoes() const {
        termios settings{};
        return ::tcgetattr(m_terminal, &settings) == 0 && (settings.c_lflag & ECHO) != 0;
    }

private:
    static constexpr int kWaitMs = 60'000;
    int m_keyboard = -1;
    int m_terminal = -1;
    QProcess m_process;
    QByteArray m_screen;
};

} // namespace tests
