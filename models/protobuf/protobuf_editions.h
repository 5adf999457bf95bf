#pragma once
// Protobuf editions, handled alike whether libprotobuf knows them or not.
//
// A file of an edition becomes a proto2 file, because proto2 allows everything that editions allow. The three features
// that affect the bytes are resolved for each field and kept in a private field option, which featuresOf() reads back.

#include <google/protobuf/descriptor.h>
#include <google/protobuf/descriptor.pb.h>
#include <optional>
#include <string>
#include <string_view>

namespace models::protobuf {

/// If the text declares an edition, returns it in a form that the proto3 parser accepts, with the same line numbers.
/// Pass the parsed result to lowerEdition().
std::optional<std::string> editionAsProto3Text(std::string_view text);
/// Turns a parsed file or a descriptor of an edition into proto2.
void lowerEdition(google::protobuf::FileDescriptorProto& file);

/// Whether the file only looks like proto2. Its text and its descriptor then say less than its source did.
bool isLowered(const google::protobuf::FileOptions& options);
void markLowered(google::protobuf::FileDescriptorProto& file);

/// Adds a file to a pool that has its imports. A proto3 file cannot use the enums of a proto2 file, so it is lowered as
/// well if it imports a lowered one.
const google::protobuf::FileDescriptor* buildProtobufFile(google::protobuf::DescriptorPool& pool,
                                                          const google::protobuf::FileDescriptorProto& file,
                                                          google::protobuf::DescriptorPool::ErrorCollector* errors);

/// How a field is written, in any syntax or edition.
struct FieldFeatures {
    bool presence = false; ///< a value that equals the default is written, and differs from no value
    bool packed = false;
    bool delimited = false; ///< a message that is written as a group
};
FieldFeatures featuresOf(const google::protobuf::FieldDescriptor& field);

} // namespace models::protobuf
