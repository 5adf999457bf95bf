#pragma once
// A workbench as a command has it, with a keychain in memory or none. SAMSA_HOME must be set before it is used.

#include "models/workbench/all_operations.h"
#include "models/workbench/workbench.h"
#include "tests/support/fake_keychain.h"

#include <QTest>

/// Fails the test with the error's text.
#define VERIFY_OK(...)                                                                                                 \
    do {                                                                                                               \
        const auto& checkedResult = (__VA_ARGS__);                                                                     \
        QVERIFY2(checkedResult.has_value(), checkedResult ? "" : qPrintable(checkedResult.error().toString()));        \
    } while (false)

namespace tests {

/// The name of the error's code, or "succeeded".
template <class T>
QString codeOf(const models::Result<T>& result) {
    return result ? QStringLiteral("succeeded") : models::toString(result.error().code);
}

inline models::Result<models::changes::Applied> applyTo(models::workbench::Cluster& cluster,
                                                        const models::operations::Change& change) {
    const auto plan = TRY(TRY(cluster.pipeline()).plan(change));
    return TRY(cluster.pipeline()).apply(plan);
}

inline models::audit::AuditEntry newestEntry(models::workbench::Cluster& cluster) {
    return cluster.pipeline().value().setup().audit->newest({}, 1).result().value().value(0);
}

inline models::Result<models::changes::Applied> undoNewest(models::workbench::Cluster& cluster) {
    const auto plan = TRY(TRY(cluster.pipeline()).planUndo(newestEntry(cluster)));
    return TRY(cluster.pipeline()).apply(plan);
}

class Bench : public models::workbench::Workbench {
public:
    using Values = QList<std::pair<const char*, QString>>;

    explicit Bench(const QByteArray& vaultPassword = {}, QMap<QString, QString>* keychain = nullptr)
        : Workbench({.via = QStringLiteral("test"),
                     .vaultPassword = vaultPassword.isEmpty() ? std::function<models::Result<QByteArray>()>()
                                                              : [vaultPassword] { return vaultPassword; },
                     .keychain = [keychain]() -> std::unique_ptr<models::secrets::Keychain> {
                         return keychain != nullptr ? std::make_unique<FakeKeychain>(keychain) : nullptr;
                     }}) {}

    std::shared_ptr<models::workbench::Cluster> profile() { return open({}).value(); }

    /// Runs `connection VERB`, a change.
    models::Result<models::changes::Applied> change(const char* verb, const Values& values) {
        const auto cluster = profile();
        auto context = cluster->context();
        const auto arguments = TRY(argumentsOf(verb, values));
        return applyTo(*cluster, TRY(operation(verb).change(arguments, context)));
    }

    /// Runs `connection VERB`, a query.
    models::Result<QJsonObject> query(const char* verb, const Values& values = {}) {
        const auto cluster = profile();
        auto context = cluster->context();
        const auto arguments = TRY(argumentsOf(verb, values));
        return models::operations::toJson(TRY(operation(verb).query(arguments, context)));
    }

private:
    static const models::operations::Operation& operation(const char* verb) {
        return *models::workbench::allOperations().find(QStringLiteral("connection ") + QLatin1String(verb));
    }
    static models::Result<models::operations::Arguments> argumentsOf(const char* verb, const Values& values) {
        models::operations::Arguments arguments;
        for (const auto& [name, value] : values)
            arguments.add(QLatin1String(name), value);
        return models::operations::check(operation(verb), arguments);
    }
};

} // namespace tests
