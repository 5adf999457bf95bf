#include "models/backup/bucket_settings.h"

#include "models/backup/text.h"
#include "models/http/endpoint.h"
#include "models/tokens/aws_profile.h"

#include <QFile>
#include <QRegularExpression>
#include <QUrlQuery>

namespace models::backup {

using namespace Qt::StringLiterals;

namespace {

QString firstGiven(const QStringList& values) {
    const auto found = std::ranges::find_if_not(values, &QString::isEmpty);
    return found == values.end() ? QString() : *found;
}

} // namespace

QString BucketSettings::url() const {
    const QString service =
        endpoint.isEmpty()
            ? u"https://s3.%1.amazonaws.com%2"_s.arg(region, region.startsWith(u"cn-") ? u".cn"_s : QString())
            : http::plainUrl(endpoint);
    // Amazon's certificate does not cover a bucket's name that has dots.
    const bool isInHost =
        addressingStyle == u"virtual" || (addressingStyle != u"path" && endpoint.isEmpty() && !bucket.contains(u'.'));
    return isInHost ? u"%1://%2.%3"_s.arg(service.section(u"://"_s, 0, 0), bucket, service.section(u"://"_s, 1))
                    : QString(service + u'/' + bucket);
}

Result<BucketSettings> bucketSettings(const QString& address, const tokens::AwsEnvironment& environment) {
    const QString name = address.section(u'?', 0, 0);
    const QUrlQuery options(address.section(u'?', 1));
    const auto option = [&options](const QString& key) { return options.queryItemValue(key, QUrl::FullyDecoded); };
    const auto variable = [&environment](const QString& key) { return environment.environment.value(key); };
    const auto profile = tokens::awsProfile(option(u"profile"_s), environment);
    const auto services = tokens::awsSection(profile.configFile, {u"services "_s + profile.value(u"services"_s)});

    // The order is that of "Service-specific endpoints" in the AWS SDKs and Tools Reference Guide.
    QStringList endpoints{option(u"endpoint"_s)};
    if (firstGiven(
            {variable(u"AWS_IGNORE_CONFIGURED_ENDPOINT_URLS"_s), profile.value(u"ignore_configured_endpoint_urls"_s)})
            .toLower() != u"true")
        endpoints << variable(u"AWS_ENDPOINT_URL_S3"_s) << variable(u"AWS_ENDPOINT_URL"_s)
                  << services.value(u"s3.endpoint_url"_s) << profile.value(u"s3.endpoint_url"_s)
                  << profile.value(u"endpoint_url"_s);
    BucketSettings settings{
        .bucket = name.section(u'/', 2, 2),
        .profile = option(u"profile"_s),
        .endpoint = firstGiven(endpoints),
        .region = firstGiven({option(u"region"_s), variable(u"AWS_REGION"_s), variable(u"AWS_DEFAULT_REGION"_s),
                              profile.value(u"region"_s), u"us-east-1"_s}),
        .addressingStyle = firstGiven({option(u"addressing_style"_s), profile.value(u"s3.addressing_style"_s)})};
    if (!settings.endpoint.isEmpty() && !http::isUrl(settings.endpoint))
        return fail(ErrorCode::Invalid, name,
                    Text::tr("the endpoint in the AWS profile or the environment must start with http:// or https://"));
    if (settings.endpoint.isEmpty() && !isRegion(settings.region))
        return fail(ErrorCode::Invalid, name,
                    Text::tr("%1 is not the name of a region, such as eu-west-1").arg(settings.region));
    if (QFile bundle(firstGiven({variable(u"AWS_CA_BUNDLE"_s), profile.value(u"ca_bundle"_s)}));
        !bundle.fileName().isEmpty() && settings.url().startsWith(u"https")) {
        if (!bundle.open(QIODevice::ReadOnly))
            return fail(ErrorCode::Invalid, name,
                        Text::tr("the CA bundle %1 cannot be read: %2").arg(bundle.fileName(), bundle.errorString()));
        settings.authorities = bundle.readAll();
    }
    return settings;
}

bool isRegion(const QString& name) {
    static const QRegularExpression kRegion(u"\\A[a-z0-9-]+\\z"_s);
    return name.contains(kRegion);
}

} // namespace models::backup
