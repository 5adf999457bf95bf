#include "models/deadletters/waiting_counts.h"

namespace models::deadletters {

void WaitingCounts::publish(QObject* session, const QHash<QString, Figure>& counts) {
    auto* kept = session->findChild<WaitingCounts*>(QString(), Qt::FindDirectChildrenOnly);
    if (kept == nullptr)
        kept = new WaitingCounts(session);
    kept->m_counts = counts;
    kept->m_counts.removeIf([](QHash<QString, Figure>::iterator each) { return each->value < 0; });
    kept->m_expiry.setRemainingTime(std::chrono::minutes(1));
}

QHash<QString, Figure> WaitingCounts::of(const QObject* session) {
    const auto* kept = session->findChild<WaitingCounts*>(QString(), Qt::FindDirectChildrenOnly);
    return kept != nullptr && !kept->m_expiry.hasExpired() ? kept->m_counts : QHash<QString, Figure>();
}

} // namespace models::deadletters
