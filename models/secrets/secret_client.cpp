#include "models/secrets/secret_client.h"

#include "models/base/blocking_call.h"
#include "models/base/reason.h"

namespace models::secrets {
namespace {

struct ClientText {
    Q_DECLARE_TR_FUNCTIONS(Secrets)
};

/// The keychain may wait for the user to unlock it.
constexpr std::chrono::minutes kKeychainTimeout{5};

} // namespace

SecretClient::SecretClient(SecretService* service)
    : m_receiver(QCoreApplication::instance())
    , m_service(service) {}

SecretClient::SecretClient(const MakeKeychain& makeKeychain, const QString& vaultPath, AskPassword askPassword,
                           KdfCost cost)
    : m_receiver(new QObject)
    , m_askPassword(std::move(askPassword)) {
    m_thread.setObjectName(QStringLiteral("secrets"));
    m_receiver->moveToThread(&m_thread);
    QObject::connect(&m_thread, &QThread::finished, m_receiver, &QObject::deleteLater);
    m_thread.start();
    QMetaObject::invokeMethod(
        m_receiver,
        [&] { m_service = new SecretService(makeKeychain ? makeKeychain() : nullptr, vaultPath, m_receiver, cost); },
        Qt::BlockingQueuedConnection);
}

SecretClient::~SecretClient() {
    m_thread.quit();
    m_thread.wait();
}

template <class T>
Result<T> SecretClient::call(const std::function<void(SecretService&, const Reply<T>&)>& ask) {
    return callAndWait<T>(m_receiver, kKeychainTimeout, [service = m_service, ask](const Reply<T>& reply) {
        if (service)
            ask(*service, reply);
    });
}

Result<SecretClient::Status> SecretClient::status() {
    return call<Status>([](const SecretService& service, const Reply<Status>& reply) {
        reply(Status{service.hasKeychain(), service.vault(), service.defaultStorage()});
    });
}

Result<void> SecretClient::openVault(bool mayCreate) {
    const std::lock_guard lock(m_opening);
    const auto state = TRY(status()).vault;
    if (state == VaultState::Open || state == VaultState::Broken)
        return {}; // The service reports a broken vault itself.
    const QString what = Attempt::tr("vault");
    const bool create = state == VaultState::None;
    if (create && !mayCreate)
        return fail(ErrorCode::Locked, what, ClientText::tr("the vault no longer exists"));
    if (!m_askPassword)
        return fail(ErrorCode::Locked, what,
                    create ? ClientText::tr("there is no vault yet, and no master password was given to create one")
                           : ClientText::tr("the vault is locked, and its master password was not given"));
    const QString password = QString::fromUtf8(TRY(m_askPassword()));
    if (create && password.size() < kMasterPasswordLengthMin)
        return fail(ErrorCode::Invalid, what,
                    ClientText::tr("the master password of a new vault needs at least %1 characters")
                        .arg(kMasterPasswordLengthMin));
    return call<void>([create, password](SecretService& service, const Reply<void>& reply) {
        if (create)
            service.createVault(password, &service, reply);
        else
            service.unlockVault(password, &service, reply);
    });
}

Result<SecretClient::Named> SecretClient::fetch(SecretStorage place, const QString& owner) {
    if (place == SecretStorage::Vault)
        TRY(openVault(false));
    return call<Named>([place, owner](SecretService& service, const Reply<Named>& reply) {
        service.fetch(place, owner, &service, reply);
    });
}

Result<void> SecretClient::keep(SecretStorage place, const QString& owner, const Named& secrets) {
    if (place == SecretStorage::Vault)
        TRY(openVault(!secrets.isEmpty()));
    return call<void>([place, owner, secrets](SecretService& service, const Reply<void>& reply) {
        service.keep(place, owner, secrets, &service, reply);
    });
}

Result<void> SecretClient::forget(SecretStorage place, const QString& owner) {
    return keep(place, owner, {});
}

} // namespace models::secrets
