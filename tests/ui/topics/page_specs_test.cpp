// Links of earlier releases lead to where their content is now.
#include "tests/support/test_registry.h"
#include "ui/access/page_specs.h"
#include "ui/topics/page_specs.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

class MovedPagesTest : public QObject {
    Q_OBJECT
private slots:
    void releasedLinksAreRedirected() {
        const QTemporaryDir home;
        const QByteArray before = qgetenv("SAMSA_HOME");
        const auto restore = qScopeGuard([&before] { qputenv("SAMSA_HOME", before); });
        qputenv("SAMSA_HOME", home.path().toUtf8());
        models::workbench::Services services;
        ui::shell::PageRegistry pages;
        pages.addAll(ui::topics::pageSpecs(services) + ui::access::pageSpecs(services));
        for (const auto& [link, expected] :
             {std::pair(u"7/topics?filter=ord&only=faulty"_s, u"7/topics?filter=ord&only=faulty"_s),
              {u"7/topics/orders"_s, u"7/partitions/orders"_s},
              {u"7/topics/orders?partition=3"_s, u"7/partitions/orders?selected=orders-3"_s},
              {u"7/compaction/orders"_s, u"7/topic-settings/orders?compaction=1"_s},
              {u"7/consumers/orders?selected=billing"_s, u"7/activity/orders?selected=billing"_s},
              {u"7/compaction"_s, u"7/topics"_s},
              {u"7/access?filter=bob&show=users"_s, u"7/users?filter=bob"_s},
              {u"7/access/bob?show=resource"_s, u"7/access/bob?show=resource"_s}}) {
            const auto place = ui::shell::Location::fromText(u"samsa:"_s + link).value();
            const auto shown = pages.find(place.kind)->redirect(place);
            QCOMPARE(shown.toText(), u"samsa:"_s + expected);
            QVERIFY(pages.find(shown.kind)->make);
        }
    }
};

SAMSA_TEST(MovedPagesTest)
#include "page_specs_test.moc"
