#pragma once
// Inside models/compose: turns a draft into its messages. Previews, checks and sends all use it. One thread uses it.

#include "models/compose/editing.h"
#include "models/compose/message_template.h"

namespace models::compose {

/// Returns a problem at [begin, end), counted in bytes, of a UTF-8 text.
Problem problemAt(Problem::Place place, const QByteArray& text, qsizetype begin, qsizetype end);
Problem problemOf(Problem::Place place, const QByteArray& text, const TemplateError& error);

class Composer {
public:
    struct Fault {
        bool ofKey = false;
        serdes::ValueFault fault = {};
    };

    /// Both arguments must outlive it.
    Composer(const Draft& draft, const Destination& destination);
    /// Why its texts cannot be read. If there is any, nothing else may be called.
    [[nodiscard]] const QList<Problem>& problems() const { return m_problems; }

    /// Makes the message with this number, from 0 on, and reuses the memory of `record`. Its partition is the
    /// draft's. `probe` is explained in Filling.
    std::optional<Fault> compose(qint64 number, client::Record& record, int probe = -1);
    /// Later messages are made as if it were this much later.
    void advanceClock(qint64 ms) { m_clockAheadMs += ms; }
    /// Replaces the value by a text without placeholders. An error is a sentence.
    std::expected<void, QString> setLiteralValue(const QByteArray& text);

    /// The template as it was filled for the last message; null if the part has none.
    [[nodiscard]] const MessageTemplate* textOf(bool ofKey) const { return (ofKey ? m_key : m_value).text.get(); }
    /// The last message's key or value as a person reads it.
    [[nodiscard]] QString shown(bool ofKey) const;
    /// The names and values of the last message's headers that vary.
    [[nodiscard]] QList<std::pair<QString, QString>> varyingHeaders() const;
    /// Why a JSON Schema was not applied in full; empty if it was.
    [[nodiscard]] const QString& unchecked() const { return m_unchecked; }

private:
    struct Part {
        PartFormat format = PartFormat::Null;
        const PartWriter* writer = nullptr;
        std::unique_ptr<MessageTemplate> text = {};
        QByteArray bytes = {}; ///< For PartFormat::Base64.
        int attempts = 1;      ///< {{any}} cannot foresee all rules of a JSON Schema, so it may try again.
        qsizetype header = -1; ///< The position of a header in the record.
    };
    Part compile(const DraftPart& part, const PartWriter* writer, Problem::Place place, int header = -1);
    void compileHeaders();
    void compileKeyField();
    std::optional<serdes::ValueFault> make(Part& part, Filling& filling, std::optional<QByteArray>& bytes);
    std::optional<serdes::ValueFault> encode(const Part& part, const serdes::JsonValue& value,
                                             std::optional<QByteArray>& bytes);
    std::optional<serdes::ValueFault> takeKeyFromField(std::optional<QByteArray>& bytes);
    void store(std::optional<QByteArray>& bytes) const;

    const Draft& m_draft;
    const Destination& m_destination;
    QList<Problem> m_problems;
    Part m_key, m_value;
    std::vector<std::string> m_keyField;
    serdes::JsonValue m_keyFromField;
    QList<client::Header> m_headers;
    std::vector<Part> m_varyingHeaders;
    std::string m_buffer;
    QString m_unchecked;
    qint64 m_clockAheadMs = 0;
};

} // namespace models::compose
