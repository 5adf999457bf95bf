#include "models/changes/poller.h"

#include "models/base/task.h"

#include <QElapsedTimer>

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
    m_running.reset();
    m_due = {};
}

void Poller::setQuery(operations::Query query, operations::Arguments arguments) {
    release();
    m_query = std::move(query);
    m_arguments = std::move(arguments);
}

void Poller::refresh() {
    m_again = true;
    poll();
}

void Poller::poll() {
    if (m_running || !(m_again || m_due.hasExpired()) || (m_needs.kafka && !m_cluster->target().connected()))
        return;
    m_again = false;
    m_running = std::make_unique<QObject>();
    QElapsedTimer took;
    took.start();
    task::run(
        m_running.get(),
        [query = m_query, arguments = m_arguments, context = m_cluster->queryContext()]() mutable {
            return query(arguments, context);
        },
        [this, took](const Result<operations::Answer>& answer) {
            m_running.release()->deleteLater(); // It is delivering this call.
            m_due.setRemainingTime(std::clamp<qint64>(took.elapsed() * 10, 2000, 15'000));
            m_error = answer ? std::nullopt : std::optional(answer.error());
            if (answer)
                emit answered(*answer);
            emit finished();
            if (m_again)
                poll();
        },
        task::Lane::Blocking);
}

} // namespace models::changes
