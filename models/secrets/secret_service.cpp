#include "models/secrets/secret_service.h"

#include "models/base/reason.h"
#include "models/secrets/password_forms.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace models::secrets {
namespace {

Error locked() {
    return {ErrorCode::Locked, Attempt::tr("vault"), Reason::tr("the vault is locked"), 0};
}

QString keyOf(const QString& owner) { return QStringLiteral("connection/") + owner; }

QString toJson(const SecretService::Named& secrets) {
    QJsonObject object;
    for (auto it = secrets.begin(); it != secrets.end(); ++it)
        object.insert(it.key(), it.value());
    return QString::fromUtf8(QJsonDocument(object).toJson(QJsonDocument::Compact));
}

Result<SecretService::Named> fromJson(const QString& json) {
    const auto document = QJsonDocument::fromJson(json.toUtf8());
    if (!document.isObject())
        return fail(ErrorCode::Corrupt, Attempt::tr("keychain"), Reason::tr("its entry is not one of Samsa's"));
    SecretService::Named named;
    const auto object = document.object();
    for (auto it = object.begin(); it != object.end(); ++it)
        named.insert(it.key(), it->toString());
    return named;
}

} // namespace

SecretService::SecretService(std::unique_ptr<Keychain> keychain, QString vaultPath, QObject* parent, KdfCost cost)
    : QObject(parent), m_keychain(std::move(keychain)), m_path(std::move(vaultPath)), m_cost(cost) {
    m_pool.setMaxThreadCount(1); // what is asked later is written later
    m_pool.setObjectName(QStringLiteral("vault"));
    const auto bytes = readVaultFile(m_path); // small, and read once
    if (!bytes) {
        if (bytes.error().code != ErrorCode::NotFound)
            setState(VaultState::Broken, bytes.error());
    } else if (const auto good = checkVault(*bytes); !good) {
        setState(VaultState::Broken, good.error());
    } else {
        setState(VaultState::Locked);
    }
}

SecretService::~SecretService() { m_pool.waitForDone(); }

template <class T>
void SecretService::work(std::function<Result<T>()> job, std::function<void(Result<T>)> deliver) {
    // The destructor waits for the pool, and an answer that is still queued is then dropped.
    m_pool.start([this, job = std::move(job), deliver = std::move(deliver)] {
        QMetaObject::invokeMethod(
            this, [deliver, result = job()]() mutable { deliver(std::move(result)); }, Qt::QueuedConnection);
    });
}

void SecretService::setState(VaultState state, const Error& problem) {
    m_state = state;
    m_problem = problem;
    emit vaultChanged();
}

SecretStorage SecretService::defaultStorage() const {
    if (m_keychain)
        return SecretStorage::Keychain;
    return m_state == VaultState::Broken ? SecretStorage::Session : SecretStorage::Vault;
}

void SecretService::fetch(SecretStorage place, const QString& owner, QObject* context,
                          std::function<void(Result<Named>)> deliver) {
    const QPointer<QObject> receiver(context);
    switch (place) {
    case SecretStorage::Session:
        deliver(Named{});
        return;
    case SecretStorage::Keychain:
        if (!m_keychain) {
            deliver(fail(ErrorCode::Locked, Attempt::tr("keychain"), Reason::tr("this session has no keychain")));
            return;
        }
        m_keychain->read(keyOf(owner), [receiver, deliver = std::move(deliver)](const Result<QString>& text) {
            if (!receiver)
                return;
            if (text)
                deliver(fromJson(*text));
            else if (text.error().code == ErrorCode::NotFound)
                deliver(Named{});
            else
                deliver(std::unexpected(Error{ErrorCode::Locked, text.error().what, text.error().why, 0}));
        });
        return;
    case SecretStorage::Vault:
        if (m_state == VaultState::Open)
            deliver(m_secrets.value(owner));
        else
            deliver(std::unexpected(m_state == VaultState::Broken ? m_problem : locked()));
        return;
    }
}

void SecretService::keep(SecretStorage place, const QString& owner, const Named& secrets, QObject* context,
                         Deliver deliver) {
    switch (place) {
    case SecretStorage::Session:
        deliver({});
        return;
    case SecretStorage::Keychain: {
        if (!m_keychain) {
            deliver(fail(ErrorCode::Unsupported, Attempt::tr("keychain"), Reason::tr("this session has no keychain")));
            return;
        }
        auto answer = [receiver = QPointer<QObject>(context), deliver = std::move(deliver)](const Result<void>& done) {
            if (receiver)
                deliver(done);
        };
        if (secrets.isEmpty())
            m_keychain->remove(keyOf(owner), std::move(answer));
        else
            m_keychain->write(keyOf(owner), toJson(secrets), std::move(answer));
        return;
    }
    case SecretStorage::Vault:
        if (m_state != VaultState::Open) {
            deliver(std::unexpected(m_state == VaultState::Broken ? m_problem : locked()));
            return;
        }
        if (secrets.isEmpty())
            m_secrets.remove(owner);
        else
            m_secrets.insert(owner, secrets);
        writeVault(owner, secrets, context, std::move(deliver));
        return;
    }
}

void SecretService::forget(SecretStorage place, const QString& owner) {
    // From a locked vault nothing can be taken; what is left there belongs to no connection and goes when it is opened next by whoever asks.
    keep(place, owner, {}, this, [](const Result<void>&) {});
}

/// One owner's secrets in the file as it is now, not as it was when it was opened: another window may have written
/// since.
void SecretService::rereadVault(QObject* context, const std::function<void()>& done) {
    if (m_state == VaultState::None && readVaultFile(m_path)) // Another program has created it.
        setState(VaultState::Locked);
    if (m_state != VaultState::Open) {
        done();
        return;
    }
    work<Secrets>(
        [path = m_path, key = *m_key]() -> Result<Secrets> { return openVaultByKey(TRY(readVaultFile(path)), key); },
        [this, receiver = QPointer<QObject>(context), done](const Result<Secrets>& read) {
            if (read && m_state == VaultState::Open && m_writes == 0)
                m_secrets = *read;
            else if (!read && read.error().code == ErrorCode::AuthenticationFailed)
                lockVault(); // Its password was changed elsewhere.
            if (receiver)
                done();
        });
}

void SecretService::writeVault(const QString& owner, const Named& named, QObject* context, Deliver deliver) {
    ++m_writes;
    work<Secrets>(
        [path = m_path, owner, named, known = m_secrets, key = *m_key]() -> Result<Secrets> {
            const VaultLock lock(path);
            Secrets all = known;
            if (const auto bytes = readVaultFile(path)) {
                auto now = TRY(openVaultByKey(*bytes, key));
                all = std::move(now);
            } else if (bytes.error().code != ErrorCode::NotFound) {
                return std::unexpected(bytes.error());
            }
            if (named.isEmpty())
                all.remove(owner);
            else
                all.insert(owner, named);
            TRY(writeVaultFile(path, sealVault(all, key)));
            return all;
        },
        [this, receiver = QPointer<QObject>(context), deliver = std::move(deliver)](const Result<Secrets>& written) {
            --m_writes;
            if (written && m_state == VaultState::Open && m_writes == 0)
                m_secrets = *written;
            const bool otherPassword = !written && written.error().code == ErrorCode::AuthenticationFailed;
            if (otherPassword)
                lockVault();
            if (!receiver)
                return;
            if (written)
                deliver({});
            else if (otherPassword)
                deliver(fail(ErrorCode::Locked, Attempt::tr("vault"),
                             Reason::tr("its master password was changed in another window: unlock it again")));
            else
                deliver(std::unexpected(written.error()));
        });
}

void SecretService::open(OpenedVault opened) {
    m_secrets = std::move(opened.secrets);
    m_key = std::move(opened.key);
    setState(VaultState::Open);
}

void SecretService::createVault(const QString& password, QObject* context, Deliver deliver) {
    if (m_state != VaultState::None) {
        deliver(fail(ErrorCode::AlreadyExists, Attempt::tr("vault"), Reason::tr("a vault already exists")));
        return;
    }
    setState(VaultState::Busy);
    work<OpenedVault>(
        [path = m_path, password, cost = m_cost]() -> Result<OpenedVault> {
            auto key = TRY(VaultKey::derive(normalForm(password), randomBytes(kSaltBytes), cost));
            const VaultLock lock(path);
            if (readVaultFile(path)) // another window has made one meanwhile
                return fail(ErrorCode::AlreadyExists, Attempt::tr("vault"),
                            Reason::tr("another window has created a vault: unlock it"));
            TRY(writeVaultFile(path, sealVault({}, key)));
            return OpenedVault{{}, std::move(key)};
        },
        [this, receiver = QPointer<QObject>(context), deliver = std::move(deliver)](Result<OpenedVault> made) {
            if (made)
                open(std::move(*made));
            else
                setState(made.error().code == ErrorCode::AlreadyExists ? VaultState::Locked : VaultState::None);
            if (receiver)
                deliver(made ? Result<void>() : std::unexpected(made.error()));
        });
}

void SecretService::unlockVault(const QString& password, QObject* context, Deliver deliver) {
    if (m_state == VaultState::Open) {
        deliver({});
        return;
    }
    if (m_state != VaultState::Locked) {
        deliver(std::unexpected(
            m_state == VaultState::Broken
                ? m_problem
                : Error{ErrorCode::Busy, Attempt::tr("vault"), Reason::tr("another password is being checked"), 0}));
        return;
    }
    setState(VaultState::Busy);
    work<OpenedVault>(
        [path = m_path, password]() -> Result<OpenedVault> {
            const auto bytes = TRY(readVaultFile(path));
            return openVault(bytes, password);
        },
        [this, receiver = QPointer<QObject>(context), deliver = std::move(deliver)](Result<OpenedVault> opened) {
            if (opened)
                open(std::move(*opened));
            else if (opened.error().code == ErrorCode::AuthenticationFailed)
                setState(VaultState::Locked);
            else
                setState(VaultState::Broken, opened.error());
            if (receiver)
                deliver(opened ? Result<void>() : std::unexpected(opened.error()));
        });
}

void SecretService::changeVaultPassword(const QString& now, const QString& next, QObject* context, Deliver deliver) {
    if (m_state != VaultState::Open) {
        deliver(std::unexpected(m_state == VaultState::Broken ? m_problem : locked()));
        return;
    }
    setState(VaultState::Busy); // what is kept meanwhile would be sealed with the key that goes
    work<OpenedVault>(
        [path = m_path, now, next, cost = m_cost]() -> Result<OpenedVault> {
            const VaultLock lock(path);
            const auto bytes = readVaultFile(path); // what was asked to be kept before is in it: one thread, in the order asked
            if (!bytes)
                return std::unexpected(bytes.error());
            auto opened = TRY(openVault(*bytes, now));
            auto key = TRY(VaultKey::derive(normalForm(next), randomBytes(kSaltBytes), cost));
            TRY(writeVaultFile(path, sealVault(opened.secrets, key)));
            return OpenedVault{std::move(opened.secrets), std::move(key)};
        },
        [this, receiver = QPointer<QObject>(context), deliver = std::move(deliver)](Result<OpenedVault> changed) {
            if (changed)
                open(std::move(*changed));
            else
                setState(VaultState::Open);
            if (receiver)
                deliver(changed ? Result<void>() : std::unexpected(changed.error()));
        });
}

void SecretService::lockVault() {
    if (m_state != VaultState::Open)
        return;
    m_secrets.clear();
    m_key.reset();
    setState(VaultState::Locked);
}

} // namespace models::secrets
