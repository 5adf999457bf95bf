#pragma once
// Counts the fields of messages and their most frequent values, in bounded memory. One thread at a time.

#include "models/base/certainty.h"
#include "models/serdes/json_value.h"

#include <map>
#include <unordered_map>

namespace models::search {

struct FieldCounts {
    QString path; ///< As in a condition: value.lines[*].sku
    QStringList types = {};
    QStringList typeWords = {}; ///< The same types as SQL names them, translated: integer, time, list.
    qint64 filled = 0;          ///< The messages in which it is neither null nor missing.
    Figure distinct = {};       ///< Unknown for objects and arrays.
    /// JSON texts with their counts, the most frequent first. The counts are as certain as `distinct`.
    QList<std::pair<QString, qint64>> values = {};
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
    };
    std::string m_wanted;
    std::map<std::string, Field> m_fields;
    qint64 m_message = 0;
    bool m_hasMoreFields = false;
};

} // namespace models::search
