#include "models/sending/compression.h"

#include "models/wire/packing.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace models::sending {

QString chosenCodec(const client::ClientConfig& config) {
    const auto& properties = config.properties;
    const QString usual =
        config.bootstrapServers.contains(u".servicebus.", Qt::CaseInsensitive) ? u"none"_s : QString();
    return properties.value(u"compression.type"_s, properties.value(u"compression.codec"_s, usual)).trimmed().toLower();
}

QString codecOf(const Transfer& transfer) {
    if (const QString chosen = chosenCodec(transfer.config); !chosen.isEmpty())
        return chosen;
    return wire::compresses(transfer.source.codec) ? transfer.source.codec : u"none"_s;
}

QString storedCodec(const TopicProfile& target) {
    const QString codec = target.settings.value(u"compression.type"_s);
    if (codec == u"uncompressed")
        return u"none"_s;
    return wire::compresses(codec) ? codec : QString();
}

bool isLimitedAfterCompression(const Transfer& transfer) {
    return wire::compresses(codecOf(transfer)) && storedCodec(transfer.target) != u"none";
}

qint64 limitedBytesOf(const client::Record& record, const Transfer& transfer) {
    const qint64 plainBytes = batchBytesOf(record);
    if (!isLimitedAfterCompression(transfer))
        return plainBytes;
    // A broker checks a batch as it arrives, and again if it changes the codec.
    const QString sent = codecOf(transfer), stored = storedCodec(transfer.target);
    const qint64 sentBytes = wire::packedBytesOf(record, sent);
    const bool isRepacked = !stored.isEmpty() && stored != sent;
    return std::min(plainBytes, isRepacked ? std::max(sentBytes, wire::packedBytesOf(record, stored)) : sentBytes);
}

} // namespace models::sending
