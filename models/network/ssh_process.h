#pragma once
// Inside models/network: one `ssh -N -D`, the user's own program with their configuration, keys, agent and known hosts.

#include "models/network/child_process.h"

#include <QByteArray>
#include <QString>

namespace models::network {

/// Where ssh goes; the words of Route.
struct SshTarget {
    QString host, user;
    int port = 0;
};

/// Starts ssh with SOCKS5 on the Unix socket `socksSocket`. It has no terminal and asks nothing, unless SSH_ASKPASS
/// names a program that asks. It ends with the calling thread, however that ends.
Result<ChildProcess> startSsh(const SshTarget& place, const QByteArray& socksSocket);

/// An empty folder that nobody else may enter, with a path short enough for sockets.
Result<QByteArray> privateFolder();

} // namespace models::network
