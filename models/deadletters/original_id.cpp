#include "models/deadletters/original_id.h"

#include <QCryptographicHash>
#include <QtEndian>

namespace models::deadletters {

// The record of resends stores this hash, so it must never change (docs/developers/formats.md).
OriginalId originalIdOf(const DeadLetter& failure, const client::Record& letter) {
    if (failure.partition < 0 || failure.offset < 0)
        return std::nullopt;
    // With the timestamp, the value is not needed, and each group's class may have changed it in another way.
    const auto value = failure.timestampMs >= 0 ? std::nullopt : letter.value;
    const auto sizeOf = [](const std::optional<QByteArray>& bytes) -> qint64 { return bytes ? bytes->size() : -1; };
    QByteArray head = failure.topic.toUtf8();
    for (const qint64 number :
         {qint64{failure.partition}, failure.offset, failure.timestampMs, sizeOf(letter.key), sizeOf(value)})
        head += ':' + QByteArray::number(number);
    QCryptographicHash hash(QCryptographicHash::Sha256);
    for (const auto& part : {head, QByteArray(":"), letter.key.value_or(QByteArray()), value.value_or(QByteArray())})
        hash.addData(part);
    return qFromBigEndian<quint64>(hash.resultView().data());
}

LetterIdentity identityOf(const DeadLetter& failure, const client::Record& letter) {
    return {letter.partition,
            letter.offset,
            letter.timestampMs,
            originalIdOf(failure, letter),
            {failure.topic, failure.partition},
            failure.offset};
}

} // namespace models::deadletters
