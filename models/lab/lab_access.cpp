#include "models/lab/lab_access.h"

#include "embedded-broker/cluster/lab_client.h"
#include "models/lab/engine_sentences.h"

#include <QJsonDocument>

namespace models::lab {

namespace {

ErrorCode labErrorCode(broker::ErrorCode code) {
    switch (code) {
    case broker::ErrorCode::InvalidArgument:
    case broker::ErrorCode::OutOfRange:
        return ErrorCode::Invalid;
    case broker::ErrorCode::NotFound:
    case broker::ErrorCode::NoSuchCluster:
        return ErrorCode::NotFound;
    case broker::ErrorCode::AlreadyExists:
        return ErrorCode::AlreadyExists;
    case broker::ErrorCode::TimedOut:
        return ErrorCode::TimedOut;
    case broker::ErrorCode::Unsupported:
        return ErrorCode::Unsupported;
    default:
        return ErrorCode::Refused;
    }
}

} // namespace

Result<QJsonObject> callLab(const QString& cluster, const QString& call, const QJsonObject& arguments) {
    auto answer = callLabInEnglish(cluster, call, arguments);
    if (!answer)
        return std::unexpected(translatedError(answer.error()));
    return answer;
}

Result<QJsonObject> callLabInEnglish(const QString& cluster, const QString& call, const QJsonObject& arguments) {
    broker::cluster::LabClient client(cluster.toStdString());
    const auto answer =
        client.callWithText(call.toStdString(), QJsonDocument(arguments).toJson(QJsonDocument::Compact).toStdString());
    if (!answer)
        return fail(labErrorCode(answer.error().code), cluster, QString::fromStdString(answer.error().message));
    return QJsonDocument::fromJson(QByteArray::fromStdString(*answer)).object();
}

} // namespace models::lab
