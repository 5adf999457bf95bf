#include "models/manual/markdown.h"

#include <md4c.h>
#include <optional>

namespace models::manual {

using namespace Qt::StringLiterals;

namespace {

QString textOfAttribute(const MD_ATTRIBUTE& attribute) {
    return QString::fromUtf8(attribute.text, attribute.size);
}

/// Turns md4c's nested events into a flat list of blocks.
class BlockBuilder {
public:
    [[nodiscard]] const QList<Block>& blocks() const { return m_blocks; }

    void enterBlock(MD_BLOCKTYPE type, const void* detail) {
        if (type == MD_BLOCK_UL) {
            m_nextNumbers.emplace_back();
        } else if (type == MD_BLOCK_OL) {
            m_nextNumbers.emplace_back(static_cast<const MD_BLOCK_OL_DETAIL*>(detail)->start);
        } else if (type == MD_BLOCK_LI) {
            auto& number = m_nextNumbers.last();
            begin(Kind::Item).marker = number ? u"%1."_s.arg((*number)++) : u"-"_s;
        } else if (type == MD_BLOCK_H) {
            begin(Kind::Heading).level = static_cast<int>(static_cast<const MD_BLOCK_H_DETAIL*>(detail)->level);
        } else if (type == MD_BLOCK_CODE) {
            begin(Kind::Code);
        } else if (type == MD_BLOCK_TABLE) {
            begin(Kind::Table);
        } else if (type == MD_BLOCK_TR) {
            m_blocks.last().rows.emplace_back();
        } else if (type == MD_BLOCK_TH || type == MD_BLOCK_TD) {
            m_text = &m_blocks.last().rows.last().emplace_back();
        }
    }

    void leaveBlock(MD_BLOCKTYPE type) {
        if (type == MD_BLOCK_UL || type == MD_BLOCK_OL)
            m_nextNumbers.removeLast();
        else if (type == MD_BLOCK_CODE)
            *m_text = {{plainText(*m_text).section(u'\n', 0, -2)}}; // The last line ends with a line break, too.
        m_text = nullptr;
    }

    void enterSpan(MD_SPANTYPE type, const void* detail) {
        Span style = m_styles.last();
        style.isCode = type == MD_SPAN_CODE;
        style.isEmphasized = style.isEmphasized || type == MD_SPAN_EM;
        style.isStrong = style.isStrong || type == MD_SPAN_STRONG;
        if (type == MD_SPAN_A)
            style.link = textOfAttribute(static_cast<const MD_SPAN_A_DETAIL*>(detail)->href);
        else if (type == MD_SPAN_IMG && m_text == nullptr)
            begin(Kind::Picture).file = textOfAttribute(static_cast<const MD_SPAN_IMG_DETAIL*>(detail)->src);
        m_styles.append(style);
        m_continuesSpan = false;
    }

    void leaveSpan(MD_SPANTYPE type) {
        m_styles.removeLast();
        m_continuesSpan = false;
        if (type == MD_SPAN_IMG && m_blocks.last().kind == Kind::Picture)
            m_text = nullptr;
    }

    void addText(MD_TEXTTYPE type, QString text) {
        const bool isBreak = type == MD_TEXT_BR || type == MD_TEXT_SOFTBR;
        if (m_text == nullptr && isBreak)
            return;
        if (m_text == nullptr)
            begin(Kind::Paragraph);
        if (m_styles.last().isCode && m_blocks.last().kind == Kind::Table)
            text.replace(u"\\|"_s, u"|"_s); // Unlike GitHub, md4c keeps this backslash.
        if (!std::exchange(m_continuesSpan, true) || m_text->isEmpty())
            m_text->append(m_styles.last());
        m_text->last().text += isBreak ? u" "_s : text;
    }

private:
    using Kind = Block::Kind;

    Block& begin(Kind kind) {
        Block& block = m_blocks.emplace_back(Block{.kind = kind, .level = static_cast<int>(m_nextNumbers.size())});
        m_text = &block.text;
        return block;
    }

    QList<Block> m_blocks;
    RichText* m_text = nullptr;   ///< The next text belongs here. If it is null, that text begins a paragraph.
    bool m_continuesSpan = false; ///< The style has not changed since the last text.
    QList<Span> m_styles{Span()}; ///< The style of each surrounding span, without a text.
    QList<std::optional<unsigned>> m_nextNumbers; ///< The next item's number in each surrounding list, if it has any.
};

} // namespace

QList<Block> parseMarkdown(const QString& markdown) {
    MD_PARSER parser{};
    parser.flags = MD_FLAG_TABLES | MD_FLAG_NOHTML;
    parser.enter_block = [](MD_BLOCKTYPE type, void* detail, void* builder) {
        static_cast<BlockBuilder*>(builder)->enterBlock(type, detail);
        return 0;
    };
    parser.leave_block = [](MD_BLOCKTYPE type, void*, void* builder) {
        static_cast<BlockBuilder*>(builder)->leaveBlock(type);
        return 0;
    };
    parser.enter_span = [](MD_SPANTYPE type, void* detail, void* builder) {
        static_cast<BlockBuilder*>(builder)->enterSpan(type, detail);
        return 0;
    };
    parser.leave_span = [](MD_SPANTYPE type, void*, void* builder) {
        static_cast<BlockBuilder*>(builder)->leaveSpan(type);
        return 0;
    };
    parser.text = [](MD_TEXTTYPE type, const MD_CHAR* text, MD_SIZE size, void* builder) {
        static_cast<BlockBuilder*>(builder)->addText(type, QString::fromUtf8(text, size));
        return 0;
    };
    const QByteArray utf8 = markdown.toUtf8();
    BlockBuilder builder;
    ::md_parse(utf8.constData(), static_cast<MD_SIZE>(utf8.size()), &parser, &builder);
    return builder.blocks();
}

QString plainText(const RichText& text) {
    QString plain;
    for (const Span& span : text)
        plain += span.text;
    return plain;
}

QString plainText(const Block& block) {
    QString plain = plainText(block.text);
    for (const auto& row : block.rows)
        for (const RichText& cell : row)
            plain += plainText(cell) + u' ';
    return plain;
}

QString anchorOf(const QString& heading) {
    QString anchor;
    for (const QChar character : heading.toLower()) {
        if (character == u' ')
            anchor += u'-';
        else if (character.isLetterOrNumber() || character == u'-' || character == u'_')
            anchor += character;
    }
    return anchor;
}

} // namespace models::manual
