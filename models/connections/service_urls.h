#pragma once
// The addresses of a cluster's Connect clusters, ksqlDB and Prometheus, as settings and as options of a command.

#include "models/operations/operation.h"

namespace models::connections {

/// "connect.NAME.url", "ksql.url", "prometheus.url" and "prometheus.selector", with their values.
using ServiceUrls = QMap<QString, QString>;

inline constexpr QLatin1String kKsqlUrlSetting("ksql.url");

ServiceUrls serviceUrlsOf(const client::ClientConfig& config);
/// Replaces those that `config` has.
void setServiceUrls(client::ClientConfig& config, const ServiceUrls& urls);
/// Invalid unless every name is that of such a setting, and every value is a selector or lists URLs without a login.
Result<void> checkServiceUrls(const ServiceUrls& urls);

/// --connect-url [NAME=]URL, which can be repeated.
operations::Parameter connectUrlParameter();
/// --ksql-url URL
operations::Parameter ksqlUrlParameter();
/// --prometheus-url URL
operations::Parameter prometheusUrlParameter();
/// --prometheus-selector MATCHERS
operations::Parameter prometheusSelectorParameter();
Result<ServiceUrls> serviceUrlsFrom(const operations::Arguments& arguments);
/// Those of Connect and ksqlDB from texts. Each of `connectUrls` is [NAME=]URL, and `ksqlUrl` may be empty.
Result<ServiceUrls> parseServiceUrls(const QStringList& connectUrls, const QString& ksqlUrl);
/// --route ROUTE, which only a saved connection has.
operations::Parameter routeParameter();
/// The value of samsa.proxy. Invalid if the text is no route, or contains a password.
Result<QString> parseRouteOption(const QString& text);
/// Removes these settings from `properties`, and returns the options that would set them.
QStringList takeServiceOptions(QMap<QString, QString>& properties);

} // namespace models::connections
