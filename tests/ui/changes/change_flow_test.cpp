// From a request to its outcome: the sign of work, the plan's dialog, Undo, and the generated form.
#include "models/changes/batch_change.h"
#include "models/operations/harm.h"
#include "tests/support/counter_change.h"
#include "tests/support/fake_page_context.h"
#include "tests/support/test_registry.h"
#include "ui/changes/change_form.h"
#include "ui/changes/operation_form.h"
#include "ui/changes/plan_progress.h"
#include "ui/changes/plan_view.h"
#include "ui/shell/error_text.h"
#include "ui/theme/style.h"
#include "ui/widgets/button.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QTest>

using namespace Qt::StringLiterals;
using models::operations::Parameter;
using tests::SetCounter;
using ui::widgets::PlanDialog;

namespace {

constexpr int kWaitMs = 20'000;

class CounterPage : public ui::shell::Page {
public:
    using Page::Page;
    void open(const ui::shell::Location&) override {}
    [[nodiscard]] ui::shell::PageHeader header() const override { return {}; }
    [[nodiscard]] ui::shell::Location location() const override { return {u"c-1"_s, u"counters"_s, {}, {}}; }
};

/// Its plan has every part.
struct SetBusyCounter : SetCounter {
    models::Result<models::operations::Plan> plan(models::operations::Context& context) const {
        auto plan = TRY(SetCounter::plan(context));
        plan.losses = {u"The old value will be lost."_s, u"So will its history."_s};
        plan.warnings = {u"1 group reads it"_s, u"Choose another name (--rename)."_s};
        plan.affected = {{{}, u"billing"_s, u"It is running."_s, true, plan.warnings.first()}};
        plan.details = {u"Few need --this."_s};
        plan.result = {.page = u"counters"_s, .name = name, .text = u"Open counter"_s};
        return plan;
    }
};

struct SetHarmfulCounter : SetCounter {
    models::Result<models::operations::Plan> plan(models::operations::Context& context) const {
        using models::operations::HarmKind;
        auto plan = TRY(SetCounter::plan(context));
        plan.harms = {{HarmKind::Duplicates, u"One message arrives twice."_s},
                      {HarmKind::Duplicates, u"So does another."_s},
                      {HarmKind::Expiry, u"Both expire (--retention)."_s}};
        return plan;
    }
};

struct FlowStage : tests::CounterRig, tests::FakePageContext {
    FlowStage() {
        window.resize(1100, 800);
        page->resize(window.size());
        window.show();
    }
    void notify(const ui::shell::Notice& posted) override { notice = posted; }

    template <class T>
    [[nodiscard]] T* shown() const {
        for (auto* each : window.findChildren<T*>())
            if (each->isVisible())
                return each;
        return nullptr;
    }
    [[nodiscard]] QString text() const {
        QStringList texts;
        for (const auto* label : window.findChildren<QLabel*>())
            if (label->isVisible())
                texts.append(label->text());
        return texts.join(u'|');
    }
    [[nodiscard]] ui::widgets::Button* button(const QString& title) const {
        for (auto* each : window.findChildren<ui::widgets::Button*>())
            if (each->isVisible() && each->text() == title)
                return each;
        return nullptr;
    }

    models::changes::ChangeService service{target(), audit.get()};
    QWidget window;
    CounterPage* page = new CounterPage(*this, &window);
    ui::changes::ChangeFlow* flow = new ui::changes::ChangeFlow(&service, *this, page);
    ui::shell::Notice notice;
};

} // namespace

class ChangeFlowTest : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() { ui::theme::install(ui::theme::make(ui::theme::Scheme::Light)); }

    void aLockedClusterShowsAPreviewThatCanBeUnlocked() {
        FlowStage stage;
        stage.locked = true;
        stage.actions().add({.id = u"cluster.unlock"_s, .text = u"Unlock"_s, .run = [&stage] { stage.locked = false; }},
                            &stage.window);
        stage.flow->start(SetCounter{u"a"_s, 1}, false);
        QTRY_VERIFY_WITH_TIMEOUT(stage.shown<PlanDialog>(), kWaitMs);
        QTRY_VERIFY_WITH_TIMEOUT(stage.window.focusWidget() == stage.button(u"Unlock\u2026"_s), kWaitMs);
        stage.button(u"Details"_s)->click();
        const QString text = stage.text();
        QVERIFY2(text.contains(u"This is a preview") && text.contains(u"The counters are the same."), qPrintable(text));
        QVERIFY(text.contains(u"With the samsa command"));
        QVERIFY(text.indexOf(u"With the samsa command") < text.indexOf(u"With Kafka's tools"));
        QVERIFY(!stage.button(u"Set counter"_s)->isEnabled());
        stage.button(u"Unlock\u2026"_s)->click();
        QTRY_VERIFY_WITH_TIMEOUT(stage.button(u"Set counter"_s)->isEnabled(), kWaitMs);
        QVERIFY(!stage.text().contains(u"preview"));
        stage.button(u"Set counter"_s)->click();
        QTRY_COMPARE_WITH_TIMEOUT(stage.notice.text, u"Changed a: value=1"_s, kWaitMs);
        QCOMPARE(stage.lastEntry().via, u"window"_s);
    }

    void aPlanSaysEachThingOnceAndFoldsOnlyItsDetails() {
        FlowStage stage;
        stage.flow->start(SetBusyCounter{{u"a"_s, 1}});
        QTRY_VERIFY_WITH_TIMEOUT(stage.shown<PlanDialog>(), kWaitMs);
        const QString text = stage.text();
        qsizetype position = 0;
        for (const auto& part : {u"The old value will be lost."_s, u"Before"_s, u"So will its history."_s,
                                 u"Choose another name."_s, u"billing|It is running."_s, u"Undo restores"_s}) {
            position = text.indexOf(part, position);
            QVERIFY2(position >= 0 && text.count(part) == 1, qPrintable(part + u" in "_s + text));
        }
        QVERIFY2(!text.contains(u"--") && !text.contains(u"1 group reads") && !text.contains(u"kafka-counters"),
                 qPrintable(text));
        QVERIFY(!stage.button(u"Back"_s));
        stage.button(u"Details"_s)->click();
        QVERIFY(stage.text().contains(u"Few need --this."));

        stage.button(u"Set counter"_s)->click();
        QTRY_COMPARE_WITH_TIMEOUT(stage.notice.linkText, u"Open counter"_s, kWaitMs);
        QCOMPARE(stage.notice.link, (ui::shell::Location{stage.service.clusterKey(), u"counters"_s, u"a"_s, {}}));
        QCOMPARE(stage.notice.actionText, u"Undo"_s);
        QVERIFY(!stage.shown<ui::widgets::Dialog>());
    }

    void eachKindOfHarmNeedsItsCheckBox() {
        FlowStage stage;
        stage.flow->start(SetHarmfulCounter{{u"a"_s, 1}}, false); // A safe change would skip the dialog.
        QTRY_VERIFY_WITH_TIMEOUT(stage.shown<PlanDialog>(), kWaitMs);
        QVERIFY2(stage.text().contains(u"One message arrives twice.|So does another.|Both expire."),
                 qPrintable(stage.text()));
        const auto consents = stage.shown<PlanDialog>()->findChildren<QCheckBox*>();
        QCOMPARE(consents.size(), 2);
        for (auto* consent : consents) {
            QVERIFY(!stage.button(u"Set counter"_s)->isEnabled());
            consent->click();
        }
        stage.button(u"Set counter"_s)->click();
        QTRY_COMPARE_WITH_TIMEOUT(stage.notice.text, u"Changed a: value=1"_s, kWaitMs);
    }

    void aBatchKeepsThePartsOfItsPlans() {
        FlowStage stage;
        stage.flow->start(models::changes::makeBatch({SetBusyCounter{{u"a"_s, 1}}, SetBusyCounter{{u"b"_s, 1}}}));
        QTRY_VERIFY_WITH_TIMEOUT(stage.shown<PlanDialog>(), kWaitMs);
        stage.button(u"Details"_s)->click();
        for (const auto& part : {u"will be applied, and data will be lost."_s, u"The old value will be lost."_s,
                                 u"a: It is running."_s, u"b: It is running."_s, u"Few need --this."_s})
            QVERIFY2(stage.text().contains(part), qPrintable(stage.text()));
    }

    void backReturnsToTheFilledForm() {
        FlowStage stage;
        const QPointer form = new ui::changes::ChangeForm(u"Set"_s, {}, stage.flow, stage.page);
        auto* value = form->addLine(u"Value"_s, {}, u"5"_s);
        form->ask([value] { return SetCounter{u"a"_s, value->text().toInt()}; });
        const auto showPlan = [&] {
            stage.button(u"Show the plan"_s)->click();
            QTRY_VERIFY_WITH_TIMEOUT(stage.shown<PlanDialog>(), kWaitMs);
            QVERIFY(form->isHidden());
        };
        showPlan();
        stage.button(u"Back"_s)->click();
        QTRY_VERIFY(!stage.window.findChild<PlanDialog*>());
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        QVERIFY(form && form->isVisible() && value->text() == u"5");

        showPlan();
        stage.counters->values[u"a"_s] = 7; // The plan that replaces this one leads back, too.
        stage.button(u"Set counter"_s)->click();
        QTRY_VERIFY_WITH_TIMEOUT(stage.text().contains(u"This is the new plan."), kWaitMs);
        QTest::keyClick(stage.shown<PlanDialog>(), Qt::Key_Escape);
        QVERIFY(form && form->isVisible() && !stage.shown<PlanDialog>());

        showPlan();
        stage.button(u"Cancel"_s)->click();
        QTRY_VERIFY(!form);
        QCOMPARE(stage.counters->writes, 0);
    }

    void theOutcomeOutlivesItsTab() {
        FlowStage stage;
        stage.flow->start(SetCounter{u"a"_s, 1});
        QTRY_VERIFY_WITH_TIMEOUT(stage.shown<PlanDialog>(), kWaitMs);
        stage.button(u"Set counter"_s)->click();
        delete stage.page;
        QCOMPARE(stage.briefTasks.size(), 1);
        QTRY_VERIFY_WITH_TIMEOUT(stage.briefTasks[0].progress().finished, kWaitMs);
        QCOMPARE(stage.briefTasks[0].progress().outcome.text, u"Changed a: value=1"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!stage.shown<PlanDialog>(), kWaitMs);
    }

    void aReviewHandsOverThePlanUnlessItsFormHasChanged() {
        FlowStage stage;
        stage.counters->safety = models::operations::Safety::Disruptive;
        int approved = 0;
        const auto count = [&approved](const models::operations::Plan&) { ++approved; };
        stage.flow->review(SetCounter{u"a"_s, 1}, {true, [] { return true; }, count});
        QTRY_COMPARE_WITH_TIMEOUT(approved, 1, kWaitMs);
        stage.flow->review(SetCounter{u"a"_s, 1}, {false, [] { return false; }, count});
        QTRY_VERIFY_WITH_TIMEOUT(stage.notice.text.startsWith(u"The form has changed"), kWaitMs);
        QVERIFY(!stage.shown<PlanDialog>());
        QCOMPARE(approved, 1);
        QCOMPARE(stage.counters->writes, 0);
    }

    void slowPlanningIsShownAndCanBeCancelled() {
        FlowStage stage;
        stage.counters->gated = true;
        stage.flow->start(SetCounter{u"a"_s, 1}, false);
        QTRY_VERIFY_WITH_TIMEOUT(stage.shown<ui::changes::PlanProgress>(), kWaitMs);
        stage.button(u"Cancel"_s)->click();
        QVERIFY(!stage.shown<ui::changes::PlanProgress>());
        stage.counters->cancel();
        stage.flow->start(SetCounter{u"b"_s, 1});
        QTRY_VERIFY_WITH_TIMEOUT(stage.shown<PlanDialog>(), kWaitMs);
        QCOMPARE(stage.counters->writes, 0);
    }

    void aLatePlanDoesNotOpenOverSomethingElse_data() {
        QTest::addColumn<bool>("leavesPage");
        QTest::newRow("another page") << true;
        QTest::newRow("another dialog") << false;
    }
    void aLatePlanDoesNotOpenOverSomethingElse() {
        QFETCH(bool, leavesPage);
        FlowStage stage;
        stage.flow->start(SetCounter{u"a"_s, 1});
        if (leavesPage)
            stage.page->hide();
        else
            (new ui::widgets::Dialog(u"Another form"_s, {}, stage.page))->open();
        QTRY_COMPARE_WITH_TIMEOUT(stage.notice.actionText, u"Show the plan"_s, kWaitMs);
        QVERIFY(!stage.shown<PlanDialog>());
        stage.notice.action();
        QVERIFY(stage.shown<PlanDialog>());
    }

    void anOutdatedPlanIsReplaced() {
        FlowStage stage;
        stage.flow->start(SetCounter{u"a"_s, 1});
        QTRY_VERIFY_WITH_TIMEOUT(stage.shown<PlanDialog>(), kWaitMs);
        stage.counters->values[u"a"_s] = 7;
        stage.button(u"Set counter"_s)->click();
        QTRY_VERIFY_WITH_TIMEOUT(
            stage.text().contains(u"because value is now 7, but was 0 when the plan was made. This is the new plan."),
            kWaitMs);
        QCOMPARE(stage.counters->writes, 0);
        stage.button(u"Set counter"_s)->click();
        QTRY_COMPARE_WITH_TIMEOUT(stage.notice.text, u"Changed a: value=1"_s, kWaitMs);
    }

    void theNoticesUndoChecksTheAuditEntry() {
        FlowStage stage;
        stage.flow->start(SetCounter{u"a"_s, 1}, false);
        QTRY_COMPARE_WITH_TIMEOUT(stage.notice.actionText, u"Undo"_s, kWaitMs);
        const auto undo = stage.notice.action;
        stage.counters->generation = u"2"_s;
        undo();
        QTRY_COMPARE_WITH_TIMEOUT(stage.notice.text, u"Not undone: the counters were replaced."_s, kWaitMs);
        stage.counters->generation = u"1"_s;
        undo();
        QTRY_VERIFY_WITH_TIMEOUT(stage.text().contains(u"Undo \u201cSet counter\u201d"), kWaitMs);
        stage.button(u"Set counter"_s)->click();
        QTRY_COMPARE_WITH_TIMEOUT(stage.notice.text, u"Changed a: value=0"_s, kWaitMs);
        QCOMPARE(stage.entries().last().undoneBy, 2);
    }

    void aFormIsGeneratedFromTheParameters() {
        FlowStage stage;
        models::operations::Arguments received;
        stage.CounterRig::registry.add(
            {.id = u"counter set"_s,
             .title = u"Set a counter"_s,
             .parameters =
                 {{.name = u"counter"_s, .help = u"Its name (or --id)."_s, .positional = true, .required = true},
                  {.name = u"new-value"_s,
                   .type = Parameter::Type::Integer,
                   .defaultValue = u"3"_s,
                   .label = u"New value"_s},
                  {.name = u"brokers"_s, .type = Parameter::Type::Integer, .repeated = true},
                  {.name = u"mode"_s, .choices = {u"fast"_s, u"slow"_s}},
                  {.name = u"force"_s, .type = Parameter::Type::Flag},
                  {.name = u"file"_s, .type = Parameter::Type::File, .label = u"File"_s},
                  {.name = u"skip"_s,
                   .repeated = true,
                   .choices = {u"acls"_s, u"groups"_s},
                   .choiceLabels = {u"ACLs"_s, u"Groups"_s}}},
             .change = [&received](const models::operations::Arguments& arguments,
                                   auto&) -> models::Result<models::operations::Change> {
                 received = arguments;
                 return SetCounter{arguments.text(u"counter"_s), arguments.integer(u"new-value"_s)};
             }});
        ui::changes::openOperationForm(u"counter set"_s, FlowStage::Given{{"counter", "nope"}}, stage.flow, stage.page);
        const auto* form = stage.shown<ui::changes::ChangeForm>();
        QVERIFY(form && stage.text().contains(u"Its name.") && stage.button(u"Choose\u2026"_s));
        const auto submitWith = [&](const QString& field, const QString& text) {
            form->findChild<QLineEdit*>(field)->setText(text);
            stage.button(u"Show the plan"_s)->click();
        };
        QFile file(stage.directory.filePath(u"moves.json"_s));
        submitWith(u"file"_s, file.fileName());
        QTRY_VERIFY_WITH_TIMEOUT(stage.text().contains(u"File: there is no file"), kWaitMs);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write("{}") == 2 && file.flush());
        submitWith(u"new-value"_s, u"x"_s);
        QTRY_VERIFY_WITH_TIMEOUT(stage.text().contains(u"New value: \"x\" is not a whole number"), kWaitMs);
        submitWith(u"new-value"_s, {});
        QTRY_VERIFY_WITH_TIMEOUT(stage.text().contains(u"Set nope: there is no such counter"), kWaitMs);
        QVERIFY(!received.has(u"mode"_s) && !received.has(u"force"_s));
        form->findChild<QLineEdit*>(u"brokers"_s)->setText(u"1, 3"_s);
        form->findChild<QComboBox*>()->setCurrentText(u"slow"_s);
        for (auto* box : form->findChildren<QCheckBox*>())
            box->setChecked(box->text() != u"ACLs");
        submitWith(u"counter"_s, u"a"_s);
        QTRY_VERIFY_WITH_TIMEOUT(stage.shown<PlanDialog>(), kWaitMs);
        QVERIFY(!stage.shown<ui::changes::ChangeForm>());
        QCOMPARE(received.integer(u"new-value"_s), 3);
        QCOMPARE(received.integers(u"brokers"_s), (QList<int>{1, 3}));
        QCOMPARE(received.text(u"mode"_s), u"slow"_s);
        QCOMPARE(received.bytes(u"file"_s), QByteArray("{}"));
        QVERIFY(received.flag(u"force"_s));
        QCOMPARE(received.texts(u"skip"_s), QStringList{u"groups"_s});
    }

    void stockAdviceIsOnlyAddedWhereItFits() {
        using models::ErrorCode;
        using ui::shell::failureSentence;
        QCOMPARE(failureSentence({ErrorCode::NotFound, u"cancel moves"_s, u"the moves have already finished"_s}),
                 u"Cancel moves: the moves have already finished."_s);
        QCOMPARE(failureSentence({ErrorCode::Invalid, u"orders"_s, u"nothing would change"_s}),
                 u"orders: nothing would change."_s);
        QCOMPARE(failureSentence({ErrorCode::Invalid, u"--set"_s, u"a--b (2) exists; rename it (--rename)"_s}),
                 u"a--b (2) exists; rename it."_s);
        QVERIFY(failureSentence({ErrorCode::NotFound, u"read orders"_s, u"unknown topic"_s, 3})
                    .endsWith(u"Refresh the list."));
        QVERIFY(failureSentence({ErrorCode::TimedOut, u"localhost:37202"_s, u"no answer"_s})
                    .startsWith(u"localhost:37202"));
    }
};

SAMSA_TEST(ChangeFlowTest)
#include "change_flow_test.moc"
