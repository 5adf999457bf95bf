// Avro's own rules: what a schema may say, how Avro writes it down again, and which reader can read which writer's data
// (Schema Resolution in Avro's specification). models/serdes reads the same language for another purpose: it takes
// whatever a registry once took, and needs neither defaults nor aliases.
#include "app/registry/avro_normal_form.h"
#include "app/registry/schema_language.h"

#include <algorithm>
#include <fmt/format.h>
#include <limits>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>

namespace app::registry {

using broker::ErrorCode;
using broker::fail;
using Json = nlohmann::ordered_json;

namespace {

constexpr int kNestingMax = 200;
constexpr std::size_t kTypesMax = 200'000;
constexpr int kDepthMax = 2000;    ///< of types that refer to each other
constexpr int kBracketsMax = 2000; ///< within each other

enum class Kind { Null, Boolean, Int, Long, Float, Double, Bytes, String, Record, Enum, Array, Map, Union, Fixed };
constexpr std::pair<std::string_view, Kind> kNames[] = {
    {"null", Kind::Null},     {"boolean", Kind::Boolean}, {"int", Kind::Int},     {"long", Kind::Long},
    {"float", Kind::Float},   {"double", Kind::Double},   {"bytes", Kind::Bytes}, {"string", Kind::String},
    {"record", Kind::Record}, {"enum", Kind::Enum},       {"array", Kind::Array}, {"map", Kind::Map},
    {"union", Kind::Union},   {"fixed", Kind::Fixed}};

std::string_view nameOf(Kind kind) {
    return kNames[static_cast<std::size_t>(kind)].first;
}
std::optional<Kind> primitive(std::string_view name) {
    for (const auto& [known, kind] : kNames)
        if (known == name && kind <= Kind::String)
            return kind;
    return {};
}

struct Field {
    std::string name;
    std::vector<std::string> aliases;
    int type = -1;
    bool hasDefault = false;
};

struct Type {
    Kind kind = Kind::Null;
    std::string space, name;          ///< of Record, Enum and Fixed
    std::vector<std::string> aliases; ///< full names
    std::vector<Field> fields;
    std::vector<std::string> symbols;
    bool hasDefault = false; ///< of an enum: what an unknown symbol becomes
    std::int64_t size = 0;
    int items = -1;
    std::vector<int> branches;
    [[nodiscard]] std::string fullName() const { return space.empty() ? name : space + '.' + name; }
    [[nodiscard]] std::string words() const { return name.empty() ? std::string(nameOf(kind)) : fullName(); }
};

bool isNamed(Kind kind) {
    return kind == Kind::Record || kind == Kind::Enum || kind == Kind::Fixed;
}

bool isName(std::string_view name) {
    const auto letter = [](unsigned char c) { return std::isalpha(c) != 0 || c == '_' || c >= 0x80; };
    return !name.empty() && letter(static_cast<unsigned char>(name.front())) &&
           std::ranges::all_of(name, [&](unsigned char c) { return letter(c) || std::isdigit(c) != 0; });
}

std::string attribute(const Json& object, const char* key) {
    const auto found = object.find(key);
    return found != object.end() && found->is_string() ? found->get<std::string>() : std::string();
}

class Parser {
public:
    explicit Parser(bool checkDefaults)
        : m_checkDefaults(checkDefaults) {}

    std::vector<Type> types;
    std::string problem;

    /// -1: see problem. `written`: the type as Avro writes it.
    int parse(const std::string& text, Json& written) {
        Json value = Json::parse(text, nullptr, false);
        if (value.is_discarded()) {
            if (!primitive(text))
                return refuse("it is not JSON");
            value = text; // some keep `string` without its quotes
        }
        return type(value, {}, 0, written);
    }

private:
    int refuse(std::string why) {
        if (problem.empty())
            problem = std::move(why);
        return -1;
    }
    int add(Type made) {
        if (types.size() >= kTypesMax)
            return refuse("it has too many types");
        types.push_back(std::move(made));
        return static_cast<int>(types.size()) - 1;
    }
    Type& at(int index) { return types[static_cast<std::size_t>(index)]; }

    int named(const std::string& name, const std::string& space, Json& written) {
        if (const auto kind = primitive(name)) {
            written = name;
            Type made;
            made.kind = *kind;
            return add(std::move(made));
        }
        auto found =
            name.find('.') == std::string::npos && !space.empty() ? m_names.find(space + '.' + name) : m_names.end();
        if (found == m_names.end())
            found = m_names.find(name);
        if (found == m_names.end())
            return refuse(fmt::format("\"{}\" is not a defined name", name));
        const Type& known = at(found->second);
        written = known.space == space ? known.name : known.fullName();
        return found->second;
    }

    int type(const Json& value, const std::string& space, int depth, Json& written) {
        if (depth > kNestingMax)
            return refuse(fmt::format("its types are nested more than {} levels deep", kNestingMax));
        if (value.is_string())
            return named(value.get<std::string>(), space, written);
        if (value.is_array())
            return unionOf(value, space, depth, written);
        if (!value.is_object() || !value.contains("type"))
            return refuse(fmt::format("not a type: {}",
                                      value.dump(-1, ' ', false, Json::error_handler_t::replace).substr(0, 200)));
        const auto& inner = value.at("type");
        if (!inner.is_string())
            return type(inner, space, depth + 1, written); // {"type": {"type": ...}}
        const std::string name = inner.get<std::string>();
        if (name == "record" || name == "error")
            return record(value, space, depth, written);
        if (name == "enum")
            return enumeration(value, space, written);
        if (name == "fixed")
            return fixed(value, space, written);
        if (name == "array" || name == "map") {
            const char* key = name == "array" ? "items" : "values";
            if (!value.contains(key))
                return refuse(fmt::format("the {} has no {}", name, key));
            Type made;
            made.kind = name == "array" ? Kind::Array : Kind::Map;
            written = {{"type", name}, {key, nullptr}};
            made.items = type(value.at(key), space, depth + 1, written[key]);
            if (made.items < 0)
                return -1;
            copyRest(value, {"type", key}, written);
            return add(std::move(made));
        }
        const int made = named(name, space, written);
        if (made >= 0 && primitive(name)) {
            Json whole{{"type", name}};
            copyRest(value, {"type"}, whole);
            if (whole.size() > 1)
                written = std::move(whole);
        }
        return made;
    }

    int unionOf(const Json& array, const std::string& space, int depth, Json& written) {
        Type made;
        made.kind = Kind::Union;
        written = Json::array();
        std::set<std::string> seen;
        for (const auto& each : array) {
            written.push_back(nullptr);
            const int branch = type(each, space, depth + 1, written.back());
            if (branch < 0)
                return -1;
            if (at(branch).kind == Kind::Union)
                return refuse("a union cannot directly contain another union");
            if (!seen.insert(at(branch).words()).second)
                return refuse(fmt::format("a union contains {} twice", at(branch).words()));
            made.branches.push_back(branch);
        }
        return add(std::move(made));
    }

    /// Makes the name known, within its own type, too. -1: it cannot be.
    int introduce(const Json& object, const std::string& space, Kind kind, const char* word, Json& written) {
        std::string name = attribute(object, "name");
        std::string inside = space;
        if (const auto dot = name.rfind('.'); dot != std::string::npos) {
            inside = name.substr(0, dot);
            name = name.substr(dot + 1);
        } else if (object.contains("namespace") && object.at("namespace").is_string()) {
            inside = attribute(object, "namespace");
        }
        if (name.empty())
            return refuse(fmt::format("{} {} has no name", kind == Kind::Enum ? "an" : "a", word));
        if (!isName(name))
            return refuse(fmt::format("'{}' is not a valid name: use letters, digits and '_'", name));
        if (primitive(name))
            return refuse(fmt::format("the type name {} is reserved", name));
        Type made;
        made.kind = kind;
        made.name = name;
        made.space = inside;
        written = {{"type", word}, {"name", name}};
        if (inside != space)
            written["namespace"] = inside;
        if (const std::string doc = attribute(object, "doc"); !doc.empty())
            written["doc"] = doc;
        if (object.contains("aliases")) {
            if (!object.at("aliases").is_array())
                return refuse(fmt::format("the aliases of {} are not an array", name));
            for (const auto& alias : object.at("aliases"))
                if (alias.is_string()) {
                    const std::string other = alias.get<std::string>();
                    made.aliases.push_back(other.find('.') != std::string::npos || inside.empty()
                                               ? other
                                               : std::string(inside).append(".").append(other));
                }
        }
        const std::string full = made.fullName();
        const int index = add(std::move(made));
        if (index >= 0 && !m_names.emplace(full, index).second)
            return refuse(fmt::format("{} is defined twice", full));
        return index;
    }

    int record(const Json& object, const std::string& space, int depth, Json& written) {
        const int index =
            introduce(object, space, Kind::Record, attribute(object, "type") == "error" ? "error" : "record", written);
        if (index < 0)
            return -1;
        const std::string name = at(index).fullName();
        const std::string inside = at(index).space;
        if (!object.contains("fields") || !object.at("fields").is_array())
            return refuse(fmt::format("the record {} has no fields", name));
        std::vector<Field> fields;
        std::set<std::string> seen;
        Json all = Json::array();
        for (const auto& each : object.at("fields")) {
            Field field;
            if (each.is_object())
                field.name = attribute(each, "name");
            if (!isName(field.name))
                return refuse(fmt::format("a field of {} has {}", name,
                                          field.name.empty() ? "no name" : "the invalid name '" + field.name + "'"));
            if (!seen.insert(field.name).second)
                return refuse(fmt::format("the field {} of {} is defined twice", field.name, name));
            if (!each.contains("type"))
                return refuse(fmt::format("the field {} of {} has no type", field.name, name));
            Json own{{"name", field.name}, {"type", nullptr}};
            field.type = type(each.at("type"), inside, depth + 1, own["type"]);
            if (field.type < 0)
                return -1;
            if (const std::string doc = attribute(each, "doc"); !doc.empty())
                own["doc"] = doc;
            if (const auto preset = each.find("default"); preset != each.end()) {
                field.hasDefault = true;
                m_fits.clear();
                if (m_checkDefaults && !fits(field.type, *preset, 0))
                    return refuse(
                        fmt::format("the default {} of the field {} is not a valid {}",
                                    preset->dump(-1, ' ', false, Json::error_handler_t::replace).substr(0, 200),
                                    field.name, at(field.type).words()));
                own["default"] = *preset;
            }
            if (const std::string order = attribute(each, "order"); !order.empty() && order != "ascending")
                own["order"] = order;
            if (const auto aliases = each.find("aliases"); aliases != each.end() && aliases->is_array()) {
                for (const auto& alias : *aliases)
                    if (alias.is_string())
                        field.aliases.push_back(alias.get<std::string>());
                own["aliases"] = *aliases;
            }
            copyRest(each, {"name", "type", "doc", "default", "order", "aliases"}, own);
            all.push_back(std::move(own));
            fields.push_back(std::move(field));
        }
        at(index).fields = std::move(fields);
        written["fields"] = std::move(all);
        finish(object, {"type", "name", "namespace", "doc", "fields", "aliases"}, written);
        return index;
    }

    int enumeration(const Json& object, const std::string& space, Json& written) {
        const int index = introduce(object, space, Kind::Enum, "enum", written);
        if (index < 0)
            return -1;
        Type& made = at(index);
        if (!object.contains("symbols") || !object.at("symbols").is_array())
            return refuse(fmt::format("the enum {} has no symbols", made.fullName()));
        for (const auto& symbol : object.at("symbols")) {
            if (!symbol.is_string() || !isName(symbol.get<std::string>()))
                return refuse(fmt::format("{} is not a valid symbol for the enum {}",
                                          symbol.dump(-1, ' ', false, Json::error_handler_t::replace),
                                          made.fullName()));
            if (std::ranges::find(made.symbols, symbol.get<std::string>()) != made.symbols.end())
                return refuse(fmt::format("the enum {} contains {} twice", made.fullName(), symbol.get<std::string>()));
            made.symbols.push_back(symbol.get<std::string>());
        }
        written["symbols"] = object.at("symbols");
        if (const std::string preset = attribute(object, "default"); !preset.empty()) {
            if (std::ranges::find(made.symbols, preset) == made.symbols.end())
                return refuse(fmt::format("the default {} is not a symbol of the enum {}", preset, made.fullName()));
            made.hasDefault = true;
            written["default"] = preset;
        }
        finish(object, {"type", "name", "namespace", "doc", "symbols", "default", "aliases"}, written);
        return index;
    }

    int fixed(const Json& object, const std::string& space, Json& written) {
        const int index = introduce(object, space, Kind::Fixed, "fixed", written);
        if (index < 0)
            return -1;
        const auto size = object.find("size");
        if (size == object.end() || !size->is_number_integer() || size->get<std::int64_t>() < 0)
            return refuse(fmt::format("the fixed {} has no size", at(index).fullName()));
        at(index).size = size->get<std::int64_t>();
        written["size"] = *size;
        finish(object, {"type", "name", "namespace", "doc", "size", "aliases"}, written);
        return index;
    }

    static void copyRest(const Json& from, std::initializer_list<std::string_view> known, Json& to) {
        for (const auto& [key, value] : from.items())
            if (std::ranges::find(known, key) == known.end())
                to[key] = value;
    }
    static void finish(const Json& from, std::initializer_list<std::string_view> known, Json& to) {
        copyRest(from, known, to);
        if (const auto aliases = from.find("aliases"); aliases != from.end() && !aliases->empty())
            to["aliases"] = *aliases;
    }

    /// Is it a default of that type? Of a union any branch will do, as in Avro 1.12; before it was the first.
    bool fits(int index, const Json& value, int depth) {
        if (depth > kNestingMax)
            return false;
        const auto [known, isNew] = m_fits.try_emplace({index, &value}, false);
        if (isNew)
            known->second = fitsKind(at(index), value, depth);
        return known->second;
    }
    bool fitsKind(const Type& made, const Json& value, int depth) {
        const auto all = [&](int items) {
            return std::ranges::all_of(value, [&](const Json& each) { return fits(items, each, depth + 1); });
        };
        switch (made.kind) {
        case Kind::Null:
            return value.is_null();
        case Kind::Boolean:
            return value.is_boolean();
        case Kind::Int:
            return value.is_number_integer() && value.get<std::int64_t>() >= std::numeric_limits<std::int32_t>::min() &&
                   value.get<std::int64_t>() <= std::numeric_limits<std::int32_t>::max();
        case Kind::Long:
            return value.is_number_integer();
        case Kind::Float:
        case Kind::Double:
            return value.is_number() || value == "NaN" || value == "Infinity" || value == "-Infinity";
        case Kind::Bytes:
        case Kind::String:
        case Kind::Enum:
        case Kind::Fixed:
            return value.is_string();
        case Kind::Array:
            return value.is_array() && all(made.items);
        case Kind::Map:
            return value.is_object() && all(made.items);
        case Kind::Union:
            return std::ranges::any_of(made.branches, [&](int branch) { return fits(branch, value, depth + 1); });
        case Kind::Record:
            return value.is_object() && std::ranges::all_of(made.fields, [&](const Field& field) {
                       const auto found = value.find(field.name);
                       return found == value.end() ? field.hasDefault : fits(field.type, *found, depth + 1);
                   });
        }
        return false;
    }

    std::map<std::string, int> m_names; ///< by full name
    /// The answers of fits() for one default. Without them, nested unions would take exponential time.
    std::map<std::pair<int, const Json*>, bool> m_fits;
    bool m_checkDefaults;
};

class AvroSchema : public Schema {
public:
    AvroSchema(std::vector<Type> types, int root, const Json& written, std::vector<std::string> references)
        : m_types(std::move(types))
        , m_root(root)
        , m_references(std::move(references)) {
        m_text = written.dump(-1, ' ', false, Json::error_handler_t::replace);
        m_identity = m_text;
    }
    [[nodiscard]] std::vector<std::string> cannotRead(const Schema& writer) const override;
    [[nodiscard]] std::string normalized() const override { return avroNormalForm(m_text, m_references); }

    const std::vector<Type> m_types;
    const int m_root;
    const std::vector<std::string> m_references; ///< as Avro writes them
};

/// Can a reader read what a writer wrote? Types within themselves are taken to fit while they are looked at.
class Resolution {
public:
    Resolution(const AvroSchema& reader, const AvroSchema& writer)
        : m_reader(reader.m_types)
        , m_writer(writer.m_types) {}

    /// `reasons`: null where only the answer counts, as in a union of which one branch has to fit.
    bool reads(int r, int w, const std::string& path, std::vector<std::string>* reasons) {
        const auto [known, fresh] = m_known.try_emplace({r, w}, true);
        if (!fresh) {
            if (!known->second)
                told(reasons, path, fmt::format("{} cannot read {}", words(m_reader, r), words(m_writer, w)));
            return known->second;
        }
        if (++m_depth > kDepthMax)
            return told(reasons, path, "the types refer to each other too deeply");
        const bool fits = compare(r, w, path, reasons);
        --m_depth;
        m_known[{r, w}] = fits;
        return fits;
    }

private:
    static const Type& at(const std::vector<Type>& types, int index) { return types[static_cast<std::size_t>(index)]; }
    static std::string words(const std::vector<Type>& types, int index) { return at(types, index).words(); }
    static bool told(std::vector<std::string>* reasons, const std::string& path, const std::string& why) {
        if (reasons != nullptr && reasons->size() < kReasonsMax)
            reasons->push_back((path.empty() ? std::string() : path + ": ") + why);
        return false;
    }

    bool compare(int r, int w, const std::string& path, std::vector<std::string>* reasons) {
        const Type& reader = at(m_reader, r);
        const Type& writer = at(m_writer, w);
        if (writer.kind == Kind::Union) { // whatever it wrote has to be read
            bool all = true;
            for (const int branch : writer.branches)
                all = reads(r, branch, path, reasons) && all;
            return all;
        }
        if (reader.kind == Kind::Union) {
            if (std::ranges::any_of(reader.branches, [&](int branch) { return reads(branch, w, path, nullptr); }))
                return true;
            std::string branches;
            for (const int branch : reader.branches)
                branches += (branches.empty() ? "" : ", ") + words(m_reader, branch);
            return told(reasons, path, fmt::format("no type of the union [{}] can read {}", branches, writer.words()));
        }
        if (reader.kind != writer.kind) {
            const bool promoted =
                (reader.kind == Kind::Long && writer.kind == Kind::Int) ||
                (reader.kind == Kind::Float && (writer.kind == Kind::Int || writer.kind == Kind::Long)) ||
                (reader.kind == Kind::Double && writer.kind >= Kind::Int && writer.kind <= Kind::Float) ||
                (reader.kind == Kind::Bytes && writer.kind == Kind::String) ||
                (reader.kind == Kind::String && writer.kind == Kind::Bytes);
            return promoted || told(reasons, path, fmt::format("{} cannot read {}", reader.words(), writer.words()));
        }
        if (isNamed(reader.kind) && reader.name != writer.name &&
            std::ranges::find(reader.aliases, writer.fullName()) == reader.aliases.end())
            return told(reasons, path,
                        fmt::format("the name {} does not match {}, and neither does any alias", reader.fullName(),
                                    writer.fullName()));
        switch (reader.kind) {
        case Kind::Array:
        case Kind::Map:
            return reads(reader.items, writer.items, path + (reader.kind == Kind::Array ? "[]" : "{}"), reasons);
        case Kind::Fixed:
            return reader.size == writer.size ||
                   told(reasons, path,
                        fmt::format("{} has {} bytes, not {}", reader.fullName(), reader.size, writer.size));
        case Kind::Enum:
            return enums(reader, writer, path, reasons);
        case Kind::Record:
            return records(reader, writer, path, reasons);
        default:
            return true;
        }
    }

    static bool enums(const Type& reader, const Type& writer, const std::string& path,
                      std::vector<std::string>* reasons) {
        if (reader.hasDefault)
            return true;
        std::string missing;
        for (const auto& symbol : writer.symbols)
            if (std::ranges::find(reader.symbols, symbol) == reader.symbols.end())
                missing += (missing.empty() ? "" : ", ") + symbol;
        return missing.empty() ||
               told(reasons, path, fmt::format("the enum {} lacks {} and has no default", reader.fullName(), missing));
    }

    bool records(const Type& reader, const Type& writer, const std::string& path, std::vector<std::string>* reasons) {
        bool all = true;
        for (const auto& field : reader.fields) {
            auto source = std::ranges::find(writer.fields, field.name, &Field::name);
            for (const auto& alias : field.aliases)
                if (source == writer.fields.end())
                    source = std::ranges::find(writer.fields, alias, &Field::name);
            const std::string place = path.empty() ? field.name : path + '.' + field.name;
            if (source != writer.fields.end())
                all = reads(field.type, source->type, place, reasons) && all;
            else if (!field.hasDefault)
                all = told(reasons, place,
                           fmt::format("the field is missing from {} and has no default", writer.fullName()));
        }
        return all;
    }

    const std::vector<Type>& m_reader;
    const std::vector<Type>& m_writer;
    std::map<std::pair<int, int>, bool> m_known;
    int m_depth = 0;
};

std::vector<std::string> AvroSchema::cannotRead(const Schema& writer) const {
    const auto* other = dynamic_cast<const AvroSchema*>(&writer);
    if (other == nullptr)
        return {"the earlier schema is not Avro"};
    std::vector<std::string> reasons;
    if (!Resolution(*this, *other).reads(m_root, other->m_root, {}, &reasons) && reasons.empty())
        reasons.emplace_back("the types do not match");
    return reasons;
}

} // namespace

broker::Result<SchemaPointer> parseAvro(const std::string& text, const std::vector<NamedText>& references, bool isNew) {
    Parser parser(isNew);
    // One may need another that stands after it: what cannot be read is tried again once the others are known.
    std::vector<std::string> resolved;
    std::vector<const NamedText*> waiting;
    waiting.reserve(references.size());
    for (const auto& reference : references)
        waiting.push_back(&reference);
    for (std::size_t before = waiting.size() + 1; !waiting.empty() && waiting.size() != before;) {
        before = waiting.size();
        std::erase_if(waiting, [&](const NamedText* reference) {
            Parser attempt = parser;
            Json rewritten;
            if (attempt.parse(reference->text, rewritten) < 0)
                return false;
            resolved.push_back(rewritten.dump(-1, ' ', false, Json::error_handler_t::replace));
            std::swap(parser, attempt);
            return true;
        });
    }
    Json written;
    const int root = parser.parse(text, written);
    if (root < 0)
        return fail(ErrorCode::InvalidArgument, parser.problem);
    return std::make_shared<AvroSchema>(std::move(parser.types), root, written, std::move(resolved));
}

bool isTooDeep(std::string_view json) {
    // `all` counts those in texts, too: a request has its schema in one. They must not make up for others.
    int depth = 0, all = 0;
    bool inText = false;
    for (std::size_t i = 0; i < json.size(); ++i) {
        const char c = json[i];
        if (c == '"')
            inText = !inText;
        else if (c == '\\' && inText)
            ++i;
        const int step = c == '{' || c == '[' ? 1 : c == '}' || c == ']' ? -1 : 0;
        all += step;
        depth += inText ? 0 : step;
        if (std::max(depth, all) > kBracketsMax)
            return true;
    }
    return false;
}

broker::Result<SchemaPointer> parseSchema(const std::string& type, const std::string& text,
                                          const std::vector<NamedText>& references, bool isNew) {
    if (type != "PROTOBUF" && isTooDeep(text))
        return fail(ErrorCode::InvalidArgument, "its values are nested too deeply");
    if (type == "AVRO")
        return parseAvro(text, references, isNew);
    if (type == "PROTOBUF")
        return parseProtobuf(text, references);
    if (type == "JSON")
        return parseJson(text, references);
    return fail(ErrorCode::InvalidArgument,
                fmt::format("Invalid schema type {}: it must be AVRO, PROTOBUF or JSON", type));
}

} // namespace app::registry
