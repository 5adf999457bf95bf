// How the real pages are reached. Their specs are used as they are, but each page only records where it was sent.
#include "app/desktop/find_anything.h"
#include "app/desktop/window.h"
#include "tests/support/test_registry.h"
#include "tests/ui/shell/shell_rig.h"
#include "ui/shell/other_page_commands.h"
#include "ui/shell/topic_links.h"
#include "ui/theme/style.h"

#include <QJsonArray>

using namespace Qt::StringLiterals;

class NavigationTest : public QObject {
    Q_OBJECT
    using Rig = tests::ShellRig;
    QTemporaryDir m_home;
    std::unique_ptr<models::workbench::Services> m_services;
    std::unique_ptr<Rig> m_rig;

private slots:
    void initTestCase() {
        ui::theme::install(ui::theme::make(ui::theme::Scheme::Light));
        qputenv("SAMSA_HOME", m_home.path().toUtf8());
        m_services = std::make_unique<models::workbench::Services>();
    }
    void cleanupTestCase() { m_services.reset(); }
    void init() {
        ui::shell::PageRegistry real;
        app::desktop::registerPages(real, *m_services);
        m_rig = std::make_unique<Rig>();
        m_rig->quit();
        m_rig->pages = {};
        for (auto spec : real.entries()) {
            if (spec.make)
                spec.make = [kind = spec.kind](ui::shell::PageContext& context, const QString&, QWidget* parent) {
                    return new tests::RecordingPage(context, kind, parent);
                };
            m_rig->pages.add(spec);
        }
        m_rig->start();
    }
    void cleanup() { m_rig.reset(); }

    void theSidebarsEntriesHoldEveryPage() {
        const auto& pages = m_rig->pages;
        QStringList titles;
        for (const auto* entry : pages.sidebarEntries())
            titles.append(entry->title);
        QCOMPARE(titles.join(u' '),
                 u"Overview Topics Consumers Trace SQL Schemas Connectors Access Cluster History Lab"_s);
        QStringList outside;
        for (const auto& spec : pages.entries())
            if (spec.make && pages.sidebarEntryOf(spec.kind) == nullptr)
                outside.append(spec.kind);
        QCOMPARE(outside.join(u' '), u"manual clusters welcome gallery"_s);
    }

    void subTabsDependOnThePlace() {
        const auto at = [this](const char* cluster, const char* kind, const char* name = "") {
            QStringList kinds;
            for (const auto* spec : m_rig->pages.subTabsAt(Rig::at(cluster, kind, name)))
                kinds.append(spec->kind);
            return kinds.join(u' ');
        };
        QCOMPARE(at("dev", "flow-list"), u"overview review flow alerts"_s);
        QCOMPARE(at("dev", "backups"), u"brokers settings state backups compare"_s);
        QCOMPARE(at("dev", "metrics"), u"brokers settings metrics state backups compare"_s);
        QCOMPARE(at("dev", "ksql"), u"connectors mirrors ksql"_s);
        QVERIFY(!at("dev", "messages", "orders").contains(u"deadletters"));
        QVERIFY(at("dev", "messages", "orders.DLT").contains(u"deadletters"));
        QVERIFY(at("dev", "deadletters", "orders").contains(u"deadletters"));
        QCOMPARE(at("local:dev", "traffic"),
                 u"experiments checkup traffic client-connections fault-scripts segments metadata-log"_s);
        QCOMPARE(at("local:dev", "traffic", "billing-1"), u"client-checkup traffic client-connections"_s);
    }

    void storedTabsOpen() {
        const QStringList kinds =
            u"overview topics messages deadletters partitions consumers topic-settings profile sql trace send copy "
            "import flow flow-list groups transactions applications connectors mirrors ksql schemas brokers settings "
            "metrics limits access users quotas state backups alerts audit experiments checkup fault-scripts traffic "
            "client-connections client-checkup segments metadata-log"_s.split(u' ');
        const auto shownFor = [](const QString& kind) { return kind == u"consumers" ? u"activity"_s : kind; };
        QJsonArray stored;
        for (const QString& kind : kinds) {
            const QJsonObject place{{u"kind"_s, kind}, {u"name"_s, QString()}, {u"view"_s, QJsonObject()}};
            stored.append(QJsonObject{{u"cluster"_s, u"dev"_s}, {u"history"_s, QJsonArray{place}}, {u"at"_s, 0}});
        }
        m_rig->quit();
        ui::shell::WindowState(m_rig->path()).setValue(u"tabs"_s, u"open"_s, stored);
        m_rig->start();
        QCOMPARE(m_rig->window->tabs().size(), kinds.size());
        for (qsizetype i = 0; i < kinds.size(); ++i) {
            m_rig->window->showTab(m_rig->window->tabs()[i]);
            QVERIFY(m_rig->page() != nullptr);
            QCOMPARE(m_rig->window->place().kind, shownFor(kinds[i]));
        }
    }

    void kafkasWordsLeadToTheirPages_data() {
        QTest::addColumn<QString>("expected");
        for (const auto& [words, expected] : {std::pair("grant", "access"),
                                              {"acl", "access"},
                                              {"permission", "access"},
                                              {"lag", "groups"},
                                              {"offset", "groups"},
                                              {"undo", "audit"},
                                              {"compact", "topic-settings/payments"},
                                              {"retention", "topic-settings/payments"},
                                              {"dlq", "deadletters/payments"},
                                              {"replay", "copy"},
                                              {"compact customers", "topic-settings/customers"},
                                              {"cust retent", "topic-settings/customers"},
                                              {"grant orders", "access?grant=orders"},
                                              {"give access to orders", "access?grant=orders"},
                                              {"lag orders", "activity/orders"},
                                              {"produce orders", "send/orders"},
                                              {"schemas", "schemas"},
                                              {"ksqldb", "ksql"},
                                              {"prometheus", "metrics"},
                                              {"trace", "trace"}})
            QTest::newRow(words) << QString::fromLatin1(expected);
    }
    void kafkasWordsLeadToTheirPages() {
        QFETCH(QString, expected);
        auto& window = *m_rig->window;
        window.go(Rig::at("dev", "flow"));
        window.palette().addSource([&](const QString& words, int) {
            return ui::shell::topicLinks(m_rig->pages, window.place(), words, {u"payments"_s},
                                         [] { return u"customers orders.DLT orders payments"_s.split(u' '); });
        });
        window.palette().addCommands(
            [&](const QString&, int) { return ui::shell::commandsOfOtherPages(window, m_rig->pages); });
        const auto items = window.palette().itemsFor(QString::fromLatin1(QTest::currentDataTag()), u"flow"_s);
        QCOMPARE(items.value(0).location.toText(), u"samsa:dev/"_s + expected);
    }

    void aTopicsPageIsOfferedForATopicThatSuitsIt() {
        auto specs = m_rig->pages.entries();
        std::ranges::find(specs, u"deadletters"_s, &ui::shell::PageSpec::kind)->subTab.count =
            [](const QString&, const QString& topic) { return topic == u"shop.orders" ? u"12"_s : QString(); };
        m_rig->quit();
        m_rig->pages = {};
        m_rig->pages.addAll(specs);
        m_rig->start();
        auto& window = *m_rig->window;
        window.palette().addSource([&](const QString& words, int) {
            return ui::shell::topicLinks(m_rig->pages, window.place(), words, {u"tax"_s},
                                         [] { return u"shop.orders tax"_s.split(u' '); });
        });
        for (const auto& from : {Rig::at("dev", "overview"), Rig::at("dev", "messages", "tax")}) {
            window.go(from);
            QCOMPARE(window.palette().itemsFor(u"dead letters"_s, from.kind).first().location,
                     Rig::at("dev", "deadletters", "shop.orders"));
            for (const auto* spec : m_rig->pages.subTabsOf(ui::shell::kTopicHome))
                for (const auto& item : window.palette().itemsFor(spec->name(), from.kind))
                    QVERIFY2(item.location.kind != spec->kind || !item.location.name.isEmpty(), qPrintable(spec->kind));
        }
    }

    void aCommandIsFoundByItsKeyword() {
        auto& window = *m_rig->window;
        window.go(Rig::at("dev", "flow"));
        app::desktop::addPaletteSources(window, m_rig->pages, *m_services);
        QCOMPARE(window.palette().itemsFor(u"truncate"_s, u"flow"_s).first().text, u"Purge all messages"_s);
    }

    void anyWordCanBeTraced() {
        auto& window = *m_rig->window;
        window.go(Rig::at("dev", "flow"));
        app::desktop::addPaletteSources(window, m_rig->pages, *m_services);
        for (const QString& id : {u"O-4711"_s, u"ada@mail.test"_s})
            QCOMPARE(window.palette().itemsFor(id, u"flow"_s).first().location.view.value(u"text"_s), id);
        QCOMPARE(window.palette().itemsFor(u"quotas"_s, u"flow"_s).last().location.kind, u"trace"_s);
        const auto forColumn = window.palette().itemsFor(u"Order ID\r\nO-1\r\nO-2\r\nO-3\r\n"_s, u"flow"_s);
        QVERIFY(!forColumn.isEmpty());
        QCOMPARE(forColumn.last().location.view.value(u"text"_s), u"O-1\nO-2\nO-3"_s);
    }
};

SAMSA_TEST(NavigationTest)
#include "navigation_test.moc"
