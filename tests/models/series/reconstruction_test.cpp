// Lines and totals of which a part was read from the cluster afterwards.
#include "tests/models/series/recording.h"
#include "tests/support/test_registry.h"

#include <QSignalSpy>

using namespace models::series;
using namespace Qt::StringLiterals;

class ReconstructionTest : public QObject {
    Q_OBJECT
    const SeriesKey m_key{Quantity::MessagesPerSecond, Scope::Topic, u"orders"_s};

    static qint64 at(int minute) { return tests::kMidnightMs + minute * kMinuteMs; }
    static Reconstruction steady(int from, int to, double rate, Source source = Source::Reconstructed) {
        Reconstruction past{tests::piecesOf(at(from), to - from, kMinuteMs, [rate](int) { return rate; })};
        for (Piece& piece : past.pieces)
            piece.source = source;
        return past;
    }

    /// It has 9 a second for the first ten minutes.
    struct EarlyTrace : OutsideHistory {
        using OutsideHistory::OutsideHistory;
        quint64 generation() override { return 1; }
        [[nodiscard]] TraceReader readerOf(const QList<SeriesKey>& keys) const override {
            const auto read = [name = keys.first().entity](const TimeGrid& grid) -> models::Result<Traces> {
                Trace trace{name, {}};
                for (qsizetype i = 0; i < grid.size(); ++i)
                    trace.values.append(grid.timeAt(i) < at(10) ? 9 : kGap);
                return Traces{.grid = grid, .lines = {trace}, .source = u"Prometheus"_s};
            };
            return {.name = u"Prometheus"_s, .read = read, .cancel = [] {}};
        }
    };

private slots:
    void whatWasWatchedIsNotAlsoDrawnBeforeIt() {
        MetricsStore store;
        store.add({{m_key, {at(6), at(20), 14 * 600}}});
        store.fill(m_key, at(0), at(10), {{{at(0), at(10), 4 * 600, Source::Reconstructed}}});
        const auto columns = PastView(&store).cut(m_key, at(0), at(20), 20);
        QCOMPARE(columns[3].mean, 0);
        QCOMPARE(columns[8].mean, 10);
    }

    void itIsUsedOnlyWhereNothingWasWatched() {
        MetricsStore store;
        PastView view(&store);
        store.add({{m_key, Piece::ofLevel(at(20), at(30), 2)}});
        const SeriesKey others = othersKey(m_key.quantity, m_key.scope);
        view.want({m_key}, at(0), at(30), 30);
        const QSignalSpy loaded(&view, &PastView::loaded);
        Reconstruction past = steady(5, 30, 1);
        past.doubts = {{at(0), at(5), true, u"retention"_s}, {at(15), at(30), false, u"compaction"_s}};
        store.fill(m_key, at(0), at(30), past);
        store.fill(m_key, at(0), at(30), past);
        store.fill({m_key.quantity, m_key.scope, u"other"_s}, at(0), at(30), past);
        QCOMPARE(loaded.size(), 1);
        QVERIFY(std::isnan(view.valueAt(m_key, at(2), kMinuteMs)));
        QCOMPARE(view.valueAt(m_key, at(10), kMinuteMs), 1.0);
        QCOMPARE(view.valueAt(m_key, at(25), kMinuteMs), 2.0);
        QCOMPARE(view.cut(m_key, at(0), at(30), 30).size(), 25);
        QCOMPARE(view.ownCut(m_key, at(0), at(30), 30).size(), 10);
        QVERIFY(view.cut(others, at(0), at(30), 30).isEmpty());
        QCOMPARE(view.doubts(m_key, at(1), at(30)),
                 (QList<Doubt>{{at(1), at(5), true, u"retention"_s}, {at(15), at(20), false, u"compaction"_s}}));
        QCOMPARE(store.shownSinceMs(at(30), kHourMs), at(5));
        store.rewind(at(25));
        QCOMPARE(store.reconstruction(m_key), Reconstruction());
    }

    void anUnwatchedTimeCountsOnce() {
        MetricsStore store;
        const PastView view(&store);
        store.add({{m_key, {at(0), at(10), 1000, Source::Unwatched}}, {m_key, {at(10), at(20), 50}}});
        store.fill(m_key, at(4), at(20), steady(4, 20, 1));
        const auto total = [&](int from, int to) {
            const Total found = view.total(m_key, at(from), at(to));
            return std::pair(qRound(found.amount), found.isExact);
        };
        QCOMPARE(total(0, 20), std::pair(1050, true));
        QCOMPARE(total(6, 20), std::pair(290, true));
        QCOMPARE(total(0, 6), std::pair(760, false));
        store.fill(m_key, at(6), at(7), steady(6, 7, 2, Source::Approximate));
        QCOMPARE(total(6, 20), std::pair(350, false));
        QCOMPARE(total(7, 20), std::pair(230, true));
    }

    void prometheusComesFirst() {
        MetricsStore store;
        new EarlyTrace(&store);
        store.add({{m_key, Piece::ofLevel(at(20), at(30), 2)}});
        store.fill(m_key, at(0), at(20), steady(0, 20, 1));
        PastView view(&store);
        view.want({m_key}, at(0), at(30), 30);
        QTRY_VERIFY(!view.outside().traces().lines.isEmpty());
        const auto columns = view.cut(m_key, at(0), at(30), 30);
        QCOMPARE(columns.size(), 30);
        QCOMPARE((QList{columns[5].mean, columns[15].mean, columns[25].mean}), (QList{9.0, 1.0, 2.0}));
        QCOMPARE(view.valueAt(m_key, at(5), kMinuteMs), 9.0);
        QVERIFY(view.outsideNote({m_key}, at(0), at(30)).contains(u"Prometheus"));
        QVERIFY(view.outsideNote({m_key}, at(12), at(30)).isEmpty());
    }

    void memoryIsBounded() {
        MetricsStore store;
        for (int day = 0; day < 20; ++day)
            store.fill(m_key, at(day * 180), at(day * 180 + 180), steady(day * 180, day * 180 + 180, 1));
        QVERIFY(store.reconstruction(m_key).pieces.size() <= 1000);
        QCOMPARE(store.reconstruction(m_key).pieces.last().endMs, at(3600));
        for (int i = 0; i < 1000; ++i)
            store.fill({Quantity::Lag, Scope::Group, QString::number(i)}, at(4000), at(4001), steady(4000, 4001, 1));
        QCOMPARE(store.reconstruction(m_key), Reconstruction());
    }
};

SAMSA_TEST(ReconstructionTest)
#include "reconstruction_test.moc"
