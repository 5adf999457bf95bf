#include "models/search/field_tally.h"

#include "models/serdes/field_name.h"
#include "models/serdes/value_order.h"

#include <QCoreApplication>

namespace models::search {
namespace {

using ValueKind = serdes::JsonValue::Kind;

struct TallyText {
    Q_DECLARE_TR_FUNCTIONS(FieldTally)
};

constexpr std::size_t kTalliedFieldsMax = 300;
constexpr std::size_t kTalliedValuesMax = 2000;
constexpr std::size_t kTalliedKeysMax = 100'000;
constexpr std::size_t kTalliedBytesMax = 200;
constexpr qsizetype kListedValuesMax = 100;
constexpr std::size_t kHashesMax = 4'000'000;

std::size_t removeRepeatedHashes(std::vector<std::size_t>& hashes) {
    std::ranges::sort(hashes);
    hashes.erase(std::ranges::unique(hashes).begin(), hashes.end());
    return hashes.size();
}

/// Forgets the rarer half. A frequent value keeps its count, or comes back soon.
void dropRareValues(std::unordered_map<std::string, qint64>& values) {
    std::vector<qint64> counts;
    counts.reserve(values.size());
    for (const auto& [value, count] : values)
        counts.push_back(count);
    const auto middle = counts.begin() + std::ssize(counts) / 2;
    std::ranges::nth_element(counts, middle);
    auto ties = std::count(counts.begin(), middle, *middle);
    std::erase_if(values, [median = *middle, &ties](const auto& each) {
        return each.second < median || (each.second == median && ties-- > 0);
    });
}

constexpr unsigned kHasFraction = 1U << 8, kHasWords = 1U << 9, kHasClock = 1U << 10;

unsigned kindBitsOf(const serdes::JsonValue& value) {
    const unsigned kind = 1U << static_cast<unsigned>(value.kind);
    if (value.kind == ValueKind::Number)
        return kind | (value.text.find_first_not_of("-0123456789") != std::string::npos ? kHasFraction : 0);
    if (value.kind == ValueKind::Text)
        return kind | (!serdes::timeOf(value.text) ? kHasWords : value.text.contains(':') ? kHasClock : 0);
    return kind;
}

QStringList typeWordsOf(unsigned kinds) {
    const std::array words{TallyText::tr("null"),
                           TallyText::tr("boolean"),
                           (kinds & kHasFraction) != 0 ? TallyText::tr("number") : TallyText::tr("integer"),
                           (kinds & kHasWords) != 0   ? TallyText::tr("text")
                           : (kinds & kHasClock) != 0 ? TallyText::tr("time")
                                                      : TallyText::tr("date"),
                           TallyText::tr("object"),
                           TallyText::tr("list")};
    QStringList present;
    for (std::size_t kind = 0; kind < words.size(); ++kind)
        if ((kinds >> kind & 1U) != 0)
            present.append(words.at(kind));
    return present;
}

std::string stepTo(const std::string& name) {
    const auto isLetter = [](char c) { return c == '_' || ((c | 0x20) >= 'a' && (c | 0x20) <= 'z'); };
    return !name.empty() && std::ranges::all_of(name, isLetter)
               ? '.' + name
               : serdes::memberStep(QString::fromStdString(name)).toStdString();
}

} // namespace

void FieldTally::add(const std::string& root, const serdes::JsonValue& value) {
    // The members of one large map must not crowd out the key and the fields at the top.
    const bool isAtTop = std::ranges::count_if(root, [](char c) { return c == '.' || c == '['; }) <= 1;
    if (m_fields.size() >= (isAtTop ? 2 : 1) * kTalliedFieldsMax && root != "key" && !m_wanted.starts_with(root) &&
        !m_fields.contains(root)) {
        m_hasMoreFields = true;
        return;
    }
    Field& field = m_fields[root];
    field.kinds |= kindBitsOf(value);
    if (value.kind != ValueKind::Null && std::exchange(field.lastMessage, m_message) != m_message)
        ++field.filled;
    for (const auto& child : value.children)
        add(root + (value.kind == ValueKind::Array ? "[*]" : stepTo(child.name)), child);
    if (value.isGroup() || value.kind == ValueKind::Null)
        return;
    std::string json;
    if (value.text.size() <= kTalliedBytesMax)
        serdes::appendJson(json, value);
    const bool isNew = !field.values.contains(json);
    if (isNew) {
        addHash(field, value);
        widenRange(field, value);
    }
    const bool isFull =
        isNew && field.values.size() >= (root == "key" || root == m_wanted ? kTalliedKeysMax : kTalliedValuesMax);
    field.hasDropped = field.hasDropped || json.empty() || isFull;
    if (json.empty())
        return;
    if (isFull)
        dropRareValues(field.values);
    ++field.values[json];
}

void FieldTally::addHash(Field& field, const serdes::JsonValue& value) {
    if (m_uniqueHashes >= kHashesMax && field.uniqueHashes > 0) {
        field.lacksHashes = true;
        return;
    }
    field.hashes.push_back(std::hash<std::string>()(value.text) + 2 * static_cast<std::size_t>(value.kind) +
                           (value.truth ? 1 : 0));
    if (field.hashes.size() > 2 * field.uniqueHashes + kTalliedValuesMax) {
        m_uniqueHashes -= field.uniqueHashes;
        m_uniqueHashes += field.uniqueHashes = removeRepeatedHashes(field.hashes);
    }
}

void FieldTally::widenRange(Field& field, const serdes::JsonValue& value) {
    if (value.kind == ValueKind::Number && serdes::isNumberText(value.text)) {
        if (field.leastNumber.empty() || std::is_lt(serdes::compareNumberTexts(value.text, field.leastNumber)))
            field.leastNumber = value.text;
        if (field.mostNumber.empty() || std::is_gt(serdes::compareNumberTexts(value.text, field.mostNumber)))
            field.mostNumber = value.text;
    } else if (const auto time = serdes::timeOf(value.text)) {
        if (!field.firstTime || *time < field.firstTime->first)
            field.firstTime = {*time, value.text};
        if (!field.lastTime || *time > field.lastTime->first)
            field.lastTime = {*time, value.text};
    }
}

QList<FieldCounts> FieldTally::fields() const {
    static const std::array kTypes{"null", "boolean", "number", "string", "object", "array"};
    QList<FieldCounts> all;
    for (const auto& [path, field] : m_fields) {
        FieldCounts counts{QString::fromStdString(path), {}, typeWordsOf(field.kinds), field.filled};
        for (std::size_t kind = 0; kind < kTypes.size(); ++kind)
            if ((field.kinds >> kind & 1U) != 0)
                counts.types.append(QLatin1String(kTypes.at(kind)));
        if (auto hashes = field.hashes; !hashes.empty())
            counts.distinct = {static_cast<qint64>(removeRepeatedHashes(hashes)),
                               field.lacksHashes
                                   ? Certainty::atLeast(TallyText::tr("there are too many different values to count"))
                                   : Certainty()};
        if (field.hasDropped)
            counts.valueCertainty = Certainty::atLeast(TallyText::tr("rare and long values are not counted"));
        const bool hasTimes = field.leastNumber.empty() && field.firstTime && field.lastTime;
        counts.least = QString::fromStdString(hasTimes ? field.firstTime->second : field.leastNumber);
        counts.most = QString::fromStdString(hasTimes ? field.lastTime->second : field.mostNumber);
        for (const auto& [value, count] : field.values)
            counts.values.append({QString::fromStdString(value), count});
        std::ranges::sort(counts.values, [](const auto& a, const auto& b) {
            return std::tie(b.second, a.first) < std::tie(a.second, b.first);
        });
        counts.values.resize(std::min(counts.values.size(), kListedValuesMax));
        all.append(counts);
    }
    return all;
}

} // namespace models::search
