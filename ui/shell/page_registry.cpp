#include "ui/shell/page_registry.h"

namespace ui::shell {

const PageSpec* PageRegistry::find(const QString& kind) const {
    const auto found = std::ranges::find(m_entries, kind, &PageSpec::kind);
    return found == m_entries.end() ? nullptr : &*found;
}

QString PageRegistry::familyOf(const QString& kind) const {
    const PageSpec* spec = find(kind);
    return spec == nullptr ? QString() : spec->subTab.family;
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

const PageSpec* PageRegistry::sidebarEntryOf(const QString& kind) const {
    if (const PageSpec* spec = find(kind); spec != nullptr && !spec->title.isEmpty())
        return spec;
    for (const PageSpec* member : subTabsOf(kind))
        if (!member->title.isEmpty())
            return member;
    return nullptr;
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
    for (qsizetype hops = 0; hops <= m_entries.size(); ++hops) {
        const PageSpec* spec = find(place.kind);
        if (spec == nullptr)
            break;
        const QString kind = place.kind;
        if (spec->redirect)
            place = spec->redirect(place);
        if (place.kind == kind)
            return spec->make ? std::optional(place) : std::nullopt;
    }
    return std::nullopt;
}

} // namespace ui::shell
