#pragma once
// Repeats a query for as long as a page calls poll(). Use it on the interface thread.

#include "models/base/repeated_read.h"
#include "models/changes/change_service.h"
#include "models/operations/operation.h"

namespace models::changes {

class Poller : public QObject {
    Q_OBJECT
public:
    /// The query runs on a thread of its own and may outlive the poller, so it must own everything that it touches.
    Poller(ChangeService* cluster, operations::Query query, operations::Arguments arguments, QObject* parent,
           operations::Needs needs = {.kafka = true});
    ~Poller() override;

    /// Runs the query if it is due: every two seconds, or less often where answers are slow.
    void poll();
    /// Runs the query now, or as soon as the running one has finished.
    void refresh();
    /// Drops the answer of the running query. The next poll() starts a new one.
    void release();
    /// Drops the answer of the running query, and runs this one from now on.
    void setQuery(operations::Query query, operations::Arguments arguments = {});

    /// The error of the last attempt.
    [[nodiscard]] const std::optional<Error>& error() const { return m_error; }

signals:
    void answered(const models::operations::Answer& answer);
    /// Follows every attempt, after answered() if the attempt succeeded.
    void finished();

private:
    ChangeService* m_cluster;
    operations::Query m_query;
    operations::Arguments m_arguments;
    operations::Needs m_needs;
    RepeatedRead m_read;
    std::optional<Error> m_error;
};

} // namespace models::changes
