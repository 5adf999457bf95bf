#include "models/yaml/reader.h"

#include <QCoreApplication>
#include <QHash>
#include <QSet>
#include <sstream>
#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/exceptions.h>
#include <yaml-cpp/parser.h>

namespace models::yaml {
namespace {

using namespace Qt::StringLiterals;

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Yaml)
};

constexpr std::size_t kDepthMax = 64;
constexpr int kOpenBracketsMax = 2000;
/// Aliases may add this many nodes, and one more for each character of the text.
constexpr qint64 kAliasedNodesMax = 200'000;
constexpr qsizetype kCharactersPerNode = 64;
/// yaml-cpp accepts a quote that is never closed, and takes the rest of the file for its text. So this comment is
/// appended to the input, and a value that contains it has swallowed the end.
constexpr std::string_view kEndComment = "#\x01\x02end\x02\x01";

/// Ends parsing from inside one of yaml-cpp's callbacks, which can return nothing.
struct Refusal {
    int line = 0;
    QString reason;
};

QString tooDeep() {
    return Text::tr("The document is nested too deeply.");
}

class TreeBuilder final : public YAML::EventHandler {
public:
    explicit TreeBuilder(qsizetype textSize)
        : m_aliasBudget(kAliasedNodesMax + textSize) {}

    Node takeRoot() { return std::move(m_root); }

    void OnDocumentStart(const YAML::Mark&) override {}
    void OnDocumentEnd() override { m_isComplete = true; }
    void OnNull(const YAML::Mark& mark, YAML::anchor_t anchor) override {
        if (!m_isComplete) // A final "---" starts an empty document, which does no harm.
            finish({started(Node(), mark, {}), anchor});
    }
    void OnScalar(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                  const std::string& value) override {
        if (value.contains(kEndComment))
            throw Refusal{mark.line + 1, Text::tr("The text that starts here never ends. Check its quotes.")};
        // The extra character keeps Qt from dropping a byte order mark at the start of the value.
        Node node = Node::text(QString::fromStdString(' ' + value).sliced(1));
        node.isPlain = tag != "!" && tag != "tag:yaml.org,2002:str";
        const qint64 weight = 1 + node.scalar.size() / kCharactersPerNode;
        finish({started(std::move(node), mark, tag), anchor, weight});
    }
    void OnAlias(const YAML::Mark& mark, YAML::anchor_t anchor) override {
        const auto found = m_anchors.constFind(anchor);
        if (found == m_anchors.cend())
            throw Refusal{mark.line + 1, Text::tr("An alias cannot refer to something that contains it.")};
        chargeCopy(m_aliasBudget, *found, mark.line + 1);
        if (m_open.size() + found->height > kDepthMax)
            throw Refusal{mark.line + 1, tooDeep()};
        finish({started(found->node, mark, {}), YAML::NullAnchor, found->weight, found->height});
    }
    void OnSequenceStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                         YAML::EmitterStyle::value) override {
        open(started(Node::list(), mark, tag), anchor);
    }
    void OnMapStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                    YAML::EmitterStyle::value) override {
        open(started(Node::map(), mark, tag), anchor);
    }
    void OnSequenceEnd() override { close(); }
    void OnMapEnd() override { close(); }

private:
    struct Subtree {
        Node node;
        YAML::anchor_t anchor = YAML::NullAnchor;
        qint64 weight = 1; ///< Roughly the number of its nodes.
        std::size_t height = 0;
    };
    struct Collection {
        Subtree tree;
        std::optional<Node> key = {}; ///< It is waiting for its value.
        QHash<QString, int> keyLines = {};
        std::vector<Entry> merged = {};
    };

    [[nodiscard]] Node started(Node node, const YAML::Mark& mark, const std::string& tag) const {
        node.line = mark.line + 1;
        if (m_isComplete)
            throw Refusal{node.line, Text::tr("A second document starts here. The file must contain only one.")};
        if (tag.size() > 1 && (!tag.starts_with("tag:yaml.org,2002:") || tag.ends_with(":binary")))
            throw Refusal{node.line, Text::tr("Tags are not supported. Put quotes around a value that starts with !.")};
        return node;
    }

    void open(Node node, YAML::anchor_t anchor) {
        if (m_open.size() >= kDepthMax)
            throw Refusal{node.line, tooDeep()};
        m_open.push_back({{std::move(node), anchor}});
    }

    void close() {
        Collection done = std::move(m_open.back());
        m_open.pop_back();
        for (auto& entry : done.merged) // The map's own keys win, and then the earlier merged ones.
            if (!done.keyLines.contains(entry.key)) {
                done.keyLines.insert(entry.key, entry.line);
                done.tree.node.entries.push_back(std::move(entry));
            }
        finish(std::move(done.tree));
    }

    static void chargeCopy(qint64& budget, const Subtree& tree, int line) {
        budget -= tree.weight;
        if (budget < 0)
            throw Refusal{line, Text::tr("The aliases expand to a document that is too large.")};
    }

    void finish(Subtree tree) {
        if (tree.anchor != YAML::NullAnchor) {
            chargeCopy(m_anchorBudget, tree, tree.node.line);
            m_anchors.insert(tree.anchor, tree);
        }
        if (m_open.empty()) {
            m_root = std::move(tree.node);
            return;
        }
        Collection& parent = m_open.back();
        parent.tree.weight += tree.weight;
        parent.tree.height = std::max(parent.tree.height, tree.height + 1);
        if (parent.tree.node.type == Node::Type::List)
            parent.tree.node.append(std::move(tree.node));
        else if (parent.key)
            addEntry(parent, std::move(tree.node));
        else if (tree.node.type == Node::Type::Scalar)
            parent.key = std::move(tree.node);
        else
            throw Refusal{tree.node.line, Text::tr("A key must be a name. Put quotes around it if it is one.")};
    }

    static void addEntry(Collection& map, Node value) {
        const Node key = *std::exchange(map.key, std::nullopt);
        if (key.isPlain && key.scalar == u"<<") {
            if (value.type != Node::Type::List)
                value = Node::list().append(value);
            for (const auto& source : value.items) {
                if (source.type != Node::Type::Map)
                    throw Refusal{key.line, Text::tr("Only maps can be merged with <<.")};
                map.merged.insert(map.merged.end(), source.entries.begin(), source.entries.end());
            }
            return;
        }
        if (const int first = map.keyLines.value(key.scalar))
            throw Refusal{key.line, Text::tr("%1 appears twice. The first one is in line %2.")
                                        .arg(key.scalar.left(80), QString::number(first))};
        map.keyLines.insert(key.scalar, key.line);
        if (value.type == Node::Type::Null) // yaml-cpp places a missing value where the next token starts.
            value.line = key.line;
        map.tree.node.entries.push_back({key.scalar, std::move(value), key.line});
    }

    Node m_root;
    bool m_isComplete = false;
    std::vector<Collection> m_open;
    QHash<YAML::anchor_t, Subtree> m_anchors;
    qint64 m_aliasBudget;
    qint64 m_anchorBudget = 2 * m_aliasBudget; ///< Each anchor keeps a copy of all that it contains.
};

/// Finds what yaml-cpp would accept silently, or only refuse after it has queued a token for every bracket.
Result<void> checkCharacters(const QString& text) {
    int line = 1;
    int open = 0;
    for (const QChar c : text) {
        if (c == u'\n')
            ++line;
        else if (c.unicode() < u' ' && c != u'\t')
            return fail(ErrorCode::Invalid, {},
                        atLine(line, Text::tr("There is a control character here, so this is not a YAML file.")));
        else if (c == u']' || c == u'}')
            open = std::max(0, open - 1);
        else if ((c == u'[' || c == u'{') && ++open > kOpenBracketsMax)
            return fail(ErrorCode::Invalid, {}, atLine(line, tooDeep()));
    }
    return {};
}

QString syntaxProblem(const YAML::Exception& error, const QString& text) {
    const int lines = static_cast<int>(text.count(u'\n'));
    const int line = std::clamp(error.mark.line + 1, 1, std::max(1, lines));
    const QString content = text.section(u'\n', line - 1, line - 1);
    const auto indentation = std::ranges::find_if(content, [](QChar c) { return !c.isSpace(); }) - content.begin();
    if (content.first(indentation).contains(u'\t'))
        return atLine(line, Text::tr("YAML is indented with spaces, but this line has a tab."));
    if (error.msg.starts_with(YAML::ErrorMsg::UNKNOWN_ANCHOR) || error.msg == YAML::ErrorMsg::ALIAS_NOT_FOUND)
        return atLine(line, Text::tr("This alias has no anchor. Put quotes around a value that starts with *."));
    return atLine(line, Text::tr("This is not valid YAML (%1). Check the indentation and the quotes.")
                            .arg(QString::fromStdString(error.msg)));
}

} // namespace

QString atLine(int line, const QString& reason) {
    return Text::tr("line %1: %2").arg(QString::number(line), reason);
}

Result<Node> read(const QString& text) {
    QString lines = text.startsWith(QChar::ByteOrderMark) ? text.sliced(1) : text;
    lines.replace(u"\r\n"_s, u"\n"_s).replace(u'\r', u'\n');
    TRY(checkCharacters(lines));
    std::istringstream stream(lines.toStdString() + (lines.endsWith(u'\n') ? "" : "\n") + std::string(kEndComment) +
                              '\n');
    TreeBuilder builder(lines.size());
    try {
        YAML::Parser parser(stream);
        // For some stray characters, yaml-cpp reports empty documents without end.
        constexpr int kDocumentsMax = 8;
        for (int documents = 0; parser.HandleNextDocument(builder); ++documents)
            if (documents == kDocumentsMax)
                return fail(
                    ErrorCode::Invalid, {},
                    atLine(static_cast<int>(lines.trimmed().count(u'\n')) + 1,
                           Text::tr("This is not valid YAML: there is a stray character in or before this line.")));
    } catch (const Refusal& refusal) {
        return fail(ErrorCode::Invalid, {}, atLine(refusal.line, refusal.reason));
    } catch (const YAML::Exception& error) {
        return fail(ErrorCode::Invalid, {}, syntaxProblem(error, lines));
    }
    return builder.takeRoot();
}

} // namespace models::yaml
