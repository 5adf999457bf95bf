#include "models/compose/message_template.h"

#include "models/compose/text.h"
#include "models/serdes/json_problem.h"

#include <algorithm>

namespace models::compose {
namespace {

using serdes::JsonValue;

std::string_view viewOfText(const QByteArray& text) {
    return {text.constData(), static_cast<std::size_t>(text.size())};
}

/// `problem` ends with "at byte 12".
TemplateError jsonErrorOf(const QString& problem, const QByteArray& masked) {
    if (masked.trimmed().isEmpty())
        return {0, masked.size(), Text::tr("The text is empty, but it must be JSON.")};
    const auto parts = serdes::splitJsonProblem(problem).value_or(serdes::JsonProblem{problem, 0});
    qsizetype at = std::clamp<qsizetype>(parts.offset, 0, masked.size() - 1);
    const auto isInsideCharacter = [&masked](qsizetype i) { return i < masked.size() && (masked[i] & 0xC0) == 0x80; };
    while (at > 0 && isInsideCharacter(at))
        --at;
    qsizetype end = at + 1;
    while (isInsideCharacter(end))
        ++end;
    return {at, end, Text::tr("This is not valid JSON: %1.").arg(parts.reason)};
}

} // namespace

QByteArray maskPlaceholders(const QByteArray& text) {
    QByteArray masked = text;
    bool inString = false;
    qsizetype at = 0;
    for (auto mark = nextMark(viewOfText(text), 0); mark; mark = nextMark(viewOfText(text), at)) {
        for (; at < mark->begin; ++at) {
            if (text[at] == '"')
                inString = !inString;
            else if (text[at] == '\\' && inString)
                ++at;
        }
        at = mark->end;
        if (mark->isEscape || !mark->isClosed)
            continue;
        std::fill(masked.begin() + mark->begin, masked.begin() + mark->end, 'x');
        if (!inString)
            masked[mark->begin] = masked[mark->end - 1] = '"';
    }
    return masked;
}

struct MessageTemplate::Place {
    int type = -1;
    FieldName field = {};
    QString path = {};
};

MessageTemplate::MessageTemplate(QByteArray text, std::shared_ptr<const serdes::Outline> outline)
    : m_text(std::move(text))
    , m_outline(std::move(outline))
    , m_generator(m_outline.get()) {}

std::expected<std::unique_ptr<MessageTemplate>, TemplateError> MessageTemplate::parse(const QByteArray& text,
                                                                                      const Options& options) {
    auto made = std::make_unique<MessageTemplate>(text, options.outline);
    // A faulty placeholder is reported first, because it also makes the JSON around it invalid.
    auto pieces = options.hasPlaceholders ? TRY(parsePieces(viewOfText(text), 0, text.size()))
                                          : std::vector<Piece>{{text.toStdString()}};
    const QByteArray masked = options.hasPlaceholders ? maskPlaceholders(text) : text;
    const QByteArray start = masked.left(256).trimmed();
    const bool needsJson = options.syntax == Syntax::Json || options.syntax == Syntax::ForSchema;
    QString problem;
    if (options.syntax == Syntax::ForSchema) {
        auto read = serdes::readForOutline(masked, *options.outline, true, &problem);
        if (!read)
            return std::unexpected(jsonErrorOf(problem, masked));
        made->m_isJson = read->begin >= 0;
        made->m_tree = std::move(*read);
    } else if (needsJson || (options.syntax == Syntax::MaybeJson && (start.startsWith('{') || start.startsWith('[')))) {
        made->m_isJson = serdes::readJson(masked, &made->m_tree, &problem);
        if (!made->m_isJson)
            made->m_jsonError = jsonErrorOf(problem, masked);
        if (!made->m_isJson && needsJson)
            return std::unexpected(*made->m_jsonError);
    }
    if (made->m_isJson && options.hasPlaceholders) {
        TRY(made->findHoles(made->m_tree, {options.outline ? options.outline->root : -1}));
    } else if (!made->m_isJson) {
        made->m_tree = {.kind = JsonValue::Kind::Text, .begin = 0, .end = text.size()};
        if (pieces.size() == 1 && !pieces.front().placeholder)
            made->m_tree.text = pieces.front().text;
        else if (!pieces.empty())
            made->m_holes.push_back({.node = &made->m_tree, .scalar = {std::move(pieces), true, nullptr, -1}});
    }
    return made;
}

std::expected<void, TemplateError> MessageTemplate::findHoles(JsonValue& node, const Place& place) {
    const auto hasMark = [this](qsizetype begin, qsizetype end) {
        return viewOfText(m_text)
            .substr(static_cast<std::size_t>(begin), static_cast<std::size_t>(end - begin))
            .contains("{{");
    };
    if (node.nameBegin >= 0 && hasMark(node.nameBegin, node.nameEnd))
        TRY(addHole(node, place, true));
    if (!hasMark(node.begin, node.end))
        return {};
    if (!node.isGroup())
        return addHole(node, place, false);
    const bool isList = node.kind == JsonValue::Kind::Array;
    const int record = m_outline ? m_outline->soleAlternative(place.type) : -1;
    for (std::size_t i = 0; i < node.children.size(); ++i) {
        auto& child = node.children[i];
        const std::string step = isList ? std::to_string(i) : child.name;
        const QString name = QString::fromStdString(step);
        Place inner{m_outline ? m_outline->typeOfChild(place.type, step, &node) : -1};
        inner.field = isList ? FieldName{place.field.name.empty() ? "item" : place.field.name, place.field.owner, false}
                             : FieldName{step, record >= 0 ? m_outline->at(record).label : "", &node == &m_tree};
        inner.path = isList                 ? QStringLiteral("%1[%2]").arg(place.path, name)
                     : place.path.isEmpty() ? name
                                            : QStringLiteral("%1.%2").arg(place.path, name);
        TRY(findHoles(child, inner));
    }
    return {};
}

std::expected<void, TemplateError> MessageTemplate::addHole(JsonValue& node, const Place& place, bool isName) {
    const qsizetype begin = isName ? node.nameBegin : node.begin, end = isName ? node.nameEnd : node.end;
    const bool isQuoted = m_text[begin] == '"';
    const qsizetype quote = isQuoted ? 1 : 0;
    Hole hole{&node, place.path, isName};
    hole.scalar = {TRY(parsePieces(viewOfText(m_text), begin + quote, end - quote, true)), isQuoted,
                   isName ? nullptr : m_outline.get(), place.type};
    if (const auto* alone = hole.scalar.alone(); alone != nullptr && alone->kind == Placeholder::Kind::Any && !isName)
        hole.generated = m_generator.prepare(place.type, place.field);
    m_holes.push_back(std::move(hole));
    return {};
}

void MessageTemplate::fill(Filling& filling) {
    for (const auto& hole : m_holes) {
        if (hole.isName) {
            hole.node->name.clear();
            hole.scalar.append(filling, hole.node->name);
        } else if (hole.generated >= 0) {
            m_generator.fill(hole.generated, filling, *hole.node);
        } else {
            hole.scalar.fill(filling, *hole.node);
        }
    }
}

void MessageTemplate::appendText(std::string& to) const {
    if (!m_isJson) {
        to += m_tree.text;
        return;
    }
    qsizetype at = 0;
    for (const auto& hole : m_holes) {
        const auto& node = *hole.node;
        to.append(m_text.constData() + at, static_cast<std::size_t>((hole.isName ? node.nameBegin : node.begin) - at));
        if (hole.isName)
            serdes::appendJsonText(to, node.name);
        else
            serdes::appendJson(to, node);
        at = hole.isName ? node.nameEnd : node.end;
    }
    to.append(m_text.constData() + at, static_cast<std::size_t>(m_text.size() - at));
}

int MessageTemplate::choicesMax() const {
    std::size_t most = 0;
    for (const auto& hole : m_holes)
        for (const auto& piece : hole.scalar.pieces())
            most = std::max(most, piece.placeholder ? piece.placeholder->choices.size() : 0);
    return static_cast<int>(most);
}

} // namespace models::compose
