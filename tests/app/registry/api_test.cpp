// The registry's REST interface over a topic in memory.
#include "app/registry/api.h"
#include "tests/support/test_registry.h"

#include <QCryptographicHash>
#include <QTemporaryDir>
#include <QTest>
#include <QUuid>
#include <algorithm>

using namespace app::registry;

namespace {

class MemoryTopic : public SchemaStore {
public:
    std::vector<Entry> records;
    bool exists = true;
    bool deleteBeforeNextAppend = false;

    void remove() {
        exists = false;
        records.clear();
        ++m_generation;
    }
    /// Keeps the last record of each key, and no tombstones.
    void compact() {
        std::vector<Entry> kept;
        for (auto it = records.begin(); it != records.end(); ++it)
            if (it->value && std::ranges::find(it + 1, records.end(), it->key, &Entry::key) == records.end())
                kept.push_back(*it);
        records = kept;
    }

    broker::Result<Opened> open(int, std::chrono::seconds) override {
        return Opened{std::to_string(m_generation), !std::exchange(exists, true)};
    }
    bool wasReplaced(const std::string& topicId) override { return topicId != std::to_string(m_generation); }
    broker::Result<std::int64_t> append(std::span<const Entry> entries) override {
        if (std::exchange(deleteBeforeNextAppend, false))
            remove();
        if (!exists)
            return broker::fail(broker::ErrorCode::Unavailable, "unknown topic");
        records.insert(records.end(), entries.begin(), entries.end());
        return std::ssize(records) - 1;
    }
    broker::Result<std::int64_t> read(const std::function<void(const Entry&)>& take) override {
        std::ranges::for_each(records, take);
        return std::ssize(records) - 1;
    }

private:
    int m_generation = 0;
};

/// Backticks stand for double quotes.
Json json(std::string text) {
    std::ranges::replace(text, '`', '"');
    return Json::parse(text);
}

Json avroRecord(const std::string& name, const std::string& fields = "") {
    return json("{`type`:`record`,`name`:`" + name + "`,`namespace`:`shop`,`fields`:[" + fields + "]}");
}

Json body(const Json& schema, const std::string& more = "{}") {
    Json made = json(more);
    made["schema"] = schema.is_string() ? schema.get<std::string>() : schema.dump();
    return made;
}

const char* const kCity = "{`name`:`city`,`type`:`string`}";
const char* const kCityAndZip = "{`name`:`city`,`type`:`string`},{`name`:`zip`,`type`:`string`,`default`:``}";
const char* const kHome = "{`name`:`home`,`type`:`Address`}";
const char* const kLatestAddress = "{`references`:[{`name`:`shop.Address`,`subject`:`address`,`version`:-1}]}";

std::string md5Guid(const std::string& bytes) {
    const auto digest = QCryptographicHash::hash(QByteArray::fromStdString(bytes), QCryptographicHash::Md5);
    return QUuid::fromRfc4122(digest).toString(QUuid::WithoutBraces).toStdString();
}

} // namespace

class ApiTest : public QObject {
    Q_OBJECT
    MemoryTopic m_topic;
    std::unique_ptr<QTemporaryDir> m_directory;
    std::unique_ptr<Api> m_api;

    void restart() {
        m_api = std::make_unique<Api>(m_topic, 1, IdFile(m_directory->filePath(QStringLiteral("ids")).toStdString()));
        QVERIFY(m_api->load(std::chrono::seconds(1)));
    }
    /// `target` may have one query parameter.
    Json call(const char* method, const std::string& target, const Json& sent = {}) {
        HttpRequest request{method, target.substr(0, target.find('?')), {}, sent.dump(), true};
        if (const auto mark = target.find('?'), equals = target.find('='); mark != std::string::npos)
            request.query.emplace(target.substr(mark + 1, equals - mark - 1), target.substr(equals + 1));
        return Json::parse(m_api->handle(request).body);
    }
    /// Returns a number in the reply, or the negated error code.
    static int numberIn(const Json& reply, const char* name) {
        return reply.value(name, -reply.value("error_code", 0));
    }
    int add(const std::string& subject, const Json& sent) {
        return numberIn(call("POST", "/subjects/" + subject + "/versions", sent), "id");
    }
    int lookUp(const std::string& target, const Json& sent) {
        return numberIn(call("POST", "/subjects/" + target, sent), "version");
    }
    std::string nameAt(const std::string& target) {
        return Json::parse(call("GET", target).value("schema", "{}")).value("name", "none");
    }
    int referencedVersion(const std::string& target) {
        return call("GET", target)["references"][0].value("version", 0);
    }
    /// Writes a record as earlier releases did: without a GUID, and with references as they were sent.
    void store(const std::string& subject, int version, int id, Json value, bool deleted = false) {
        value.update(Json{{"subject", subject}, {"version", version}, {"id", id}, {"deleted", deleted}});
        m_topic.records.push_back({Subjects::removedEntry(subject, version).key, value.dump()});
    }

private slots:
    void init() {
        m_topic = {};
        m_directory = std::make_unique<QTemporaryDir>();
        restart();
    }

    void theSubjectSelectsTheContext() {
        QCOMPARE(add("payments-value", body(avroRecord("Payment"))), 1);
        QCOMPARE(add(":.staging:orders-value", body(avroRecord("Order"))), 1);
        QCOMPARE(add(":.staging:carts-value", body(avroRecord("Cart"))), 2);
        QCOMPARE(add(":.test:carts-value", body(avroRecord("Basket"))), 1);
        QCOMPARE(nameAt("/schemas/ids/1"), "Payment");
        QCOMPARE(nameAt("/schemas/ids/1?subject=orders-value"), "Order");
        QCOMPARE(nameAt("/schemas/ids/1?subject=carts-value"), "Basket");
        QCOMPARE(nameAt("/schemas/ids/1?subject=other-value"), "Payment");
        QCOMPARE(nameAt("/schemas/ids/1?subject=:.:orders-value"), "Payment");
        QCOMPARE(nameAt("/contexts/.staging/schemas/ids/1?subject=payments-value"), "Order");
        QCOMPARE(nameAt("/schemas/ids/2?subject=:.test:"), "none");
        QCOMPARE(nameAt("/schemas/ids/2"), "Cart");
        QCOMPARE(add(":.test:lists-value", body(avroRecord("List"))), 2);
        QCOMPARE(nameAt("/schemas/ids/2"), "none");
        QCOMPARE(call("GET", "/schemas/ids/1/subjects?subject=orders-value").dump(), R"([":.staging:orders-value"])");
    }

    void aReferenceToTheLatestVersionIsPinned() {
        const Json customer = body(avroRecord("Customer", kHome), kLatestAddress);
        QCOMPARE(add("customers", customer), -42201);
        QCOMPARE(add("address", body(avroRecord("Address", kCity))), 1);
        QCOMPARE(add("customers", customer), 2);
        QCOMPARE(add("address", body(avroRecord("Address", kCityAndZip))), 3);
        QCOMPARE(referencedVersion("/schemas/ids/2"), 1);
        QCOMPARE(add("customers", customer), 4);
        QCOMPARE(numberIn(call("DELETE", "/subjects/address/versions/1"), "id"), -42206);
    }

    void storedReferencesToTheLatestVersionAreMigrated_data() {
        QTest::addColumn<bool>("compacted");
        QTest::newRow("as written") << false;
        QTest::newRow("compacted") << true;
    }
    void storedReferencesToTheLatestVersionAreMigrated() {
        QFETCH(bool, compacted);
        const Json customer = body(avroRecord("Customer", kHome), kLatestAddress);
        store("address", 1, 1, body(avroRecord("Address")));
        store("address", 2, 2, body(avroRecord("Address", kCity)));
        store("customers", 1, 3, customer);
        store("address", 3, 4, body(avroRecord("Address", kCityAndZip)));
        store("clients", 1, 3, customer);
        store("address", 2, 2, body(avroRecord("Address", kCity)), true);
        if (compacted)
            m_topic.compact();
        const std::string guid = md5Guid(textOf(customer, "schema") + "shop.Addressaddress\xff\xff\xff\xff");
        for (int start = 0; start < 2; ++start) {
            restart();
            QCOMPARE(referencedVersion("/subjects/customers/versions/1"), 2);
            QCOMPARE(referencedVersion("/subjects/clients/versions/1"), 2);
            QCOMPARE(referencedVersion("/schemas/guids/" + guid), 2);
            m_topic.compact();
        }
    }

    void referencesMayBeWrittenOut() {
        const std::string twice = std::string(kHome) + ",{`name`:`work`,`type`:[`null`,`Address`]}";
        add("address", body(avroRecord("Address", kCity)));
        QCOMPARE(add("customers", body(avroRecord("Customer", twice), kLatestAddress)), 2);
        Json inlined = avroRecord("Customer", twice);
        inlined["fields"][0]["type"] = avroRecord("Address", kCity);
        QCOMPARE(lookUp("customers", body(inlined)), 1);
        QCOMPARE(add("customers", body(inlined)), 2);
        inlined["fields"][0]["type"] = avroRecord("Address", kCityAndZip);
        QCOMPARE(lookUp("customers", body(inlined)), -40403);
    }

    void aLookupNeedsNoMetadata() {
        const Json order = avroRecord("Order");
        QCOMPARE(add("orders", body(order, "{`metadata`:{`properties`:{`a`:`1`,`b`:`2`}}}")), 1);
        QCOMPARE(lookUp("orders", body(order)), 1);
        QCOMPARE(lookUp("orders", body(order, "{`metadata`:{`tags`:null,`properties`:{`b`:`2`,`a`:`1`}}}")), 1);
        QCOMPARE(lookUp("orders", body(order, "{`metadata`:{`properties`:{`a`:`2`}}}")), -40403);
    }

    void normalizingIgnoresOrder_data() {
        QTest::addColumn<std::string>("type");
        QTest::addColumn<std::string>("registered");
        QTest::addColumn<std::string>("reordered");
        QTest::addColumn<std::string>("different");
        const auto row = [](const char* type, const std::string& a, const std::string& b, const std::string& c) {
            QTest::newRow(type) << std::string(type) << a << b << c;
        };
        row("JSON", R"({"type":"string","maxLength":3})", R"({"maxLength":3,"type":"string"})",
            R"({"maxLength":4,"type":"string"})");
        row("AVRO", R"({"type":"int","a":1,"b":2})", R"({"type":"int","b":2,"a":1})", R"({"type":"int","b":1,"a":2})");
        const std::string head = "syntax = 'proto3'; message A { ";
        row("PROTOBUF",
            head + "map<int32, int32> m = 4; map<int32, bool> n = 5; int32 a = 1; oneof x { int32 b = 2; } oneof y { "
                   "int32 c = 3; } }",
            head + "map<int32, bool> n = 5; map<int32, int32> m = 4; oneof y { int32 c = 3; } oneof x { int32 b = 2; } "
                   "int32 a = 1; }",
            head + "map<int32, int32> m = 4; map<int32, bool> n = 5; int32 a = 1; oneof y { int32 b = 2; } oneof x { "
                   "int32 c = 3; } }");
    }
    void normalizingIgnoresOrder() {
        QFETCH(std::string, type);
        QFETCH(std::string, registered);
        QFETCH(std::string, reordered);
        QFETCH(std::string, different);
        const std::string more = "{`schemaType`:`" + type + "`}";
        QCOMPARE(add("s", body(registered, more)), 1);
        QCOMPARE(lookUp("s", body(reordered, more)), -40403);
        QCOMPARE(lookUp("s?normalize=true", body(reordered, more)), 1);
        QCOMPARE(lookUp("s?normalize=true", body(different, more)), -40403);
        call("PUT", "/config", json("{`normalize`:true}"));
        QCOMPARE(add("s", body(reordered, more)), 1);
    }

    void aCompatibilityGroupAllowsABreak() {
        call("PUT", "/config/orders", json("{`compatibilityGroup`:`major`}"));
        const auto major = [](const std::string& value) {
            return "{`metadata`:{`properties`:{`major`:`" + value + "`}}}";
        };
        QCOMPARE(add("orders", body(avroRecord("Order"), major("1"))), 1);
        QCOMPARE(add("orders", body(avroRecord("Order", kCity))), -409);
        QCOMPARE(add("orders", body(avroRecord("Order", kCity), major("2"))), 2);
        QCOMPARE(add("orders", body(avroRecord("Order", kCityAndZip), major("1"))), -409);
    }

    void theLenientPolicyAcceptsAnOptionalProperty() {
        const auto order = [](const std::string& keywords) {
            return body(json("{`type`:`object`," + keywords + "}"), "{`schemaType`:`JSON`}");
        };
        const std::string noted = "`properties`:{`id`:{`type`:`integer`},`note`:{`type`:`string`}}";
        QCOMPARE(add("orders", order("`properties`:{`id`:{`type`:`integer`}}")), 1);
        QCOMPARE(add("orders", order(noted)), -409);
        const Json lenient = json("{`compatibilityPolicy`:`LENIENT`}");
        QVERIFY(call("PUT", "/config/orders", lenient) == lenient);
        QCOMPARE(add("orders", order(noted + ",`required`:[`note`]")), -409);
        QCOMPARE(add("orders", order("`properties`:{`id`:{`type`:`string`}}")), -409);
        QCOMPARE(add("orders", order(noted)), 2);
        QCOMPARE(add("orders", order(noted + ",`additionalProperties`:false")), 3);
    }

    void anAliasStandsForItsSubject() {
        QCOMPARE(add("payments", body(avroRecord("Payment"))), 1);
        QCOMPARE(add(":.staging:orders", body(avroRecord("Order"))), 1);
        call("PUT", "/config/sales", json("{`alias`:`:.staging:orders`}"));
        QCOMPARE(nameAt("/subjects/sales/versions/latest"), "Order");
        QCOMPARE(nameAt("/schemas/ids/1?subject=sales"), "Order");
        QCOMPARE(add("sales", body(avroRecord("Order", kCity))), -409);
        call("DELETE", "/config/sales");
        QCOMPARE(nameAt("/subjects/sales/versions/latest"), "none");
    }

    void aVersionMayChangeOnlyItsMetadata() {
        const Json owned = json("{`metadata`:{`properties`:{`owner`:`billing`}}}");
        QCOMPARE(add("orders", owned), -42201);
        QCOMPARE(add("orders", body(avroRecord("Order"))), 1);
        QCOMPARE(add("orders", owned), 2);
        QCOMPARE(add("orders", body(avroRecord("Order"))), 1);
        QCOMPARE(add("orders", json("{`ruleSet`:{`domainRules`:[{`name`:`check`,`type`:`CEL`}]}}")), 3);
        const std::string text = avroRecord("Order").dump();
        int version = 0;
        for (const auto& hashed : {text, text + "\1ownerbilling", text + "\1ownerbilling\1checkCEL"})
            QCOMPARE(numberIn(call("GET", "/schemas/guids/" + md5Guid(hashed)), "version"), ++version);
    }

    void settingsAddMetadata() {
        call("PUT", "/config",
             json("{`defaultMetadata`:{`properties`:{`a`:`1`,`b`:`1`}},`overrideMetadata`:{`properties`:{`c`:`1`}}}"));
        const Json sent = body(avroRecord("Order"), "{`metadata`:{`properties`:{`b`:`2`,`c`:`2`}}}");
        QCOMPARE(add("orders", sent), 1);
        QCOMPARE(call("GET", "/schemas/ids/1")["metadata"].dump(), R"({"properties":{"a":"1","b":"2","c":"1"}})");
        QCOMPARE(lookUp("orders", sent), 1);
    }

    void aGuidWithoutMetadataStillResolves() {
        store("orders", 1, 1, body(avroRecord("Order"), "{`metadata`:{`properties`:{`owner`:`billing`}}}"));
        restart();
        QCOMPARE(nameAt("/schemas/guids/" + md5Guid(avroRecord("Order").dump())), "Order");
    }

    void aDeletedTopicIsRestored_data() {
        QTest::addColumn<QString>("when");
        for (const char* when : {"before the request", "and created again", "during the request"})
            QTest::newRow(when) << QString::fromLatin1(when);
    }
    void aDeletedTopicIsRestored() {
        QFETCH(QString, when);
        QCOMPARE(add("orders", body(avroRecord("Order"))), 1);
        call("PUT", "/config/orders", json("{`compatibility`:`FULL`}"));
        m_topic.deleteBeforeNextAppend = when.startsWith(u"during");
        if (!m_topic.deleteBeforeNextAppend)
            m_topic.remove();
        m_topic.exists = !when.startsWith(u"before");
        QCOMPARE(add("payments", body(avroRecord("Payment"))), 2);
        restart();
        QCOMPARE(nameAt("/schemas/ids/1"), "Order");
        QCOMPARE(nameAt("/schemas/ids/2"), "Payment");
        QCOMPARE(textOf(call("GET", "/config/orders"), "compatibilityLevel"), "FULL");
    }

    void anIdIsNeverUsedAgain() {
        QCOMPARE(add("orders", body(avroRecord("Order"))), 1);
        call("DELETE", "/subjects/orders");
        call("DELETE", "/subjects/orders?permanent=true");
        m_topic.compact();
        restart();
        QCOMPARE(add("payments", body(avroRecord("Payment"))), 2);
        m_topic.remove();
        restart();
        QCOMPARE(add("carts", body(avroRecord("Cart"))), 3);
    }

    void idsAndVersionsDoNotWrapAround() {
        call("PUT", "/mode", json("{`mode`:`IMPORT`}"));
        const auto errorOf = [this](const char* schema, const char* more) {
            return call("POST", "/subjects/a/versions", body(schema, more)).value("error_code", 0);
        };
        QCOMPARE(errorOf("int", "{`id`:4294967297}"), 42201);
        QCOMPARE(errorOf("int", "{`id`:2147483647,`version`:2147483647}"), 0);
        QCOMPARE(errorOf("long", "{`id`:1}"), 42201);
        QCOMPARE(errorOf("long", "{`version`:1}"), 42201);
    }
};

SAMSA_TEST(ApiTest)
#include "api_test.moc"
