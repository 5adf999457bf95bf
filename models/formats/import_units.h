#pragma once
// Cuts a file into its messages: lines, JSON values that may go over several lines, the elements of a JSON list, or the
// rows of a table. Memory is the longest of them. One worker.

#include "models/formats/import_text.h"

#include <string_view>

namespace models::formats {

inline constexpr qint64 kLineBytesMax = 64LL << 20;

enum class Framing {
    Lines,  ///< one a line
    Values, ///< JSON values one after another, with commas between them or without
    List,   ///< the elements of one JSON list
    Rows,   ///< comma-separated values: a cell in quotes may have ends of lines in it
};

struct ImportUnit {
    std::string_view text;     ///< without the end of its line; until the next one is asked for
    qint64 number = 0;         ///< from 1 on: of a line, blank ones count; else of a message
    qint64 line = 0;           ///< where it begins in the file
    bool tooLong = false;      ///< more than kLineBytesMax: the text is cut
    bool isKnownValid = false; ///< The same text has been read before, so its JSON need not be checked again.
};

class ImportUnits {
public:
    ImportUnits(const QString& path, const QString& encoding, Framing framing, char separator = ',')
        : m_text(path, encoding)
        , m_framing(framing)
        , m_separator(separator) {}
    bool open() { return m_text.open(); }
    /// False: there is no more, or it failed.
    bool next(ImportUnit& unit);
    [[nodiscard]] qint64 number() const { return m_number; } ///< of the last one
    [[nodiscard]] QString error() const { return m_text.error(); }
    [[nodiscard]] ImportText& text() { return m_text; }

private:
    bool isOver(char c);
    bool isOverValue(char c);
    bool isOverRow(char c);
    void skipBetween();

    ImportText m_text;
    const Framing m_framing;
    const char m_separator;
    std::string m_buffer;
    std::size_t m_at = 0; ///< where the next one begins
    qint64 m_number = 0;
    qint64 m_line = 1; ///< of m_at
    bool m_end = false;
    bool m_inList = false; ///< the bracket of a List was passed
    // Of the one that is being looked through.
    int m_depth = 0;
    bool m_inText = false;  ///< between quotes
    bool m_escaped = false; ///< after a backslash, or after what may be the closing quote of a cell
    bool m_scalar = false;  ///< a number, true, false or null
    bool m_cellBegins = true;
    bool m_keep = false; ///< the character that ends it belongs to it
};

} // namespace models::formats
