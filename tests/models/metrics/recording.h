#pragma once
// One run of Samsa, as far as models/metrics is concerned, in virtual time.

#include "models/metrics/past_view.h"
#include "models/metrics/recorder.h"

#include <QCoreApplication>
#include <QTest>

namespace tests {

/// A midnight in UTC.
inline constexpr qint64 kMidnightMs = 1'799'971'200'000;

/// `count` pieces of `lengthMs`, each with the value that `valueOf` gives for its index.
inline models::metrics::Pieces piecesOf(qint64 fromMs, int count, qint64 lengthMs,
                                        const std::function<double(int)>& valueOf) {
    models::metrics::Pieces pieces;
    for (int i = 0; i < count; ++i)
        pieces.append(models::metrics::Piece::ofLevel(fromMs + i * lengthMs, fromMs + (i + 1) * lengthMs, valueOf(i)));
    return pieces;
}

inline qsizetype gapsIn(const QList<models::metrics::Bucket>& buckets) {
    return std::ranges::count_if(buckets, &models::metrics::Bucket::isGap);
}

struct Recording {
    explicit Recording(const QString& path)
        : recorder(&store, models::metrics::History::open(path).value(), QStringLiteral("local:dev")) {
        recorder.claim(QStringLiteral("cluster-1"));
    }

    /// Waits until the history has answered everything that it was asked.
    void settle() {
        recorder.history()->readLogEnds({}).waitForFinished();
        QCoreApplication::processEvents();
    }

    void load(const QList<models::metrics::SeriesKey>& keys, qint64 fromMs, qint64 toMs, int columns = 600) {
        settle();
        view.want(keys, fromMs, toMs, columns);
        while (view.isLoading())
            settle();
    }

    void add(const models::metrics::SeriesKey& key, const models::metrics::Pieces& pieces) {
        for (const auto& piece : pieces)
            store.add({{key, piece}});
    }

    models::metrics::MetricsStore store;
    models::metrics::Recorder recorder;
    models::metrics::PastView view{&store};
};

} // namespace tests
