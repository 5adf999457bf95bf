#include "models/store/database.h"

#include "embedded-broker/platform/thread.h"
#include "models/store/database_file.h"

#include <condition_variable>
#include <deque>
#include <mutex>
#include <sqlite3.h>
#include <thread>

namespace models::store {

Result<void> Connection::execute(const char* sql, const QList<QVariant>& values) {
    return executeEach(sql, QList<Row>(1, values));
}

Result<void> Connection::executeEach(const char* sql, const QList<QList<QVariant>>& rows) {
    TRY(m_file->run(sql, rows));
    return {};
}

Result<qint64> Connection::insert(const char* sql, const QList<QVariant>& values) {
    TRY(execute(sql, values));
    return sqlite3_last_insert_rowid(m_file->handle());
}

Result<QList<Row>> Connection::query(const char* sql, const QList<QVariant>& values) {
    return m_file->run(sql, QList<Row>(1, values));
}

Result<void> Connection::transaction(const std::function<Result<void>(Connection&)>& work) {
    return m_file->transaction([&] { return work(*this); });
}

qint64 Connection::changedRows() const {
    return m_file->handle() != nullptr ? sqlite3_changes64(m_file->handle()) : 0;
}

Result<qint64> Connection::dataVersion() {
    const qint64 inFile = TRY(query("PRAGMA data_version")).value(0).value(0).toLongLong();
    return (qint64{m_file->timesOpened()} << 32) + inFile;
}

struct Database::Private {
    explicit Private(std::unique_ptr<DatabaseFile> opened)
        : file(std::move(opened)) {}

    const std::unique_ptr<DatabaseFile> file;
    std::thread worker;
    std::mutex mutex; ///< guards tasks and closing
    std::condition_variable changed;
    std::deque<std::function<void(Connection&)>> tasks;
    bool closing = false;

    void serve(Connection connection) {
        platform::nameThread("database");
        std::unique_lock lock(mutex);
        for (;;) {
            changed.wait(lock, [this] { return closing || !tasks.empty(); });
            if (tasks.empty())
                return;
            auto task = std::move(tasks.front());
            tasks.pop_front();
            lock.unlock();
            file->followFile();
            task(connection);
            lock.lock();
        }
    }
};

Database::Database(std::unique_ptr<DatabaseFile> file)
    : d(std::make_unique<Private>(std::move(file))) {
    d->worker = std::thread([raw = d.get(), connection = Connection(d->file.get())] { raw->serve(connection); });
}

Result<std::shared_ptr<Database>> Database::open(const QString& path) {
    auto file = std::make_unique<DatabaseFile>(path, migrations(), DatabaseFile::Role::Profile);
    TRY(file->open());
    return std::shared_ptr<Database>(new Database(std::move(file)));
}

Result<std::shared_ptr<Database>> Database::open(const QString& path, const QList<Migration>& schema) {
    auto file = std::make_unique<DatabaseFile>(path, schema, DatabaseFile::Role::Other);
    TRY(file->open());
    return std::shared_ptr<Database>(new Database(std::move(file)));
}

Database::~Database() {
    {
        const std::lock_guard lock(d->mutex);
        d->closing = true;
        d->changed.notify_all();
    }
    d->worker.join();
}

const QString& Database::path() const {
    return d->file->path();
}

void Database::post(std::function<void(Connection&)> task) {
    const std::lock_guard lock(d->mutex);
    d->tasks.push_back(std::move(task));
    d->changed.notify_all();
}

} // namespace models::store
