#include "embedded-broker/platform/system.h"

#include "embedded-broker/platform/thread.h"
#include "embedded-broker/platform/windows/native.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <mmsystem.h>

extern "C" LONG NTAPI RtlGetVersion(OSVERSIONINFOW* version); // NOLINT(readability-identifier-naming)

namespace platform {

using namespace native;

std::wstring native::wide(std::string_view text) {
    std::wstring result(text.size(), L'\0');
    result.resize(::MultiByteToWideChar(CP_UTF8, 0, text.data(), text.size(), result.data(), result.size()));
    return result;
}

std::string native::narrow(std::wstring_view text) {
    std::string result(text.size() * 3, '\0');
    result.resize(
        ::WideCharToMultiByte(CP_UTF8, 0, text.data(), text.size(), result.data(), result.size(), nullptr, nullptr));
    return result;
}

std::string native::narrowPath(std::wstring_view path) {
    std::string result = narrow(path);
    std::ranges::replace(result, '\\', '/');
    return result;
}

std::string native::variable(const wchar_t* name) {
    std::wstring value(::GetEnvironmentVariableW(name, nullptr, 0), L'\0');
    value.resize(::GetEnvironmentVariableW(name, value.data(), value.size()));
    return narrow(value);
}

BackEnd backEnd() {
    return BackEnd::Windows;
}

std::string describeSystem() {
    OSVERSIONINFOW version{};
    version.dwOSVersionInfoSize = sizeof version;
    RtlGetVersion(&version);
    return "Windows " + std::to_string(version.dwMajorVersion) + " build " + std::to_string(version.dwBuildNumber) +
           (symbolOfLoaded("ntdll.dll", "wine_get_version") != nullptr ? " (Wine)" : "") + " for x86_64";
}

std::size_t pageBytes() {
    SYSTEM_INFO system{};
    ::GetSystemInfo(&system);
    return system.dwPageSize;
}

/// The C library has no texts for the errors of sockets. These are Linux's, which Samsa recognizes.
const char* errorText(int error) {
    switch (error) {
    case EADDRINUSE:
        return "Address already in use";
    case EADDRNOTAVAIL:
        return "Cannot assign requested address";
    case ECONNREFUSED:
        return "Connection refused";
    case ECONNRESET:
        return "Connection reset by peer";
    case ETIMEDOUT:
        return "Connection timed out";
    case EHOSTUNREACH:
        return "No route to host";
    case ENETUNREACH:
        return "Network is unreachable";
    case ETXTBSY:
        return "The file is in use by another program";
    default:
        return std::strerror(error);
    }
}

void keepSystemMessagesEnglish() {}

void* symbolOfLoaded(const char* library, const char* name) {
    const HMODULE module = ::GetModuleHandleA(library);
    return module == nullptr ? nullptr : reinterpret_cast<void*>(::GetProcAddress(module, name));
}

std::uint32_t userId() {
    return 0;
}

std::string nameOfUser(std::uint32_t) {
    std::array<wchar_t, 257> name{};
    DWORD size = name.size();
    return ::GetUserNameW(name.data(), &size) ? narrow(name.data()) : std::string();
}

std::string homeFolder() {
    return narrowPath(wide(variable(L"USERPROFILE")));
}

std::string defaultStateFolder() {
    const std::string local = narrowPath(wide(variable(L"LOCALAPPDATA")));
    return (local.empty() ? homeFolder() + "/AppData/Local" : local) + "/samsa";
}

std::size_t descriptorLimit() {
    return 1 << 16; // Windows allows millions.
}

void raiseDescriptorLimit() {}

void tuneForBroker() {
    ::timeBeginPeriod(1); // Otherwise every timer is rounded up to 16 ms.
}

// Only Windows Error Reporting would write a dump, and every program has turned that off with SetErrorMode.
void allowNoDump() {}
void allowEmptyDumpsOnly() {}

std::size_t findBytes(std::string_view in, std::string_view text) {
    return in.find(text);
}

std::tm localTime(std::time_t time) {
    std::tm parts{};
    ::localtime_s(&parts, &time);
    return parts;
}

std::tm utcTime(std::time_t time) {
    std::tm parts{};
    ::gmtime_s(&parts, &time);
    return parts;
}

std::time_t fromUtcTime(std::tm time) {
    return ::_mkgmtime(&time);
}

void nameThread(const std::string& name) {
    using Describe = HRESULT(WINAPI*)(HANDLE, PCWSTR); // MinGW's libraries do not have it yet.
    if (const auto describe = reinterpret_cast<Describe>(symbolOfLoaded("kernel32.dll", "SetThreadDescription")))
        describe(::GetCurrentThread(), wide(name).c_str());
}

std::chrono::nanoseconds processorTimeOfThread() {
    std::array<FILETIME, 4> times{};
    ::GetThreadTimes(::GetCurrentThread(), &times[0], &times[1], &times[2], &times[3]);
    const auto ticks = [](FILETIME time) { return std::int64_t{time.dwHighDateTime} << 32 | time.dwLowDateTime; };
    return std::chrono::nanoseconds((ticks(times[2]) + ticks(times[3])) * 100);
}

} // namespace platform
