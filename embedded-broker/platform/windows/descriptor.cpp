#include "embedded-broker/platform/native_socket.h"
#include "embedded-broker/platform/program_end.h"
#include "embedded-broker/platform/thread.h"

#include <algorithm>
#include <bit>
#include <cwchar>
#include <cxxabi.h>
#include <fcntl.h>
#include <io.h>

namespace platform {

using namespace native;

namespace {

constexpr std::array kStreams{STD_INPUT_HANDLE, STD_OUTPUT_HANDLE, STD_ERROR_HANDLE};
constexpr std::size_t kTransferBytesMax = 1 << 30;

/// Every program reads and writes UTF-8 with plain line feeds, and may use sockets.
struct ProgramSetup {
    ProgramSetup() {
        // GCC 12 frees a thread's variables before it destroys them, unless a destructor was registered first (80816).
        abi::__cxa_thread_atexit([](void*) {}, nullptr, nullptr);
        WSADATA winsock{};
        ::WSAStartup(MAKEWORD(2, 2), &winsock);
        ::SetErrorMode(SEM_FAILCRITICALERRORS | SEM_NOGPFAULTERRORBOX);
        ProgramEnd::add([before = ::GetConsoleOutputCP()] { ::SetConsoleOutputCP(before); });
        ::SetConsoleOutputCP(CP_UTF8);
        for (const int stream : {kStandardInput, kStandardOutput, kStandardError}) {
            ::_setmode(stream, _O_BINARY);
            if (DWORD mode = 0; stream != kStandardInput && ::GetConsoleMode(handleOf(stream), &mode))
                ::SetConsoleMode(handleOf(stream), mode | ENABLE_VIRTUAL_TERMINAL_PROCESSING);
        }
    }
};
[[gnu::init_priority(101)]] const ProgramSetup kSetup;

int errnoOf(DWORD error) {
    switch (error) {
    case ERROR_FILE_NOT_FOUND:
    case ERROR_PATH_NOT_FOUND:
    case ERROR_INVALID_DRIVE:
    case ERROR_DELETE_PENDING:
        return ENOENT;
    case ERROR_FILE_EXISTS:
    case ERROR_ALREADY_EXISTS:
        return EEXIST;
    case ERROR_ACCESS_DENIED:
    case ERROR_WRITE_PROTECT:
    case WSAEACCES:
        return EACCES;
    case ERROR_SHARING_VIOLATION:
        return ETXTBSY;
    case ERROR_DISK_FULL:
    case ERROR_HANDLE_DISK_FULL:
    case 1295: // ERROR_DISK_QUOTA_EXCEEDED
        return ENOSPC;
    case ERROR_TOO_MANY_OPEN_FILES:
    case WSAEMFILE:
        return EMFILE;
    case ERROR_NOT_ENOUGH_MEMORY:
    case ERROR_OUTOFMEMORY:
    case WSAENOBUFS:
        return ENOMEM;
    case ERROR_DIRECTORY:
        return ENOTDIR;
    case ERROR_DIR_NOT_EMPTY:
        return ENOTEMPTY;
    case ERROR_NOT_SAME_DEVICE:
        return EXDEV;
    case ERROR_FILENAME_EXCED_RANGE:
        return ENAMETOOLONG;
    case ERROR_BAD_EXE_FORMAT:
        return ENOEXEC;
    case ERROR_INVALID_NAME:
    case ERROR_INVALID_PARAMETER:
    case WSAEINVAL:
        return EINVAL;
    case ERROR_INVALID_HANDLE:
    case WSAENOTSOCK:
        return EBADF;
    case ERROR_BROKEN_PIPE:
    case ERROR_NO_DATA:
    case WSAESHUTDOWN:
        return EPIPE;
    case ERROR_LOCK_VIOLATION:
    case WSAEWOULDBLOCK:
        return EAGAIN;
    case WSAEADDRINUSE:
        return EADDRINUSE;
    case WSAEADDRNOTAVAIL:
    case WSAEAFNOSUPPORT:
        return EADDRNOTAVAIL;
    case WSAECONNREFUSED:
        return ECONNREFUSED;
    case WSAECONNRESET:
    case WSAECONNABORTED:
    case WSAENOTCONN:
        return ECONNRESET;
    case WSAETIMEDOUT:
        return ETIMEDOUT;
    case WSAEHOSTUNREACH:
        return EHOSTUNREACH;
    case WSAENETUNREACH:
        return ENETUNREACH;
    default:
        return EIO;
    }
}

} // namespace

HANDLE native::handleOf(int descriptor) {
    if (descriptor < 0)
        return nullptr;
    return descriptor <= kStandardError ? ::GetStdHandle(kStreams.at(descriptor)) : LongToHandle(descriptor & ~3);
}

Descriptor native::own(HANDLE handle) {
    if (handle != nullptr && handle != INVALID_HANDLE_VALUE)
        return Descriptor(HandleToLong(handle) | 1);
    failed();
    return {};
}

bool native::failed(DWORD error) {
    errno = errnoOf(error);
    return false;
}

void close(int descriptor) {
    const int error = errno;
    if (isSocket(descriptor))
        ::closesocket(descriptor);
    else
        ::CloseHandle(handleOf(descriptor));
    errno = error;
}

Descriptor duplicate(int descriptor) {
    if (isSocket(descriptor)) {
        WSAPROTOCOL_INFOW info{};
        if (::WSADuplicateSocketW(descriptor, ::GetCurrentProcessId(), &info) != 0 && !failed())
            return {};
        const SOCKET copy = ::WSASocketW(FROM_PROTOCOL_INFO, FROM_PROTOCOL_INFO, FROM_PROTOCOL_INFO, &info, 0,
                                         WSA_FLAG_OVERLAPPED | WSA_FLAG_NO_HANDLE_INHERIT);
        return copy != INVALID_SOCKET || failed() ? Descriptor(static_cast<int>(copy)) : Descriptor();
    }
    HANDLE copy = nullptr;
    const HANDLE self = ::GetCurrentProcess();
    ::DuplicateHandle(self, handleOf(descriptor), self, &copy, 0, FALSE, DUPLICATE_SAME_ACCESS);
    return own(copy);
}

void setBlocking(int descriptor, bool blocks) {
    if (u_long doesNotBlock = blocks ? 0 : 1; isSocket(descriptor))
        ::ioctlsocket(descriptor, FIONBIO, &doesNotBlock);
}

std::int64_t read(int descriptor, void* into, std::size_t size) {
    if (isSocket(descriptor))
        return receive(descriptor, into, size);
    DWORD count = 0;
    if (::ReadFile(handleOf(descriptor), into, std::min(size, kTransferBytesMax), &count, nullptr) ||
        ::GetLastError() == ERROR_BROKEN_PIPE)
        return count;
    failed();
    return -1;
}

std::int64_t write(int descriptor, const void* from, std::size_t size) {
    if (isSocket(descriptor))
        return send(descriptor, from, size);
    if (DWORD count = 0; ::WriteFile(handleOf(descriptor), from, std::min(size, kTransferBytesMax), &count, nullptr))
        return count;
    failed();
    return -1;
}

/// Only sockets can be waited for, and other programs can only print into a real pipe. So a thread joins the two.
Pipe makePipe() {
    HANDLE source = nullptr;
    HANDLE writer = nullptr;
    auto [reader, relay] = socketPair();
    if (!reader || (!::CreatePipe(&source, &writer, nullptr, 1 << 16) && !failed()))
        return {};
    startThread("pipe", [from = own(source).release(), to = relay.release()] {
        const Descriptor input(from), output(to);
        std::array<char, 1 << 14> buffer{};
        for (std::int64_t count = 0; (count = read(from, buffer.data(), buffer.size())) > 0;)
            if (!writeAll(to, {buffer.data(), static_cast<std::size_t>(count)}))
                return;
    });
    return {std::move(reader), own(writer)};
}

int waitFor(std::span<Awaited> all, int timeoutMs) {
    std::vector<WSAPOLLFD> polled;
    std::vector<Awaited*> owners;
    int count = 0;
    for (auto& each : all) {
        const int events =
            ((each.wanted & kReadable) != 0 ? POLLRDNORM : 0) | ((each.wanted & kWritable) != 0 ? POLLWRNORM : 0);
        each.ready = each.descriptor < 0 || isSocket(each.descriptor) ? 0 : each.wanted; // Those block instead.
        count += each.ready != 0 ? 1 : 0;
        if (isSocket(each.descriptor) && events != 0) {
            polled.push_back({static_cast<SOCKET>(each.descriptor), static_cast<SHORT>(events), 0});
            owners.push_back(&each);
        }
    }
    timeoutMs = count > 0 ? 0 : timeoutMs;
    if (polled.empty()) {
        ::Sleep(timeoutMs < 0 ? INFINITE : timeoutMs);
    } else if (::WSAPoll(polled.data(), polled.size(), timeoutMs) < 0) {
        noteSocketError();
        return -1;
    }
    for (std::size_t i = 0; i < polled.size(); ++i) {
        const int got = polled[i].revents;
        owners[i]->ready = (got & (POLLERR | POLLHUP | POLLNVAL)) != 0
                               ? owners[i]->wanted
                               : ((got & POLLRDNORM) != 0 ? kReadable : 0) | ((got & POLLWRNORM) != 0 ? kWritable : 0);
        count += owners[i]->ready != 0 ? 1 : 0;
    }
    return count;
}

/// A UDP socket that is connected to itself takes nothing from anyone else.
Flag::Flag()
    : m_reader(holdUdpPort(0)) {
    sockaddr_storage own{};
    int size = sizeof own;
    if (auto* address = reinterpret_cast<sockaddr*>(&own);
        ::getsockname(get(), address, &size) != 0 || ::connect(get(), address, size) != 0)
        m_reader.reset();
}

} // namespace platform

/// GCC 12 makes every std::filesystem::path with this function, and MinGW's own does not know UTF-8. The linker
/// puts this one in its place. Of a character with four bytes, the first three give the first surrogate.
extern "C" std::size_t __wrap_mbrtowc(wchar_t* into, const char* from, std::size_t size, std::mbstate_t* state) {
    constexpr auto kInvalid = static_cast<std::size_t>(-1);
    std::array<wchar_t, 2> units{};
    if (into == nullptr || from == nullptr || state == nullptr || size == 0)
        return kInvalid;
    if (*state != 0) {
        *into = static_cast<wchar_t>(std::exchange(*state, 0));
        return 1;
    }
    const int bytes = std::max(std::countl_one(static_cast<unsigned char>(*from)), 1);
    if (std::cmp_less(size, bytes) ||
        ::MultiByteToWideChar(CP_UTF8, MB_ERR_INVALID_CHARS, from, bytes, units.data(), units.size()) == 0)
        return kInvalid;
    *into = units[0];
    *state = units[1];
    return *from == '\0' ? 0 : std::min(bytes, 3);
}
