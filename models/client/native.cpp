#include "models/client/native.h"

#include "embedded-broker/base/host_paths.h"
#include "embedded-broker/platform/desktop.h"
#include "models/base/reason.h"
#include "models/base/task.h"
#include "models/client/cluster_handle.h"
#include "models/client/partitioner.h"
#include "models/client/platform_settings.h"
#include "models/client/registry_settings.h"
#include "models/client/route_settings.h"
#include "models/client/token_settings.h"

#include <QRegularExpression>
#include <condition_variable>
#include <mutex>
#include <vector>

namespace models::client {
namespace native {
namespace {

/// Handles on their way out. Process-wide because the threads that destroy them outlive whoever closed them.
struct ClosingHandles {
    std::mutex mutex; ///< guards count
    std::condition_variable changed;
    int count = 0;
};
ClosingHandles& departures() {
    static auto* all = new ClosingHandles; // never destroyed: a thread may still use it while the program exits
    return *all;
}

constexpr std::chrono::seconds kTokenTimeout{10};

/// On librdkafka's background thread: a token is wanted, at first and when the one before has used most of its life.
void giveToken(rd_kafka_t* handle, const char*, void* opaque) {
    const auto& companion = companionOf(opaque);
    const auto token = companion.tokens->token(tokens::patient(kTokenTimeout, companion.cancelled.get()));
    if (!token) {
        rd_kafka_oauthbearer_set_token_failure(handle, token.error().toString().toUtf8().constData());
        return;
    }
    std::vector<QByteArray> extensions;
    for (auto it = token->extensions.begin(); it != token->extensions.end(); ++it) {
        extensions.push_back(it.key().toUtf8());
        extensions.push_back(it.value().toUtf8());
    }
    std::vector<const char*> pairs;
    for (const auto& one : extensions)
        pairs.push_back(one.constData());
    char reason[512] = "";
    if (rd_kafka_oauthbearer_set_token(handle, token->text.constData(), token->until.toMSecsSinceEpoch(), token->principal.toUtf8().constData(), pairs.data(), pairs.size(), reason, sizeof reason)
        != RD_KAFKA_RESP_ERR_NO_ERROR)
        rd_kafka_oauthbearer_set_token_failure(handle, reason);
}

/// Before 2.11, librdkafka takes a broker without version 0 of JoinGroup for one without Kerberos.
QString withKerberosAdvice(const QString& why) {
    if (rd_kafka_version() >= 0x020b0000)
        return why;
    return Reason::tr("%1 (librdkafka %2 cannot log in with Kerberos to Kafka 4.0.0 or Confluent Platform 8.0.0; if "
                      "the brokers run these, upgrade them, or build Samsa with librdkafka 2.11 or later)")
        .arg(why, text(rd_kafka_version_str()));
}

} // namespace

QString text(const char* utf8) { return utf8 == nullptr ? QString() : QString::fromUtf8(utf8); }

ErrorCode codeOf(rd_kafka_resp_err_t error) {
    constexpr int kBrokerRemoved = -137; // Since 2.10, librdkafka drops a broker that the metadata no longer lists.
    if (static_cast<int>(error) == kBrokerRemoved)
        return ErrorCode::Unreachable;
    switch (error) {
    case RD_KAFKA_RESP_ERR__TRANSPORT:
    case RD_KAFKA_RESP_ERR__RESOLVE:
    case RD_KAFKA_RESP_ERR__ALL_BROKERS_DOWN:
    case RD_KAFKA_RESP_ERR__NODE_UPDATE:
    case RD_KAFKA_RESP_ERR_BROKER_NOT_AVAILABLE:
    case RD_KAFKA_RESP_ERR_LEADER_NOT_AVAILABLE:
    case RD_KAFKA_RESP_ERR_COORDINATOR_NOT_AVAILABLE:
    case RD_KAFKA_RESP_ERR_NETWORK_EXCEPTION: return ErrorCode::Unreachable;
    case RD_KAFKA_RESP_ERR__TIMED_OUT:
    case RD_KAFKA_RESP_ERR__TIMED_OUT_QUEUE:
    case RD_KAFKA_RESP_ERR__MSG_TIMED_OUT:
    case RD_KAFKA_RESP_ERR_REQUEST_TIMED_OUT: return ErrorCode::TimedOut;
    case RD_KAFKA_RESP_ERR__AUTHENTICATION:
    case RD_KAFKA_RESP_ERR_SASL_AUTHENTICATION_FAILED:
    case RD_KAFKA_RESP_ERR_UNSUPPORTED_SASL_MECHANISM:
    case RD_KAFKA_RESP_ERR_ILLEGAL_SASL_STATE: return ErrorCode::AuthenticationFailed;
    case RD_KAFKA_RESP_ERR__SSL: return ErrorCode::TlsFailed;
    case RD_KAFKA_RESP_ERR_TOPIC_AUTHORIZATION_FAILED:
    case RD_KAFKA_RESP_ERR_GROUP_AUTHORIZATION_FAILED:
    case RD_KAFKA_RESP_ERR_CLUSTER_AUTHORIZATION_FAILED:
    case RD_KAFKA_RESP_ERR_TRANSACTIONAL_ID_AUTHORIZATION_FAILED:
    case RD_KAFKA_RESP_ERR_DELEGATION_TOKEN_AUTHORIZATION_FAILED: return ErrorCode::NotAuthorized;
    case RD_KAFKA_RESP_ERR__UNKNOWN_TOPIC:
    case RD_KAFKA_RESP_ERR__UNKNOWN_PARTITION:
    case RD_KAFKA_RESP_ERR__UNKNOWN_GROUP:
    case RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART:
    case RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_ID:
    case RD_KAFKA_RESP_ERR_GROUP_ID_NOT_FOUND: return ErrorCode::NotFound;
    case RD_KAFKA_RESP_ERR_TOPIC_ALREADY_EXISTS: return ErrorCode::AlreadyExists;
    case RD_KAFKA_RESP_ERR__INVALID_ARG:
    case RD_KAFKA_RESP_ERR_INVALID_REQUEST:
    case RD_KAFKA_RESP_ERR_INVALID_CONFIG:
    case RD_KAFKA_RESP_ERR_INVALID_RECORD:
    case RD_KAFKA_RESP_ERR_INVALID_PARTITIONS:
    case RD_KAFKA_RESP_ERR_INVALID_REPLICATION_FACTOR:
    case RD_KAFKA_RESP_ERR_INVALID_REPLICA_ASSIGNMENT:
    case RD_KAFKA_RESP_ERR_TOPIC_EXCEPTION:
    case RD_KAFKA_RESP_ERR_MSG_SIZE_TOO_LARGE:
    case RD_KAFKA_RESP_ERR_OFFSET_OUT_OF_RANGE: return ErrorCode::Invalid;
    case RD_KAFKA_RESP_ERR_POLICY_VIOLATION:
    case RD_KAFKA_RESP_ERR_NON_EMPTY_GROUP:
    case RD_KAFKA_RESP_ERR_NOT_CONTROLLER:
    case RD_KAFKA_RESP_ERR_NOT_ENOUGH_REPLICAS:
    case RD_KAFKA_RESP_ERR_NOT_ENOUGH_REPLICAS_AFTER_APPEND: return ErrorCode::Refused;
    case RD_KAFKA_RESP_ERR__UNSUPPORTED_FEATURE:
    case RD_KAFKA_RESP_ERR_UNSUPPORTED_VERSION:
    case RD_KAFKA_RESP_ERR__NOT_IMPLEMENTED: return ErrorCode::Unsupported;
    case RD_KAFKA_RESP_ERR__DESTROY:
    case RD_KAFKA_RESP_ERR__PURGE_QUEUE:
    case RD_KAFKA_RESP_ERR__PURGE_INFLIGHT: return ErrorCode::Cancelled;
    case RD_KAFKA_RESP_ERR_COORDINATOR_LOAD_IN_PROGRESS:
    case RD_KAFKA_RESP_ERR__QUEUE_FULL: return ErrorCode::Busy;
    case RD_KAFKA_RESP_ERR__BAD_MSG:
    case RD_KAFKA_RESP_ERR__BAD_COMPRESSION:
    case RD_KAFKA_RESP_ERR_INVALID_MSG: return ErrorCode::Corrupt;
    default: return ErrorCode::Internal;
    }
}

QString tidy(const QString& message) {
    // "sasl_ssl://host:9092/bootstrap: Connect to ... failed: Connection refused (after 0ms in state CONNECT, 3 identical error(s) suppressed)"
    static const QRegularExpression timing(QStringLiteral("\\s*\\(after \\d+ms in state .*\\)$"));
    static const QRegularExpression thread(QStringLiteral("^\\[thrd:[^\\]]*\\]:\\s*"));
    static const QRegularExpression bootstrap(QStringLiteral("/(bootstrap|\\d+)(?=: )"));
    static const QRegularExpression family(QStringLiteral("ipv[46]#"));
    QString clean = message;
    clean.remove(timing).remove(thread).remove(bootstrap).remove(family);
    // "Metadata: host:9092: Failed to resolve 'host:9092': Name or service not known" says where twice.
    static const QRegularExpression twice(QStringLiteral("^(?:Metadata: )?(?:\\w+://)?(\\S+): (?=Failed to resolve '\\1')"));
    clean.remove(twice);
    return clean.trimmed();
}

Error makeError(const QString& what, rd_kafka_resp_err_t error, const char* why) {
    const QString reason = why != nullptr && *why != '\0' ? text(why) : text(rd_kafka_err2str(error));
    const bool lacksKerberos = reason.contains(u"GSSAPI authentication not supported by broker");
    return {codeOf(error), what, lacksKerberos ? withKerberosAdvice(tidy(reason)) : tidy(reason),
            static_cast<int>(error)};
}

Error makeError(const QString& what, const rd_kafka_error_t* error) {
    return makeError(what, rd_kafka_error_code(error), rd_kafka_error_string(error));
}

Error takeError(const QString& what, rd_kafka_error_t* error) {
    const Error taken = makeError(what, error);
    rd_kafka_error_destroy(error);
    return taken;
}

Error takeStartError(const QString& what, rd_kafka_error_t* error) {
    const bool again = rd_kafka_error_is_retriable(error) != 0;
    Error taken = takeError(what, error);
    if (again && taken.code != ErrorCode::NotAuthorized)
        taken.code = ErrorCode::TimedOut;
    return taken;
}

QMap<QString, QString> producerSettings(const ClientConfig& config, bool idempotent) {
    const QString wanted = config.properties.value(QStringLiteral("enable.idempotence")).trimmed().toLower();
    const bool allowed = idempotent && wanted != u"false" && wanted != u"f" && wanted != u"0"; // as librdkafka reads it
    QMap<QString, QString> settings{
        {QStringLiteral("enable.idempotence"), allowed ? QStringLiteral("true") : QStringLiteral("false")},
        {QStringLiteral("acks"), QStringLiteral("all")},
        {QStringLiteral("log_level"), QStringLiteral("2")},
    };
    // This limits how far a retry falls behind. The batch that librdkafka has already queued still overtakes it.
    if (!allowed)
        settings.insert(QStringLiteral("max.in.flight.requests.per.connection"), QStringLiteral("1"));
    if (!config.properties.contains(QStringLiteral("partitioner")))
        settings.insert(QStringLiteral("partitioner"), QStringLiteral("murmur2_random"));
    return settings;
}

QMap<QString, QString> reconnectSettings(const ClientConfig& config) {
    const QString first = QStringLiteral("reconnect.backoff.ms"), most = QStringLiteral("reconnect.backoff.max.ms");
    QMap<QString, QString> settings{{first, QStringLiteral("50")}, {most, QStringLiteral("2000")}};
    // librdkafka refuses a pause that is longer than the longest.
    if (const qint64 own = config.properties.value(first).trimmed().toLongLong(); own > 2000)
        settings[most] = QString::number(own);
    if (const auto own = config.properties.constFind(most);
        own != config.properties.cend() && own->trimmed().toLongLong() < 50)
        settings[first] = own->trimmed();
    for (const auto& name : {first, most})
        if (config.properties.contains(name))
            settings.remove(name);
    return settings;
}

Error withFatalReason(rd_kafka_t* handle, Error error) {
    char reason[512] = "";
    const auto fatal = rd_kafka_fatal_error(handle, reason, sizeof reason);
    if (error.code == ErrorCode::TimedOut && companionOf(handle).usesKerberos)
        error.why = withKerberosAdvice(error.why);
    return fatal == RD_KAFKA_RESP_ERR_NO_ERROR ? std::move(error) : makeError(error.what, fatal, reason);
}

Error withRouteReason(rd_kafka_t* handle, Error error) {
    const auto& sockets = companionOf(handle).sockets;
    return sockets ? sockets->explained(std::move(error)) : error;
}

Error sendError(rd_kafka_t* handle, const rd_kafka_message_t& message) {
    // Do not ask rd_kafka_message_errstr() for the reason: for a produced message, it returns the unterminated value.
    return withFatalReason(
        handle, makeError(Attempt::tr("send to %1").arg(text(rd_kafka_topic_name(message.rkt))), message.err, nullptr));
}

PropertyValidity judge(const QString& name, const QString& value) {
    // librdkafka ends a text at a NUL, so it would see another setting than the one that was checked.
    if (name.contains(u'\0'))
        return PropertyValidity::Unknown;
    if (value.contains(u'\0'))
        return PropertyValidity::BadValue;
    if (name == QLatin1String("plugin.library.paths"))
        return PropertyValidity::Good; // to set it is to load it
    const Conf scratch(rd_kafka_conf_new());
    char reason[256] = "";
    switch (rd_kafka_conf_set(scratch.get(), name.toUtf8().constData(), value.toUtf8().constData(), reason,
                              sizeof reason)) {
    case RD_KAFKA_CONF_OK:
        return PropertyValidity::Good;
    case RD_KAFKA_CONF_INVALID:
        return PropertyValidity::BadValue;
    default:
        return PropertyValidity::Unknown;
    }
}

namespace {

std::int32_t placeAsKafkaJs(const rd_kafka_topic_t* topic, const void* key, std::size_t keyBytes,
                            std::int32_t partitionCount, void* topicOpaque, void* messageOpaque) {
    if (key == nullptr)
        return rd_kafka_msg_partitioner_random(topic, key, keyBytes, partitionCount, topicOpaque, messageOpaque);
    const auto bytes = QByteArray::fromRawData(static_cast<const char*>(key), static_cast<qsizetype>(keyBytes));
    return partitionOfKey(Partitioner::KafkaJs, bytes, partitionCount);
}

} // namespace

Result<Conf> makeConf(const ClientConfig& config, const QMap<QString, QString>& extra) {
    Conf conf(rd_kafka_conf_new());
    auto source = TRY(tokenSourceOf(config));
    auto route = TRY(routeOf(config));
    conf.companion = std::make_unique<HandleContext>();
    conf.companion->tokens = std::move(source);
    conf.companion->tlsLimits = TRY(TlsLimits::of(config));
    conf.companion->usesKerberos = mechanismOf(config) == u"GSSAPI";
    const bool ownTokens = conf.companion->tokens != nullptr;
    rd_kafka_conf_set_opaque(conf.get(), conf.companion.get());
    const auto set = [&conf](const QString& name, const QString& value) -> Result<void> {
        if (name.contains(u'\0') || value.contains(u'\0'))
            return fail(ErrorCode::Invalid, name, Reason::tr("the value is not accepted"));
        char reason[512] = "";
        if (rd_kafka_conf_set(conf.get(), name.toUtf8().constData(), value.toUtf8().constData(), reason, sizeof reason) == RD_KAFKA_CONF_OK)
            return {};
        // librdkafka may quote the value: never of a secret.
        const QString why = ClientConfig::isSecretName(name) ? Reason::tr("the value is not accepted") : text(reason);
        return fail(ErrorCode::Invalid, name, why);
    };
    if (config.bootstrapServers.trimmed().isEmpty())
        return fail(ErrorCode::Invalid, QStringLiteral("bootstrap.servers"), Reason::tr("no bootstrap servers"));
    TRY(set(QStringLiteral("bootstrap.servers"), config.servers().join(u',')));
    for (const auto* properties : {&config.properties, &config.secrets, &extra})
        for (auto it = properties->cbegin(); it != properties->cend(); ++it) {
            if ((ownTokens && isTokenSetting(it.key())) || isRouteSetting(it.key()) || isServiceSetting(it.key()) ||
                isPlatformSetting(it.key()) || TlsLimits::isSetting(it.key()))
                continue;
            // Older librdkafka does not know these, but the registry's token endpoint may need them.
            if (isTokenTrustSetting(it.key()) && judge(it.key(), it.value()) == PropertyValidity::Unknown)
                continue;
            if (!ClientConfig::isSafeForKinit(it.key(), it.value()))
                return fail(
                    ErrorCode::Invalid, it.key(),
                    Reason::tr(
                        "it can contain only letters, digits and . _ / @ : + - because it is passed to a shell"));
            if (it.key() == u"partitioner" && it.value().trimmed() == settingOf(Partitioner::KafkaJs)) {
                // Any setting of a topic makes the configuration that takes the function.
                TRY(set(it.key(), settingOf(Partitioner::Murmur2)));
                rd_kafka_topic_conf_set_partitioner_cb(rd_kafka_conf_get_default_topic_conf(conf.get()),
                                                       placeAsKafkaJs);
                continue;
            }
            TRY(set(it.key(), it.value()));
        }
    if (const QByteArray& ciphers = conf.companion->tlsLimits.ciphers; !ciphers.isEmpty())
        TRY(set(QStringLiteral("ssl.cipher.suites"), QString::fromUtf8(ciphers)));
    const auto isSet = [&config](const char* name) {
        return !config.properties.value(QLatin1String(name)).isEmpty() ||
               !config.secrets.value(QLatin1String(name)).isEmpty();
    };
    if (const auto file = broker::host::authorityFileForOpenSsl();
        !file.empty() && !isSet("ssl.ca.location") && !isSet("ssl.ca.pem"))
        TRY(set(QStringLiteral("ssl.ca.location"), QString::fromStdString(file)));
    broker::host::useSaslModules();
    if (ownTokens) {
        TRY(set(QStringLiteral("sasl.mechanisms"), QStringLiteral("OAUTHBEARER")));
        rd_kafka_conf_set_oauthbearer_token_refresh_cb(conf.get(), &giveToken);
        rd_kafka_conf_enable_sasl_queue(conf.get(), 1);
    }
    // Without a key table the ticket is the user's own, by kinit: librdkafka would renew it with a command that names a key table, and refuses to begin without.
    // A command without the word kinit is never run.
    const auto given = [&](const char* name) { return !config.properties.value(QLatin1String(name)).isEmpty(); };
    if (!platform::isWindows() && !given("sasl.kerberos.keytab") && !given("sasl.kerberos.kinit.cmd"))
        TRY(set(QStringLiteral("sasl.kerberos.kinit.cmd"), QStringLiteral("true")));
    if (!route.isDirect()) {
        // ssh has to log in first, and it gives a Unix socket, which has no Nagle's delay to switch off.
        const std::pair<QString, QString> distant[] = {
            {QStringLiteral("socket.connection.setup.timeout.ms"), QStringLiteral("20000")},
            {QStringLiteral("api.version.request.timeout.ms"), QStringLiteral("20000")},
            {QStringLiteral("socket.nagle.disable"), QStringLiteral("false")}};
        for (const auto& [name, value] : distant)
            if (!config.properties.contains(name))
                TRY(set(name, value));
        conf.companion->sockets = std::make_unique<RoutedSockets>(std::move(route));
        RoutedSockets::useIn(conf.get());
    }
    return conf;
}

Result<rd_kafka_t*> makeHandle(rd_kafka_type_t type, Conf conf) {
    char reason[512] = "";
    rd_kafka_t* handle = nullptr;
    const bool isLimited =
        conf.companion->tlsLimits.imposeOn([&] { handle = rd_kafka_new(type, conf.get(), reason, sizeof reason); });
    if (handle == nullptr)
        return fail(ErrorCode::Invalid, Attempt::tr("connection settings"), text(reason), rd_kafka_last_error());
    conf.release(); // the handle owns it now
    const auto* companion = conf.companion.release(); // until destroyElsewhere
    if (!isLimited) {
        announceDeparture();
        destroyElsewhere(handle);
        return fail(ErrorCode::Unsupported, Attempt::tr("connection settings"),
                    Reason::tr("this librdkafka has an OpenSSL of its own, so Samsa cannot limit its TLS versions or "
                               "TLS 1.3 cipher suites"));
    }
    if (companion->tokens) {
        // It asks from here on, on a thread of its own: many handles are never polled.
        if (rd_kafka_error_t* error = rd_kafka_sasl_background_callbacks_enable(handle); error != nullptr) {
            announceDeparture();
            destroyElsewhere(handle);
            return std::unexpected(takeError(Attempt::tr("connection settings"), error));
        }
    }
    return handle;
}

void announceDeparture() {
    auto& leaving = departures();
    const std::lock_guard lock(leaving.mutex);
    ++leaving.count;
}

void destroyElsewhere(rd_kafka_t* handle, std::function<void()> before) {
    auto& leaving = departures();
    task::startThread("kafka-destroy", [handle, before = std::move(before), &leaving]() mutable {
        if (before)
            before();
        before = {};
        const std::unique_ptr<HandleContext> companion(&companionOf(handle));
        companion->cancelled.raise();
        rd_kafka_destroy_flags(handle, RD_KAFKA_DESTROY_F_NO_CONSUMER_CLOSE);
        const std::lock_guard lock(leaving.mutex);
        --leaving.count;
        leaving.changed.notify_all();
    });
}

} // namespace native

bool waitForDestroyed(std::chrono::milliseconds deadline) {
    auto& leaving = native::departures();
    std::unique_lock lock(leaving.mutex);
    return leaving.changed.wait_for(lock, deadline, [&leaving] { return leaving.count == 0; });
}

} // namespace models::client
