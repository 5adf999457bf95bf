// Takes every registered operation through JSON, plan, lock, audit and undo. README.md describes the cluster.
#include "app/commands/inputs.h"
#include "app/commands/plan_text.h"
#include "models/changes/masked_messages.h"
#include "models/changes/undo_entry.h"
#include "models/operations/harm.h"
#include "models/replay/replay_store.h"
#include "models/store/state_paths.h"
#include "models/workbench/all_operations.h"
#include "tests/app/operations/declared_parts.h"
#include "tests/app/operations/doors.h"
#include "tests/app/operations/message_doors.h"
#include "tests/app/operations/other_language.h"
#include "tests/app/operations/prepare_applications.h"
#include "tests/app/operations/prepare_connect.h"
#include "tests/app/operations/prepare_kubernetes.h"
#include "tests/app/operations/prepare_mirrors.h"
#include "tests/app/operations/prepare_prometheus.h"
#include "tests/app/operations/prepare_providers.h"
#include "tests/app/operations/prepare_state.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/fake_ksql.h"
#include "tests/support/test_registry.h"
#include "tests/ui/maintenance/raw_clients.h"

#include <QDateTime>
#include <QDir>
#include <QJsonArray>
#include <QProcess>
#include <QRegularExpression>
#include <QTest>

using namespace models;
using namespace Qt::StringLiterals;
using operations::Operation;
using tests::missingParts;
using tests::namingOptions;
using tests::unfoldedTexts;
using workbench::allOperations;

namespace {

constexpr int kPatienceMs = 60'000;

/// The operations for which pages call openOperationForm().
const QStringList kWithGeneratedForm{u"acl import"_s,       u"backup create"_s,         u"backup restore"_s,
                                     u"backup open"_s,      u"backup prune"_s,          u"group create"_s,
                                     u"mirror fail-back"_s, u"partition reassign"_s,    u"partition balance"_s,
                                     u"partition assign"_s, u"topic failure-headers"_s, u"team export"_s,
                                     u"team import"_s};

/// A change whose author forgot to declare it, and whose fromJson() drops a field.
struct Forgetful {
    QString topic;
    static operations::ChangeType type() { return {{{u"Forgetful"_s, u"Forget"_s}}, {}}; }
    static Result<Forgetful> fromJson(const QJsonObject&) { return Forgetful(); }
    [[nodiscard]] QJsonObject toJson() const { return {{u"kind"_s, u"Forgetful"_s}, {u"topic"_s, topic}}; }
    [[nodiscard]] QList<QStringList> commands() const { return {}; }
    Result<operations::Plan> plan(operations::Context&) const { return operations::Plan(); }
    Result<QString> apply(const client::ApprovedPlan&, operations::Context&) const { return QString(); }
    Result<operations::Verified> verify(const operations::Plan&, operations::Context&) const { return {}; }
};

/// The verbs of `samsa cluster` cannot be parsed without their cluster.
QStringList exampleWords(const Operation& operation, const QStringList& example) {
    const auto syntax = app::commands::syntaxOf(operation);
    return syntax.startsWithCluster ? syntax.withCluster(example, u"dev"_s) : example;
}

Result<operations::Arguments> argumentsOfWords(const Operation& operation, const QStringList& words, bool readFiles) {
    QByteArrayList bytes;
    for (const auto& word : words)
        bytes.append(word.toUtf8());
    const auto syntax = app::commands::syntaxOf(operation);
    const auto parsed = app::commands::parse(syntax, bytes);
    if (!parsed.problem.isEmpty())
        return fail(ErrorCode::Invalid, operation.id, parsed.problem);
    return check(operation, readFiles ? TRY(app::commands::withInputs(syntax, parsed)) : parsed.own);
}

} // namespace

#define VERIFY_RESULT(result) QVERIFY2(result, (result) ? "" : qPrintable((result).error().toString()))
#define VERIFY_EXIT(outcome, expected)                                                                                 \
    QVERIFY2((outcome).code == (expected), ((outcome).out + (outcome).err).constData())

class EveryOperationTest : public QObject {
    Q_OBJECT
    std::unique_ptr<tests::ClusterHome> m_home;
    std::unique_ptr<tests::FakeKsql> m_ksql;
    QString m_servers;
    QString m_firstDirectory = QDir::currentPath();
    bool m_isPristine = false; ///< Whether the cluster is as README.md describes it.

    /// Secrets, and a masked address. Nothing may show or store them.
    static inline QByteArrayList markers;
    static inline const QStringList kSecretInputs{u"password.txt"_s, u"webhook.url"_s};
    static constexpr auto kAddress = "marker-of-a-person@example.org";

    static void checkForMarkers(const QByteArray& text, const QString& source) {
        for (const auto& marker : std::as_const(markers))
            QVERIFY2(!text.contains(marker), qPrintable(u"%1 shows %2"_s.arg(source, QString::fromUtf8(marker))));
    }
    /// A child process reads the files: closing one here would drop the locks that SQLite holds on it in this process.
    static void checkFilesForMarkers() {
        for (const auto& info : QFileInfo(store::databasePath()).dir().entryInfoList(QDir::Files)) {
            if (kSecretInputs.contains(info.fileName()))
                continue;
            QProcess reader;
            reader.start(u"cat"_s, {info.absoluteFilePath()});
            QVERIFY2(reader.waitForFinished(kPatienceMs), qPrintable(reader.errorString()));
            checkForMarkers(reader.readAllStandardOutput(), info.fileName());
        }
    }
    static tests::Outcome run(const QStringList& words, bool onCluster = true) {
        auto outcome = runUnchecked(words, onCluster);
        checkForMarkers(outcome.out + outcome.err, words.join(u' '));
        return outcome;
    }
    static tests::Outcome runUnchecked(const QStringList& words, bool onCluster) {
        if (words.first() == u"cluster")
            return tests::samsa(
                words.first(2) + exampleWords(*allOperations().find(words.first(2).join(u' ')), words.sliced(2))
                << u"--json"_s);
        return tests::samsa(words + QStringList{u"--json"_s} + (onCluster ? u"-c dev"_s.split(u' ') : QStringList()));
    }
    /// Repeats a command of the set-up until it succeeds, because brokers hear of each step a moment later.
    static void must(const QString& line) {
        const auto words = line.split(u' ') << u"--yes"_s;
        tests::Outcome outcome;
        const bool done = QTest::qWaitFor(
            [&] { return outcome.code == 0 || (outcome = run(words, words[0] != u"connection")).code == 0; },
            kPatienceMs);
        QVERIFY2(done, (line.toUtf8() + ": " + outcome.err).constData());
    }
    static void write(const QString& name, const QByteArray& content) {
        QFile file(name);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(content) == content.size());
    }
    static client::ClientConfig devConfig() {
        return workbench::Workbench({u"test"_s}).open({u"dev"_s}).value()->info().config;
    }
    static tests::RawClients rawClients() { return tests::RawClients(devConfig()); }
    static void send(const QString& topic, int messages, int bytes) {
        auto clients = rawClients();
        for (int i = 0; i < messages; ++i)
            while (!clients.produce(topic, QDateTime::currentMSecsSinceEpoch(), bytes))
                QTest::qWait(50);
    }
    static QJsonObject newestEntry() {
        return run({u"audit"_s, u"list"_s}, false).json().value(u"entries").toArray().first().toObject();
    }

    void startCluster() {
        m_home.reset();
        m_home = std::make_unique<tests::ClusterHome>();
        qputenv("SAMSA_BROKER", SAMSA_BROKER_PATH);
        QVERIFY(QDir::setCurrent(m_home->path()));
        const auto started =
            tests::samsa(u"cluster up dev --secure --registry --log-dirs 2 --json --port %1 --set "
                         u"auto.leader.rebalance.enable=false "
                         "--set offsets.topic.num.partitions=1 --set transaction.state.log.num.partitions=1"_s
                             .arg(tests::ClusterHome::freePorts())
                             .split(u' '));
        VERIFY_EXIT(started, 0);
        m_servers = started.json().value(u"bootstrapServers").toString();
        markers = {"horse", tests::kConnectorPassword, kAddress,
                   devConfig().secrets.value(u"sasl.password"_s).toUtf8()};
        write(u"first.avsc"_s, R"({"type":"record","name":"Order","fields":[]})");
        write(u"schema.avsc"_s, R"({"type":"record","name":"Order","fields":[{"name":"n","type":"int","default":0}]})");
        write(u"moves.json"_s, R"({"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[2,3]}]})");
        write(u"acls.csv"_s, "Principal,ResourceType,PatternType,ResourceName,Operation,PermissionType,Host\n"
                             "User:alice,TOPIC,LITERAL,payments,DESCRIBE_CONFIGS,ALLOW,*\n");
        write(u"checkout.yaml"_s, "{kind: messages, name: Checkout test, asks: [order], messages: "
                                  "[{topic: payments, key: '${order}', value: a}, {topic: payments, value: b}]}");
        write(u"password.txt"_s, "correct horse battery\n");
        write(u"webhook.url"_s, "https://hooks.example.org/horse\n");
        tests::prepareState();
        qputenv("SAMSA_VAULT_PASSWORD_FILE", m_home->path().toUtf8() + "/password.txt");
        for (const auto& topic : {u"orders"_s, u"payments"_s}) {
            must(u"topic create %1 --partitions 3 --replicas 2"_s.arg(topic));
            // This is refused if the partitions happen to be there already.
            (void)run(u"partition assign %1-0=1,2 %1-1=2,3 %1-2=3,1 --throttle none --yes"_s.arg(topic).split(u' '));
        }
        must(u"partition moves --wait"_s);
        (void)run(u"partition elect --yes"_s.split(u' '));
        send(u"orders"_s, 30, 100);
        send(u"payments"_s, 30, 100);
        for (const auto& line :
             {u"group reset billing --topic orders --to-latest"_s, u"quota set producer_byte_rate=1MB/s --user alice"_s,
              u"acl add alice --topic orders --operation Read"_s, u"schema add orders-value first.avsc"_s,
              u"schema add orders-value schema.avsc"_s, u"alert set disk"_s,
              u"connection add staging --servers "_s + m_servers})
            must(line);
        startServices();
    }
    void startServices() {
        m_ksql = std::make_unique<tests::FakeKsql>();
        must(u"connection set-services -c dev --connect-url %1 --ksql-url %2 --prometheus-url %3"_s.arg(
            tests::prepareConnect(), m_ksql->url(), tests::preparePrometheus()));
    }
    /// Stores a replay that was killed before its first commit.
    static void prepareUnfinishedRun() {
        replay::Order order;
        order.id = u"ticket-4711"_s;
        order.source = order.target = devConfig();
        order.sourceTopic = u"orders"_s;
        order.targetTopic = u"payments"_s;
        order.ranges = {{0, 0, 30}};
        replay::ReplayStore runs(store::Database::open(store::databasePath()).value());
        QVERIFY(runs.begin(order, order.id, true));
    }
    /// Records a change with the ID of the example. A Samsa with another folder plays the other client.
    static void prepareChangeOfAnotherClient() {
        const auto look = [] { return run({u"state"_s, u"changes"_s}).out; };
        look();
        const auto history = store::Database::open(store::historyPath(), store::historyMigrations()).value();
        const auto skipIds = [](store::Connection& connection) -> Result<void*> {
            TRY(connection.execute("DELETE FROM sqlite_sequence"));
            TRY(connection.execute("INSERT INTO sqlite_sequence VALUES('cluster_change', 41)"));
            return nullptr;
        };
        QVERIFY(history->run<void*>(skipIds).result());
        const QTemporaryDir otherHome;
        auto environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"SAMSA_HOME"_s, otherHome.path());
        const QString line =
            u"topic set orders max.message.bytes=2MiB --yes -F clusters/dev/security/admin.properties -b "_s +
            devConfig().bootstrapServers;
        const auto changed = tests::run(QStringLiteral(SAMSA_TEST_PROGRAM), line.split(u' '), {}, environment);
        VERIFY_EXIT(changed, 0);
        QTRY_VERIFY_WITH_TIMEOUT(look().contains("state undo 42"), kPatienceMs);
    }
    /// Lets billing be six days behind in a topic that keeps seven, and records a review.
    static void prepareFinding(const QString& verb) {
        const QString id = u"retention-overtakes-group:billing"_s;
        must(u"topic create refunds --partitions 1"_s);
        auto clients = rawClients();
        for (int sent = 0; sent < 2; ++sent)
            while (!clients.produce(u"refunds"_s, QDateTime::currentDateTime().addDays(-6).toMSecsSinceEpoch(), 100))
                QTest::qWait(50);
        must(u"group reset billing --topic refunds --to-earliest"_s);
        must(u"finding describe "_s + id);
        if (verb == u"reopen")
            must(u"finding accept %1 --reason known"_s.arg(id));
    }
    /// Prepares the examples of queries and changes about other systems. Returns whether later examples could notice.
    static bool preparePipelines(const Operation& operation) {
        if (operation.noun() == u"provider" && operation.id != u"provider limits")
            return tests::prepareProviderAccount(operation.id);
        if (operation.noun() == u"finding" && operation.verb() != u"list") {
            prepareFinding(operation.verb());
            return true;
        }
        if (operation.noun() == u"kubernetes")
            tests::prepareKubernetes();
        if (operation.noun() == u"mirror" || operation.id == u"state promote")
            tests::prepareMirrors(devConfig(), operation.verb().endsWith(u"back"));
        if (operation.id == u"state promote")
            tests::samsa(u"topic create refunds -c east --yes"_s.split(u' '));
        if (operation.noun() == u"backup" && operation.verb() != u"create")
            for (int point = 0; point < 2; ++point)
                must(u"backup create nightly -t orders"_s);
        if (operation.id == u"backup delete-copy")
            must(u"topic purge payments --offset 0:1 --keep-copy"_s);
        return tests::prepareApplications(operation.id, must) || (operation.noun() == u"backup" && operation.change);
    }

    /// Gives an example the state that it needs beyond the common cluster. Returns false if it needs none.
    static bool prepare(const Operation& operation) {
        const QString& id = operation.id;
        if (operation.verb() == u"unset" && operation.noun() != u"quota") {
            const auto* set = allOperations().find(operation.noun() + u" set"_s);
            must((QStringList{set->id} + set->examples.first()).join(u' '));
        } else if (id == u"partition cancel" || id == u"partition throttle") {
            send(u"orders"_s, 14, 900'000);
            must(u"partition assign orders-0=1,3 --throttle 1kB/s"_s);
        } else if (id == u"partition elect") {
            must(u"partition assign orders-0=2,1 --throttle none"_s);
        } else if (id == u"broker fill" || id == u"partition balance") {
            must(u"broker drain 3 --topic orders --topic payments --throttle none"_s);
            must(u"partition moves --wait"_s);
        } else if (id == u"broker unregister") {
            tests::samsa(u"cluster kill dev 3"_s.split(u' '));
            must(u"broker unregister 3 --plan"_s);
        } else if (id == u"cluster heal") {
            must(u"cluster fault delay 1ms --client checkout"_s);
        } else if (id == u"cluster rewind" || id == u"cluster fork" || id == u"cluster delete-snapshot") {
            must(u"cluster snapshot seeded"_s);
        } else if (id == u"cluster compact") {
            must(u"topic create prices --set cleanup.policy=compact"_s);
        } else if (id == u"group skip") {
            must(u"group reset billing --topic orders:0 --to-offset 12"_s);
        } else if (operation.noun() == u"run") {
            prepareUnfinishedRun();
        } else if (id == u"state undo") {
            prepareChangeOfAnotherClient();
        } else if (id == u"alert unmute") {
            must(u"alert mute disk --for 2h"_s);
        } else if (operation.noun() == u"saved" && id != u"saved add") {
            must(u"saved add checkout.yaml"_s);
        } else if (id == u"mask remove") {
            must(u"mask add orders value.email"_s);
        } else if (id == u"team import") {
            QDir().mkpath(u"kafka-setup/clusters/shared"_s);
            write(u"kafka-setup/samsa-team.yaml"_s, "version: 1\n");
            write(u"kafka-setup/clusters/shared/cluster.yaml"_s,
                  "{name: shared, servers: ['localhost:1'], access: writable}\n");
        } else if (id == u"webhook remove") {
            must(u"webhook set --url-file webhook.url"_s);
        } else if (id == u"schema restore") {
            must(u"schema add refunds-value first.avsc"_s);
            must(u"schema delete refunds-value"_s);
        } else if (id == u"transaction abort" || id == u"group remove-member") {
            auto clients = rawClients();
            const auto eventually = [](const std::function<bool()>& step) {
                bool done = false;
                QVERIFY(QTest::qWaitFor([&] { return done = done || step(); }, kPatienceMs));
            };
            eventually([&] { return clients.joinClassicGroup(u"shipping"_s, "test", "shipping-1"); });
            eventually([&] { return clients.initTransactions(u"checkout"_s); });
            eventually([&] { return clients.addToTransaction(u"payments"_s); });
        } else {
            return preparePipelines(operation);
        }
        return true;
    }

    /// The settings, ACLs, quotas, schemas and connectors, and what another client reads of topics and offsets.
    static tests::Observed observeCluster() {
        auto seen = tests::observe(devConfig());
        seen.layout += QString::fromUtf8(tests::samsa(u"state export -c dev"_s.split(u' ')).out).split(u'\n');
        return seen;
    }
    [[nodiscard]] QStringList writesToServices() const {
        QStringList writes = tests::writesToConnect();
        for (const auto& request : m_ksql->requests())
            if (const QString text = request[u"ksql"].toString();
                !text.contains(QRegularExpression(u"^(SHOW|LIST|DESCRIBE|EXPLAIN|$)"_s)))
                writes.append(text);
        return writes;
    }

    /// Tries the window and an assistant on the locked cluster.
    static void tryOtherDoors(const Operation& operation, const QStringList& example) {
        const auto arguments = argumentsOfWords(operation, exampleWords(operation, example), true).value();
        const auto answer = tests::askAssistant(u"dev"_s, operation, arguments);
        QVERIFY2(!answer.isEmpty() && !answer.contains(u"planId"), QJsonDocument(answer).toJson().constData());
        checkForMarkers(QJsonDocument(answer).toJson(), u"the assistant"_s);

        tests::WindowDoor window(workbench::Services::localKey(u"dev"_s));
        const auto plan = window.plan(operation.id, arguments);
        VERIFY_RESULT(plan);
        checkForMarkers(QJsonDocument(toJson(*plan)).toJson(), u"the window"_s);
        const auto refused = window.apply(*plan);
        QVERIFY(!refused && refused.error().code == ErrorCode::ReadOnly && refused.error().changedNothing);
    }

    static void addRows(bool changes) {
        QTest::addColumn<QString>("id");
        for (const auto& operation : allOperations().operations())
            if (bool(operation.change) == changes)
                QTest::newRow(qPrintable(operation.id)) << operation.id;
    }

    /// What the window would say to these arguments: their plan, or why there is none.
    static QStringList answerTo(const Operation& operation, const operations::Arguments& arguments,
                                workbench::Cluster& cluster) {
        const auto plan = [&]() -> Result<operations::Plan> {
            auto context = cluster.context();
            return TRY(cluster.pipeline()).plan(TRY(operation.change(TRY(check(operation, arguments)), context)));
        }();
        return plan ? unfoldedTexts(*plan) : QStringList{plan.error().why};
    }

    /// Fills in the form as the example does, but leaves out one field at a time, and then gets it wrong.
    static void checkRefusalsOfForm(const Operation& operation, workbench::Cluster& cluster) {
        const auto example = argumentsOfWords(operation, operation.examples.first(), true).value();
        for (const auto& parameter : operation.parameters) {
            operations::Arguments arguments;
            for (const auto& name : example.names())
                for (const auto& value : name == parameter.name ? QStringList() : example.texts(name))
                    arguments.add(name, value);
            QCOMPARE(namingOptions(answerTo(operation, arguments, cluster)), QStringList());
            arguments.add(parameter.name, parameter.type == operations::Parameter::Type::Flag ? u"true"_s : u"0"_s);
            QCOMPARE(namingOptions(answerTo(operation, arguments, cluster)), QStringList());
        }
    }

    /// JSON does not tell a plan's details from its other sentences, so the undo is planned here.
    static void checkWordsOfUndo(qint64 id) {
        workbench::Workbench bench({u"test"_s});
        const auto cluster = bench.open({u"dev"_s}).value();
        const auto pipeline = cluster->pipeline().value();
        const auto entry = changes::entryToUndo(*pipeline.setup().audit, pipeline.setup().cluster.key, id);
        VERIFY_RESULT(entry);
        const auto plan = pipeline.planUndo(*entry);
        VERIFY_RESULT(plan);
        QCOMPARE(namingOptions(unfoldedTexts(*plan)), QStringList());
    }

    /// The result has one line. `document` is the JSON of the applied change.
    static void checkResultText(const operations::Plan& plan, const QJsonObject& document) {
        const changes::Applied applied{document[u"auditId"].toInteger(), document[u"verified"].toString(),
                                       document[u"seen"].toBool()};
        const QString text = app::commands::resultText(plan, applied, {});
        QVERIFY2(text.count(u'\n') == 1 && !applied.verified.contains(u'\n'), qPrintable(text));
    }

    /// The plan is short, it and its undo survive JSON, and the command that it shows makes the same plan. `worded`
    /// gets what the result says of the plan.
    static void checkPlan(const Operation& operation, bool& admitsMessages, operations::Plan& worded) {
        workbench::Workbench bench({u"test"_s});
        const auto cluster = bench.open({operation.needs.cluster() ? u"dev"_s : QString()}).value();
        const auto planOf = [&cluster](const Operation& chosen, const QStringList& words) -> Result<operations::Plan> {
            auto context = cluster->context();
            return TRY(cluster->pipeline())
                .plan(TRY(chosen.change(TRY(argumentsOfWords(chosen, words, true)), context)));
        };
        const auto plan = planOf(operation, exampleWords(operation, operation.examples.first()));
        VERIFY_RESULT(plan);
        admitsMessages = changes::hasAdmittedMessages(*plan);
        const QString text = app::commands::planText(*plan, cluster->info());
        QVERIFY2(text.count(u'\n') <= app::commands::kPlanLinesMax, qPrintable(text));
        worded.title = plan->title;
        worded.doneText = plan->doneText;
        worded.target = plan->target;
        worded.undo = plan->undo;
        QCOMPARE(missingParts(*plan), QStringList());
        QCOMPARE(namingOptions(unfoldedTexts(*plan)), QStringList());
        QCOMPARE(plan->result.text.isEmpty(), plan->result.page.isEmpty());
        if (kWithGeneratedForm.contains(operation.id))
            checkRefusalsOfForm(operation, *cluster);
        const auto pipeline = cluster->pipeline().value();
        QCOMPARE(tests::comparedPartsInAnotherLanguage(pipeline, plan->change),
                 tests::comparedPartsOf(pipeline, plan->change));
        QCOMPARE(textsOf(plan->harms), QStringList()); // Ordinary work needs no --allow.
        auto harmful = *plan;
        harmful.harms.append({operations::HarmKind::DataLoss, u"Something else is lost."_s});
        harmful.allowed = {operations::HarmKind::Duplicates};
        const auto refused = pipeline.apply(harmful);
        QVERIFY2(!refused && refused.error().why.contains(u"--allow data-loss"), "It does a harm that is not allowed.");
        if (plan->undo)
            QCOMPARE(missingParts(plan->undo, allOperations()), QStringList());
        // A file that happens to have an invented name would make the command do something else.
        static const QRegularExpression file(u"-(file|input) '?([\\w.]+\\.\\w+)"_s);
        for (const auto& named : file.globalMatch(plan->samsaCommand))
            QVERIFY2(operation.examples.first().contains(named.captured(2)) &&
                         !kSecretInputs.contains(named.captured(2)),
                     qPrintable(plan->samsaCommand));
        const auto isSecret = [](const auto& each) {
            return each.type == operations::Parameter::Type::Secret && each.required;
        };
        if (std::ranges::any_of(operation.parameters, isSecret)) { // Neither JSON nor a command may hold the secret.
            QVERIFY(!QJsonDocument(plan->change->toJson()).toJson().contains("horse"));
            QVERIFY(!QJsonDocument(toJson(*plan)).toJson().contains("horse"));
            return;
        }
        if (operation.id == u"topic send") { // The same holds for the content of a message.
            QVERIFY(!QJsonDocument(plan->change->toJson()).toJson().contains("amount"));
            QVERIFY(!plan->samsaCommand.contains(u"amount"));
            return;
        }
        if (operation.id == u"saved add" || operation.id == u"saved run") { // And for that of a saved item.
            const QString shown =
                QString::fromUtf8(QJsonDocument(plan->change->toJson()).toJson()) + plan->samsaCommand;
            QVERIFY2(!shown.contains(u"A-1042") && !shown.contains(u"${order}"), qPrintable(shown));
            return;
        }
        QCOMPARE(missingParts(plan->change, allOperations()), QStringList());
        if (operation.id == u"run continue") // Its plan shows `samsa replay`, which is no operation.
            return;
        QList<operations::PlanLine> lines;
        for (const auto& words : plan->change->commands()) {
            const auto* shown = allOperations().find(words.first(2).join(u' '));
            QVERIFY2(shown != nullptr, qPrintable(plan->samsaCommand));
            const auto again = planOf(*shown, words.sliced(2));
            VERIFY_RESULT(again);
            lines += again->lines;
        }
        for (const auto& line : plan->lines)
            QVERIFY2(
                std::ranges::any_of(
                    lines, [&line](const auto& each) { return each.what == line.what && each.after == line.after; }),
                qPrintable(u"%1 lacks %2: %3"_s.arg(plan->samsaCommand, line.what, line.after)));
    }

private slots:
    void cleanupTestCase() {
        QDir::setCurrent(m_firstDirectory);
        m_home.reset();
    }

    void anOperationThatLacksAPartIsNoticed() {
        QCOMPARE(missingParts(Operation{.id = u"topic forget"_s, .title = {}, .parameters = {{u"topic"_s}}}).size(), 4);
        QCOMPARE(missingParts(operations::Plan()).size(), 8);
        QCOMPARE(namingOptions({u"Use --append."_s, u"Add to its end (--append)."_s, u"a--b"_s}),
                 QStringList{u"Use --append."_s});
        operations::Registry registry;
        QCOMPARE(missingParts(Forgetful{u"orders"_s}, registry).size(), 2);
        registry.addChange<Forgetful>();
        QCOMPARE(missingParts(Forgetful{u"orders"_s}, registry), QStringList{u"JSON that can be read back"_s});
    }

    void everyDeclarationIsComplete() {
        QVERIFY(allOperations().operations().size() > 50);
        for (const auto& operation : allOperations().operations()) {
            QVERIFY2(missingParts(operation).isEmpty(),
                     qPrintable(operation.id + u": "_s + missingParts(operation).join(u", ")));
            QCOMPARE(allOperations().find(operation.id), &operation);
            for (const auto& example : operation.examples) {
                const auto arguments = argumentsOfWords(operation, exampleWords(operation, example), false);
                VERIFY_RESULT(arguments);
            }
        }
    }

    void aGeneratedFormHasLabelsAndNamesNoOption() {
        for (const auto& id : kWithGeneratedForm) {
            const auto& operation = *allOperations().find(id);
            QStringList texts{operation.title, operation.description};
            for (const auto& parameter : operation.parameters) {
                QVERIFY2(!parameter.label.isEmpty(), qPrintable(id + u' ' + parameter.name));
                QCOMPARE(parameter.choiceLabels.size(), parameter.choices.size());
                texts << parameter.label << parameter.help;
            }
            QCOMPARE(namingOptions(texts), QStringList());
        }
    }

    void aQueryAnswersAndChangesNothing_data() { addRows(false); }
    void aQueryAnswersAndChangesNothing() {
        QFETCH(QString, id);
        if (!std::exchange(m_isPristine, true))
            startCluster();
        const auto& operation = *allOperations().find(id);
        m_isPristine = !(operation.noun() == u"saved" ? prepare(operation) : preparePipelines(operation));
        const auto before = newestEntry();
        const auto answer = run(id.split(u' ') + operation.examples.first(), operation.needs.cluster());
        VERIFY_EXIT(answer, answer.json().value(u"ok").toBool(true) ? 0 : 3);
        const auto sections = answer.json().value(u"certainty").toObject().keys();
        QVERIFY2(!sections.isEmpty(), (answer.out + answer.err).constData());
        for (const auto& section : sections)
            QVERIFY(answer.json().value(section).isArray() || answer.json().value(section).isObject());
        QCOMPARE(newestEntry(), before);
    }

    void noQueryShowsAMaskedValue() {
        if (!std::exchange(m_isPristine, false))
            startCluster();
        const QString sending =
            uR"(send -t orders --format text --partition 0 --header failure=%1 {"customer":{"mail":"%1"}})"_s.arg(
                QLatin1String(kAddress));
        VERIFY_EXIT(runUnchecked(sending.split(u' ') << u"--yes"_s, true), 0); // It repeats the user's own input.
        must(u"mask add orders value.customer.mail"_s);
        QVERIFY(run(u"connector skip orders-search --plan"_s.split(u' ')).json().contains(u"plan"));
        for (const auto& line : {u"search -t orders -c dev --where offset>=30"_s,
                                 u"replay -t orders -c dev --from 30 --to-topic payments --set value.n=1 --plan "
                                 "--details"_s}) {
            const auto outcome = tests::samsa(line.split(u' '));
            checkForMarkers(outcome.out + outcome.err, line);
            VERIFY_EXIT(outcome, 0);
        }
        for (const auto& operation : allOperations().operations()) {
            if (!operation.query || !operation.needs.cluster() || operation.needs.localCluster)
                continue;
            const auto arguments = argumentsOfWords(operation, operation.examples.first(), true).value();
            checkForMarkers(QJsonDocument(tests::askAssistant(u"dev"_s, operation, arguments)).toJson(), operation.id);
            run(operation.id.split(u' ') + operation.examples.first());
        }
        checkFilesForMarkers();
    }

    void theLabRefusesAConnection() {
        if (!std::exchange(m_isPristine, true))
            startCluster();
        must(u"connection add elsewhere --servers localhost:1"_s);
        for (const auto& operation : allOperations().operations()) {
            if (operation.noun() != u"cluster")
                continue;
            const auto words =
                app::commands::syntaxOf(operation).withCluster(operation.examples.first(), u"elsewhere"_s);
            const auto refused = tests::samsa(operation.id.split(u' ') + words);
            VERIFY_EXIT(refused, 3);
            QVERIFY2(refused.err.contains("only on local clusters"), refused.err.constData());
        }
    }

    void aStoppedClusterStaysLocked() {
        if (!std::exchange(m_isPristine, false))
            startCluster();
        must(u"connection add prod --production --servers "_s + m_servers);
        const auto stopped = tests::samsa(u"cluster down dev"_s.split(u' '));
        VERIFY_EXIT(stopped, 0);
        const auto locked = run(u"cluster snapshot seeded"_s.split(u' '));
        QCOMPARE(locked.json().value(u"error")[u"code"].toString(), u"ReadOnly"_s);
        const auto unlocked = run(u"cluster snapshot seeded --unlock prod"_s.split(u' '));
        VERIFY_EXIT(unlocked, 0);
    }

    void aChangeIsPlannedLockedAuditedAndUndone_data() { addRows(true); }
    void aChangeIsPlannedLockedAuditedAndUndone() {
        QFETCH(QString, id);
        const auto& operation = *allOperations().find(id);
        const bool onCluster = operation.needs.cluster();
        if (!std::exchange(m_isPristine, false))
            startCluster();
        else if (operation.needs.service)
            startServices();
        const bool prepared = prepare(operation);
        bool admitsMessages = false;
        operations::Plan worded;
        checkPlan(operation, admitsMessages, worded);
        QVERIFY2(!admitsMessages || tests::isSendingDoor(id), "It sends messages, so message_doors.cpp must have it.");
        if (QTest::currentTestFailed())
            return;

        // At the rate of its example, the throttled move would end before the undo.
        const QStringList words =
            id.split(u' ') + (id == u"partition throttle" ? QStringList{u"2kB/s"_s} : operation.examples.first());
        QStringList consent{u"--yes"_s};
        if (onCluster) {
            const bool isProduction = qHash(id, 0) % 2 == 0; // Both marks lock alike.
            must(u"connection add prod --%1 --servers %2"_s.arg(isProduction ? u"production"_s : u"read-only"_s,
                                                                m_servers));
            consent << u"--unlock"_s << u"prod"_s;
        }
        const bool onlyReads = id == u"backup create" || id == u"group reproduce";
        if (onlyReads) // It has to work without the unlock.
            consent.resize(1);
        const bool obeysLock = onCluster && !operation.needs.onlySavedSettings() && !onlyReads;
        const auto original = obeysLock || onlyReads ? observeCluster() : tests::Observed();
        const QStringList writesBefore = writesToServices();
        const auto before = newestEntry();
        const auto planned = run(words + consent + QStringList{u"--plan"_s}, onCluster);
        VERIFY_EXIT(planned, 0);
        if (operation.noun() != u"cluster") { // The verbs of `samsa cluster` need no --yes.
            const auto unconfirmed = run(words + consent.sliced(1), onCluster);
            VERIFY_EXIT(unconfirmed, 3);
        }
        QCOMPARE(newestEntry(), before);
        if (obeysLock) {
            const auto locked = run(words + consent.first(1));
            VERIFY_EXIT(locked, 3);
            QCOMPARE(locked.json().value(u"error")[u"code"].toString(), u"ReadOnly"_s);
            QCOMPARE(newestEntry().value(u"outcome").toString(), u"refused"_s);
            QVERIFY(locked.out.contains("nothing was changed") && !locked.json().contains(u"maybeApplied"));
            tryOtherDoors(operation, words.sliced(2));
            const auto untouched = observeCluster();
            QVERIFY(!untouched.ends.isEmpty());
            QCOMPARE(untouched.layout, original.layout);
            QCOMPARE(untouched.ends, original.ends);
            QCOMPARE(writesToServices(), writesBefore);
        }

        const auto applied = run(words + consent, onCluster);
        VERIFY_EXIT(applied, 0);
        checkResultText(worded, applied.json());
        const QJsonValue plan = applied.json().value(u"plan");
        QVERIFY2(plan[u"harms"] == QJsonArray(), "It has done a harm without --allow.");
        QVERIFY2(applied.json().value(u"leftOut") == QJsonArray(), "It exits with 0 after leaving something out.");
        QCOMPARE(plan[u"lines"], planned.json().value(u"plan")[u"lines"]); // Nothing before has changed anything.
        QVERIFY(plan[u"consequences"].isArray() && plan[u"details"].isUndefined());
        const auto entry = newestEntry();
        QCOMPARE(entry.value(u"id"), applied.json().value(u"auditId"));
        QCOMPARE(entry.value(u"kind"), plan[u"kind"]);
        const QString outcome = entry.value(u"outcome").toString();
        const bool moves = outcome == u"started";
        QVERIFY2(moves || outcome == u"done", qPrintable(outcome));
        QVERIFY(!entry.value(u"user").toString().isEmpty());
        if (onlyReads) {
            QCOMPARE(observeCluster().layout, original.layout);
            QCOMPARE(observeCluster().ends, original.ends);
        } else if (operation.needs.kafka) {
            QCOMPARE(entry.value(u"principal").toString(), u"admin"_s);
        }

        checkFilesForMarkers();
        // The marker of an aborted transaction takes an offset, but is no message.
        if (operation.needs.kafka && obeysLock && operation.noun() != u"cluster" && id != u"transaction abort" &&
            !admitsMessages)
            QVERIFY2(tests::observe(devConfig()).written <= original.written,
                     "It writes messages, so its plan must call changes::admitMessages().");

        const QStringList undo = QStringList{u"undo"_s, QString::number(entry.value(u"id").toInt())} + consent;
        if (!plan[u"canUndo"].toBool()) {
            const auto refused = run(undo, false);
            VERIFY_EXIT(refused, 3);
            return;
        }
        if (moves)
            must(u"partition moves --wait"_s);
        if (operation.needs.kafka && obeysLock && operation.noun() != u"cluster")
            checkWordsOfUndo(entry.value(u"id").toInt());
        const auto undone = run(undo, false);
        VERIFY_EXIT(undone, 0);
        const QJsonValue undoPlan = undone.json().value(u"plan");
        QVERIFY(!undoPlan[u"headline"].toString().isEmpty());
        // In JSON, "consequences" includes the details, which may name options.
        for (const auto* key : {"headline", "losses", "warnings", "undoText"})
            QCOMPARE(namingOptions(undoPlan[QLatin1String(key)].toVariant().toStringList()), QStringList());
        const auto twice = run(undo, false);
        VERIFY_EXIT(twice, 3);
        if (moves)
            must(u"partition moves --wait"_s);
        if (obeysLock && operation.noun() != u"cluster")
            QTRY_COMPARE_WITH_TIMEOUT(observeCluster().layout, original.layout, kPatienceMs);
        // The undo has restored the state, so the change can be planned again.
        // A registry gives a restored schema a new version number.
        const auto again =
            run((id == u"schema delete" ? words.first(3) + QStringList{u"3"_s} : words) + QStringList{u"--plan"_s},
                onCluster);
        VERIFY_EXIT(again, 0);
        if (onCluster)
            must(u"connection remove prod --confirm prod"_s);
        m_isPristine = !prepared && !moves && operation.noun() != u"schema";
    }
};

SAMSA_TEST(EveryOperationTest)
#include "every_operation_test.moc"
