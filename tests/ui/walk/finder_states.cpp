#include "tests/ui/walk/finder_states.h"

#include "app/desktop/start_local_cluster.h"
#include "tests/ui/connections/made_up_kubernetes.h"
#include "ui/connections/connection_dialog.h"
#include "ui/connections/find_clusters_dialog.h"
#include "ui/connections/new_key_dialog.h"
#include "ui/connections/provider_row.h"
#include "ui/widgets/button.h"
#include "ui/widgets/table_view.h"

#include <QLineEdit>
#include <QListWidget>
#include <QTest>

namespace tests {

using namespace Qt::StringLiterals;
using ui::connections::FindClustersDialog;

namespace {

using MadeUpList = models::Result<models::kubernetes::Discovery>;

QAction* enabledChoice(QWidget* in, const QString& text) {
    for (auto* button : in->findChildren<ui::widgets::Button*>())
        if (button->isVisible() && button->isEnabled() && button->text() == text)
            return button->action();
    return nullptr;
}

/// Returns once the contexts have been read.
FindClustersDialog* openFinder(Stage& stage, const MadeUpList& list) {
    auto* dialog = new FindClustersDialog(stage.services().secrets.get(), &stage.main(), madeUpKubectl(list));
    dialog->open();
    (void)QTest::qWaitFor([dialog] { return enabledChoice(dialog, FindClustersDialog::tr("Find clusters")); }, 30'000);
    return dialog;
}

std::function<void(Stage&)> showList(const MadeUpList& list, const QString& selectedKey = {}) {
    return [list, selectedKey](Stage& stage) {
        auto* dialog = openFinder(stage, list);
        auto* find = enabledChoice(dialog, FindClustersDialog::tr("Find clusters"));
        QVERIFY(find);
        find->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(enabledChoice(dialog, FindClustersDialog::tr("Search again")), 30'000);
        if (!selectedKey.isEmpty())
            QVERIFY(dialog->findChild<ui::widgets::TableView*>()->selectKey(selectedKey));
    };
}

std::function<void(Stage&)> showPlace(int row) {
    return [row](Stage& stage) { openFinder(stage, {})->findChild<QListWidget*>()->setCurrentRow(row); };
}

models::discovery::FoundConnection madeUpConnection() {
    models::discovery::FoundConnection found;
    found.profile.name = u"orders"_s;
    found.profile.config.bootstrapServers = u"orders-kafka-bootstrap.kafka.svc:9093"_s;
    for (const auto& line : {u"samsa.proxy=kubernetes://prod/kafka"_s, u"provider.name=ovh"_s,
                             u"provider.project="_s + u"0123abcd"_s.repeated(4), u"provider.cluster=orders"_s,
                             u"prometheus.url=https://metrics.example.org"_s, u"security.protocol=SASL_SSL"_s,
                             u"sasl.mechanisms=GOOGLE_IAM"_s})
        found.profile.config.set(line.section(u'=', 0, 0), line.section(u'=', 1));
    found.warnings = {u"The service's IP allowlist admits only 192.0.2.0/24. From any other address, connecting times "
                      "out."_s};
    return found;
}

void showFoundConnection(Stage& stage) {
    const auto found = madeUpConnection();
    auto* dialog = new ui::connections::ConnectionDialog(found.profile, stage.services().secrets.get(), &stage.main());
    dialog->presentFound(found.warnings);
    dialog->open();
}

} // namespace

QList<Over> finderOvers() {
    const QStringList gaps{u"You may not list Kafka resources in all namespaces, so only kafka was searched."_s,
                           u"The users of orders could not be listed."_s, u"A third one."_s};
    auto partial = madeUpDiscovery();
    partial.notes = gaps;
    return {{"find in Kubernetes", "welcome", false, showPlace(0)},
            {"find at Aiven", "welcome", false, showPlace(1)},
            {"find at Amazon", "welcome", false, showPlace(2)},
            {"find at OVHcloud", "welcome", false, showPlace(5)},
            {"found nothing", "welcome", false, showList({})},
            {"found a cluster", "welcome", false, showList(partial, u"0"_s)},
            {"found a cluster that is not ready", "welcome", false, showList(madeUpDiscovery(), u"1"_s)},
            {"finding failed", "welcome", false,
             showList(models::fail(models::ErrorCode::AuthenticationFailed, {}, gaps.join(u' ')))},
            {"a connection that was found", "welcome", false, showFoundConnection},
            {"a local cluster like another", "welcome", false,
             [](Stage& stage) {
                 models::localcluster::StartOptions proposal;
                 proposal.name = u"Payments (EU)"_s;
                 app::desktop::startLocalCluster(stage.services(), proposal, u"It gets the topics of Payments (EU)."_s,
                                                 &stage.main(), [](const QString&) {});
                 QCOMPARE(overIn(stage.main())->findChild<QLineEdit*>()->text(), u"Payments-EU"_s);
             }},
            {"sign in again", "welcome", false,
             [](Stage& stage) {
                 showFoundConnection(stage);
                 auto* signIn = enabledChoice(overIn(stage.main()), ui::connections::ProviderRow::tr("Sign in again…"));
                 QVERIFY(signIn);
                 signIn->trigger();
             }},
            {"a connection with a new key", "welcome", false, [](Stage& stage) {
                 (new ui::connections::NewKeyDialog(madeUpConnection(), stage.services().secrets.get(), &stage.main()))
                     ->open();
             }}};
}

} // namespace tests
