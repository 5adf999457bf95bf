#pragma once
// What each provider asks for at sign-in, as data, so that one form and one command serve all of them.
// A sign-in is a ClientConfig with provider.* settings (models/providers/account.h). Nothing here uses the network.

#include "models/providers/account.h"

#include <QList>

namespace models::discovery {

using providers::Provider;
/// What the user entered, by Field::setting.
using Values = QMap<QString, QString>;

struct Field {
    QString setting;     ///< "provider.token"
    QString label;       ///< "API token", translated.
    QString help = {};   ///< A translated sentence, which may be empty.
    bool secret = false; ///< It is typed like a password.
    bool required = true;
    bool advanced = false;      ///< Few users need it, so a form may fold it away.
    bool pem = false;           ///< It takes the text of a PEM file.
    QStringList choices = {};   ///< If there are any, the value must be one of them. The first is the default.
    QStringList variables = {}; ///< The environment variables in which the provider's own tools look for it.
};

struct SignInMethod {
    QString id;    ///< "token"
    QString title; ///< "API token", translated.
    QList<Field> fields;
};

struct ProviderForm {
    Provider provider;
    QString id;   ///< "ovh"
    QString name; ///< "OVHcloud"
    QString hint; ///< Translated sentences that say where to get a login, and whether the connection keeps it.
    QList<SignInMethod> methods; ///< At least one. The first is the default.
};

const QList<ProviderForm>& providerForms();
const ProviderForm& providerForm(Provider provider);

/// The values that the environment has for these fields.
Values valuesFromEnvironment(const QList<Field>& fields);
/// Checks the values and fills in defaults. Invalid if one is missing or wrong; `what` is then the field's setting.
Result<Values> checkValues(const QList<Field>& fields, const Values& values);
/// Checks the values of one method, and makes the sign-in of them.
Result<client::ClientConfig> signInOf(Provider provider, const SignInMethod& method, const Values& values);

} // namespace models::discovery
