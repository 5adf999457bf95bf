#pragma once
// A SELECT that runs on a thread of its own until it ends or is stopped. It keeps the newest rows. Use it from one
// thread, which asks for a snapshot whenever it wants to show one.

#include "models/base/plain_table.h"
#include "models/client/client_config.h"
#include "models/ksql/statement.h"

#include <memory>

namespace models::ksql {

class LiveQuery {
public:
    static constexpr qsizetype kRowsMax = 10'000;

    LiveQuery(const client::ClientConfig& config, const Statement& select);
    /// Ends the query without waiting for it.
    ~LiveQuery();
    LiveQuery(const LiveQuery&) = delete;
    LiveQuery& operator=(const LiveQuery&) = delete;

    void stop();

    enum class State { Running, Complete, Stopped, Failed };
    struct Snapshot {
        PlainTable table;    ///< It has no columns until the server has accepted the query.
        qint64 received = 0; ///< It counts the rows that were dropped, too.
        State state = State::Running;
        Error error = {};
    };
    /// Returns nothing if nothing has changed since the last call.
    std::optional<Snapshot> news();

private:
    struct Shared;
    std::shared_ptr<Shared> m_shared;
};

} // namespace models::ksql
