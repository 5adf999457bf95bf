#include "models/protobuf/protobuf_text.h"

#include "embedded-broker/security/crypto.h"
#include "models/protobuf/protobuf_editions.h"

#include <algorithm>
#include <fmt/format.h>
#include <google/protobuf/compiler/parser.h>
#include <google/protobuf/io/zero_copy_stream_impl_lite.h>
#include <mutex>
#include <vector>
#if GOOGLE_PROTOBUF_VERSION >= 4022000
#include <absl/log/globals.h>
#endif

// The catalog of translations collects the sentences that this name marks.
#define QT_TRANSLATE_NOOP(context, text) text

namespace models::protobuf {
namespace {

namespace pb = google::protobuf;

constexpr std::size_t kSchemaTextMax = 16 << 20;
constexpr int kTypeDepthMax = 100;

/// Brackets in comments and strings do not count. The value of an option may nest with angle brackets too.
bool isNestedTooDeeply(std::string_view text, pb::io::Tokenizer::CommentStyle comments) {
    FirstErrorCollector ignored;
    pb::io::ArrayInputStream stream(text.data(), static_cast<int>(text.size()));
    pb::io::Tokenizer tokenizer(&stream, &ignored);
    tokenizer.set_comment_style(comments);
    for (int braces = 0, angles = 0; tokenizer.Next();) {
        const std::string& token = tokenizer.current().text;
        braces = std::max(0, braces + (token == "{" ? 1 : token == "}" ? -1 : 0));
        angles = std::max(0, angles + (token == "<" ? 1 : token == ">" ? -1 : 0));
        if (std::max(braces, angles) > kTypeDepthMax)
            return true;
    }
    return false;
}

/// A descriptor can hold the value of an option as text, which the library parses when it links the file.
bool hasTooDeepOption(const pb::Message& message) {
    if (const auto* option = dynamic_cast<const pb::UninterpretedOption*>(&message))
        return isNestedTooDeeply(option->aggregate_value(), pb::io::Tokenizer::SH_COMMENT_STYLE);
    const auto* reflection = message.GetReflection();
    std::vector<const pb::FieldDescriptor*> fields;
    reflection->ListFields(message, &fields);
    return std::ranges::any_of(fields, [&](const pb::FieldDescriptor* field) {
        if (field->cpp_type() != pb::FieldDescriptor::CPPTYPE_MESSAGE)
            return false;
        if (!field->is_repeated())
            return hasTooDeepOption(reflection->GetMessage(message, field));
        for (int i = 0; i < reflection->FieldSize(message, field); ++i)
            if (hasTooDeepOption(reflection->GetRepeatedMessage(message, field, i)))
                return true;
        return false;
    });
}

/// This stream ends soon after the first error, because libprotobuf recurses without a limit when it skips a bad block.
class TextUntilError : public pb::io::CopyingInputStream {
public:
    TextUntilError(std::string_view text, const FirstErrorCollector& errors)
        : m_rest(text)
        , m_errors(errors) {}
    int Read(void* buffer, int size) override {
        if (!m_errors.text.empty())
            return 0;
        const auto count = m_rest.copy(static_cast<char*>(buffer), static_cast<std::size_t>(size));
        m_rest.remove_prefix(count);
        return static_cast<int>(count);
    }

private:
    std::string_view m_rest;
    const FirstErrorCollector& m_errors;
};

/// The library would print what is wrong with other people's schemas.
void silenceLibrary() {
#if GOOGLE_PROTOBUF_VERSION >= 4022000
    absl::SetMinLogLevel(absl::LogSeverityAtLeast::kFatal);
#else
    pb::SetLogHandler(nullptr);
#endif
}

/// The padding of `base64` may be missing.
bool readDescriptor(std::string_view base64, pb::FileDescriptorProto& file) {
    std::string padded(base64.substr(0, base64.find('=')));
    padded.append((4 - padded.size() % 4) % 4, '=');
    const auto bytes = broker::security::fromBase64(padded);
    return bytes && file.ParsePartialFromArray(bytes->data(), static_cast<int>(bytes->size()));
}

} // namespace

std::string Complaint::inEnglish() const {
    return line > 0 ? fmt::format("line {}: {}", line, text) : text;
}

void FirstErrorCollector::keep(const std::string& message, int lineNumber) {
    if (text.empty()) {
        text = message;
        line = lineNumber;
    }
}

std::string_view serializedProtobuf(std::string_view text) {
    constexpr std::string_view kSpace = " \t\n\v\f\r";
    constexpr std::string_view kDigits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    text = text.substr(0, text.find_last_not_of(kSpace) + 1);
    text.remove_prefix(std::min(text.find_first_not_of(kSpace), text.size()));
    const auto digits = std::min(text.find_first_not_of(kDigits), text.size());
    return digits >= 16 && std::string_view("==").starts_with(text.substr(digits)) ? text : std::string_view();
}

std::expected<pb::FileDescriptorProto, Complaint> parseProtobufText(std::string_view text) {
    static std::once_flag silenced;
    std::call_once(silenced, silenceLibrary);
    pb::FileDescriptorProto file;
    if (text.starts_with("\xEF\xBB\xBF")) // a byte order mark
        text.remove_prefix(3);
    const auto refuse = [](const char* why) { return std::unexpected(Complaint{why}); };
    if (text.size() > kSchemaTextMax)
        return refuse(QT_TRANSLATE_NOOP("Schema", "the schema is larger than 16 MB"));
    const char* const tooDeep = QT_TRANSLATE_NOOP("Schema", "the schema's types are nested more than 100 levels deep");
    if (const auto encoded = serializedProtobuf(text); !encoded.empty()) {
        if (!readDescriptor(encoded, file))
            return refuse(QT_TRANSLATE_NOOP("Schema", "it is neither a .proto file nor a descriptor in base64"));
        if (hasTooDeepOption(file))
            return refuse(tooDeep);
        if (file.syntax() == "editions")
            lowerEdition(file);
        return file;
    }
    const auto edition = editionAsProto3Text(text);
    if (edition)
        text = *edition;
    if (isNestedTooDeeply(text, pb::io::Tokenizer::CPP_COMMENT_STYLE))
        return refuse(tooDeep);
    FirstErrorCollector complaint;
    TextUntilError input(text, complaint);
    pb::io::CopyingInputStreamAdaptor stream(&input);
    pb::io::Tokenizer tokenizer(&stream, &complaint);
    pb::compiler::Parser parser;
    parser.RecordErrorsTo(&complaint);
    if (!parser.Parse(&tokenizer, &file) || !complaint.text.empty())
        return std::unexpected<Complaint>(complaint);
    if (edition)
        lowerEdition(file);
    return file;
}

} // namespace models::protobuf
