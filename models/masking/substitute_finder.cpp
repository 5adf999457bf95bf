#include "models/masking/substitute_finder.h"

#include "models/masking/handed_out.h"
#include "models/masking/saved_masks.h"
#include "models/registry/registry.h"
#include "models/serdes/connect_json.h"
#include "models/serdes/decoder.h"
#include "models/serdes/field_lookup.h"
#include "models/serdes/number_text.h"
#include "models/serdes/wrapped_fields.h"
#include "models/store/peek.h"
#include "models/store/state_paths.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

namespace models::masking {
namespace {

using Kind = HandedOut::Kind;

/// A real value is taken for a pseudonym in about one of two to this power of all runs.
constexpr double kMarginBits = 18;

std::string_view viewOfBytes(const std::optional<QByteArray>& bytes) {
    return bytes ? std::string_view(bytes->constData(), static_cast<std::size_t>(bytes->size())) : std::string_view();
}

std::vector<serdes::HeaderView> viewsOfHeaders(const client::Record& record) {
    std::vector<serdes::HeaderView> headers;
    for (const auto& header : record.headers)
        headers.push_back(
            {{header.name.constData(), static_cast<std::size_t>(header.name.size())}, viewOfBytes(header.value)});
    return headers;
}

/// The binary logarithm of the number of pseudonyms that have the shape of `text`, or less.
double bitsOfShape(std::string_view text) {
    const auto digits = std::ranges::count_if(text, [](char c) { return c >= '0' && c <= '9'; });
    auto letters = std::ranges::count_if(text, [](char c) { return (c | ' ') >= 'a' && (c | ' ') <= 'z'; });
    if (digits > 0) // The prefix of an ID such as ORD-14291 is kept.
        letters -= std::min<std::ptrdiff_t>(letters, 3);
    const bool isDate = text.size() >= 10 && text[4] == '-' && text[7] == '-';
    const bool isTimeOrAddress = text.contains(':') || std::ranges::count(text, '.') == 3;
    if (letters == 0 && (isDate || isTimeOrAddress)) // These have far fewer values than their digits suggest.
        return 0;
    return static_cast<double>(digits) * std::log2(10) + static_cast<double>(letters) * std::log2(26);
}

/// Whether `hide` or `last4` could have made the text.
bool isStarred(std::string_view text) {
    if (!text.starts_with('*'))
        return false;
    const auto rest = text.substr(std::min(text.find_first_not_of('*'), text.size()));
    return rest.empty() || QString::fromUtf8(rest).size() == 4;
}

bool isEmailPseudonym(std::string_view text) {
    constexpr std::string_view kStart = "user";
    constexpr std::string_view kEnd = "@example.com";
    constexpr std::size_t kHashSize = 16;
    return text.size() == kStart.size() + kHashSize + kEnd.size() && text.starts_with(kStart) && text.ends_with(kEnd) &&
           text.find_first_not_of("abcdefghijklmnopqrstuvwxyz234567") == kStart.size() + kHashSize;
}

/// The value as Substitutes has written it.
std::string spellingOf(const serdes::Leaf& leaf) {
    using enum serdes::Leaf::Kind;
    std::string text;
    if (leaf.kind == Integer || leaf.kind == Moment)
        text = std::to_string(leaf.integer);
    else if (leaf.kind == Unsigned)
        text = std::to_string(static_cast<std::uint64_t>(leaf.integer));
    else if (leaf.kind == Real || leaf.kind == Single)
        serdes::appendReal(text, leaf.real, leaf.kind == Single);
    else if (leaf.kind == Bool)
        text = leaf.truth ? "true" : "false";
    else
        text = leaf.text;
    return text;
}

} // namespace

struct SubstituteFinder::Private final : serdes::Sink {
    bool field(std::string_view name) override {
        path.resize(groupEnds.back());
        path.append(".").append(name);
        return true;
    }
    bool element(std::size_t) override {
        path.resize(groupEnds.back());
        return true;
    }
    void open(bool, const serdes::ValueSpan&) override { groupEnds.push_back(path.size()); }
    void close(qsizetype) override { groupEnds.pop_back(); }
    void restart() override {
        if (!groupEnds.empty())
            path.resize(groupEnds.front());
        groupEnds.clear();
    }
    void leaf(const serdes::Leaf& leaf, const serdes::ValueSpan& spot) override {
        if (leaf.kind == serdes::Leaf::Kind::Null)
            return;
        judge(spellingOf(leaf));
        if (!groupEnds.empty())
            opener.walk(leaf, spot, *this);
    }

    /// Whether `test` holds for the current path, or for that of a group that contains it.
    bool holdsOnPath(const std::function<bool(std::string_view)>& test) const {
        for (std::size_t end = path.size(); end != std::string::npos; end = path.rfind('.', end - 1)) {
            const auto group = std::string_view(path).substr(0, end);
            if (const auto rule = rules.find(group); rule != rules.end() && rule->second == Method::Show)
                return false;
            if (test(group))
                return true;
        }
        return false;
    }
    [[nodiscard]] bool hasRule() const {
        return holdsOnPath([this](std::string_view group) { return rules.contains(group); });
    }
    [[nodiscard]] bool wasMaskedWithin(std::chrono::hours time) const {
        return holdsOnPath([&](std::string_view group) { return isWithin(traceOf(Kind::Field, group), time); });
    }
    [[nodiscard]] HandedOut::Trace traceOf(Kind kind, std::string_view text) const {
        return handedOut ? handedOut->find(kind, text) : HandedOut::Trace();
    }
    static bool isWithin(const HandedOut::Trace& trace, std::chrono::hours time) {
        return trace.age && *trace.age <= time;
    }

    /// The more values were handed out and are sent, the likelier it is that two of them are equal by chance.
    [[nodiscard]] bool isBeyondChance(std::string_view pseudonym) const {
        return bitsOfShape(pseudonym) >= std::log2(handedOut->estimatedCount() * (valueCount + keyCount)) + kMarginBits;
    }

    [[nodiscard]] bool mayBeMaskedKey(std::string_view text) const;
    void judge(std::string_view text);
    void read(const serdes::Part& part, serdes::Decoder::Memory& memory);
    void checkRemovedFields(const client::Record& record);

    std::map<std::string, Method, std::less<>> rules; ///< Those of the topic, by plainPathOf().
    std::shared_ptr<HandedOut> handedOut;
    std::unique_ptr<serdes::Decoder> decoder;
    serdes::Decoder::Memory keyMemory, valueMemory;
    double valueCount = 0, keyCount = 0;
    bool isInDoubt = false;

    // These describe the current message.
    std::string path;
    std::vector<std::size_t> groupEnds; ///< The length of the path of each open group.
    serdes::FieldOpener opener;
    std::set<std::string, std::less<>> missing; ///< The fields with the method `remove` that have had no value yet.
    QStringList found, removed;
    bool judgesOnlyKey = false, hasMaskedKey = false;
};

bool SubstituteFinder::Private::mayBeMaskedKey(std::string_view text) const {
    const auto pseudonym = traceOf(Kind::Pseudonym, text);
    if (pseudonym.age && hasRule() && isBeyondChance(text))
        return true;
    if (!wasMaskedWithin(HandedOut::kRecent))
        return false;
    if (isWithin(pseudonym, HandedOut::kRecent))
        return true;
    return hasRule() && (pseudonym.mayBeForgotten || isWithin(traceOf(Kind::Common, text), HandedOut::kRecent));
}

void SubstituteFinder::Private::judge(std::string_view text) {
    if (text.empty())
        return;
    if (judgesOnlyKey) {
        hasMaskedKey = hasMaskedKey || mayBeMaskedKey(text);
        return;
    }
    if (!missing.empty() && text != "0" && text != "false")
        holdsOnPath([this](std::string_view group) { return missing.erase(std::string(group)) > 0; });
    ++valueCount;
    const auto pseudonym = traceOf(Kind::Pseudonym, text);
    const auto common = traceOf(Kind::Common, text);
    // Some applications put stars into their own data, so the shape alone proves nothing.
    const bool hasStars = isStarred(text);
    if ((pseudonym.age && isBeyondChance(text)) || (isEmailPseudonym(text) && hasRule()) ||
        (hasStars && common.age && (hasRule() || wasMaskedWithin(HandedOut::kLifetime)))) {
        found.append(QString::fromStdString(path));
        return;
    }
    if (isInDoubt)
        return;
    const bool mayBeRecent = isWithin(pseudonym, HandedOut::kRecent) || isWithin(common, HandedOut::kRecent) ||
                             pseudonym.mayBeForgotten || text == "false"; // Every masked boolean is false.
    isInDoubt = (mayBeRecent && wasMaskedWithin(HandedOut::kRecent)) || (hasStars && hasRule());
}

void SubstituteFinder::Private::read(const serdes::Part& part, serdes::Decoder::Memory& memory) {
    const auto begin = [&] {
        path = part.isKey ? "key" : "value";
        groupEnds.clear();
    };
    begin();
    // The decoder would check plain JSON before it is walked.
    if (part.bytes.starts_with('{') && !serdes::mayBeEnvelope(part.bytes) && serdes::walkJson(part.bytes, *this))
        return;
    begin();
    const auto outcome = decoder->tell(part, *this, serdes::SchemaSource::Wait::Yes, &memory);
    if (outcome.id && !outcome.schema)
        memory = {}; // The registry may answer later.
    if (outcome.isTold())
        return;
    const auto content = part.bytes.substr(static_cast<std::size_t>(outcome.begin));
    begin();
    if (outcome.format == serdes::Format::Json && serdes::walkJson(content, *this))
        return;
    begin();
    judge(content);
}

/// The method `remove` leaves nothing to recognize.
void SubstituteFinder::Private::checkRemovedFields(const client::Record& record) {
    removed.clear();
    for (const auto& field : missing) {
        const bool isOfValue = field.starts_with("value");
        if ((isOfValue && !record.value) || !isWithin(traceOf(Kind::Field, field), HandedOut::kRecent))
            continue;
        isInDoubt = true;
        if (isOfValue)
            removed.append(QString::fromStdString(field));
    }
}

SubstituteFinder::SubstituteFinder(std::unique_ptr<Private> state)
    : m_private(std::move(state)) {}

SubstituteFinder::~SubstituteFinder() = default;

Result<std::unique_ptr<SubstituteFinder>> SubstituteFinder::open(const operations::Context& context,
                                                                 const QString& topic) {
    auto state = std::make_unique<Private>();
    const auto source = context.backend<MaskSource>();
    if (source)
        for (const auto& rule : (*source)->load(true).rulesFor(topic))
            state->rules[plainPathOf(rule.field)] = rule.method;
    // The reader of the same pipe may not have created the table yet. It can do so only if some cluster has rules.
    const QString database = store::databasePath();
    state->handedOut = HandedOut::open(HandedOut::fileBeside(database), !store::isKnownEmpty(database, "mask_rule"));
    if (state->handedOut || !state->rules.empty())
        state->decoder = std::make_unique<serdes::Decoder>(serdes::Choice(),
                                                           registry::Registry::of(context.cluster().config), topic);
    return std::unique_ptr<SubstituteFinder>(new SubstituteFinder(std::move(state)));
}

bool SubstituteFinder::isActive() const {
    return m_private->decoder != nullptr;
}

QStringList SubstituteFinder::find(const client::Record& record) {
    if (!isActive())
        return {};
    auto& d = *m_private;
    d.opener = {};
    for (const auto& [field, method] : d.rules)
        if (method == Method::Remove)
            d.missing.insert(field);
    const auto headers = viewsOfHeaders(record);
    for (const auto& header : record.headers) {
        d.path.assign("headers.").append(header.name.constData(), static_cast<std::size_t>(header.name.size()));
        d.judge(viewOfBytes(header.value));
    }
    if (record.key)
        d.read({viewOfBytes(record.key), true, headers}, d.keyMemory);
    if (record.value)
        d.read({viewOfBytes(record.value), false, headers, viewOfBytes(record.key)}, d.valueMemory);
    d.checkRemovedFields(record);
    d.found.removeDuplicates();
    return std::exchange(d.found, {});
}

bool SubstituteFinder::isInDoubt() const {
    return m_private->isInDoubt;
}

QStringList SubstituteFinder::removedFields() const {
    return m_private->removed;
}

bool SubstituteFinder::hasRules() const {
    return !m_private->rules.empty();
}

bool SubstituteFinder::mayHaveMaskedKey(const client::Record& record) {
    if (!hasRules() || !record.key)
        return false;
    auto& d = *m_private;
    const auto headers = viewsOfHeaders(record);
    d.opener = {};
    ++d.keyCount;
    d.judgesOnlyKey = true;
    d.read({viewOfBytes(record.key), true, headers}, d.keyMemory);
    d.judgesOnlyKey = false;
    return std::exchange(d.hasMaskedKey, false);
}

} // namespace models::masking
