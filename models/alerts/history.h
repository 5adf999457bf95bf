#pragma once
// The newest events of one cluster, and whether each reached the webhook. Interface thread.

#include "models/alerts/alert_store.h"

namespace models::alerts {

class History : public QObject {
    Q_OBJECT
public:
    explicit History(AlertStore& store);

    /// The newest comes first.
    [[nodiscard]] const QList<Event>& events() const { return m_events; }
    /// Replaces the events in memory.
    void restore(const QList<Event>& stored);
    /// Saves the events in one transaction with the announcements that are open after them.
    void add(const QList<Event>& events, const QList<Announcement>& announcements);
    void setDelivery(const QString& eventId, Delivery delivery, const QString& error);

signals:
    void changed();

private:
    AlertStore& m_store;
    QList<Event> m_events;
};

} // namespace models::alerts
