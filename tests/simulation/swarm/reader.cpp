// A consumer without a group. Now and then it reads from a follower, or from the start again.

#include "tests/simulation/swarm/client.h"

namespace tests::swarm {

namespace {

class Reader final : public Client {
public:
    using Client::Client;

private:
    Async<> main() override {
        std::map<Place, Offset> positions;
        while (!stage.finishing) {
            co_await think();
            const Route to = co_await route(spec().word("topic"), anyPartition());
            Offset& position = positions[to.place];
            if (between(0, 9) == 0)
                position = 0;
            Read read{to.place, to.node, spec().number("committed") != 0, position};
            if (const auto& replicas = topics[to.place.topic].partitions[to.place.partition].replicas;
                between(0, 4) == 0)
                read.node = replicas.at(between(0, static_cast<int>(replicas.size()) - 1));
            read.begin = stage.now();
            const auto fetched = co_await fetch(read, position);
            if (fetched) {
                position = read.next;
                stage.history.reads.push_back(std::move(read));
            } else if (fetched.error() == KafkaError::OffsetOutOfRange) {
                const auto earliest = co_await listOffset(to, kEarliest);
                position = earliest.value_or(position);
            } else {
                forgetRoutes();
            }
        }
        co_return true;
    }
};

} // namespace

std::unique_ptr<Client> makeReader(Stage& stage, const Line& spec, int number) {
    return std::make_unique<Reader>(stage, spec, number);
}

} // namespace tests::swarm
