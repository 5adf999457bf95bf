#pragma once
// The Markdown that the manual uses: headings, paragraphs, lists, fenced code, tables and pictures on a line of their
// own, with `code`, *emphasis*, **strong text** and [links](page.md#section) inside. Pure; any thread.

#include <QList>
#include <QString>

namespace models::manual {

struct Span {
    QString text;
    bool isCode = false;
    bool isEmphasized = false;
    bool isStrong = false;
    QString link = {}; ///< As it is written, such as "lab.md#run-chaos".
};
using RichText = QList<Span>;

struct Block {
    enum class Kind { Heading, Paragraph, Note, Item, Code, Table, Picture };
    Kind kind = Kind::Paragraph;
    RichText text = {};               ///< For a picture, this is its description.
    int level = 0;                    ///< The level of a heading, or how many lists surround any other block.
    QString marker = {};              ///< "-" or "2." for an item.
    QString anchor = {};              ///< The name by which links reach a heading.
    QString file = {};                ///< The path of a picture, from the manual's folder.
    QList<QList<RichText>> rows = {}; ///< The cells of a table. The first row is its head.
};

/// It leaves the anchors empty.
QList<Block> parseMarkdown(const QString& markdown);

QString plainText(const RichText& text);
/// The text of the block, including that of a table's cells.
QString plainText(const Block& block);
/// "Reset a group's offsets" becomes "reset-a-groups-offsets", as on GitHub.
QString anchorOf(const QString& heading);

} // namespace models::manual
