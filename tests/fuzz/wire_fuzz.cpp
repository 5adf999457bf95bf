// What reaches a broker, a supervisor or our client through a socket.
#include "embedded-broker/cluster/wire.h"
#include "embedded-broker/control/channel.h"
#include "embedded-broker/inspect/batch_sample.h"
#include "embedded-broker/inspect/frame_text.h"
#include "embedded-broker/inspect/segment_reader.h"
#include "embedded-broker/protocol/api_table.h"
#include "embedded-broker/protocol/unpacker.h"
#include "embedded-broker/security/link_proof.h"
#include "embedded-broker/security/sasl_server.h"
#include "embedded-broker/storage/batch_check.h"
#include "embedded-broker/storage/log_config.h"
#include "tests/embedded-broker/protocol/any_message.h"
#include "tests/fuzz/fuzzer.h"

#include <nlohmann/json.hpp>
#include <sys/socket.h>
#include <unistd.h>

namespace tests::fuzz {
namespace {

using namespace broker;
using namespace broker::protocol;
using namespace std::string_literals;

constexpr std::size_t kUnpackedBytesMax = 1 << 20;
constexpr WallMs kNow = 1'700'000'000'000;
constexpr std::array kCodecs{Codec::Gzip, Codec::Snappy, Codec::Lz4, Codec::Zstd};

const std::vector<std::unique_ptr<AnyMessage>>& messageTypes() {
    static const auto all = allMessages();
    return all;
}

std::string randomMessage(const AnyMessage& type, std::int16_t version, Writer writer = {}) {
    const auto message = type.fresh();
    message->fill(*makeSeededRandom(static_cast<std::uint64_t>(version)), false);
    message->encode(writer, version);
    return std::string(writer.finishAsSlice().text());
}

/// Every generated decoder: requests, responses and stored records. Two bytes choose the type, and one the version.
bool parseMessage(std::string_view input) {
    const auto high = takeChoice(input, 256);
    const auto& type = *messageTypes()[(high * 256 + takeChoice(input, 256)) % messageTypes().size()];
    const auto version = static_cast<std::int16_t>(takeChoice(input, 32));
    const auto message = type.fresh();
    Reader reader(Slice::copy(input));
    if (message->decode(reader, version))
        return false;
    (void)message->print(version);
    Writer writer;
    message->encode(writer, version);
    const Slice written = writer.finishAsSlice();
    Reader again(written);
    require(!message->decode(again, version) && again.left() == 0, "what we write can be read");
    message->encode(writer, version);
    require(writer.finishAsSlice() == written, "what is read again is written the same");
    return true;
}

Seeds messageSeeds() {
    Seeds seeds;
    for (std::size_t i = 0; i < messageTypes().size(); ++i) {
        const auto& type = *messageTypes()[i];
        for (const auto version : {type.minVersion(), type.maxVersion()})
            seeds.push_back(
                withChoice(i / 256, withChoice(i % 256, withChoice(version, randomMessage(type, version)))));
    }
    return seeds;
}

void showFrame(Bytes frame, const Result<FrameField>& fields, const RequestHead& head, bool isResponse) {
    const auto captured = inspect::capturedFrameFrom(inspect::toJson(inspect::captureFrame(frame, fields, true)));
    const inspect::DecodedFrame decoded(captured, head.apiKey, head.apiVersion, isResponse);
    (void)decoded.summary();
    (void)decoded.error();
    (void)control::toText(decoded.toJson());
}

/// A request and its response, as the lab captures and shows them.
bool parseFrames(std::string_view input) {
    const Slice request = Slice::copy(takeField(input));
    const Slice response = Slice::copy(input);
    Reader reader(request);
    const auto head = decodeRequestHead(reader);
    const auto requestFields = walkRequest(request.bytes());
    if (!head)
        return false;
    const auto responseFields = inspect::walkAnswer(response.bytes(), head->apiKey, head->apiVersion);
    showFrame(request.bytes(), requestFields, *head, false);
    showFrame(response.bytes(), responseFields, *head, true);
    return requestFields && responseFields;
}

Seeds frameSeeds() {
    Seeds seeds;
    std::map<std::string, const AnyMessage*> types;
    for (const auto& type : messageTypes())
        types.emplace(type->name(), type.get());
    for (const auto& api : apiTable()) {
        for (const auto version : {api.minVersion, api.maxVersion}) {
            Writer request;
            Writer response;
            encodeRequestHead(request, api.key, version, 7, "client");
            encodeResponseHead(response, api.key, version, 7);
            const std::string name(api.name);
            seeds.push_back(joinFields({randomMessage(*types.at(name + "Request"), version, std::move(request)),
                                        randomMessage(*types.at(name + "Response"), version, std::move(response))}));
        }
    }
    return seeds;
}

/// Record batches as a producer sends them.
bool parseBatches(std::string_view input) {
    bool accepted = false;
    BatchWalker walker(asBytes(input));
    while (const auto batch = walker.next()) {
        const auto show = [&batch](const RecordView& record) {
            (void)record.headers();
            (void)endTransactionMarkerEpoch(record.value);
            (void)inspect::describeRecord(record, *batch, "orders", true);
            return true;
        };
        (void)batch->lastSequence();
        accepted = forEachRecord(*batch, show, kUnpackedBytesMax).has_value();
        inspect::Observation observation{.partitionCount = 3};
        inspect::sampleBatch(*batch, observation);

        storage::BatchCheck check(Slice::copy(batch->bytes()), storage::RecordRules::of({}, kNow));
        for (int step = 0; step < 100 && !check.done(); ++step)
            check.run(4096);
        if (!check.done() || check.verdict().failure)
            continue;
        const Slice& renumbered = check.verdict().renumbered;
        const auto stored = renumbered.empty() ? *batch : RecordBatchView::parse(renumbered.bytes()).value();
        require(forEachRecord(stored, show).has_value(), "the records of a batch that a broker stores can be read");
    }
    return accepted;
}

Seeds batchSeeds() {
    Seeds seeds{std::string(endTransactionBatch(5, 0, true, 1, kNow).text())};
    for (const auto codec : {Codec::None, Codec::Gzip, Codec::Snappy, Codec::Lz4, Codec::Zstd}) {
        RecordBatchBuilder builder({.codec = codec, .producerId = 5, .producerEpoch = 0, .baseSequence = 0});
        const std::array headers{HeaderView{"trace", asBytes("7")}, HeaderView{"empty", std::nullopt}};
        builder.append(kNow, asBytes("key"), asBytes("value"), headers);
        builder.append(kNow + 1, std::nullopt, std::nullopt);
        seeds.emplace_back(builder.build().text());
    }
    return seeds;
}

/// The framing around the compression libraries, which is read at once or in pieces.
bool parseCompressed(std::string_view input) {
    const auto codec = kCodecs.at(takeChoice(input, kCodecs.size()));
    std::vector<std::byte> whole;
    const bool accepted = decompress(codec, asBytes(input), kUnpackedBytesMax, whole).has_value();
    const auto unpacker = Unpacker::open(codec, asBytes(input));
    std::string pieces;
    while (unpacker && pieces.size() <= kUnpackedBytesMax) {
        std::array<std::byte, 1000> piece{};
        const auto count = (*unpacker)->read(piece);
        if (!count)
            return false;
        if (*count == 0) {
            require(accepted && asText(whole) == pieces, "what is unpacked in pieces is unpacked the same at once");
            return true;
        }
        pieces += asText(std::span(piece).first(*count));
    }
    return false;
}

Seeds compressedSeeds() {
    Seeds seeds;
    for (std::size_t i = 0; i < kCodecs.size(); ++i) {
        std::vector<std::byte> packed;
        compress(kCodecs.at(i), asBytes("an order, an order, an order, and a payment"), packed);
        seeds.push_back(withChoice(i, asText(packed)));
    }
    return seeds;
}

constexpr auto kScram = security::ScramMechanism::Sha256;
constexpr std::string_view kLinkSecret = "a secret of at least thirty-two bytes";

security::ScramServer scramServer() {
    static const auto credential = [] {
        const auto salted = security::pbkdf2(hashOf(kScram), "secret", asBytes("salt"), 4096);
        return security::scramCredential(kScram, asBytes("salt"), salted, 4096);
    }();
    security::ScramServer server(
        kScram, [](const std::string&) { return credential; },
        [](const std::string&) { return security::TokenLogin{"alice", credential}; });
    server.useNonce("server");
    return server;
}

security::ScramClient scramClient() {
    security::ScramClient client(kScram, "alice", "secret");
    client.useNonce("client");
    return client;
}

/// The two messages that one side of a login receives. The first byte chooses the side and the mechanism.
bool parseLogin(std::string_view input) {
    const auto side = takeChoice(input, 5);
    const std::string first = takeField(input);
    if (side == 0) {
        auto server = scramServer();
        return server.step(first) && server.step(input);
    }
    if (side == 1) {
        auto client = scramClient();
        (void)client.first();
        return client.final(first) && client.finish(input);
    }
    if (side == 2) {
        const security::SaslUsers users{.password = [](const std::string&) { return "secret"s; }, .scram = {}};
        return security::makeSaslServer("PLAIN", users)->step(first).has_value();
    }
    if (side == 3) {
        security::LinkServer server(asBytes(kLinkSecret), 1);
        const bool accepted = server.step(first).has_value();
        require(!server.step(input) || !server.done(), "nobody proves a link without the secret");
        return accepted;
    }
    security::LinkClient client(asBytes(kLinkSecret), 1);
    (void)client.first();
    return !client.second(first); // An answer to another nonce must be refused.
}

Seeds loginSeeds() {
    auto server = scramServer();
    auto client = scramClient();
    const auto clientFirst = client.first();
    const auto serverFirst = server.step(clientFirst).value();
    const auto clientFinal = client.final(serverFirst).value();
    const auto linkFirst = security::LinkClient(asBytes(kLinkSecret), 1).first();
    return {withChoice(0, joinFields({clientFirst, clientFinal})),
            withChoice(1, joinFields({serverFirst, server.step(clientFinal).value()})),
            withChoice(2, "alice\0alice\0secret"s), withChoice(3, joinFields({linkFirst, std::string(32, 'p')})),
            withChoice(4, security::LinkServer(asBytes(kLinkSecret), 1).step(linkFirst).value())};
}

/// The lines on a supervisor's socket and on the lab's channel.
bool parseControl(std::string_view input) {
    bool accepted = any(cluster::decodeRequest(input), cluster::decodeMessage(input));
    std::array<int, 2> ends{};
    require(::socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, ends.data()) == 0, "a pair of sockets can be made");
    {
        control::Channel channel(ends[0], [&](const std::string& kind, const control::Json& body, const auto& reply) {
            if (kind == "observation")
                (void)inspect::observationFrom(body);
            else if (kind == "client")
                (void)inspect::clientInfoFrom(body);
            else if (kind == "frame")
                (void)inspect::capturedFrameFrom(body).isBlank(0);
            accepted = true;
            reply(body);
        });
        channel.ask("status", {}, [&](const Result<control::Json>& answer) { accepted |= answer.has_value(); });
        (void)!::write(ends[1], input.data(), input.size());
        channel.receive();
    }
    ::close(ends[1]);
    return accepted;
}

Seeds controlSeeds() {
    const auto line = [](std::string_view kind, const control::Json& body) {
        return control::toText({{"kind", kind}, {"question", 1}, {"body", body}}) + '\n';
    };
    cluster::ClusterStatus status;
    status.nodes.emplace_back();
    return {cluster::encodeRequest({.id = 1, .request = {}}),
            cluster::encodeReply({1, status}),
            cluster::encodeReply({2, fail(ErrorCode::NotFound, "no such broker")}),
            cluster::encodeEvent({}),
            line("observation", inspect::toJson(inspect::Observation{.records = {1}, .keys = {{2, 3}}})),
            line("client", inspect::toJson(inspect::ClientInfo{})),
            line("frame", inspect::toJson(inspect::oversizedFrame(9))),
            "{\"answer\":1,\"body\":{}}\n{\"answer\":2,\"error\":\"late\",\"code\":1}\n"};
}

} // namespace

std::vector<Entry> entries() {
    return {{"messages", parseMessage, messageSeeds}, {"frames", parseFrames, frameSeeds},
            {"batches", parseBatches, batchSeeds},    {"compression", parseCompressed, compressedSeeds},
            {"logins", parseLogin, loginSeeds},       {"control", parseControl, controlSeeds}};
}

} // namespace tests::fuzz
