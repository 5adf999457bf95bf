#pragma once
// The manual as a value: its pages in the order of the contents. Any thread, but the functions that read files must not
// run on the interface thread.

#include "models/base/error.h"
#include "models/manual/markdown.h"

#include <QStringList>
#include <optional>

namespace models::manual {

/// A heading, and the blocks up to the next heading of any level.
struct Section {
    QString heading;
    QString anchor;
    int level = 1;
    qsizetype firstBlock = 0;
    QString text = {}; ///< It is plain, for searches.
};

struct Page {
    QString name;       ///< "first-steps"
    QString title = {}; ///< "First steps"
    QString group = {}; ///< "For operators". It is empty for an example's file, which the contents do not list.
    /// It is too long to show at once. Each row of its wide tables has become a section.
    bool isLong = false;
    QList<Block> blocks = {};
    QList<Section> sections = {};

    [[nodiscard]] const Section* section(const QString& anchor) const;
    /// The blocks of the section and of those beneath it.
    [[nodiscard]] QList<Block> blocksOf(const Section& wanted) const;
    /// The section of the second level that contains the anchor. Null if there is none.
    [[nodiscard]] const Section* chapterOf(const QString& anchor) const;
};

struct Manual {
    QString folder;
    QList<Page> pages;

    [[nodiscard]] const Page* page(const QString& name) const;
};

/// Where a link leads in the manual. Without a section, it leads to the top of the page.
struct Target {
    QString page;
    QString section = {};
    bool operator==(const Target&) const = default;
};

bool isWebLink(const QString& link);
/// `link` is written on the page `from`. Returns nothing if it leads out of the manual.
std::optional<Target> targetOf(const QString& link, const QString& from);

/// The manual that was installed with this program. The error says where it was expected.
Result<QString> installedFolder();
/// The names of the pages, in the order of the contents.
QStringList pageNames(const QString& folder);
Page pageFrom(const QString& name, const QString& markdown);
Result<Page> readPage(const QString& folder, const QString& name);
Result<Manual> readInstalledManual();

} // namespace models::manual
