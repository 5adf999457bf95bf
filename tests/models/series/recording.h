#pragma once
// One run of Samsa, as far as models/series is concerned, in virtual time.

#include "models/series/past_view.h"
#include "models/series/recorder.h"

#include <QCoreApplication>
#include <QTest>

namespace tests {

/// A midnight in UTC.
inline constexpr qint64 kMidnightMs = 1'799'971'200'000;

/// `count` pieces of `lengthMs`, each with the value that `valueOf` gives for its index.
inline models::series::Pieces piecesOf(qint64 fromMs, int count, qint64 lengthMs,
                                       const std::function<double(int)>& valueOf) {
    models::series::Pieces pieces;
    for (int i = 0; i < count; ++i)
        pieces.append(models::series::Piece::ofLevel(fromMs + i * lengthMs, fromMs + (i + 1) * lengthMs, valueOf(i)));
    return pieces;
}

inline qsizetype gapsIn(const QList<models::series::Bucket>& buckets) {
    return std::ranges::count_if(buckets, &models::series::Bucket::isGap);
}

struct Recording {
    explicit Recording(const QString& path)
        : recorder(&store, models::series::History::open(path).value(), QStringLiteral("local:dev")) {
        recorder.claim(QStringLiteral("cluster-1"));
    }

    /// Waits until the history has answered everything that it was asked.
    void settle() {
        recorder.history()->readLogEnds({}).waitForFinished();
        QCoreApplication::processEvents();
    }

    void load(const QList<models::series::SeriesKey>& keys, qint64 fromMs, qint64 toMs, int columns = 600) {
        settle();
        view.want(keys, fromMs, toMs, columns);
        while (view.isLoading())
            settle();
    }

    void add(const models::series::SeriesKey& key, const models::series::Pieces& pieces) {
        for (const auto& piece : pieces)
            store.add({{key, piece}});
    }

    models::series::MetricsStore store;
    models::series::Recorder recorder;
    models::series::PastView view{&store};
};

} // namespace tests
