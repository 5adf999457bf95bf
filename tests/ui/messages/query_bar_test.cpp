// A query as a value, and the bar that edits it.
#include "models/base/language.h"
#include "tests/support/test_registry.h"
#include "ui/query/chip.h"
#include "ui/query/limit_editor.h"
#include "ui/query/query_bar.h"
#include "ui/theme/style.h"

#include <QLabel>
#include <QMenu>
#include <QScopeGuard>
#include <QSignalSpy>
#include <QTest>

using namespace Qt::StringLiterals;
using ui::query::Chip;
using ui::query::Limit;
using ui::query::Query;
using ui::query::QueryBar;

class QueryBarTest : public QObject {
    Q_OBJECT
    static QList<Chip*> chipsOf(const QueryBar& bar) {
        auto chips = bar.findChildren<Chip*>();
        chips.removeIf([](const Chip* chip) { return chip->isHidden(); });
        return chips;
    }
    static Query everyLimit() {
        return {.topics = {u"orders"_s, u"payments"_s},
                .text = u"needle"_s,
                .since = u"today 12:00"_s,
                .until = u"today 14:00"_s,
                .partitions = {0, 1, 2, 5},
                .start = {ui::query::Start::Kind::Offset, 1, 42},
                .uncommitted = true,
                .bytesMax = 1'000'000'000};
    }

private slots:
    void initTestCase() { ui::theme::install(ui::theme::make(ui::theme::Scheme::Light)); }

    void releasedViewsKeepTheirKeys() {
        const QList<Query::View> views{
            {{u"partition"_s, u"3"_s}},
            {{u"partition"_s, u"3"_s}, {u"offset"_s, u"9876543210"_s}},
            {{u"partition"_s, u"3"_s}, {u"offset"_s, u"7"_s}, {u"partitions"_s, u"all"_s}},
            {{u"time"_s, u"2026-11-26T14:00:00.000+01:00"_s}},
            {{u"where"_s, u"size > 1"_s}, {u"also"_s, u"a,b"_s}, {u"since"_s, u"2 h ago"_s}, {u"until"_s, u"now"_s}},
            {{u"regex"_s, u"a+"_s}}};
        for (const auto& view : views)
            QCOMPARE(Query::fromView(u"orders"_s, view).toView(), view);
        QCOMPARE(Query::fromView(u"orders"_s, views[0]).partitions, QList<int>{3});
        QVERIFY(Query::fromView(u"orders"_s, views[2]).partitions.isEmpty());
        QVERIFY(Query::fromView(u"orders"_s, everyLimit().toView()) == everyLimit());
    }

    void aMistakeNeverWidensAQuery() {
        for (const auto& text : {u"x"_s, u"3-1"_s, u"-1"_s, u"0-999999999"_s, u","_s})
            QVERIFY2(!Query::fromView(u"t"_s, {{u"partitions"_s, text}}).problem().isEmpty(), qPrintable(text));
        QVERIFY(!Query::fromView(u"t"_s, {{u"since"_s, u"soon"_s}}).problem().isEmpty());
        QVERIFY(!Query::fromView(u"t"_s, {{u"since"_s, u"today"_s}, {u"until"_s, u"yesterday"_s}}).problem().isEmpty());
    }

    void theSentenceNamesEveryLimit() {
        QCOMPARE(everyLimit().pinned().limitsText(),
                 u"topics orders, payments, partitions 0–2, 5 of orders, today 12:00–14:00, starting at partition 1, "
                 "offset 42, uncommitted messages too, reading at most 1 GB"_s.replace(
                     u"1 GB"_s, everyLimit().valueText(Limit::Read)));
    }

    void chipsWrapAndNeverHide() {
        QueryBar bar(ui::query::kAllLimits);
        bar.setQuery(everyLimit());
        bar.resize(1600, 40);
        bar.show();
        const int oneLine = bar.sizeHint().height();
        QCOMPARE(oneLine, 32);
        bar.resize(420, 200);
        QTRY_VERIFY(bar.sizeHint().height() > oneLine);
        const auto chips = chipsOf(bar);
        QCOMPARE(chips.size(), 7);
        for (const auto* chip : chips) {
            QVERIFY(chip->parentWidget()->rect().contains(chip->geometry()));
            QVERIFY(!chip->geometry().intersects(bar.field()->geometry()));
        }
    }

    void aTypedConditionIsNotSearchedAsText() {
        using models::search::PatternKind;
        QueryBar bar(ui::query::kAllLimits);
        const auto kindOf = [&bar](const QString& typed) {
            bar.field()->selectAll();
            QTest::keyClicks(bar.field(), typed);
            return bar.query().kind;
        };
        QCOMPARE(kindOf(u"key"_s), PatternKind::Text);
        QCOMPARE(kindOf(u"value of the order"_s), PatternKind::Text);
        QCOMPARE(kindOf(u"value.total > 300 && "_s), PatternKind::Condition);
        for (const auto& mistake : {u"value.state == NEW"_s, u"vlaue.total > 300"_s, u"value.a=b"_s}) {
            QCOMPARE(kindOf(mistake), PatternKind::Condition);
            QVERIFY(!bar.query().problem().isEmpty());
        }
        QCOMPARE(kindOf(u"key == 5\b\b\b\b\bboard"_s), PatternKind::Text);
        QCOMPARE(kindOf(u"total > 2500"_s), PatternKind::Condition);
        QCOMPARE(bar.query().problem(), QString());
        QCOMPARE(kindOf(u"cats and dogs"_s), PatternKind::Text);
        QCOMPARE(kindOf(u"status=404"_s), PatternKind::Text);
        QCOMPARE(kindOf(u"key=abc"_s), PatternKind::Text);
        QCOMPARE(kindOf(u"A-1042"_s), PatternKind::Text);
        bar.showFilterMenu();
        auto* menu = bar.findChild<QMenu*>();
        const auto actions = menu->actions();
        (*std::ranges::find(actions, u"Text"_s, &QAction::text))->trigger();
        menu->close();
        QCOMPARE(kindOf(u"size > 3"_s), PatternKind::Text);
    }

    void timesAreEditedInGermanAndKeptInEnglish() {
        Q_INIT_RESOURCE(samsa_translations);
        const auto restore = qScopeGuard([before = QLocale()] { QLocale::setDefault(before); });
        QLocale::setDefault(QLocale(QLocale::German));
        const models::language::Translation german(u"de"_s);
        QCOMPARE(Query::fromView(u"t"_s, {{u"since"_s, u"1.500 h ago"_s}}).since, u"90 min ago"_s);
        QueryBar bar(Limit::Time);
        bar.setQuery({.topics = {u"orders"_s}, .since = u"15 min ago"_s});
        bar.show();
        QTest::keyClick(chipsOf(bar).first(), Qt::Key_Return);
        auto* field = bar.findChild<ui::query::LimitEditor*>()->findChild<QLineEdit*>();
        QCOMPARE(field->text(), u"vor 15 Min."_s);
        field->setText(u"vor 1.500 Std."_s);
        QTest::keyClick(field, Qt::Key_Return);
        QCOMPARE(bar.query().toView().value(u"since"_s), u"1500 h ago"_s);
        QVERIFY(bar.query().valueText(Limit::Time).contains(u"vor 1500 Std.", Qt::CaseInsensitive));
    }

    void aChipIsEditedAndRemovedByKeyboard() {
        QueryBar bar(Limit::Time | Limit::Partitions);
        bar.setPartitionCount(6);
        bar.setQuery({.topics = {u"orders"_s}, .partitions = {1}});
        bar.show();
        const QSignalSpy edited(&bar, &QueryBar::limitsEdited);
        QCOMPARE(chipsOf(bar).size(), 1);
        QCOMPARE(bar.field()->previousInFocusChain(), chipsOf(bar).first());
        QTest::keyClick(chipsOf(bar).first(), Qt::Key_Return);
        auto* editor = bar.findChild<ui::query::LimitEditor*>();
        auto* field = editor->findChild<QLineEdit*>();
        field->setText(u"4-6"_s);
        QTest::keyClick(field, Qt::Key_Return);
        QVERIFY(editor->isVisible() && edited.isEmpty());
        QVERIFY(std::ranges::any_of(editor->findChildren<QLabel*>(),
                                    [](const QLabel* label) { return label->text().contains(u"no partition 6"); }));
        field->setText(u"0-2"_s);
        QTest::keyClick(field, Qt::Key_Return);
        QCOMPARE(bar.query().partitions, (QList<int>{0, 1, 2}));
        QCOMPARE(chipsOf(bar).first()->accessibleName(), u"Partitions: 0–2"_s);
        QTest::keyClick(chipsOf(bar).first(), Qt::Key_Delete);
        QVERIFY(bar.query().partitions.isEmpty() && chipsOf(bar).isEmpty());
        QCOMPARE(edited.size(), 2);
    }
};

SAMSA_TEST(QueryBarTest)
#include "query_bar_test.moc"
