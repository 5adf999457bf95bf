#include "ui/shell/page_registry.h"

namespace ui::shell {

Location PageSpec::placeFor(const QString& cluster, const QString& topic) const {
    if (topicLink.viewKey.isEmpty())
        return {cluster, kind, topic, {}};
    return {cluster, kind, {}, {{topicLink.viewKey, topic}}};
}

const PageSpec* PageRegistry::find(const QString& kind) const {
    const auto found = std::ranges::find(m_entries, kind, &PageSpec::kind);
    return found == m_entries.end() ? nullptr : &*found;
}

QString PageRegistry::familyOf(const QString& kind) const {
    const PageSpec* spec = find(kind);
    return spec == nullptr ? QString() : spec->subTab.family;
}

QString PageRegistry::topicOf(const Location& place) const {
    const auto target = resolve(place);
    return target && find(target->kind)->about == kAboutTopic ? target->name : QString();
}

QList<const PageSpec*> PageRegistry::subTabsOf(const QString& kind) const {
    const QString family = familyOf(kind);
    QList<const PageSpec*> members;
    for (const auto& spec : m_entries)
        if (!family.isEmpty() && spec.subTab.family == family)
            members.append(&spec);
    std::ranges::stable_sort(members, {}, [](const PageSpec* spec) { return spec->subTab.position; });
    return members;
}

QList<const PageSpec*> PageRegistry::subTabsAt(const Location& place) const {
    const PageSpec* shown = find(place.kind);
    QList<const PageSpec*> tabs;
    for (const PageSpec* member : subTabsOf(place.kind)) {
        if (!place.name.isEmpty() && !shown->about.isEmpty() && member->about != shown->about)
            continue;
        if (member != shown && member->subTab.suits && !member->subTab.suits(place.cluster, place.name))
            continue;
        const bool isListed =
            member == shown || !member->title.isEmpty() || !member->isListed || member->isListed(place.cluster);
        if (isListed && (tabs.isEmpty() || tabs.last()->subTab.position != member->subTab.position))
            tabs.append(member);
    }
    return tabs;
}

QList<const PageSpec*> PageRegistry::topicButtons() const {
    QList<const PageSpec*> buttons;
    for (const auto& spec : m_entries)
        if (spec.topicLink.isButton)
            buttons.append(&spec);
    return buttons;
}

const PageSpec* PageRegistry::listedPageOf(const PageSpec& entry, const QString& cluster) const {
    if (!entry.isListed)
        return &entry;
    for (const PageSpec* member : QList{&entry} + subTabsOf(entry.kind))
        if (member->isListed && !cluster.isEmpty() && member->isListed(cluster))
            return member;
    return nullptr;
}

const PageSpec* PageRegistry::sidebarEntryOf(const QString& kind) const {
    const PageSpec* spec = find(kind);
    if (spec == nullptr || !spec->title.isEmpty())
        return spec;
    for (const PageSpec* member : subTabsOf(kind))
        if (!member->title.isEmpty())
            return member;
    return spec->about == kAboutTopic ? find(kTopicList) : nullptr;
}

QList<const PageSpec*> PageRegistry::sidebarEntries() const {
    QList<const PageSpec*> listed;
    for (const auto& spec : m_entries)
        if (!spec.title.isEmpty())
            listed.append(&spec);
    std::ranges::stable_sort(listed, {}, &PageSpec::section);
    return listed;
}

std::optional<Location> PageRegistry::resolve(Location place) const {
    const PageSpec* spec = find(place.kind);
    if (spec == nullptr || !spec->make)
        return std::nullopt;
    return spec->redirect ? spec->redirect(place) : std::move(place);
}

} // namespace ui::shell
