#pragma once
// Messages as lines of text: by a template in the style of kcat and rpk, or laid out for people.

#include "models/messages/json_lines.h"

namespace models::messages {

class MessageFormat {
public:
    /// The error of a template that cannot be read lists the placeholders.
    static Result<MessageFormat> parse(std::string_view text);
    /// Two lines: where and when the message was written, with its key and headers, and then its value. A dead
    /// letter has its origin and its cause between them, in place of the headers that describe its failure.
    static MessageFormat forPeople() { return {}; }

    /// With `escapes`, control characters of the message are written out. It may wait for a schema. Returns why a part
    /// that is printed could not be decoded, or an empty text. Such a part is printed as its bytes.
    QString append(std::string& to, const MessageView& message, const Decoding& decoding, bool escapes) const;

private:
    struct Piece {
        std::string text;
        char placeholder = 0; ///< It follows the text.
    };
    std::vector<Piece> m_pieces; ///< It is empty for people.
};

} // namespace models::messages
