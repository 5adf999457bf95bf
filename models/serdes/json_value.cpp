#include "models/serdes/json_value.h"

#include "models/serdes/number_parse.h"
#include "models/serdes/number_text.h"

#include <algorithm>
#include <cmath>

namespace models::serdes {
namespace {

using Kind = JsonValue::Kind;

/// What JsonWriter would write of it: a person gets that to see, and it comes back as that.
std::string readable(std::string_view text) {
    return isUtf8(text) ? std::string(text)
                        : QString::fromUtf8(text.data(), static_cast<qsizetype>(text.size())).toStdString();
}

void tell(const JsonValue& value, Sink& to) {
    switch (value.kind) {
    case Kind::Null:
        return to.leaf({}, {});
    case Kind::Bool:
        return to.leaf({.kind = Leaf::Kind::Bool, .truth = value.truth}, {});
    case Kind::Number:
        return to.leaf({.kind = Leaf::Kind::Decimal, .text = value.text}, {});
    case Kind::Text:
        return to.leaf({.kind = Leaf::Kind::Text, .text = value.text}, {});
    case Kind::Object:
    case Kind::Array:
        break;
    }
    const bool object = value.kind == Kind::Object;
    to.open(object, {});
    for (std::size_t i = 0; i < value.children.size(); ++i) {
        const auto& child = value.children[i];
        if (object ? to.field(child.name) : to.element(i))
            tell(child, to);
    }
    to.close(0);
}

} // namespace

const JsonValue* JsonValue::find(std::string_view member) const {
    const auto it = std::find_if(children.rbegin(), children.rend(),
                                 [member](const JsonValue& child) { return child.name == member; });
    return kind == Kind::Object && it != children.rend() ? &*it : nullptr;
}

const JsonValue* JsonValue::child(std::string_view step) const {
    if (kind != Kind::Array)
        return find(step);
    const auto index = unsignedOf(step);
    return index && *index < children.size() ? &children[*index] : nullptr;
}

bool same(const JsonValue& a, const JsonValue& b) {
    if (a.kind != b.kind || a.truth != b.truth || a.text != b.text || a.children.size() != b.children.size())
        return false;
    for (std::size_t i = 0; i < a.children.size(); ++i)
        if ((a.kind == Kind::Object && a.children[i].name != b.children[i].name) || !same(a.children[i], b.children[i]))
            return false;
    return true;
}

void appendJson(std::string& to, const JsonValue& value, JsonWriter::Style style) {
    JsonWriter writer(to, style);
    tell(value, writer);
}

bool ValueSink::field(std::string_view name) {
    m_name = readable(name);
    return true;
}

bool ValueSink::element(std::size_t) {
    m_name.clear();
    return true;
}

JsonValue* ValueSink::next(const ValueSpan& spot) {
    JsonValue* value = m_root;
    if (!m_path.empty()) {
        m_path.back()->children.emplace_back();
        value = &m_path.back()->children.back();
        value->name = std::exchange(m_name, {});
    }
    value->begin = spot.begin;
    value->end = spot.end;
    value->isDefault = spot.isDefault;
    return value;
}

void ValueSink::open(bool object, const ValueSpan& spot) {
    auto* value = next(spot);
    value->kind = object ? Kind::Object : Kind::Array;
    m_path.push_back(value);
}

void ValueSink::close(qsizetype end) {
    m_path.back()->end = std::max(end, m_path.back()->begin);
    m_path.pop_back();
}

void ValueSink::leaf(const Leaf& leaf, const ValueSpan& spot) {
    auto* value = next(spot);
    using Of = Leaf::Kind;
    const auto number = [value](std::string digits) {
        value->kind = Kind::Number;
        value->text = std::move(digits);
    };
    switch (leaf.kind) {
    case Of::Null:
        break;
    case Of::Bool:
        value->kind = Kind::Bool;
        value->truth = leaf.truth;
        break;
    case Of::Integer:
        number(std::to_string(leaf.integer));
        break;
    case Of::Unsigned:
        number(std::to_string(static_cast<std::uint64_t>(leaf.integer)));
        break;
    case Of::Real:
    case Of::Single:
        value->kind = std::isfinite(leaf.real) ? Kind::Number : Kind::Text;
        appendReal(value->text, leaf.real, leaf.kind == Of::Single);
        break;
    case Of::Decimal:
        number(std::string(leaf.text));
        break;
    case Of::Bytes:
        value->kind = Kind::Text;
        appendBase64(value->text, leaf.text);
        break;
    case Of::Text:
    case Of::Name:
    case Of::Moment:
        value->kind = Kind::Text;
        value->text = readable(leaf.text);
        break;
    }
}

void ValueSink::restart() {
    *m_root = {};
    m_path.clear();
    m_name.clear();
}

} // namespace models::serdes
