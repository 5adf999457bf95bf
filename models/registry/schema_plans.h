#pragma once
// What the operations on a schema registry have in common. The calls block.

#include "models/base/task.h"
#include "models/operations/operation.h"
#include "models/registry/subject_client.h"

#include <QJsonArray>
#include <future>

namespace models::registry {

/// They all work while Kafka is down.
inline constexpr operations::Needs kNeedsRegistry{.registry = true};

/// Unsupported if the connection names no registry. `what` is the attempt, for the error.
Result<SubjectClient*> registryOf(operations::Context& context, const QString& what);
/// Returns no versions if there is no such subject.
Result<QList<int>> versionsOf(SubjectClient& client, const QString& subject, bool deletedToo);

/// Asks Kafka for something that only adds a warning to a plan, and gives up after two seconds.
template <class T>
Result<T> askKafkaBriefly(const operations::Context& context, std::function<Result<T>(operations::Context&)> question) {
    const auto promise = std::make_shared<std::promise<Result<T>>>();
    auto future = promise->get_future();
    task::startThread("subject-topic", [promise, question = std::move(question), own = context]() mutable {
        promise->set_value(question(own));
    });
    if (future.wait_for(std::chrono::seconds(2)) != std::future_status::ready)
        return fail(ErrorCode::TimedOut, {}, {});
    return future.get();
}

/// "version 3"
QString versionText(int version);
/// "1 to 3, 5"
QString versionsText(QList<int> versions);
QStringList versionTexts(const QList<int>& versions);
QJsonArray versionsJson(const QList<int>& versions);
QList<int> versionsInJson(const QJsonValue& json);

/// The subject as a part of a URL's path.
QString subjectPath(const QString& subject);
QString curlCommand(const SubjectClient& client, const char* method, const QString& path, const QByteArray& body = {});

/// The positional parameter "subject".
operations::Parameter subjectParameter();
/// The positional parameter "versions", which can be repeated, and its sorted values.
operations::Parameter versionsParameter(const QString& help);
QList<int> versionsIn(const operations::Arguments& arguments);

} // namespace models::registry
