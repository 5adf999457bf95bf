#include "tests/support/test_registry.h"
#include "ui/state/local_copy.h"

#include <QTest>

class StatePageTest : public QObject {
    Q_OBJECT

private slots:
    void theProposalFitsTheState() {
        models::state::ClusterState state;
        state.topics = {{{"a", {1, 5}}}};
        auto options = ui::state::localClusterFor(state, "prod");
        QCOMPARE(options.brokers, 3);
        QVERIFY(!options.secure && options.registry == false);
        state.acls.emplace().append(models::client::AclRule());
        state.schemas.emplace();
        options = ui::state::localClusterFor(state, "prod");
        QVERIFY(options.secure && options.registry == true);
    }
};

SAMSA_TEST(StatePageTest)
#include "state_page_test.moc"
