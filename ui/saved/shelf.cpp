#include "ui/saved/shelf.h"

#include "models/base/task.h"
#include "models/saved/place.h"
#include "models/workbench/services.h"
#include "ui/saved/dialogs.h"
#include "ui/saved/text.h"
#include "ui/shell/error_text.h"
#include "ui/shell/main_window.h"
#include "ui/shell/saved_places.h"
#include "ui/shell/tab.h"
#include "ui/widgets/dialog.h"

#include <QGuiApplication>
#include <QWindow>

namespace ui::saved {

using namespace Qt::StringLiterals;
using models::saved::Kind;
using models::store::Database;

namespace {

/// A single word to look for is quickly typed again.
bool isWork(const Item& item) {
    const auto& settings = item.settings;
    return !item.edits.isEmpty() || settings.contains(u"where"_s) || settings.contains(u"regex"_s) ||
           !settings.value(u"sql"_s).trimmed().isEmpty() || settings.value(u"text"_s).trimmed().contains(u'\n');
}

QString unsavedText(Kind kind) {
    return kind == Kind::Query    ? Text::tr("“%1” has a query that is not saved.")
           : kind == Kind::Repair ? Text::tr("“%1” has a repair that is not saved.")
           : kind == Kind::Trace  ? Text::tr("“%1” has a list of IDs that is not saved.")
                                  : Text::tr("“%1” has a search that is not saved.");
}

/// Says where a page is that its tab no longer shows.
QString whereaboutsText(const shell::Page& page, const shell::Tab& tab) {
    const QString kind = page.location().kind;
    for (int by = -1; !tab.historyAt(by).kind.isEmpty(); --by)
        if (tab.historyAt(by).kind == kind)
            return Text::tr("To see it, go back in the tab “%1”.").arg(tab.label().title);
    return Text::tr("It was open in the tab that now shows “%1”.").arg(tab.label().title);
}

} // namespace

Item itemOfPage(const shell::Page& page) {
    const auto* own = dynamic_cast<const shell::SavesPlace*>(&page);
    const shell::Location place = own != nullptr ? own->placeToSave() : page.location();
    Item item = models::saved::itemOfPlace({place.kind, place.name, place.view}, place.cluster).value_or(Item());
    item.name = place.view.value(u"name"_s);
    return item;
}

Shelf::Shelf(models::workbench::Services& services, std::function<bool(const QString&)> forgetsContent)
    : m_services(services)
    , m_forgetsContent(std::move(forgetsContent)) {}

shell::PageSpec Shelf::withSaving(shell::PageSpec spec) {
    if (!models::saved::itemOfPlace({spec.kind}, {}))
        return spec;
    spec.make = [this, make = spec.make, kind = spec.kind](shell::PageContext& context, const QString& cluster,
                                                           QWidget* parent) {
        shell::Page* page = make(context, cluster, parent);
        if (page == nullptr)
            return page;
        context.actions().add({.id = shell::saveActionOf(kind),
                               .text = Text::tr("Save…"),
                               .key = QKeySequence(Text::tr("Ctrl+S")),
                               .context = kind,
                               .explanation = Text::tr("Keep this in the cluster's Saved list"),
                               .run = [this, page] { savePage(page); }},
                              page);
        m_pages.removeIf([](const OpenPage& open) { return open.page.isNull(); });
        m_pages.append({page, &context});
        return page;
    };
    return spec;
}

void Shelf::attach(shell::MainWindow& window, shell::WindowState& state) {
    m_window = &window;
    window.setSavedList([this](const shell::Location& place) { answer(place); },
                        [this](const shell::Tab& tab) { return unsavedWorkOf(tab); });
    window.palette().addSource([this](const QString& words, int) {
        QList<shell::PaletteItem> items;
        if (words.isEmpty() || m_cluster.isEmpty())
            return items;
        items.append({Text::tr("Go"), Text::tr("Saved"), {}, {m_cluster, shell::kSaved, {}, {}}});
        items.last().keywords = u"templates favorites bookmarks"_s;
        for (const auto& entry : std::as_const(m_entries))
            items.append(
                {Text::tr("Saved"), entry.name, titleOf(entry.kind), {m_cluster, shell::kSaved, entry.name, {}}});
        return items;
    });
    // A command or another feature may have changed the list.
    connect(&window, &shell::MainWindow::currentLocationChanged, this, &Shelf::reload);
    connect(qGuiApp, &QGuiApplication::focusWindowChanged, this, &Shelf::reload);
    adoptSearches(state);
}

void Shelf::adoptSearches(shell::WindowState& state) {
    constexpr QLatin1String kClusterGroup("view/");
    for (const auto& group : m_services.database ? state.groups() : QStringList())
        for (const auto& page : {u"messages"_s, u"sql"_s}) {
            const QString key = page + u"/search.saved"_s;
            const QVariantMap searches = state.value(group, key).toMap();
            if (searches.isEmpty())
                continue;
            write([cluster = group.mid(kClusterGroup.size()), page, searches](
                      Database& database) { return models::saved::adoptSearches(database, cluster, page, searches); },
                  nullptr, [&state, group, key] { state.setValue(group, key, {}); });
        }
}

void Shelf::reload() {
    if (!m_window || !m_services.database)
        return;
    const QString cluster = m_window->place().cluster;
    if (std::exchange(m_cluster, cluster) != cluster)
        m_entries.clear();
    if (auto* changes = m_services.changes(cluster))
        connect(changes, &models::changes::ChangeService::applied, this, &Shelf::reload, Qt::UniqueConnection);
    const auto take = [this, number = ++m_loadNumber](const models::Result<QList<Entry>>& entries) {
        if (number != m_loadNumber || !entries || !m_window)
            return;
        m_entries = *entries;
        auto recent = m_entries;
        std::ranges::stable_sort(recent, std::greater(), &Entry::usedMs);
        QList<shell::SidebarEntry> rows;
        for (const auto& entry : std::as_const(recent))
            rows.append({.location = {m_cluster, shell::kSaved, entry.name, {}},
                         .title = entry.name,
                         .count = {},
                         .icon = iconOf(entry.kind)});
        m_window->setSavedEntries(rows);
    };
    models::task::run(
        this, [database = m_services.database, cluster] { return models::saved::listEntries(*database, cluster); },
        take);
}

void Shelf::answer(const shell::Location& place) {
    const QString cluster = place.cluster, name = place.name, verb = place.view.value(u"do"_s);
    if (!m_services.database)
        return m_window->notify({Text::tr("Samsa cannot open its database."), theme::Tone::Bad});
    if (place.view.contains(u"offsets"_s))
        return saveStoredMessages(place);
    if (name.isEmpty())
        return models::task::run(
            this, [database = m_services.database, cluster] { return models::saved::listEntries(*database, cluster); },
            [this, cluster](const models::Result<QList<Entry>>& entries) {
                if (!entries)
                    return report(entries.error());
                showList(*entries, m_window, [this, cluster](const QString& chosen, const QString& what) {
                    answer({cluster, shell::kSaved, chosen, {{u"do"_s, what}}});
                });
            });
    if (verb == u"rename")
        return rename(cluster, name);
    if (verb == u"delete")
        return remove(cluster, name);
    if (verb == u"export") {
        if (auto* action = m_window->actions().find(u"file.exportTeam"_s))
            action->trigger();
        return;
    }
    models::task::run(
        this,
        [database = m_services.database, cluster, name] {
            (void)models::saved::noteUse(*database, cluster, name); // It only decides what the sidebar lists.
            return models::saved::findItem(*database, cluster, name);
        },
        [this, cluster](const models::Result<Item>& item) { item ? open(cluster, *item) : report(item.error()); });
}

void Shelf::rename(const QString& cluster, const QString& name) {
    askToRename(name, m_window, [this, cluster, name](const QString& newName, widgets::Dialog* dialog) {
        write([=](Database& database) { return models::saved::renameItem(database, cluster, name, newName); }, dialog,
              [this, cluster, name, newName] {
                  for (auto& open : m_pages)
                      if (open.page && open.name == name && open.page->location().cluster == cluster)
                          open.name = newName;
              });
    });
}

void Shelf::remove(const QString& cluster, const QString& name) {
    askToDelete(name, m_window, [this, cluster](const QString& chosen, widgets::Dialog* dialog) {
        write([=](Database& database) { return models::saved::removeItem(database, cluster, chosen); }, dialog,
              [this, cluster, chosen] {
                  for (auto& open : m_pages)
                      if (open.page && open.name == chosen && open.page->location().cluster == cluster)
                          open = {open.page, open.tab};
                  m_window->notify({Text::tr("Deleted “%1”").arg(chosen), theme::Tone::Good});
              });
    });
}

void Shelf::write(const Write& work, widgets::Dialog* dialog, const std::function<void()>& done) {
    models::task::run(
        this, [work, database = m_services.database] { return work(*database); },
        [this, done, shown = QPointer(dialog)](const models::Result<void>& written) {
            if (!written)
                return shown ? shown->setProblem(shell::whatFailed(written.error())) : report(written.error());
            if (shown)
                shown->dismiss();
            done();
            reload();
        });
}

void Shelf::report(const models::Error& error) {
    m_window->notify({shell::whatFailed(error), theme::Tone::Bad});
}

Shelf::OpenPage* Shelf::find(const shell::Page* page) {
    const auto found = std::ranges::find_if(m_pages, [page](const OpenPage& open) { return open.page == page; });
    return page == nullptr || found == m_pages.end() ? nullptr : &*found;
}

bool Shelf::holdsWork(const OpenPage& open) const {
    if (!open.page)
        return false;
    const Item item = itemOfPage(*open.page);
    return item.name.isEmpty() && isWork(item) && item != open.settled;
}

QString Shelf::unsavedWorkOf(const shell::Tab& tab) const {
    QStringList sentences; // A tab keeps each page that it has shown.
    for (const auto& open : m_pages) {
        if (open.tab != &tab || !holdsWork(open))
            continue;
        const Item item = itemOfPage(*open.page);
        const QString source = item.settings.value(u"source"_s, tab.cluster());
        if (!m_forgetsContent(tab.cluster()) && !m_forgetsContent(source) && !item.settings.contains(u"mask"_s))
            continue;
        sentences.append(unsavedText(item.kind).arg(open.page->header().title));
        if (open.page != tab.page())
            sentences.append(whereaboutsText(*open.page, tab));
    }
    return sentences.join(u' ');
}

} // namespace ui::saved
