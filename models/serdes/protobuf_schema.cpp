#include "models/serdes/protobuf_schema.h"

#include "models/serdes/byte_reader.h"

#include <algorithm>

namespace models::serdes {
namespace {

/// A way to read what stands before a message: its type, and where it begins.
struct FramingCandidate {
    int type = -1;
    qsizetype begin = 0;
    bool unusual = false;
};

/// The types that the message indexes at `begin` may mean, the likeliest first, and where the indexes end. Writers
/// differ: zigzag or plain numbers, one zero for "the first", with or without the entries of maps.
std::vector<FramingCandidate> indexedTypes(const ProtobufTypes& types, std::string_view bytes, qsizetype begin) {
    std::vector<FramingCandidate> ways;
    for (const bool zigzag : {true, false}) {
        ByteReader in(bytes, begin, static_cast<qsizetype>(bytes.size()));
        const auto next = [&]() -> std::int64_t {
            return zigzag ? in.zigzag() : static_cast<std::int64_t>(in.varint());
        };
        const auto count = next();
        if (in.failed() || count < 0 || count > 100)
            continue;
        std::vector<int> path;
        path.reserve(static_cast<std::size_t>(count));
        for (std::int64_t i = 0; i < count; ++i)
            path.push_back(static_cast<int>(std::clamp<std::int64_t>(next(), -1, INT32_MAX)));
        if (in.failed())
            continue;
        if (count == 0)
            path = {0};
        for (const auto* known : {&types.byIndexes, &types.byAllIndexes})
            if (const auto it = known->find(path); it != known->end())
                ways.push_back({it->second, in.at(), !zigzag || known != &types.byIndexes});
    }
    return ways;
}

/// Apicurio's serializer can write a Ref before the message: a length, and then a message with the type's name in field
/// 1. Returns the name and moves `begin` past the Ref, or returns nothing.
std::string_view readTypeRef(std::string_view bytes, qsizetype& begin) {
    constexpr std::uint64_t kNameTag = 0x0A;
    ByteReader in(bytes, begin, static_cast<qsizetype>(bytes.size()));
    const auto size = in.varint();
    const auto content = in.at();
    if (size == 0 || in.varint() != kNameTag)
        return {};
    const auto name = in.take(in.varint());
    const auto isNameCharacter = [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' || c == '.';
    };
    if (in.failed() || name.empty() || static_cast<std::uint64_t>(in.at() - content) != size ||
        !std::ranges::all_of(name, isNameCharacter))
        return {};
    begin = in.at();
    return name;
}

/// The types that a full or a short name may mean. A top-level message comes before nested ones of the same name.
std::vector<int> namedTypes(const ProtobufTypes& types, std::string_view name) {
    const auto fullName = [&types](int type) -> std::string_view {
        return types.messages[static_cast<std::size_t>(type)].name;
    };
    std::vector<int> found;
    if (const auto it = types.byName.find(name); it != types.byName.end())
        found.push_back(it->second);
    for (const int type : types.sorted)
        if (const auto full = fullName(type);
            full.size() > name.size() && full.ends_with(name) && full[full.size() - name.size() - 1] == '.')
            found.push_back(type);
    std::ranges::stable_sort(found, {}, [&](int type) { return std::ranges::count(fullName(type), '.'); });
    return found;
}

/// The ways to read a message, the likeliest first. There are none if it names a type that the schema lacks.
std::vector<FramingCandidate> framingCandidates(const ProtobufTypes& types, const Payload& payload) {
    std::vector<FramingCandidate> ways;
    const auto add = [&ways](int type, qsizetype begin, bool unusual = false) {
        if (type >= 0 && std::none_of(ways.begin(), ways.end(), [&](const FramingCandidate& way) {
                return way.type == type && way.begin == begin;
            }))
            ways.push_back({type, begin, unusual});
    };
    const bool before = payload.where == Payload::Indexes::Before, header = payload.where == Payload::Indexes::Header;
    qsizetype afterRef = payload.begin;
    const auto ref = before || !payload.type.empty() ? readTypeRef(payload.bytes, afterRef) : std::string_view();
    if (const auto name = ref.empty() ? payload.type : ref; !name.empty()) {
        auto named = namedTypes(types, name);
        if (named.empty() && (types.isFirstChosen || types.sorted.size() == 1))
            named = {types.first};
        // Message indexes may follow, which tell types of the same short name apart.
        for (const auto& way : indexedTypes(types, payload.bytes, afterRef))
            if (std::ranges::count(named, way.type) > 0 && !way.unusual)
                add(way.type, way.begin);
        for (const int type : named)
            add(type, afterRef);
        return ways;
    }
    if (before) {
        for (const auto& way : indexedTypes(types, payload.bytes, payload.begin))
            add(way.type, way.begin, way.unusual);
    } else if (header && !payload.indexes.empty()) {
        for (const auto& way : indexedTypes(types, payload.indexes, 0))
            add(way.type, payload.begin, way.unusual);
    } else if (payload.where == Payload::Indexes::Sorted) {
        ByteReader in(payload.bytes, payload.begin, static_cast<qsizetype>(payload.bytes.size()));
        if (const auto number = in.varint(); !in.failed() && number < types.sorted.size())
            add(types.sorted[static_cast<std::size_t>(number)], in.at());
    }
    add(types.first, payload.begin, before);
    return ways;
}

} // namespace

int ProtobufMessage::fieldOf(int number) const {
    const auto it = std::lower_bound(byNumber.begin(), byNumber.end(), std::pair(number, -1));
    return it != byNumber.end() && it->first == number ? it->second : -1;
}

Fault ProtobufSchema::walk(const Payload& payload, Sink& sink) const {
    int type = -1;
    return find(payload, sink, &type);
}

Fault ProtobufSchema::find(const Payload& payload, Sink& sink, int* type, bool* unusual) const {
    const auto ways = framingCandidates(m_types, payload);
    if (ways.empty())
        return {Fault::Kind::Unknown, payload.begin};
    Fault first;
    const FramingCandidate* unknownFields = nullptr;
    const auto read = [&](const FramingCandidate& way, int* strangeFields) {
        if (unusual != nullptr)
            *unusual = way.unusual;
        return walkProtobuf(m_types, way.type, payload.bytes, way.begin, sink, strangeFields);
    };
    bool told = false;
    for (const auto& way : ways) {
        if (std::exchange(told, true))
            sink.restart();
        int strangeFields = 0;
        *type = way.type;
        const Fault fault = read(way, &strangeFields);
        if (!fault && strangeFields == 0)
            return {};
        if (!fault && unknownFields == nullptr)
            unknownFields = &way;
        if (fault && !first)
            first = fault;
    }
    // A field that the schema lacks is no proof against it: the schema may be older than the message.
    if (unknownFields == nullptr)
        return first;
    *type = unknownFields->type;
    if (ways.size() > 1) {
        sink.restart();
        int ignored = 0;
        (void)read(*unknownFields, &ignored);
    }
    return {};
}

QStringList ProtobufSchema::types() const {
    QStringList names;
    for (const int type : m_types.sorted)
        names.append(QString::fromStdString(m_types.messages[static_cast<std::size_t>(type)].name));
    return names;
}

} // namespace models::serdes
