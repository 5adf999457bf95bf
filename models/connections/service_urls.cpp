#include "models/connections/service_urls.h"

#include "models/client/service_settings.h"
#include "models/connect/connect_settings.h"
#include "models/connections/connection_form.h"
#include "models/connections/connection_operations.h"
#include "models/connections/text.h"
#include "models/http/endpoint.h"
#include "models/prometheus/prometheus_settings.h"

#include <QUrl>

namespace models::connections {

using namespace Qt::StringLiterals;

namespace {

bool isServiceUrlSetting(const QString& name) {
    return name == kKsqlUrlSetting || name == prometheus::kUrlSetting || name == prometheus::kSelectorSetting ||
           (name.startsWith(client::kConnect.prefix) && name.section(u'.', 2) == u"url");
}

} // namespace

ServiceUrls serviceUrlsOf(const client::ClientConfig& config) {
    ServiceUrls urls = config.properties;
    urls.removeIf([](const auto& each) { return !isServiceUrlSetting(each.key()); });
    return urls;
}

void setServiceUrls(client::ClientConfig& config, const ServiceUrls& urls) {
    config.properties.removeIf([](const auto& each) { return isServiceUrlSetting(each.key()); });
    config.properties.insert(urls);
}

Result<void> checkServiceUrls(const ServiceUrls& urls) {
    for (const auto& [name, value] : urls.asKeyValueRange()) {
        if (!isServiceUrlSetting(name))
            return fail(ErrorCode::Invalid, name, Text::tr("this is not the address of Connect, ksqlDB or Prometheus"));
        if (name == prometheus::kSelectorSetting) {
            if (const auto selector = prometheus::parseSelector(value); !selector)
                return fail(ErrorCode::Invalid, name, selector.error().why);
            continue;
        }
        for (const auto& url : value.split(u',')) {
            if (!http::isUrl(url.trimmed()))
                return fail(ErrorCode::Invalid, name, Text::tr("the address must start with https:// or http://"));
            if (!QUrl(url.trimmed()).userInfo().isEmpty())
                return fail(ErrorCode::Invalid, name,
                            Text::tr("the address cannot contain a login; a saved connection keeps one as %1")
                                .arg(name.chopped(3) + u"basic.auth.user.info"_s));
        }
    }
    return {};
}

operations::Parameter connectUrlParameter() {
    return {.name = u"connect-url"_s,
            .help = Text::tr("The address of a Kafka Connect cluster. For several, repeat it as NAME=URL."),
            .repeated = true};
}

operations::Parameter ksqlUrlParameter() {
    return {.name = u"ksql-url"_s, .help = Text::tr("The address of a ksqlDB server.")};
}

operations::Parameter prometheusUrlParameter() {
    return {.name = u"prometheus-url"_s,
            .help = Text::tr("The address of the Prometheus server that has its metrics.")};
}

operations::Parameter prometheusSelectorParameter() {
    return {.name = u"prometheus-selector"_s,
            .help = Text::tr("Label matchers that pick this cluster in Prometheus, such as namespace=kafka.")};
}

operations::Parameter routeParameter() {
    return {.name = u"route"_s,
            .help =
                Text::tr("How to reach it: kubernetes://CONTEXT/NAMESPACE, ssh://USER@HOST or socks5://HOST:PORT.")};
}

Result<QString> parseRouteOption(const QString& text) {
    const auto route = network::Route::parse(text.trimmed());
    if (!route)
        return fail(ErrorCode::Invalid, u"--route"_s, route.error().why);
    if (!route->password.isEmpty())
        return fail(
            ErrorCode::Invalid, u"--route"_s,
            Text::tr("other users can read a command line; give a proxy's password in a file or in the window"));
    return route->text();
}

Result<ServiceUrls> serviceUrlsFrom(const operations::Arguments& arguments) {
    auto urls = TRY(parseServiceUrls(arguments.texts(u"connect-url"_s), arguments.text(u"ksql-url"_s)));
    for (const QString setting : {prometheus::kUrlSetting, prometheus::kSelectorSetting})
        if (const QString value = arguments.text(QString(setting).replace(u'.', u'-')).trimmed(); !value.isEmpty())
            urls.insert(setting, value);
    TRY(checkServiceUrls(urls));
    return urls;
}

Result<ServiceUrls> parseServiceUrls(const QStringList& connectUrls, const QString& ksqlUrl) {
    ServiceUrls urls;
    for (const auto& text : connectUrls) {
        const bool isNamed = text.section(u':', 0, 0).contains(u'=');
        const QString name = isNamed ? text.section(u'=', 0, 0).trimmed() : kDefaultConnectName;
        if (const QString why = connect::problemOfClusterName(name); !why.isEmpty())
            return fail(ErrorCode::Invalid, name, why);
        const QString setting = connect::settingsPrefix(name) + u"url"_s;
        if (urls.contains(setting))
            return fail(ErrorCode::Invalid, name, Text::tr("give each Connect cluster its own name, as NAME=URL"));
        urls.insert(setting, (isNamed ? text.section(u'=', 1) : text).trimmed());
    }
    if (!ksqlUrl.trimmed().isEmpty())
        urls.insert(kKsqlUrlSetting, ksqlUrl.trimmed());
    TRY(checkServiceUrls(urls));
    return urls;
}

QStringList takeServiceOptions(QMap<QString, QString>& properties) {
    QStringList words;
    for (const auto& setting : properties.keys()) {
        if (!isServiceUrlSetting(setting))
            continue;
        const QString url = withoutUrlPassword(properties.take(setting));
        const QString name = setting.section(u'.', 1, 1);
        if (!setting.startsWith(client::kConnect.prefix))
            words << u"--"_s + QString(setting).replace(u'.', u'-') << url;
        else
            words << u"--connect-url"_s << (name == kDefaultConnectName ? url : name + u'=' + url);
    }
    return words;
}

} // namespace models::connections
