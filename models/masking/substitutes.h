#pragma once
// Inside models/masking: what each method makes of each kind of value. All formats use it, so they agree. It also notes
// what was masked in the current message. One thread.

#include "models/masking/handed_out.h"
#include "models/masking/pseudonyms.h"
#include "models/masking/rule_tree.h"

namespace models::masking {

inline constexpr std::string_view kHiddenText = "********";

/// A returned view is valid until the next call. For Method::Remove, the functions return the empty value that a
/// required field gets.
class Substitutes {
public:
    Substitutes(const QByteArray& secret, std::size_t rules)
        : m_pseudonyms(secret)
        , m_applied(rules, 0) {}

    /// applied() leaves out the rules from this number on.
    static constexpr int kFirstUncountedRule = 1 << 20;
    /// While it is set, a text that repeats an original keeps its other characters, and no original is remembered.
    bool replacesOnlyRepeats = false;
    /// If it is set, it gets every substitute.
    std::shared_ptr<HandedOut> handedOut;

    void beginMessage();
    /// Notes that the message has the group or the single value of `node`.
    void metGroup(const RuleNode& node) {
        mark(node.endingRules);
        m_hasMaskedGroup = m_hasMaskedGroup || (!node.endingRules.empty() && node.method != Method::Show);
    }
    void metScalar(const RuleNode& node) { mark(node.scalarRules); }
    /// Whether a rule has masked a whole group of the current message.
    [[nodiscard]] bool hasMaskedGroup() const { return m_hasMaskedGroup; }
    /// For each rule, whether the current message had its field.
    [[nodiscard]] const std::vector<char>& applied() const { return m_applied; }

    std::string_view text(Method method, std::string_view original);
    std::string_view uuid(Method method, std::string_view original);
    /// `original` is a number as JSON writes it. Anything else, such as NaN, becomes 0.
    std::string_view number(Method method, std::string_view original);
    std::int64_t integer(Method method, std::int64_t original);
    double real(Method method, double original, bool single);
    /// Both are big-endian two's complement numbers, times ten to the power of `scale`.
    std::string_view decimal(Method method, std::string_view unscaled, std::int64_t scale);
    std::string_view bytes(Method method, std::string_view original, bool keepSize);
    enum class Moment { Date, TimeOfDay, Instant };
    /// A second has ten to the power of `digits` units.
    std::int64_t moment(Method method, Moment kind, std::int64_t units, int digits);
    /// `symbols` is not empty, and its first one is the constant.
    std::string_view symbol(Method method, const std::vector<std::string_view>& symbols, std::string_view original);

    /// Replaces the texts of this message that were masked, wherever `bytes` repeat them. Empty if there are none.
    [[nodiscard]] std::optional<std::string> withoutOriginals(std::string_view bytes) const;
    [[nodiscard]] bool hasOriginals() const { return m_textCount > 0; }
    /// A Number must equal an original. A Key or a Name has many ordinary words, so a short word counts only as a
    /// whole Key, and never in a Name.
    enum class Place { Text, Number, Key, Name };
    /// The method for a field that repeats an original, also in base64. A substitute needs none.
    [[nodiscard]] std::optional<Method> methodOfRepeat(std::string_view field, Place place) const;

private:
    void mark(const std::vector<int>& rules) {
        for (const int rule : rules)
            if (rule < kFirstUncountedRule)
                m_applied[static_cast<std::size_t>(rule)] = 1;
    }
    [[nodiscard]] std::optional<Method> methodOfPlainRepeat(std::string_view field, Place place) const;
    enum class Sort { Plain, Moment, Symbol };
    void handOut(Method method, std::string_view original, std::string_view substitute, Sort sort = Sort::Plain);
    void remember(Method method, std::string_view original, std::string_view substitute, bool isMoment = false);

    Pseudonyms m_pseudonyms;
    std::vector<char> m_applied;
    bool m_hasMaskedGroup = false;
    std::string m_result;
    struct Repeatable {
        std::string original, substitute;
        bool isMoment = false; ///< It does not count inside a longer number or time.
        Method method = Method::Hide;
        /// In a text, a short value does not count inside a longer word or number.
        [[nodiscard]] bool isAt(std::string_view text, std::size_t at, bool isText) const;
    };
    std::vector<Repeatable> m_texts; ///< Its strings are reused from message to message.
    std::size_t m_textCount = 0;
    std::size_t m_momentCount = 0; ///< So many of the texts are moments, which have a limit of their own.
};

/// Whether a text or bytes may be a document of its own, whose fields a rule cannot reach.
bool mayHoldFields(std::string_view text);

} // namespace models::masking
