#include "models/serdes/protobuf_text.h"

#include "models/serdes/protobuf_editions.h"
#include "models/serdes/text.h"

#include <QRegularExpression>
#include <algorithm>
#include <google/protobuf/compiler/parser.h>
#include <google/protobuf/io/zero_copy_stream_impl_lite.h>
#include <vector>

namespace models::serdes {
namespace {

namespace pb = google::protobuf;

constexpr qsizetype kSchemaTextMax = 16 << 20;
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
        if (!m_errors.text.isEmpty())
            return 0;
        const auto count = m_rest.copy(static_cast<char*>(buffer), static_cast<std::size_t>(size));
        m_rest.remove_prefix(count);
        return static_cast<int>(count);
    }

private:
    std::string_view m_rest;
    const FirstErrorCollector& m_errors;
};

} // namespace

void FirstErrorCollector::AddError(int line, int, const std::string& message) {
    if (text.isEmpty())
        text = Text::tr("line %1: %2").arg(line + 1).arg(QString::fromStdString(message));
}

void FirstErrorCollector::AddError(const std::string&, const std::string& element, const pb::Message*, ErrorLocation,
                                   const std::string& message) {
    if (text.isEmpty())
        text = QStringLiteral("%1: %2").arg(QString::fromStdString(element), QString::fromStdString(message));
}

bool isSerializedProtobuf(const QByteArray& text) {
    static const QRegularExpression base64(QStringLiteral("\\A\\s*[A-Za-z0-9+/]{16,}={0,2}\\s*\\z"));
    return base64.match(QString::fromLatin1(text)).hasMatch();
}

std::expected<pb::FileDescriptorProto, QString> parseProtobufText(const QByteArray& source) {
    [[maybe_unused]] static auto* const loud =
        pb::SetLogHandler(nullptr); // it would print what is wrong with strangers' schemas
    pb::FileDescriptorProto file;
    QByteArray text = source.startsWith("\xEF\xBB\xBF") ? source.sliced(3) : source; // a byte order mark
    if (text.size() > kSchemaTextMax)
        return std::unexpected(Text::tr("the schema is larger than 16 MB"));
    const auto tooDeep = [] {
        return std::unexpected(Text::tr("the schema's types are nested more than %1 levels deep").arg(kTypeDepthMax));
    };
    if (isSerializedProtobuf(text)) {
        const QByteArray bytes = QByteArray::fromBase64(text);
        if (!file.ParsePartialFromArray(bytes.constData(), static_cast<int>(bytes.size())))
            return std::unexpected(Text::tr("it is neither a .proto file nor a descriptor in base64"));
        if (hasTooDeepOption(file))
            return tooDeep();
        if (file.syntax() == "editions")
            lowerEdition(file);
        return file;
    }
    const auto edition = editionAsProto3Text({text.constData(), static_cast<std::size_t>(text.size())});
    if (edition)
        text = QByteArray::fromStdString(*edition);
    const std::string_view view(text.constData(), static_cast<std::size_t>(text.size()));
    if (isNestedTooDeeply(view, pb::io::Tokenizer::CPP_COMMENT_STYLE))
        return tooDeep();
    FirstErrorCollector complaint;
    TextUntilError input(view, complaint);
    pb::io::CopyingInputStreamAdaptor stream(&input);
    pb::io::Tokenizer tokenizer(&stream, &complaint);
    pb::compiler::Parser parser;
    parser.RecordErrorsTo(&complaint);
    if (!parser.Parse(&tokenizer, &file) || !complaint.text.isEmpty())
        return std::unexpected(complaint.text);
    if (edition)
        lowerEdition(file);
    return file;
}

} // namespace models::serdes
