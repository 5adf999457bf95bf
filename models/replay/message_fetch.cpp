#include "models/replay/message_fetch.h"

#include "models/base/reason.h"
#include "models/base/task.h"
#include "models/wire/fetch_reader.h"

#include <QPromise>
#include <chrono>

namespace models::replay {
namespace {

Result<client::Record> fetchNow(const client::ClientConfig& config, const QString& topic, int partition, qint64 offset) {
    using namespace std::chrono_literals;
    const QString what = Attempt::tr("read %1-%2 at %3").arg(topic).arg(partition).arg(offset);
    auto reader = TRY(wire::openReader(config, topic, false, true));
    TRY(reader->assign({{partition, offset}}));
    Error last{ErrorCode::TimedOut, what, Reason::tr("the broker did not answer"), 0};
    const auto deadline = std::chrono::steady_clock::now() + 15s;
    while (std::chrono::steady_clock::now() < deadline) {
        auto batch = TRY(reader->poll(1, 1, 200ms));
        if (!batch.records.isEmpty()) {
            if (batch.records.first().offset == offset)
                return batch.records.first();
            return fail(ErrorCode::NotFound, what, Reason::tr("there is no message at this offset any more"));
        }
        if (!batch.endReached.isEmpty())
            return fail(ErrorCode::NotFound, what, Reason::tr("there is no message at this offset"));
        for (const auto& error : batch.failed) {
            last = error;
            if (error.code != ErrorCode::Unreachable && error.code != ErrorCode::TimedOut)
                return std::unexpected(error);
        }
    }
    return std::unexpected(last);
}

} // namespace

QFuture<Result<client::Record>> fetchMessage(const client::ClientConfig& config, const QString& topic, int partition, qint64 offset) {
    auto promise = std::make_shared<QPromise<Result<client::Record>>>();
    auto future = promise->future();
    promise->start();
    task::start([=] {
        promise->addResult(fetchNow(config, topic, partition, offset));
        promise->finish();
    });
    return future;
}

} // namespace models::replay
