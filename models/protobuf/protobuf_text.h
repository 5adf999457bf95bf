#pragma once
// Text on its way into libprotobuf, with its complaints on the way back.

#include <expected>
#include <google/protobuf/descriptor.h>
#include <google/protobuf/descriptor.pb.h>
#include <google/protobuf/io/tokenizer.h>
#include <google/protobuf/stubs/common.h>
#include <string_view>

namespace models::protobuf {

struct Complaint {
    std::string text = {}; ///< Our own sentences have translations, in the context "Schema".
    int line = 0;          ///< 0 if it is not about a line.

    [[nodiscard]] std::string inEnglish() const;
};

/// The first complaint; the library would print it.
struct FirstErrorCollector : Complaint,
                             google::protobuf::io::ErrorCollector,
                             google::protobuf::DescriptorPool::ErrorCollector {
#if GOOGLE_PROTOBUF_VERSION >= 4022000
    void RecordError(int lineIndex, int /*column*/, absl::string_view message) override {
        keep(std::string(message), lineIndex + 1);
    }
    void RecordError(absl::string_view /*file*/, absl::string_view element, const google::protobuf::Message*,
                     ErrorLocation, absl::string_view message) override {
        keep(std::string(element) + ": " + std::string(message), 0);
    }
#else
    void AddError(int lineIndex, int /*column*/, const std::string& message) override { keep(message, lineIndex + 1); }
    void AddError(const std::string& /*file*/, const std::string& element, const google::protobuf::Message*,
                  ErrorLocation, const std::string& message) override {
        keep(element + ": " + message, 0);
    }
#endif

private:
    void keep(const std::string& message, int lineNumber);
};

/// Some registries keep a schema as a FileDescriptorProto in base64. Returns that without the white space around it,
/// or nothing for any other text.
std::string_view serializedProtobuf(std::string_view text);
/// A .proto file, or a FileDescriptorProto in base64; not linked, and without a name. An edition comes back
/// as proto2 (see protobuf_editions.h).
std::expected<google::protobuf::FileDescriptorProto, Complaint> parseProtobufText(std::string_view text);

} // namespace models::protobuf
