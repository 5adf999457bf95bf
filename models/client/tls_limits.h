#pragma once
// The cipher suites and TLS versions that client settings allow. Samsa's own client and librdkafka obey the same ones.
//
// ssl.cipher.suites is either OpenSSL's list, which leaves TLS 1.3 alone as librdkafka does, or Java's list of IANA
// names, which allows nothing else. ssl.enabled.protocols and ssl.protocol are Java's.

#include "models/client/client_config.h"

#include <functional>

struct ssl_ctx_st;

namespace models::client {

struct TlsLimits {
    QByteArray ciphers;  ///< OpenSSL's list for TLS 1.2. Empty allows its default.
    QByteArray suites13; ///< The same for TLS 1.3.
    bool allows12 = true;
    bool allows13 = true;
    /// The settings name CAs. Each is then trusted as it is in Java, even if it is an issuing CA without its root.
    bool trustsIssuingCa = false;

    /// Invalid, with the setting's name, if a value is wrong or nothing is left to connect with.
    static Result<TlsLimits> of(const ClientConfig& config);
    static bool isSetting(const QString& name);

    [[nodiscard]] Result<void> applyTo(ssl_ctx_st* context) const;
    /// librdkafka has a setting only for `ciphers`. This imposes the other limits on the TLS context that `create`
    /// makes on this thread. Returns false if a version or a suite had to be limited and OpenSSL saw no such context.
    [[nodiscard]] bool imposeOn(const std::function<void()>& create) const;
};

} // namespace models::client
