#include "app/demo/ownership.h"

#include "app/demo/requests.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <string_view>

namespace app::demo {
namespace {

constexpr const char* kOwnSetting = "min.insync.replicas"; ///< the demo sets it on each of its topics

/// Set on the topic itself, as the demo does.
bool hasOwnSetting(rd_kafka_t* client, const char* topic) {
    rd_kafka_ConfigResource_t* resource = rd_kafka_ConfigResource_new(RD_KAFKA_RESOURCE_TOPIC, topic);
    common::EventPtr event;
    succeedsInTime([&] {
        event = ask(client,
                    [&](rd_kafka_queue_t* queue) { rd_kafka_DescribeConfigs(client, &resource, 1, nullptr, queue); });
        return event ? RD_KAFKA_RESP_ERR_NO_ERROR : RD_KAFKA_RESP_ERR__TRANSPORT;
    });
    rd_kafka_ConfigResource_destroy(resource);
    if (!event)
        return false;
    std::size_t resources = 0, entries = 0;
    const auto** found =
        rd_kafka_DescribeConfigs_result_resources(rd_kafka_event_DescribeConfigs_result(event.get()), &resources);
    const auto** all = resources == 0 ? nullptr : rd_kafka_ConfigResource_configs(found[0], &entries);
    return std::any_of(all, all + entries, [](const rd_kafka_ConfigEntry_t* entry) {
        return std::string_view(rd_kafka_ConfigEntry_name(entry)) == kOwnSetting &&
               rd_kafka_ConfigEntry_source(entry) == RD_KAFKA_CONFIG_SOURCE_DYNAMIC_TOPIC_CONFIG;
    });
}

/// Every message of the shop has these headers, in this order.
bool isOfTheShop(const rd_kafka_message_t& message) {
    rd_kafka_headers_t* headers = nullptr;
    if (rd_kafka_message_headers(&message, &headers) != RD_KAFKA_RESP_ERR_NO_ERROR)
        return false;
    std::size_t index = 0;
    for (const std::string_view wanted : {"event-type", "source", "trace-id", "content-type"}) {
        const char* name = nullptr;
        const void* value = nullptr;
        std::size_t size = 0;
        if (rd_kafka_header_get_all(headers, index++, &name, &value, &size) != RD_KAFKA_RESP_ERR_NO_ERROR ||
            wanted != name)
            return false;
    }
    return true;
}

/// The oldest message that there is tells whose the topic is; one without messages says nothing against it.
bool holdsOthersMessages(rd_kafka_t* reader, const char* topic, int partitions) {
    for (int partition = 0; partition < partitions; ++partition) {
        std::int64_t first = 0, next = 0;
        if (!succeedsInTime(
                [&] { return rd_kafka_query_watermark_offsets(reader, topic, partition, &first, &next, kTimeoutMs); }))
            return true; // who cannot look does not write
        if (first >= next)
            continue;
        rd_kafka_topic_t* handle = rd_kafka_topic_new(reader, topic, nullptr);
        rd_kafka_consume_start(handle, partition, RD_KAFKA_OFFSET_BEGINNING); // Retention may have moved `first`.
        const common::MessagePtr message(rd_kafka_consume(handle, partition, kTimeoutMs));
        const bool own = message && message->err == RD_KAFKA_RESP_ERR_NO_ERROR && isOfTheShop(*message);
        rd_kafka_consume_stop(handle, partition);
        rd_kafka_topic_destroy(handle);
        return !own;
    }
    return false;
}

/// Has offsets of other topics, or members that are none of a demo's.
broker::Result<bool> isOthersGroup(rd_kafka_t* client, const char* group, std::span<const WantedTopic> topics) {
    common::EventPtr committed, described;
    const rd_kafka_topic_partition_list_t* list = nullptr;
    const rd_kafka_ConsumerGroupDescription_t** groups = nullptr;
    std::size_t count = 0;
    const auto look = [&] {
        rd_kafka_ListConsumerGroupOffsets_t* offsets = rd_kafka_ListConsumerGroupOffsets_new(group, nullptr);
        committed = ask(client, [&](rd_kafka_queue_t* queue) {
            rd_kafka_ListConsumerGroupOffsets(client, &offsets, 1, nullptr, queue);
        });
        rd_kafka_ListConsumerGroupOffsets_destroy(offsets);
        if (!committed)
            return RD_KAFKA_RESP_ERR__TRANSPORT;
        const auto** results = rd_kafka_ListConsumerGroupOffsets_result_groups(
            rd_kafka_event_ListConsumerGroupOffsets_result(committed.get()), &count);
        if (count == 0 || rd_kafka_group_result_error(results[0]) != nullptr)
            return RD_KAFKA_RESP_ERR__TRANSPORT;
        list = rd_kafka_group_result_partitions(results[0]);
        described = ask(client, [&](rd_kafka_queue_t* queue) {
            rd_kafka_DescribeConsumerGroups(client, &group, 1, nullptr, queue);
        });
        if (!described)
            return RD_KAFKA_RESP_ERR__TRANSPORT;
        groups = rd_kafka_DescribeConsumerGroups_result_groups(
            rd_kafka_event_DescribeConsumerGroups_result(described.get()), &count);
        const auto error = count == 0 ? RD_KAFKA_RESP_ERR__TRANSPORT
                                      : rd_kafka_error_code(rd_kafka_ConsumerGroupDescription_error(groups[0]));
        return error == RD_KAFKA_RESP_ERR_GROUP_ID_NOT_FOUND ? RD_KAFKA_RESP_ERR_NO_ERROR : error;
    };
    // A new cluster first has to create __consumer_offsets.
    if (!succeedsInTime(look, 4 * kTimeoutMs))
        return broker::fail(broker::ErrorCode::Unavailable,
                            fmt::format("cannot tell whether the group {} is in use, so nothing was written. Check "
                                        "that this login may describe it",
                                        group));
    for (int i = 0; list != nullptr && i < list->cnt; ++i)
        if (std::ranges::none_of(
                topics, [&](const WantedTopic& topic) { return std::string_view(topic.name) == list->elems[i].topic; }))
            return true;
    for (std::size_t i = 0; count > 0 && i < rd_kafka_ConsumerGroupDescription_member_count(groups[0]); ++i) {
        const char* const id =
            rd_kafka_MemberDescription_client_id(rd_kafka_ConsumerGroupDescription_member(groups[0], i));
        if (id == nullptr || !std::string_view(id).starts_with(fmt::format("{}-", group)))
            return true;
    }
    return false;
}

} // namespace

broker::Result<void> onlyOwnOnes(rd_kafka_t* client, std::initializer_list<const common::Properties*> common,
                                 std::span<const WantedTopic> topics, std::span<const char* const> groups) {
    const rd_kafka_metadata_t* metadata = nullptr;
    if (const auto error = rd_kafka_metadata(client, 1, nullptr, &metadata, kTimeoutMs);
        error != RD_KAFKA_RESP_ERR_NO_ERROR)
        return broker::fail(broker::ErrorCode::Unavailable,
                            fmt::format("cannot list the cluster's topics: {}", rd_kafka_err2str(error)));
    std::vector<std::string> others;
    common::Handle reader;
    for (const auto& wanted : topics) {
        const rd_kafka_metadata_topic_t* const first = metadata->topics;
        const auto* const end = first + metadata->topic_cnt;
        const auto* const topic = std::find_if(first, end, [&](const rd_kafka_metadata_topic_t& each) {
            return std::string_view(each.topic) == wanted.name;
        });
        if (topic == end || topic->err != RD_KAFKA_RESP_ERR_NO_ERROR)
            continue;
        if (!reader) {
            auto conf = common::makeConf(common);
            auto made = conf ? common::makeClient(RD_KAFKA_CONSUMER, std::move(*conf))
                             : broker::Result<common::Handle>(std::unexpected(conf.error()));
            if (!made) {
                rd_kafka_metadata_destroy(metadata);
                return std::unexpected(made.error());
            }
            reader = std::move(*made);
        }
        if (topic->partition_cnt != wanted.partitions || !hasOwnSetting(client, wanted.name) ||
            holdsOthersMessages(reader.get(), wanted.name, wanted.partitions))
            others.push_back(fmt::format("the topic {}", wanted.name));
    }
    rd_kafka_metadata_destroy(metadata);
    // librdkafka looks for the coordinator again in the client's own group, and ends the program where it has none.
    auto conf = common::makeConf(common);
    if (conf)
        rd_kafka_conf_set(conf->get(), "group.id", "samsa", nullptr, 0);
    const auto asker =
        TRY(conf ? common::makeClient(RD_KAFKA_CONSUMER, std::move(*conf)) : std::unexpected(conf.error()));
    for (const auto* group : groups)
        if (TRY(isOthersGroup(asker.get(), group, topics)))
            others.push_back(fmt::format("the group {}", group));
    if (others.empty())
        return {};
    return broker::fail(broker::ErrorCode::AlreadyExists,
                        fmt::format("this cluster already has {}, and the demo did not create {}: nothing was written. "
                                    "Use another cluster, for example: samsa cluster up shop && samsa demo shop",
                                    fmt::join(others, " and "), others.size() == 1 ? "it" : "them"));
}

} // namespace app::demo
