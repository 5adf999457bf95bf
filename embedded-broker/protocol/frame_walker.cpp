#include "embedded-broker/protocol/frame_walker.h"

#include "embedded-broker/protocol/api_table.h"

#include <algorithm>
#include <cstring>
#include <fmt/format.h>

namespace broker::protocol {

namespace {

using FieldSpan = std::span<const MessageField>;

class FrameWalker {
public:
    explicit FrameWalker(Bytes frame)
        : m_reader(Slice(nullptr, frame)) {}

    Result<FrameField> request() {
        FrameField header = begin("header", WireType::Struct);
        header.fields.push_back(headerField("request_api_key", WireType::Int16));
        header.fields.push_back(headerField("request_api_version", WireType::Int16));
        header.fields.push_back(headerField("correlation_id", WireType::Int32));
        header.fields.push_back(headerField("client_id", WireType::String));
        const auto apiKey = static_cast<std::int16_t>(header.fields[0].number);
        const auto version = static_cast<std::int16_t>(header.fields[1].number);
        if (requestHeaderVersion(apiKey, version) == 2)
            readTaggedFields(header, {});
        return body(std::move(header), apiKey, version, false);
    }

    Result<FrameField> response(std::int16_t apiKey, std::int16_t version) {
        FrameField header = begin("header", WireType::Struct);
        header.fields.push_back(headerField("correlation_id", WireType::Int32));
        if (responseHeaderVersion(apiKey, version) == 1)
            readTaggedFields(header, {});
        return body(std::move(header), apiKey, version, true);
    }

private:
    Result<FrameField> body(FrameField header, std::int16_t apiKey, std::int16_t version, bool isResponse) {
        const ApiInfo* api = findApi(apiKey);
        const auto layout = std::ranges::find_if(m_tables.layouts, [&](const MessageLayout& each) {
            return each.apiKey == apiKey && each.isResponse == isResponse;
        });
        if (api == nullptr || layout == m_tables.layouts.end() || version < api->minVersion ||
            version > api->maxVersion)
            return fail(ErrorCode::Unsupported, fmt::format("API {} has no version {}", apiKey, version));
        m_version = version;
        m_flexible = version >= (isResponse ? api->responseFlexibleFrom : api->requestFlexibleFrom);
        FrameField root;
        root.name = api->name;
        header.length = m_reader.position();
        root.fields.push_back(std::move(header));
        readStruct(root, m_tables.fields.subspan(layout->firstField, layout->fieldCount));
        if (!m_reader.ok())
            return fail(ErrorCode::Corrupt, m_reader.error()->message);
        root.length = m_reader.position();
        return root;
    }

    FrameField begin(std::string_view name, WireType type) {
        if (++m_fieldCount > kFrameFieldsMax)
            m_reader.fail("the message has too many fields");
        FrameField field;
        field.name = name;
        field.type = type;
        field.position = m_reader.position();
        return field;
    }

    FrameField headerField(std::string_view name, WireType type) {
        FrameField field = begin(name, type);
        readPrimitive(field, true);
        field.length = m_reader.position() - field.position;
        return field;
    }

    [[nodiscard]] bool isPresent(const MessageField& layout) const {
        return m_version >= layout.firstVersion && m_version <= layout.lastVersion;
    }

    void readStruct(FrameField& parent, FieldSpan layouts) {
        parent.fields.reserve(parent.fields.size() + layouts.size());
        for (const auto& layout : layouts)
            if (layout.tag < 0 && isPresent(layout))
                parent.fields.push_back(readField(layout, false));
        if (m_flexible)
            readTaggedFields(parent, layouts);
    }

    void readTaggedFields(FrameField& parent, FieldSpan layouts) {
        for (auto left = m_reader.taggedFieldCount(); left > 0 && m_reader.ok(); --left) {
            const std::int64_t tag = m_reader.unsignedVarint();
            const std::size_t size = m_reader.unsignedVarint();
            const std::size_t end = m_reader.position() + size;
            const auto known = std::ranges::find_if(
                layouts, [&](const MessageField& each) { return each.tag == tag && isPresent(each); });
            if (known != layouts.end()) {
                parent.fields.push_back(readField(*known, false));
            } else {
                auto& unknown = parent.fields.emplace_back(begin(kUnknownTagName, WireType::Bytes));
                unknown.number = tag;
                unknown.content = m_reader.view(size);
                unknown.length = size;
            }
            if (m_reader.position() != end)
                m_reader.fail("a tagged field does not have the size that it declares");
        }
    }

    FrameField readField(const MessageField& layout, bool isElement) {
        FrameField field = begin(m_tables.names + layout.name, layout.type);
        field.isSecret = layout.isSecret;
        field.isArray = layout.isArray && !isElement;
        const bool nullable = !isElement && m_version >= layout.firstNullable && m_version <= layout.lastNullable;
        if (field.isArray) {
            const std::int32_t count = m_reader.arrayCount(m_flexible, nullable, 1);
            field.isNull = count < 0;
            for (std::int32_t i = 0; i < count && m_reader.ok(); ++i)
                field.fields.push_back(readField(layout, true));
        } else if (layout.type == WireType::Struct) {
            field.isNull = nullable && m_reader.int8() < (layout.tag < 0 ? 0 : 1);
            if (!field.isNull)
                readStruct(field, m_tables.fields.subspan(layout.firstChild, layout.childCount));
        } else {
            readPrimitive(field, nullable);
        }
        field.length = m_reader.position() - field.position;
        return field;
    }

    std::int64_t readInteger(WireType type) {
        switch (type) {
        case WireType::Int16:
            return m_reader.int16();
        case WireType::Uint16:
            return m_reader.uint16();
        case WireType::Int32:
            return m_reader.int32();
        case WireType::Uint32:
            return m_reader.uint32();
        case WireType::Int64:
            return m_reader.int64();
        default:
            return m_reader.int8();
        }
    }

    void readPrimitive(FrameField& field, bool nullable) {
        if (field.type < WireType::Float64) {
            field.number = readInteger(field.type);
        } else if (field.type == WireType::Float64 || field.type == WireType::Uuid) {
            field.content = m_reader.view(field.type == WireType::Uuid ? 16 : 8);
        } else {
            const std::int64_t size =
                m_flexible ? std::int64_t{m_reader.unsignedVarint()} - 1
                           : readInteger(field.type == WireType::String ? WireType::Int16 : WireType::Int32);
            field.isNull = size < 0;
            if (size >= 0)
                field.content = m_reader.view(static_cast<std::size_t>(size));
            else if (size < -1 || !nullable)
                m_reader.fail(fmt::format("{} has a negative length", field.name));
        }
    }

    MessageTables m_tables = messageTables();
    Reader m_reader;
    std::int16_t m_version = 0;
    bool m_flexible = false; ///< False within the header, whose client ID is never compact.
    std::size_t m_fieldCount = 0;
};

} // namespace

const FrameField* FrameField::find(std::string_view child) const {
    const auto found = std::ranges::find(fields, child, &FrameField::name);
    return found == fields.end() ? nullptr : &*found;
}

const FrameField& FrameField::operator[](std::string_view child) const {
    static const FrameField missing = [] {
        FrameField field;
        field.isNull = true;
        return field;
    }();
    const FrameField* found = find(child);
    return found != nullptr ? *found : missing;
}

Uuid FrameField::uuid() const {
    Uuid id;
    if (type == WireType::Uuid && content.size() == id.bytes.size())
        std::memcpy(id.bytes.data(), content.data(), content.size());
    return id;
}

Result<FrameField> walkRequest(Bytes frame) {
    return FrameWalker(frame).request();
}

Result<FrameField> walkResponse(Bytes frame, std::int16_t apiKey, std::int16_t version) {
    return FrameWalker(frame).response(apiKey, version);
}

} // namespace broker::protocol
