#include "models/wire/connection_probe.h"

#include "embedded-broker/platform/system.h"
#include "models/base/reason.h"
#include "models/network/name_lookup.h"

#include <cerrno>
#include <cstring>
#include <openssl/x509_vfy.h>

namespace models::wire {
namespace {

constexpr int kUnsupportedMechanism = 33;

class Stopwatch {
public:
    explicit Stopwatch(qint64& micros) : m_micros(micros) {}
    ~Stopwatch() { m_micros = std::chrono::duration_cast<std::chrono::microseconds>(std::chrono::steady_clock::now() - m_began).count(); }

private:
    std::chrono::steady_clock::time_point m_began = std::chrono::steady_clock::now();
    qint64& m_micros;
};

Deadline in(std::chrono::milliseconds limit) { return std::chrono::steady_clock::now() + limit; }

Finding portFinding(const Error& error) {
    if (error.code == ErrorCode::TimedOut)
        return Finding::PortTimedOut;
    return error.why.contains(QString::fromLocal8Bit(platform::errorText(ECONNREFUSED))) ? Finding::PortRefused
                                                                                         : Finding::PortUnreachable;
}

/// OpenSSL's words for alerts: what the other side thinks of us.
Finding tlsFinding(const Error& error) {
    if (error.code == ErrorCode::TimedOut)
        return Finding::AnswerTimedOut;
    const QString why = error.why.toLower();
    if (why.contains(QLatin1String("certificate required")) || why.contains(QLatin1String("alert bad certificate")) || why.contains(QLatin1String("alert unknown ca"))
        || why.contains(QLatin1String("alert certificate")) || why.contains(QLatin1String("handshake failure")))
        return Finding::ClientCertificateWanted;
    if (why.contains(QLatin1String("wrong version number")) ||
        Reason::mentions(error.why, QLatin1String("closed the connection")) ||
        why.contains(QLatin1String("packet length")) || why.contains(QLatin1String("unexpected eof")))
        return Finding::TlsNotSupported;
    return Finding::TlsRefused;
}

} // namespace

std::pair<Finding, QString> certificateFinding(const std::vector<int>& problems) {
    const auto has = [&problems](std::initializer_list<int> codes) {
        for (const int code : codes)
            if (std::find(problems.begin(), problems.end(), code) != problems.end())
                return code;
        return 0;
    };
    const auto words = [](int code) { return QString::fromLocal8Bit(::X509_verify_cert_error_string(code)); };
    if (const int code = has({X509_V_ERR_CERT_HAS_EXPIRED}))
        return {Finding::CertificateExpired, words(code)};
    if (const int code = has({X509_V_ERR_CERT_NOT_YET_VALID}))
        return {Finding::CertificateNotYetValid, words(code)};
    if (const int code = has({X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN, X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT, X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY, X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT,
            X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE, X509_V_ERR_CERT_UNTRUSTED, X509_V_ERR_CERT_SIGNATURE_FAILURE}))
        return {Finding::CertificateUntrusted, words(code)};
    if (const int code = has({X509_V_ERR_HOSTNAME_MISMATCH, X509_V_ERR_IP_ADDRESS_MISMATCH}))
        return {Finding::CertificateWrongHost, words(code)};
    if (!problems.empty())
        return {Finding::CertificateBad, words(problems.front())};
    return {Finding::None, {}};
}

ConnectionProbe::ConnectionProbe(QString host, int port, Security security, std::shared_ptr<platform::Flag> cancelled) {
    m_place.host = std::move(host);
    m_place.port = port;
    m_around.loop = std::make_shared<Loop>();
    m_around.security = std::move(security);
    m_around.cancelled = std::move(cancelled);
    m_around.companion = this;
    m_around.loop->watch(m_around.cancelled->get(), platform::kReadable, *this);
}

ConnectionProbe::~ConnectionProbe() {
    close();
}

bool ConnectionProbe::fault(Finding finding, const QString& detail) {
    m_failed = true;
    m_place.finding = finding;
    m_place.detail = detail.left(1000);
    close();
    return false;
}

bool ConnectionProbe::fault(const Error& error, Finding otherwise) {
    // ssh and kubectl take a connection before they reach the server, and close it if they do not.
    const auto& route = m_around.security.route;
    if (const auto why =
            m_place.requests == 0 ? network::explained(error, route, m_dialled, m_place.host, m_place.port) : error;
        why != error) {
        m_place.at = TestStep::Ports;
        return fault(route.kubernetes ? Finding::PortForwardFailed : portFinding(why), why.why);
    }
    return fault(otherwise, error.why);
}

void ConnectionProbe::close() {
    if (const auto connection = std::exchange(m_connection, nullptr))
        connection->end({ErrorCode::Cancelled, {}, Reason::tr("cancelled"), 0});
}

void ConnectionProbe::reached(Milestone milestone) {
    m_reached = milestone;
}

void ConnectionProbe::failed(const Error& error) {
    if (!m_broken)
        m_broken = error;
}

void ConnectionProbe::onReady(std::uint32_t) {
    m_around.loop->forget(m_around.cancelled->get());
    m_broken = Error{ErrorCode::Cancelled, m_place.name(), Reason::tr("cancelled"), 0};
    if (m_connection)
        m_connection->end(*m_broken);
}

Result<void> ConnectionProbe::goOnTo(Milestone milestone, std::chrono::milliseconds limit) {
    if (!m_broken)
        m_connection->goOn(limit);
    while (!m_broken && m_reached != milestone)
        m_around.loop->turn();
    return m_broken ? std::unexpected(*m_broken) : Result<void>();
}

bool ConnectionProbe::put(std::unique_ptr<Question> question, std::chrono::milliseconds limit) {
    if (!m_connection || m_broken)
        return false;
    m_connection->ask(std::move(question));
    m_connection->goOn(limit); // where there is no login it is ready now
    return true;
}

bool ConnectionProbe::resolve(std::chrono::milliseconds limit) {
    const Stopwatch watch(m_place.micros);
    m_place.at = TestStep::Names;
    if (m_place.port < 1 || m_place.port > 65535)
        return fault(Finding::PortUnreachable, Reason::tr("%1 is not a port").arg(m_place.port));
    if (const auto& route = m_around.security.route; route.kubernetes) {
        const auto pods = network::podsBehind(route, m_place.host, m_place.port, in(limit), m_around.cancelled->get());
        m_place.addresses = pods.value_or(QStringList());
        return pods || fault(Finding::PodNotFound, pods.error().why);
    }
    const auto found = network::lookUp(m_place.host, in(limit), m_around.cancelled->get());
    if (!found)
        return fault(found.error(), found.error().code == ErrorCode::TimedOut ? Finding::NameTimedOut : Finding::NameUnknown);
    m_place.addresses = *found;
    return true;
}

bool ConnectionProbe::dial(std::chrono::milliseconds limit) {
    const Stopwatch watch(m_place.micros);
    m_place.at = TestStep::Ports;
    m_dialled = std::chrono::steady_clock::now();
    m_around.dial = [route = m_around.security.route, addresses = m_place.addresses, peer = m_place.name(),
                     until = in(limit)](const Address& address, Deadline deadline, int cancelFd) {
        return route.isDirect() ? network::dialAny(addresses, address.port, peer, std::min(deadline, until), cancelFd)
                                : network::dial(route, address.host, address.port, std::min(deadline, until), cancelFd);
    };
    m_connection = std::make_shared<BrokerConnection>(m_around, Address{m_place.host, m_place.port});
    m_connection->connect();
    const auto done = goOnTo(Milestone::Dialled, limit);
    if (!done && m_around.security.route.kubernetes)
        return fault(Finding::PortForwardFailed, done.error().why);
    return done || fault(done.error(), portFinding(done.error()));
}

bool ConnectionProbe::encrypt(bool trustAll, std::chrono::milliseconds limit) {
    const Stopwatch watch(m_place.micros);
    m_place.at = TestStep::Tls;
    const auto done = goOnTo(Milestone::Encrypted, limit);
    const TlsPeerInfo& seen = m_connection->tlsSeen();
    m_place.chain = seen.chain;
    m_place.tlsVersion = seen.protocol;
    if (!done) {
        // A server also reports a failed handshake if it has no cipher suite or curve in common with the client.
        const Finding cause = tlsFinding(done.error());
        const bool wasNotAsked = cause == Finding::ClientCertificateWanted && !seen.wantsCertificate;
        return fault(done.error(), wasNotAsked ? Finding::TlsRefused : cause);
    }
    const auto [finding, words] = certificateFinding(seen.problems);
    if (finding == Finding::None)
        return true;
    if (trustAll) {
        m_place.finding = finding;
        m_place.detail = words;
        return true;
    }
    return fault(finding, words);
}

bool ConnectionProbe::versions(std::chrono::milliseconds limit) {
    const Stopwatch watch(m_place.micros);
    m_place.at = TestStep::Versions;
    const auto done = goOnTo(Milestone::Agreed, limit);
    if (done && !m_connection->versions().ranges.empty()) {
        m_place.requests = static_cast<int>(m_connection->versions().ranges.size());
        return true;
    }
    if (done)
        return fault(Finding::NotKafka, Reason::tr("it supports no requests"));
    // With TLS 1.3 the other side says only now what it thinks of our certificate, by an alert or by closing.
    if (m_connection->tlsSeen().wantsCertificate &&
        (done.error().code == ErrorCode::TlsFailed || done.error().code == ErrorCode::Unreachable)) {
        m_place.at = TestStep::Tls;
        return fault(done.error(), Finding::ClientCertificateWanted);
    }
    switch (done.error().code) {
    case ErrorCode::Corrupt: return fault(done.error(), Finding::NotKafka);
    case ErrorCode::TimedOut: return fault(done.error(), Finding::AnswerTimedOut);
    case ErrorCode::TlsFailed:
        m_place.at = TestStep::Tls;
        return fault(done.error(), m_place.tlsVersion.isEmpty() ? Finding::TlsWanted : tlsFinding(done.error()));
    default: return fault(done.error(), Finding::ClosedAtOnce);
    }
}

bool ConnectionProbe::login(std::chrono::milliseconds limit) {
    const Stopwatch watch(m_place.micros);
    m_place.at = TestStep::Login;
    const auto done = goOnTo(Milestone::Ready, limit);
    if (done)
        return true;
    const auto& error = done.error();
    if (error.kafkaCode == kUnsupportedMechanism)
        return fault(error, Finding::MechanismNotTaken);
    if (error.code == ErrorCode::AuthenticationFailed)
        return fault(error, Finding::LoginRefused);
    if (error.code == ErrorCode::TimedOut)
        return fault(error, Finding::AnswerTimedOut);
    // Brokers that have no login at all do not know the request.
    if (error.code == ErrorCode::Unsupported)
        return fault(error, Finding::MechanismNotTaken);
    return fault(error, error.code == ErrorCode::Unreachable ? Finding::LoginRefused : Finding::Other);
}

} // namespace models::wire
