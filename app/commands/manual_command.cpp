#include "app/commands/manual_command.h"

#include "app/commands/chart_text.h"
#include "app/commands/habits.h"
#include "app/commands/help.h"
#include "app/commands/printing.h"
#include "app/common/text.h"
#include "models/manual/page_text.h"
#include "models/workbench/all_operations.h"

namespace app::commands {
namespace {

using namespace Qt::StringLiterals;

constexpr int kManualWidthMax = 100;
constexpr qsizetype kPageCommandWidth = 38;

QStringList installedPages() {
    const auto folder = models::manual::installedFolder();
    return folder ? models::manual::pageNames(*folder) : QStringList();
}

/// Whether `samsa help WORDS` is the help of a command, perhaps under another spelling such as the plural.
bool namesCommand(const QStringList& words) {
    const auto& registry = models::workbench::allOperations();
    QByteArrayList typed;
    for (const QString& word : words)
        typed.append(word.toUtf8());
    const QString first = QString::fromUtf8(translate(registry, typed << QByteArray("--help")).words.value(0));
    return first == u"commands" || commandNames(registry).contains(first);
}

QString commandFor(const models::manual::Target& target) {
    const bool needsPrefix = namesCommand({target.page}) || target.page.contains(u'/');
    return u"samsa help %1%2 %3"_s.arg(needsPrefix ? u"manual "_s : QString(), target.page, target.section).trimmed();
}

QString contentsText(const models::manual::Manual& manual) {
    QString text = Text::tr("The manual of Samsa. In the window, F1 opens it with its pictures.") + u'\n';
    QString group;
    for (const auto& page : manual.pages) {
        if (page.group.isEmpty())
            continue;
        if (std::exchange(group, page.group) != page.group)
            text += u"\n%1:\n"_s.arg(group);
        text += u"  %1 %2\n"_s.arg(commandFor({page.name}).leftJustified(kPageCommandWidth - 1), page.title);
    }
    return text + u'\n' + Text::tr("Add a heading to print one section, as in: samsa help syntax times") + u'\n';
}

std::unexpected<models::Error> unknownSubject(const QString& problem, const QString& similar, const QString& advice) {
    return models::fail(models::ErrorCode::Invalid, {},
                        similar.isEmpty() ? u"%1; %2"_s.arg(problem, advice)
                                          : Text::tr("%1; did you mean '%2'? %3").arg(problem, similar, advice));
}

QStringList anchorsOf(const models::manual::Page& page) {
    QStringList anchors;
    for (const auto& section : page.sections.mid(1))
        anchors.append(section.anchor);
    return anchors;
}

/// `words` are the name of a page and the words of a heading, or its anchor.
models::Result<QString> manualText(const QStringList& words) {
    const auto manual = TRY(models::manual::readInstalledManual());
    if (words.isEmpty())
        return contentsText(manual);
    const auto* page = manual.page(words.first());
    if (page == nullptr) {
        const QString similar = closest(words.first(), installedPages());
        return unknownSubject(Text::tr("the manual has no page '%1'").arg(words.first()),
                              similar.isEmpty() ? similar : commandFor({similar}),
                              Text::tr("'samsa help manual' lists the pages"));
    }
    const QString heading = words.sliced(1).join(u' ');
    const auto* section = page->section(models::manual::anchorOf(heading));
    if (section == nullptr && !heading.isEmpty()) {
        const QString similar = closest(models::manual::anchorOf(heading), anchorsOf(*page));
        return unknownSubject(Text::tr("the page '%1' has no section '%2'").arg(page->name, heading),
                              similar.isEmpty() ? similar : commandFor({page->name, similar}),
                              Text::tr("'%1' prints the whole page").arg(commandFor({page->name})));
    }
    const int width = std::min(outputScreen().value_or(Screen()).columns, kManualWidthMax);
    return models::manual::pageText(*page, section != nullptr ? page->blocksOf(*section) : page->blocks,
                                    {width, commandFor});
}

} // namespace

std::optional<int> printManual(const QStringList& words) {
    const bool hasPrefix = words.value(0) == u"manual";
    if (!hasPrefix && (namesCommand(words) || !installedPages().contains(words.value(0))))
        return std::nullopt;
    const auto text = manualText(words.mid(hasPrefix ? 1 : 0));
    return text ? printOutput(*text) : printError(text.error(), false);
}

models::Error unknownHelpSubject(const QString& word) {
    const auto folder = models::manual::installedFolder();
    const QStringList subjects = commandNames(models::workbench::allOperations()) + installedPages() << u"manual"_s;
    const QString similar = closest(word, subjects);
    const QString advice = folder ? Text::tr("'samsa --help' lists the commands, and 'samsa help manual' the pages")
                                  : Text::tr("'samsa --help' lists the commands. %1").arg(folder.error().why);
    return unknownSubject(Text::tr("unknown command or page '%1'").arg(word),
                          similar.isEmpty() ? similar : u"samsa help "_s + similar, advice)
        .error();
}

QString manualPointer(const QString& command) {
    const QStringList pages = installedPages();
    for (const QString& page : {command, QString(command + u's')})
        if (pages.contains(page))
            return u'\n' + Text::tr("The manual has more: %1").arg(commandFor({page})) + u'\n';
    return {};
}

QStringList helpSubjects(const QStringList& words) {
    const auto& registry = models::workbench::allOperations();
    const bool hasPrefix = words.value(0) == u"manual";
    const QStringList rest = words.mid(hasPrefix ? 1 : 0);
    QStringList subjects;
    if (rest.isEmpty()) {
        subjects = installedPages();
        if (!hasPrefix)
            subjects += commandNames(registry) << u"manual"_s;
    } else if (rest.size() == 1 && !hasPrefix && namesCommand(rest)) {
        subjects = verbsOf(registry, rest.first());
    } else if (rest.size() == 1 && installedPages().contains(rest.first())) {
        if (const auto page = models::manual::readPage(*models::manual::installedFolder(), rest.first()))
            subjects = anchorsOf(*page);
    }
    subjects.removeDuplicates();
    return subjects;
}

} // namespace app::commands
