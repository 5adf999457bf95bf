#include "models/serdes/window_key.h"

#include "models/serdes/byte_reader.h"
#include "models/serdes/number_text.h"

namespace models::serdes {
namespace {

/// The time that begins `fromEnd` bytes before the end, if it is plausible and an inner key comes before it.
std::optional<std::int64_t> plausibleTime(std::string_view key, qsizetype fromEnd) {
    constexpr std::int64_t kEarliestMs = 1'000'000'000'000, kLatestMs = 4'102'444'800'000;
    if (std::ssize(key) <= fromEnd)
        return std::nullopt;
    const auto time = ByteReader(key, std::ssize(key) - fromEnd, std::ssize(key)).big<std::int64_t>();
    return time >= kEarliestMs && time <= kLatestMs ? std::optional(time) : std::nullopt;
}

} // namespace

std::size_t windowSuffixSize(WindowLayout layout) {
    return layout == WindowLayout::Window ? 8 : layout == WindowLayout::StoredWindow ? 12 : 16;
}

bool isStreamsTopic(std::string_view topic) {
    return topic.ends_with("-changelog") || topic.ends_with("-repartition");
}

std::optional<WindowLayout> guessWindowLayout(std::string_view key) {
    if (const auto start = plausibleTime(key, 8))
        return plausibleTime(key, 16).value_or(0) >= *start ? WindowLayout::Session : WindowLayout::Window;
    return plausibleTime(key, 12) ? std::optional(WindowLayout::StoredWindow) : std::nullopt;
}

WindowLayout timeWindowLayout(std::string_view key, bool inChangelog) {
    const bool isStored = !plausibleTime(key, 8) && (inChangelog || plausibleTime(key, 12));
    return isStored ? WindowLayout::StoredWindow : WindowLayout::Window;
}

WindowKeySink::WindowKeySink(Sink& to)
    : m_to(to)
    , m_wantsKey(openKey()) {}

bool WindowKeySink::openKey() {
    m_to.open(true, {});
    return m_to.field("key");
}

void WindowKeySink::restart() {
    m_to.restart();
    openKey();
}

void WindowKeySink::finish(std::string_view key, WindowLayout layout) {
    const auto size = std::ssize(key);
    const auto begin = size - static_cast<qsizetype>(windowSuffixSize(layout));
    const auto addTime = [&](std::string_view name, qsizetype at) {
        if (!m_to.field(name))
            return;
        const auto time = ByteReader(key, at, size).big<std::int64_t>();
        std::string text;
        appendTimestamp(text, time, 3, false);
        m_to.leaf({.kind = Leaf::Kind::Moment, .integer = time, .text = text}, {at, at + 8});
    };
    addTime("windowStart", layout == WindowLayout::Session ? begin + 8 : begin);
    if (layout == WindowLayout::Session)
        addTime("windowEnd", begin);
    if (layout == WindowLayout::StoredWindow && m_to.field("sequence"))
        m_to.leaf({.kind = Leaf::Kind::Integer, .integer = ByteReader(key, size - 4, size).big<std::int32_t>()},
                  {size - 4, size});
    m_to.close(size);
}

} // namespace models::serdes
