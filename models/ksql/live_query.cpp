#include "models/ksql/live_query.h"

#include "models/base/task.h"
#include "models/ksql/ksql_client.h"

#include <mutex>

namespace models::ksql {

namespace {

constexpr qint64 kKeptCharactersMax = 64 << 20;

qint64 charactersOf(const PlainRow& row) {
    qint64 characters = 0;
    for (const auto& cell : row.cells)
        characters += cell.text.size();
    return characters;
}

} // namespace

struct LiveQuery::Shared {
    std::mutex mutex; ///< Guards all members.
    Snapshot snapshot;
    qint64 characters = 0;
    bool hasNews = false;
    std::shared_ptr<KsqlClient> client;

    bool add(PlainRow row) {
        const std::lock_guard lock(mutex);
        if (snapshot.state != State::Running)
            return false;
        auto& rows = snapshot.table.rows;
        characters += charactersOf(row);
        rows.append(std::move(row));
        while (rows.size() > kRowsMax || (characters > kKeptCharactersMax && rows.size() > 1))
            characters -= charactersOf(rows.takeFirst());
        ++snapshot.received;
        hasNews = true;
        return true;
    }
    void end(State state, const Error& error = {}) {
        const std::lock_guard lock(mutex);
        if (snapshot.state != State::Running)
            return;
        snapshot.state = state;
        snapshot.error = error;
        hasNews = true;
        if (client)
            client->cancel();
    }
    void run(const client::ClientConfig& config, const Statement& select) {
        const auto made = std::make_shared<KsqlClient>(config); // It reads certificate files.
        {
            const std::lock_guard lock(mutex);
            if (snapshot.state != State::Running)
                return;
            client = made;
        }
        const auto setColumns = [this](const QList<Column>& columns) {
            const std::lock_guard lock(mutex);
            snapshot.table.columns = columns;
            hasNews = true;
        };
        const auto ended = made->select(select, {setColumns, std::bind_front(&Shared::add, this)},
                                        std::chrono::steady_clock::time_point::max());
        end(ended ? State::Complete : State::Failed, ended ? Error() : ended.error());
    }
};

LiveQuery::LiveQuery(const client::ClientConfig& config, const Statement& select)
    : m_shared(std::make_shared<Shared>()) {
    task::startThread("ksql-query", [shared = m_shared, config, select] { shared->run(config, select); });
}

LiveQuery::~LiveQuery() {
    stop();
}

void LiveQuery::stop() {
    m_shared->end(State::Stopped);
}

std::optional<LiveQuery::Snapshot> LiveQuery::news() {
    const std::lock_guard lock(m_shared->mutex);
    return std::exchange(m_shared->hasNews, false) ? std::optional(m_shared->snapshot) : std::nullopt;
}

} // namespace models::ksql
