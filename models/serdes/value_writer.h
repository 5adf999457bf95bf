#pragma once
// Inside models/serdes: writes a new value, or an edited one over the one that was decoded. What did not change is
// copied from the message, so unknown fields, their order and numbers that are longer than necessary are kept.

#include "models/serdes/json_value.h"

#include <QCoreApplication>

namespace models::serdes {

class AvroSchema;
class ProtobufSchema;

class PathScope;

/// Where a writer is, and why it stopped. One for each message.
class WritePath {
    Q_DECLARE_TR_FUNCTIONS(ValueWriter)
public:
    /// The first one counts; translated, with the field's name. Empty = all was written.
    [[nodiscard]] const QString& problem() const { return m_fault.text; }
    [[nodiscard]] const ValueFault& fault() const { return m_fault; }
    bool fail(const QString& why, ValueFault::Kind kind = ValueFault::Kind::Wrong);
    /// "lines[2].count must be a whole number, not "abc"."
    bool refuse(const QString& wanted, const JsonValue& found);
    bool missing(const QString& wanted);
    bool unknownField(const QString& type, std::string_view name, const QStringList& known);
    /// "lines[2].count"
    [[nodiscard]] QString text() const;
    void forget() { m_fault = {}; } ///< it was an attempt

private:
    friend class PathScope;
    const PathScope* m_innermost = nullptr;
    ValueFault m_fault;
};

/// Marks the member or element that a writer is in. It copies nothing, so `field` must outlive it.
class PathScope {
public:
    PathScope(WritePath& path, std::string_view field)
        : m_path(path)
        , m_outer(std::exchange(path.m_innermost, this))
        , m_field(field) {}
    PathScope(WritePath& path, std::size_t element)
        : m_path(path)
        , m_outer(std::exchange(path.m_innermost, this))
        , m_element(element) {}
    ~PathScope() { m_path.m_innermost = m_outer; }
    PathScope(const PathScope&) = delete;
    PathScope& operator=(const PathScope&) = delete;

private:
    friend class WritePath;
    static constexpr std::size_t kNoElement = SIZE_MAX;
    WritePath& m_path;
    const PathScope* const m_outer;
    const std::string_view m_field;
    const std::size_t m_element = kNoElement;
};

/// For each value of `now` the one of `before` that it was, -1 = it is new. Members by their names, each once; elements
/// as they stand after those that are the same at both ends.
std::vector<int> partners(const std::vector<JsonValue>& before, const std::vector<JsonValue>& now, bool byName);

inline void appendRange(std::string& to, std::string_view bytes, qsizetype begin, qsizetype end) {
    to.append(bytes, static_cast<std::size_t>(begin), static_cast<std::size_t>(end - begin));
}
inline void appendVarint(std::string& to, std::uint64_t value) {
    for (; value >= 0x80; value >>= 7)
        to += static_cast<char>(value | 0x80);
    to += static_cast<char>(value);
}
inline void appendZigzag(std::string& to, std::int64_t value) {
    appendVarint(to, static_cast<std::uint64_t>(value) << 1 ^ static_cast<std::uint64_t>(value >> 63));
}
template <class T>
void appendBig(std::string& to, T value) {
    for (int shift = 8 * (static_cast<int>(sizeof(T)) - 1); shift >= 0; shift -= 8)
        to += static_cast<char>(static_cast<std::uint64_t>(value) >> shift);
}
template <class T>
void appendLittle(std::string& to, T value) {
    to.append(reinterpret_cast<const char*>(&value), sizeof value);
}

/// `was` is what the message said, with its places in `bytes`; all of `now` is appended. False: see the path.
bool writeAvro(const AvroSchema& schema, std::string_view bytes, const JsonValue& was, const JsonValue& now,
               std::string& to, WritePath& path);
/// `type`: a message of the schema, as ProtobufSchema::find said.
bool writeProtobuf(const ProtobufSchema& schema, int type, std::string_view bytes, const JsonValue& was,
                   const JsonValue& now, std::string& to, WritePath& path);
/// The same for a new message.
bool writeAvro(const AvroSchema& schema, const JsonValue& value, std::string& to, WritePath& path);
bool writeProtobuf(const ProtobufSchema& schema, int type, const JsonValue& value, std::string& to, WritePath& path);
bool writeMessagePack(std::string_view bytes, const JsonValue& was, const JsonValue& now, std::string& to,
                      WritePath& path);
bool writeCbor(std::string_view bytes, const JsonValue& was, const JsonValue& now, std::string& to, WritePath& path);
bool writeJson(std::string_view bytes, const JsonValue& was, const JsonValue& now, std::string& to, WritePath& path);

} // namespace models::serdes
