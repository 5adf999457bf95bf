#include "models/wire/login.h"

#include "embedded-broker/platform/descriptor.h"
#include "embedded-broker/security/scram.h"
#include "models/base/reason.h"
#include "models/base/task.h"

#include <QStringList>
#include <algorithm>
#include <functional>
#include <mutex>

namespace models::wire {
namespace {

constexpr int kRoundsMax = 8; ///< of a Kerberos login; it takes three

Result<std::optional<QByteArray>> optional(Result<QByteArray> message) {
    if (!message)
        return std::unexpected(message.error());
    return std::optional(std::move(*message));
}

QString loggingIn(const QString& host) {
    return Attempt::tr("log in to %1").arg(host);
}

/// RFC 4616
class PlainLogin final : public Login {
public:
    explicit PlainLogin(const Security& security)
        : m_message('\0' + security.username + '\0' + security.password) {}
    Result<QByteArray> first(Deadline) override { return m_message; }
    Result<std::optional<QByteArray>> next(const QByteArray&, Deadline) override { return std::nullopt; }

private:
    QByteArray m_message;
};

/// The engine's client checks the broker's nonce, limits its iterations, and verifies that it knows the password.
class ScramLogin final : public Login {
public:
    explicit ScramLogin(const Security& security)
        : m_client(*broker::security::scramMechanism(mechanismOf(security)), security.username.toStdString(),
                   security.password.toStdString()) {}
    Result<QByteArray> first(Deadline) override { return QByteArray::fromStdString(m_client.first()); }
    Result<std::optional<QByteArray>> next(const QByteArray& answer, Deadline) override {
        if (answer.startsWith("e="))
            return failure(Reason::tr("the broker says %1").arg(QString::fromUtf8(answer.mid(2, 200))));
        if (std::exchange(m_proved, true)) {
            if (!m_client.finish(answer.toStdString()))
                return failure(Reason::tr("the broker could not prove that it knows the password"));
            return std::nullopt;
        }
        const auto proof = m_client.final(answer.toStdString());
        if (!proof) {
            const QString detail = QString::fromStdString(proof.error().message).chopped(1); // It ends in a full stop.
            return failure(
                QStringLiteral("%1. %2").arg(Reason::tr("the broker's response is not valid SCRAM"), detail));
        }
        return QByteArray::fromStdString(*proof);
    }

private:
    static std::unexpected<Error> failure(const QString& why) {
        return fail(ErrorCode::AuthenticationFailed, Attempt::tr("log in with SCRAM"), why);
    }

    broker::security::ScramClient m_client;
    bool m_proved = false;
};

/// RFC 7628
class TokenLogin final : public Login {
public:
    TokenLogin(const Security& security, QString host, int cancelFd)
        : m_tokens(security.tokens)
        , m_host(std::move(host))
        , m_cancelFd(cancelFd) {}
    Result<QByteArray> first(Deadline deadline) override {
        auto token = TRY(m_tokens->token({deadline, m_cancelFd}));
        m_token = std::move(token);
        QByteArray message = QByteArray("n,,") + kEnd + "auth=Bearer " + m_token.text + kEnd;
        for (const auto& [name, value] : std::as_const(m_token.extensions).asKeyValueRange())
            message += name.toUtf8() + '=' + value.toUtf8() + kEnd;
        return QByteArray(message + kEnd);
    }
    Result<std::optional<QByteArray>> next(const QByteArray& answer, Deadline) override {
        if (!m_givenUp && answer.isEmpty())
            return std::nullopt;
        // What is wrong comes as a challenge; its error comes with the answer to this, and no answer to it is a
        // success.
        if (!std::exchange(m_givenUp, true))
            return QByteArray(1, kEnd);
        refused();
        return fail(ErrorCode::AuthenticationFailed, loggingIn(m_host), Reason::tr("the broker rejected the token"));
    }
    void refused() override { m_tokens->refused(m_token); }

private:
    static constexpr char kEnd = '\x01';

    std::shared_ptr<tokens::TokenSource> m_tokens;
    tokens::Token m_token;
    QString m_host;
    int m_cancelFd;
    bool m_givenUp = false;
};

/// The library may wait for servers of the realm that do not answer: then it is left to end by itself.
class KerberosLogin final : public Login {
public:
    KerberosLogin(const Security& security, const QString& host, int cancelFd)
        : m_client(std::make_shared<KerberosClient>(security.kerberos, host.toUtf8()))
        , m_host(host)
        , m_cancelFd(cancelFd) {}
    Result<QByteArray> first(Deadline deadline) override {
        return aside([](KerberosClient& client) { return client.first(); }, deadline);
    }
    Result<std::optional<QByteArray>> next(const QByteArray& answer, Deadline deadline) override {
        if (m_client->isOver())
            return std::nullopt;
        if (++m_rounds >= kRoundsMax)
            return fail(ErrorCode::AuthenticationFailed, loggingIn(m_host), Reason::tr("the login did not finish"));
        return optional(aside([answer](KerberosClient& client) { return client.next(answer); }, deadline));
    }

private:
    using Work = std::function<Result<QByteArray>(KerberosClient&)>;
    Result<QByteArray> aside(Work work, Deadline deadline);

    std::shared_ptr<KerberosClient> m_client;
    QString m_host;
    int m_cancelFd;
    int m_rounds = 0;
};

Result<QByteArray> KerberosLogin::aside(Work work, Deadline deadline) {
    struct Shared {
        platform::Flag done;
        std::mutex mutex; ///< guards answer
        std::optional<Result<QByteArray>> answer;
    };
    auto shared = std::make_shared<Shared>();
    task::startThread("kerberos", [shared, client = m_client, work = std::move(work)] {
        {
            auto answer = work(*client);
            const std::lock_guard lock(shared->mutex);
            shared->answer = std::move(answer);
        }
        shared->done.raise();
    });
    const QString what = Attempt::tr("log in with Kerberos");
    for (;;) {
        const auto left =
            std::chrono::duration_cast<std::chrono::milliseconds>(deadline - std::chrono::steady_clock::now()).count();
        platform::Awaited fds[] = {{shared->done.get()}, {m_cancelFd}};
        const int ready = platform::waitFor(fds, static_cast<int>(std::clamp<long long>(left, 0, 60'000)));
        if (fds[0].ready != 0) {
            const std::lock_guard lock(shared->mutex);
            return *shared->answer;
        }
        if (ready > 0 && fds[1].ready != 0)
            return fail(ErrorCode::Cancelled, what, Reason::tr("cancelled"));
        if (left <= 0)
            return fail(ErrorCode::TimedOut, what, Reason::tr("the realm's Kerberos servers are not responding"));
    }
}

} // namespace

std::unique_ptr<Login> Login::of(const Security& security, const QString& host, int cancelFd) {
    switch (security.sasl) {
    case Security::Sasl::None:
        break;
    case Security::Sasl::Plain:
        return std::make_unique<PlainLogin>(security);
    case Security::Sasl::ScramSha256:
    case Security::Sasl::ScramSha512:
        return std::make_unique<ScramLogin>(security);
    case Security::Sasl::OAuthBearer:
        return std::make_unique<TokenLogin>(security, host, cancelFd);
    case Security::Sasl::Kerberos:
        return std::make_unique<KerberosLogin>(security, host, cancelFd);
    }
    return nullptr;
}

std::string Login::mechanismOf(const Security& security) {
    switch (security.sasl) {
    case Security::Sasl::None:
        break;
    case Security::Sasl::Plain:
        return "PLAIN";
    case Security::Sasl::ScramSha256:
        return "SCRAM-SHA-256";
    case Security::Sasl::ScramSha512:
        return "SCRAM-SHA-512";
    case Security::Sasl::OAuthBearer:
        return "OAUTHBEARER";
    case Security::Sasl::Kerberos:
        return "GSSAPI";
    }
    return {};
}

Result<void> canLogIn(const Security& security, const QString& host, Login::Deadline deadline, int cancelFd) {
    if (const auto login = Login::of(security, host, cancelFd))
        TRY(login->first(deadline));
    return {};
}

Error unknownMechanism(const QString& what, const std::string& mechanism, const std::vector<std::string>& offered,
                       std::int16_t code) {
    QStringList names;
    for (const auto& each : offered)
        names.append(QString::fromUtf8(each.substr(0, 40)));
    return {ErrorCode::AuthenticationFailed, what,
            Reason::tr("the broker does not support %1; it offers %2")
                .arg(QString::fromStdString(mechanism), names.join(QStringLiteral(", "))),
            code};
}

} // namespace models::wire
