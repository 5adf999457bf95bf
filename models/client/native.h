#pragma once
// Inside models/client only: librdkafka's C objects behind RAII, its errors as ours, and where handles go to be destroyed.

#include "embedded-broker/platform/descriptor.h"
#include "models/base/error.h"
#include "models/client/client_config.h"
#include "models/client/routed_sockets.h"
#include "models/client/tls_limits.h"
#include "models/tokens/token_source.h"

#include <QMap>
#include <functional>
#include <librdkafka/rdkafka.h>
#include <memory>

namespace models::client::native {

template <auto Destroy>
struct Deleter {
    template <class T>
    void operator()(T* object) const {
        Destroy(object);
    }
};
using ConfPtr = std::unique_ptr<rd_kafka_conf_t, Deleter<rd_kafka_conf_destroy>>;
using OptionsPtr = std::unique_ptr<rd_kafka_AdminOptions_t, Deleter<rd_kafka_AdminOptions_destroy>>;
using ListPtr = std::unique_ptr<rd_kafka_topic_partition_list_t, Deleter<rd_kafka_topic_partition_list_destroy>>;
using QueuePtr = std::unique_ptr<rd_kafka_queue_t, Deleter<rd_kafka_queue_destroy>>;

/// Null stays an empty string. What a broker says may be any bytes: bad UTF-8 becomes replacement characters.
QString text(const char* utf8);
ErrorCode codeOf(rd_kafka_resp_err_t error);
Error makeError(const QString& what, rd_kafka_resp_err_t error, const char* why);
Error makeError(const QString& what, const rd_kafka_error_t* error);
/// Frees what was given.
Error takeError(const QString& what, rd_kafka_error_t* error);
/// Of rd_kafka_init_transactions; frees what was given. TimedOut where a later try may succeed: a coordinator that still loads is one, and the library says so
/// when its time is over, in the coordinator's words.
Error takeStartError(const QString& what, rd_kafka_error_t* error);
/// Without librdkafka's thread names and timings: "Connect to ipv4#127.0.0.1:1 failed: Connection refused".
QString tidy(const QString& message);

/// What a handle has of ours. librdkafka's pointer for callbacks leads here, and it outlives the handle.
struct HandleContext {
    std::shared_ptr<void> callbackData;          ///< The creator of the handle keeps what its own callbacks need here.
    std::shared_ptr<tokens::TokenSource> tokens; ///< it logs in with these; null = librdkafka needs none of us
    std::unique_ptr<RoutedSockets> sockets;      ///< null = librdkafka connects by itself
    TlsLimits tlsLimits;
    bool usesKerberos = false;
    platform::Flag cancelled; ///< ends a fetch of a token that nobody waits for any more
};
/// Of the pointer that a callback gets, or of a handle.
inline HandleContext& companionOf(void* opaque) {
    return *static_cast<HandleContext*>(opaque);
}
inline HandleContext& companionOf(const rd_kafka_t* handle) {
    return companionOf(rd_kafka_opaque(handle));
}

/// What a handle is made of.
struct Conf : ConfPtr {
    using ConfPtr::ConfPtr;
    std::unique_ptr<HandleContext> companion;
};
/// What every producer of ours has in common: a key goes where Java's producer sends it, messages are acknowledged by
/// all replicas in sync, and are compressed only as the user says: one form that all services take there is not.
QMap<QString, QString> producerSettings(const ClientConfig& config, bool idempotent);
/// How long a client waits before it connects again, as far as the user says nothing: a window shall see a broker come
/// back at once; the pause still grows for one that stays away, and is never shorter than the user's own.
QMap<QString, QString> reconnectSettings(const ClientConfig& config);
/// The same error, or the one that has ended the producer: all later ones say only that it is over.
/// A timeout also names a likely cause that librdkafka does not report to producers.
Error withFatalReason(rd_kafka_t* handle, Error error);
/// With the reason of a connection that did not come about on the handle's way to the cluster; librdkafka knows only
/// that it did not.
Error withRouteReason(rd_kafka_t* handle, Error error);
/// Of a report that a message did not arrive.
Error sendError(rd_kafka_t* handle, const rd_kafka_message_t& message);
/// A configuration of the user's properties, then `extra` over them. Errors name the property.
Result<Conf> makeConf(const ClientConfig& config, const QMap<QString, QString>& extra);
/// What librdkafka says of one property, without any other. Never loads a plugin.
enum class PropertyValidity { Good, BadValue, Unknown };
PropertyValidity judge(const QString& name, const QString& value);
/// Takes the configuration.
Result<rd_kafka_t*> makeHandle(rd_kafka_type_t type, Conf conf);

/// From here on waitForDestroyed waits for one more handle, which destroyElsewhere will be given.
void announceDeparture();
/// Destroys an announced handle on a thread of its own. `before` runs there first.
void destroyElsewhere(rd_kafka_t* handle, std::function<void()> before = {});

} // namespace models::client::native
