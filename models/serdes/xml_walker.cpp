#include "models/serdes/xml_walker.h"

#include "models/serdes/text.h"

#include <expat.h>
#include <unordered_map>

namespace models::serdes {
namespace {

constexpr std::size_t kXmlBytesMax = 64 << 20;
constexpr int kXmlElementsMax = 1'000'000;
constexpr std::string_view kXmlSpace = " \t\r\n";

/// An element or an attribute. Siblings of one name may stand apart, so those that the sink may want are
/// collected before they are reported.
struct XmlNode {
    std::string name, text;
    ValueSpan spot;
    std::vector<XmlNode> children;
    bool isGroup = false; ///< it has children, wanted or not
};

class XmlReader {
public:
    explicit XmlReader(const Sink& sink)
        : m_sink(sink) {}
    QString read(std::string_view utf8, XmlNode& document) {
        auto* parser = m_parser.get();
        m_open = {&document};
        XML_SetUserData(parser, this);
        XML_SetElementHandler(
            parser, [](void* self, const char* name, const char** attributes) { of(self).start(name, attributes); },
            [](void* self, const char*) { of(self).end(); });
        XML_SetCharacterDataHandler(parser, [](void* self, const char* text, int size) {
            if (of(self).m_skipping == 0)
                of(self).m_open.back()->text.append(text, static_cast<std::size_t>(size));
        });
        XML_SetEntityDeclHandler(parser,
                                 [](void* self, auto...) { of(self).refuse(Text::tr("it declares entities")); });
        XML_SetAttlistDeclHandler(parser, [](void* self, auto...) { ++of(self).m_declaredAttributes; });
        if (XML_Parse(parser, utf8.data(), static_cast<int>(utf8.size()), 1) == XML_STATUS_OK || !m_refusal.isEmpty())
            return m_refusal;
        return Text::tr("%1 at line %2, column %3")
            .arg(QLatin1String(XML_ErrorString(XML_GetErrorCode(parser))))
            .arg(XML_GetCurrentLineNumber(parser))
            .arg(XML_GetCurrentColumnNumber(parser) + 1);
    }

private:
    static XmlReader& of(void* self) { return *static_cast<XmlReader*>(self); }
    [[nodiscard]] ValueSpan tag() const {
        const qsizetype begin = XML_GetCurrentByteIndex(m_parser.get());
        return {begin, begin + XML_GetCurrentByteCount(m_parser.get())};
    }
    void refuse(const QString& why) {
        m_refusal = why;
        XML_StopParser(m_parser.get(), XML_FALSE);
    }
    void start(const char* name, const char** attributes) {
        // Only those in the tag: defaults of a DTD would be copied for every element.
        const int written = XML_GetSpecifiedAttributeCount(m_parser.get());
        m_open.back()->isGroup = true;
        if (m_skipping > 0 || !m_sink.mayWant(m_open.size() - 1, name)) {
            ++m_skipping;
        } else {
            auto& element = m_open.back()->children.emplace_back(XmlNode{name, {}, tag(), {}, written > 0});
            for (int i = 0; i < written; i += 2)
                if (auto attribute = std::string("@") + attributes[i]; m_sink.mayWant(m_open.size(), attribute))
                    element.children.push_back({std::move(attribute), attributes[i + 1], element.spot, {}});
            m_open.push_back(&element);
        }
        m_count += 1 + written / 2 + m_declaredAttributes / 100; // expat may visit them all, which is quick.
        if (m_open.size() + m_skipping > kDepthMax)
            refuse(Text::tr("it is nested more than %1 levels deep").arg(kDepthMax));
        else if (m_count > kXmlElementsMax)
            refuse(Text::tr("it has more than %L1 elements and attributes").arg(kXmlElementsMax));
    }
    void end() {
        if (m_skipping > 0) {
            --m_skipping;
            return;
        }
        m_open.back()->spot.end = std::max(m_open.back()->spot.end, tag().end);
        m_open.pop_back();
    }

    const Sink& m_sink;
    std::unique_ptr<XML_ParserStruct, decltype(&XML_ParserFree)> m_parser{XML_ParserCreate("UTF-8"), &XML_ParserFree};
    std::vector<XmlNode*> m_open; ///< a parent only grows while none of its children is open
    std::size_t m_skipping = 0;   ///< open elements that are not collected
    QString m_refusal;
    int m_count = 0;
    int m_declaredAttributes = 0;
};

void emitXml(const XmlNode& node, Sink& sink) {
    const Leaf text{.kind = Leaf::Kind::Text, .text = node.text, .untyped = true};
    if (!node.isGroup)
        return sink.leaf(text, node.spot);
    std::unordered_map<std::string_view, std::vector<const XmlNode*>> byName;
    for (const auto& child : node.children)
        byName[child.name].push_back(&child);
    sink.open(true, node.spot);
    for (const auto& child : node.children) {
        const auto& all = byName[child.name];
        if (all.front() != &child || !sink.field(child.name))
            continue;
        if (all.size() == 1 && !sink.expectsArray()) {
            emitXml(child, sink);
            continue;
        }
        sink.open(false, child.spot);
        for (std::size_t i = 0; i < all.size(); ++i)
            if (sink.element(i))
                emitXml(*all[i], sink);
        sink.close(all.back()->spot.end);
    }
    if (node.text.find_first_not_of(kXmlSpace) != std::string::npos && sink.field("#text"))
        sink.leaf(text, node.spot);
    sink.close(node.spot.end);
}

} // namespace

bool looksLikeXml(std::string_view text) {
    const auto first = text.find_first_not_of(kXmlSpace);
    if (first == std::string_view::npos || text[first] != '<' || first + 1 == text.size())
        return false;
    const auto next = static_cast<unsigned char>(text[first + 1]);
    return next == '?' || next == '!' || next >= 0x80 || std::isalpha(next) != 0;
}

QString walkXml(std::string_view utf8, Sink& sink) {
    if (utf8.size() > kXmlBytesMax)
        return Text::tr("it is larger than %1 MB").arg(kXmlBytesMax >> 20);
    XmlNode document{{}, {}, {0, std::ssize(utf8)}, {}};
    QString why = XmlReader(sink).read(utf8, document);
    if (why.isEmpty())
        emitXml(document, sink);
    return why;
}

} // namespace models::serdes
