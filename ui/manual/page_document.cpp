#include "ui/manual/page_document.h"

#include "models/manual/page_text.h"

#include <QFontMetrics>
#include <QPainter>
#include <QPixmap>
#include <QTextCursor>
#include <QTextList>
#include <QTextTable>
#include <array>

namespace ui::manual {

using namespace Qt::StringLiterals;
using models::manual::Block;
using models::manual::RichText;
using theme::Face;

namespace {

constexpr int kColumnWidth = 780; ///< It holds the hundred characters of a line of a command's help.
constexpr int kProseWidth = 600;  ///< It holds about ninety characters.
constexpr int kMarginMin = 24;
constexpr int kListIndent = 24;
constexpr int kBlockGap = 12;
constexpr int kItemGap = 5;
constexpr int kProseLinePercent = 135;
constexpr int kCodeLinePercent = 115;

class DocumentWriter {
public:
    DocumentWriter(PageDocument& document, const Paper& paper)
        : m_document(document)
        , m_paper(paper)
        , m_theme(paper.theme)
        , m_cursor(document.text.get()) {}

    void write(const Block& block, const QHash<QString, QImage>& pictures) {
        m_lists.resize(std::min<qsizetype>(m_lists.size(), block.kind == Block::Kind::Heading ? 0 : block.level));
        switch (block.kind) {
        case Block::Kind::Heading:
            return writeHeading(block);
        case Block::Kind::Paragraph:
            return writeText(block, prose(block, kBlockGap), look(Face::Text, m_theme.ink));
        case Block::Kind::Note:
            return writeText(block, prose(block, 0), look(Face::Small, m_theme.ink2));
        case Block::Kind::Item:
            return writeItem(block);
        case Block::Kind::Code:
            return writeExample(block);
        case Block::Kind::Table:
            return writeTable(block);
        case Block::Kind::Picture:
            return writePicture(block, pictures.value(block.file));
        }
    }

    /// The view makes this last block as high as it needs to scroll the last heading to the top.
    void finish() { begin({}, look(Face::Text, m_theme.ink)); }

private:
    [[nodiscard]] QTextCharFormat look(Face face, const QColor& ink) const {
        QTextCharFormat format;
        format.setFont(m_theme.font(face));
        format.setForeground(ink);
        return format;
    }

    [[nodiscard]] QTextBlockFormat prose(const Block& block, int gapBelow) const {
        QTextBlockFormat format;
        format.setIndent(block.level);
        format.setBottomMargin(gapBelow);
        format.setRightMargin(std::max(0.0, m_paper.columnWidth() - kProseWidth * m_theme.textScale));
        format.setLineHeight(kProseLinePercent, QTextBlockFormat::ProportionalHeight);
        return format;
    }

    void begin(const QTextBlockFormat& format, const QTextCharFormat& characters) {
        if (std::exchange(m_isBlockUnused, false)) {
            m_cursor.setBlockFormat(format);
            m_cursor.setBlockCharFormat(characters);
        } else {
            m_cursor.insertBlock(format, characters);
        }
    }

    void insert(QTextCursor& cursor, const RichText& text, const QTextCharFormat& base, bool tintsCode = true) const {
        for (const auto& span : text) {
            QTextCharFormat format = base;
            if (span.isCode)
                format.setFont(m_theme.font(Face::Mono));
            if (span.isCode && tintsCode)
                format.setBackground(m_theme.sunken);
            if (span.isEmphasized) // It marks the names of controls, and the font has no italics.
                format.setFontWeight(QFont::Medium);
            if (span.isStrong)
                format.setFontWeight(QFont::DemiBold);
            if (models::manual::isWebLink(span.link)) {
                format.setToolTip(span.link);
                format.setFontUnderline(true);
            }
            if (models::manual::isWebLink(span.link) ||
                (!span.link.isEmpty() && models::manual::targetOf(span.link, {}))) {
                format.setAnchor(true);
                format.setAnchorHref(span.link);
                format.setForeground(m_theme.accent);
            }
            cursor.insertText(span.text, format);
        }
    }

    void writeText(const Block& block, const QTextBlockFormat& format, const QTextCharFormat& characters) {
        begin(format, characters);
        insert(m_cursor, block.text, characters);
    }

    void writeHeading(const Block& block) {
        struct Rank {
            Face face;
            int gapAbove, gapBelow;
        };
        constexpr std::array kRanks{Rank{Face::Figure, 0, 14}, Rank{Face::Title, 28, 10}, Rank{Face::Strong, 22, 8},
                                    Rank{Face::Strong, 18, 4}};
        const Rank rank = kRanks[std::min(static_cast<std::size_t>(block.level), kRanks.size()) - 1];
        QTextBlockFormat format;
        format.setHeadingLevel(block.level);
        format.setTopMargin(rank.gapAbove);
        format.setBottomMargin(rank.gapBelow);
        const QTextCharFormat characters = look(rank.face, m_theme.ink);
        begin(format, characters);
        m_document.headings.append({block.anchor, m_cursor.position()});
        m_cursor.insertText(models::manual::plainText(block), characters);
    }

    void writeItem(const Block& block) {
        QTextBlockFormat format = prose(block, theme::kGap);
        format.setIndent(0); // Its list indents it.
        writeText(block, format, look(Face::Text, m_theme.ink));
        QTextListFormat list;
        list.setStyle(block.marker == u"-" ? QTextListFormat::ListDisc : QTextListFormat::ListDecimal);
        list.setIndent(block.level);
        m_lists.resize(block.level);
        if (m_lists.last() != nullptr && m_lists.last()->format().style() == list.style())
            m_lists.last()->add(m_cursor.block());
        else
            m_lists.last() = m_cursor.createList(list);
    }

    void writeExample(const Block& block) {
        const QString code = models::manual::plainText(block);
        const bool followsExample =
            !m_document.examples.isEmpty() && m_document.examples.last().position == m_cursor.block().position();
        QTextBlockFormat format;
        format.setLeftMargin(kExamplePadding + 2);
        format.setRightMargin(kExampleButtonRoom);
        format.setTopMargin(kBlockGap + kExamplePadding * (followsExample ? 2 : 1) - 2);
        format.setBottomMargin(kBlockGap + kExamplePadding + 2);
        format.setLineHeight(kCodeLinePercent, QTextBlockFormat::ProportionalHeight);
        const qreal room = m_paper.columnWidth() - format.leftMargin() - format.rightMargin();
        const qreal characterWidth = QFontMetricsF(m_theme.font(Face::Mono)).horizontalAdvance(u'0');
        const auto columns = static_cast<qsizetype>(room / characterWidth) - 1;
        QString shown = models::manual::fitCommandHelp(code, columns);
        const bool fits =
            std::ranges::all_of(shown.split(u'\n'), [columns](const QString& line) { return line.size() <= columns; });
        const QTextCharFormat characters = look(fits ? Face::Mono : Face::MonoSmall, m_theme.ink);
        begin(format, characters);
        m_document.examples.append({code, m_cursor.position()});
        m_cursor.insertText(shown.replace(u'\n', QChar::LineSeparator), characters);
    }

    void writeTable(const Block& block) {
        QTextTableFormat format;
        format.setBorder(0);
        format.setCellSpacing(0);
        format.setWidth(QTextLength(QTextLength::PercentageLength, 100));
        format.setTopMargin(kItemGap);
        format.setBottomMargin(kBlockGap + kItemGap);
        QTextTable* table = m_cursor.insertTable(static_cast<int>(block.rows.size()),
                                                 static_cast<int>(block.rows.first().size()), format);
        for (int row = 0; row < table->rows(); ++row)
            for (int column = 0; column < table->columns(); ++column)
                writeCell(table->cellAt(row, column), block.rows[row][column]);
        m_cursor.movePosition(QTextCursor::End);
        m_isBlockUnused = true;
    }

    void writeCell(QTextTableCell cell, const RichText& text) const {
        const bool isHead = cell.row() == 0;
        QTextTableCellFormat format;
        format.setTopPadding(6);
        format.setBottomPadding(6);
        format.setRightPadding(theme::kPad);
        format.setBottomBorder(1);
        format.setBottomBorderStyle(QTextFrameFormat::BorderStyle_Solid);
        format.setBottomBorderBrush(isHead ? m_theme.line2 : m_theme.line);
        cell.setFormat(format);
        QTextCursor cursor = cell.firstCursorPosition();
        insert(cursor, text, isHead ? look(Face::SmallStrong, m_theme.ink2) : look(Face::Text, m_theme.ink), false);
    }

    void writePicture(const Block& block, const QImage& picture) {
        if (!picture.isNull()) {
            QTextBlockFormat format;
            format.setTopMargin(kBlockGap);
            format.setBottomMargin(kItemGap);
            begin(format, look(Face::Text, m_theme.ink));
            m_document.text->addResource(QTextDocument::ImageResource, QUrl(block.file), QPixmap::fromImage(picture));
            QTextImageFormat image;
            image.setName(block.file);
            image.setWidth(picture.deviceIndependentSize().width());
            image.setHeight(picture.deviceIndependentSize().height());
            m_cursor.insertImage(image);
        }
        writeText(block, prose(block, kBlockGap + kItemGap), look(Face::Small, m_theme.ink2));
    }

    PageDocument& m_document;
    const Paper& m_paper;
    const theme::Theme& m_theme;
    QTextCursor m_cursor;
    bool m_isBlockUnused = true; ///< A new document has an empty block, and one follows each table.
    QList<QTextList*> m_lists;   ///< The lists that are open, from the outside in.
};

} // namespace

int Paper::columnWidth() const {
    return std::clamp(width - 2 * kMarginMin, 1, qRound(kColumnWidth * theme.textScale));
}

QHash<QString, QImage> readPictures(const QString& folder, const QList<Block>& blocks, const Paper& paper) {
    QHash<QString, QImage> pictures;
    for (const Block& block : blocks) {
        const QImage whole = block.kind == Block::Kind::Picture ? QImage(folder + u'/' + block.file) : QImage();
        if (whole.isNull())
            continue;
        const int width = qRound(std::min(whole.width(), paper.columnWidth()) * paper.pixelRatio);
        QImage picture =
            whole.convertToFormat(QImage::Format_ARGB32_Premultiplied).scaledToWidth(width, Qt::SmoothTransformation);
        QPainter painter(&picture);
        painter.setPen(paper.theme.line2);
        painter.drawRect(picture.rect().adjusted(0, 0, -1, -1));
        painter.end();
        picture.setDevicePixelRatio(paper.pixelRatio);
        pictures.insert(block.file, picture);
    }
    return pictures;
}

PageDocument makeDocument(const QList<Block>& blocks, const QHash<QString, QImage>& pictures, const Paper& paper) {
    PageDocument document{std::make_unique<QTextDocument>(), {}, {}};
    QTextDocument& text = *document.text;
    text.setUndoRedoEnabled(false);
    text.setDefaultFont(paper.theme.font(Face::Text));
    text.setIndentWidth(kListIndent * paper.theme.textScale);
    QTextFrameFormat frame = text.rootFrame()->frameFormat();
    frame.setTopMargin(kMarginMin);
    frame.setLeftMargin(paper.margin());
    frame.setRightMargin(paper.margin());
    text.rootFrame()->setFrameFormat(frame);
    DocumentWriter writer(document, paper);
    for (const Block& block : blocks)
        writer.write(block, pictures);
    writer.finish();
    return document;
}

} // namespace ui::manual
