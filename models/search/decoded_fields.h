#pragma once
// Fields of keys and values that are not JSON, for conditions: the decoder passes over all that the condition does not
// ask for, and nothing is built for a message. Of one thread.

#include "models/search/program.h"
#include "models/serdes/decoder.h"
#include "models/serdes/json_text.h"
#include "models/serdes/wrapped_fields.h"
#include "models/wire/record_cursor.h"

#include <deque>
#include <memory>

namespace models::search {

/// How a search reads what is not JSON. Shared by its workers; without them only JSON has fields.
struct Decoders {
    std::shared_ptr<const serdes::Decoder> key, value;
    std::shared_ptr<serdes::Unread> unread; ///< what the condition could not be asked of
    explicit operator bool() const { return key != nullptr && value != nullptr && unread != nullptr; }
};

/// Collects what a path leads to. The same rules as for JSON: what is not there is Missing, once for each element of
/// `[*]`.
class FieldFinder : public serdes::Sink {
public:
    /// `message`: bytes that stay where they are for as long as the values are used;
    /// `raw`: groups are wanted as their JSON.
    void begin(std::string_view message, const std::vector<PathStep>& path, bool raw);
    [[nodiscard]] const std::vector<Scalar>& values() const { return m_values; }
    /// Why a wrapped field or a Protobuf Any on the path could not be opened.
    [[nodiscard]] const QString& problem() const { return m_problem.isEmpty() ? m_opener.problem() : m_problem; }

    bool field(std::string_view name) override;
    bool element(std::size_t index) override;
    [[nodiscard]] bool expectsArray() const override;
    [[nodiscard]] bool mayWant(std::size_t depth, std::string_view name) const override;
    void open(bool object, const serdes::ValueSpan& spot) override;
    void close(qsizetype end) override;
    void leaf(const serdes::Leaf& leaf, const serdes::ValueSpan& spot) override;
    void restart() override;

private:
    [[nodiscard]] bool isPresent() const { return m_seen.size() == m_path->size(); }
    [[nodiscard]] bool needsNamesInAny() const;
    void take(const Scalar& scalar);
    std::string& text();
    std::string_view m_message;
    const std::vector<PathStep>* m_path = nullptr;
    bool m_raw = false;
    std::vector<char> m_seen; ///< of each open group on the way: whether it had what the next step asks for
    std::vector<Scalar> m_values;
    std::deque<std::string> m_texts; ///< of values that are not written as they are compared; used again
    std::size_t m_textsUsed = 0;
    std::optional<serdes::JsonWriter> m_group; ///< a group that is written down
    serdes::FieldOpener m_opener;
    QString m_problem;
    int m_inside = 0; ///< open groups below what was looked for
};

class DecodedFields {
public:
    explicit DecodedFields(const Decoders& decoders)
        : m_decoders(decoders) {}

    void next() { m_counted = false; } ///< another message
    /// Counts this message as unread, unless it has been counted.
    void countUnread(const QString& why);
    void ignoreFailures() { m_counted = true; } ///< It lasts until next().
    [[nodiscard]] const Decoders& decoders() const { return m_decoders; }
    /// The number of values that anyValue() could not decode and has not counted as unread, and the first reason.
    [[nodiscard]] std::pair<qint64, QString> searchedAsBytes() const { return m_searchedAsBytes; }
    /// True: values() are what the path leads to, at least one. False: it is JSON, from `begin` on.
    bool read(const wire::RawRecord& record, bool ofKey, const std::vector<PathStep>& path, bool raw, qsizetype* begin);
    /// Follows the path into the JSON that a field's text holds. Then values() are what it leads to.
    void readInside(std::string_view text, const std::vector<PathStep>& path, bool raw);
    [[nodiscard]] const std::vector<Scalar>& values() const { return m_finder.values(); }

    /// Whether a program opens these keys or values, whose bytes then say nothing.
    [[nodiscard]] bool hasProgram(bool ofKey) const {
        return (ofKey ? m_decoders.key : m_decoders.value)->hasProgram();
    }
    /// Whether the window shows something other than the bytes of this key or value. Looks at their start only.
    [[nodiscard]] bool isBinary(const wire::RawRecord& record, bool ofKey) const;
    /// A binary key or value as a whole, such as an Avro string. None: there is nothing better than its bytes.
    std::optional<Scalar> whole(const wire::RawRecord& record, bool ofKey, bool raw);
    /// Whether any value in a binary key or value, or in a wrapped field, passes the test, as the window writes it.
    /// Binary formats hold texts as they are, but not numbers. So with `seeksNumber`, what cannot be decoded is unread.
    bool anyValue(const wire::RawRecord& record, const std::function<bool(std::string_view)>& test, bool seeksNumber);

private:
    /// Its headers are valid until the next call.
    serdes::Part partOf(const wire::RawRecord& record, bool ofKey);
    serdes::Decoder::Outcome decode(const serdes::Part& part, serdes::Sink& sink);

    const Decoders m_decoders;
    FieldFinder m_finder;
    serdes::Decoder::Memory m_keyMemory, m_valueMemory;
    std::vector<serdes::HeaderView> m_headers;
    bool m_counted = false;
    std::pair<qint64, QString> m_searchedAsBytes;
};

/// Starts and ends like JSON: no decoder is asked. The start alone proves nothing, because a Protobuf message whose
/// first field has 123 bytes starts with a line break and `{`.
inline bool isPlainJson(std::string_view bytes) {
    // A key of Kafka Streams ends in a time or a number, whose last byte may be a bracket.
    if (bytes.size() > 8 && (bytes[bytes.size() - 8] == '\0' || bytes[bytes.size() - 4] == '\0'))
        return false;
    const auto isBlank = [](char c) { return c == ' ' || c == '\n' || c == '\r' || c == '\t'; };
    while (!bytes.empty() && isBlank(bytes.front()))
        bytes.remove_prefix(1);
    while (!bytes.empty() && isBlank(bytes.back()))
        bytes.remove_suffix(1);
    return (bytes.starts_with('{') && bytes.ends_with('}')) || (bytes.starts_with('[') && bytes.ends_with(']'));
}

} // namespace models::search
