#pragma once
// What the checks need to know about some messages. Its size does not depend on their number. Values.

#include "models/base/error.h"
#include "models/client/kafka_types.h"
#include "models/serdes/framing.h"

#include <map>

namespace models::sending {

/// How the keys, or the values, of some messages name their schemas.
struct SchemaUse {
    static constexpr std::size_t kIdsMax = 20;
    struct Example {
        client::Record record;
        bool mayBeNumber = false; ///< A 64-bit number starts with the same bytes as a schema ID.
    };
    qint64 withId = 0;
    qint64 withoutId = 0;                              ///< Null and empty ones are not counted.
    std::map<serdes::SchemaId, Example> examples = {}; ///< The first message with each ID.
    bool hasMoreIds = false;                           ///< There are more than kIdsMax.
    /// Whether most of them name a schema. Other binary data starts like an ID only by chance.
    [[nodiscard]] bool mostlyNamesSchemas() const;
};

struct MessageSummary {
    qint64 count = 0;
    qint64 keyed = 0;
    qint64 keyless = 0;
    qint64 tombstones = 0;
    qint64 bytes = 0;
    qint64 largestBytes = 0;
    qint64 largestBatchBytes = 0; ///< By batchBytesOf(). It is 0 if only `largestBytes` is known.
    qint64 oldestMs = -1;
    qint64 newestMs = -1;
    std::optional<Error> unsendable = {}; ///< The first message that the producer would alter.
    SchemaUse keys = {}, values = {};

    void add(const client::Record& record);
    /// Takes over the extremes of more messages, of which these are a sample.
    void widen(const MessageSummary& all);
};

/// The size of an uncompressed batch that holds only this message. Brokers compare it with max.message.bytes.
qint64 batchBytesOf(const client::Record& record);

} // namespace models::sending
