#include "models/network/port_forward.h"

#include "embedded-broker/platform/port_owner.h"
#include "models/base/reason.h"
#include "models/base/task.h"
#include "models/network/kubectl_process.h"
#include "models/network/waiting.h"

#include <QRegularExpression>
#include <algorithm>

namespace models::network {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto kForwardStartMax = 60s;
constexpr int kForwardCheckMs = 5000;
constexpr auto kForwardRestartGap = 200ms;
constexpr auto kForwardHealthyAfter = 10s;
constexpr auto kForwardBackoffMax = 4s;
constexpr auto kLoginBackoff = 15s; ///< Each attempt may open a browser or count towards a lockout.

/// The port in "Forwarding from 127.0.0.1:41234 -> 9092", or 0.
std::uint16_t announcedPort(const QByteArray& output) {
    const QRegularExpression line(uR"(Forwarding from 127\.0\.0\.1:(\d+) -> )"_s);
    return line.match(QString::fromUtf8(output)).captured(1).toUShort();
}

Error foreignClientError(const QString& context, const PodPort& target) {
    return {ErrorCode::Unreachable, kubectlName(context),
            KubectlText::tr("Samsa ended the port-forward to the pod %1, because another user of this computer "
                            "connected to it.")
                .arg(target.pod),
            0};
}

/// A client that hangs up while the pod still sends makes kubectl complain, and some versions then exit.
bool isAboutClient(const QString& line) {
    return line.contains(u"broken pipe") || line.contains(u"connection reset by peer");
}

/// Returns the line in which kubectl says that it cannot reach the pod. Old versions keep running after that, even if
/// the pod has been replaced.
QString forwardingFailure(const QString& words) {
    for (const auto& line : words.left(words.lastIndexOf(u'\n') + 1).split(u'\n'))
        if ((line.contains(u"an error occurred forwarding") || line.contains(u"error creating error stream") ||
             line.contains(u"error creating forwarding stream")) &&
            !isAboutClient(line))
            return line;
    return {};
}

} // namespace

PortForward::PortForward(QString context, PodPort target, std::function<bool()> isUnused)
    : m_context(std::move(context))
    , m_target(std::move(target))
    , m_isUnused(std::move(isUnused)) {}

bool PortForward::listens() const {
    return m_opened.localPort > 0 && !isReadable(m_endSignal.get());
}

Result<PortForward::Opened> PortForward::open(Deadline deadline, int cancelFd) {
    std::unique_lock lock(m_mutex);
    for (bool sawStart = false;;) {
        if (listens())
            return m_opened;
        if (!m_isRunning && m_failures > 0 && (sawStart || Clock::now() < m_notBefore))
            return std::unexpected(m_failure);
        if (isReadable(cancelFd))
            return fail(ErrorCode::Cancelled, kubectlName(m_context), Reason::tr("cancelled"));
        if (!m_isRunning && Clock::now() >= m_notBefore) {
            m_isRunning = true;
            m_words.clear();
            task::startThread("port-forward", [self = shared_from_this()] { self->serve(); });
        }
        sawStart = sawStart || m_isRunning;
        if (Clock::now() >= deadline)
            return std::unexpected(kubectlTimeout(m_context, m_words));
        m_changed.wait_for(lock, 50ms); // The cancel descriptor cannot wake this wait.
    }
}

void PortForward::serve() {
    const auto began = Clock::now();
    const auto outcome = [this]() -> Outcome {
        const auto process = KubectlProcess::start(
            m_context, {u"port-forward"_s, u"--namespace="_s + m_target.nameSpace, u"--address=127.0.0.1"_s,
                        u"pod/"_s + m_target.pod, u":%1"_s.arg(m_target.port)});
        return process ? watch(**process) : Outcome{Ending::Failed, process.error()};
    }();
    const std::lock_guard lock(m_mutex);
    const auto now = Clock::now();
    if (outcome.ending != Ending::Failed || (m_opened.localPort > 0 && now - began > kForwardHealthyAfter))
        m_failures = 0;
    m_notBefore = began + kForwardRestartGap;
    if (outcome.ending == Ending::Failed) {
        const auto backoff = std::min<Clock::duration>(kForwardBackoffMax, 500ms * (1 << std::min(m_failures++, 8)));
        m_notBefore = now + (outcome.error.code == ErrorCode::AuthenticationFailed ? kLoginBackoff : backoff);
    }
    if (!outcome.error.why.isEmpty()) {
        m_failure = outcome.error;
        m_failedAt = now;
    }
    m_isRunning = false;
    m_opened = {};
    m_endSignal = {};
    m_changed.notify_all();
}

PortForward::Outcome PortForward::watch(KubectlProcess& process) {
    const auto began = Clock::now();
    std::optional<platform::PortSeal> seal;
    for (std::uint16_t port = 0;;) {
        const bool isUp = port != 0;
        process.wait(kForwardCheckMs);
        const QString words = process.lastWords();
        if (process.hasEnded())
            return outcomeOf(words, isUp);
        if (m_isUnused())
            return {};
        if (isUp) {
            process.output.clear(); // kubectl prints a line for each connection, and blocks when the pipe is full.
            if (!forwardingFailure(words).isEmpty())
                return outcomeOf(words, true);
            if (!*seal && platform::hasForeignClient(port))
                return {Ending::Failed, foreignClientError(m_context, m_target)};
            continue;
        }
        if (Clock::now() - began > kForwardStartMax)
            return {Ending::Failed, kubectlTimeout(m_context, words)};
        port = announcedPort(process.output);
        if (port != 0) {
            seal.emplace(process.pid(), port);
            if (platform::hasForeignClient(port)) // It was faster than the seal.
                return {Ending::Failed, foreignClientError(m_context, m_target)};
        }
        const std::lock_guard lock(m_mutex);
        m_words = words;
        if (port != 0) {
            // Starting took several round trips to the pod's node, and a refusal takes about two.
            const auto startup = std::chrono::duration_cast<std::chrono::milliseconds>(Clock::now() - began);
            m_opened = {port, std::clamp<std::chrono::milliseconds>(startup / 2, 100ms, 1s)};
            m_endSignal = process.endSignal();
            m_changed.notify_all();
        }
        process.output = process.output.right(1024);
    }
}

PortForward::Outcome PortForward::outcomeOf(const QString& words, bool wasUp) const {
    const QString name = kubectlName(m_context);
    const QString inspect = kubectlCommand(m_context, m_target.nameSpace, u"describe pod "_s + m_target.pod);
    const QString failure = forwardingFailure(words);
    if (failure.contains(u"connection refused", Qt::CaseInsensitive))
        return {Ending::Failed,
                {ErrorCode::Busy, name,
                 KubectlText::tr("The pod %1 refuses connections to port %2. It may not be ready. Wait until it is, or "
                                 "find out why with “%3”.")
                     .arg(m_target.pod, QString::number(m_target.port), inspect),
                 0}};
    if (!failure.isEmpty())
        return {Ending::Failed,
                {ErrorCode::Unreachable, name,
                 withKubectlWords(KubectlText::tr("The port-forward to the pod %1 failed. Check the pod with “%2”.")
                                      .arg(m_target.pod, inspect),
                                  failure),
                 0}};
    if (wasUp && isAboutClient(words))
        return {Ending::Interrupted};
    if (wasUp)
        return {Ending::Interrupted,
                {ErrorCode::Unreachable, name,
                 withKubectlWords(KubectlText::tr("The port-forward to the pod %1 ended. Try again.").arg(m_target.pod),
                                  words),
                 0}};
    if (words.contains(u"pod is not running"))
        return {Ending::Failed,
                {ErrorCode::Busy, name,
                 withKubectlWords(KubectlText::tr("The pod %1 is not running. Wait until it is ready, or find out why "
                                                  "with “%2”.")
                                      .arg(m_target.pod, inspect),
                                  words),
                 0}};
    auto error = kubectlError(m_context, words);
    if (error.code == ErrorCode::NotFound)
        error.why = KubectlText::tr("There is no pod %1. It may be restarting. Compare its name with what “%2” lists.")
                        .arg(m_target.pod, kubectlCommand(m_context, m_target.nameSpace, u"get pods"_s));
    return {Ending::Failed, error};
}

void PortForward::markWorking() {
    const std::lock_guard lock(m_mutex);
    m_opened.trialTime = 0ms;
}

void PortForward::resetBackoff() {
    const std::lock_guard lock(m_mutex);
    m_notBefore = {};
}

bool PortForward::isUp() const {
    const std::lock_guard lock(m_mutex);
    return listens();
}

PortForward::Clock::time_point PortForward::lastFailure() const {
    const std::lock_guard lock(m_mutex);
    return m_failedAt;
}

QString PortForward::complaint(Clock::time_point since, std::chrono::milliseconds patience) const {
    std::unique_lock lock(m_mutex);
    const auto hasFailed = [&] { return m_failedAt >= since && !m_failure.why.isEmpty(); };
    return m_changed.wait_for(lock, patience, hasFailed) ? m_failure.why : QString();
}

} // namespace models::network
