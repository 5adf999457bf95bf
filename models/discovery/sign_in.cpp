#include "models/discovery/sign_in.h"

#include "models/discovery/text.h"
#include "models/providers/rest_client.h"

namespace models::discovery {

using namespace Qt::StringLiterals;
namespace setting = providers::setting;

namespace {

Field plainField(QLatin1String name, const QString& label, const QStringList& variables = {}) {
    return {.setting = name, .label = label, .variables = variables};
}

Field secretField(QLatin1String name, const QString& label, const QStringList& variables = {}) {
    return {.setting = name, .label = label, .secret = true, .variables = variables};
}

Field addressField(const QStringList& variables = {}) {
    return {.setting = setting::kUrl,
            .label = Text::tr("API address"),
            .help = Text::tr("Leave it empty for the provider's own address. The login is sent there."),
            .required = false,
            .advanced = true,
            .variables = variables};
}

ProviderForm formFor(Provider provider, const QString& hint, const QList<SignInMethod>& methods) {
    return {provider, providers::providerId(provider), providers::providerName(provider), hint, methods};
}

ProviderForm herokuForm() {
    auto dataApi = addressField({u"HEROKU_DATA_HOST"_s});
    dataApi.setting = setting::kDataUrl;
    dataApi.label = Text::tr("Data API address");
    return formFor(
        Provider::Heroku,
        Text::tr("Create a token with `heroku authorizations:create`. The connection keeps it, because topics "
                 "and groups are changed through Heroku."),
        {{u"token"_s,
          Text::tr("API token"),
          {secretField(setting::kToken, Text::tr("API token"), {u"HEROKU_API_KEY"_s}), addressField(), dataApi}}});
}

ProviderForm aivenForm() {
    return formFor(Provider::Aiven,
                   Text::tr("Create a token in your profile in the Aiven Console. The connection keeps it, because "
                            "topics, ACLs and users are changed through Aiven."),
                   {{u"token"_s,
                     Text::tr("API token"),
                     {secretField(setting::kToken, Text::tr("API token"), {u"AIVEN_AUTH_TOKEN"_s, u"AIVEN_TOKEN"_s}),
                      addressField({u"AIVEN_WEB_URL"_s})}}});
}

ProviderForm ovhForm() {
    const Field region{.setting = setting::kRegion,
                       .label = Text::tr("Region"),
                       .help = Text::tr("This is the region of your account, not that of the cluster."),
                       .choices = {u"ovh-eu"_s, u"ovh-ca"_s, u"ovh-us"_s},
                       .variables = {u"OVH_ENDPOINT"_s}};
    return formFor(
        Provider::Ovh,
        Text::tr("The login needs the rights to /cloud/project and /cloud/project/*. The connection keeps it, because "
                 "topics, ACLs and users are changed through OVHcloud."),
        {{u"application"_s,
          Text::tr("Application key"),
          {region, plainField(setting::kKey, Text::tr("Application key"), {u"OVH_APPLICATION_KEY"_s}),
           secretField(setting::kSecret, Text::tr("Application secret"), {u"OVH_APPLICATION_SECRET"_s}),
           secretField(setting::kConsumerKey, Text::tr("Consumer key"), {u"OVH_CONSUMER_KEY"_s}), addressField()}},
         {u"oauth"_s,
          Text::tr("Service account (OAuth2)"),
          {region, plainField(setting::kClientId, Text::tr("Client ID"), {u"OVH_CLIENT_ID"_s}),
           secretField(setting::kClientSecret, Text::tr("Client secret"), {u"OVH_CLIENT_SECRET"_s}), addressField()}},
         {u"token"_s,
          Text::tr("Access token"),
          {region, secretField(setting::kToken, Text::tr("Access token"), {u"OVH_ACCESS_TOKEN"_s}), addressField()}}});
}

ProviderForm confluentForm() {
    return formFor(Provider::Confluent,
                   Text::tr("Use a Cloud API key, not the key of a Kafka cluster. The connection keeps it to manage "
                            "connectors."),
                   {{u"key"_s,
                     Text::tr("Cloud API key"),
                     {plainField(setting::kKey, Text::tr("Cloud API key"), {u"CONFLUENT_CLOUD_API_KEY"_s}),
                      secretField(setting::kSecret, Text::tr("Cloud API secret"), {u"CONFLUENT_CLOUD_API_SECRET"_s}),
                      addressField()}}});
}

ProviderForm mskForm() {
    auto region = plainField(setting::kRegion, Text::tr("Region"), {u"AWS_REGION"_s, u"AWS_DEFAULT_REGION"_s});
    region.help = Text::tr("For example, eu-west-1.");
    const auto address = addressField({u"AWS_ENDPOINT_URL_KAFKA"_s, u"AWS_ENDPOINT_URL"_s});
    auto profile = plainField(setting::kProfile, Text::tr("Profile"));
    profile.help = Text::tr("Leave it empty for the credentials that the AWS command line tool would use.");
    profile.required = false;
    auto session = secretField(setting::kToken, Text::tr("Session token"));
    session.required = false;
    // AWS_ACCESS_KEY_ID is read at each login instead of being saved, because such keys are often temporary.
    return formFor(
        Provider::Msk,
        Text::tr("The IAM policy must allow kafka:ListClustersV2 and kafka:GetBootstrapBrokers. A connection "
                 "that logs in with IAM uses the same credentials."),
        {{u"profile"_s, Text::tr("AWS profile"), {region, profile, address}},
         {u"key"_s,
          Text::tr("Access key"),
          {region, plainField(setting::kKey, Text::tr("Access key ID")),
           secretField(setting::kSecret, Text::tr("Secret access key")), session, address}}});
}

} // namespace

const QList<ProviderForm>& providerForms() {
    static const QList<ProviderForm> forms{aivenForm(), mskForm(), confluentForm(), herokuForm(), ovhForm()};
    return forms;
}

const ProviderForm& providerForm(Provider provider) {
    return *std::ranges::find(providerForms(), provider, &ProviderForm::provider);
}

Values valuesFromEnvironment(const QList<Field>& fields) {
    Values values;
    for (const auto& field : fields)
        for (const auto& variable : field.variables)
            if (const QString value = qEnvironmentVariable(variable.toLatin1().constData()).trimmed();
                !value.isEmpty() && !values.contains(field.setting))
                values.insert(field.setting, value);
    return values;
}

Result<Values> checkValues(const QList<Field>& fields, const Values& values) {
    Values checked;
    for (const auto& field : fields) {
        QString value = values.value(field.setting).remove(QChar(0xFEFF)).remove(u'\r').trimmed();
        if (value.isEmpty())
            value = field.choices.value(0);
        if (value.isEmpty() && field.required)
            return fail(ErrorCode::Invalid, field.setting, Text::tr("%1 is missing").arg(field.label));
        if (value.isEmpty())
            continue;
        if (!field.choices.isEmpty() && !field.choices.contains(value))
            return fail(ErrorCode::Invalid, field.setting,
                        Text::tr("%1 must be one of: %2").arg(field.label, field.choices.join(u", "_s)));
        if (field.pem && !value.contains(u"-----BEGIN "))
            return fail(ErrorCode::Invalid, field.setting, Text::tr("%1 must be in PEM format").arg(field.label));
        checked.insert(field.setting, value);
    }
    return checked;
}

Result<client::ClientConfig> signInOf(Provider provider, const SignInMethod& method, const Values& values) {
    client::ClientConfig signIn;
    signIn.set(setting::kName, providers::providerId(provider));
    const auto checked = TRY(checkValues(method.fields, values));
    for (const auto& [name, value] : checked.asKeyValueRange())
        signIn.set(name, value);
    TRY(providers::RestClient::open(signIn)); // It checks addresses, regions and tokens, and sends nothing.
    return signIn;
}

} // namespace models::discovery
