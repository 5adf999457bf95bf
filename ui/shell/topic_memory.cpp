#include "ui/shell/topic_memory.h"

namespace ui::shell {

using namespace Qt::StringLiterals;

namespace {
constexpr int kRecentTopicsMax = 12;
// The list of topics has the pins as its own state, under the name that they were released with.
constexpr QLatin1String kPinnedKey{"topics/favorites"};
constexpr QLatin1String kRecentKey{"topics/recent"};
} // namespace

QStringList TopicMemory::pinned(const QString& cluster) const {
    QStringList names = m_state.value(u"view/"_s + cluster, kPinnedKey).toStringList();
    names.sort();
    return names;
}

void TopicMemory::togglePin(const QString& cluster, const QString& topic) {
    QStringList names = pinned(cluster);
    if (!names.removeOne(topic))
        names.append(topic);
    m_state.setValue(u"view/"_s + cluster, kPinnedKey, names);
}

QStringList TopicMemory::recent(const QString& cluster) const {
    return m_state.value(u"view/"_s + cluster, kRecentKey).toStringList();
}

void TopicMemory::noteVisit(const QString& cluster, const QString& topic) {
    QStringList names = recent(cluster);
    names.removeOne(topic);
    names.prepend(topic);
    m_state.setValue(u"view/"_s + cluster, kRecentKey, names.mid(0, kRecentTopicsMax));
}

} // namespace ui::shell
