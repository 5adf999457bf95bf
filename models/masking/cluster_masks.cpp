#include "models/masking/cluster_masks.h"

#include "models/audit/record_read.h"
#include "models/base/task.h"

namespace models::masking {

struct ClusterMasks::Private {
    QString clusterKey;
    QString clusterName;
    std::function<Masks()> load;
    audit::AuditLog* audit = nullptr;
    Masks current;
    bool isLoaded = false;
    bool isLoading = false;
    bool isOutdated = false; ///< reload() was called while loading, so that answer may be old.
};

ClusterMasks::ClusterMasks(QString clusterKey, QString clusterName, std::function<Masks()> load, audit::AuditLog* audit,
                           QObject* parent)
    : QObject(parent)
    , m_private(std::make_unique<Private>(Private{std::move(clusterKey), std::move(clusterName), std::move(load), audit,
                                                  Masks{.problem = tr("they are still being read")}})) {
    reload();
}

ClusterMasks::~ClusterMasks() = default;

bool ClusterMasks::isLoaded() const {
    return m_private->isLoaded;
}

const Masks& ClusterMasks::current() const {
    return m_private->current;
}

void ClusterMasks::reload() {
    m_private->isOutdated = std::exchange(m_private->isLoading, true);
    if (m_private->isOutdated)
        return;
    task::run(
        this, m_private->load,
        [this](const Masks& masks) {
            m_private->isLoading = false;
            if (m_private->isOutdated)
                reload();
            if (std::exchange(m_private->isLoaded, true) && masks == m_private->current)
                return;
            m_private->current = masks;
            emit changed();
        },
        task::Lane::Blocking); // It may look up host names.
}

void ClusterMasks::recordReveal(const QString& topic, const QString& what, QObject* receiver,
                                std::function<void(Result<void>)> done) {
    const auto entry = m_private->audit == nullptr
                           ? QFuture<Result<qint64>>()
                           : audit::recordRead(*m_private->audit, m_private->clusterKey, m_private->clusterName,
                                               audit::kRevealKind, topic, what, QStringLiteral("window"));
    task::run(
        receiver,
        [entry, hasLog = m_private->audit != nullptr]() -> Result<void> {
            if (!hasLog)
                return fail(ErrorCode::Storage, {}, tr("there is no history"));
            TRY(entry.result());
            return {};
        },
        std::move(done), task::Lane::Blocking);
}

} // namespace models::masking
