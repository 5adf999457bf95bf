#include "app/common/rdkafka.h"

#include "embedded-broker/base/host_paths.h"

#include <fmt/format.h>

namespace app::common {

using broker::ErrorCode;
using broker::fail;

namespace {

std::function<void(rd_kafka_conf_t*)>& preparation() {
    static std::function<void(rd_kafka_conf_t*)> prepare;
    return prepare;
}

} // namespace

void prepareEach(std::function<void(rd_kafka_conf_t*)> prepare) {
    preparation() = std::move(prepare);
}

broker::Result<Conf> makeConf(std::initializer_list<const Properties*> lists) {
    Conf conf(rd_kafka_conf_new());
    char why[512] = "";
    for (const Properties* list : lists)
        for (const auto& [key, value] : *list)
            if (rd_kafka_conf_set(conf.get(), key.c_str(), value.c_str(), why, sizeof why) != RD_KAFKA_CONF_OK)
                return fail(ErrorCode::InvalidArgument,
                            fmt::format("the client property {} was rejected: {}", key, why));
    const auto isSet = [&conf](const char* name) {
        std::size_t size = 0;
        return rd_kafka_conf_get(conf.get(), name, nullptr, &size) == RD_KAFKA_CONF_OK && size > 1;
    };
    if (const auto file = broker::host::authorityFileForOpenSsl();
        !file.empty() && !isSet("ssl.ca.location") && !isSet("ssl.ca.pem"))
        rd_kafka_conf_set(conf.get(), "ssl.ca.location", file.c_str(), why, sizeof why);
    broker::host::useSaslModules();
    if (preparation())
        preparation()(conf.get());
    return conf;
}

broker::Result<Handle> makeClient(rd_kafka_type_t type, Conf conf) {
    char why[512] = "";
    Handle handle(rd_kafka_new(type, conf.get(), why, sizeof why));
    if (!handle)
        return fail(ErrorCode::InvalidArgument, fmt::format("cannot create a client: {}", why));
    [[maybe_unused]] auto* taken = conf.release();
    return handle;
}

} // namespace app::common
