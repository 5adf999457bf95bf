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
    // Both producers send a message near the limit uncompressed if that is smaller.
    const qint64 sentBytes = std::min(plainBytes, wire::packedBytesOf(record, sent));
    return stored.isEmpty() ? sentBytes : std::max(sentBytes, wire::packedBytesOf(record, stored));
}

bool wouldFitCompressed(const client::Record& record, const Transfer& transfer) {
    if (wire::compresses(codecOf(transfer)))
        return false;
    Transfer compressed{.target = {.settings = transfer.target.settings}};
    compressed.config.properties.insert(u"compression.type"_s, u"zstd"_s);
    return limitedBytesOf(record, compressed) <= transfer.target.messageBytesMax().value_or(0);
}

} // namespace models::sending
