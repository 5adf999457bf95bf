#pragma once
// Counts the fields of messages and their most frequent values, in bounded memory. One thread at a time.

#include "models/base/certainty.h"
#include "models/serdes/json_value.h"
#include "models/serdes/value_order.h"

#include <map>
#include <unordered_map>

namespace models::search {

struct FieldCounts {
    QString path; ///< As in a condition: value.lines[*].sku
    QStringList types = {};
    QStringList typeWords = {}; ///< The same types as SQL names them, translated: integer, time, list.
    qint64 filled = 0;          ///< The messages in which it is neither null nor missing.
    Figure distinct = {};       ///< Unknown for objects and arrays.
    /// JSON texts with their counts, the most frequent first.
    QList<std::pair<QString, qint64>> values = {};
    Certainty valueCertainty = {}; ///< Of those counts.
    QString least = {}, most = {}; ///< Of its numbers, or else of its times. They are empty if it has neither.
};

class FieldTally {
public:
    /// The limit on fields does not apply to `wanted`, and more of its values are counted.
    explicit FieldTally(const QString& wanted = {})
        : m_wanted(wanted.toStdString()) {}
    /// `root` is "key", "value" or "headers".
    void add(const std::string& root, const serdes::JsonValue& value);
    void endMessage() { ++m_message; }
    [[nodiscard]] QList<FieldCounts> fields() const; ///< Sorted by their paths.
    [[nodiscard]] bool hasMoreFields() const { return m_hasMoreFields; }

private:
    struct Field {
        unsigned kinds = 0; ///< One bit for each JsonValue::Kind, and some that tell them apart further.
        qint64 filled = 0;
        qint64 lastMessage = -1;
        bool hasDropped = false;
        std::unordered_map<std::string, qint64> values;
        std::vector<std::size_t> hashes; ///< Of all values, even of those that were dropped. Some are repeated.
        std::size_t uniqueHashes = 0;    ///< How many were left when the repeated ones were last removed.
        bool lacksHashes = false;
        std::string leastNumber, mostNumber;
        std::optional<std::pair<serdes::Time, std::string>> firstTime, lastTime;
    };
    void addHash(Field& field, const serdes::JsonValue& value);
    static void widenRange(Field& field, const serdes::JsonValue& value);

    std::size_t m_uniqueHashes = 0; ///< Of all fields.
    std::string m_wanted;
    std::map<std::string, Field> m_fields;
    qint64 m_message = 0;
    bool m_hasMoreFields = false;
};

} // namespace models::search
