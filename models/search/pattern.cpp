#include "models/search/pattern.h"

#include "models/base/reason.h"
#include "models/serdes/field_lookup.h"
#include "models/serdes/json_text.h"
#include "models/serdes/text_encoding.h"

#include <re2/re2.h>

namespace models::search {
namespace {

std::unexpected<Error> damaged(const wire::ScanBatch& batch, const QString& why) {
    return fail(ErrorCode::Corrupt,
                Attempt::tr("the batch at offset %1 of partition %2").arg(batch.baseOffset).arg(batch.partition), why);
}

bool holds(const EscapedTextFinder& text, const wire::RawRecord& record) {
    if (text.isIn(record.value) || text.isIn(record.key))
        return true;
    wire::HeaderCursor headers(record);
    std::string_view name, value;
    while (headers.next(name, value))
        if (text.isIn(name) || text.isIn(value))
            return true;
    return false;
}

bool matches(const re2::RE2& regex, const wire::RawRecord& record) {
    const auto in = [&](std::string_view bytes) { return bytes.data() != nullptr && re2::RE2::PartialMatch(re2::StringPiece(bytes.data(), bytes.size()), regex); };
    if (in(record.value) || in(record.key))
        return true;
    wire::HeaderCursor headers(record);
    std::string_view name, value;
    while (headers.next(name, value))
        if (in(name) || in(value))
            return true;
    return false;
}

} // namespace

std::expected<Pattern, ExpressionProblem> Pattern::make(PatternKind kind, const QString& text) {
    Pattern pattern;
    pattern.m_kind = kind;
    pattern.m_source = text;
    if (text.size() > Expression::kCharactersMax)
        return std::unexpected(ExpressionProblem{ExpressionProblem::Kind::TooLong, Expression::kCharactersMax, text.size() - Expression::kCharactersMax, {}});
    switch (kind) {
    case PatternKind::Text:
        pattern.m_what = EscapedTextFinder(text.toStdString());
        break;
    case PatternKind::Regex: {
        re2::RE2::Options options(re2::RE2::Quiet);
        options.set_max_mem(8 << 20);
        auto regex = std::make_shared<const re2::RE2>(text.toStdString(), options);
        if (!regex->ok()) {
            const QString part = QString::fromStdString(regex->error_arg());
            const auto at = part.isEmpty() ? -1 : text.indexOf(part);
            return std::unexpected(ExpressionProblem{ExpressionProblem::Kind::BadRegex, std::max<qsizetype>(at, 0), at < 0 ? text.size() : part.size(),
                QString::fromStdString(regex->error())});
        }
        pattern.m_what = std::move(regex);
        break;
    }
    case PatternKind::Condition: {
        auto expression = TRY(Expression::parse(text));
        pattern.m_what = std::move(expression);
        break;
    }
    }
    return pattern;
}

Matcher::Matcher(const Pattern& pattern)
    : m_pattern(pattern)
    , m_converter(pattern.decoders()) {
    if (const auto* expression = std::get_if<Expression>(&m_pattern.m_what))
        m_evaluator = std::make_unique<Evaluator>(*expression, m_pattern.decoders());
    else if (const auto* text = std::get_if<EscapedTextFinder>(&m_pattern.m_what)) {
        m_otherEncodings = TextConverter::findersFor(text->text());
        for (const auto& bytes : serdes::binaryHeadersOf(text->text()))
            m_binaryHeaders.emplace_back(bytes);
    }
    if (!m_evaluator && pattern.decoders())
        m_decoded.emplace(pattern.decoders());
    if (m_decoded && !m_converter.isChosen() && !m_decoded->hasProgram(false))
        m_legacy = LegacyTextFinder::ifNeededFor(pattern.source().toStdString());
}

Evaluator::SkipCounts Matcher::aside() const {
    if (m_evaluator)
        return m_evaluator->aside();
    Evaluator::SkipCounts counts;
    if (m_decoded)
        std::tie(counts.searchedAsBytes, counts.whyAsBytes) = m_decoded->searchedAsBytes();
    return counts;
}

bool Matcher::matchesLegacyText(const wire::RawRecord& record) {
    using Finding = LegacyTextFinder::Finding;
    const Finding inValue = m_legacy->lookIn(record.value);
    const bool isPresent = inValue == Finding::Present || m_legacy->lookIn(record.key) == Finding::Present;
    if (isPresent && m_pattern.kind() == PatternKind::Text)
        return true;
    if (isPresent || inValue == Finding::Unknown)
        m_decoded->countUnread(LegacyTextFinder::problem());
    return false;
}

bool Matcher::matchesBytes(const wire::RawRecord& record) const {
    if (const auto* text = std::get_if<EscapedTextFinder>(&m_pattern.m_what))
        return holds(*text, record);
    return matches(*std::get<std::shared_ptr<const re2::RE2>>(m_pattern.m_what), record);
}

bool Matcher::matchesAsShown(const wire::RawRecord& record) {
    // A detected encoding is a guess, so the bytes count too. With a chosen one they would only bring false hits.
    if (!m_converter.isChosen() && matchesBytes(record))
        return true;
    wire::HeaderCursor headers(record);
    for (std::string_view name, bytes; !m_binaryHeaders.empty() && headers.next(name, bytes);)
        if (std::ranges::any_of(m_binaryHeaders, [bytes](const TextFinder& form) { return form.text() == bytes; }))
            return true;
    if (m_decoded && !m_decoded->hasProgram(false) && serdes::mayBeWrapped(record.value)) {
        const auto inner = m_pattern.decoders().value->unwrapped({record.value});
        if (!inner.problem.isEmpty()) {
            m_pattern.decoders().unread->add(inner.problem);
            return false;
        }
        auto opened = record;
        opened.value = inner.bytes;
        if (!inner.layers.empty())
            return matchesAsShown(opened);
    }
    const auto key = m_converter.toUtf8(record, true), value = m_converter.toUtf8(record, false);
    auto converted = record;
    converted.key = key ? std::string_view(*key) : record.key;
    converted.value = value ? std::string_view(*value) : record.value;
    if ((key || value || m_converter.isChosen()) && matchesBytes(converted))
        return true;
    const auto* finder = std::get_if<EscapedTextFinder>(&m_pattern.m_what);
    const auto test = [this, finder](std::string_view text) {
        return finder != nullptr ? text.contains(finder->text())
                                 : re2::RE2::PartialMatch(re2::StringPiece(text.data(), text.size()),
                                                          *std::get<std::shared_ptr<const re2::RE2>>(m_pattern.m_what));
    };
    const bool seeksNumber = finder != nullptr && finder->text().find_first_not_of("-.0123456789") == std::string::npos;
    if (!m_decoded)
        return false;
    m_decoded->next();
    return (m_legacy && matchesLegacyText(record)) || m_decoded->anyValue(record, test, seeksNumber);
}

bool Matcher::needsEachRecord(const wire::ScanBatch& batch) {
    if (m_converter.isChosen() || (m_decoded && serdes::mayHaveEncodedField(batch.records)))
        return true;
    // An ASCII text has other bytes only in UTF-16, which saves most batches a pass.
    const std::string& text = std::get<EscapedTextFinder>(m_pattern.m_what).text();
    bool mayDiffer = std::ranges::any_of(text, [](unsigned char c) { return c >= 0x80; });
    // The first key and the first value speak for the others, except for those that do not begin like text.
    const auto isBinary = [this](const wire::RawRecord& record, bool ofKey, bool& hasSeenOne) {
        const auto bytes = ofKey ? record.key : record.value;
        if (bytes.empty())
            return false;
        const auto first = static_cast<unsigned char>(bytes.front());
        return (!std::exchange(hasSeenOne, true) || first < ' ' || (first >= 0x80 && !serdes::isUtf8(bytes))) &&
               m_decoded->isBinary(record, ofKey);
    };
    m_timestamps.clear();
    wire::RecordCursor cursor(batch);
    bool hasSeenKey = false, hasSeenValue = false, hasHeaders = false;
    for (wire::RawRecord record; cursor.next(record);) {
        if (m_decoded && (serdes::mayBeWrapped(record.value) || isBinary(record, false, hasSeenValue) ||
                          isBinary(record, true, hasSeenKey)))
            return true;
        if (m_legacy && (m_legacy->lookIn(record.value) != LegacyTextFinder::Finding::Absent ||
                         m_legacy->lookIn(record.key) == LegacyTextFinder::Finding::Present))
            return true;
        hasHeaders = hasHeaders || record.headerCount > 0;
        mayDiffer = mayDiffer || serdes::mayBeUtf16(record.value) || serdes::mayBeUtf16(record.key);
        if (m_times.contains(record.timestampMs))
            m_timestamps.push_back(record.timestampMs);
    }
    const auto isThere = [&](const TextFinder& finder) { return finder.isIn(batch.records); };
    return cursor.broken() || (mayDiffer && std::ranges::any_of(m_otherEncodings, isThere)) ||
           (hasHeaders && !m_binaryHeaders.empty() && isThere(m_binaryHeaders.back()));
}

template <class Test>
Result<qint64> Matcher::searchEach(const wire::ScanBatch& batch, const Found& found, Test&& test) {
    wire::RecordCursor cursor(batch);
    wire::RawRecord record;
    qint64 seen = 0;
    bool checked = false;
    m_timestamps.clear();
    while (cursor.next(record)) {
        ++seen;
        if (!m_times.contains(record.timestampMs))
            continue;
        m_timestamps.push_back(record.timestampMs);
        if (!test(record))
            continue;
        if (!checked && !wire::crcValid(batch))
            return damaged(batch, Reason::tr("its checksum is wrong"));
        checked = true;
        found(record);
    }
    if (cursor.broken())
        return damaged(batch, Reason::tr("a message extends past its end"));
    return seen;
}

Result<qint64> Matcher::searchText(const wire::ScanBatch& batch, const EscapedTextFinder& text, const Found& found) {
    EscapedTextFinder::Cursor cursor(text, batch.records);
    std::size_t hit = cursor.next(0);
    if (hit == std::string_view::npos && batch.whole())
        return batch.recordCount;
    const char* begin = batch.records.data();
    return searchEach(batch, found, [&](const wire::RawRecord& record) {
        if (hit == std::string_view::npos)
            return false;
        const auto end = static_cast<std::size_t>(record.body.data() + record.body.size() - begin);
        if (hit >= end)
            return false;
        const bool matched = holds(text, record); // the hit may lie across two fields
        hit = cursor.next(end);
        return matched;
    });
}

Result<qint64> Matcher::search(const wire::ScanBatch& batch, const Found& found) {
    if (const auto* text = std::get_if<EscapedTextFinder>(&m_pattern.m_what)) {
        if (text->text().empty())
            return searchEach(batch, found, [](const wire::RawRecord&) { return true; });
        if (!needsEachRecord(batch))
            return searchText(batch, *text, found);
    }
    if (!m_evaluator)
        return searchEach(batch, found, [this](const wire::RawRecord& record) { return matchesAsShown(record); });
    return searchEach(batch, found, [&](const wire::RawRecord& record) { return m_evaluator->matches(record, batch.partition); });
}

} // namespace models::search
