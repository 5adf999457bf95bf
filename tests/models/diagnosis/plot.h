#pragma once
// Plays a simulated group under several ways of polling. The right cause must be named in time, and no wrong alarm may
// be raised at any moment before.

#include "tests/models/diagnosis/scene.h"

#include <QScopeGuard>
#include <QTest>
#include <numeric>
#include <span>

namespace models::diagnosis::test {

struct Plot {
    const char* name;
    const char* causes; ///< At the end. "calm" stands for any that is not alarming.
    void (*play)(Scene&);
    int hardVariant = -1; ///< It is played besides the usual ones.
};

} // namespace models::diagnosis::test

Q_DECLARE_METATYPE(const models::diagnosis::test::Plot*)

namespace models::diagnosis::test {

/// Six partitions, which get ten messages a second each.
inline void startUsual(Scene& scene, const QList<double>& speeds, qint64 commitMs = 5000) {
    scene.addPartitions(QList<double>(6, 10));
    scene.addMembers(speeds, commitMs);
    scene.prelude(20);
}

inline void addPlots(std::initializer_list<std::span<const Plot>> lists) {
    QTest::addColumn<const Plot*>("plot");
    for (const auto& plots : lists)
        for (const auto& plot : plots)
            QTest::newRow(plot.name) << &plot;
}

/// The variants are Scene's seeds. SAMSA_SEEDS=N plays N instead, from SAMSA_FIRST_SEED on.
inline void playPlot(int firstVariant, int lastVariant) {
    QFETCH(const Plot*, plot);
    const QStringList expected = QString::fromLatin1(plot->causes).split(u' ');
    if (const int seeds = qEnvironmentVariableIntValue("SAMSA_SEEDS"); seeds > 0) {
        firstVariant = qEnvironmentVariableIntValue("SAMSA_FIRST_SEED");
        lastVariant = firstVariant + seeds - 1;
    }
    QList<int> variants(lastVariant - firstVariant + 1);
    std::iota(variants.begin(), variants.end(), firstVariant);
    if (plot->hardVariant > lastVariant)
        variants.append(plot->hardVariant);
    for (const int variant : std::as_const(variants)) {
        Scene scene(static_cast<quint32>(variant));
        const auto tellStory = qScopeGuard([&scene] {
            if (QTest::currentTestFailed())
                qInfo().noquote() << scene.story.join(u'\n');
        });
        plot->play(scene);
        const QString seed = u"Seed %1. "_s.arg(variant);
        QVERIFY2(!QTest::currentTestFailed(), qPrintable(seed + scene.last.headline()));
        for (const auto& [cause, wording] : scene.alarms.asKeyValueRange())
            QVERIFY2(expected.contains(cause), qPrintable(seed + wording));
        // Polls that are seconds late may delay the answer.
        if (variant > 1 && scene.causes() != expected)
            scene.watch(30);
        QVERIFY2(expected.first() == u"calm" ? !isAlarming(scene.last.cause()) : scene.causes() == expected,
                 qPrintable(seed + scene.causes().join(u' ') + u": "_s + scene.last.headline() + u' ' +
                            scene.last.first().evidence));
        for (const auto& row : std::as_const(scene.last.partitions))
            QVERIFY2(!isAlarming(row.cause) || scene.causes().contains(nameOf(row.cause)), qPrintable(row.text));
    }
}

} // namespace models::diagnosis::test
