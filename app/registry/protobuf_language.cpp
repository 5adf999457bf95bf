#include "app/registry/schema_language.h"
#include "models/protobuf/protobuf_file.h"

namespace app::registry {

using models::protobuf::ProtobufFile;

namespace {

class ProtobufSchema : public Schema {
public:
    explicit ProtobufSchema(std::shared_ptr<const ProtobufFile> file)
        : m_file(std::move(file)) {
        m_text = m_file->text();
        m_identity = m_file->identity();
    }
    [[nodiscard]] std::vector<std::string> cannotRead(const Schema& writer) const override {
        const auto* other = dynamic_cast<const ProtobufSchema*>(&writer);
        if (other == nullptr)
            return {"the earlier schema is not Protobuf"};
        return m_file->cannotRead(*other->m_file);
    }
    [[nodiscard]] std::string normalized() const override { return m_file->normalized(); }
    [[nodiscard]] std::string formatted(std::string_view format) const override {
        return format == "serialized" ? m_file->serialized() : m_text;
    }

private:
    const std::shared_ptr<const ProtobufFile> m_file;
};

} // namespace

broker::Result<SchemaPointer> parseProtobuf(const std::string& text, const std::vector<NamedText>& references) {
    models::protobuf::Imports imports;
    for (const auto& reference : references)
        imports[reference.name] = reference.text;
    const auto file = ProtobufFile::parse(text, imports);
    if (!file)
        return broker::fail(broker::ErrorCode::InvalidArgument, file.error());
    return std::make_shared<ProtobufSchema>(*file);
}

} // namespace app::registry
