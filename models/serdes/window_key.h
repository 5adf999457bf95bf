#pragma once
// Inside models/serdes: the keys of Kafka Streams' windows, which are a key in any format followed by times.

#include "models/serdes/value_sink.h"

#include <optional>

namespace models::serdes {

enum class WindowLayout {
    Window,       ///< The window's start. Repartition and output topics have it.
    StoredWindow, ///< The start and a sequence number, as in the changelog of a window store.
    Session,      ///< The session's end and start.
};

/// The number of bytes that follow the inner key.
std::size_t windowSuffixSize(WindowLayout layout);
/// Whether Kafka Streams names its changelog and repartition topics like this.
bool isStreamsTopic(std::string_view topic);
/// Nothing marks such a key, so this looks for times between the years 2001 and 2100 at its end.
std::optional<WindowLayout> guessWindowLayout(std::string_view key);
/// The layout of a key that is known to have a time window.
WindowLayout timeWindowLayout(std::string_view key, bool inChangelog);

/// Builds {"key": …, "windowStart": …} in another sink. The inner key is told to innerKey(), and then finish() is
/// called.
class WindowKeySink final : public Sink {
public:
    explicit WindowKeySink(Sink& to);
    Sink& innerKey() { return m_wantsKey ? static_cast<Sink&>(*this) : m_skip; }
    void finish(std::string_view key, WindowLayout layout);

    bool field(std::string_view name) override { return m_to.field(name); }
    bool element(std::size_t index) override { return m_to.element(index); }
    [[nodiscard]] bool expectsArray() const override { return m_to.expectsArray(); }
    [[nodiscard]] bool mayWant(std::size_t depth, std::string_view name) const override {
        return m_to.mayWant(depth + 1, name);
    }
    void open(bool object, const ValueSpan& spot) override { m_to.open(object, spot); }
    void close(qsizetype end) override { m_to.close(end); }
    void leaf(const Leaf& leaf, const ValueSpan& spot) override { m_to.leaf(leaf, spot); }
    void restart() override;

private:
    bool openKey();
    Sink& m_to;
    NullSink m_skip;
    bool m_wantsKey;
};

} // namespace models::serdes
