#pragma once
// A .proto file as a schema registry keeps it: linked with all that it imports, written in both of its forms, and
// compared with another version. Immutable; any thread.

#include "models/serdes/schema.h"

namespace models::serdes {

class ProtobufFile {
public:
    /// `text` is a .proto file, or a FileDescriptorProto in base64. An import that is missing is an error.
    static Result<std::shared_ptr<const ProtobufFile>> parse(const QByteArray& text, const QList<SchemaText>& imports);
    ~ProtobufFile();
    ProtobufFile(const ProtobufFile&) = delete;
    ProtobufFile& operator=(const ProtobufFile&) = delete;

    [[nodiscard]] QByteArray text() const;       ///< a .proto file: as it came, where it came as one
    [[nodiscard]] QByteArray serialized() const; ///< a FileDescriptorProto in base64
    [[nodiscard]] QByteArray identity() const;   ///< the same for files that differ in comments and layout alone
    /// Like identity(), but also ignores the order of imports, fields, oneofs and enum values. The order of messages
    /// counts, because their indexes are part of the wire format.
    [[nodiscard]] QByteArray normalized() const;
    /// Why a reader of this file cannot read messages of `writer`: another package, messages that are gone, fields
    /// whose type is written otherwise, required fields that came or went, fields that moved into a oneof with others.
    /// As Confluent's registry judges. Empty: it can.
    [[nodiscard]] QStringList cannotRead(const ProtobufFile& writer) const;

private:
    struct Private;
    explicit ProtobufFile(std::unique_ptr<Private> state);
    const std::unique_ptr<Private> m_private;
};

} // namespace models::serdes
