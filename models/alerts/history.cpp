#include "models/alerts/history.h"

namespace models::alerts {

History::History(AlertStore& store)
    : m_store(store) {}

void History::restore(const QList<Event>& stored) {
    if (std::exchange(m_events, stored) != stored)
        emit changed();
}

void History::add(const QList<Event>& events, const QList<Announcement>& announcements) {
    for (const Event& event : events)
        m_events.prepend(event);
    if (m_events.size() > kHistoryEventsMax)
        m_events.resize(kHistoryEventsMax);
    m_store.write([events, announcements](store::Connection& connection, const QString& key) -> Result<void> {
        TRY(writeEvents(connection, key, events));
        return writeAnnouncements(connection, key, announcements);
    });
    emit changed();
}

void History::setDelivery(const QString& eventId, Delivery delivery, const QString& error) {
    const auto event = std::ranges::find(m_events, eventId, &Event::id);
    if (event == m_events.end())
        return;
    event->delivery = delivery;
    event->deliveryError = error;
    m_store.write(
        [event = *event](auto& connection, const QString& key) { return writeDelivery(connection, key, event); });
    emit changed();
}

} // namespace models::alerts
