#include "models/manual/manual.h"

#include <QCoreApplication>
#include <QDir>
#include <QHash>
#include <array>

namespace models::manual {

using namespace Qt::StringLiterals;

namespace {

struct ManualText {
    Q_DECLARE_TR_FUNCTIONS(Manual)
};

constexpr qsizetype kLongPageCharacters = 50'000;
constexpr qsizetype kWideTableColumns = 3;
constexpr int kEntryLevel = 4;
constexpr QStringView kExamples = u"examples/";

struct Group {
    const char* title;
    const char* pages;
};

/// A page that is not named here is added to the last group.
constexpr std::array kGroups{
    Group{"Start here", "first-steps connecting command-line"},
    Group{"Messages", "find-and-replay send decoding masking"},
    Group{"For operators", "alerts consumers operate backups"},
    Group{"For developers", "local-clusters lab test-suites"},
    Group{"Reference", "commands settings syntax limits"},
};

QStringList pagesOf(const Group& group) {
    return QString::fromLatin1(group.pages).split(u' ');
}

QString groupOf(const QString& name) {
    for (const Group& group : kGroups)
        if (pagesOf(group).contains(name))
            return QString::fromLatin1(group.title);
    return QString::fromLatin1(kGroups.back().title);
}

/// Each row becomes a heading from its first cell, a note from the middle ones, and a paragraph from the last.
QList<Block> entriesOf(const Block& table) {
    QList<Block> blocks;
    for (const auto& row : table.rows.sliced(1)) {
        RichText note;
        for (qsizetype column = 1; column + 1 < row.size(); ++column) {
            note.append({(column > 1 ? u" · "_s : QString()) + plainText(table.rows.first()[column]) + u": "_s});
            note.append(row[column]);
        }
        blocks.append({.kind = Block::Kind::Heading, .text = row.first(), .level = kEntryLevel});
        blocks.append({.kind = Block::Kind::Note, .text = note});
        blocks.append({.kind = Block::Kind::Paragraph, .text = row.last()});
    }
    return blocks;
}

void addSections(Page& page) {
    QHash<QString, int> uses;
    for (qsizetype at = 0; at < page.blocks.size(); ++at) {
        Block& block = page.blocks[at];
        const QString text = plainText(block);
        if (block.kind == Block::Kind::Heading) {
            block.anchor = anchorOf(text);
            if (const int earlier = uses[block.anchor]++; earlier > 0)
                block.anchor += u"-%1"_s.arg(earlier);
            page.sections.append({text, block.anchor, block.level, at});
        } else if (!page.sections.isEmpty()) {
            page.sections.last().text += text + u' ';
        }
    }
}

} // namespace

const Section* Page::section(const QString& anchor) const {
    const auto found = std::ranges::find(sections, anchor, &Section::anchor);
    return found == sections.end() ? nullptr : &*found;
}

QList<Block> Page::blocksOf(const Section& wanted) const {
    const auto next = std::ranges::find_if(sections, [&wanted](const Section& other) {
        return other.firstBlock > wanted.firstBlock && other.level <= wanted.level;
    });
    return blocks.mid(wanted.firstBlock, next == sections.end() ? -1 : next->firstBlock - wanted.firstBlock);
}

const Section* Page::chapterOf(const QString& anchor) const {
    const Section* chapter = nullptr;
    for (const Section& each : sections) {
        if (each.level == 2)
            chapter = &each;
        if (each.anchor == anchor)
            return chapter;
    }
    return nullptr;
}

const Page* Manual::page(const QString& name) const {
    const auto found = std::ranges::find(pages, name, &Page::name);
    return found == pages.end() ? nullptr : &*found;
}

bool isWebLink(const QString& link) {
    return link.startsWith(u"https://") || link.startsWith(u"http://");
}

std::optional<Target> targetOf(const QString& link, const QString& from) {
    const QString file = link.section(u'#', 0, 0);
    const QString section = link.section(u'#', 1);
    if (file.isEmpty())
        return Target{from, section};
    if (file.startsWith(kExamples))
        return Target{file};
    if (file.endsWith(u".md") && !file.contains(u'/'))
        return Target{file.chopped(3), section};
    return std::nullopt;
}

Result<QString> installedFolder() {
    const QDir programs(QCoreApplication::applicationDirPath());
    // These are the places in a prefix, in the build folder or the zip for Windows, and in the bundle for macOS.
    for (const QString& place : {u"../../share/samsa/manual"_s, u"manual"_s, u"../Resources/manual"_s})
        if (QString folder = QDir::cleanPath(programs.filePath(place)); !pageNames(folder).isEmpty())
            return folder;
    return fail(ErrorCode::NotFound, {},
                ManualText::tr("The manual was not installed with the programs in %1.")
                    .arg(QDir::toNativeSeparators(programs.path())));
}

QStringList pageNames(const QString& folder) {
    QStringList others;
    for (const QString& file : QDir(folder).entryList({u"*.md"_s}, QDir::Files, QDir::Name))
        others.append(file.chopped(3));
    QStringList names;
    for (const Group& group : kGroups)
        for (const QString& name : pagesOf(group))
            if (others.removeOne(name))
                names.append(name);
    return names + others;
}

Page pageFrom(const QString& name, const QString& markdown) {
    Page page{.name = name, .isLong = markdown.size() > kLongPageCharacters};
    for (const Block& block : parseMarkdown(markdown)) {
        if (page.isLong && block.rows.value(0).size() >= kWideTableColumns)
            page.blocks.append(entriesOf(block));
        else
            page.blocks.append(block);
    }
    addSections(page);
    page.title = page.sections.isEmpty() ? name : page.sections.first().heading;
    return page;
}

Result<Page> readPage(const QString& folder, const QString& name) {
    const bool isExample = name.startsWith(kExamples);
    QFile file(QDir(folder).filePath(isExample ? name : name + u".md"_s));
    if (!file.open(QIODevice::ReadOnly))
        return fail(ErrorCode::Storage, {},
                    ManualText::tr("The manual's file %1 cannot be read (%2).")
                        .arg(QDir::toNativeSeparators(file.fileName()), file.errorString()));
    const QString text = QString::fromUtf8(file.readAll());
    if (isExample)
        return pageFrom(name, u"# %1\n```\n%2\n```"_s.arg(name.sliced(kExamples.size()), text.trimmed()));
    Page page = pageFrom(name, text);
    page.group = groupOf(name);
    return page;
}

Result<Manual> readInstalledManual() {
    Manual manual;
    manual.folder = TRY(installedFolder());
    QStringList names = pageNames(manual.folder);
    for (const QString& file : QDir(manual.folder + u'/' + kExamples.toString()).entryList(QDir::Files, QDir::Name))
        names.append(kExamples.toString() + file);
    for (const QString& name : std::as_const(names))
        manual.pages.append(TRY(readPage(manual.folder, name)));
    return manual;
}

} // namespace models::manual
