#pragma once
// Inside models/sending: tells which stored keys are the same key to a person. Kafka compares bytes, but those change
// with the schema's ID, with a new field that has a default, and with the layout of JSON. One worker uses it at a time.

#include "models/client/client_config.h"
#include "models/serdes/decoder.h"

#include <set>

namespace models::serdes {
class Encoder;
}

namespace models::sending {

class KeyIdentity {
public:
    /// `example` is a key that will be looked for. If it has no schema, keys are compared by their bytes alone.
    KeyIdentity(std::shared_ptr<serdes::SchemaSource> schemas, const QString& topic, const QByteArray& example);

    /// The result is equal for the same keys. It may refer to the bytes of `key`.
    QByteArray of(std::string_view key);
    /// One short line for people.
    [[nodiscard]] QString shown(const QByteArray& key) const;
    /// Why some keys could only be compared by their bytes, as a clause. It is empty if there were none.
    [[nodiscard]] const QString& problem() const { return m_problem; }

private:
    struct Decoded;
    std::optional<Decoded> decode(std::string_view key);

    const serdes::Decoder m_decoder;
    serdes::Decoder::Memory m_memory;
    std::set<serdes::SchemaId> m_ids;
    std::optional<QString> m_record;                  ///< The name of the example's record, if it has a schema.
    std::shared_ptr<const serdes::Encoder> m_encoder; ///< It fills in the defaults of the example's schema.
    QString m_problem;
};

} // namespace models::sending
