#pragma once
// What is looked for, and how a batch is asked. A text is looked for in the bytes of a whole batch at once: only batches that hold it are walked record by
// record. Regular expressions are RE2's: linear in the message, whatever the expression.

#include "models/base/error.h"
#include "models/base/time_range.h"
#include "models/search/decoded_fields.h"
#include "models/search/escaped_text_finder.h"
#include "models/search/expression.h"
#include "models/search/text_converter.h"
#include "models/wire/record_cursor.h"

#include <functional>
#include <memory>
#include <variant>

namespace re2 {
class RE2;
}

namespace models::search {

enum class PatternKind { Text, Regex, Condition };

/// Immutable, any thread.
class Pattern {
public:
    /// An empty text matches every message. `problem` is set for a condition or a regular expression that is none.
    static std::expected<Pattern, ExpressionProblem> make(PatternKind kind, const QString& text);

    /// A condition then also sees the fields of what is not JSON.
    void setDecoders(const Decoders& decoders) { m_decoders = decoders; }
    [[nodiscard]] const Decoders& decoders() const { return m_decoders; }
    [[nodiscard]] PatternKind kind() const { return m_kind; }
    [[nodiscard]] const QString& source() const { return m_source; }

private:
    friend class Matcher;
    PatternKind m_kind = PatternKind::Text;
    QString m_source;
    Decoders m_decoders;
    std::variant<EscapedTextFinder, std::shared_ptr<const re2::RE2>, Expression> m_what{EscapedTextFinder({})};
};

/// Asks batches; of one thread.
class Matcher {
public:
    using Found = std::function<void(const wire::RawRecord&)>;
    explicit Matcher(const Pattern& pattern);
    /// From now on, records with other timestamps neither match nor are decoded.
    void limitTo(const TimeRange& times) { m_times = times; }
    /// Calls `found` for each record that matches, in order. Answers how many records were looked at; an error when the batch is damaged, or when its
    /// checksum is wrong and something would have matched (the records are then not to be believed).
    Result<qint64> search(const wire::ScanBatch& batch, const Found& found);
    /// The timestamps of the records that the last search() has met in the time range. The caller may reorder them.
    [[nodiscard]] std::vector<qint64>& timestamps() { return m_timestamps; }
    [[nodiscard]] Evaluator::SkipCounts aside() const;

private:
    Result<qint64> searchText(const wire::ScanBatch& batch, const EscapedTextFinder& text, const Found& found);
    /// Whether a text must be looked for in each record as it is shown. If not, the batch is whole and m_timestamps is
    /// filled, so that a batch without a hit is walked only once.
    [[nodiscard]] bool needsEachRecord(const wire::ScanBatch& batch);
    [[nodiscard]] bool matchesBytes(const wire::RawRecord& record) const;
    /// Text or a regular expression, also in other encodings and in the values of binary formats.
    bool matchesAsShown(const wire::RawRecord& record);
    /// The last step of matchesAsShown(). It counts a value that may match as unread.
    bool matchesLegacyText(const wire::RawRecord& record);
    template <class Test>
    Result<qint64> searchEach(const wire::ScanBatch& batch, const Found& found, Test&& test);
    const Pattern m_pattern;
    const TextConverter m_converter;
    TimeRange m_times;
    std::vector<qint64> m_timestamps;
    std::optional<DecodedFields> m_decoded;
    std::vector<TextFinder> m_otherEncodings; ///< of a text
    std::vector<TextFinder> m_binaryHeaders;  ///< The bytes of a text that is a number or a UUID.
    std::optional<LegacyTextFinder> m_legacy;
    std::unique_ptr<Evaluator> m_evaluator;
};

} // namespace models::search
