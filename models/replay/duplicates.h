#pragma once
// Finds the messages of a replay that repeat the value of a field. Of each value, the message with the oldest timestamp
// stays. An object belongs to one thread.

#include "models/messages/record_cells.h"

#include <array>
#include <functional>

namespace models::replay {

/// Reads "value.orderId", "key" or "headers.id".
Result<messages::FieldPath> parseDistinctField(const QString& text);

class Duplicates {
public:
    Duplicates(messages::FieldPath field, messages::ExportedTopic topic)
        : m_column{.path = std::move(field)}
        , m_topic(std::move(topic)) {}

    /// Takes each message that was read, in the order of its partition. It fails if there are too many to compare.
    Result<void> note(const client::Record& record, bool isSelected);
    /// Goes through them again without their content, and says which ones stay. Of several unselected ones in a row,
    /// it names only the first.
    void visit(const std::function<void(const client::Record& place, bool stays)>& visitor);

    /// These two are known after visit().
    [[nodiscard]] qint64 leftOut() const { return m_leftOut; }
    /// Sentences about messages that could not be compared.
    [[nodiscard]] QStringList warnings() const;

private:
    struct Entry {
        std::array<char, 16> digest{};
        qint64 timestampMs = 0;
        qint64 offset = 0;
        int partition = 0;
        bool hasField = false;
        bool stays = false;
    };
    const messages::Column m_column;
    const messages::ExportedTopic m_topic;
    std::vector<Entry> m_entries;
    qint64 m_leftOut = 0, m_withoutField = 0, m_undecoded = 0;
};

} // namespace models::replay
