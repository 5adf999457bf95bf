#include "models/serdes/protobuf_scalar_writer.h"

#include "models/serdes/number_parse.h"
#include "models/serdes/text.h"

#include <algorithm>

namespace models::serdes {

void appendSized(std::string& to, std::string_view bytes) {
    appendVarint(to, bytes.size());
    to += bytes;
}

bool writeProtobufScalar(const ProtobufTypes& types, const ProtobufField& field, const JsonValue& now, std::string& to,
                         WritePath& path) {
    using Type = ProtobufField::Type;
    const bool number = now.kind == JsonValue::Kind::Number, text = now.kind == JsonValue::Kind::Text;
    // A text of digits is a number, too: Protobuf's own JSON writes 64 bits so.
    const auto whole = number || text ? integerOf(now.text) : std::nullopt;
    const auto natural = number || text ? unsignedOf(now.text) : std::nullopt;
    const auto refuse = [&] { return path.refuse(expectedOf(types, field), now); };
    const auto between = [&whole](std::int64_t least, std::int64_t most) {
        return whole && *whole >= least && *whole <= most;
    };
    switch (field.type) {
    case Type::Double: {
        const auto real = number || text ? realOf(now.text) : std::nullopt;
        if (!real) // a text, too: NaN is one in JSON, and so is what is set in its place
            return refuse();
        appendLittle(to, *real);
        return true;
    }
    case Type::Float: {
        const auto real = number || text ? singleOf(now.text) : std::nullopt;
        if (!real)
            return refuse();
        appendLittle(to, *real);
        return true;
    }
    case Type::Int:
        if (!whole || (field.isInt32 && !between(INT32_MIN, INT32_MAX)))
            return refuse();
        appendVarint(to, static_cast<std::uint64_t>(*whole));
        return true;
    case Type::Sint:
        if (!whole || (field.isInt32 && !between(INT32_MIN, INT32_MAX)))
            return refuse();
        appendZigzag(to, *whole);
        return true;
    case Type::Uint:
        if (!natural || (field.isInt32 && *natural > UINT32_MAX))
            return refuse();
        appendVarint(to, *natural);
        return true;
    case Type::Fixed32:
        if (!natural || *natural > UINT32_MAX)
            return refuse();
        appendLittle(to, static_cast<std::uint32_t>(*natural));
        return true;
    case Type::Fixed64:
        if (!natural)
            return refuse();
        appendLittle(to, *natural);
        return true;
    case Type::Sfixed32:
        if (!between(INT32_MIN, INT32_MAX))
            return refuse();
        appendLittle(to, static_cast<std::int32_t>(*whole));
        return true;
    case Type::Sfixed64:
        if (!whole)
            return refuse();
        appendLittle(to, *whole);
        return true;
    case Type::Bool:
        if (now.kind != JsonValue::Kind::Bool)
            return refuse();
        to += now.truth ? '\1' : '\0';
        return true;
    case Type::String:
        if (!text)
            return refuse();
        appendSized(to, now.text);
        return true;
    case Type::Bytes: {
        const auto bytes = text ? base64Bytes(now.text) : std::nullopt;
        if (!bytes)
            return refuse();
        appendSized(to, *bytes);
        return true;
    }
    case Type::Enum: {
        const auto& names = types.enums[static_cast<std::size_t>(field.enumeration)].names;
        const auto name =
            std::find_if(names.begin(), names.end(), [&now](const auto& each) { return each.second == now.text; });
        if (text && name != names.end())
            appendVarint(to, static_cast<std::uint64_t>(static_cast<std::int64_t>(name->first)));
        else if (number && between(INT32_MIN, INT32_MAX))
            appendVarint(to, static_cast<std::uint64_t>(*whole));
        else
            return refuse();
        return true;
    }
    case Type::Message:
    case Type::Group:
        break;
    }
    return refuse();
}

QString expectedOf(const ProtobufTypes& types, const ProtobufField& field) {
    using Type = ProtobufField::Type;
    switch (field.type) {
    case Type::Double:
    case Type::Float:
        return ValueWriterText::tr("a number");
    case Type::Int:
    case Type::Sint:
        return field.isInt32 ? ValueWriterText::tr("a 32-bit integer") : ValueWriterText::tr("a 64-bit integer");
    case Type::Sfixed32:
        return ValueWriterText::tr("a 32-bit integer");
    case Type::Sfixed64:
        return ValueWriterText::tr("a 64-bit integer");
    case Type::Uint:
        return field.isInt32 ? ValueWriterText::tr("an unsigned 32-bit integer")
                             : ValueWriterText::tr("an unsigned 64-bit integer");
    case Type::Fixed32:
        return ValueWriterText::tr("an unsigned 32-bit integer");
    case Type::Fixed64:
        return ValueWriterText::tr("an unsigned 64-bit integer");
    case Type::Bool:
        return ValueWriterText::tr("true or false");
    case Type::String:
        return ValueWriterText::tr("text in quotes");
    case Type::Bytes:
        return ValueWriterText::tr("bytes as base64");
    case Type::Enum: {
        QStringList names;
        for (const auto& [number, name] : types.enums[static_cast<std::size_t>(field.enumeration)].names)
            names << QString::fromStdString(name);
        return ValueWriterText::tr("one of %1").arg(names.join(QStringLiteral(", ")));
    }
    case Type::Message:
    case Type::Group:
        break;
    }
    return ValueWriterText::tr("an object");
}

} // namespace models::serdes
