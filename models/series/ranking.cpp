#include "models/series/ranking.h"

#include "models/base/future_then.h"
#include "models/series/history.h"

#include <algorithm>

namespace models::series {
namespace {

constexpr qint64 kRankingsPerSpan = 60;
/// The history is read again when the start of the period has moved by this part of the span.
constexpr qint64 kHistoryReadsPerSpan = 10;
/// What was written during a break is recorded within this time after it.
constexpr qint64 kBreakRecordedMs = 30'000;
/// New pieces are counted at least this often, however long the period is.
constexpr qint64 kRankingAgeMaxMs = 5 * kMinuteMs;
/// During this time after the start, most keys get their first piece.
constexpr qint64 kYoungRunMs = 2 * kMinuteMs;
constexpr qint64 kYoungRankingAgeMaxMs = 10'000;

} // namespace

Ranking::Ranking(const MetricsStore* store, QObject* parent)
    : QObject(parent)
    , m_store(store) {
    connect(store, &MetricsStore::historyChanged, this, [this] {
        m_asked.revision = 0;
        m_older.reset();
        ++m_request;
        m_loading = false;
    });
}

bool Ranking::isAnswered(const Question& question) const {
    if (m_asked.revision == 0)
        return false;
    const qint64 slackMs = (question.toMs - question.fromMs) / kRankingsPerSpan;
    if (std::abs(question.fromMs - m_asked.fromMs) > slackMs || std::abs(question.toMs - m_asked.toMs) > slackMs)
        return false;
    const bool wasSettled = m_asked.toMs < m_asked.newestMs - MetricsStore::kWrittenMs;
    if (question.revision == m_asked.revision || wasSettled)
        return true;
    const bool wasYoung = m_asked.newestMs - m_store->liveSinceMs() < kYoungRunMs;
    const qint64 ageMaxMs = std::min(slackMs, wasYoung ? kYoungRankingAgeMaxMs : kRankingAgeMaxMs);
    // A chart without lines takes the first that there are.
    const bool isWaitingForLines = m_entities.isEmpty() && !m_loading;
    return !isWaitingForLines && question.newestMs - m_asked.newestMs < ageMaxMs;
}

void Ranking::want(Quantity quantity, Scope scope, qint64 fromMs, qint64 toMs) {
    const Question question{quantity, scope, fromMs, toMs, m_store->newestMs(), m_store->revision()};
    const bool isSameKind = quantity == m_asked.quantity && scope == m_asked.scope;
    if (isSameKind && (m_loading || isAnswered(question)))
        return;
    const bool isOlderSettled = m_asked.newestMs - m_store->liveSinceMs() > kBreakRecordedMs;
    m_asked = question;
    ++m_request;
    const bool needsHistory = m_store->history() != nullptr && fromMs < m_store->handoverMs(MetricsStore::kRereadMs);
    const qint64 seamMs = needsHistory ? std::min(toMs, m_store->handoverMs(MetricsStore::kWrittenMs)) : fromMs;
    const bool hasOlder = needsHistory && isSameKind && isOlderSettled && m_older && m_older->toMs == seamMs &&
                          std::abs(fromMs - m_older->fromMs) <= (toMs - fromMs) / kHistoryReadsPerSpan;
    if (!hasOlder)
        m_older.reset();
    m_loading = needsHistory && !hasOlder;
    QHash<QString, double> recent;
    for (const auto& [key, series] : m_store->allSeries(quantity, scope))
        if (const double weight = weightOf(series.pieces(), quantity, seamMs, toMs); weight > 0)
            recent.insert(key.entity, weight);
    if (!m_loading || !isSameKind)
        rank(recent);
    if (!m_loading)
        return;
    task::then(m_store->history()->readWeights(m_store->cluster(), quantity, scope, fromMs, seamMs), this,
               [this, request = m_request, recent, fromMs, seamMs](const Result<QHash<QString, double>>& older) {
                   if (request != m_request)
                       return;
                   m_loading = false;
                   if (older) // The chart's PastView reports a failure.
                       m_older = {fromMs, seamMs, *older};
                   rank(recent);
               });
}

void Ranking::rank(const QHash<QString, double>& recent) {
    auto weights = m_older ? m_older->weights : QHash<QString, double>();
    for (auto it = recent.begin(); it != recent.end(); ++it) {
        double& weight = weights[it.key()];
        weight = isLevel(m_asked.quantity) ? std::max(weight, *it) : weight + *it;
    }
    std::vector<std::pair<double, QString>> order;
    for (auto it = weights.begin(); it != weights.end(); ++it)
        if (*it > 0)
            order.emplace_back(-*it, it.key());
    std::ranges::sort(order);
    QStringList entities;
    for (const auto& [weight, entity] : order)
        entities.append(entity);
    m_weights = weights;
    if (std::exchange(m_entities, entities) != entities)
        QMetaObject::invokeMethod(this, &Ranking::changed, Qt::QueuedConnection);
}

} // namespace models::series
