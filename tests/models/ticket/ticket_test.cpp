// What a ticket's text keeps and removes. JSON in these tests has backticks in place of double quotes.
#include "models/base/time_zone.h"
#include "models/serdes/schema.h"
#include "models/ticket/draft.h"
#include "tests/models/serdes/one_schema.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace models::ticket;

class TicketTest : public QObject {
    Q_OBJECT

    static constexpr qint64 kNowMs = 1'795'701'900'000; // 2026-11-26 14:05 UTC

    static Message messageOf(QByteArray value, const QByteArray& error = {}) {
        Message message{u"orders"_s, {}, {}};
        message.record.partition = 2;
        message.record.offset = 10115;
        message.record.timestampMs = kNowMs;
        message.record.key = "ORD-1042";
        message.record.value = value.replace('`', '"');
        if (!error.isEmpty())
            message.record.headers = {{"kafka_dlt-exception-message", QByteArray(error).replace('`', '"')}};
        return message;
    }
    static Ticket ticketOf(const Evidence& evidence, const Choices& choices = {}) {
        return writeTicket(*readDraft(evidence), u"prod"_s, kNowMs, choices);
    }
    /// Both lists are separated by vertical bars.
    static void check(const QString& text, const QString& gone, const QString& kept) {
        for (const auto& each : gone.split(u'|', Qt::SkipEmptyParts))
            QVERIFY2(!text.contains(each, Qt::CaseInsensitive), qPrintable(each + u" is in\n"_s + text));
        for (const auto& each : kept.split(u'|', Qt::SkipEmptyParts))
            QVERIFY2(text.contains(each), qPrintable(each + u" is not in\n"_s + text));
    }
    static void addColumns() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("gone");
        QTest::addColumn<QString>("kept");
    }
    static void addRow(const char* name, const QString& text, const QString& gone, const QString& kept) {
        QTest::newRow(name) << text << gone << kept;
    }

private slots:
    void init() { models::zone::set(u"UTC"_s); }
    void cleanup() { models::zone::set({}); }

    void aTimeIsNotTheEndOfACard() {
        Evidence evidence;
        evidence.sentences = QStringList{u"It failed at 11:11:45."_s};
        evidence.background.append(messageOf("{`cardNumber`:`4111111111111111`}"));
        check(ticketOf(evidence).text, u"[card"_s, u"11:11:45"_s);
    }

    void aFieldIsCalledAsInTheMessage() {
        Evidence evidence;
        evidence.messages.append(messageOf("{`name`:`Ada Byron`,`email`:`ada@mail.test`}"));
        const Ticket ticket = ticketOf(evidence);
        check(ticket.text, u"Byron"_s, {});
        QVERIFY(std::ranges::count(ticket.fields, u"value.name"_s, &Field::title) == 1);
    }

    void removesFromValues_data() {
        addColumns();
        addRow(
            "nested",
            u"{`orderId`:`A7X-99`,`total`:19.99,`status`:`PAID`,`shipping`:`express`,`createdAt`:`2026-11-26T14:05:00Z`"
            u","
            "`customer`:{`id`:`C-17`,`name`:`Ada Lovelace`,`tier`:`gold`,`contacts`:[`ada@mail.test`,`+44 20 7946 "
            "0958`],"
            "`address`:{`line1`:`12 Elm Row`,`zip`:90210,`country`:`GB`}},`items`:[{`name`:`Standing Desk`,`qty`:2}]}"_s,
            u"Ada|Lovelace|mail.test|7946|Elm|90210"_s,
            u"A7X-99|19.99|PAID|express|2026-11-26T14:05:00Z|C-17|gold|GB|Standing Desk|\"qty\": 2"_s);
        addRow("German",
               u"{`bestellnummer`:4111111111111111,`empfänger`:`MÜLLER`,`Straße`:`Im "
               u"Winkel`,`hausnummer`:`77b`,`plz`:50667,"
               "`geburtsdatum`:`03.04.2019`,`telefon`:221987654,`betrag`:12.5,`bemerkung`:`klingeln`}"_s,
               u"MÜLLER|Winkel|77b|50667|2019|221987654|klingeln"_s, u"4111111111111111|12.5|Straße"_s);
        addRow("French",
               u"{`nom`:`DUPONT`,`prénom`:`élodie`,`adresse_de_livraison`:{`voie`:`lilas`,`cp`:75011},`dateDeNaissance`"
               u":5234,"
               "`nom_client`:`MARTIN`,`montant`:42}"_s,
               u"DUPONT|lodie|lilas|75011|5234|MARTIN"_s, u"42"_s);
        addRow(
            "unknown names",
            u"{`imie`:`Zofia`,`x`:`Kowalska Zofia`,`d`:`1984-03-12`,`t`:`015112345678`,`n`:48601234567,"
            "`u`:`zofia84`,`k`:`q8Zr2LmX0aPw7Yt5Vb3NcD`,`c`:4111111111111111,`ip`:`2001:db8::7`,`名前`:`山田太郎`,`ms`:1764165600000}"_s,
            u"Zofia|Kowalska|1984|0151|486012|q8Zr|41111|db8|山田"_s, u"1764165600000"_s);
        addRow("names that look harmless",
               u"{`items`:[{`name`:`Zofia Nowak`,`phone`:`1`}],`status`:`Left with Olga Petrova`,`x`:`Will Price`,"
               "`nombre`:`JUAN`,`last`:`byron`,`location`:[52.5163,13.3777],`age`:47,`eventName`:`OrderPaid`}"_s,
               u"Zofia|Olga|Will|JUAN|byron|5163|: 47"_s, u"Left with|OrderPaid"_s);
        addRow(
            "notes",
            u"{`note`:`leave it with my neighbour olga`,`reason`:`out of stock`,`giftMessage`:`Happy 40th`,`extra`:`ask for bob at the gate`}"_s,
            u"olga|bob|40th"_s, u"out of stock"_s);
        addRow(
            "JSON in a text",
            u"{`body`:`{\\`firstName\\`:\\`ada\\`,\\`sku\\`:\\`D-1\\`}`,`b`:`QWRhIExvdmVsYWNlIDE4`,`blobId`:`QWRhIExvdmVsYWNlIDE4`}"_s,
            u"\"ada|QWRh"_s, u"D-1"_s);
        addRow("names of members", u"{`seen`:{`bob@mail.test`:1,`Bob Marley`:2,`Ziggy`:3},`firstName`:`Ziggy`}"_s,
               u"bob|Marley|Ziggy"_s, u"firstName"_s);
        addRow("pairs", u"{`attributes`:[{`name`:`zip`,`value`:`90210`},{`key`:`lastName`,`value`:`byron`}]}"_s,
               u"90210|byron"_s, u"lastName"_s);
        addRow(
            "XML",
            u"<order id='A-7'><customer vorname='ada'><name lang='en'>byron</name></customer><total>9.50</total></order>"_s,
            u"ada\"|byron"_s, u"A-7|9.50"_s);
        addRow("CSV with titles", u"order;name;plz;amount\nA-7;ada byron;50667;9.50\n"_s, u"ada |byron|50667"_s,
               u"A-7|9.50"_s);
        addRow("CSV", u"A-7;DUPONT;jean;Im Winkel 77;50667;Köln;12.03.1984;9.50;PAID"_s,
               u"DUPONT|jean|Winkel|77|50667|Köln|1984"_s, u"A-7;|;9.50;PAID"_s);
        addRow("text", u"2026-11-26 order A-7 shipped to ada byron, DE89 3704 0044 0532 0130 00"_s,
               u"ada |byron|3704"_s, u"2026-11-26 order A-7 shipped to"_s);
        addRow("broken JSON", u"{`orderId`:`A-7`,`zip`:90210,`to`:[`ada byron`],`lastName`:`Lovel"_s,
               u"90210|byron|Lovel"_s, u"\"orderId\":\"A-7\""_s);
        addRow("bytes",
               u"\x01\x02\x03"
               "Ada Lovelace\x07\x1f"_s,
               u"Ada|416461"_s, u"left out"_s);
    }
    void removesFromValues() {
        QFETCH(QString, text);
        QFETCH(QString, gone);
        QFETCH(QString, kept);
        check(ticketOf({.messages = {messageOf(text.toUtf8())}}).text, gone, kept + u"|Key: ORD-1042"_s);
    }

    void removesFromErrors_data() {
        addColumns();
        addRow("another topic", u"No route to im winkel 77 in 50667 for JUERGEN grass (order ORD-50667)"_s,
               u"winkel|in 50667|JUERGEN|grass"_s, u"No route to|ORD-50667"_s);
        addRow("cut short", u"Too long: leave it with my neighb..."_s, u"neighb"_s, u"Too long"_s);
        addRow("escapes", u"GET /v1/find?q=j%C3%BCrgen&m=x%40mail.test failed for gra\\u00df"_s,
               u"rgen|mail.test|gra\\|graß"_s, u"GET /v1/find"_s);
        addRow("unknown name", u"Customer Piotr Kowalski was refused by Nowak: Internal Server Error"_s,
               u"Piotr|Kowalski|Nowak"_s, u"Customer [name|Internal Server Error"_s);
        addRow("login", u"Kowalski is blocked; user pkowal84 not found"_s, u"Kowal"_s, u"is blocked; user|not found"_s);
        addRow(
            "quotes before a colon",
            u"Unrecognized token 'Wei': cannot read `nowak piotr`: no date\n at [Source: (String)`{`Zofia`:1,`zip`:90210`]"_s,
            u"Wei|nowak|piotr|Zofia|90210"_s, u"Unrecognized token|no date|zip"_s);
        addRow("end of a card", u"Listener method 'public void a.Pay.on(Order)' refused ****0004"_s, u"0004"_s,
               u"public void a.Pay.on(Order)"_s);
        addRow("toString", u"Cannot save Order(id=A-7, lastName=nowak, zip=90210, note=ring olga, total=9.50)"_s,
               u"nowak|90210|olga"_s, u"id=A-7|total=9.50"_s);
        addRow("quotes", u"Cannot deserialize value of type 'java.time.LocalDate' from String `nowak piotr`"_s,
               u"nowak|piotr"_s, u"Cannot deserialize value of type 'java.time.LocalDate' from String"_s);
        addRow("constraint", u"Detail: Key (last_name)=(nowak) already exists."_s, u"nowak"_s, u"already exists"_s);
        addRow(
            "shapes",
            u"Rejected piotr@@mail, 221B Baker Street, 12 rue de la Paix, 06 12 34 56 78, 4111-1111-1111-1111 from 192.0.2.1:443"_s,
            u"piotr|Baker|221B|Paix|34 56|1111|192.0"_s, u"Rejected"_s);
        addRow("secrets",
               u"401 for https://svc:hunter2@api.test/pay?token=abc123 with Bearer eyJhbGciOiJI.eyJzdWIi.c2ln"_s,
               u"hunter2|abc123|eyJ"_s, u"401 for"_s);
        addRow(
            "stack trace",
            u"java.lang.IllegalStateException: Timed out after 30000 ms on orders-2@10115\n\tat "
            u"com.shop.Pay.run(Pay.java:12)\n"
            "\tat a.B.c(B.java:1)\n\tat a.B.d(B.java:2)\n\tat a.B.deep(B.java:3)\nCaused by: com.shop.BlockedException: Graß is blocked"_s,
            u"Graß|deep"_s,
            u"java.lang.IllegalStateException: Timed out after 30000 ms on orders-2@10115|com.shop.Pay.run(Pay.java:12)|Caused by: com.shop.BlockedException: [name"_s);
    }
    void removesFromErrors() {
        QFETCH(QString, text);
        QFETCH(QString, gone);
        QFETCH(QString, kept);
        const Message customer =
            messageOf("{`name`:`Jürgen Graß`,`street`:`Im Winkel "
                      "77`,`zip`:`50667`,`c`:`5500000000000004`,`note`:`Leave it with my neighbour`}");
        check(ticketOf({.messages = {messageOf("{}", text.toUtf8())}, .background = {customer}}).text, gone, kept);
    }

    void readsAvroAndProtobuf() {
        const auto decoded = [](const models::serdes::SchemaPointer& schema, const QByteArray& bytes) {
            Message message = messageOf(bytes);
            message.decoders.value = std::make_shared<models::serdes::Decoder>(
                models::serdes::Choice(), std::make_shared<tests::OneSchema>(schema));
            return message;
        };
        const Message avro = decoded(
            models::serdes::parseAvro("{\"type\":\"record\",\"name\":\"O\",\"fields\":[{\"name\":\"orderId\",\"type\":"
                                      "\"string\"},{\"name\":\"surname\",\"type\":[\"null\",\"string\"]}]}")
                .value(),
            "\0\0\0\0\7\6A-7\2\12byron"_ba);
        const Message protobuf =
            decoded(models::serdes::parseProtobuf(
                        {{}, "syntax = \"proto3\"; message O { string order_id = 1; string last_name = 2; }"})
                        .value(),
                    "\0\0\0\0\7\0\12\3B-8\22\5nowak"_ba);
        check(ticketOf({.messages = {avro, protobuf, messageOf("\12\3C-9\22\5grass")}}).text, u"byron|nowak|grass"_s,
              u"A-7|B-8"_s);
    }

    void givesOneValueOnePlaceholderEverywhere() {
        Message message = messageOf("{`email`:`Ada@Mail.test`,`other`:`bob@mail.test`,`name`:`Ada Byron`}",
                                    "Nobody is called ADA BYRON");
        message.record.key = "ada@mail.test";
        message.record.headers.append(models::client::Header{"x-user", "ada@mail.test"});
        message.record.headers.append(models::client::Header{"kafka_dlt-original-offset", "\0\0\0\0\0\0\0\21"_ba});
        const Evidence evidence{.sentences = {u"ada@mail.test failed: Nobody is called ada byron"_s},
                                .table = {{{u"key"_s, u"Key"_s}, {u"value"_s, u"Value"_s}},
                                          {{{}, {{u"ada@mail.test"_s}, {u"{\"name\":\"Ada By…"_s}}}}},
                                .messages = {message}};
        QCOMPARE(
            ticketOf(evidence).text,
            u"[email 1] failed: Nobody is called [name 1]\n"
            "\n"
            "```\n"
            "Key        Value\n"
            "[email 1]  {\"name\":\"[name 2]\n"
            "```\n"
            "\n"
            "orders, partition 2, offset 10115, 2026-11-26 14:05:00.000 UTC\n"
            "\n"
            "```\n"
            "Key: [email 1]\n"
            "Headers:\n"
            "  kafka_dlt-exception-message: Nobody is called [name 1]\n"
            "  x-user: [email 1]\n"
            "  kafka_dlt-original-offset: 17\n"
            "Value: {\n"
            "  \"email\": \"[email 1]\",\n"
            "  \"other\": \"[email 2]\",\n"
            "  \"name\": \"[name 1]\"\n"
            "}\n"
            "```\n"
            "\n"
            "Copied from the cluster prod on 2026-11-26 14:05. Times are in UTC unless they name a zone. Placeholders such as [email 1] replace personal data.\n"_s);
    }

    void removesWhatWasSoughtOnlyIfItIsPersonal() {
        const Evidence evidence{.sentences = {u"Searched for nowak, 987654 and ORD-7."_s},
                                .background = {messageOf("{`phone`:`0221987654`}")},
                                .sought = {u"nowak"_s, u"987654"_s, u"ORD-7"_s}};
        check(ticketOf(evidence).text, u"nowak|987654"_s, u"ORD-7"_s);
    }

    void removesAPostalCodeThatACellQuotes() {
        const Evidence evidence{.sentences = {u"ada@mail.test: Failed in billing."_s},
                                .table = {{{u"offset"_s, u"Offset"_s}, {u"details"_s, u"Details"_s}},
                                          {{{}, {{u"27568"_s}, {u"No route to 27568, key hunter"_s}}}}},
                                .background = {messageOf("{`zip`:27568,`passphrase`:`hunter`}")}};
        check(ticketOf(evidence).text, u"hunter"_s, u"[email 1]: Failed|27568   No route to [address 1]"_s);
    }

    void followsTheUsersChoices() {
        const Evidence evidence{.sentences = {u"C-17 lives in Springfield."_s},
                                .messages = {messageOf("{`customerId`:`C-17`,`city`:`Springfield`}")}};
        const Ticket byDefault = ticketOf(evidence);
        check(byDefault.text, u"Springfield"_s, u"C-17 lives"_s);
        QCOMPARE(byDefault.fields.last().id, u"value.city"_s);
        QCOMPARE(byDefault.fields.last().state, Field::State::Removed);
        check(ticketOf(evidence, {{u"value.city"_s, Choice::Keep}, {u"value.customerId"_s, Choice::Remove}}).text,
              u"C-17"_s, u"lives in Springfield|\"Springfield\""_s);
    }

    void keepsMarkupAsText() {
        Message message = messageOf("{}");
        message.record.value = "{\"status\":\"```\"}";
        check(ticketOf({.sentences = {u"# a_b *c* <img> [d](e)"_s, u"1. _f_"_s}, .messages = {message}}).text, {},
              u"\\# a_b \\*c\\* \\<img> [d]\\(e)|1\\. \\_f\\_|"_s + u"``````\nKey"_s);
    }

    void namesTheZone() {
        models::zone::set(u"Europe/Berlin"_s);
        check(ticketOf({.messages = {messageOf("{}")}}).text, {}, u"2026-11-26 15:05:00.000 UTC+01:00"_s);
    }

    void fitsIntoATicket() {
        Evidence evidence{.table = {{{u"id"_s, u"ID"_s}}}};
        for (int i = 0; i < 10'000; ++i)
            evidence.table.rows.append(models::PlainRow{{}, {{u"ORD-%1"_s.arg(i)}}});
        evidence.messages.fill(messageOf("[" + QByteArray("1,").repeated(5'000) + "1]"), 20);
        for (int i = 0; i < 2'000; ++i)
            evidence.background.append(messageOf(
                "{`orderId`:`ORD-#`,`email`:`u#@mail.test`,`name`:`Ada #`}"_ba.replace('#', QByteArray::number(i)),
                "No stock for ORD-" + QByteArray::number(i)));
        const QString text = ticketOf(evidence).text;
        QVERIFY(text.size() <= Ticket::kLengthMax);
        check(text, {}, u"ORD-299\n|the first 300 of|of 20 messages"_s);
    }
};

SAMSA_TEST(TicketTest)
#include "ticket_test.moc"
