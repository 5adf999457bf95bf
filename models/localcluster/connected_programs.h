#pragma once
// Which programs of others are connected to a local cluster, as the kernel's tables say. Any thread; some milliseconds.

#include <QSet>
#include <QStringList>

namespace models::localcluster {

/// Who has a connection to one of these ports of this machine: "kcat", "java"; of another machine or a container its
/// address. Samsa's own programs and the processes `own` are left out. Sorted, each once.
QStringList connectedPrograms(const QSet<quint16>& ports, const QSet<qint64>& own = {});

} // namespace models::localcluster
