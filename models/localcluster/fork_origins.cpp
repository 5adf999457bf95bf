#include "models/localcluster/fork_origins.h"

#include "embedded-broker/cluster/fork_origins.h"
#include "models/localcluster/engine_types.h"

#include <QFile>

namespace models::localcluster {

Result<QList<NewFork>> newForks() {
    QList<NewFork> forks;
    for (const auto& name : door::clusterNames()) {
        const auto note = door::readFile(door::forkOriginsFile(door::pathsOf(name)), door::kForkOriginsBytesMax);
        if (!note && note.error().code == broker::ErrorCode::NotFound)
            continue;
        if (!note)
            return std::unexpected(errorOf(text(name), note.error()));
        forks.append({text(name), {}});
        for (const auto& line : text(*note).split(u'\n', Qt::SkipEmptyParts))
            forks.last().origins.append({line.section(u' ', 0, 0), line.section(u' ', 1)});
    }
    return forks;
}

void forgetOrigins(const QString& fork) {
    QFile::remove(text(door::forkOriginsFile(door::pathsOf(fork.toStdString()))));
}

} // namespace models::localcluster
