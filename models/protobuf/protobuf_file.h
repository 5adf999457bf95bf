#pragma once
// A .proto file as a schema registry keeps it: linked with all that it imports, written in both of its forms, and
// compared with another version. Immutable; any thread.

#include <expected>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace google::protobuf {
class FileDescriptor;
}

namespace models::protobuf {

/// The texts of files, by the name under which they are imported.
using Imports = std::map<std::string, std::string>;

class ProtobufFile {
public:
    /// `text` is a .proto file, or a FileDescriptorProto in base64. An import that is missing is an error.
    static std::expected<std::shared_ptr<const ProtobufFile>, std::string> parse(const std::string& text,
                                                                                 const Imports& imports);
    ~ProtobufFile();
    ProtobufFile(const ProtobufFile&) = delete;
    ProtobufFile& operator=(const ProtobufFile&) = delete;

    [[nodiscard]] const google::protobuf::FileDescriptor& descriptor() const;
    [[nodiscard]] std::string text() const;       ///< a .proto file: as it came, where it came as one
    [[nodiscard]] std::string serialized() const; ///< a FileDescriptorProto in base64
    [[nodiscard]] std::string identity() const;   ///< the same for files that differ in comments and layout alone
    /// Like identity(), but also ignores the order of imports, fields, oneofs and enum values. The order of messages
    /// counts, because their indexes are part of the wire format.
    [[nodiscard]] std::string normalized() const;
    /// Why a reader of this file cannot read messages of `writer`: another package, messages that are gone, fields
    /// whose type is written otherwise, required fields that came or went, fields that moved into a oneof with others.
    /// As Confluent's registry judges. Empty: it can.
    [[nodiscard]] std::vector<std::string> cannotRead(const ProtobufFile& writer) const;

private:
    struct Private;
    explicit ProtobufFile(std::unique_ptr<Private> state);
    const std::unique_ptr<Private> m_private;
};

} // namespace models::protobuf
