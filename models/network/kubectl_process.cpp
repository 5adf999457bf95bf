#include "models/network/kubectl_process.h"

#include "embedded-broker/platform/desktop.h"
#include "embedded-broker/platform/program_end.h"
#include "models/base/reason.h"

#include <QDeadlineTimer>
#include <QRegularExpression>
#include <QStandardPaths>
#include <algorithm>
#include <mutex>
#include <set>

namespace models::network {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kKubectlWordsBytesMax = 16 << 10;
constexpr qsizetype kKubectlReadBytesMax = 1 << 20; ///< For one call of wait(), so that deadlines are noticed.
constexpr qsizetype kQuotedLinesMax = 3;
constexpr qsizetype kQuotedLineMax = 240;

/// Kills these processes and their children, which are login plug-ins. It spares the rest of their process groups,
/// because a plug-in may have started the user's browser.
void killWithPlugIns(const std::set<platform::Pid>& parents) {
    if (parents.empty())
        return;
    for (const platform::Pid pid : parents) // A running kubectl would start its plug-in again.
        platform::signalProcess(pid, platform::Signal::Stop);
    // It also runs while the program exits, so it must not depend on Qt's globals.
    for (const auto& each : platform::livingProcesses())
        if (parents.contains(each.parent))
            platform::signalProcess(each.pid, platform::Signal::Kill);
    for (const platform::Pid pid : parents)
        platform::signalProcess(pid, platform::Signal::Kill);
}

struct RunningKubectls {
    std::mutex mutex;
    std::set<platform::Pid> pids; ///< None of them has been waited for, so none can belong to another program.
};

/// It is never destroyed, because a thread may still use it while the program exits.
RunningKubectls& runningKubectls() {
    static auto* all = new RunningKubectls;
    return *all;
}

/// kubectl ends with its thread, but a plug-in that waits for a login would stay.
void killRunningKubectls() {
    // The mutex stays locked, so that no thread reports these deaths while the program is being torn down.
    runningKubectls().mutex.lock();
    killWithPlugIns(runningKubectls().pids);
}

platform::Ending reapKubectl(platform::Pid pid) {
    {
        const std::lock_guard lock(runningKubectls().mutex);
        runningKubectls().pids.erase(pid);
    }
    return platform::reap(pid);
}

void drainPipe(Descriptor& pipe, QByteArray& into) {
    char bytes[16384];
    for (qsizetype total = 0; pipe && total < kKubectlReadBytesMax;) {
        const auto got = platform::read(pipe.get(), bytes, sizeof bytes);
        if (got == 0)
            pipe = Descriptor();
        if (got <= 0)
            return;
        into.append(bytes, got);
        total += got;
    }
}

bool mentionsAny(const QString& words, std::initializer_list<const char*> phrases) {
    return std::ranges::any_of(
        phrases, [&words](const char* phrase) { return words.contains(QLatin1String(phrase), Qt::CaseInsensitive); });
}

/// kubectl repeats a failure in several log lines before it prints the message that is meant for people.
QString essenceOf(const QString& words) {
    const QRegularExpression logPrefix(uR"(^[EWIF]\d{4} [\d:.]+ +\d+ \S+\] )"_s);
    QStringList plain, logged;
    for (QString line : words.split(u'\n')) {
        const auto prefix = logPrefix.match(line);
        line = line.mid(prefix.capturedLength()).simplified();
        line.removeIf([](QChar letter) { return letter.category() == QChar::Other_Control; });
        if (!line.isEmpty())
            (prefix.hasMatch() ? logged : plain)
                .append(line.size() > kQuotedLineMax ? line.left(kQuotedLineMax) + u"…"_s : line);
    }
    plain.removeDuplicates();
    return plain.isEmpty() ? logged.value(logged.size() - 1)
                           : plain.mid(std::max<qsizetype>(0, plain.size() - kQuotedLinesMax)).join(u' ');
}

QString forbiddenAdvice(const QString& words) {
    const QRegularExpression denial(uR"re(cannot (\w+) resource "([^"]+)")re"_s);
    const auto denied = denial.match(words);
    if (!denied.hasMatch())
        return KubectlText::tr("Kubernetes forbids this. Ask its administrator for access, or use another context.");
    if (denied.captured(2) == u"pods/portforward")
        return KubectlText::tr("Your Kubernetes role does not allow port-forwards. Ask an administrator for the verb "
                               "“create” on pods/portforward, or use an external listener.");
    return KubectlText::tr("Your Kubernetes role does not allow this. Ask an administrator for the verb “%1” on %2, or "
                           "use another context.")
        .arg(denied.captured(1), denied.captured(2));
}

} // namespace

Result<std::unique_ptr<KubectlProcess>> KubectlProcess::start(const QString& context, const QStringList& arguments) {
    ChildCommand command{
        .program = QStandardPaths::findExecutable(u"kubectl"_s), .arguments = {"kubectl"}, .hasOutput = true};
    if (command.program.isEmpty())
        return fail(ErrorCode::Invalid, u"kubectl"_s,
                    KubectlText::tr("kubectl was not found. Install it, and make sure that its folder is in PATH."));
    if (!context.isEmpty()) // As one word, no name can be taken for an option.
        command.arguments.append("--context=" + context.toUtf8());
    if (arguments.value(0) == u"port-forward") { // Go prefers Multipath TCP, whose listeners cannot be sealed.
        const QByteArray given = qgetenv("GODEBUG");
        command.environment.append("GODEBUG=" + given + (given.isEmpty() ? "" : ",") + "multipathtcp=0");
    }
    for (const auto& argument : arguments)
        command.arguments.append(argument.toUtf8());
    return std::make_unique<KubectlProcess>(TRY(startChild(command)));
}

KubectlProcess::KubectlProcess(ChildProcess child)
    : m_child(std::move(child)) {
    static std::once_flag once;
    std::call_once(once, platform::ProgramEnd::add, killRunningKubectls);
    const std::lock_guard lock(runningKubectls().mutex);
    runningKubectls().pids.insert(m_child.pid);
}

KubectlProcess::~KubectlProcess() {
    if (m_hasEnded)
        return;
    killWithPlugIns({m_child.pid});
    reapKubectl(m_child.pid);
}

void KubectlProcess::wait(int milliseconds, int cancelFd) {
    if (m_hasEnded)
        return;
    platform::Awaited fds[] = {{m_child.ended.get()}, {m_child.output.get()}, {m_child.words.get()}, {cancelFd}};
    platform::waitFor(fds, milliseconds);
    drainPipe(m_child.output, output);
    drainPipe(m_child.words, words);
    // On Windows, its last bytes may still be on their way. A plug-in's browser can keep the pipes open.
    for (const QDeadlineTimer late(1000);
         platform::isWindows() && fds[0].ready != 0 && (m_child.output || m_child.words) && !late.hasExpired();) {
        std::array<platform::Awaited, 2> pipes{{{m_child.output.get()}, {m_child.words.get()}}};
        platform::waitFor(pipes, static_cast<int>(late.remainingTime()));
        drainPipe(m_child.output, output);
        drainPipe(m_child.words, words);
    }
    words = words.right(kKubectlWordsBytesMax);
    if (fds[0].ready != 0) {
        m_status = reapKubectl(m_child.pid);
        m_hasEnded = true;
    }
}

bool KubectlProcess::hasSucceeded() const {
    return m_hasEnded && m_status.succeeded();
}

QString KubectlProcess::lastWords() const {
    if (output.startsWith("Please enter Username")) // kubectl prompts there if the context has no login at all.
        return u"Please enter Username"_s;
    if (!words.trimmed().isEmpty() || !m_hasEnded)
        return QString::fromUtf8(words);
    return m_status.signal == 0 ? Reason::tr("exit status %1").arg(m_status.code)
                                : Reason::tr("terminated by signal %1").arg(m_status.signal);
}

Descriptor KubectlProcess::endSignal() const {
    return platform::duplicate(m_child.ended.get());
}

QString kubectlName(const QString& context) {
    return context.isEmpty() ? u"kubectl config"_s : Attempt::tr("kubectl (context %1)").arg(context);
}

QString kubectlCommand(const QString& context, const QString& nameSpace, const QString& arguments) {
    const QRegularExpression plain(uR"(\A[A-Za-z0-9_@:/.=+-]*\z)"_s);
    QString command = u"kubectl "_s;
    if (!context.isEmpty())
        command += plain.match(context).hasMatch()
                       ? u"--context=%1 "_s.arg(context)
                       : u"--context='%1' "_s.arg(QString(context).replace(u'\'', uR"('\'')"_s));
    if (!nameSpace.isEmpty())
        command += u"-n %1 "_s.arg(nameSpace);
    return command + arguments;
}

QString withKubectlWords(const QString& advice, const QString& words) {
    const QString essence = essenceOf(words);
    return essence.isEmpty() ? advice : KubectlText::tr("%1 kubectl says: %2").arg(advice, essence);
}

Error kubectlError(const QString& context, const QString& words) {
    const QRegularExpression unknownContext(
        uR"(context "[^\n]*" does not exist|context was not found for specified context)"_s);
    const QRegularExpression missingPlugIn(uR"(exec: executable (\S+) not found)"_s);
    const auto error = [&](ErrorCode code, const QString& advice) {
        return Error{code, kubectlName(context), withKubectlWords(advice, words), 0};
    };
    const QString trial = kubectlCommand(context, {}, u"get pods"_s);
    if (words.contains(unknownContext))
        return error(ErrorCode::Invalid,
                     KubectlText::tr("Your kubeconfig has no context named %1. Check the variable KUBECONFIG, or "
                                     "choose one of those that “kubectl config get-contexts” lists.")
                         .arg(context));
    if (mentionsAny(words, {"error loading config file", "invalid configuration", "error in configuration"}))
        return error(ErrorCode::Invalid, KubectlText::tr("kubectl cannot use your kubeconfig. Correct that file."));
    if (const auto plugIn = missingPlugIn.match(words); plugIn.hasMatch())
        return {ErrorCode::AuthenticationFailed, kubectlName(context),
                KubectlText::tr("The login plug-in %1 was not found. Install it, and make sure that its folder is in "
                                "PATH.")
                    .arg(plugIn.captured(1)),
                0};
    // A failed login comes before the rest, because kubectl then also claims that the server lacks the resource type.
    if (mentionsAny(words, {"must be logged in", "(Unauthorized)", ": Unauthorized", "provide credentials",
                            "getting credentials", "Please enter Username", "interactive mode", "system:anonymous",
                            "tls: expired certificate", "failed to refresh token"}))
        return error(ErrorCode::AuthenticationFailed,
                     KubectlText::tr("Your Kubernetes login has expired or needs your input. Log in again, until “%1” "
                                     "works in a terminal without prompting.")
                         .arg(trial));
    if (mentionsAny(words, {"(Forbidden)", "is forbidden"}))
        return error(ErrorCode::NotAuthorized, forbiddenAdvice(words));
    if (mentionsAny(words, {"Unable to connect to the server", "The connection to the server"}))
        return error(ErrorCode::Unreachable,
                     KubectlText::tr("The Kubernetes API server cannot be reached. Check your network and VPN, and "
                                     "that your address is on the server's allowlist."));
    if (mentionsAny(words, {"doesn't have a resource type"}))
        return error(ErrorCode::Unsupported, KubectlText::tr("This Kubernetes cluster has no such kind of resource."));
    if (mentionsAny(words, {"(NotFound)"}))
        return error(ErrorCode::NotFound, KubectlText::tr("Kubernetes has no such object. Check its name."));
    return error(ErrorCode::Unreachable,
                 KubectlText::tr("kubectl failed. Check that “%1” works in a terminal.").arg(trial));
}

Error kubectlTimeout(const QString& context, const QString& words) {
    return {ErrorCode::TimedOut, kubectlName(context),
            withKubectlWords(KubectlText::tr("kubectl did not answer in time. Its login may be waiting for you, or you "
                                             "may need a VPN. Run “%1” in a terminal, and then try again.")
                                 .arg(kubectlCommand(context, {}, u"get pods"_s)),
                             words),
            0};
}

} // namespace models::network
