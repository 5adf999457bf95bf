#pragma once
// Turns the options of a command, and the provider's environment variables, into the values of fields.

#include "models/connections/connection_profile.h"
#include "models/discovery/sign_in.h"
#include "models/operations/operation.h"

namespace models::discovery {

/// The options that make up a login to a provider's API, without its region and address.
QList<operations::Parameter> credentialParameters();
/// PROVIDER, followed by `positional` and all options of a sign-in.
QList<operations::Parameter> signInParameters(const QList<operations::Parameter>& positional = {});
/// The sign-in that the options of signInParameters() describe.
Result<client::ClientConfig> signInFrom(const operations::Arguments& arguments, const operations::Context& context);
/// Uses the first method that the options and the environment complete. `fixed` overrides both.
Result<client::ClientConfig> signInFrom(Provider provider, const operations::Arguments& arguments,
                                        const Values& fixed = {});

/// The options win over the environment.
Values valuesFrom(const QList<Field>& fields, const operations::Arguments& arguments);
/// "--token-file" for the field provider.token.
QString optionOf(const Field& field);
/// Makes an error about one of these fields name its option and its variable.
Error inTermsOfOptions(Error error, const QList<Field>& fields);

/// The secrets that are saved for a connection.
Result<QMap<QString, QString>> savedSecretsOf(const connections::ConnectionProfile& profile,
                                              const operations::Context& context);

} // namespace models::discovery
