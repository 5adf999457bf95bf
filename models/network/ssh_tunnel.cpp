#include "models/network/ssh_tunnel.h"

#include "embedded-broker/platform/files.h"
#include "embedded-broker/platform/program_end.h"
#include "models/base/reason.h"
#include "models/base/task.h"
#include "models/network/ssh_process.h"
#include "models/network/waiting.h"

#include <QStringList>
#include <algorithm>
#include <condition_variable>
#include <map>
#include <mutex>

using namespace std::chrono_literals;

namespace models::network {
namespace {

using Clock = std::chrono::steady_clock;

constexpr auto kLinger = 30s;        ///< from the last user to the end: whoever tests a connection opens it next
constexpr auto kPollInterval = 20ms; ///< ssh does not say when it listens
constexpr auto kWaitTimeMax = 60s;   ///< between two attempts
constexpr auto kSshErrorWait = 200ms;
constexpr auto kEndsIn = 2s;       ///< of its own will
constexpr qsizetype kWordsMax = 4; ///< lines
constexpr qsizetype kLineMax = 300;

struct SshError {
    Clock::time_point when;
    QString text;
};

} // namespace

/// All that changes is guarded by shared().mutex.
class SshTunnel : public std::enable_shared_from_this<SshTunnel> {
public:
    SshTarget place;
    QString name; ///< for errors
    int users = 0;
    Clock::time_point unusedSince;
    platform::Flag wakeUp; ///< the users have changed

    bool running = false; ///< a thread takes care of an ssh
    bool leaving = false; ///< and ends it
    bool up = false;
    platform::Pid pid = -1;
    QByteArray folder;                                      ///< While the socket needs it.
    std::shared_ptr<const platform::ShortPath> socksSocket; ///< Once it listens.
    QStringList words;                                      ///< the last ones
    std::vector<SshError> complaints;

    int failures = 0; ///< since it was up
    Clock::time_point nextAt;
    Error failure{ErrorCode::Unreachable, {}, {}, 0};

    SshTunnel() = default;
    SshTunnel(const SshTunnel&) = delete;
    SshTunnel& operator=(const SshTunnel&) = delete;

    [[nodiscard]] QByteArray path() const { return folder + "/socks"; }
    void start();
    void removeFolder();

private:
    void serve();
    void watch(ChildProcess& process);
    void handleOutput(const QByteArray& bytes);
    void end(const Error& why, bool wasUp, Clock::time_point began);
    [[nodiscard]] bool listens();

    QByteArray m_line; ///< of its thread alone: begun, not ended
};

namespace {

struct Shared {
    std::mutex mutex; ///< guards every tunnel
    std::condition_variable changed;
    std::map<QString, std::shared_ptr<SshTunnel>> all; ///< by their names
};

/// Never destroyed: a thread may still use it while the program exits.
Shared& shared() {
    static auto* all = new Shared;
    return *all;
}

/// For a program that ends while ssh still logs in; ssh itself ends with its thread.
void removeTunnelFolders() {
    const std::lock_guard lock(shared().mutex);
    for (auto& [name, tunnel] : shared().all)
        tunnel->removeFolder();
}

/// "channel 3: open failed: connect failed: Connection refused" -> "connect failed: Connection refused"
QString sshErrorOf(const QString& line) {
    const QLatin1String mark(": open failed: ");
    const auto at = line.indexOf(mark);
    return line.startsWith(QLatin1String("channel ")) && at > 0 ? line.mid(at + mark.size()) : QString();
}

} // namespace

void SshTunnel::start() {
    running = true;
    leaving = false;
    words.clear();
    static std::once_flag once;
    std::call_once(once, platform::ProgramEnd::add, removeTunnelFolders);
    task::startThread("ssh", [self = shared_from_this()] { self->serve(); });
}

void SshTunnel::removeFolder() {
    if (folder.isEmpty())
        return;
    platform::removeTree(folder.toStdString());
    folder.clear();
}

void SshTunnel::serve() {
    const auto began = Clock::now();
    const auto made = privateFolder();
    if (!made)
        return end(made.error(), false, began);
    QByteArray socket;
    {
        const std::lock_guard lock(shared().mutex);
        folder = *made;
        socket = path();
    }
    auto process = startSsh(place, socket);
    if (!process)
        return end(process.error(), false, began);
    {
        const std::lock_guard lock(shared().mutex);
        pid = process->pid;
    }
    watch(*process);
    platform::Ending ending;
    bool wasUp = false;
    Error why{ErrorCode::Unreachable, name, {}, 0};
    {
        const std::lock_guard lock(shared().mutex);
        ending = platform::reap(pid);
        pid = -1;
        wasUp = up;
        why.why = words.join(u' ');
    }
    if (why.why.contains(QLatin1String("Permission denied")))
        why.code = ErrorCode::AuthenticationFailed;
    if (why.why.isEmpty())
        why.why = ending.signal == 0 ? Reason::tr("it exited with status %1").arg(ending.code)
                                     : Reason::tr("it was terminated by signal %1").arg(ending.signal);
    end(why, wasUp, began);
}

/// Until it has ended.
void SshTunnel::watch(ChildProcess& process) {
    auto killAt = Clock::time_point::max();
    for (bool over = false; !over;) {
        std::chrono::milliseconds wait = 1min;
        {
            const std::lock_guard lock(shared().mutex);
            if (!up)
                wait = kPollInterval;
            const auto left = unusedSince + kLinger - Clock::now();
            if (leaving && Clock::now() >= killAt) {
                platform::signalProcess(pid, platform::Signal::Kill);
            } else if (leaving) {
                wait = kEndsIn;
            } else if (users == 0 && left <= 0s) {
                platform::signalProcess(pid, platform::Signal::Terminate);
                leaving = true;
                up = false;
                killAt = Clock::now() + kEndsIn;
                wait = kEndsIn;
            } else if (users == 0) {
                wait = std::min(wait, std::chrono::ceil<std::chrono::milliseconds>(left));
            }
        }
        platform::Awaited fds[] = {{process.ended.get()}, {process.words.get()}, {wakeUp.get()}};
        platform::waitFor(fds, static_cast<int>(wait.count()));
        over = fds[0].ready != 0;
        wakeUp.lower();
        char bytes[4096];
        std::int64_t got = 0;
        while ((got = platform::read(process.words.get(), bytes, sizeof bytes)) > 0)
            handleOutput(QByteArray(bytes, got));
        if (got == 0 && !over) { // a child of its own may keep it open, but it has closed it
            process.words = Descriptor();
        }
        const std::lock_guard lock(shared().mutex);
        if (!up && !leaving && !over && listens()) {
            up = true;
            failures = 0;
            words.clear(); // of the way there
            shared().changed.notify_all();
        }
    }
}

/// It does once it is logged in. Then the folder goes, on a system where the socket can do without it.
bool SshTunnel::listens() {
    auto there = std::make_shared<platform::ShortPath>(path().toStdString());
    if (there->text().empty() || !platform::connectLocally(there->text())) // there, and not listening yet
        return false;
    socksSocket = std::move(there);
    if (socksSocket->survivesRemoval())
        removeFolder();
    return true;
}

void SshTunnel::handleOutput(const QByteArray& bytes) {
    m_line += bytes;
    for (auto at = m_line.indexOf('\n'); at >= 0; at = m_line.indexOf('\n')) {
        const QString line = QString::fromLocal8Bit(m_line.left(at)).simplified().left(kLineMax);
        m_line.remove(0, at + 1);
        if (line.isEmpty() || line.startsWith(QLatin1String("Warning: Permanently added")))
            continue;
        const std::lock_guard lock(shared().mutex);
        if (const QString complaint = sshErrorOf(line); !complaint.isEmpty()) {
            if (complaints.size() >= 100)
                complaints.erase(complaints.begin(), complaints.begin() + 50);
            complaints.push_back({Clock::now(), complaint});
            shared().changed.notify_all();
            continue;
        }
        words.append(line);
        if (words.size() > kWordsMax)
            words.removeFirst();
    }
    m_line = m_line.left(kLineMax);
}

void SshTunnel::end(const Error& why, bool wasUp, Clock::time_point began) {
    const std::lock_guard lock(shared().mutex);
    removeFolder();
    failure = why;
    failure.what = name;
    failures = wasUp || leaving ? 0 : failures + 1;
    // One that was up may start again at once, but not in a circle.
    const auto patience =
        failures == 0 ? 0s : std::min<std::chrono::seconds>(kWaitTimeMax, 1s * (1 << std::min(failures - 1, 6)));
    nextAt = leaving ? Clock::now() : std::max(began + 1s, Clock::now() + patience);
    up = false;
    socksSocket = {};
    running = false;
    leaving = false;
    if (users == 0)
        shared().all.erase(name);
    shared().changed.notify_all();
}

std::shared_ptr<const SshLease> SshLease::of(const Route& to) {
    const std::lock_guard lock(shared().mutex);
    const QString name = to.port > 0 ? Attempt::tr("%1, port %2").arg(to.name()).arg(to.port) : to.name();
    auto& tunnel = shared().all[name];
    if (!tunnel) {
        tunnel = std::make_shared<SshTunnel>();
        tunnel->place = {to.host, to.user, to.port};
        tunnel->name = name;
    }
    ++tunnel->users;
    return std::make_shared<SshLease>(tunnel);
}

SshLease::~SshLease() {
    const std::lock_guard lock(shared().mutex);
    if (--m_tunnel->users > 0)
        return;
    m_tunnel->unusedSince = Clock::now();
    m_tunnel->wakeUp.raise();
    if (!m_tunnel->running)
        shared().all.erase(m_tunnel->name);
}

Result<std::shared_ptr<const platform::ShortPath>> SshLease::socksSocket(Deadline deadline, int cancelFd) const {
    auto& tunnel = *m_tunnel;
    std::unique_lock lock(shared().mutex);
    for (bool tried = false;;) {
        if (tunnel.up)
            return tunnel.socksSocket;
        if (!tunnel.running) {
            if (tried || (tunnel.nextAt > Clock::now() && tunnel.nextAt >= deadline))
                return std::unexpected(tunnel.failure);
            if (tunnel.nextAt <= Clock::now())
                tunnel.start();
        }
        tried = tunnel.running && !tunnel.leaving;
        if (isReadable(cancelFd))
            return fail(ErrorCode::Cancelled, tunnel.name, Reason::tr("cancelled"));
        if (Clock::now() >= deadline)
            return fail(ErrorCode::TimedOut, tunnel.name,
                        tunnel.words.isEmpty() ? Reason::tr("it is not connected yet") : tunnel.words.join(u' '));
        shared().changed.wait_for(lock, 50ms); // the cancel descriptor wakes nobody here
    }
}

void SshLease::resetBackoff() const {
    const std::lock_guard lock(shared().mutex);
    m_tunnel->nextAt = Clock::now();
}

QString SshLease::complaint(Clock::time_point since) const {
    std::unique_lock lock(shared().mutex);
    const auto& all = m_tunnel->complaints;
    shared().changed.wait_for(lock, kSshErrorWait, [&] { return !all.empty() && all.back().when >= since; });
    return !all.empty() && all.back().when >= since ? all.back().text : QString();
}

} // namespace models::network
