#pragma once
// Checks that every unit of a file is a message that can be sent, and counts what the plan says about them. Other
// threads check pieces of the file while the caller reads on. The facts are the same as if they had been taken in
// order. One worker uses it.

#include "models/replay/file_source.h"

#include <deque>
#include <future>
#include <set>

namespace models::replay {

class FileCheck {
public:
    /// `facts` says how the file is read, and receives the results.
    explicit FileCheck(FileFacts& facts);
    void add(const formats::ImportUnit& unit);
    /// Waits for the pieces that are still being checked.
    void finish();

private:
    struct Piece {
        std::string text;                                               ///< The texts of all units, one after another.
        std::vector<std::pair<formats::ImportUnit, std::size_t>> units; ///< Each has the size of its text.
    };
    struct CheckedPiece {
        FileFacts facts;
        std::set<QString> maskedFields;
        Piece piece; ///< Its memory is used again.
    };
    static CheckedPiece check(Piece piece, const FileFacts& reading, bool isInEnglish);
    void startPiece(std::launch launch);
    void collectOldestPiece();

    FileFacts& m_facts;
    const FileFacts m_reading; ///< The other threads read this copy.
    Piece m_piece;
    std::set<QString> m_maskedFields;
    std::deque<std::future<CheckedPiece>> m_running;
};

} // namespace models::replay
