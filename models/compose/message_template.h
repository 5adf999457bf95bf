#pragma once
// Inside models/compose: the text of a key, a value or a header, read once and filled for each message. JSON becomes a
// tree whose placeholders are filled in place. One thread uses it.

#include "models/compose/value_generator.h"

namespace models::compose {

/// Returns text of the same length in which each placeholder is a JSON string, or part of one. So JSON with
/// placeholders can be read by a JSON parser, and positions stay the same.
QByteArray maskPlaceholders(const QByteArray& text);

class MessageTemplate {
public:
    enum class Syntax {
        Plain,     ///< Any text.
        MaybeJson, ///< Any text. If it is a JSON object or list, what is filled in is valid JSON too.
        Json,
        ForSchema, ///< JSON, but where the schema takes text, the quotes may be left out.
    };
    struct Options {
        Syntax syntax = Syntax::Plain;
        std::shared_ptr<const serdes::Outline> outline = {};
        bool hasPlaceholders = true;
    };
    /// A value, or a member's name, that varies.
    struct Hole {
        serdes::JsonValue* node = nullptr;
        QString path = {}; ///< "items[0].quantity"
        bool isName = false;
        ScalarTemplate scalar = {};
        int generated = -1; ///< For {{any}}: see ValueGenerator::prepare.
    };

    static std::expected<std::unique_ptr<MessageTemplate>, TemplateError> parse(const QByteArray& text,
                                                                                const Options& options);
    MessageTemplate(QByteArray text, std::shared_ptr<const serdes::Outline> outline);

    void fill(Filling& filling);
    /// As it was filled last. Text that is not JSON is one string. `begin` and `end` of the values are positions in the
    /// template, or negative.
    [[nodiscard]] const serdes::JsonValue& tree() const { return m_tree; }
    /// Appends the template's own text with its placeholders filled.
    void appendText(std::string& to) const;

    [[nodiscard]] bool isJson() const { return m_isJson; }
    /// Set if the text only looks like JSON.
    [[nodiscard]] const std::optional<TemplateError>& jsonError() const { return m_jsonError; }
    [[nodiscard]] const std::vector<Hole>& holes() const { return m_holes; }
    /// The most choices that one of its placeholders has.
    [[nodiscard]] int choicesMax() const;

private:
    struct Place;
    std::expected<void, TemplateError> findHoles(serdes::JsonValue& node, const Place& place);
    std::expected<void, TemplateError> addHole(serdes::JsonValue& node, const Place& place, bool isName);

    const QByteArray m_text;
    const std::shared_ptr<const serdes::Outline> m_outline;
    ValueGenerator m_generator;
    serdes::JsonValue m_tree;
    std::vector<Hole> m_holes; ///< In the order of the text.
    bool m_isJson = false;
    std::optional<TemplateError> m_jsonError;
};

} // namespace models::compose
