#include "models/serdes/value_writer.h"

#include <algorithm>

namespace models::serdes {
namespace {

constexpr qsizetype kShownMax = 60;
constexpr qsizetype kNamesMax = 12;

QString shown(const JsonValue& value) {
    std::string json;
    appendJson(json, value);
    const QString text = QString::fromStdString(json);
    return text.size() <= kShownMax ? text : text.left(kShownMax) + QChar(0x2026);
}

} // namespace

QString WritePath::text() const {
    QStringList steps;
    for (const auto* scope = m_innermost; scope != nullptr; scope = scope->m_outer) {
        if (scope->m_element != PathScope::kNoElement)
            steps.prepend(QStringLiteral("[%1]").arg(scope->m_element));
        else
            steps.prepend(QLatin1String(scope->m_outer != nullptr ? "." : "") +
                          QString::fromUtf8(QByteArrayView(scope->m_field)));
    }
    return steps.join(QString());
}

bool WritePath::fail(const QString& why, ValueFault::Kind kind) {
    if (!m_fault.text.isEmpty())
        return false;
    m_fault = {kind, {}, why};
    for (const auto* scope = m_innermost; scope != nullptr; scope = scope->m_outer)
        m_fault.location.push_back(scope->m_element != PathScope::kNoElement ? std::to_string(scope->m_element)
                                                                             : std::string(scope->m_field));
    std::ranges::reverse(m_fault.location);
    return false;
}

bool WritePath::refuse(const QString& wanted, const JsonValue& found) {
    return fail(m_innermost == nullptr ? tr("It must be %1, not %2.").arg(wanted, shown(found))
                                       : tr("%1 must be %2, not %3.").arg(text(), wanted, shown(found)));
}

bool WritePath::missing(const QString& wanted) {
    return fail(tr("%1 is missing. It must be %2.").arg(text(), wanted), ValueFault::Kind::Missing);
}

bool WritePath::unknownField(const QString& type, std::string_view name, const QStringList& known) {
    const PathScope inside(*this, name);
    const QString some = known.mid(0, kNamesMax).join(QStringLiteral(", ")) +
                         (known.size() > kNamesMax ? QStringLiteral(", \u2026") : QString());
    return fail(tr("There is no field %1. %2 has %3.").arg(text(), type, some), ValueFault::Kind::Unknown);
}

std::vector<int> partners(const std::vector<JsonValue>& before, const std::vector<JsonValue>& now, bool byName) {
    std::vector<int> found(now.size(), -1);
    if (byName) {
        std::vector<bool> taken(before.size(), false);
        std::size_t hint = 0; // nearly always in the same order
        for (std::size_t i = 0; i < now.size(); ++i)
            for (std::size_t k = 0; k < before.size(); ++k) {
                const auto at = (hint + k) % before.size();
                if (taken[at] || before[at].name != now[i].name)
                    continue;
                taken[at] = true;
                found[i] = static_cast<int>(at);
                hint = at + 1;
                break;
            }
        return found;
    }
    std::size_t first = 0, last = 0;
    const auto shorter = std::min(before.size(), now.size());
    while (first < shorter && same(before[first], now[first]))
        ++first;
    while (last < shorter - first && same(before[before.size() - 1 - last], now[now.size() - 1 - last]))
        ++last;
    for (std::size_t i = 0; i < now.size(); ++i) {
        if (i >= now.size() - last)
            found[i] = static_cast<int>(before.size() - (now.size() - i));
        else if (i < before.size() - last)
            found[i] = static_cast<int>(i);
    }
    return found;
}

} // namespace models::serdes
