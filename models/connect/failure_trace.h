#pragma once
// What the trace of a failed sink task says about the message that it failed on. Pure; any thread.

#include "models/client/kafka_types.h"

namespace models::connect {

/// A fault that a converter finds in a key or a value, and that Samsa can look for as well.
enum class MessageFault { None, NotJson, NoEnvelope, NoSchemaId };

struct FailureTrace {
    MessageFault fault = MessageFault::None;
    bool isAboutMessage = false; ///< A converter or a transform failed, rather than the connector's own code.
    QByteArray quoted = {};      ///< The piece of the message that the parser quotes.
    QString topic = {};          ///< These three are set if the trace names the message.
    int partition = -1;
    qint64 offset = -1;
};
FailureTrace readFailureTrace(const QString& trace);
/// Keeps the classes of the exceptions, their frames, and what readFailureTrace needs except for the quote.
QString withoutContent(const QString& trace);

/// Converters let null pass.
bool hasFault(MessageFault fault, const std::optional<QByteArray>& bytes);
/// Whether a converter of this class can report the fault. An empty class is the worker's default, which is unknown.
bool canReport(MessageFault fault, const QString& converterClass);
/// "Its value is not JSON."
QString faultText(MessageFault fault, bool isKey);

} // namespace models::connect
