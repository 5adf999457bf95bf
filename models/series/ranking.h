#pragma once
// Which entities were the largest over a whole period, so that a chart can choose its lines. Interface thread.

#include "models/series/metrics_store.h"

#include <QObject>
#include <optional>

namespace models::series {

class Ranking : public QObject {
    Q_OBJECT
public:
    /// `store` must outlive it.
    explicit Ranking(const MetricsStore* store, QObject* parent = nullptr);

    /// It is cheap, so call it with every drawing. The order is worked out again when the period or the newest piece
    /// has moved by a sixtieth of the span: at once if memory has the period, and otherwise in the background.
    void want(Quantity quantity, Scope scope, qint64 fromMs, qint64 toMs);
    /// The largest come first: counters by their total, and levels by their peak. Those that were zero throughout are
    /// left out.
    [[nodiscard]] QStringList entities() const { return m_entities; }
    /// That total or peak, which is 0 for the entities that are left out.
    [[nodiscard]] double weight(const QString& entity) const { return m_weights.value(entity); }
    [[nodiscard]] bool isLoading() const { return m_loading; }

signals:
    /// entities() has changed. It is never emitted from inside want().
    void changed();

private:
    struct Question {
        Quantity quantity = Quantity::MessagesPerSecond;
        Scope scope = Scope::Cluster;
        qint64 fromMs = 0;
        qint64 toMs = 0;
        qint64 newestMs = 0;
        quint64 revision = 0; ///< It is 0 if nothing has been asked.
    };

    /// What the history said about the part of the period that memory does not have.
    struct Older {
        qint64 fromMs = 0;
        qint64 toMs = 0;
        QHash<QString, double> weights;
    };

    [[nodiscard]] bool isAnswered(const Question& question) const;
    /// Adds `m_older` to these weights, and sorts the entities.
    void rank(const QHash<QString, double>& recent);

    const MetricsStore* m_store;
    Question m_asked;
    std::optional<Older> m_older;
    QStringList m_entities;
    QHash<QString, double> m_weights;
    bool m_loading = false;
    quint64 m_request = 0;
};

} // namespace models::series
