#include "models/discovery/sign_in_arguments.h"

#include "models/base/file_text.h"
#include "models/client/platform_settings.h"
#include "models/connections/connection_operations.h"
#include "models/connections/connection_settings.h"
#include "models/discovery/text.h"
#include "models/secrets/secret_client.h"

namespace models::discovery {

using namespace Qt::StringLiterals;

namespace {

using ParameterType = operations::Parameter::Type;

QString parameterOf(const QString& setting) {
    QString name = setting;
    name.remove(client::kProviderPrefix).replace(u'.', u'-');
    return name == u"url" ? u"api-url"_s : name;
}

/// The options of a sign-in that were given.
QStringList givenSignInOptions(const operations::Arguments& arguments) {
    QStringList given;
    for (const auto& parameter : signInParameters())
        if (!parameter.positional && parameter.name != u"like" && arguments.has(parameter.name))
            given.append(parameter.name);
    return given;
}

Result<client::ClientConfig> savedSignIn(Provider provider, const QString& name, const operations::Context& context) {
    const auto profiles = TRY(connections::savedConnections(context));
    auto profile = TRY(connections::findConnection(profiles, name));
    profile.config.secrets = TRY(savedSecretsOf(profile, context));
    if (providers::providerOf(profile.config) != provider || !providers::hasApiLogin(profile.config))
        return fail(
            ErrorCode::Invalid, u"--like"_s,
            Text::tr("the connection %1 keeps no sign-in to %2").arg(profile.name, providers::providerName(provider)));
    client::ClientConfig signIn;
    signIn.set(providers::setting::kName, providers::providerId(provider));
    for (const auto& method : providerForm(provider).methods)
        for (const auto& field : method.fields)
            if (const QString value =
                    profile.config.properties.value(field.setting, profile.config.secrets.value(field.setting));
                !value.isEmpty())
                signIn.set(field.setting, value);
    return signIn;
}

} // namespace

QList<operations::Parameter> credentialParameters() {
    return {{.name = u"token"_s,
             .type = ParameterType::Secret,
             .help = Text::tr("The API token, instead of HEROKU_API_KEY, AIVEN_AUTH_TOKEN or OVH_ACCESS_TOKEN; or an "
                              "AWS session token.")},
            {.name = u"key"_s,
             .help = Text::tr(
                 "The API key, instead of CONFLUENT_CLOUD_API_KEY, OVH_APPLICATION_KEY or AWS_ACCESS_KEY_ID.")},
            {.name = u"secret"_s,
             .type = ParameterType::Secret,
             .help = Text::tr("The key's secret, instead of CONFLUENT_CLOUD_API_SECRET, OVH_APPLICATION_SECRET or "
                              "AWS_SECRET_ACCESS_KEY.")},
            {.name = u"consumer-key"_s,
             .type = ParameterType::Secret,
             .help = Text::tr("OVHcloud's consumer key, instead of OVH_CONSUMER_KEY.")},
            {.name = u"client-id"_s, .help = Text::tr("An OVHcloud service account, instead of OVH_CLIENT_ID.")},
            {.name = u"client-secret"_s,
             .type = ParameterType::Secret,
             .help = Text::tr("The service account's secret, instead of OVH_CLIENT_SECRET.")}};
}

QList<operations::Parameter> signInParameters(const QList<operations::Parameter>& positional) {
    operations::Parameter provider{
        .name = u"provider"_s, .help = Text::tr("The managed service."), .positional = true, .required = true};
    for (const auto& form : providerForms())
        provider.choices.append(form.id);
    return QList{provider} + positional + credentialParameters() +
           QList<operations::Parameter>{
               {.name = u"profile"_s, .help = Text::tr("An AWS profile, instead of AWS_PROFILE.")},
               {.name = u"region"_s,
                .help = Text::tr(
                    "An AWS region, instead of AWS_REGION; or ovh-eu, ovh-ca or ovh-us, instead of OVH_ENDPOINT.")},
               {.name = u"api-url"_s,
                .help = Text::tr("The address of the provider's API, if it is not the usual one.")},
               {.name = u"like"_s,
                .help = Text::tr("Sign in as this saved connection to Heroku, Aiven or OVHcloud does."),
                .completion = operations::Parameter::Names::Connections}};
}

QString optionOf(const Field& field) {
    return u"--"_s + parameterOf(field.setting) + (field.secret ? u"-file"_s : QString());
}

Values valuesFrom(const QList<Field>& fields, const operations::Arguments& arguments) {
    auto values = valuesFromEnvironment(fields);
    for (const auto& field : fields)
        if (const QString name = parameterOf(field.setting); arguments.has(name))
            values.insert(field.setting, QString::fromUtf8(convertedIfMarked(arguments.bytes(name))));
    return values;
}

Error inTermsOfOptions(Error error, const QList<Field>& fields) {
    const auto field = std::ranges::find(fields, error.what, &Field::setting);
    if (field == fields.end())
        return error;
    error.what = optionOf(*field);
    if (!field->variables.isEmpty())
        error.what = Text::tr("%1 or %2").arg(error.what, field->variables.first());
    return error;
}

Result<client::ClientConfig> signInFrom(Provider provider, const operations::Arguments& arguments,
                                        const Values& fixed) {
    const QStringList given = givenSignInOptions(arguments);
    std::optional<Error> problem;
    qsizetype mostValues = -1;
    for (const auto& method : providerForm(provider).methods) {
        QStringList unused = given;
        for (const auto& field : method.fields)
            unused.removeOne(parameterOf(field.setting));
        if (!unused.isEmpty())
            continue;
        auto values = valuesFrom(method.fields, arguments);
        if (arguments.has(u"api-url"_s))
            values.remove(providers::setting::kDataUrl);
        const qsizetype count = values.size();
        values.insert(fixed);
        const auto signIn = signInOf(provider, method, values);
        if (signIn)
            return signIn;
        // The user probably means the method for which they gave the most.
        if (count > std::exchange(mostValues, std::max(mostValues, count)))
            problem = inTermsOfOptions(signIn.error(), method.fields);
    }
    if (problem)
        return std::unexpected(*problem);
    return fail(ErrorCode::Invalid, providers::providerName(provider),
                Text::tr("no sign-in takes these options: %1").arg(given.join(u", "_s)));
}

Result<client::ClientConfig> signInFrom(const operations::Arguments& arguments, const operations::Context& context) {
    const auto provider = providers::providerWithId(arguments.text(u"provider"_s));
    if (!provider)
        return fail(ErrorCode::Invalid, u"PROVIDER"_s, Text::tr("choose aiven, msk, confluent, heroku or ovh"));
    if (!arguments.has(u"like"_s))
        return signInFrom(*provider, arguments);
    // In particular, a saved token must not be sent to another address.
    if (!givenSignInOptions(arguments).isEmpty())
        return fail(ErrorCode::Invalid, u"--like"_s,
                    Text::tr("it cannot be combined with other options of the sign-in"));
    return savedSignIn(*provider, arguments.text(u"like"_s), context);
}

Result<QMap<QString, QString>> savedSecretsOf(const connections::ConnectionProfile& profile,
                                              const operations::Context& context) {
    if (profile.secretNames.isEmpty())
        return QMap<QString, QString>();
    if (profile.place == connections::SecretStorage::Session)
        return fail(ErrorCode::Locked, profile.name,
                    Text::tr("its secrets are not saved; edit the connection in the window and save them first"));
    auto* secrets = TRY(context.backend<secrets::SecretClient>());
    return secrets->fetch(profile.place, profile.id);
}

} // namespace models::discovery
