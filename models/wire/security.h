#pragma once
// Inside models/wire: which way a connection goes, how it is encrypted and who logs in over it, made once of a client's
// properties.
//
// Our own client logs in with PLAIN, SCRAM, Kerberos and tokens (models/client/token_settings.h), and takes
// certificates and keys as PEM or PKCS#12. checkOwnClient() in security.cpp lists what only librdkafka can do.

#include "models/base/error.h"
#include "models/client/client_config.h"
#include "models/network/route.h"
#include "models/tokens/token_source.h"
#include "models/wire/kerberos.h"

#include <QByteArray>
#include <memory>
#include <string>

struct ssl_ctx_st;

namespace models::wire {

/// Value; copies share the TLS context, which any thread may use.
struct Security {
    enum class Sasl { None, Plain, ScramSha256, ScramSha512, OAuthBearer, Kerberos };
    network::Route route;
    std::shared_ptr<ssl_ctx_st> tls; ///< null = plaintext
    bool verifyHost = true;          ///< the certificate must name the address that was dialled
    Sasl sasl = Sasl::None;
    QByteArray username;
    QByteArray password;
    std::shared_ptr<tokens::TokenSource> tokens; ///< of OAuthBearer
    KerberosIdentity kerberos;
    std::string clientId = "samsa";
    /// Whoever listens could use what is sent to log in.
    [[nodiscard]] bool sendsSecret() const { return sasl == Sasl::Plain || sasl == Sasl::OAuthBearer; }

    /// Unsupported: librdkafka has to do it. TlsFailed or Invalid: a certificate or key that cannot be read, a mechanism without a user.
    static Result<Security> of(const client::ClientConfig& config);
};

} // namespace models::wire
