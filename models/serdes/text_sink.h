#pragma once
// A sink for code that looks for a text anywhere in a message, such as a search or a trace. One thread.

#include "models/serdes/wrapped_fields.h"

namespace models::serdes {

/// Gives each value as the window writes it, and leads into the JSON that a field holds. A subclass that overrides
/// field() must call this class's field(), too.
class TextSink : public Sink {
public:
    bool field(std::string_view name) override {
        m_isBase64 = name == "data_base64";
        return true;
    }
    void leaf(const Leaf& leaf, const ValueSpan& spot) final;
    /// Why a wrapped field could not be opened.
    [[nodiscard]] const QString& problem() const { return m_opener.problem(); }

protected:
    virtual void text(std::string_view text, Leaf::Kind kind) = 0;
    /// A field as it is stored, after text() has been given what is inside.
    virtual void wrapping(std::string_view /*stored*/) {}

private:
    FieldOpener m_opener;
    bool m_isBase64 = false;
};

} // namespace models::serdes
