// A child's group or session is a job object that is named after the child.
#include "embedded-broker/platform/files.h"
#include "embedded-broker/platform/own_program.h"
#include "embedded-broker/platform/socket.h"
#include "embedded-broker/platform/system.h"
#include "embedded-broker/platform/table_text.h"
#include "embedded-broker/platform/terminal.h"
#include "embedded-broker/platform/thread.h"
#include "embedded-broker/platform/windows/native.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <deque>
#include <io.h>
#include <map>
#include <mutex>
#include <tlhelp32.h>
#include <winternl.h>

extern "C" LONG NTAPI NtSuspendProcess(HANDLE process); // NOLINT(readability-identifier-naming)
extern "C" LONG NTAPI NtResumeProcess(HANDLE process);  // NOLINT(readability-identifier-naming)

namespace platform {

using namespace native;

namespace {

/// A child finds the handles beyond its standard streams here.
constexpr const wchar_t* kInheritedVariable = L"SAMSA_INHERITED";
/// A process that was killed by us has this exit code, plus the signal.
constexpr DWORD kSignalCodes = 0xe05a0000;

struct Child {
    Descriptor process;
    Descriptor job;
    bool isStopped = false; ///< Windows counts suspensions, and signals do not add up.
};

struct Children {
    std::mutex mutex;
    std::map<Pid, Child> byPid;
    std::deque<ChildNews> news;
};

/// It is never destroyed, because a thread may still use it while the program exits.
Children& children() {
    static auto* all = new Children;
    return *all;
}

Descriptor openProcess(Pid pid, DWORD access) {
    return own(::OpenProcess(access, FALSE, pid));
}

/// Quotes as the C library expects it. cmd.exe has rules of its own, and gets its line as it is.
std::wstring commandLineOf(const std::vector<std::string>& arguments) {
    if (arguments.size() == 2 && arguments[0] == shellLaunch({}).arguments[0])
        return wide(arguments[0] + " \"" + arguments[1] + '"');
    std::string line;
    for (const auto& argument : arguments) {
        line += line.empty() ? "" : " ";
        if (!argument.empty() && argument.find_first_of(" \t\n\v\"&|<>^()") == std::string::npos) {
            line += argument;
            continue;
        }
        line += '"';
        std::size_t backslashes = 0;
        for (const char letter : argument) {
            line.append(letter == '"' ? backslashes + 1 : 0, '\\') += letter;
            backslashes = letter == '\\' ? backslashes + 1 : 0;
        }
        line.append(backslashes, '\\') += '"';
    }
    return wide(line);
}

std::wstring environmentBlock(const std::vector<std::string>& replacements) {
    std::map<std::wstring, std::wstring> sorted;
    const auto add = [&sorted](const std::wstring& entry) {
        std::wstring name = entry.substr(0, entry.find(L'=', 1));
        ::CharUpperBuffW(name.data(), name.size());
        sorted[name] = entry;
    };
    wchar_t* own = ::GetEnvironmentStringsW();
    for (const wchar_t* each = own; *each != L'\0'; each += std::wcslen(each) + 1)
        add(each);
    ::FreeEnvironmentStringsW(own);
    for (const auto& each : replacements)
        add(wide(each));
    std::wstring block;
    for (const auto& [name, entry] : sorted)
        block.append(entry) += L'\0';
    return block;
}

Descriptor makeJob(Pid leader, HANDLE process, bool endsWithUs) {
    Descriptor job = own(::CreateJobObjectW(nullptr, objectName(L"group", leader).c_str()));
    JOBOBJECT_EXTENDED_LIMIT_INFORMATION limits{};
    limits.BasicLimitInformation.LimitFlags =
        JOB_OBJECT_LIMIT_BREAKAWAY_OK | (endsWithUs ? JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE : 0);
    if (job &&
        ((::SetInformationJobObject(handleOf(job.get()), JobObjectExtendedLimitInformation, &limits, sizeof limits) &&
          ::AssignProcessToJobObject(handleOf(job.get()), process)) ||
         failed()))
        return job;
    return {};
}

/// The child is suspended.
bool createProcess(const Launch& launch, DWORD flags, PROCESS_INFORMATION& started) {
    const bool isPath = launch.program.find_first_of("/\\") != std::string::npos;
    std::string program = isPath ? launch.program : findProgram(launch.program);
    for (const char* ending : {".exe", ".cmd", ".bat"}) // "./gradlew" then means "gradlew.bat".
        if (isPath && exists(program + ending))
            program += ending;
    if (program.empty())
        return failed(ERROR_FILE_NOT_FOUND);
    // A batch file is run by cmd.exe, which would take these for commands or variables however they are quoted.
    const auto isUnsafe = [](const std::string& word) { return word.find_first_of("\"%\r\n") != std::string::npos; };
    const char* ending = program.c_str() + program.size() - std::min<std::size_t>(program.size(), 4);
    if ((::_stricmp(ending, ".cmd") == 0 || ::_stricmp(ending, ".bat") == 0) &&
        std::ranges::any_of(launch.arguments, isUnsafe))
        return failed(ERROR_INVALID_PARAMETER);
    std::ranges::replace(program, '/', '\\');
    auto arguments = launch.arguments;
    if (arguments.front() != shellLaunch({}).arguments.front())
        arguments.front() = program; // A batch file is run by that name.

    std::vector<Descriptor> copies;
    std::vector<HANDLE> handles;
    auto environment = launch.environment;
    environment.push_back(narrow(kInheritedVariable) + '=');
    for (const int descriptor : launch.descriptors) {
        Descriptor copy = duplicate(descriptor);
        if (!copy && descriptor <= kStandardError)
            copy = openFile("//./NUL", Open::ReadWrite);
        if (!copy)
            return false;
        ::SetHandleInformation(handles.emplace_back(handleOf(copy.get())), HANDLE_FLAG_INHERIT, HANDLE_FLAG_INHERIT);
        environment.back() += std::to_string(copies.emplace_back(std::move(copy)).get()) + ' ';
    }
    SIZE_T bytes = 0;
    ::InitializeProcThreadAttributeList(nullptr, 1, 0, &bytes);
    std::vector<std::uint64_t> attributes(bytes / sizeof(std::uint64_t) + 1);
    STARTUPINFOEXW info{};
    info.StartupInfo.cb = sizeof info;
    info.StartupInfo.dwFlags = STARTF_USESTDHANDLES;
    info.StartupInfo.hStdInput = handles.at(kStandardInput);
    info.StartupInfo.hStdOutput = handles.at(kStandardOutput);
    info.StartupInfo.hStdError = handles.at(kStandardError);
    info.lpAttributeList = reinterpret_cast<LPPROC_THREAD_ATTRIBUTE_LIST>(attributes.data());
    ::InitializeProcThreadAttributeList(info.lpAttributeList, 1, 0, &bytes);
    ::UpdateProcThreadAttribute(info.lpAttributeList, 0, PROC_THREAD_ATTRIBUTE_HANDLE_LIST, handles.data(),
                                handles.size() * sizeof(HANDLE), nullptr, nullptr);
    const bool isStarted =
        ::CreateProcessW(wide(program).c_str(), commandLineOf(arguments).data(), nullptr, nullptr, TRUE,
                         flags | CREATE_SUSPENDED | CREATE_UNICODE_ENVIRONMENT | EXTENDED_STARTUPINFO_PRESENT,
                         environmentBlock(environment).data(),
                         launch.directory.empty() ? nullptr : wide(launch.directory).c_str(), &info.StartupInfo,
                         &started) ||
        failed();
    ::DeleteProcThreadAttributeList(info.lpAttributeList);
    return isStarted;
}

/// Calls `then` on another thread when the process has ended.
void afterEnd(Pid pid, std::function<void()> then) {
    startThread("child-end", [process = openProcess(pid, SYNCHRONIZE).release(), then = std::move(then)] {
        ::WaitForSingleObject(handleOf(Descriptor(process).get()), INFINITE);
        then();
    });
}

/// Wine lists a thread before its creator has started it. If the creator is suspended then, a request for the new
/// thread's registers is never answered. Such a thread has no environment block yet.
bool hasNotStarted(HANDLE thread) {
    std::array<void*, 6> basics{}; // The second field of THREAD_BASIC_INFORMATION is the block's address.
    return ::NtQueryInformationThread(thread, ThreadBasicInformation, basics.data(), sizeof basics, nullptr) >= 0 &&
           basics[1] == nullptr;
}

/// Suspending only asks the threads to stop. Reading a thread's registers waits until it has. Returns whether one of
/// them is in the middle of a call to a device, such as a socket.
bool awaitStandstill(Pid pid) {
    constexpr DWORD64 kStubBytes = 32;
    const auto deviceCall = reinterpret_cast<DWORD64>(symbolOfLoaded("ntdll.dll", "NtDeviceIoControlFile"));
    const Descriptor threads = own(::CreateToolhelp32Snapshot(TH32CS_SNAPTHREAD, 0));
    THREADENTRY32 entry{};
    entry.dwSize = sizeof entry;
    bool isInCall = false;
    for (BOOL more = ::Thread32First(handleOf(threads.get()), &entry); more;
         more = ::Thread32Next(handleOf(threads.get()), &entry)) {
        if (entry.th32OwnerProcessID != static_cast<DWORD>(pid))
            continue;
        const Descriptor thread =
            own(::OpenThread(THREAD_GET_CONTEXT | THREAD_QUERY_INFORMATION, FALSE, entry.th32ThreadID));
        if (hasNotStarted(handleOf(thread.get())))
            continue;
        CONTEXT context{};
        context.ContextFlags = CONTEXT_CONTROL;
        ::GetThreadContext(handleOf(thread.get()), &context);
        isInCall = isInCall || context.Rip - deviceCall < kStubBytes;
    }
    return isInCall;
}

bool isWine() {
    return symbolOfLoaded("ntdll.dll", "wine_get_version") != nullptr;
}

/// Wine 8 and 10 never close the sockets of a call in whose middle a process is killed. So there it is stopped between
/// two such calls, and a kill stops it first.
bool suspend(Pid pid) {
    constexpr int kAttemptsMax = 200;
    const Descriptor process = openProcess(pid, PROCESS_SUSPEND_RESUME);
    for (int attempt = 1; NtSuspendProcess(handleOf(process.get())) >= 0; ++attempt) {
        if (!awaitStandstill(pid) || !isWine() || attempt == kAttemptsMax)
            return true;
        NtResumeProcess(handleOf(process.get()));
        ::Sleep(1);
    }
    return false;
}

bool setStopped(Pid pid, bool isStopped) {
    const Descriptor process = openProcess(pid, PROCESS_SUSPEND_RESUME);
    const std::scoped_lock lock(children().mutex);
    const auto child = children().byPid.find(pid);
    const bool isOurs = child != children().byPid.end();
    if (!process || (isOurs && child->second.isStopped == isStopped))
        return static_cast<bool>(process);
    if (isStopped ? !suspend(pid) : NtResumeProcess(handleOf(process.get())) < 0)
        return false;
    if (isOurs) {
        child->second.isStopped = isStopped;
        children().news.push_back({pid, isStopped ? ChildNews::Kind::Stopped : ChildNews::Kind::Continued});
        deliver({Signal::Child});
    }
    return true;
}

} // namespace

Launch shellLaunch(const std::string& line) {
    return {.program = variable(L"SystemRoot") + "/System32/cmd.exe", .arguments = {"cmd.exe /d /s /c", line}};
}

std::string findProgram(const std::string& name) {
    const std::string folders = variable(L"PATH");
    for (const auto folder : splitAt(folders, ';'))
        for (const std::string_view ending : {".exe", ".cmd", ".bat"})
            if (std::string path = std::string(folder) + '/' + name + std::string(name.ends_with(ending) ? "" : ending);
                isAbsolute(path) && exists(path))
                return path;
    return {};
}

char pathListSeparator() {
    return ';';
}

Pid spawn(const Launch& launch) {
    const bool isApart = launch.grouping != Launch::Grouping::Ours;
    PROCESS_INFORMATION started{};
    // It can print on our console only if it shares that. Without one to share, it would open a window.
    const DWORD apart =
        std::ranges::any_of(launch.descriptors, isTerminal) ? CREATE_NEW_PROCESS_GROUP : CREATE_NO_WINDOW;
    if (!createProcess(launch, isApart || ::GetConsoleCP() == 0 ? apart : 0, started))
        return -1;
    const auto pid = static_cast<Pid>(started.dwProcessId);
    const Descriptor thread = own(started.hThread);
    Child child{own(started.hProcess), {}};
    if ((isApart || launch.withParent) &&
        !(child.job = makeJob(pid, started.hProcess, launch.withParent.has_value()))) {
        ::TerminateProcess(started.hProcess, 1);
        return -1;
    }
    {
        const std::scoped_lock lock(children().mutex);
        children().byPid[pid] = std::move(child);
    }
    afterEnd(pid, [] { deliver({Signal::Child}); });
    ::ResumeThread(started.hThread);
    return pid;
}

Ending awaitEnd(Pid child) {
    const Descriptor process = openProcess(child, SYNCHRONIZE | PROCESS_QUERY_LIMITED_INFORMATION);
    DWORD code = 0;
    ::WaitForSingleObject(handleOf(process.get()), INFINITE);
    ::GetExitCodeProcess(handleOf(process.get()), &code);
    if (code == CONTROL_C_EXIT)
        return {.signal = std::to_underlying(Signal::Interrupt)};
    return (code & ~DWORD{0xff}) == kSignalCodes ? Ending{.signal = static_cast<int>(code & 0xff)}
                                                 : Ending{.code = static_cast<int>(code)};
}

Ending reap(Pid child) {
    const Ending ending = awaitEnd(child);
    const std::scoped_lock lock(children().mutex);
    children().byPid.erase(child);
    return ending;
}

Descriptor endOf(Pid child) {
    auto [reader, writer] = socketPair();
    if (reader)
        afterEnd(child, [end = writer.release()] { close(end); });
    return std::move(reader);
}

std::optional<ChildNews> nextChildNews() {
    std::unique_lock lock(children().mutex);
    if (auto& news = children().news; !news.empty()) {
        const ChildNews first = news.front();
        news.pop_front();
        return first;
    }
    for (const auto& [key, child] : children().byPid) {
        if (const Pid pid = key; ::WaitForSingleObject(handleOf(child.process.get()), 0) == WAIT_OBJECT_0) {
            lock.unlock();
            return ChildNews{pid, ChildNews::Kind::Ended, reap(pid)};
        }
    }
    return std::nullopt;
}

bool spawnDetached(Launch launch) {
    // Whoever reads our output must not wait for the child, too.
    std::fill_n(launch.descriptors.begin(), kStandardError + 1, Launch::kNothing);
    PROCESS_INFORMATION started{};
    constexpr DWORD kFlags = DETACHED_PROCESS | CREATE_NEW_PROCESS_GROUP;
    // A terminal or a build server may keep everything in a job that nothing can leave.
    if (!createProcess(launch, kFlags | CREATE_BREAKAWAY_FROM_JOB, started) && !createProcess(launch, kFlags, started))
        return false;
    const Descriptor process = own(started.hProcess), thread = own(started.hThread);
    const Descriptor detached =
        own(::CreateEventW(nullptr, TRUE, FALSE, objectName(L"detached", started.dwProcessId).c_str()));
    ::ResumeThread(started.hThread);
    ::WaitForMultipleObjects(2, std::array{handleOf(detached.get()), started.hProcess}.data(), FALSE, INFINITE);
    return true;
}

void detach(const std::string& logFile) {
    ::SetCurrentDirectoryW(wide(variable(L"SystemRoot")).c_str()); // Nobody could remove the folder that we stay in.
    if (const int log = openFile(logFile, Open::Append).release(); log >= 0) {
        const int file = ::_open_osfhandle(reinterpret_cast<std::intptr_t>(handleOf(log)), 0);
        ::_dup2(file, kStandardOutput);
        ::_dup2(file, kStandardError);
        ::SetStdHandle(STD_OUTPUT_HANDLE, handleOf(log));
        ::SetStdHandle(STD_ERROR_HANDLE, handleOf(log));
    }
    ::SetEvent(
        handleOf(own(::OpenEventW(EVENT_MODIFY_STATE, FALSE, objectName(L"detached", processId()).c_str())).get()));
}

int inherited(int number) {
    const std::string all = variable(kInheritedVariable);
    const auto handles = splitAt(all, ' ');
    int descriptor = -1;
    if (number <= kStandardError)
        return number;
    if (std::cmp_less(number, handles.size()) && parseNumber(handles[number], descriptor))
        ::SetHandleInformation(handleOf(descriptor), HANDLE_FLAG_INHERIT, 0);
    if (!isSocket(descriptor))
        return descriptor;
    Descriptor adopted = duplicate(descriptor); // Wine can wait only for sockets that this process has made.
    ::CloseHandle(handleOf(descriptor));
    return adopted.release();
}

void endWithParent(Signal signal) {
    for (const auto& each : livingProcesses())
        if (each.pid == processId())
            afterEnd(each.parent, [signal] { signalProcess(processId(), signal); });
}

void Leash::prepareChild(bool) {}

Leash::Leash(Pid child)
    : m_child(child) {
    Descriptor process = openProcess(child, PROCESS_SET_QUOTA | PROCESS_TERMINATE);
    const std::scoped_lock lock(children().mutex);
    if (process)
        children().byPid[child].job = makeJob(child, handleOf(process.get()), true);
}

Leash::~Leash() {
    const std::scoped_lock lock(children().mutex);
    children().byPid.erase(m_child);
}

bool signalProcess(Pid pid, Signal signal) {
    if (signal == Signal::Stop || signal == Signal::Continue)
        return setStopped(pid, signal == Signal::Stop);
    if (signal != Signal::Kill && sendToWatch(pid, signal))
        return true;
    if (isWine() && pid != processId())
        suspend(pid);
    const DWORD number = std::to_underlying(signal == Signal::TerminateAll ? Signal::Terminate : signal);
    return ::TerminateProcess(handleOf(openProcess(pid, PROCESS_TERMINATE).get()), kSignalCodes + number) || failed();
}

ProgramPath besideThisProgram(const char* name) {
    static const std::string kFolder = [] {
        std::wstring own(1 << 15, L'\0');
        own.resize(::GetModuleFileNameW(nullptr, own.data(), own.size()));
        return narrowPath(own.substr(0, own.rfind(L'\\') + 1));
    }();
    ProgramPath path{};
    (kFolder + name + ".exe").copy(path.data(), path.size() - 1);
    return path;
}

bool isInstalled(const ProgramPath& program) {
    return exists(program.data());
}

/// Windows has no exec, so this process stays, passes signals on, and takes the other along if it is killed.
void become(const ProgramPath& program, char** argv) {
    Launch launch{.program = program.data(), .withParent = Signal::Kill};
    for (; *argv != nullptr; ++argv)
        launch.arguments.emplace_back(*argv);
    const SignalWatch watch({Signal::Interrupt, Signal::Terminate, Signal::HangUp, Signal::Child});
    const Pid child = spawn(launch);
    if (child < 0)
        return;
    for (auto arrival = watch.await(); arrival.signal != Signal::Child; arrival = watch.await())
        if (!arrival.isFromTerminal)
            signalProcess(child, arrival.signal);
    // What the program has left running, such as a browser, stays.
    JOBOBJECT_EXTENDED_LIMIT_INFORMATION none{};
    none.BasicLimitInformation.LimitFlags = JOB_OBJECT_LIMIT_BREAKAWAY_OK;
    ::SetInformationJobObject(handleOf(children().byPid.at(child).job.get()), JobObjectExtendedLimitInformation, &none,
                              sizeof none);
    std::exit(reap(child).shellCode());
}

} // namespace platform
