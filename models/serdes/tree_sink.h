#pragma once
// Inside models/serdes: decoded values as the tree that a person looks at.

#include "models/serdes/decode.h"
#include "models/serdes/value_sink.h"
#include "models/serdes/wrapped_fields.h"

namespace models::serdes {

class TreeSink : public Sink {
public:
    /// Takes up to `nodesMax`; what comes after them is passed over, see isCut.
    TreeSink(JsonNode* root, int nodesMax)
        : m_root(root)
        , m_nodesMax(nodesMax) {
        restart();
    }
    [[nodiscard]] bool isCut() const { return m_cut; }

    /// For a tree that parseJson() has made of `message`: unfolds the texts that hold JSON, as leaf() does.
    void unfoldJson(std::string_view message);

    bool field(std::string_view name) override;
    bool element(std::size_t index) override;
    void open(bool object, const ValueSpan& spot) override;
    void close(qsizetype end) override;
    void leaf(const Leaf& leaf, const ValueSpan& spot) override;
    void restart() override;

private:
    JsonNode* next(const ValueSpan& spot);
    void unfoldJson(JsonNode& node, std::string_view message);
    JsonNode* m_root;
    const int m_nodesMax;
    int m_left = 0;
    bool m_started = false;
    bool m_cut = false;
    QString m_name;
    FieldOpener m_opener;
    bool m_isInsideField = false;
    QList<JsonNode*> m_path; ///< the open groups: a parent only grows at its end while a child is open
};

} // namespace models::serdes
