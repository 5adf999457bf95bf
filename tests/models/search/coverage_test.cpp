// What a search admits: aborted messages, deleted ones, and what it could not look into.
#include "embedded-broker/protocol/record_batch.h"
#include "models/messages/message_export.h"
#include "models/search/search_run.h"
#include "tests/support/test_registry.h"
#include "tests/support/wire_broker.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace models;
using namespace models::search;
using namespace Qt::StringLiterals;
using broker::asBytes;
using tests::WireBroker;
using wire::TransactionState;
namespace protocol = broker::protocol;

namespace {

constexpr std::int64_t kWrittenMs = 1'000'000'000'000; // September 2001

WireBroker::Batch storedAt(std::int64_t offset, protocol::RecordBatchBuilder& builder) {
    const auto slice = builder.build();
    return {offset, offset + 1, {slice.bytes().begin(), slice.bytes().end()}};
}

/// With a producer, the message is part of a transaction.
WireBroker::Batch messageAt(std::int64_t offset, std::string_view value, std::int64_t producer = -1) {
    protocol::RecordBatchBuilder builder(
        {.baseOffset = offset, .producerId = producer, .transactional = producer >= 0});
    builder.append(kWrittenMs, asBytes("k"), asBytes(value));
    return storedAt(offset, builder);
}

WireBroker::Batch markerAt(std::int64_t offset, std::int64_t producer, protocol::ControlRecordType type) {
    protocol::RecordBatchBuilder builder(
        {.baseOffset = offset, .producerId = producer, .producerEpoch = 0, .transactional = true, .control = true});
    builder.appendControl(kWrittenMs, type, protocol::endTransactionMarkerValue(0));
    return storedAt(offset, builder);
}

struct Searched : MatchSink {
    Searched(const WireBroker& broker, PatternKind kind, const QString& text, const SearchOptions& options = {},
             const serdes::Choice& choice = {}) {
        auto pattern = Pattern::make(kind, text).value();
        pattern.setDecoders({std::make_shared<serdes::Decoder>(), std::make_shared<serdes::Decoder>(choice),
                             std::make_shared<serdes::Unread>()});
        SearchRun run(wire::TopicScan::open({QString::fromStdString(broker.address()), {}, {}}).value(), pattern,
                      *this);
        QVERIFY(run.run(u"orders"_s, options) == SearchEnd::Finished);
        read = run.coverage();
        caveats = caveatsOf({read}, found.size());
    }
    void match(int /*worker*/, const wire::ScanBatch& batch, const wire::RawRecord& record) override {
        found.append({record.offset, batch.transaction}); // One partition has one worker at a time.
    }
    [[nodiscard]] QString said() const { return caveats.lines().join(u'\n'); }

    QList<std::pair<qint64, TransactionState>> found;
    Coverage read;
    Caveats caveats;
};

} // namespace

class CoverageTest : public QObject {
    Q_OBJECT
private slots:
    void transactionsAreKnownOnBothSidesOfAnOpenOne() {
        using protocol::ControlRecordType;
        using enum TransactionState;
        constexpr std::int64_t kStableEnd = 4;
        std::atomic<bool> wantsCommitted{false};
        WireBroker broker;
        broker.logs[0] = {messageAt(0, "pay", 7), markerAt(1, 7, ControlRecordType::Abort),
                          messageAt(2, "pay", 7), markerAt(3, 7, ControlRecordType::Commit),
                          messageAt(4, "pay", 8), messageAt(5, "pay", 7),
                          messageAt(6, "pay"),    markerAt(7, 7, ControlRecordType::Abort),
                          messageAt(8, "pay", 7), markerAt(9, 7, ControlRecordType::Commit)};
        broker.rawFetch = [&](const protocol::FetchRequest& request, auto&) {
            wantsCommitted = request.isolationLevel == 1;
            return false;
        };
        // Each answer has one batch, so no marker comes with its messages.
        broker.onFetch = [&](int, std::int64_t offset, WireBroker::FetchAnswer& answer) {
            const bool isHeldBack = wantsCommitted && offset >= kStableEnd;
            const std::size_t size = isHeldBack ? 0 : broker.logs[0][static_cast<std::size_t>(offset)].bytes.size();
            answer.records = protocol::Records(answer.records.slice().sub(0, size));
            answer.lastStableOffset = kStableEnd;
            if (wantsCommitted && offset <= 1)
                answer.abortedTransactions = {{{7, 0, {}}}};
        };
        broker.start();
        const Searched all(broker, PatternKind::Text, u"pay"_s);
        QVERIFY(all.found ==
                decltype(all.found)({{0, Aborted}, {2, Settled}, {4, Open}, {5, Aborted}, {6, Settled}, {8, Settled}}));
        QVERIFY(all.read.aborted == 2 && all.read.open == 1 && all.caveats.isComplete());
        QVERIFY(all.said().contains(u"from aborted transactions") && all.said().contains(u"from open transactions"));

        SearchOptions later;
        later.fromOffset = 5;
        QVERIFY(Searched(broker, PatternKind::Text, u"pay"_s, later).found == all.found.mid(3));

        // The marker of the last exported message comes after it.
        client::Record exported;
        exported.partition = 0;
        exported.offset = 5;
        exported.producerId = 7;
        const auto known =
            messages::readTransactions({QString::fromStdString(broker.address()), {}, {}}, u"orders"_s, {exported});
        QVERIFY(known && known->value({0, 5}) == Aborted);
    }

    void retentionIsNotedWhereItCouldExplainTheResult() {
        WireBroker broker;
        broker.logs[0] = {messageAt(5, "pay")};
        broker.logStart = 5;
        broker.start();
        QCOMPARE(Searched(broker, PatternKind::Text, u"pay"_s).said(), QString());
        const Searched nothing(broker, PatternKind::Text, u"refund"_s);
        QVERIFY2(nothing.said().contains(u" of orders is from 2001-09-"), qPrintable(nothing.said()));
        QVERIFY(nothing.caveats.isComplete());
        SearchOptions earlier;
        earlier.times.untilMs = kWrittenMs + 1;
        QCOMPARE(Searched(broker, PatternKind::Text, u"pay"_s, earlier).said(), nothing.said());
        QCOMPARE(caveatsOf(QList<Coverage>(8, nothing.read), 0).notes.size(), 2); // Three topics are only counted.
    }

    void aNameThatNoMessageHasIsNoted() {
        WireBroker broker;
        protocol::RecordBatchBuilder builder({.baseOffset = 0});
        const std::array headers{protocol::HeaderView{"correlationId", asBytes("R-1")}};
        builder.append(kWrittenMs, asBytes("k"), asBytes(R"({"customer":{"firstName":"Ada"}})"), headers);
        broker.logs[0] = {storedAt(0, builder), messageAt(1, "{}")};
        broker.start();
        const auto said = [&broker](const QString& condition) {
            const Searched searched(broker, PatternKind::Condition, condition);
            return searched.caveats.isComplete() ? searched.said() : u"incomplete"_s;
        };
        QVERIFY(said(u"headers.correlationid == 'R-1'"_s).endsWith(u"Did you mean headers.correlationId?"));
        QVERIFY(said(u"value.customer.first_name == 'x'"_s).endsWith(u"Did you mean value.customer.firstName?"));
        QVERIFY(said(u"value.total > 5"_s).startsWith(u"No message has value.total, among the 2 "));
        QCOMPARE(said(u"headers.correlationId == 'R-2' && value.customer.firstName == 'Bo'"_s), QString());
        QCOMPARE(said(u"value.error == null"_s), QString());
    }

    void undecodedTextIsFoundOrAdmitted() {
        WireBroker broker;
        broker.logs[0] = {messageAt(0, "{\"city\":\"\xcc\xee\xf1\xea\xe2\xe0\"}"), // Moscow in Windows-1251
                          messageAt(1, "{\"city\":\"Z\xfcrich\"}"),
                          messageAt(2, std::string_view("\0\0\0\0\7\6A-1\xc4\x13\2", 12))};
        broker.start();
        const Searched moscow(broker, PatternKind::Text, u"Москва"_s);
        QVERIFY(moscow.found.size() == 1 && moscow.caveats.isComplete());
        QCOMPARE(Searched(broker, PatternKind::Text, u"Αθήνα"_s).read.unchecked.count, 1);
        QCOMPARE(Searched(broker, PatternKind::Regex, u"Моск.а"_s).read.unchecked.count, 1);
        QVERIFY(Searched(broker, PatternKind::Condition, u"value contains 'Москва'"_s).said().contains(u"not UTF-8"));
        const Searched nothing(broker, PatternKind::Text, u"SHIPPED"_s);
        QVERIFY2(nothing.said().contains(u"only the stored bytes were searched (This needs schema 7"),
                 qPrintable(nothing.said()));
        // Looking for a name does not count a message that the condition never had to decode.
        QVERIFY(Searched(broker, PatternKind::Condition, u"offset == 1 && value.n == 1"_s).caveats.isComplete());
    }

    void theTypeInAnAnyIsFoundBesideTheSchemaOrNamed() {
        const QTemporaryDir folder;
        const auto write = [&folder](const QString& name, const QByteArray& text) {
            QFile file(folder.filePath(name));
            QVERIFY(file.open(QIODevice::WriteOnly) && file.write("syntax = \"proto3\"; package shop;\n" + text) > 0);
        };
        write(u"envelope.proto"_s,
              "import \"google/protobuf/any.proto\";\nmessage Envelope { google.protobuf.Any payload = 1; }");
        WireBroker broker;
        broker.logs[0] = {messageAt(0, "\n\x15\n\x0c"
                                       "x/shop.Login\x12\x05\n\x03"
                                       "Ada")};
        broker.start();
        const auto search = [&](const QString& condition) {
            return std::make_unique<Searched>(broker, PatternKind::Condition, condition, SearchOptions(),
                                              serdes::Choice{.schemaFile = folder.filePath(u"envelope.proto"_s)});
        };
        const QString byName = u"value.payload.value.user == 'Ada'"_s;
        QVERIFY2(search(byName)->caveats.gaps.value(0).contains(u"lacks shop.Login"),
                 qPrintable(search(byName)->said()));
        QVERIFY(search(u"value.payload['@type'] == 'other'"_s)->caveats.isComplete());

        write(u"broken.proto"_s, "message {");
        write(u"login.proto"_s, "message Login { string user = 1; }");
        QCOMPARE(search(byName)->found.size(), 1);
        QVERIFY(search(u"value.payload.user == 'Ada'"_s)->said().endsWith(u"Did you mean value.payload.value.user?"));
    }

    void onlyWhatIsMissingMakesAResultPartial() {
        const auto isComplete = [](const Coverage& read) {
            const Caveats caveats = caveatsOf({read}, 1);
            return caveats.isComplete() && caveats.notes.size() == 1;
        };
        const Reasons one{1, {{u"why"_s, 1}}};
        for (const Coverage& partial :
             {Coverage{.problems = {{}}}, Coverage{.heldBack = {0}}, Coverage{.remoteOffsets = 1},
              Coverage{.unchecked = one}, Coverage{.undecoded = one}, Coverage{.withheld = one}})
            QCOMPARE(caveatsOf({partial}, 1).gaps.size(), 1);
        QVERIFY(isComplete({.remoteOffsets = 1, .isLocalByChoice = true}));
        QVERIFY(isComplete({.opaque = 1}));
        QVERIFY(isComplete({.knowsTransactions = false}));
        QVERIFY(isComplete({.halfDeletedKeys = 1}));
    }
};

SAMSA_TEST(CoverageTest)
#include "coverage_test.moc"
