#include "models/network/name_lookup.h"

#include "models/base/reason.h"
#include "models/base/task.h"

#include <QHostAddress>
#include <algorithm>
#include <arpa/inet.h>
#include <cerrno>
#include <cstring>
#include <memory>
#include <mutex>
#include <netdb.h>
#include <poll.h>
#include <sys/eventfd.h>
#include <unistd.h>

namespace models::network {
namespace {

/// Shared by who asks and the thread that may outlive it.
struct DnsQuery {
    std::string host;
    int doneFd = ::eventfd(0, EFD_CLOEXEC);
    std::mutex mutex; ///< guards what follows
    int error = 0;
    int systemError = 0; ///< of EAI_SYSTEM
    QStringList addresses;
    ~DnsQuery() { ::close(doneFd); }
};

QStringList textsOf(const addrinfo* found) {
    QStringList all;
    for (const auto* each = found; each != nullptr; each = each->ai_next) {
        char text[INET6_ADDRSTRLEN] = "";
        const void* from = nullptr;
        if (each->ai_family == AF_INET)
            from = &reinterpret_cast<const sockaddr_in*>(each->ai_addr)->sin_addr;
        else if (each->ai_family == AF_INET6)
            from = &reinterpret_cast<const sockaddr_in6*>(each->ai_addr)->sin6_addr;
        if (from != nullptr && ::inet_ntop(each->ai_family, from, text, sizeof text) != nullptr &&
            !all.contains(QLatin1String(text)))
            all.append(QString::fromLatin1(text));
    }
    return all;
}

void ask(const std::shared_ptr<DnsQuery>& question) {
    addrinfo hints{};
    hints.ai_socktype = SOCK_STREAM;
    addrinfo* found = nullptr;
    const int error = ::getaddrinfo(question->host.c_str(), nullptr, &hints, &found);
    const int systemError = errno;
    {
        const std::lock_guard lock(question->mutex);
        question->error = error;
        question->systemError = systemError;
        if (error == 0)
            question->addresses = textsOf(found);
    }
    if (error == 0)
        ::freeaddrinfo(found);
    const std::uint64_t one = 1;
    [[maybe_unused]] const auto written = ::write(question->doneFd, &one, sizeof one);
}

} // namespace

Result<QStringList> lookUp(const QString& host, std::chrono::steady_clock::time_point deadline, int cancelFd) {
    if (!QHostAddress(host).isNull())
        return QStringList{host};
    // Kafka takes names of 255 characters at most; what a broker advertises may be anything.
    if (host.isEmpty() || host.size() > 255 || host.contains(QChar(u'\0')))
        return fail(ErrorCode::NotFound, host.left(255), Reason::tr("this is not a valid host name"));
    auto question = std::make_shared<DnsQuery>();
    question->host = host.toStdString();
    task::startThread("name-lookup", [question] { ask(question); });
    for (;;) {
        const auto left =
            std::chrono::duration_cast<std::chrono::milliseconds>(deadline - std::chrono::steady_clock::now()).count();
        if (left <= 0)
            return fail(ErrorCode::TimedOut, host, Reason::tr("the host name lookup timed out"));
        pollfd fds[2] = {{question->doneFd, POLLIN, 0}, {cancelFd, POLLIN, 0}};
        if (::poll(fds, 2, static_cast<int>(std::min<long long>(left, 60'000))) <= 0)
            continue;
        if (fds[1].revents != 0)
            return fail(ErrorCode::Cancelled, host, Reason::tr("cancelled"));
        break;
    }
    const std::lock_guard lock(question->mutex);
    if (question->error == 0 && !question->addresses.isEmpty())
        return question->addresses;
    const QString why = question->error == EAI_SYSTEM ? QString::fromLocal8Bit(std::strerror(question->systemError))
                                                      : QString::fromLocal8Bit(::gai_strerror(question->error));
    const bool unknown = question->error == EAI_NONAME || question->error == EAI_NODATA || question->error == 0;
    return fail(unknown ? ErrorCode::NotFound : ErrorCode::Unreachable, host, why);
}

} // namespace models::network
