#pragma once
// Which codec messages are sent with, and how large they are then. The functions are pure.

#include "models/sending/transfer.h"

namespace models::sending {

/// The codec that an option or the connection's settings name, as in compression.type. It is empty if they name none,
/// except that it is "none" for Azure Event Hubs, which refuses most codecs.
QString chosenCodec(const client::ClientConfig& config);
/// The chosen codec, or else that of the topic which the messages are copied from, or else "none".
QString codecOf(const Transfer& transfer);
/// The codec with which the topic stores every batch. It is empty if the topic keeps the producer's.
QString storedCodec(const TopicProfile& target);
/// Whether compression can make a message fit that exceeds the topic's limit without it.
bool isLimitedAfterCompression(const Transfer& transfer);
/// The size that the brokers compare with max.message.bytes. It may compress the message.
qint64 limitedBytesOf(const client::Record& record, const Transfer& transfer);
/// Whether the message is sent without compression, and would fit the topic with zstd.
bool wouldFitCompressed(const client::Record& record, const Transfer& transfer);

} // namespace models::sending
