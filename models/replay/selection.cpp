#include "models/replay/selection.h"

#include <QRandomGenerator>

namespace models::replay {

QString SelectionStore::put(const Selection& selection) {
    const QString name =
        QString::number(QRandomGenerator::system()->generate64(), 36); // A restored tab must not find another one.
    m_selections.insert(name, selection);
    m_order.append(name);
    while (m_order.size() > kKept)
        m_selections.remove(m_order.takeFirst());
    return name;
}

std::optional<Selection> SelectionStore::find(const QString& name) const {
    const auto it = m_selections.constFind(name);
    return it == m_selections.cend() ? std::nullopt : std::optional(*it);
}

} // namespace models::replay
