#pragma once
// The setting of an operator's 24 everyday questions and changes: the real window on a secure cluster of three brokers.
// Each task starts on the overview and may take five steps (counting_user.h).
//
// With SAMSA_TEST_KAFKA_HOME, Kafka's own tools must say the same as the window. With SAMSA_TEST_ENGINE=apache as well,
// the brokers are that Kafka's. `tests/compatibility/run --only tasks` does both.

#include "models/access/alter_acls.h"
#include "models/groups/reset_offsets.h"
#include "models/maintenance/move_partitions.h"
#include "models/topics/create_topic.h"
#include "tests/app/counting_user.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"
#include "tests/ui/maintenance/raw_clients.h"

#include <QTranslator>

using namespace models;
using models::access::AlterAcls;
using models::changes::Applied;
using models::groups::ResetOffsets;
using models::maintenance::MovePartitions;
using models::operations::Change, models::operations::Plan;
using models::topics::CreateTopic;
using namespace Qt::StringLiterals;
using tests::Stuck;
using User = tests::CountingUser;

inline void loadTranslations() {
    Q_INIT_RESOURCE(samsa_translations);
}

class OperatorRig {
protected:
    static constexpr int kStepsMax = 5;
    const QString m_key = u"local:ops"_s;
    const QString m_kafka = qEnvironmentVariable("SAMSA_TEST_KAFKA_HOME");
    const bool m_apache = qEnvironmentVariable("SAMSA_TEST_ENGINE") == u"apache";
    const qint64 m_nowMs = QDateTime::currentMSecsSinceEpoch();
    QTranslator m_english;
    std::unique_ptr<tests::ClusterHome> m_home;
    std::unique_ptr<tests::Desk> m_desk;
    std::unique_ptr<tests::CountingUser> m_user;
    std::unique_ptr<tests::RawClients> m_raw;
    QString m_servers, m_directory;
    QStringList m_counts, m_tools;
    bool m_undone = false;

    session::ClusterSession& cluster() { return *m_desk->services->session(m_key); }
    session::Topic topic(const QString& name) {
        const auto* found = cluster().topics() ? cluster().topics()->find(name) : nullptr;
        return found != nullptr ? *found : session::Topic();
    }
    session::Group group(const QString& id) {
        const auto* found = cluster().groups() ? cluster().groups()->find(id) : nullptr;
        return found != nullptr ? *found : session::Group();
    }
    static QString ids(const QList<int>& brokers) {
        QStringList texts;
        for (const int id : brokers)
            texts.append(QString::number(id));
        return texts.join(u',');
    }

    /// Without the window, to set the scene.
    void apply(const Change& change) {
        QObject receiver;
        std::optional<Result<Applied>> outcome;
        auto* service = m_desk->services->changes(m_key);
        service->plan(change, &receiver, [&](const Result<Plan>& plan) {
            if (plan)
                service->apply(*plan, &receiver, [&](const auto& result) { outcome = result; });
            else
                outcome = std::unexpected(plan.error());
        });
        UNTIL(outcome);
        if (!*outcome)
            throw Stuck{outcome->error().toString()};
    }
    /// Two replicas of one partition, with messages that are two hours old.
    void create(const QString& name, int messages = 0, int bytes = 10) {
        apply(CreateTopic{{name, 1, 2, {}}});
        for (int i = 0; i < messages; ++i)
            UNTIL(m_raw->produce(name, m_nowMs - 7'200'000, bytes));
    }
    void commit(const QString& id, qint64 offset) {
        apply(ResetOffsets{id, ResetOffsets::To::Offset, offset, u"orders"_s, {}, {}});
    }
    void onBroker(broker::cluster::Action action, int id) {
        auto client = broker::cluster::ClusterClient::connect("ops");
        if (!client || !client->call({.action = action, .node = id}, broker::seconds(120)))
            throw Stuck{u"broker %1"_s.arg(id)};
    }

    /// Runs kafka-NAME.sh until its output matches, and returns that. "@" stands for the way to the cluster.
    QString agrees(const QString& command, const QString& pattern) {
        if (m_kafka.isEmpty())
            return {};
        const QString access =
            u"--bootstrap-server %1 --command-config %2/security/admin.properties"_s.arg(m_servers, m_directory);
        auto words = QString(command).replace(u'@', access).split(u' ');
        m_tools.append(u"kafka-%1.sh"_s.arg(words.takeFirst()));
        QString said;
        for (const QDeadlineTimer deadline(40'000); !deadline.hasExpired();) {
            QProcess tool;
            tool.setProcessChannelMode(QProcess::MergedChannels);
            tool.start(m_kafka + u"/bin/"_s + m_tools.last(), words);
            UNTIL(tool.state() == QProcess::NotRunning);
            said = QString::fromUtf8(tool.readAll());
            if (tests::CountingUser::has(said, pattern))
                return said;
        }
        throw Stuck{u"%1 does not say %2:\n%3"_s.arg(command, pattern, said.right(1500))};
    }
    /// The steps since the overview are one way through the task.
    void done() {
        if (m_user->steps > kStepsMax)
            throw Stuck{u"it took %1 steps"_s.arg(m_user->steps)};
        m_counts.append(u"%1 steps, %2 fields"_s.arg(m_user->steps).arg(m_user->fields));
        picture(QString::number(m_counts.size()));
    }
    void startOver() {
        while (auto* dialog = m_desk->dialog())
            dialog->dismiss();
        m_desk->main().go({m_key, u"overview"_s, {}, {}});
        m_user->steps = m_user->fields = 0;
    }
    /// The newest change in the audit log that matches.
    void undo(const QString& pattern, const QString& typed = {}) {
        m_desk->main().go({m_key, u"audit"_s, {}, {}});
        m_user->select("Changes", pattern);
        m_user->press(u"Undo…"_s);
        m_user->confirm(typed);
        m_undone = true;
    }
    void picture(const QString& name) {
        if (const QString folder = qEnvironmentVariable("SAMSA_TEST_PICTURES"); !folder.isEmpty())
            m_desk->main().grab().save(
                u"%1/%2-%3.png"_s.arg(folder, QLatin1String(QTest::currentTestFunction()), name));
    }
    void task(const std::function<void(tests::CountingUser&)>& work) {
        m_counts.clear();
        m_tools.clear();
        m_undone = false;
        startOver();
        try {
            work(*m_user);
        } catch (const Stuck& stuck) {
            picture(u"stuck"_s);
            QFAIL(qPrintable(stuck.what + u"\nThe window says:\n"_s + m_user->text().simplified()));
        }
        m_tools.removeDuplicates();
        if (!m_counts.isEmpty())
            qInfo().noquote() << m_counts.join(u"; ") + (m_undone ? u", undone"_s : QString()) << m_tools.join(u' ');
    }
    /// Waits until the window has removed the throttle by itself.
    void throttleGoes() {
        UNTIL(m_desk->services->audit->newest(m_key, 1).result().value().first().target.startsWith(u"throttle"));
        m_desk->main().go({m_key, u"brokers"_s, {}, {}});
        m_user->row("Brokers", u"^1"_s);
        UNTIL(m_desk->main().page()->status().isEmpty());
    }

    void startCluster() {
        ui::theme::install(ui::theme::make(ui::theme::Scheme::Light));
        loadTranslations();
        QVERIFY(m_english.load(u":/samsa/translations/samsa_en.qm"_s));
        QCoreApplication::installTranslator(&m_english);
        m_home = std::make_unique<tests::ClusterHome>();
        qputenv("SAMSA_BROKER", SAMSA_BROKER_PATH);
        auto up =
            u"cluster up ops --secure --json --racks 3 --log-dirs 2 --port %1"_s.arg(tests::ClusterHome::freePorts())
                .split(u' ');
        // Two replicas everywhere, so that a broker can be emptied.
        QStringList settings{u"auto.leader.rebalance.enable=false"_s,
                             u"min.insync.replicas=1"_s,
                             u"offsets.topic.replication.factor=2"_s,
                             u"offsets.topic.num.partitions=3"_s,
                             u"transaction.state.log.replication.factor=2"_s,
                             u"transaction.state.log.num.partitions=3"_s,
                             u"transaction.state.log.min.isr=1"_s,
                             u"share.coordinator.state.topic.replication.factor=2"_s,
                             u"share.coordinator.state.topic.min.isr=1"_s,
                             u"share.coordinator.state.topic.num.partitions=3"_s,
                             u"transaction.partition.verification.enable=false"_s,
                             u"broker.session.timeout.ms=18000"_s};
        if (m_apache) {
            up += {u"--kafka-home"_s, m_kafka};
            settings += u"broker.heartbeat.interval.ms=2000"_s;
        }
        for (const auto& setting : std::as_const(settings))
            up += {u"--set"_s, setting};
        const auto started = tests::samsa(up);
        QVERIFY2(started.code == 0, started.err.constData());
        m_servers = started.json()[u"bootstrapServers"_s].toString();
        m_directory = started.json()[u"dataDirectory"_s].toString();
        m_desk = std::make_unique<tests::Desk>(m_home->path());
        m_desk->main().resize(1280, 800);
        m_user = std::make_unique<tests::CountingUser>(*m_desk);
        QTRY_VERIFY_WITH_TIMEOUT(m_desk->services->session(m_key), 60'000);
        task([&](User&) {
            UNTIL(cluster().state() == session::SessionState::Connected);
            m_raw = std::make_unique<tests::RawClients>(cluster().config().client);
            create(u"orders"_s, 5);
            create(u"big"_s, 14, 900'000);
            commit(u"billing"_s, 2);
        });
    }
    void stopCluster() {
        m_desk.reset();
        m_home.reset();
    }
};
