// What a plan says about the settings of tiered storage. tests/compatibility/ecosystem/applications holds it against
// Kafka.
#include "models/topics/setting_conflicts.h"
#include "models/topics/setting_guide.h"
#include "models/topics/tiered_storage.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models;
using namespace Qt::StringLiterals;

class TieredStorageTest : public QObject {
    Q_OBJECT
private slots:
    void thePlanNamesTheTraps_data() {
        QTest::addColumn<bool>("tiered");
        QTest::addColumn<QString>("settings");
        QTest::addColumn<QString>("says");
        QTest::addColumn<bool>("destructive");
        const auto row = [](bool tiered, const char* settings, const char* says, bool destructive = false) {
            QTest::addRow("%d %s", tiered, settings)
                << tiered << QString::fromUtf8(settings) << QString::fromUtf8(says) << destructive;
        };
        row(false, "remote.storage.enable=true", "turning tiered storage off deletes");
        row(false, "remote.storage.enable=true local.retention.ms=-2", "keep every message on their disks");
        row(false, "local.retention.ms=5", "no effect");
        row(true, "cleanup.policy=compact", "cannot be compacted");
        row(true, "retention.ms=500", "local.retention.ms (1 s) must not exceed retention.ms (500 ms)");
        row(true, "remote.log.copy.disable=true", "must equal retention.ms");
        row(true, "remote.storage.enable=false", "only with remote.log.delete.on.disable=true");
        row(true, "remote.storage.enable=false remote.log.delete.on.disable=true", "permanently deleted", true);
        row(true, "retention.bytes=1000000", "also counts remote storage", true);
        row(true, "retention.ms=99000", "");
        row(false, "retention.bytes=1000000", "");
    }
    void thePlanNamesTheTraps() {
        QFETCH(bool, tiered);
        QFETCH(QString, settings);
        QFETCH(QString, says);
        QFETCH(bool, destructive);
        const topics::SettingValues before{{u"remote.storage.enable"_s, tiered ? u"true"_s : u"false"_s},
                                           {u"local.retention.ms"_s, u"1000"_s},
                                           {u"retention.ms"_s, u"9000"_s},
                                           {u"retention.bytes"_s, u"-1"_s}};
        topics::ChangedSettings changed;
        for (const auto& setting : settings.split(u' '))
            changed.insert(setting.section(u'=', 0, 0), setting.section(u'=', 1));
        operations::Plan plan;
        const QString conflict = topics::conflictOf(before, changed);
        if (conflict.isEmpty())
            topics::describeTiers(before, changed, plan);
        const QString text =
            (plan.warnings + plan.details + plan.losses + plan.consequences).join(u' ') + plan.undoText + conflict;
        QVERIFY2(says.isEmpty() ? text.isEmpty() : text.contains(says), qPrintable(text));
        QCOMPARE(plan.safety == operations::Safety::Destructive, destructive);
    }

    void minusTwoIsExplained() {
        QCOMPARE(topics::settingShown(u"local.retention.bytes"_s, u"-2"_s), u"as retention.bytes"_s);
        QCOMPARE(topics::implausibleValueWarning(u"local.retention.ms"_s, u"1000"_s), QString());
    }
};

SAMSA_TEST(TieredStorageTest)
#include "tiered_storage_test.moc"
