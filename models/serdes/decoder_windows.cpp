// How a Decoder reads the keys of Kafka Streams' windows.
#include "models/serdes/connect_json.h"
#include "models/serdes/decoder.h"
#include "models/serdes/text.h"
#include "models/serdes/window_key.h"

namespace models::serdes {

std::optional<WindowLayout> Decoder::windowLayout(const Part& part) const {
    if (m_choice.format == Format::SessionKey)
        return WindowLayout::Session;
    if (m_choice.format == Format::WindowKey)
        return timeWindowLayout(part.bytes, m_topic.endsWith(u"-changelog"));
    return m_isStreamsTopic && part.isKey && m_choice.format == Format::Automatic ? guessWindowLayout(part.bytes)
                                                                                  : std::nullopt;
}

bool Decoder::isWindowKey(const Part& part) const {
    return windowLayout(part).has_value();
}

Decoder::Outcome Decoder::asWindowKey(const Part& part, WindowLayout layout, Sink& sink, SchemaSource::Wait wait,
                                      Memory* memory) const {
    Outcome out;
    const auto suffix = windowSuffixSize(layout);
    if (part.bytes.size() < suffix) {
        out.problem = DecoderText::tr("This is too short for a key with a window. Choose another decoder.");
        return out;
    }
    Part inner = part;
    inner.bytes.remove_suffix(suffix);
    WindowKeySink window(sink);
    Sink& ofKey = window.innerKey();
    const Outcome key = byContent(inner, Format::Automatic, ofKey, wait, memory);
    if (!key.isTold()) {
        const auto rest = inner.bytes.substr(static_cast<std::size_t>(key.begin));
        PlacedSink placed(ofKey, key.begin, std::ssize(inner.bytes));
        if (key.format != Format::Json || !walkJson(rest, key.begin == 0 ? ofKey : placed)) {
            ofKey.restart();
            placed.leaf({.kind = key.format == Format::Hex ? Leaf::Kind::Bytes : Leaf::Kind::Text, .text = rest}, {});
        }
    }
    window.finish(part.bytes, layout);
    out.format = layout == WindowLayout::Session ? Format::SessionKey : Format::WindowKey;
    out.guessed = m_choice.format == Format::Automatic;
    out.pending = key.pending;
    out.problem = key.problem;
    return out;
}

} // namespace models::serdes
