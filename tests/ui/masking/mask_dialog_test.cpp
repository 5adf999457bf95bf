#include "tests/support/fake_page_context.h"
#include "tests/support/operation_rig.h"
#include "tests/support/test_registry.h"
#include "ui/changes/change_flow.h"
#include "ui/masking/mask_dialog.h"
#include "ui/masking/show_originals.h"
#include "ui/widgets/button.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/table_view.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace models::masking {
void registerOperations(operations::Registry& registry);
}

namespace {

constexpr int kMaskWaitMs = 20'000;

struct MaskStage : tests::OperationRig, tests::FakePageContext {
    MaskStage() {
        models::masking::registerOperations(OperationRig::registry);
        locked = true;
        connected = false;
        window.resize(1024, 640);
        window.show();
    }
    [[nodiscard]] ui::widgets::Button* button(const QString& title) const {
        for (auto* each : window.findChildren<ui::widgets::Button*>())
            if (each->isVisible() && each->isEnabled() && each->text() == title)
                return each;
        return nullptr;
    }
    [[nodiscard]] bool press(const QString& title) const {
        if (!QTest::qWaitFor([&] { return button(title) != nullptr; }, kMaskWaitMs))
            return false;
        button(title)->click();
        return true;
    }

    models::changes::ChangeService service{target(), audit.get()};
    models::masking::ClusterMasks masks{
        cluster.key, cluster.name,
        [open = database, key = cluster.key] { return models::masking::loadMasks(*open, key); }, audit.get()};
    QWidget window;
    ui::changes::ChangeFlow* flow = new ui::changes::ChangeFlow(&service, *this, &window);
};

} // namespace

class MaskDialogTest : public QObject {
    Q_OBJECT
private slots:
    void addsAndRemovesARuleWhileTheClusterIsLockedAndAway() {
        MaskStage stage;
        ui::masking::openMaskDialog(stage.flow, &stage.masks, &stage.window, {u"orders"_s, u"value.email"_s});
        QVERIFY(stage.press(u"Show the plan"_s));
        QVERIFY(stage.press(u"Mask"_s));
        QTRY_COMPARE_WITH_TIMEOUT(stage.masks.current().rules.size(), 1, kMaskWaitMs);

        const auto* dialog = ui::masking::openMaskDialog(stage.flow, &stage.masks, &stage.window);
        QVERIFY(stage.button(u"Remove…"_s) == nullptr);
        QVERIFY(dialog->findChild<ui::widgets::TableView*>()->selectKey(u"orders value.email"_s));
        QVERIFY(stage.press(u"Remove…"_s));
        QVERIFY(stage.press(u"Stop masking"_s));
        QTRY_VERIFY_WITH_TIMEOUT(stage.masks.current().rules.isEmpty(), kMaskWaitMs);
    }

    void originalsAreShownOnlyAfterTheAuditEntry() {
        MaskStage stage;
        QString outcome;
        const auto ask = [&](models::masking::ClusterMasks* masks) {
            ui::masking::askToShowOriginals(
                masks, u"orders"_s, u"all messages"_s, &stage.window, [&] { outcome += stage.lastEntry().kind; },
                [&] { outcome += u"declined "; });
        };
        ask(&stage.masks);
        QVERIFY(stage.press(u"Cancel"_s));
        QVERIFY(stage.entries().isEmpty());

        models::masking::ClusterMasks withoutLog({}, {}, [] { return models::masking::Masks(); }, nullptr);
        ask(&withoutLog);
        QVERIFY(stage.press(u"Show originals"_s));
        QTRY_VERIFY_WITH_TIMEOUT(stage.button(u"Show originals"_s) != nullptr, kMaskWaitMs);
        QVERIFY(stage.press(u"Cancel"_s));

        ask(&stage.masks);
        QVERIFY(stage.press(u"Show originals"_s));
        QTRY_COMPARE_WITH_TIMEOUT(outcome, u"declined declined ShowOriginals"_s, kMaskWaitMs);
        QCOMPARE(stage.lastEntry().target, u"orders"_s);
    }
};

SAMSA_TEST(MaskDialogTest)
#include "mask_dialog_test.moc"
