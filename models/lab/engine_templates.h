#pragma once
// The templates by which engine_sentences.h recognizes the engine's texts.

#include "models/lab/engine_sentences.h"

#include <array>
#include <span>

namespace models::lab {

/// The first template of a kind that matches is used, so the more specific one comes first.
struct EngineTemplate {
    struct Text {
        const char* source = nullptr; ///< It has %1 to %4 in this order, or is a counted noun: "%Ln batch(es)".
        const char* note = nullptr;
    };
    Phrase kind = Phrase::Name;
    Text text = {};
    std::array<Phrase, 4> arguments = {};
};

std::span<const EngineTemplate> faultTemplates();
std::span<const EngineTemplate> eventTemplates();
std::span<const EngineTemplate> checkupTemplates();
std::span<const EngineTemplate> inspectorTemplates();
std::span<const EngineTemplate> noticeTemplates();
std::span<const EngineTemplate> syntaxTemplates();
std::span<const EngineTemplate> refusalTemplates();

inline auto allEngineTemplates() {
    return std::array{faultTemplates(),  eventTemplates(),  checkupTemplates(), inspectorTemplates(),
                      noticeTemplates(), syntaxTemplates(), refusalTemplates()};
}

} // namespace models::lab
