#include "models/session/visibility_tracker.h"

#include <QCoreApplication>

namespace models::session {
namespace {

constexpr int kFailedChecksMax = 3;
constexpr qsizetype kStraysMax = 50'000;

struct VisibilityText {
    Q_DECLARE_TR_FUNCTIONS(VisibilityTracker)
};

enum class Fate { Deleted, Hidden, Unexplained };

Event vanishedEvent(bool isTopic, const QString& name, Fate fate, qint64 nowMs) {
    Event event;
    event.wallMs = nowMs;
    event.detail = name;
    (isTopic ? event.topic : event.group) = name;
    switch (fate) {
    case Fate::Deleted:
        event.kind = EventKind::GroupGone;
        event.title = VisibilityText::tr("group removed");
        return event;
    case Fate::Hidden:
        event.severity = 1;
        event.detail = VisibilityText::tr("%1: this login is no longer allowed to describe it").arg(name);
        break;
    case Fate::Unexplained:
        event.detail =
            VisibilityText::tr("%1: it was deleted, or this login is no longer allowed to describe it").arg(name);
        break;
    }
    event.kind = isTopic ? EventKind::TopicHidden : EventKind::GroupHidden;
    event.title =
        isTopic ? VisibilityText::tr("topic no longer visible") : VisibilityText::tr("group no longer visible");
    return event;
}

QStringList sortedNames(const QSet<QString>& names) {
    QStringList list = names.values();
    list.sort();
    return list;
}

} // namespace

void VisibilityTracker::setListed(QSet<QString> names) {
    if (names == m_listed)
        return;
    for (const auto& name : std::as_const(m_listed))
        if (!names.contains(name))
            m_vanished.insert(name);
    bool regainedAccess = false;
    for (const auto& name : std::as_const(names)) {
        const bool wasHidden = m_hidden.remove(name);
        if (wasHidden)
            m_returned.insert(name);
        m_vanished.remove(name);
        m_mentioned.remove(name);
        m_strays.remove(name);
        m_recheck.remove(name);
        regainedAccess = regainedAccess || wasHidden;
    }
    m_listed = std::move(names);
    if (regainedAccess)
        recheckHidden();
}

void VisibilityTracker::noteMentioned(const QString& name) {
    if (!m_listed.contains(name) && !m_vanished.contains(name) && !m_hidden.contains(name) && !m_strays.contains(name))
        m_mentioned.insert(name);
}

QStringList VisibilityTracker::namesToCheck() const {
    return sortedNames(m_vanished + m_mentioned + m_recheck);
}

QList<Event> VisibilityTracker::takeCheck(const QStringList& checked, const Result<QSet<QString>>& denied,
                                          qint64 nowMs) {
    if (!denied && denied.error().code != ErrorCode::Unsupported && ++m_failedChecks < kFailedChecksMax)
        return {};
    m_failedChecks = 0;
    if (m_strays.size() > kStraysMax)
        m_strays.clear();
    QList<Event> events;
    for (const auto& name : checked) {
        if (m_listed.contains(name))
            continue;
        const Fate fate = !denied ? Fate::Unexplained : denied->contains(name) ? Fate::Hidden : Fate::Deleted;
        if (m_vanished.remove(name) && !(m_isTopic && fate == Fate::Deleted)) // models/inventory records that.
            events.append(vanishedEvent(m_isTopic, name, fate, nowMs));
        if (m_mentioned.remove(name) && fate != Fate::Hidden)
            m_strays.insert(name);
        m_recheck.remove(name);
        m_returned.remove(name);
        if (fate == Fate::Hidden)
            m_hidden.insert(name);
        else if (fate == Fate::Deleted)
            m_hidden.remove(name);
    }
    return events;
}

void VisibilityTracker::reportReturned(QList<Event>& events, qint64 nowMs) {
    events.removeIf([this](const Event& event) {
        return event.kind == EventKind::GroupAppeared && !m_isTopic && m_returned.contains(event.group);
    });
    for (const auto& name : sortedNames(std::exchange(m_returned, {}))) {
        Event event;
        event.wallMs = nowMs;
        event.kind = m_isTopic ? EventKind::TopicVisible : EventKind::GroupVisible;
        event.title = m_isTopic ? VisibilityText::tr("topic visible again") : VisibilityText::tr("group visible again");
        event.detail = name;
        (m_isTopic ? event.topic : event.group) = name;
        events.append(event);
    }
}

QStringList VisibilityTracker::hidden() const {
    return sortedNames(m_hidden);
}

} // namespace models::session
