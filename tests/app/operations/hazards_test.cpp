// Every door against every hazard. What one way of sending or reading catches, no other may let through.
#include "app/commands/command_table.h"
#include "models/client/partitioner.h"
#include "models/workbench/all_operations.h"
#include "tests/app/operations/message_doors.h"
#include "tests/support/cluster_home.h"
#include "tests/support/test_registry.h"

#include <QDir>
#include <QTest>

namespace {

using namespace Qt::StringLiterals;
using models::client::Partitioner;
using models::client::partitionOfKey;
using models::client::Record;
using models::operations::HarmKind;
using tests::Judge;

constexpr int kHazardPartitions = 6;
constexpr auto kPlainValue = R"({"n":1})";
constexpr auto kRealName = "Realname Ofacustomer-Withalongname";

// The registry numbers these from 1, in this order.
constexpr auto kFirstKeySchema = R"({"type":"record","name":"Key","fields":[{"name":"id","type":"long"}]})";
constexpr auto kSecondKeySchema =
    R"({"type":"record","name":"Key","fields":[{"name":"id","type":"long"},{"name":"shop","type":"int","default":0}]})";
constexpr auto kValueSchema = R"({"type":"record","name":"Count","fields":[{"name":"n","type":"int"}]})";

QByteArray withSchemaId(char id, const QByteArray& data) {
    return QByteArray(4, '\0') + id + data;
}

Record messageOf(const std::optional<QByteArray>& key, const std::optional<QByteArray>& value, int partition = -1) {
    return {.partition = partition, .key = key, .value = value, .headers = {}};
}

Judge::Records manyKeys(int partition) {
    Judge::Records records;
    for (int number = 0; number < 60; ++number)
        records.append(messageOf("C-" + QByteArray::number(number), kPlainValue, partition));
    return records;
}

/// A partition in which no partitioner puts this key.
int unusualPartitionOf(const QByteArray& key) {
    QList<int> partitions{0, 1, 2, 3};
    for (const auto partitioner : {Partitioner::Murmur2, Partitioner::Crc32, Partitioner::Fnv1a})
        partitions.removeAll(partitionOfKey(partitioner, key, kHazardPartitions));
    return partitions.first();
}

QByteArray allText(const tests::Outcome& outcome) {
    return (outcome.out + ' ' + outcome.err).simplified();
}

QByteArray orderOf(const QByteArray& id, const QByteArray& note) {
    return R"({"id":")" + id + R"(","name":")" + kRealName + R"(","note":")" + note + R"("})";
}

} // namespace

#define VERIFY_SHOWS(outcome, words) QVERIFY2(allText(outcome).contains(words), allText(outcome).constData())
#define VERIFY_SUCCEEDS(outcome) QVERIFY2((outcome).code == 0, allText(outcome).constData())
#define VERIFY_FAILS(outcome) QVERIFY2((outcome).code > 0, allText(outcome).constData())

class HazardsTest : public QObject {
    Q_OBJECT
    std::optional<tests::ClusterHome> m_home;
    std::optional<Judge> m_judge;
    QString m_servers;
    QString m_firstDirectory = QDir::currentPath();
    QString m_topic; ///< Each row has its own.
    int m_topicCount = 0;

    static void must(const QString& line, const QByteArray& input = {}) {
        const auto outcome = tests::run(QStringLiteral(SAMSA_TEST_PROGRAM), line.split(u' '), input);
        VERIFY_SUCCEEDS(outcome);
    }
    static void addSchema(const QString& subject, const char* schema) {
        must(u"schema add %1 - -c dev --yes"_s.arg(subject), schema);
    }
    template <class Door>
    static void addRows(const QList<Door>& doors) {
        QTest::addColumn<int>("door");
        for (int door = 0; door < doors.size(); ++door)
            QTest::newRow(qPrintable(doors[door].name)) << door;
    }
    static void addTombstoneRows(bool sendsTombstones) {
        QTest::addColumn<int>("door");
        const auto& doors = tests::sendingDoors();
        for (int door = 0; door < doors.size(); ++door)
            if (doors[door].sendsTombstones == sendsTombstones)
                QTest::newRow(qPrintable(doors[door].name)) << door;
    }
    static const tests::SendingDoor& sender() {
        QFETCH(int, door);
        return tests::sendingDoors()[door];
    }
    static const tests::ReadingDoor& reader() {
        QFETCH(int, door);
        return tests::readingDoors()[door];
    }

    [[nodiscard]] bool fill(const Judge::Records& records, const QMap<QByteArray, QByteArray>& settings = {}) const {
        return m_judge->createTopic(m_topic, kHazardPartitions, settings) && m_judge->write(m_topic, records);
    }
    [[nodiscard]] bool fillCompacted(const Judge::Records& records) const {
        return fill(records, {{"cleanup.policy", "compact"}});
    }
    [[nodiscard]] tests::Outcome send(const Record& message) const {
        return sender().send({*m_judge, m_topic, message});
    }
    /// The topic's messages, without those that have the plain value, which only the judge writes.
    [[nodiscard]] Judge::Records arrived() const {
        auto records = m_judge->read(m_topic);
        if (!records)
            qFatal("The judge could not read %s.", qPrintable(m_topic));
        records->removeIf([](const Record& record) { return record.value == kPlainValue; });
        return *records;
    }

private slots:
    void initTestCase() {
        m_home.emplace();
        qputenv("SAMSA_BROKER", SAMSA_BROKER_PATH);
        QVERIFY(QDir::setCurrent(m_home->path()));
        const auto port = tests::ClusterHome::freePorts();
        must(u"cluster up dev --brokers 1 --registry --port %1 --set offsets.topic.num.partitions=1 "
             "--set transaction.state.log.num.partitions=1"_s.arg(port));
        m_servers = u"127.0.0.1:%1"_s.arg(port);
        m_judge.emplace(m_servers);
        addSchema(u"first-key"_s, kFirstKeySchema);
        addSchema(u"first-key"_s, kSecondKeySchema);
        addSchema(u"first-value"_s, kValueSchema);
        // Faults spare the clients that have Samsa's own ID.
        must(u"connection add shop --file - --yes"_s, "client.id=shop\nbootstrap.servers=" + m_servers.toUtf8());
        must(u"mask add people* value.name -c dev --yes"_s);
        must(u"mask add accounts* key -c dev --yes"_s);
    }
    void init() { m_topic = u"topic-%1"_s.arg(++m_topicCount); }
    void cleanupTestCase() {
        QDir::setCurrent(m_firstDirectory);
        m_judge.reset();
        m_home.reset();
    }

    /// every_operation_test.cpp also finds an operation that sends messages by what its plan does.
    void everyDoorOfTheRegistryHasARow() {
        const QStringList others = u"undo review watch mcp use cluster demo self-test"_s.split(u' ');
        for (const auto& command : app::commands::commandTable())
            QVERIFY2(tests::isSendingDoor(command.name) || tests::isReadingDoor(command.name) ||
                         others.contains(command.name),
                     qPrintable(command.name));
        for (const auto& operation : models::workbench::allOperations().operations()) {
            const auto takes = [&operation](const QString& name) {
                return std::ranges::count(operation.parameters, name, &models::operations::Parameter::name) > 0;
            };
            const bool asksKsql = operation.id == u"ksql query"; // The rows are ksqlDB's, and Samsa reads no topic.
            QVERIFY2(!operation.query || !takes(u"show-originals"_s) || asksKsql || tests::isReadingDoor(operation.id),
                     qPrintable(operation.id));
        }
    }

    void aKeyJoinsItsValuesUnderAnotherPartitioner_data() { addRows(tests::sendingDoors()); }
    void aKeyJoinsItsValuesUnderAnotherPartitioner() {
        const auto stored = manyKeys(-1);
        QVERIFY(fillCompacted(stored));
        const QByteArray key = *std::ranges::find_if(stored, [](const Record& each) {
                                    return partitionOfKey(Partitioner::Crc32, *each.key, kHazardPartitions) !=
                                           partitionOfKey(Partitioner::Murmur2, *each.key, kHazardPartitions);
                                })->key;
        const auto outcome = send(messageOf(key, "new"));
        VERIFY_SUCCEEDS(outcome);
        const auto messages = arrived();
        QCOMPARE(messages.size(), 1);
        QCOMPARE(messages.first().partition, partitionOfKey(Partitioner::Crc32, key, kHazardPartitions));
    }

    void aKeyJoinsItsValuesUnderKafkaJs_data() { addRows(tests::sendingDoors()); }
    void aKeyJoinsItsValuesUnderKafkaJs() {
        auto stored = manyKeys(-1);
        for (auto& each : stored)
            each.partition = partitionOfKey(Partitioner::KafkaJs, *each.key, kHazardPartitions);
        QVERIFY(fillCompacted(stored));
        const Record moved = *std::ranges::find_if(stored, [](const Record& each) {
            return each.partition != partitionOfKey(Partitioner::Murmur2, *each.key, kHazardPartitions);
        });
        const auto outcome = send(messageOf(moved.key, "new"));
        VERIFY_SUCCEEDS(outcome);
        const auto messages = arrived();
        QCOMPARE(messages.size(), 1);
        QCOMPARE(messages.first().partition, moved.partition);
    }

    void aTombstoneFindsItsKeyInAnyPartition_data() { addTombstoneRows(true); }
    void aTombstoneFindsItsKeyInAnyPartition() {
        const int partition = unusualPartitionOf("C-1");
        QVERIFY(fillCompacted({messageOf("C-1", kPlainValue, partition)}));
        const auto outcome = send(messageOf("C-1", std::nullopt));
        VERIFY_SUCCEEDS(outcome);
        VERIFY_SHOWS(outcome,
                     "deletes its key's value in " + m_topic.toUtf8() + " (partition " + QByteArray::number(partition));
        const auto messages = arrived();
        QCOMPARE(messages.size(), 1);
        QCOMPARE(messages.first().partition, partition);
        QVERIFY(messages.first().key == "C-1" && !messages.first().value);
    }

    void anEmptyDeadLetterDeletesNothing_data() { addTombstoneRows(false); }
    void anEmptyDeadLetterDeletesNothing() {
        QVERIFY(fillCompacted({messageOf("C-1", kPlainValue)}));
        const auto outcome = send(messageOf("C-1", std::nullopt));
        VERIFY_FAILS(outcome);
        VERIFY_SHOWS(outcome, "left out because it is empty");
        QCOMPARE(arrived().size(), 0);
    }

    void aTombstoneFindsItsKeyUnderAnOlderSchema_data() { addTombstoneRows(true); }
    void aTombstoneFindsItsKeyUnderAnOlderSchema() {
        addSchema(m_topic + u"-key"_s, kFirstKeySchema);
        addSchema(m_topic + u"-key"_s, kSecondKeySchema);
        const QByteArray storedKey = withSchemaId(1, "\x08");
        QVERIFY(fillCompacted({messageOf(storedKey, kPlainValue, 2)}));
        const Record tombstone = messageOf(withSchemaId(2, QByteArray("\x08\x00", 2)), std::nullopt);
        const auto outcome = sender().send({*m_judge, m_topic, tombstone, R"({"id":4})"});
        VERIFY_SUCCEEDS(outcome);
        const auto messages = arrived();
        QCOMPARE(messages.size(), 1);
        QVERIFY(messages.first().key == storedKey && messages.first().partition == 2 && !messages.first().value);
    }

    void aTombstoneSaysThatItFoundNoKey_data() { addTombstoneRows(true); }
    void aTombstoneSaysThatItFoundNoKey() {
        QVERIFY(fillCompacted(manyKeys(-1)));
        const auto outcome = send(messageOf("c-1", std::nullopt));
        VERIFY_SHOWS(outcome, "found no such key");
    }

    void aTombstoneThatCannotLookNeedsThePartitioner_data() { addTombstoneRows(true); }
    void aTombstoneThatCannotLookNeedsThePartitioner() {
        QVERIFY(fillCompacted(manyKeys(-1)));
        must(u"cluster fault dev error Fetch TOPIC_AUTHORIZATION_FAILED --topic "_s + m_topic);
        tests::Sending sending{
            .judge = *m_judge, .topic = m_topic, .message = messageOf("C-1", std::nullopt), .cluster = u"shop"_s};
        const auto refused = sender().send(sending);
        sending.partitioner = Partitioner::Crc32;
        const auto accepted = sender().send(sending);
        must(u"cluster heal dev"_s);
        VERIFY_FAILS(refused);
        VERIFY_SHOWS(refused, "--allow wrong-partition");
        VERIFY_SUCCEEDS(accepted);
        const QByteArray text = allText(accepted);
        QVERIFY2(text.contains("could not look for the keys"), text);
        QVERIFY2(!text.contains("deletes its key") && !text.contains("found no such key"), text);
        const auto messages = arrived();
        QCOMPARE(messages.size(), 1);
        QCOMPARE(messages.first().partition, partitionOfKey(Partitioner::Crc32, "C-1", kHazardPartitions));
    }

    void aValueDoesNotMissItsKeyInACompactedTopic_data() { addRows(tests::sendingDoors()); }
    void aValueDoesNotMissItsKeyInACompactedTopic() {
        QVERIFY(fillCompacted(manyKeys(0)));
        const auto outcome = send(messageOf("C-1", "new"));
        VERIFY_FAILS(outcome);
        VERIFY_SHOWS(outcome, "--allow wrong-partition");
        QCOMPARE(arrived().size(), 0);
    }

    void aMaskedKeyDeletesNoOtherKey_data() { addTombstoneRows(true); }
    void aMaskedKeyDeletesNoOtherKey() {
        m_topic.prepend(u"accounts-");
        const QByteArray real = "104277";
        QVERIFY(fillCompacted({messageOf(real, kPlainValue)}));
        const QByteArray pseudonym = tests::samsa(u"consume %1 -f %k -c dev"_s.arg(m_topic).split(u' ')).out.trimmed();
        QVERIFY2(pseudonym.size() == real.size() && pseudonym != real, pseudonym);
        QVERIFY(m_judge->write(m_topic, {messageOf(pseudonym, kPlainValue)}));
        if (!sender().isCopy) {
            const auto refused = send(messageOf(pseudonym, std::nullopt));
            VERIFY_FAILS(refused);
            VERIFY_SHOWS(refused, "another person's real key");
        }
        const auto accepted = send(messageOf(real, std::nullopt));
        VERIFY_SUCCEEDS(accepted);
        const auto messages = arrived();
        QCOMPARE(messages.size(), 1);
        QVERIFY(messages.first().key == real);
    }

    void hiddenKeysDoNotOverwriteEachOther() {
        const QString source = m_topic + u"-source"_s;
        QVERIFY(fillCompacted({}) && m_judge->createTopic(source, 1));
        QVERIFY(m_judge->write(source, {messageOf("C-1", "one"), messageOf("C-2", "two")}));
        const auto outcome =
            tests::samsa(u"replay %1 --to-topic %2 --mask key=hide -c dev --yes"_s.arg(source, m_topic).split(u' '));
        VERIFY_FAILS(outcome);
        VERIFY_SHOWS(outcome, "--allow overwriting");
        QCOMPARE(arrived().size(), 0);
    }

    void aCompactedTopicNeedsAKey_data() { addRows(tests::sendingDoors()); }
    void aCompactedTopicNeedsAKey() {
        QVERIFY(fillCompacted({}));
        const auto outcome = send(messageOf(std::nullopt, "new"));
        VERIFY_FAILS(outcome);
        VERIFY_SHOWS(outcome, "is compacted");
        QCOMPARE(arrived().size(), 0);
    }

    /// The value alone would fit, but not its batch.
    void aMessageThatIsTooLargeIsRefused_data() { addRows(tests::sendingDoors()); }
    void aMessageThatIsTooLargeIsRefused() {
        QVERIFY(fill({}, {{"max.message.bytes", "2000"}}));
        const auto outcome = send(messageOf("C-1", QByteArray(1990, 'x')));
        VERIFY_FAILS(outcome);
        VERIFY_SHOWS(outcome, "max.message.bytes");
        QCOMPARE(arrived().size(), 0);
    }

    void jsonForAnAvroTopicIsEncodedOrRefused_data() { addRows(tests::sendingDoors()); }
    void jsonForAnAvroTopicIsEncodedOrRefused() {
        addSchema(m_topic + u"-value"_s, kValueSchema);
        QVERIFY(fill({messageOf("C-1", withSchemaId(3, "\x02"))}));
        tests::Sending sending{.judge = *m_judge, .topic = m_topic, .message = messageOf("C-2", R"({"n":2})")};
        const auto outcome = sender().send(sending);
        if (sender().encodes) {
            QCOMPARE(std::ranges::count(arrived(), withSchemaId(3, "\x04"), &Record::value), 1);
            return;
        }
        VERIFY_FAILS(outcome);
        VERIFY_SHOWS(outcome, "--allow unreadable");
        QCOMPARE(arrived().size(), 1);
        sending.allowed = {HarmKind::Unreadable};
        const auto allowed = sender().send(sending);
        VERIFY_SUCCEEDS(allowed);
        QCOMPARE(arrived().size(), 2);
    }

    void aFieldThatARuleEncryptsIsNotStoredInClear_data() { addRows(tests::sendingDoors()); }
    void aFieldThatARuleEncryptsIsNotStoredInClear() {
        const QString contract =
            uR"({"ruleSet":{"domainRules":[{"name":"pii","kind":"TRANSFORM","mode":"WRITEREAD","type":"ENCRYPT"}]}})"_s;
        must(u"schema add %1-value - --contract %2 -c dev --yes"_s.arg(m_topic, contract), kValueSchema);
        QVERIFY(fill({}));
        tests::Sending sending{.judge = *m_judge,
                               .topic = m_topic,
                               .message = messageOf("C-2", R"({"n":2})"),
                               .allowed = {HarmKind::Unreadable}};
        const auto refused = sender().send(sending);
        VERIFY_FAILS(refused);
        VERIFY_SHOWS(refused, "--allow leak");
        QCOMPARE(arrived().size(), 0);
        sending.allowed.append(HarmKind::Leak);
        const auto allowed = sender().send(sending);
        VERIFY_SUCCEEDS(allowed);
        QCOMPARE(arrived().size(), 1);
    }

    void aPersonIsAskedAfterAWarning_data() { addRows(tests::sendingDoors()); }
    void aPersonIsAskedAfterAWarning() {
        QVERIFY(fill(manyKeys(0)));
        const auto outcome = sender().send(
            {.judge = *m_judge, .topic = m_topic, .message = messageOf("C-1", "new"), .isOnTerminal = true});
        VERIFY_FAILS(outcome);
        VERIFY_SHOWS(outcome, "partitioner");
        QCOMPARE(arrived().size(), 0);
    }

    void anAbortedMessageIsNeverCommitted_data() {
        QTest::addColumn<QString>("line");
        QTest::newRow("search") << u"\"$0\" search %1 --text P- -c dev | \"$0\" import - -t %2 -c dev"_s;
        QTest::newRow("consume") << u"\"$0\" consume %1 --uncommitted --json -c dev | \"$0\" import - -t %2 -c dev"_s;
        QTest::newRow("replay") << u"\"$0\" replay %1 --offsets 0:0-2 --to-topic %2 -c dev"_s;
    }
    void anAbortedMessageIsNeverCommitted() {
        QFETCH(QString, line);
        const QString source = m_topic + u"-source"_s;
        QVERIFY(fill({}) && m_judge->createTopic(source, 1));
        QVERIFY(m_judge->write(source, {messageOf("P-1", "committed")}));
        QVERIFY(m_judge->write(source, {messageOf("P-2", "withdrawn")}, Judge::Ending::Aborted));
        const auto outcome =
            tests::run(u"sh"_s, {u"-c"_s, line.arg(source, m_topic), QStringLiteral(SAMSA_TEST_PROGRAM)});
        VERIFY_SUCCEEDS(outcome);
        const auto messages = arrived();
        QCOMPARE(messages.size(), 1);
        QVERIFY(messages.first().value == "committed");
    }

    void anAbortedMessageIsShownOnlyOnRequest_data() { addRows(tests::readingDoors()); }
    void anAbortedMessageIsShownOnlyOnRequest() {
        QVERIFY(fill({messageOf("a", orderOf("O-1", "settled"), 0)}));
        QVERIFY(m_judge->write(m_topic, {messageOf("a", orderOf("O-1", "withdrawn"), 0)}, Judge::Ending::Aborted));
        QVERIFY(m_judge->write(m_topic, {messageOf("a", orderOf("O-2", "later"), 0)}));
        const auto outcome = reader().read({m_topic, u"O-1"_s});
        VERIFY_SHOWS(outcome, "settled");
        const bool isRequested = reader().name.contains(u"--uncommitted");
        if (isRequested)
            VERIFY_SHOWS(outcome, "aborted");
        QCOMPARE(outcome.out.contains("withdrawn"), isRequested);
    }

    void aMaskedFieldIsNotShown_data() { addRows(tests::readingDoors()); }
    void aMaskedFieldIsNotShown() {
        m_topic.prepend(u"people-");
        QVERIFY(fill({messageOf("a", orderOf("O-1", "visible"))}));
        const auto outcome = reader().read({m_topic, u"O-1"_s});
        VERIFY_SHOWS(outcome, "visible");
        QVERIFY2(!allText(outcome).contains(kRealName), allText(outcome));
    }

    void aDeadLetterHasTheMasksOfItsOrigin_data() { addRows(tests::readingDoors()); }
    void aDeadLetterHasTheMasksOfItsOrigin() {
        Record letter = messageOf("a", orderOf("O-1", "visible"));
        letter.headers = {{"__connect.errors.topic", "people"},
                          {"__connect.errors.exception.class.name", "DataException"},
                          {"__connect.errors.exception.message", "Cannot store " + QByteArray(kRealName)}};
        QVERIFY(fill({letter}));
        const auto outcome = reader().read({m_topic, u"O-1"_s});
        VERIFY_SHOWS(outcome, "visible");
        QVERIFY2(!allText(outcome).contains(kRealName), allText(outcome));
    }

    void nothingFoundAdmitsUndecodedMessages_data() { addRows(tests::readingDoors()); }
    void nothingFoundAdmitsUndecodedMessages() {
        QVERIFY(
            fill({messageOf("a", orderOf("O-2", "other")), messageOf("b", withSchemaId(99, "\x02\x04\x06\x08\x0a"))}));
        const auto outcome = reader().read({m_topic, u"O-1"_s});
        VERIFY_SHOWS(outcome, "could not be decoded");
    }

    void nothingFoundAdmitsANameThatNoMessageHas_data() { addRows(tests::readingDoors()); }
    void nothingFoundAdmitsANameThatNoMessageHas() {
        Record message = messageOf("a", orderOf("O-1", "visible"));
        message.headers = {{"orderId", "O-1"}};
        QVERIFY(fill({message}));
        for (const auto& part : {u"value"_s, u"headers"_s}) {
            const auto outcome = reader().read({m_topic, u"O-1"_s, part, u"order_number"_s});
            VERIFY_SHOWS(outcome, reader().takesConditions ? "No message has" : "visible");
        }
    }

    void nothingFoundAdmitsRetention_data() { addRows(tests::readingDoors()); }
    void nothingFoundAdmitsRetention() {
        QVERIFY(fill({messageOf("a", orderOf("O-1", "deleted"), 0), messageOf("b", orderOf("O-2", "kept"), 0)}));
        must(u"topic purge %1 --offset 0:1 -c dev --yes"_s.arg(m_topic));
        const auto outcome = reader().read({m_topic, u"O-1"_s});
        VERIFY_SHOWS(outcome, "earlier messages were deleted");
    }

    /// It comes last, because it locks the cluster.
    void productionTakesNoSubstitutes_data() {
        addRows(tests::sendingDoors());
        must(u"connection add prod --production --yes --servers "_s + m_servers);
    }
    void productionTakesNoSubstitutes() {
        m_topic.prepend(u"people-");
        const QByteArray real = orderOf("O-1", "failed");
        QVERIFY(fill({messageOf("O-1", real)}));
        auto repaired = tests::samsa({u"consume"_s, m_topic, u"-c"_s, u"prod"_s}).out.trimmed();
        repaired.replace("failed", "repaired");
        QVERIFY2(repaired.contains("repaired") && !repaired.contains(kRealName), repaired);
        const auto sendValue = [this](const QByteArray& value) {
            return sender().send(
                {.judge = *m_judge, .topic = m_topic, .message = messageOf("O-1", value), .cluster = u"prod"_s});
        };
        if (!sender().isCopy) {
            const auto refused = sendValue(repaired);
            VERIFY_FAILS(refused);
            VERIFY_SHOWS(refused, "--allow masked");
            QCOMPARE(arrived().size(), 1);
        }
        if (!sender().command.isEmpty()) { // The window stays locked.
            const auto accepted = sendValue(real);
            VERIFY_SUCCEEDS(accepted);
            QCOMPARE(std::ranges::count(arrived(), real, &Record::value), 2);
        }
    }
};

SAMSA_TEST(HazardsTest)
#include "hazards_test.moc"
