#include "models/network/waiting.h"

#include "models/base/reason.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <poll.h>
#include <sys/socket.h>

namespace models::network {

std::unexpected<Error> failed(const QString& peer, int error) {
    const auto code = error == ETIMEDOUT ? ErrorCode::TimedOut : ErrorCode::Unreachable;
    return fail(code, peer, QString::fromLocal8Bit(std::strerror(error)));
}

bool isReadable(int fd) {
    pollfd state{fd, POLLIN, 0};
    return ::poll(&state, 1, 0) > 0;
}

int millisLeft(Deadline deadline) {
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(deadline - std::chrono::steady_clock::now()).count();
    return static_cast<int>(std::clamp<long long>(left, 0, 60'000));
}

Result<void> waitFor(int fd, short events, const QString& peer, Deadline deadline, int cancelFd) {
    for (;;) {
        const int left = millisLeft(deadline);
        if (left == 0)
            return failed(peer, ETIMEDOUT);
        pollfd fds[2] = {{fd, events, 0}, {cancelFd, POLLIN, 0}};
        const int count = ::poll(fds, 2, left);
        if (count < 0 && errno != EINTR)
            return failed(peer, errno);
        if (count <= 0)
            continue;
        if (fds[1].revents != 0)
            return fail(ErrorCode::Cancelled, peer, Reason::tr("cancelled"));
        return {};
    }
}

Result<void> sendAll(int fd, const QByteArray& bytes, const QString& peer, Deadline deadline, int cancelFd) {
    for (qsizetype sent = 0; sent < bytes.size();) {
        const auto count =
            ::send(fd, bytes.constData() + sent, static_cast<std::size_t>(bytes.size() - sent), MSG_NOSIGNAL);
        if (count > 0) {
            sent += count;
        } else if (errno == EAGAIN || errno == EINTR) {
            TRY(waitFor(fd, POLLOUT, peer, deadline, cancelFd));
        } else {
            return failed(peer, errno);
        }
    }
    return {};
}

Result<QByteArray> receive(int fd, qsizetype count, const QString& peer, Deadline deadline, int cancelFd) {
    QByteArray bytes(count, '\0');
    for (qsizetype have = 0; have < count;) {
        const auto got = ::recv(fd, bytes.data() + have, static_cast<std::size_t>(count - have), 0);
        if (got > 0) {
            have += got;
        } else if (got == 0) {
            return fail(ErrorCode::Unreachable, peer, Reason::tr("it closed the connection"));
        } else if (errno == EAGAIN || errno == EINTR) {
            TRY(waitFor(fd, POLLIN, peer, deadline, cancelFd));
        } else {
            return failed(peer, errno);
        }
    }
    return bytes;
}

} // namespace models::network
