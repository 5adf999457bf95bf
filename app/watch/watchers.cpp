#include "app/watch/watchers.h"

#include "app/common/exit_code.h"
#include "app/common/terminal.h"
#include "app/watch/reporter.h"

#include <QThread>

namespace app::watch {

using namespace Qt::StringLiterals;
using models::workbench::kBackgroundJob;
using models::workbench::WatchLock;

namespace {

QJsonValue watcherOf(const QString& key) {
    switch (models::workbench::Lease(key).holdersPriority()) {
    case WatchLock::Priority::High:
    case WatchLock::Priority::Low:
        return WatchLock(kBackgroundJob).othersPriority() == WatchLock::Priority::None ? u"window"_s : u"background"_s;
    case WatchLock::Priority::Normal:
        return u"command"_s;
    case WatchLock::Priority::None:
        break;
    }
    return {};
}

} // namespace

int printWatchers(const QList<models::operations::ClusterInfo>& clusters) {
    for (const auto& cluster : clusters)
        if (!printJson({{u"cluster"_s, cluster.name}, {u"watchedBy"_s, watcherOf(cluster.key)}}))
            return kFailure;
    return kOk;
}

int stopBackground() {
    constexpr std::chrono::seconds kStopTimeout{30};
    constexpr unsigned long kRetryMs = 50;
    WatchLock lock(kBackgroundJob);
    if (lock.take()) {
        common::printToStderr(u"no Samsa is watching in the background"_s);
        return kOk;
    }
    lock.setPriority(WatchLock::Priority::High);
    for (const QDeadlineTimer deadline(kStopTimeout); !deadline.hasExpired(); QThread::msleep(kRetryMs))
        if (lock.take())
            return kOk;
    common::printToStderr(u"the Samsa in the background does not respond"_s);
    return kFailure;
}

} // namespace app::watch
