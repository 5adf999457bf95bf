#include "models/changes/poller.h"

#include "models/base/task.h"

namespace models::changes {

Poller::Poller(ChangeService* cluster, operations::Query query, operations::Arguments arguments, QObject* parent,
               operations::Needs needs)
    : QObject(parent)
    , m_cluster(cluster)
    , m_query(std::move(query))
    , m_arguments(std::move(arguments))
    , m_needs(needs) {}

Poller::~Poller() = default;

void Poller::release() {
    m_read.drop();
}

void Poller::setQuery(operations::Query query, operations::Arguments arguments) {
    release();
    m_query = std::move(query);
    m_arguments = std::move(arguments);
}

void Poller::refresh() {
    m_read.request();
    poll();
}

void Poller::poll() {
    if (!m_read.isDue() || (m_needs.kafka && !m_cluster->target().connected()))
        return;
    task::run(
        this,
        [query = m_query, arguments = m_arguments, context = m_cluster->queryContext()]() mutable {
            return query(arguments, context);
        },
        m_read.begin([this](const Result<operations::Answer>& answer) {
            m_read.pause(std::clamp<qint64>(m_read.elapsedMs() * 10, 2000, 15'000));
            m_error = answer ? std::nullopt : std::optional(answer.error());
            if (answer)
                emit answered(*answer);
            emit finished();
            if (m_read.isRequested())
                poll();
        }),
        task::Lane::Blocking);
}

} // namespace models::changes
