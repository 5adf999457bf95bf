#pragma once
// Turns messages into rows. It masks them first, and decodes only what the query uses. One thread uses an object.

#include "models/masking/masker.h"
#include "models/sql/findings.h"
#include "models/sql/json_fields.h"
#include "models/wire/record_cursor.h"

namespace models::sql {

/// The columns that every row has. The fields that the query uses follow them.
inline constexpr std::size_t kPartition = 0, kOffset = 1, kTimestamp = 2, kKey = 3, kValue = 4, kHeaders = 5,
                             kFirstField = 6;

/// A comparison of the key or a field with a constant. It spares the query the rows that certainly fail it.
struct RowTest {
    std::size_t column = 0;
    bool acceptsLess = false, acceptsEqual = false, acceptsGreater = false;
    bool isTyped = false; ///< It compares as compareValues() does, and not as SQLite's own operator.
    Value constant = {};  ///< Its bytes are in `text`.
    std::string text = {};
    [[nodiscard]] bool rejects(const Value& value) const;
};

struct RowShape {
    bool hasKey = false;
    bool hasValue = false;
    bool hasHeaders = false;
    std::vector<std::string> fields = {};
    /// The key's column gets bytes that are equal for equal keys, and the value's column is 1 for a tombstone.
    bool identifiesKeys = false;
    std::vector<RowTest> tests = {};
    std::vector<std::string> decimals = {}; ///< Those of the fields whose numbers were never doubles.
    /// JSON does not tell a whole double or decimal from an integer. With this, the numbers that a schema types are
    /// replaced by ones that show their type.
    bool showsTypes = false;
    /// The columns in which the sample had only numbers, and only texts.
    std::vector<std::size_t> numberColumns = {}, textColumns = {};
    /// Notes the fields of the row that contradict those.
    void noteStrays(const Rows& rows, std::size_t row, Findings& findings) const;
    [[nodiscard]] std::size_t width() const { return kFirstField + fields.size(); }
};

/// How the messages of one topic are read.
struct TopicFormat {
    QString topic;
    std::shared_ptr<const serdes::Decoder> key, value;
    masking::Masks masks;
};

class MessageRows {
public:
    /// The format must outlive it.
    MessageRows(const TopicFormat& format, RowShape shape);
    /// It adds no row for a message that a test rejects.
    void add(const wire::ScanBatch& batch, const wire::RawRecord& record, Rows& rows);

private:
    [[nodiscard]] bool lacksNeededText(std::string_view value) const;
    [[nodiscard]] bool hasOwnRules() const { return m_masker && m_masker->isActive(); }
    /// Fills m_headers, and returns whether the message must be masked.
    bool readHeadersAndAskMasker(const wire::RawRecord& record);
    void addContent(std::string_view key, std::string_view value, bool isInBatch, Rows& rows);
    /// Both return why the part cannot be decoded, or nothing.
    QString setPart(const serdes::Part& part, bool isInBatch, Rows& rows);
    bool setPayload(const serdes::Part& part, Rows& rows);
    bool setAvroFields(const serdes::Part& part, Rows& rows);
    QString setDecoded(const serdes::Part& part, Rows& rows);
    bool setJson(std::string_view json, bool isKey, bool isInBatch, Rows& rows);
    void setHeaders(Rows& rows);

    const TopicFormat& m_format;
    const RowShape m_shape;
    std::vector<RowTest> m_tests;          ///< They refer to the columns of m_tested.
    std::unique_ptr<MessageRows> m_tester; ///< It decodes only what the tests need.
    Rows m_tested;
    std::string m_neededText; ///< A JSON string that a test demands of a field, with its quotes.
    std::optional<masking::Masker> m_masker;
    JsonFields m_json;
    std::vector<serdes::HeaderView> m_headers;
    serdes::Decoder::Memory m_keyMemory, m_valueMemory;
    std::string m_text;
};

} // namespace models::sql
