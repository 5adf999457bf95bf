// What must hold for the layout of any graph, on seeded random ones.
#include "models/flow/layout.h"
#include "tests/support/test_registry.h"

#include <QRandomGenerator>
#include <QTest>

class FlowLayoutTest : public QObject {
    Q_OBJECT
    using Input = models::flow::LayoutInput;
    using Layout = models::flow::Layout;
    static constexpr double kTolerance = 1e-6;

    /// It has cycles, several parts, and lone nodes.
    static Input randomGraph(quint32 seed) {
        QRandomGenerator random(seed);
        Input input;
        const int nodes = random.bounded(1, 40);
        for (int i = 0; i < nodes; ++i)
            input.nodes.append({100.0 + random.bounded(100), 30.0 + random.bounded(40), random.bounded(3)});
        for (int i = random.bounded(2 * nodes); i > 0; --i)
            if (const int from = random.bounded(nodes), to = random.bounded(nodes); from != to)
                input.edges.append({from, to, 10.0 + random.bounded(20)});
        return input;
    }

    /// Nodes, labels, and the parts of edges that pass through a column.
    static QList<QRectF> occupied(const Input& input, const Layout& layout) {
        QList<QRectF> all = layout.boxes;
        for (int edge = 0; edge < input.edges.size(); ++edge) {
            const auto& spans = layout.routes[edge].spans;
            const QSizeF label(input.columnGap - 1, input.edges[edge].labelHeight);
            all.append({spans.last().middle - QPointF(label.width(), label.height()) / 2, label});
            for (int i = 1; i < spans.size(); ++i)
                if (spans[i].left.x() > spans[i - 1].right.x())
                    all.append({spans[i - 1].right, spans[i].left + QPointF(0, 3 * kTolerance)});
        }
        return all;
    }

    static int crossings(const Layout& layout) {
        QList<models::flow::Span> spans;
        for (const auto& route : layout.routes)
            spans += route.spans;
        int count = 0;
        for (const auto& a : spans)
            for (const auto& b : spans)
                count += a.left.x() == b.left.x() && a.left.y() < b.left.y() && a.right.y() > b.right.y() ? 1 : 0;
        return count;
    }

private slots:
    void nothingOverlaps() {
        for (quint32 seed = 1; seed <= 150; ++seed) {
            const Input input = randomGraph(seed);
            const Layout layout = layOut(input);
            const auto all = occupied(input, layout);
            for (int i = 0; i < all.size(); ++i) {
                const QRectF inner = all[i].adjusted(kTolerance, kTolerance, -kTolerance, -kTolerance);
                if (!QRectF(QPointF(), layout.size).adjusted(-1, -1, 1, 1).contains(inner.center()))
                    QFAIL(qPrintable(QStringLiteral("seed %1: %2 is outside").arg(seed).arg(i)));
                for (int j = 0; j < i; ++j)
                    if (inner.intersects(all[j]))
                        QFAIL(qPrintable(QStringLiteral("seed %1: %2 overlaps %3").arg(seed).arg(i).arg(j)));
            }
        }
    }

    void edgesJoinTheirNodesEvenInCycles() {
        int reversed = 0;
        for (quint32 seed = 1; seed <= 150; ++seed) {
            const Input input = randomGraph(seed);
            const Layout layout = layOut(input);
            for (int node = 0; node < input.nodes.size(); ++node) {
                const int moved = layout.columnOfNode[node] - input.nodes[node].firstColumn;
                QVERIFY2(moved >= 0 && moved % 2 == 0, qPrintable(QString::number(seed)));
            }
            for (int edge = 0; edge < input.edges.size(); ++edge) {
                const auto& route = layout.routes[edge];
                const auto& ends = input.edges[edge];
                const QRectF left = layout.boxes[route.isReversed ? ends.to : ends.from];
                const QRectF right = layout.boxes[route.isReversed ? ends.from : ends.to];
                QVERIFY2(left.right() < right.left() && left.contains(route.spans.first().left - QPointF(1, 0)) &&
                             right.contains(route.spans.last().right + QPointF(1, 0)),
                         qPrintable(QString::number(seed)));
                reversed += route.isReversed ? 1 : 0;
            }
        }
        QVERIFY(reversed > 50);
    }

    void reversesNothingWithoutACycleAndRepeatsItself() {
        for (quint32 seed = 1; seed <= 50; ++seed) {
            Input input = randomGraph(seed);
            QVERIFY(layOut(input) == layOut(randomGraph(seed)));
            input.edges.removeIf([](const models::flow::LayoutEdge& edge) { return edge.from < edge.to; });
            for (const auto& route : layOut(input).routes)
                QVERIFY(!route.isReversed);
        }
    }

    void untanglesAZigzagAndCentersAFan() {
        Input zigzag;
        for (int i = 0; i < 9; ++i)
            zigzag.nodes.append({100, 40, i < 4 ? 0 : 1});
        zigzag.edges = {{0, 8, 10}, {0, 4, 10}, {3, 4, 10}, {3, 6, 10}, {1, 6, 10}, {1, 5, 10}, {2, 5, 10}, {2, 7, 10}};
        QCOMPARE(crossings(layOut(zigzag)), 0);

        const Input fan{{{100, 40, 0}, {100, 40, 1}, {100, 40, 2}, {100, 40, 2}, {100, 40, 2}},
                        {{0, 1, 10}, {1, 2, 10}, {1, 3, 10}, {1, 4, 10}}};
        const Layout layout = layOut(fan);
        QCOMPARE(layout.boxes[0].center().y(), layout.boxes[1].center().y());
        QCOMPARE(layout.boxes[1].center().y(), layout.boxes[3].center().y());
    }

    void takesAnEmptyGraphAndAVeryLongChain() {
        QCOMPARE(layOut(Input()).size, QSizeF(0, 0));
        Input chain;
        for (int i = 0; i < 5000; ++i) {
            chain.nodes.append({100, 40, i % 2});
            if (i > 0)
                chain.edges.append({i - 1, i, 10});
        }
        QCOMPARE(layOut(chain).size.height(), 40.0);
    }
};

SAMSA_TEST(FlowLayoutTest)
#include "layout_test.moc"
