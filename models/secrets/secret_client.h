#pragma once
// Blocking access to a SecretService, for operations and commands. Thread-safe; never call it on the service's thread.

#include "models/secrets/secret_service.h"

#include <QThread>
#include <mutex>

namespace models::secrets {

class SecretClient {
public:
    using Named = SecretService::Named;
    using AskPassword = std::function<Result<QByteArray>()>;
    using MakeKeychain = std::function<std::unique_ptr<Keychain>()>;

    /// Uses the window's service. A locked vault stays locked, because the window asks for its password itself.
    explicit SecretClient(SecretService* service);
    /// Runs a service on a thread of its own, so the program needs no event loop. `askPassword` is called when the
    /// vault has to be unlocked or created, and may be null.
    SecretClient(const MakeKeychain& makeKeychain, const QString& vaultPath, AskPassword askPassword,
                 KdfCost cost = {});
    ~SecretClient();
    SecretClient(const SecretClient&) = delete;
    SecretClient& operator=(const SecretClient&) = delete;

    struct Status {
        bool hasKeychain = false;
        VaultState vault = VaultState::None;
        SecretStorage defaultStorage = SecretStorage::Session;
    };
    Result<Status> status();

    /// Locked if the keychain or the vault cannot be opened. An owner without secrets has an empty map.
    Result<Named> fetch(SecretStorage place, const QString& owner);
    /// Replaces all secrets of the owner. It creates the vault if there is none.
    Result<void> keep(SecretStorage place, const QString& owner, const Named& secrets);
    Result<void> forget(SecretStorage place, const QString& owner);

private:
    template <class T>
    Result<T> call(const std::function<void(SecretService&, const std::function<void(const Result<T>&)>&)>& ask);
    Result<void> openVault(bool mayCreate);

    QThread m_thread;
    QObject* m_receiver; ///< It lives on the service's thread, and at least as long as this object.
    QPointer<SecretService> m_service;
    AskPassword m_askPassword;
    std::mutex m_opening; ///< Keeps two workers from asking for the password at the same time.
};

} // namespace models::secrets
