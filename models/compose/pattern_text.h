#pragma once
// Inside models/compose: makes texts that match a regular expression. Anchors and lookarounds are ignored, and classes
// yield only printable ASCII characters. Immutable; any thread.

#include "models/compose/random.h"

#include <memory>
#include <string>
#include <vector>

namespace models::compose {

class PatternText {
public:
    /// Returns null if the pattern is not valid, or needs something such as a backreference.
    static std::shared_ptr<const PatternText> parse(std::string_view pattern);
    void append(Random& random, std::string& to) const;

private:
    class Reader;
    struct Term {
        std::string literal = {};
        std::string characters = {};                      ///< One of them is taken.
        std::vector<std::vector<Term>> alternatives = {}; ///< Of a group.
        int least = 1, most = 1;
    };
    static void append(const Term& term, Random& random, std::string& to, int& budget);
    Term m_root;
};

} // namespace models::compose
