// Works on the fields as they stand in the message: those that change are replaced in their place, all others stay.
#include "models/serdes/number_parse.h"
#include "models/serdes/protobuf_fields.h"
#include "models/serdes/protobuf_scalar_writer.h"
#include "models/serdes/text.h"
#include "models/serdes/value_writer.h"

#include <algorithm>

namespace models::serdes {
namespace {

using Type = ProtobufField::Type;
using Shape = ProtobufMessage::Shape;
using Of = JsonValue::Kind;

/// A field of the message that was, and what becomes of it.
struct Piece {
    FoundField found;
    qsizetype until = 0; ///< where the next one begins
    std::optional<std::string> instead = {};
    bool dropped = false;
    std::string before = {}, after = {};
};

MessageParts sourceOf(const Piece* piece) {
    return piece == nullptr ? MessageParts() : MessageParts(&piece->found, 1);
}

/// `mine` are the occurrences of a singular field among the `pieces` of its parent.
std::vector<FoundField> sourceOf(const ProtobufMessage& parent, const std::vector<Piece>& pieces,
                                 const std::vector<Piece*>& mine) {
    if (mine.empty())
        return {};
    if (mine.size() == 1)
        return {mine.front()->found};
    std::vector<FoundField> all(pieces.size());
    std::ranges::transform(pieces, all.begin(), &Piece::found);
    return partsOf(parent, all, mine.back()->found);
}

bool isNumber(std::string_view name) {
    return !name.empty() && std::all_of(name.begin(), name.end(), [](char c) { return c >= '0' && c <= '9'; });
}

class Writer {
public:
    Writer(const ProtobufTypes& types, std::string_view bytes, WritePath& path)
        : m_types(types)
        , m_bytes(bytes)
        , m_path(path)
        , m_budget(static_cast<qsizetype>(bytes.size())) {}

    /// `source` is the message before the change, and `was` is its value. For a new message they are empty and null.
    bool message(int index, MessageParts source, const JsonValue* was, const JsonValue& now, std::string& to,
                 int depth) {
        if (was != nullptr && !source.empty() && same(*was, now)) {
            for (const auto& part : source)
                appendRange(to, m_bytes, part.value, part.end);
            return true;
        }
        if (depth > kDepthMax)
            return m_path.fail(ValueWriterText::tr("It is nested more than %1 levels deep.").arg(kDepthMax));
        const auto& type = m_types.messages[static_cast<std::size_t>(index)];
        const auto parts = [&](const JsonValue& made) {
            return fields(type, source, nullptr, made, How::Parts, to, depth);
        };
        switch (type.shape) {
        case Shape::Unknown:
            return m_path.fail(
                ValueWriterText::tr("%1 cannot be changed: its schema is not known.").arg(m_path.text()));
        case Shape::Timestamp:
        case Shape::Duration: {
            if (now.kind == Of::Object) // a time that no calendar has is shown by its parts
                break;
            const bool time = type.shape == Shape::Timestamp;
            const auto instant = now.kind != Of::Text ? std::nullopt : time ? instantOf(now.text) : secondsOf(now.text);
            if (!instant)
                return m_path.refuse(time ? ValueWriterText::tr("a time like \"2026-11-26T14:05:00Z\"")
                                          : ValueWriterText::tr("a duration like \"3.5s\""),
                                     now);
            return parts(JsonValue::object({JsonValue::number(std::to_string(instant->seconds)).named("seconds"),
                                            JsonValue::number(std::to_string(instant->nanos)).named("nanos")}));
        }
        case Shape::Decimal: {
            if (now.kind == Of::Object)
                break;
            const int scale =
                std::max(decimalsOf(now.text), was == nullptr || was->text.find('.') == std::string::npos
                                                   ? 0
                                                   : static_cast<int>(was->text.size() - was->text.find('.') - 1));
            const auto unscaled = now.kind == Of::Number ? decimalBytes(now.text, scale) : std::nullopt;
            if (!unscaled)
                return m_path.refuse(ValueWriterText::tr("a number"), now);
            std::string base64;
            appendBase64(base64, *unscaled);
            auto made = JsonValue::object(
                {JsonValue::string(base64).named("value"), JsonValue::number(std::to_string(scale)).named("scale")});
            // Readers round to the precision that the message names.
            std::vector<Piece> pieces;
            if (!scan(type, source, pieces))
                return false;
            const int digits = precisionOf(now.text) + scale - decimalsOf(now.text);
            for (const auto& piece : pieces)
                if (piece.found.number != type.scaleNumber && piece.found.wire == Varint && piece.found.field >= 0) {
                    const auto precision = ByteReader(m_bytes, piece.found.value, piece.found.end).varint();
                    if (precision > 0 && precision < static_cast<std::uint64_t>(std::max(0, digits)))
                        made.children.push_back(
                            JsonValue::number(std::to_string(digits))
                                .named(type.fields[static_cast<std::size_t>(piece.found.field)].name));
                }
            return parts(made);
        }
        case Shape::Any:
            return any(type, source, was, now, to, depth);
        case Shape::Transparent: {
            const auto inner = [&type](const JsonValue& value) {
                JsonValue copy = value.kind == Of::Null ? JsonValue::number("0") : value; // NULL_VALUE
                return JsonValue::object({std::move(copy).named(memberOf(type, value))});
            };
            const JsonValue before = was == nullptr || was->isDefault ? JsonValue() : inner(*was);
            return fields(type, source, before.kind == Of::Object ? &before : nullptr, inner(now), How::Whole, to,
                          depth);
        }
        case Shape::Plain:
            break;
        }
        if (was != nullptr && was->kind != Of::Object) // a time or a number that is given by its parts now
            source = {};
        return fields(type, source, was, now, How::Whole, to, depth);
    }

private:
    enum class How {
        Whole, ///< what `now` does not have is taken out
        Parts, ///< only what it has changes
        Entry, ///< of a map: the same, and defaults are written, as writers do
    };

    /// Wrappers, Struct and ListValue have one field; of a Value it depends on the JSON.
    static std::string memberOf(const ProtobufMessage& type, const JsonValue& value) {
        if (type.fields.size() == 1)
            return type.fields[0].name;
        switch (value.kind) {
        case Of::Null:
            return "null_value";
        case Of::Bool:
            return "bool_value";
        case Of::Number:
            return "number_value";
        case Of::Text:
            return "string_value";
        case Of::Object:
            return "struct_value";
        case Of::Array:
            break;
        }
        return "list_value";
    }
    static void tag(std::string& to, int number, int wire) {
        appendVarint(to, static_cast<std::uint64_t>(number) << 3 | static_cast<unsigned>(wire));
    }

    bool scan(const ProtobufMessage& type, MessageParts source, std::vector<Piece>& pieces) {
        return std::ranges::all_of(source, [&](const FoundField& part) { return scan(type, part, pieces); });
    }
    bool scan(const ProtobufMessage& type, const FoundField& part, std::vector<Piece>& pieces) {
        for (ByteReader in(m_bytes, part.value, part.end); in.left() > 0;) {
            Piece piece;
            if (nextField(in, piece.found, m_budget, 0))
                return m_path.fail(ValueWriterText::tr("The message cannot be read."));
            piece.until = in.at();
            piece.found.field = type.fieldOf(piece.found.number);
            if (piece.found.field >= 0 &&
                !fits(m_types, type.fields[static_cast<std::size_t>(piece.found.field)], piece.found))
                piece.found.field = -1;
            pieces.push_back(std::move(piece));
        }
        return true;
    }

    /// Which field each member is; null = it has none.
    bool assign(const ProtobufMessage& type, const JsonValue* was, const JsonValue& now,
                std::vector<const JsonValue*>& given) {
        for (const auto& member : now.children) {
            const auto field = std::find_if(type.fields.begin(), type.fields.end(), [&member](const auto& each) {
                return each.name == member.name || each.jsonName == member.name;
            });
            if (field != type.fields.end()) {
                given[static_cast<std::size_t>(field - type.fields.begin())] = &member;
                continue;
            }
            const auto* before = was == nullptr ? nullptr : was->find(member.name);
            if (isNumber(member.name) && before != nullptr && same(*before, member))
                continue;
            if (isNumber(member.name)) {
                const PathScope inside(m_path, member.name);
                return m_path.fail(ValueWriterText::tr("%1 is not in the schema: leave it unchanged or remove it.")
                                       .arg(m_path.text()));
            }
            QStringList names;
            for (const auto& each : type.fields)
                names << QString::fromStdString(each.name);
            return m_path.unknownField(QString::fromStdString(type.name), member.name, names);
        }
        std::vector<const JsonValue*> chosen(static_cast<std::size_t>(type.oneofs), nullptr);
        for (std::size_t i = 0; i < type.fields.size(); ++i) {
            if (given[i] == nullptr || type.fields[i].oneof < 0 || given[i]->kind == Of::Null)
                continue;
            auto*& other = chosen[static_cast<std::size_t>(type.fields[i].oneof)];
            if (other != nullptr)
                return m_path.fail(
                    ValueWriterText::tr("Only one of %1 and %2 can be set.")
                        .arg(QString::fromStdString(other->name), QString::fromStdString(given[i]->name)));
            other = given[i];
        }
        return true;
    }

    bool fields(const ProtobufMessage& type, MessageParts source, const JsonValue* was, const JsonValue& now, How how,
                std::string& to, int depth) {
        if (now.kind != Of::Object)
            return m_path.refuse(
                ValueWriterText::tr("an object with the fields of %1").arg(QString::fromStdString(type.name)), now);
        if (was != nullptr && was->kind != Of::Object)
            was = nullptr;
        std::vector<Piece> pieces;
        std::vector<const JsonValue*> given(type.fields.size(), nullptr);
        if (!scan(type, source, pieces) || !assign(type, was, now, given))
            return false;
        if (was != nullptr && how == How::Whole) // fields that the schema does not have, taken out by the person
            for (auto& piece : pieces) {
                const auto name = std::to_string(piece.found.number);
                piece.dropped = piece.found.field < 0 && was->find(name) != nullptr && now.find(name) == nullptr;
            }
        std::map<int, std::string> added;
        for (int i = 0; i < static_cast<int>(type.fields.size()); ++i) {
            const auto& field = type.fields[static_cast<std::size_t>(i)];
            const auto* next = given[static_cast<std::size_t>(i)];
            const auto* old = was == nullptr ? nullptr : was->find(field.name);
            if (field.required && source.empty() && how == How::Whole && (next == nullptr || next->kind == Of::Null)) {
                const PathScope inside(m_path, field.name);
                return next == nullptr ? m_path.missing(expectedOf(m_types, field))
                                       : m_path.refuse(expectedOf(m_types, field), *next);
            }
            if (next == nullptr && (how != How::Whole || old == nullptr || old->isDefault))
                continue;
            if (next != nullptr && old != nullptr && same(*next, *old))
                continue;
            std::vector<Piece*> mine;
            for (auto& piece : pieces)
                if (piece.found.field == i)
                    mine.push_back(&piece);
            if (next == nullptr || (next->kind == Of::Null && !takesNull(field))) {
                for (auto* piece : mine)
                    piece->dropped = true;
                continue;
            }
            const PathScope inside(m_path, field.name);
            if (!(field.repeated ? repeated(field, mine, old, *next, added[field.number], depth)
                                 : single(field, mine, sourceOf(type, pieces, mine), old, *next, how == How::Entry,
                                          added[field.number], depth)))
                return false;
        }
        // Of a oneof the last one counts: when it goes, one before it must not take its place.
        std::vector<bool> left(static_cast<std::size_t>(type.oneofs), false);
        const auto oneofOf = [&type](const Piece& piece) {
            return piece.found.field < 0 ? -1 : type.fields[static_cast<std::size_t>(piece.found.field)].oneof;
        };
        for (const auto& piece : pieces)
            if (const int oneof = oneofOf(piece); oneof >= 0 && piece.dropped)
                left[static_cast<std::size_t>(oneof)] = true;
        for (auto& piece : pieces)
            if (const int oneof = oneofOf(piece); oneof >= 0 && left[static_cast<std::size_t>(oneof)])
                piece.dropped = true;
        // A new field goes behind the last one with a smaller number, as nearly all writers have them.
        for (const auto& [number, bytes] : added) {
            const auto before = std::find_if(pieces.rbegin(), pieces.rend(),
                                             [n = number](const Piece& piece) { return piece.found.number < n; });
            if (before != pieces.rend())
                before->after += bytes;
            else
                to += bytes;
        }
        for (const auto& piece : pieces) {
            to += piece.before;
            if (piece.instead)
                to += *piece.instead;
            else if (!piece.dropped)
                appendRange(to, m_bytes, piece.found.begin, piece.until);
            to += piece.after;
        }
        return true;
    }
    bool takesNull(const ProtobufField& field) const {
        return !field.repeated && field.message >= 0 &&
               m_types.messages[static_cast<std::size_t>(field.message)].name == "google.protobuf.Value";
    }

    bool single(const ProtobufField& field, const std::vector<Piece*>& mine, MessageParts source, const JsonValue* old,
                const JsonValue& now, bool alsoDefault, std::string& added, int depth) {
        std::string made;
        bool isDefault = false;
        if (!one(field, source, old, now, made, &isDefault, depth))
            return false;
        if (isDefault && !field.presence && !alsoDefault)
            for (auto* piece : mine)
                piece->dropped = true;
        else if (!mine.empty())
            mine.back()->instead = std::move(made); // of several the last one counts
        else
            added = std::move(made);
        // The last occurrence now holds the whole message, and readers would merge the others into it.
        for (std::size_t i = 0; field.message >= 0 && i + 1 < mine.size(); ++i)
            mine[i]->dropped = true;
        return true;
    }
    /// A field with its tag.
    bool one(const ProtobufField& field, MessageParts source, const JsonValue* old, const JsonValue& now,
             std::string& to, bool* isDefault, int depth) {
        if (field.message < 0) {
            std::string value;
            if (!writeProtobufScalar(m_types, field, now, value, m_path))
                return false;
            *isDefault = std::all_of(value.begin(), value.end(), [](char c) { return c == '\0'; });
            tag(to, field.number, wireOf(field.type));
            to += value;
            return true;
        }
        std::string inner;
        const bool there = !source.empty() && old != nullptr;
        if (!message(field.message, there ? source : MessageParts(), there ? old : nullptr, now, inner, depth + 1))
            return false;
        if (field.type == Type::Group) {
            tag(to, field.number, GroupBegin);
            to += inner;
            tag(to, field.number, GroupEnd);
        } else {
            tag(to, field.number, Sized);
            appendSized(to, inner);
        }
        return true;
    }
    bool repeated(const ProtobufField& field, const std::vector<Piece*>& mine, const JsonValue* old,
                  const JsonValue& now, std::string& added, int depth) {
        if (now.kind != (field.map ? Of::Object : Of::Array))
            return m_path.refuse(field.map ? ValueWriterText::tr("an object") : ValueWriterText::tr("a list"), now);
        static const std::vector<JsonValue> none;
        const auto& before = old == nullptr || old->kind != now.kind || old->isDefault ? none : old->children;
        const auto places = partners(before, now.children, field.map);
        const bool small = wireOf(field.type) != Sized && wireOf(field.type) != GroupBegin;
        const auto isPack = [](const Piece* piece) { return piece->found.wire == Sized; };
        const bool packs = small && std::any_of(mine.begin(), mine.end(), isPack);
        if (packs || (small && mine.empty() && field.packed)) {
            const bool copies = std::all_of(mine.begin(), mine.end(), isPack);
            std::string pack, made;
            for (std::size_t i = 0; i < now.children.size(); ++i) {
                const auto* was = places[i] < 0 ? nullptr : &before[static_cast<std::size_t>(places[i])];
                const PathScope inside(m_path, i);
                if (was != nullptr && copies && same(*was, now.children[i]))
                    appendRange(pack, m_bytes, was->begin, was->end);
                else if (!writeProtobufScalar(m_types, field, now.children[i], pack, m_path))
                    return false;
            }
            if (!pack.empty()) {
                tag(made, field.number, Sized);
                appendSized(made, pack);
            }
            for (auto* piece : mine)
                piece->dropped = true;
            (mine.empty() ? added : mine.front()->before) = made;
            return true;
        }
        const bool known = before.size() == mine.size(); // each value is a field of its own
        std::vector<bool> used(mine.size(), false);
        Piece* last = nullptr;
        std::string first;
        for (std::size_t i = 0; i < now.children.size(); ++i) {
            const auto place = known && places[i] >= 0 ? static_cast<std::size_t>(places[i]) : mine.size();
            Piece* piece = place < mine.size() ? mine[place] : nullptr;
            const auto* was = piece == nullptr ? nullptr : &before[place];
            if (piece != nullptr) {
                used[place] = true;
                last = piece;
                if (same(*was, now.children[i]))
                    continue;
            }
            std::string made;
            bool isDefault = false;
            if (field.map) {
                const PathScope inside(m_path, now.children[i].name);
                if (!entry(field, piece, was, now.children[i], made, depth))
                    return false;
            } else {
                const PathScope inside(m_path, i);
                if (!one(field, sourceOf(piece), was, now.children[i], made, &isDefault, depth))
                    return false;
            }
            if (piece != nullptr)
                piece->instead = std::move(made);
            else
                (last != nullptr ? last->after : first) += made;
        }
        for (std::size_t i = 0; i < mine.size(); ++i)
            mine[i]->dropped = !used[i];
        (mine.empty() ? added : mine.front()->before) += first;
        return true;
    }
    bool entry(const ProtobufField& field, const Piece* piece, const JsonValue* old, const JsonValue& now,
               std::string& to, int depth) {
        const auto& type = m_types.messages[static_cast<std::size_t>(field.message)];
        if (type.fields.size() < 2)
            return m_path.fail(ValueWriterText::tr("The message cannot be read."));
        JsonValue value = now;
        std::vector<JsonValue> members;
        if (piece == nullptr) {
            const auto key = type.fields[0].type;
            JsonValue name = key == Type::String ? JsonValue::string(now.name) : JsonValue::number(now.name);
            if (key == Type::Bool && (now.name == "true" || now.name == "false"))
                name = {.kind = Of::Bool, .truth = now.name == "true"};
            members.push_back(std::move(name).named("key"));
        }
        members.push_back(std::move(value).named("value"));
        JsonValue before;
        if (old != nullptr) {
            JsonValue copy = *old;
            before = JsonValue::object({std::move(copy).named("value")});
        }
        std::string inner;
        if (!fields(type, sourceOf(piece), old == nullptr ? nullptr : &before, JsonValue::object(std::move(members)),
                    How::Entry, inner, depth + 1))
            return false;
        tag(to, field.number, Sized);
        appendSized(to, inner);
        return true;
    }

    /// {"@type": "type.googleapis.com/shop.Refund", "value": {...}}
    bool any(const ProtobufMessage& type, MessageParts source, const JsonValue* was, const JsonValue& now,
             std::string& to, int depth) {
        const auto* url = now.find("@type");
        const auto* value = now.find("value");
        if (url == nullptr || url->kind != Of::Text)
            return m_path.refuse(ValueWriterText::tr("an object with @type and value"), now);
        for (const auto& member : now.children)
            if (member.name != "@type" && member.name != "value")
                return m_path.unknownField(QString::fromStdString(type.name), member.name,
                                           {QStringLiteral("@type"), QStringLiteral("value")});
        const auto* oldUrl = was == nullptr ? nullptr : was->find("@type");
        const auto* oldValue = was == nullptr ? nullptr : was->find("value");
        const bool sameType = oldUrl != nullptr && same(*oldUrl, *url);
        std::vector<Piece> pieces;
        if (!scan(type, source, pieces))
            return false;
        const Piece* content = nullptr;
        for (const auto& piece : pieces)
            content = piece.found.number == 2 && piece.found.wire == Sized ? &piece : content;
        const auto slash = url->text.rfind('/');
        const auto known = m_types.byName.find(slash == std::string::npos ? url->text : url->text.substr(slash + 1));
        std::vector<JsonValue> members;
        if (!sameType)
            members.push_back(JsonValue::string(url->text).named("type_url"));
        if (value != nullptr && !(sameType && oldValue != nullptr && same(*oldValue, *value))) {
            if (known == m_types.byName.end())
                return m_path.fail(ValueWriterText::tr("%1 cannot be changed: its schema is not known.")
                                       .arg(QString::fromStdString(url->text)));
            const bool there = sameType && content != nullptr;
            std::string inner, base64;
            const PathScope inside(m_path, "value");
            if (!message(known->second, sourceOf(there ? content : nullptr), there ? oldValue : nullptr, *value, inner,
                         depth + 1))
                return false;
            appendBase64(base64, inner);
            members.push_back(JsonValue::string(base64).named("value"));
        } else if (value == nullptr && content != nullptr) {
            members.push_back(JsonValue::string({}).named("value")); // taken out
        }
        return fields(type, source, nullptr, JsonValue::object(std::move(members)), How::Parts, to, depth);
    }

    const ProtobufTypes& m_types;
    const std::string_view m_bytes;
    WritePath& m_path;
    Budget m_budget;
};

} // namespace

bool writeProtobuf(const ProtobufSchema& schema, int type, std::string_view bytes, const JsonValue& was,
                   const JsonValue& now, std::string& to, WritePath& path) {
    const FoundField whole{.value = was.begin, .end = std::ssize(bytes)};
    return Writer(schema.all(), bytes, path)
        .message(type, MessageParts(&whole, was.begin < 0 ? 0 : 1), &was, now, to, 0);
}

bool writeProtobuf(const ProtobufSchema& schema, int type, const JsonValue& value, std::string& to, WritePath& path) {
    return Writer(schema.all(), {}, path).message(type, {}, nullptr, value, to, 0);
}

} // namespace models::serdes
