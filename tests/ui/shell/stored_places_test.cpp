// Tabs that earlier versions have stored open where their content is now.
#include "tests/support/test_registry.h"
#include "ui/shell/stored_places.h"

#include <QTest>

using namespace Qt::StringLiterals;

class StoredPlacesTest : public QObject {
    Q_OBJECT
private slots:
    void movedPagesAreMigrated() {
        for (const auto& [stored, expected] :
             {std::pair(u"7/topics?filter=ord&only=faulty"_s, u"7/topics?filter=ord&only=faulty"_s),
              {u"7/topics/orders"_s, u"7/partitions/orders"_s},
              {u"7/topics/orders?partition=3"_s, u"7/partitions/orders?selected=orders-3"_s},
              {u"7/compaction/orders"_s, u"7/topic-settings/orders?compaction=1"_s},
              {u"7/consumers/orders?selected=billing"_s, u"7/activity/orders?selected=billing"_s},
              {u"7/compaction"_s, u"7/topics"_s},
              {u"7/send/orders?selection=1"_s, u"7/copy/orders?selection=1"_s},
              {u"7/access?filter=bob&show=users"_s, u"7/users?filter=bob"_s},
              {u"7/access/bob?show=resource"_s, u"7/access/bob?show=resource"_s}}) {
            const auto place = ui::shell::Location::fromText(u"samsa:"_s + stored).value();
            QCOMPARE(ui::shell::migratedPlace(place).toText(), u"samsa:"_s + expected);
        }
    }
};

SAMSA_TEST(StoredPlacesTest)
#include "stored_places_test.moc"
