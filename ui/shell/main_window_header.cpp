// What the window adds to a page's header: the family's title and sub-tabs, and the buttons of a topic.
#include "models/base/names.h"
#include "ui/shell/cluster_notice.h"
#include "ui/shell/header_bar.h"
#include "ui/shell/main_window.h"
#include "ui/shell/pieces.h"
#include "ui/shell/saved_places.h"
#include "ui/shell/status_bar.h"
#include "ui/shell/topic_commands.h"
#include "ui/theme/text_line.h"

namespace ui::shell {

using namespace Qt::StringLiterals;

void MainWindow::makeTopicActions() {
    for (const PageSpec* spec : m_pages.topicButtons()) {
        const auto open = [this, target = *spec] { go(target.placeFor(place().cluster, place().name)); };
        m_topicButtons.prepend(m_actions.add(
            {.id = u"topic."_s + spec->kind, .text = spec->topicLink.text, .menu = u"none"_s, .run = open}, this));
    }
    m_pin = m_actions.add({.id = u"topic.pin"_s,
                           .text = tr("Pin"),
                           .menu = u"none"_s,
                           .explanation = tr("A pinned topic stays in the sidebar"),
                           .run = [this] { m_sidebar->togglePin(place().name); }},
                          this);
}

bool MainWindow::refreshTopicActions(const Location& here) {
    const bool onTopic = m_pages.familyOf(here.kind) == kTopicFamily && m_sidebar->hasTopic(here.name);
    for (Action* action : m_topicButtons + QList{m_pin})
        action->setRefusal(onTopic ? QString() : tr("Open a topic first"));
    m_pin->setText(onTopic && m_sidebar->isPinned(here.name) ? tr("Unpin") : tr("Pin"));
    return onTopic;
}

/// Every sub-tab of a topic has the same buttons. More begins with the sub-tab's own commands.
void MainWindow::addTopicButtons(PageHeader& header) const {
    header.actions << nullptr << m_pin << topicCommandsOf(page());
    header.quiet = header.actions;
    if (models::ownerOfTopic(place().name) == models::TopicOwner::Kafka)
        return;
    header.actions += m_topicButtons;
    for (const PageSpec* spec : m_pages.topicButtons())
        if (spec->topicLink.isUnderMore)
            header.quiet.append(m_actions.find(u"topic."_s + spec->kind));
}

QList<const PageSpec*> MainWindow::applyFamily(PageHeader& header, const Location& here) const {
    const PageSpec* spec = m_pages.find(here.kind);
    const PageSpec* entry = m_pages.sidebarEntryOf(here.kind);
    auto subTabs = m_pages.subTabsAt(here);
    // A crumb of the page's own says that it shows one thing of a list, such as a group. The sub-tabs are the list's.
    if (subTabs.isEmpty() || here.cluster.isEmpty() || (!header.crumb.isEmpty() && spec->about.isEmpty()))
        return {};
    if (spec->subTab.family == kTopicFamily) {
        header.title = here.name.isEmpty() ? spec->subTab.title : here.name;
    } else if (spec->about == kAboutTopic && m_sidebar->hasTopic(here.name)) {
        const QFont font = theme::of(this).font(theme::Face::Medium);
        header.crumb = plainMenuText(theme::elided(font, here.name, Qt::ElideMiddle, theme::scaled(this, 160)));
        header.crumbLocation = {here.cluster, kTopicHome, here.name, {}};
    } else if (entry != nullptr && (spec->about == kAboutTopic || (!spec->about.isEmpty() && !here.name.isEmpty()))) {
        header.crumb = entry->title;
        header.crumbLocation = {here.cluster, entry->kind, {}, {}};
    } else if (entry != nullptr) { // The title stays the same, so the sub-tabs do not move under the pointer.
        header.title = entry->title;
    }
    return subTabs;
}

void MainWindow::refreshHeader() {
    Page* shown = page();
    const Location here = place();
    m_sidebar->setCurrent(here);
    PageHeader header = shown != nullptr ? shown->header() : PageHeader{};
    const QString title = header.title.isEmpty() ? u"Samsa"_s : tr("%1 - Samsa").arg(header.title);
    QList<HeaderSubTab> subTabs;
    for (const PageSpec* spec : shown != nullptr ? applyFamily(header, here) : QList<const PageSpec*>()) {
        const PageCount count = spec->subTab.count ? spec->subTab.count(here.cluster, here.name) : PageCount();
        subTabs.append({spec->kind, spec->subTab.title, count.text,
                        spec->subTab.position == m_pages.find(here.kind)->subTab.position, count.doubt});
    }
    if (Action* save = shown != nullptr ? m_actions.find(saveActionOf(here.kind)) : nullptr) {
        header.actions.prepend(save);
        header.quiet.prepend(save);
    }
    if (refreshTopicActions(shown != nullptr ? here : Location()))
        addTopicButtons(header);
    refreshBands();
    QStringList status;
    if (shown != nullptr) {
        qualify(header.pills, shown->certainty(), m_connectionBand->content().tone == theme::Tone::Bad);
        status = shown->status();
        if (const PageSpec* spec = m_pages.find(here.kind);
            spec != nullptr && spec->needsConnection && m_isLimited && m_isLimited(here.cluster))
            status.prepend(tr("limited access: some things may be hidden from this login"));
    }
    m_header->show(header, subTabs);
    m_status->setParts(status);
    if (windowTitle() != title)
        setWindowTitle(title);
    if (shown != nullptr && shown->hasFocus())
        focusPage();
}

void MainWindow::showSubTab(const QString& kind) {
    if (const PageSpec* spec = m_pages.find(kind); spec != nullptr && currentTab() != nullptr)
        route(currentTab(), currentTab()->subTabLocation(*spec), false, false);
}

} // namespace ui::shell
