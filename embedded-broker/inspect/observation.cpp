#include "embedded-broker/inspect/observation.h"

#include <nlohmann/json.hpp>

namespace broker::inspect {

namespace {

// Each of these passes a value's members to `visit`, in their order on the wire.
constexpr auto kClientMembers = [](auto& c, const auto& visit) {
    visit(c.name, c.software, c.version, c.pid, c.program, c.host, c.sinceMs);
};
constexpr auto kObservationMembers = [](auto& o, const auto& visit) {
    visit(o.kind, o.atMs, o.connection, o.correlationId, o.partition.topic, o.partition.partition, o.topicId, o.from,
          o.next, o.name, o.acknowledged, o.byBroker, o.mayBeAborted, o.byMember, o.inTransaction, o.acks, o.producerId,
          o.leaderEpoch, o.partitionCount, o.openedMs, o.receivedMs, o.records, o.keys, o.aborts, o.api,
          o.producerEpoch);
};
constexpr auto kQuestionMembers = [](auto& q, const auto& visit) {
    visit(q.kind, q.partition.topic, q.partition.partition, q.from, q.to);
};
constexpr auto kAnswerMembers = [](auto& a, const auto& visit) {
    visit(a.logStart, a.logEnd, a.countedTo, a.count, a.first, a.fromEpoch, a.toEpoch);
};

template <class Value, class Members>
nlohmann::json packMembers(const Value& value, const Members& members) {
    nlohmann::json::array_t array;
    members(value, [&array](const auto&... each) {
        array.reserve(sizeof...(each));
        (array.push_back(nlohmann::json(each)), ...);
    });
    return array;
}

template <class Value, class Members>
Value unpackMembers(const nlohmann::json& json, const Members& members) {
    Value value;
    members(value, [&json](auto&... each) {
        std::size_t index = 0;
        (json.at(index++).get_to(each), ...);
    });
    return value;
}

} // namespace

nlohmann::json toJson(const ClientInfo& client) {
    return packMembers(client, kClientMembers);
}

nlohmann::json toJson(const Observation& observation) {
    return packMembers(observation, kObservationMembers);
}

nlohmann::json toJson(const LogQuestion& question) {
    return packMembers(question, kQuestionMembers);
}

nlohmann::json toJson(const LogAnswer& answer) {
    return packMembers(answer, kAnswerMembers);
}

ClientInfo clientInfoFrom(const nlohmann::json& json) {
    return unpackMembers<ClientInfo>(json, kClientMembers);
}

Observation observationFrom(const nlohmann::json& json) {
    return unpackMembers<Observation>(json, kObservationMembers);
}

LogQuestion logQuestionFrom(const nlohmann::json& json) {
    return unpackMembers<LogQuestion>(json, kQuestionMembers);
}

LogAnswer logAnswerFrom(const nlohmann::json& json) {
    return unpackMembers<LogAnswer>(json, kAnswerMembers);
}

} // namespace broker::inspect
